import { expect, test } from 'vitest';
import { isUnfinished } from '../../../src/lab/bash/interact.ts';
import { parseBash, parseExpandableText } from '../../../src/lab/bash/syntax.ts';

test.each([
  '{\n# nothing yet\n:\n}',
  '(\n:\n)',
  'if\n:\nthen\n:\nelse\n:\nfi',
  'function f\n{\n:\n}',
  'case a\nin\na)\n;;\nesac',
  'a | # more\nb',
  'list=(\n"$(\n:\n)"\n)',
  'cat <<E\ntext\nE',
])('%j is unfinished until its last line', (text) => {
  const lines = text.split('\n');
  expect(lines.findIndex((_, i) => !isUnfinished(lines.slice(0, i + 1).join('\n')))).toBe(lines.length - 1);
});

test.each([
  ['{ }', '}'],
  ['echo >', 'newline'],
  ['echo "$(:; fi)"', 'fi'],
])('the syntax error in `%s` is at %s', (text, token) => {
  expect(() => parseBash(text)).toThrow(`syntax error near unexpected token \`${token}'`);
});

test('a substitution that a here-document leaves open is not run', () => {
  expect(parseExpandableText('$(reboot\n').parts).toMatchObject([{ type: 'BadSubstitution' }]);
});
