// Text that arrives without key events, as from an input method, dictation or the keyboard of a phone. xterm.js ignores
// such text in its mode for screen readers. It does handle a composition, such as the pinyin of a Chinese word.

import type { Terminal } from '@xterm/xterm';

/** The `keyCode` of each key that an input method handles. */
const processedKey = 229;

/** The keys that stand for edits of the text field. */
const keysOfEdits: Readonly<Record<string, string>> = {
  insertLineBreak: '\r',
  deleteContentBackward: '\u007f',
  deleteWordBackward: '\u0017',
};

export class InputMethod {
  readonly #terminal: Terminal;
  /** xterm.js has sent the key that is down, so the edit that the key makes is not sent again. */
  #isKeySent = false;
  #compositions = 0;

  /** @param terminal must be open */
  constructor(terminal: Terminal) {
    this.#terminal = terminal;
    const field = terminal.textarea;
    field?.addEventListener('input', (event) => {
      if (event instanceof InputEvent) this.#onEdit(event);
    });
    for (const type of ['keyup', 'blur'])
      field?.addEventListener(type, () => {
        this.#isKeySent = false;
      });
    field?.addEventListener('compositionstart', () => this.#compositions++);
    // xterm.js sends a composition in a timer, together with the text that has followed it until then.
    field?.addEventListener('compositionend', () => setTimeout(() => this.#compositions--));
  }

  /** Call it for each `keydown`. @returns whether the key belongs to the input method, and not to the terminal */
  takes({ key, keyCode, isComposing }: KeyboardEvent): boolean {
    const isTaken = keyCode === processedKey;
    this.#isKeySent = !isTaken && (key.length === 1 || key === 'Enter' || key === 'Backspace');
    const field = this.#terminal.textarea;
    // xterm.js reads a composition from the end of the field, and an arrow key may have moved the caret.
    if (isTaken && !isComposing) field?.setSelectionRange(field.value.length, field.value.length);
    return isTaken;
  }

  #onEdit({ inputType, data }: InputEvent): void {
    const keys = inputType === 'insertText' ? data : keysOfEdits[inputType];
    if (keys && !this.#isKeySent && this.#compositions === 0) this.#terminal.input(keys);
    this.#isKeySent = false;
  }
}
