// How the playground's worker plays a chapter.

import { expect, test } from 'vitest';
import { stepsOfBranch } from '../../../../src/apps/web/worker/steps.ts';
import { openWorld } from '../../../../src/apps/web/worker/worlds.ts';
import { storyOf } from '../../../tools/chapters/story.ts';
import { Visit } from './visit.ts';

test('an election is played slowly, and the terminal has the commands that only read', async () => {
  const { plan } = storyOf(`lab cluster --managers 3 --workers 0
    lab say Election; docker node ls; lab crash manager1; sleep 30`);
  const visit = await Visit.of({ kind: 'plan', plan });
  await visit.tell({ kind: 'slow-elections', on: true });
  await visit.tell({ kind: 'chapter', to: 'next', skipsWaits: false });
  let candidateSeconds = 0;
  for (let i = 0; i < 30; i++) {
    await visit.wait(1);
    if (visit.frame.picture?.managers.some(({ state }) => state === 'asks')) candidateSeconds += 1;
  }
  expect(candidateSeconds).toBeGreaterThanOrEqual(2);
  expect(visit.frame).toMatchObject({ speed: 0, now: plan.narration?.chapters[0]?.to });
  expect(visit.output).toMatch(/docker node ls.*Leader.*lab crash/s);
  expect(visit.output.match(/lab crash/g)).toHaveLength(1);
});

test.each([
  'docker service create -q --name bus nats --auth Summer2024',
  'docker service create -q --name app -e PASSWORD=summertime app:1 login summertime',
])('no slide has the password of %s', async (type) => {
  const lines = [{ at: '10s', type }];
  const { branches = [] } = await openWorld({
    kind: 'plan',
    plan: { swarmlab: 'plan', version: 1, seed: '1', cluster: { managers: 1 }, lines, until: '30s' },
  });
  const slides = JSON.stringify(branches.map((branch) => stepsOfBranch(branch)));
  expect(slides).toContain('redacted');
  expect(slides).not.toMatch(/summer/i);
});
