// The reader of each stored format converts the old words, and the language itself rejects them.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Branches } from '../../../../src/apps/web/worker/branches.ts';
import { openWorld, saveWorld } from '../../../../src/apps/web/worker/worlds.ts';
import { release } from '../../../../src/lab/base/release.ts';
import { header, lineByLine } from '../../../../src/lab/session/export/header.ts';
import { linkText } from '../../../../src/lab/session/plan/link.ts';
import { checkPlan, planText, readPlan } from '../../../../src/lab/session/plan/read.ts';
import { openSession } from '../../../../src/lab/session/saved-session.ts';
import { campaignFormat } from '../../../../src/tools/campaign/json-lines.ts';
import { Regressions } from '../../../../src/tools/campaign/regressions.ts';
import { parseLesson } from '../../../../src/tools/lessons/parse.ts';
import { temporaryFolder } from '../../../tools/tolerance/files.ts';
import { runWith } from '../../shell/run.ts';

const { write } = temporaryFolder();

const [stored, current] = ["lab promise 'commands are taken'", "lab property 'has quorum'"];
const plan = checkPlan({ swarmlab: 'plan', cluster: { managers: 1 }, lines: [{ at: '5s', type: stored }] });

async function branchesOf(source: Parameters<typeof openWorld>[0]) {
  return (await openWorld(source)).branches ?? [];
}

const linesOf = async (source: Parameters<typeof openWorld>[0]) =>
  (await branchesOf(source)).flatMap(({ run }) => run.lines.map(({ text }) => text));

test.each([
  "lab promise 'has quorum'",
  'lab mend',
  'lab draw 3',
  'lab expect leader --say elected',
  'lab image web --serves-in 1s',
  "lab property 'in the end has quorum'",
  'lab expect commands are taken',
  'lab wait all back',
])('a script with `%s` fails', async (line) => {
  expect(await runWith(`${line}\ntrue`)).toMatchObject({ passed: false });
});

test('a plan', () => {
  expect(readPlan(planText(plan)).lines).toEqual([{ at: '5s', type: current }]);
});

test.each([header, `${header}\n\n${lineByLine}`])('a script that starts with %j', async (start) => {
  expect(await runWith(`${start}\n${stored}\n`)).toMatchObject({ passed: true, assertions: 1 });
});

// Today's release has rejected the line, so its files must repeat that.
test.each([
  ['1.4.0', current],
  [release, stored],
])('a link, a page and a session of %s have the line `%s`', async (by, line) => {
  const link = await linkText({ plan, digest: '', release: by });
  expect(await linesOf({ kind: 'link', text: link })).toEqual([line]);

  const branches = new Branches(() => {});
  branches.all = [...(await branchesOf({ kind: 'plan', plan }))];
  const saved = async (as: 'page' | 'session') =>
    (await saveWorld({ about: 'file', as }, branches)).text.replace(
      `"release":"${release}"`,
      `"release":"${by}"`,
    );
  expect(await linesOf({ kind: 'file', name: 'page', text: await saved('page') })).toEqual([line]);
  expect(openSession(await saved('session')).lines).toEqual([{ at: '5s', on: 'manager1', type: line }]);
});

test('a saved counterexample', () => {
  const counterexamples = [{ file: 'a.sh', property: 'web answers within 9s', seed: '1', faults: 'none' }];
  const path = write('saved.json', JSON.stringify({ swarmlab: 'regressions', format: 1, counterexamples }));
  const { own } = new Regressions(path, path.replace('saved.json', 'a.sh'));
  expect(own).toMatchObject([{ property: 'web responds within 9s' }]);
});

test('a shard', () => {
  const text = readFileSync('test/stored/0.2.0/shard-2-of-2.json', 'utf8');
  const { outcomes } = campaignFormat.read(text.replaceAll('db keeps its data', 'db answers'));
  const failed = outcomes.find(({ passed }) => !passed);
  expect(outcomes).toHaveLength(12);
  expect([failed?.broken?.property, failed?.plan?.lines[0]?.type]).toEqual([
    'db responds',
    "lab property 'db responds'",
  ]);
  expect(failed?.plan?.lines).toHaveLength(8);
});

test('a lesson', () => {
  const { steps } = parseLesson('own.md', `# Title\n\n## Step\n\n\`\`\`sh\n${stored}\n\`\`\`\n`);
  expect(steps[0]?.before).toMatchObject([{ commands: [{ text: current }] }]);
});
