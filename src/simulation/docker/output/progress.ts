// Progress output as docker renders it: updated in place on a terminal, line by line elsewhere.

/** One progress message. */
export interface ProgressMessage {
  /**
   * The subject, such as `1/3`. On a terminal each ID has one line that is redrawn. A message without an ID
   * is printed once.
   */
  readonly id?: string;
  readonly text: string;
  /** A progress bar, shown only on a terminal. `total` must be positive. With `units`, the counts follow it. */
  readonly bar?: { readonly done: number; readonly total: number; readonly units?: string };
}

/** Renders a message for output that is not a terminal. */
export function plainText({ id, text, bar }: ProgressMessage): string {
  if (bar !== undefined) return '';
  return id === undefined ? `${text}\n` : `${id}: ${text}\n`;
}

const barWidth = 50;
/** Narrower terminals get no bars. */
const minColumnsForBar = 111;
const csi = '\u001b[';

/** The terminal lines that are redrawn as progress is made. The cursor stays below them. */
export class ProgressDisplay {
  readonly #columns: () => number;
  /** The line of each ID, counted from the top. */
  readonly #lines = new Map<string, number>();

  constructor(columns: () => number) {
    this.#columns = columns;
  }

  /** Returns the text and escape sequences that draw a message. */
  draw({ id, text, bar }: ProgressMessage): string {
    if (id === undefined) {
      // The lines above can no longer be redrawn.
      this.#lines.clear();
      return `${text}\n`;
    }
    const known = this.#lines.get(id);
    const line = known ?? this.#lines.size;
    this.#lines.set(id, line);
    const up = this.#lines.size - line;
    const counts = bar?.units === undefined ? '' : `${bar.done}/${bar.total} ${bar.units}`;
    const room = known === undefined ? '\n' : '';
    return `${room}${csi}${up}A${csi}2K\r${id}: ${text} ${this.#barText(bar)}${counts}\r${csi}${up}B`;
  }

  #barText(bar: ProgressMessage['bar']): string {
    if (bar === undefined || this.#columns() < minColumnsForBar) return '';
    const full = Math.min(barWidth, Math.trunc(Math.trunc((bar.done / bar.total) * 100) / 2));
    return `[${'='.repeat(full)}>${' '.repeat(barWidth - full)}] `;
  }
}
