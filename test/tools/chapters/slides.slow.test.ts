// What slides show of requests, updates and memory, and what they hide.

import { assert, expect, test } from 'vitest';
import { recordFile } from '../../../src/apps/cli/run/record-file.ts';
import { stepsOfBranch } from '../../../src/apps/web/worker/steps.ts';
import { openWorld } from '../../../src/apps/web/worker/worlds.ts';
import { chapterTexts as en } from '../../../src/tools/chapters/catalogue/en/chapters.ts';
import { stepTexts as english } from '../../../src/tools/chapters/catalogue/en/steps.ts';
import { chapterTexts as zh } from '../../../src/tools/chapters/catalogue/zh/chapters.ts';
import { stepTexts as chinese } from '../../../src/tools/chapters/catalogue/zh/steps.ts';
import { sentenceOf } from '../../../src/tools/chapters/steps/sentence.ts';
import { requestsOf, type Step } from '../../../src/tools/chapters/steps/step.ts';
import { Visit } from '../../apps/web/worker/visit.ts';
import { inFullRun } from '../../support/tiers.ts';

const sentence = (step: Step) => sentenceOf(step, { ...english, chapters: en });

/** The steps and the chapters of the first scenario of a file. */
async function slidesOf(name: string) {
  const { text } = await recordFile(`sim-scenarios/${name}.ts`);
  const { branches: [branch] = [] } = await openWorld({ kind: 'file', name, text });
  assert(branch?.narration !== undefined);
  return { steps: stepsOfBranch(branch), chapters: branch.narration.chapters };
}

/** The steps that draw requests, and the lines that the scenario's own run has printed about requests. */
async function presented(name: string) {
  const { steps, chapters } = await slidesOf(name);
  expect(steps.filter(({ event }) => event.what === 'note')).toEqual([]);
  const notes = chapters.flatMap(({ entries }) =>
    entries.flatMap((entry) => (entry.what === 'note' ? entry.text : [])),
  );
  return { notes, steps: steps.filter((step) => requestsOf(step).length > 0) };
}

test('each request of a scenario is drawn with its path, and ends as it did in the run', async () => {
  const { steps, notes } = await presented('any-door');
  expect(new Set(steps.flatMap(({ subjects }) => subjects.map(({ kind }) => kind)))).toEqual(
    new Set(['request']),
  );
  const drawn = steps.flatMap(requestsOf).flatMap(({ target, steps, count }) => {
    const server = steps.find(({ kind }) => kind === 'accept')?.to;
    const end = server?.kind === 'container' ? `is answered by ${server.name} on ${server.host}` : 'curl';
    return Array(count).fill(`client asks ${target}: ${end}`);
  });
  expect(drawn.sort()).toEqual(notes.map((note) => note.replace(/curl:.*/, 'curl')).sort());
  expect(steps.map(sentence)).toEqual(
    expect.arrayContaining([
      expect.stringMatching(
        /^10 requests from client to \w+:8080 are answered by web.1 on \w+ \(5\) and web.2 on \w+ \(5\)\.$/,
      ),
      'A request from client to manager1:8080 fails: timed out.',
    ]),
  );
  for (const step of steps)
    expect(sentenceOf(step, { ...chinese, chapters: zh })).toMatch(/个请求(?:得到应答|失败了)/);
});

test('a stream has a step for its first request, its first failure and its totals', inFullRun, async () => {
  const { steps, notes } = await presented('silent-502');
  const [, sent, refused] = /has sent (\d+) requests .* (\d+) refused/.exec(notes.join()) ?? [];
  expect(steps.map(sentence)).toEqual([
    expect.stringMatching(/^A request from client to manager1:8080 is answered by web.\d on worker\d\.$/),
    'A request from client to manager1:8080 fails: refused.',
    `Of ${sent} requests from client to manager1:8080, ${refused} failed (refused).`,
  ]);
});

test('machines show their memory from the first slide, and the need of a task that the kernel kills', async () => {
  const { steps } = await slidesOf('memory-cascade');
  const onWorker = (step: Step | undefined) => step?.memory?.find(({ machine }) => machine === 'worker1');
  const gibibyte = 2 ** 30;
  expect(onWorker(steps[0])).toMatchObject({ neededBytes: 0, totalBytes: 4 * gibibyte });
  const kill = steps.findIndex(({ event }) => event.what === 'outage');
  expect(onWorker(steps[kill])?.tasks).toEqual([
    { name: 'db.1', bytes: 3 * gibibyte },
    { name: 'api.1', bytes: 2 * gibibyte },
  ]);
  expect(onWorker(steps[kill + 1])?.neededBytes).toBe(2 * gibibyte);
});

test('the pictures of a presentation hide a password, and the sandbox shows it again', async () => {
  const lines = [
    'echo DB_PASSWORD=abc12345 | docker config create app.env -',
    'docker node update --label-add api_token=def67890 manager1',
    'docker service create -d --name app -e API_KEY=ghi13579 --health-cmd "false --password ghi13579" --health-interval 1s nginx',
    'lab image nginx --start-error "cannot log in with ghi13579"',
    'docker service scale -d app=2',
  ].map((type) => ({ at: '3s', type }));
  const page = await Visit.of({
    kind: 'plan',
    plan: { swarmlab: 'plan', version: 1, seed: '1', cluster: { managers: 1 }, lines, until: '20s' },
  });
  const values = () => {
    const { picture, updates } = page.frame;
    return new Set(JSON.stringify([picture, updates, page.machines]).match(/abc12345|def67890|ghi13579/g));
  };
  expect(values().size).toBe(3);
  await page.tell({ kind: 'hide-values', on: true });
  expect(values()).toEqual(new Set());
  expect(page.frame.picture?.objects).toContainEqual(expect.objectContaining({ name: 'app.env' }));
  await page.tell({ kind: 'hide-values', on: false });
  expect(values().size).toBe(3);
});
