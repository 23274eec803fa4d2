import { expect, test } from 'vitest';
import { excerptOf } from '../../../../src/apps/web/page/lessons/excerpt.ts';

const tasks = `ID             NAME        NODE       DESIRED STATE   ERROR
jv44zippv4us   web.1       manager1   Running
jpia0xj9fd0q    \\_ web.1   manager1   Shutdown
`;

test('a table loses its IDs and empty columns', () => {
  expect(excerptOf(tasks, []).tables?.split('\n')).toEqual([
    'NAME       NODE      DESIRED STATE',
    'web.1      manager1  Running',
    ' \\_ web.1  manager1  Shutdown',
  ]);
});

test('an expected row comes with the header of its own table', () => {
  const output = `DRIVER    VOLUME NAME\nlocal     data\n${tasks}`;
  expect(excerptOf(output, [{ line: 1, text: 'web.1 ... Shutdown' }])).toEqual({
    lines: [
      { text: 'ID      NAME       NODE      DESIRED', isExpected: false },
      { text: 'jpia0…   \\_ web.1  manager1  Shutdown', isExpected: true },
    ],
    full: output.trimEnd(),
  });
});

test('short text is shown in full, long text by its start, and an explanation by its summary', () => {
  const shown = (output: string) => excerptOf(output, []).lines.map(({ text }) => text);
  expect(shown('a\n\nb\n')).toEqual(['a', 'b']);
  expect(shown('a:\n    b: 1\n'.repeat(4)).slice(0, 2)).toEqual(['a:', '    b: 1']);
  expect(shown([...'abcdefgh'].join('\n'))).toEqual([...'abcdef']);
  expect(shown(`Summary\n${'  00:01.000  An event.\n'.repeat(9)}`)).toEqual(['Summary']);
});
