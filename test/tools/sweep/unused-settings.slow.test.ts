// A forced race that no run meets, and the description of an image that no container uses, get a caveat.

import { describe, expect, test } from 'vitest';
import { createLab } from '../../../src/index.ts';
import { ownCaveats } from '../../../src/tools/sweep/gaps.ts';
import { held, type RunOutcome } from '../../../src/tools/sweep/outcome.ts';
import { captured } from '../../apps/cli/captured.ts';
import { commandsOnScripts } from './commands.ts';

const commands = commandsOnScripts();
const create = 'docker service create -q --name web --constraint node.hostname==worker1 app:1';
const run = (...lines: string[]) =>
  commands.run(['lab cluster --managers 1 --workers 1', ...lines], { failOn: 'caveat' });

describe('a forced race', () => {
  test.each(['', 'lab race extra-slot random'])(
    'that is not met fails --fail-on caveat: %s',
    async (last) => {
      const { code, text } = await run('lab race extra-slot always', create, last);
      expect([code, text]).toEqual([1, expect.stringContaining('race-not-met, subject: "extra-slot"')]);
    },
  );

  test('has no caveat if it is excluded', async () => {
    expect((await run('lab race extra-slot never', create)).code).toBe(0);
  });

  test('has no caveat if it is met', async () => {
    const { text } = await run(
      'lab race extra-slot always',
      'lab image app:2 --start-error broken',
      'docker service create -q --name web --replicas 3 app:1',
      'docker service update -d --image app:2 web; sleep 60; lab race',
    );
    expect(text).toMatch(/extra-slot +always +harmful/);
    expect(text).not.toContain('was forced');
  });

  test('has the caveat in a sweep only if every run has it', () => {
    const plain: RunOutcome = { run: '1', properties: [], workload: held };
    const unmet = { ...plain, workloadCaveats: [{ id: 'race-not-met', text: 'not met', remedy: 'meet it' }] };
    expect([ownCaveats([], [unmet, unmet]).length, ownCaveats([], [unmet, plain]).length]).toEqual([1, 0]);
  });
});

describe('the description of an image', () => {
  const slow = 'lab image app:1 --start 2s';

  test.each([
    ['after its containers', [create, slow], true],
    ['before a teardown', [create, slow, 'docker service rm web', 'sleep 20'], true],
    ['before its containers', [slow, create], false],
    ['before a restart', [create, slow, 'lab kill web worker1', 'sleep 20', 'docker service rm web'], false],
    ['before a standalone container', [create, slow, 'docker run -d app:1'], false],
    ['that is only about its pull', [create, 'lab image app:1 --missing'], false],
  ])('%s', async (_, lines, isLate) => {
    expect((await run(...lines)).text.includes('late-image, subject: "app:1"')).toBe(isLate);
  });

  test('is followed by a clone for itself', async () => {
    const lab = createLab({ managers: 1, workers: 1 });
    lab.docker(create);
    lab.image('app:1', { start: '2s' });
    const clone = lab.clone();
    clone.docker('service scale web=2');
    const ids: unknown[] = [];
    await captured(async () => ids.push(...[lab, clone].map((each) => each.finish().caveats?.[0]?.id)));
    expect(ids).toEqual(['late-image', undefined]);
  });
});
