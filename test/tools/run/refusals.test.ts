// A script whose `lab` command is refused does not pass, unless it handles the error or a fault has caused it.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { inProcess } from '../../apps/cli/in-process.ts';
import { assertScenario } from '../../support/brief-library.ts';
import { caseCount, firstSeed, inBothTiers } from '../../support/tiers.ts';
import { folderWith } from '../project/folders.ts';

const scriptIn = (lines: string) =>
  folderWith({ 'a.sh': `lab cluster --managers 1 --workers 1\n${lines}\necho done\n` });
const run = (lines: string, ...flags: string[]) =>
  inProcess(['run', 'a.sh', '--quiet', ...flags], scriptIn(lines));
const web = 'docker service create -d --name web --constraint node.role==worker nginx; sleep 5';

test.each(['X', 'X | cat', 'X & wait', 'set -e; X && sleep 1', 'f() { X; echo ok; }; f || exit 3'])(
  'a refused fault fails the run in `%s`',
  async (form) => {
    const { code, err } = await run(form.replace('X', 'lab crash wroker1'));
    expect([code, err]).toEqual([
      1,
      expect.stringMatching(/a.sh: line 2: "lab crash wroker1" failed: .*wroker1.*\|\| true/),
    ]);
  },
);

test.each([
  'X || true',
  'if X && true; then :; fi',
  '! X',
  'X && echo yes || echo no',
  'X; echo $?',
  'if lab explain wbe | cat; then :; fi',
  '# swarmlab: line-by-line\nX',
])('`%s` passes', async (form) => {
  expect((await run(form.replace('X', 'lab crash wroker1'))).code).toBe(0);
});

const commands = [
  'lab wait node worker1 ready --timeout 1m',
  'lab link manager1 worker1 --latency 50ms',
  'lab expect converged web && :',
  'lab kill web worker1',
].join('\n');
const typos = [...commands.matchAll(/\b(?!lab)\w{3,}/g)].map(
  ({ 0: word, index }) => `${commands.slice(0, index)}${word}x${commands.slice(index + word.length)}`,
);

test('a script passes, and fails with a typo in any word of a `lab` command', inBothTiers, async () => {
  expect((await run(`${web}\n${commands}`)).code).toBe(0);
  for (const lines of fc.sample(fc.constantFrom(...typos), { seed: firstSeed, numRuns: caseCount(6, 60) }))
    expect((await run(`${web}\n${lines}`)).code, lines).toBe(1);
});

test('`&&` excuses a false assertion, which the summary counts, but no misspelt one', async () => {
  expect((await run('lab expect managers 9 && :')).err).toContain('; 1 failed check handled');
  expect((await run('lab expect converged wbe && :')).code).toBe(1);
  expect((await run('for n in 2 1; do lab expect managers $n && break; done')).err).not.toContain('handled');
});

test.each([
  ['worker1', 0],
  ['wroker1', 1],
])('after an injected crash of worker1, `lab kill web %s` gives the exit code %i', async (machine, code) => {
  const lines = `${web}\nlab faults begin; sleep 2\nlab kill web ${machine}\nlab expect tasks web 0 manager1`;
  expect(await run(lines, '--faults', 'crash worker1 at 1s for 5s')).toMatchObject({ code });
});

test('other failed commands get one note', async () => {
  const { code, err } = await run(
    'docker service rm wbe\nsleep 5sec\nssh wroker1 true\nn=0; ((n++))\nls x || :',
  );
  expect([code, err.match(/^note: .*the script/gm)]).toEqual([
    0,
    ['note: a.sh: line 2, a.sh: line 3 and a.sh: line 4 failed without stopping the script'],
  ]);
});

test('`assertScenario` rejects the script, and the JUnit file of a campaign has the reason', async () => {
  const folder = scriptIn('lab crash wroker1');
  await expect(assertScenario(join(folder, 'a.sh'))).rejects.toThrow('wroker1');
  await inProcess(['campaign', 'a.sh', '--junit', 'junit.xml'], folder);
  expect(readFileSync(join(folder, 'junit.xml'), 'utf8')).toMatch(/<error.*wroker1/);
});

test.each([
  "if lab expect 'web.runing = 0'; then :; fi",
  'until lab expect convergd web; do sleep 1; done',
  'x=$(lab wait node wroker1 down) || true',
  '! lab expect --nott has quorum',
  'lab expcet has quorum; echo $?',
  "lab property --end 'has qorum' || true",
  "lab wait until '! lab expect converged wbe'",
  "lab wait until 'lab expect has qorum' || true",
  'for c in qorum quorum; do lab expect has $c || true; done',
])('an unreadable condition fails `%s`', async (lines) => {
  const { code, err } = await run(lines);
  expect([code, err.match(/^a.sh: line 2: .*neither true nor false/gm)?.length]).toEqual([1, 1]);
});

test.each([
  `{ sleep 2; ${web}; } & until lab expect converged web; do sleep 1; done`,
  `lab crash manager1; lab restart manager1; lab expect converged web || { lab wait leader; ${web}; }`,
  "! lab expect 'https://admin.example responds'",
  'lab volume worker1 data && :; lab volume worker1 data key; lab log worker1 && :; lab explain request && :',
  'lab step --timeout 1ms && :',
])('a "no" is an answer in `%s`', async (lines) => {
  expect((await run(lines)).code).toBe(0);
});

test('a query about an unknown machine is refused', async () => {
  expect((await run('lab volume wroker1 data && :')).code).toBe(1);
});

test('a condition is excused if an injected fault has emptied its variable', async () => {
  const lines = `lab faults begin; sleep 2\nn=$(ssh worker1 echo 1)\nlab expect managers "$n" || true`;
  const flags = ['--faults', 'crash worker1 at 1s for 5m'];
  expect((await run(`${lines}\nlab expect managers 1`, ...flags)).code).toBe(0);
  expect((await run(`${lines.replace('echo 1', 'true')}\nlab expect managers 1`, ...flags)).code).toBe(1);
});

test.each([
  ['a.sh', 'p.json', 'lab crash worker9'],
  ['a.sh', 'p.sh', 'if lab expect has qorum; then :; fi'],
  ['a.sh', 'p.json', 'set -e; docker service scale wbe=1'],
  [
    'a.mjs',
    'p.json',
    "export default { title: 'a', cluster: { managers: 1 }, script(lab) { lab.crash('worker9'); } };",
  ],
])('the plan of a refused command fails too: %s, %s, `%s`', async (file, plan, text) => {
  const folder = folderWith({ [file]: text });
  const first = await inProcess(['run', file, '--quiet', '--plan', plan], folder);
  const second = await inProcess(['run', plan, '--quiet'], folder);
  expect([first.code, first.err.includes('warning'), second.code]).toEqual([1, false, 1]);
  expect(second.err).toContain('lacks the check that failed its run');
});

test('text may start with a dash, but a misspelt flag is still refused', async () => {
  const lines =
    'lab say "--- 2 ---"; lab say -5 --zh 五 --force; lab volume worker1 v k -1; lab volume worker1 v k';
  const { code, out } = await inProcess(['run', 'a.sh'], scriptIn(lines));
  expect([code, out]).toEqual([0, '--- 2 ---\n-5 --force\n-1\ndone\n']);
  expect((await run('lab say --subjct vote Look')).code).toBe(1);
});
