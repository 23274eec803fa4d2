// A check that a scenario makes by itself has a caveat if it passes for the wrong reason.

import type { Lab } from 'swarmlab/testing';
import { describe, expect, test } from 'vitest';
import type { TaskView } from '../../../src/lab/observe/views.ts';
import { assertScenario } from '../../support/brief-library.ts';

type Step = (lab: Lab) => unknown;

/** With one task of `web`, on worker1. */
function run(...steps: readonly Step[]): Promise<void> {
  const script = (lab: Lab): void => {
    lab.docker('service create --name web -p 80:80 --constraint node.hostname==worker1 nginx');
    for (const step of steps) step(lab);
  };
  return assertScenario({ title: 't', cluster: { managers: 1, workers: 2 }, script }, { failOn: 'caveat' });
}

function lose(lab: Lab): void {
  lab.crash('worker1');
  lab.wait('1m');
}

describe.each<[string, (lab: Lab) => readonly TaskView[]]>([
  ['lab.tasks', (lab) => lab.tasks('web')],
  ['service.ps', (lab) => lab.service.ps('web')],
])('a dead task in %s', (_, list) => {
  test('is a caveat if only its state is read', () =>
    expect(run(lose, (lab) => list(lab).filter(({ state }) => state === 'running'))).rejects.toThrow(
      'stale-records',
    ));

  test('is none if its desired state rules it out, or its state is not read', () =>
    run(
      lose,
      (lab) => list(lab).filter((task) => task.state === 'running' && task.desired === 'running'),
      (lab) => list(lab).filter((task) => task.desired === 'shutdown' && task.state === 'running'),
      (lab) => list(lab).map(({ node }) => node),
      (lab) =>
        expect(structuredClone(list(lab))).toContainEqual(expect.objectContaining({ state: 'running' })),
    ));
});

test('a dead task in the text of `service ps` is a caveat without its desired state', async () => {
  const ps = (flags: string) => run(lose, (lab) => lab.docker(`service ps ${flags} web`));
  await expect(ps('--format {{.CurrentState}}')).rejects.toThrow('stale-records');
  await ps('');
  await ps('--format {{.CurrentState}} -f desired-state=running');
});

test('a dead task in the text of `node ps` or `inspect` is a caveat without its desired state', async () => {
  const ps = (node: string) => run(lose, (lab) => lab.docker(`node ps --format {{.CurrentState}} ${node}`));
  await expect(ps('worker1')).rejects.toThrow('stale-records');
  await ps('worker2');
  const inspect = (format: string) =>
    run(lose, (lab) => lab.docker(['inspect', '-f', format, ...lab.service.ps('web').map(({ id }) => id)]));
  await expect(inspect('{{.Status.State}}')).rejects.toThrow('stale-records');
  await inspect('{{.Status.State}} {{.DesiredState}}');
});

describe('a container that is starting', () => {
  const update: Step = (lab) => {
    lab.image('web:2', { health: { after: '1h' } });
    lab.service.update('web', {
      image: 'web:2',
      update: { order: 'start-first' },
      health: { startPeriod: '2h' },
    });
    lab.wait('20s');
  };
  const state =
    (isMet: (count: number) => boolean, within = '0s'): Step =>
    (lab) =>
      lab.property({ name: 'mine', when: 'always', within, holds: () => isMet(lab.alive('web').length) });
  const end: Step = (lab) => lab.service.rollback('web');

  test('is a caveat of an upper bound with lab.alive', async () => {
    await expect(
      run(
        state((count) => count <= 1),
        update,
        end,
      ),
    ).rejects.toThrow('uncounted-containers');
    await expect(run(update, (lab) => lab.alive('web'), end)).rejects.toThrow('uncounted-containers');
  });

  test('is none of a lower bound, or within the limit', () =>
    run(
      state((count) => count >= 1),
      state((count) => count <= 1, '1m'),
      update,
      end,
    ));

  test('is a caveat of a negated count', () =>
    expect(run(update, (lab) => lab.expectNot('web.running > 1'), end)).rejects.toThrow('partly-true'));
});

test('a negated `responds` is a caveat if some machines respond', async () => {
  const isDown: Step = (lab) => lab.expectNot('web responds');
  await expect(run((lab) => lab.closePort('worker2', '4789/udp'), isDown)).rejects.toThrow(
    'responded through some',
  );
  await run(lose, isDown);
});

test('`never image` is a caveat if some tasks have run it', async () => {
  const canary: Step = (lab) => {
    lab.docker('service scale web=2');
    lab.service.update('web', { image: 'nginx:2', update: { delay: '1h' } });
    lab.wait('20s');
    lab.service.rollback('web');
  };
  await expect(run((lab) => lab.property('never image web nginx:2'), canary)).rejects.toThrow('partly-true');
  await run((lab) => lab.property('never image web nginx:3'), canary);
});

test('a caught assertion is a caveat, unless it holds later', async () => {
  const caught: Step = (lab) =>
    expect(() => lab.expect('web.running = 1')).toThrow('no container of web runs');
  await expect(run(lose, caught)).rejects.toThrow('caught-assertion');
  await expect(run((lab) => expect(() => lab.expectEqual('one', 1, 2)).toThrow())).rejects.toThrow(
    'caught-assertion',
  );
  await run(lose, caught, (lab) => {
    lab.repair();
    lab.untilConverged();
    lab.expect('web.running = 1');
  });
});

test('a condition has a caveat if its leader is frozen for good', () =>
  expect(
    run(
      (lab) => lab.property({ name: 'led', when: 'always', holds: () => lab.leader() !== undefined }),
      (lab) => lab.pause('manager1'),
      (lab) => lab.wait('1s'),
    ),
  ).rejects.toThrow('a machine was frozen'));
