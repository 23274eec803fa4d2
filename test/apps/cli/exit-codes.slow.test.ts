// The exit codes of `swarmlab shell`, as documented in docs/guides/shell.md.

import { expect, test } from 'vitest';
import { inProcess } from './in-process.ts';

test.each([
  ['exit 3\n', [], 3, /^$/],
  ['false\n', [], 1, /^$/],
  [
    '',
    ['--load', 'nosuch.json'],
    1,
    /^warning: --managers does not apply with --load.*\n--load nosuch\.json: ENOENT: no such file or directory/s,
  ],
  [
    '',
    ['--save', 'nosuch/left.json'],
    1,
    /^--save nosuch\/left\.json: there is no folder nosuch to write to\n$/,
  ],
  ['', ['--speed', 'slow'], 2, /Give a number such as 1, 10 or 60, or max\./],
])('%j with %j: %i', async (input, flags, code, complaint) => {
  const ended = await inProcess(['shell', '--managers', '1', '--workers', '0', ...flags], undefined, input);
  expect(ended).toMatchObject({ code, out: '' });
  expect(ended.err).toMatch(complaint);
});

test.each(['46..47@1.1', '1-3', '1,5-9'])(
  'the range of seeds %s does not pass as one seed',
  async (seeds) => {
    expect(await inProcess(['run', 'sim-scenarios/by-hand.sh', '--seeds', seeds])).toMatchObject({
      code: 2,
      err: expect.stringContaining('Give a range like 1..200'),
    });
  },
);

test('only a single number after --seeds gets the note about a range', async () => {
  const notes = async (seeds: string) => (await inProcess(['run', 'missing.sh', '--seeds', seeds])).err;
  expect(await notes('2')).toContain('write --seeds 1..2');
  expect(await notes('2..2')).not.toContain('note');
});
