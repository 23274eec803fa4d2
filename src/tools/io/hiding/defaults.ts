// Replaces `${NAME:-default}`, `${NAME-default}` and `${NAME:=default}` with their defaults, in a stack file or a script.
// The rules for credentials then find a default as they find a value that is written in its place.

export interface Default {
  readonly name: string;
  /** The text before the default, such as `${NAME:-`. */
  readonly opening: string;
  readonly value: string;
  /** The position of the value in the expanded text. */
  readonly index: number;
}

export interface ExpandedText {
  readonly text: string;
  readonly defaults: readonly Default[];
}

/**
 * The start of a reference, with the name and the operator if it has a default, or the end of a reference or a line.
 * `${NAME:word}` counts as a default whose dash was forgotten, because docker's error quotes it.
 */
const token = /\$\{(?:(\w+)(?::?[-=](?!\})|:(?=\w[^:}]{3,}\})))?|[}\n]/g;

/** Nested defaults are expanded too. All other references stay as they are. */
export function withDefaults(written: string): ExpandedText {
  const defaults: Default[] = [];
  if (!written.includes('${')) return { text: written, defaults };
  /** The references that have not ended yet. A reference without a default is undefined. */
  const open: (Omit<Default, 'value'> | undefined)[] = [];
  let [text, copied] = ['', 0];
  for (const { 0: sign, 1: name, index } of written.matchAll(token)) {
    text += written.slice(copied, index);
    copied = index + sign.length;
    if (sign === '\n') open.length = 0;
    if (sign.startsWith('$'))
      open.push(name === undefined ? undefined : { name, opening: sign, index: text.length });
    const ended = sign === '}' ? open.pop() : undefined;
    if (ended !== undefined) {
      // A shell removes the quotes around a default.
      const value = text.slice(ended.index).replace(/^(["'])(.*)\1$/, '$2');
      text = text.slice(0, ended.index) + value;
      defaults.push({ ...ended, value });
    } else if (name === undefined) text += sign;
  }
  return { text: text + written.slice(copied), defaults };
}
