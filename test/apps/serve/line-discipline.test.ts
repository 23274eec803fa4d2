// Echo and line editing for a client in raw mode.

import { expect, test } from 'vitest';
import { LineDiscipline } from '../../../src/apps/serve/line-discipline.ts';

test.each([
  ['Enter sends the line', 'ls\r', ['ls\n'], 'ls\r\n'],
  ['a pasted CR LF is one line ending', 'a\r\nb\n', ['a\n', 'b\n'], 'a\r\nb\r\n'],
  ['backspace erases one character, and stops at the prompt', '🐳\u007f\u007fa\r', ['a\n'], '🐳\b \ba\r\n'],
  ['Ctrl-W erases a word', 'a b \u0017\r', ['a \n'], 'a b \b \b\b \b\r\n'],
  ['Ctrl-U erases the line', 'ab\u0015\r', ['\n'], 'ab\b \b\b \b\r\n'],
  ['Ctrl-C discards the line', 'a\u0003\r', ['<interrupt>', '\n'], 'a^C\r\n\r\n'],
  ['Ctrl-D sends an incomplete line, and then ends the input', 'a\u0004\u0004', ['a', '<end>'], 'a'],
  ['arrow keys are ignored', '\u001b[A\u001bOBa\r', ['a\n'], 'a\r\n'],
  ['the detach keys close the stream', 'a\u0010\u0011b', ['<detach>'], 'a'],
  ['a part of the detach keys does not', '\u0010a\u0011\r', ['a\n'], 'a\r\n'],
])('%s', (_, keys, input, echo) => {
  const seen = { input: [] as string[], echo: '' };
  const stdin = {
    write: (text: string) => seen.input.push(text),
    close: () => seen.input.push('<detach>'),
    detachKeys: '\u0010\u0011',
    press: (key: string) => seen.input.push(`<${key}>`),
  };
  new LineDiscipline(stdin, (text) => {
    seen.echo += text;
  }).type(keys);
  expect(seen).toEqual({ input, echo });
});
