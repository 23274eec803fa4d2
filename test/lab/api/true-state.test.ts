// Waits, queries and updates of the lab object follow what really happens.

import type { Lab, ScenarioOptions } from 'swarmlab/testing';
import { describe, expect, expectTypeOf, test } from 'vitest';
import type { ServiceOptions } from '../../../src/lab/api/options.ts';
import { assertScenario } from '../../support/brief-library.ts';

/** With a global service on a manager and a worker. */
function withAgent(steps: (lab: Lab) => void, options: ScenarioOptions = {}): Promise<void> {
  const script = (lab: Lab): void => {
    lab.service.create('agent', { image: 'nginx', mode: 'global' });
    lab.untilConverged();
    steps(lab);
  };
  return assertScenario({ title: 't', cluster: { managers: 1, workers: 1 }, script }, options);
}

describe.each(['reboot', 'daemonRestart'] as const)('after %s', (restart) => {
  test.each<[string, (lab: Lab) => void]>([
    ['untilConverged()', (lab) => lab.untilConverged()],
    ['untilConverged(service)', (lab) => lab.untilConverged('agent')],
    ['converged agent', (lab) => lab.until('converged agent')],
    ['tasks agent 2', (lab) => lab.until('tasks agent 2')],
    ['all converged', (lab) => lab.until('all converged')],
  ])('%s waits for the new task', (_, wait) =>
    withAgent((lab) => {
      for (const machine of ['worker1', 'manager1']) {
        const before = lab.alive('agent').map(({ id }) => id);
        lab[restart](machine);
        expect(lab.converged()).toBe(false);
        wait(lab);
        expect(lab.alive('agent').filter(({ id }) => !before.includes(id))).toMatchObject([
          { node: machine },
        ]);
      }
    }),
  );

  test.each<[string, (lab: Lab, machine: string) => void]>([
    ['untilNode', (lab, machine) => lab.untilNode(machine, 'ready')],
    ['node ready', (lab, machine) => lab.until(`node ${machine} ready`)],
  ])('%s waits for the engine', (_, wait) =>
    withAgent((lab) => {
      for (const machine of ['worker1', 'manager1']) {
        lab[restart](machine);
        wait(lab, machine);
        // It is refused while the engine is not running.
        expect(() => lab[restart](machine)).not.toThrow();
      }
    }),
  );
});

test('a wait ignores the reboot of a machine that its service does not use, and else names it', () =>
  withAgent((lab) => {
    lab.docker('service create --name web --constraint node.role==manager nginx');
    lab.reboot('worker1');
    lab.untilConverged('web', '1s');
    expect(() => lab.untilConverged('agent', '1s')).toThrow('worker1 is still stopping');
  }));

test.each<[string, (lab: Lab) => void]>([
  ['untilConverged', (lab) => lab.untilConverged()],
  ['converged web', (lab) => lab.until('converged web')],
])('%s waits for the containers that a scale-down or a drain stops', (_, wait) =>
  withAgent((lab) => {
    lab.image('slow', { stop: 'ignores' });
    lab.docker('service create --name web --replicas 3 slow');
    lab.service.scale('web', 1);
    wait(lab);
    lab.expect('web.running = 1');
    lab.service.remove('web');
    lab.docker('service create --name web --mode global slow');
    lab.node.update('worker1', { availability: 'drain' });
    wait(lab);
    expect(lab.containers('worker1')).toEqual([]);
  }),
);

test('a `never` condition that stops being readable is a caveat', async () => {
  const steps = (lab: Lab): void => {
    const holds = () => lab.alive('agent').length < 2 && lab.alive('agnet').length === 0;
    lab.property({ name: 'both are down', when: 'never', holds });
    lab.crash('worker1');
  };
  await expect(withAgent(steps, { failOn: 'caveat' })).rejects.toThrow('no service agnet');
});

test('a condition in TypeScript has the caveat about data that is left behind', async () => {
  const steps = (lab: Lab): void => {
    lab.docker('service create --name db --mount source=rows,target=/data app');
    lab.property({ name: 'db runs', when: 'eventually', holds: () => lab.alive('db').length > 0 });
  };
  await expect(withAgent(steps, { faults: 'crash worker1 for 1m', failOn: 'caveat' })).rejects.toThrow(
    'ignored-data',
  );
});

describe('a dead task that the managers list', () => {
  const afterCrash = (steps: (lab: Lab) => void) =>
    withAgent(
      (lab) => {
        lab.crash('worker1');
        steps(lab);
      },
      { failOn: 'caveat' },
    );

  test('is a caveat of a test that has counted it', async () => {
    await expect(afterCrash((lab) => expect(lab.running('agent')).toHaveLength(2))).rejects.toThrow(
      'stale-records',
    );
  });

  test('is not alive, and a wait for its end has no caveat', () =>
    afterCrash((lab) => {
      expect(lab.alive('agent')).toMatchObject([{ node: 'manager1' }]);
      expect(() => lab.alive('agnet')).toThrow('no service agnet');
      lab.until('it is noticed', () => lab.running('agent').length === 1);
    }));

  test.each<[string, (lab: Lab) => void]>([
    ['an assertion', (lab) => lab.expect('tasks agent 2')],
    ['a wait for tasks', (lab) => lab.until('tasks agent 2')],
    ['untilNode', (lab) => lab.untilNode('worker1', 'ready')],
    ['a wait for its node', (lab) => lab.until('node worker1 ready')],
  ])('is a caveat of %s', async (_, steps) => {
    await expect(afterCrash(steps)).rejects.toThrow('stale-records');
  });

  test('cannot be frozen', async () => {
    await expect(afterCrash((lab) => lab.pause('worker1'))).rejects.toThrow('worker1 was off');
  });
});

test.each(['tasks agent 2', 'node manager2 ready', 'image agent nginx', 'never failed agent'])(
  '`%s` has a caveat without a quorum',
  async (property) => {
    const steps = (lab: Lab): void => {
      lab.property(property);
      lab.crash('manager2');
      lab.wait('1m');
    };
    await expect(withAgent(steps, { cluster: { managers: 2 }, failOn: 'caveat' })).rejects.toThrow(
      'stale-records',
    );
  },
);

test('an update of a health check keeps its command', () =>
  withAgent((lab) => {
    lab.docker('service create -d --name web --health-cmd "exit 1" nginx');
    lab.service.update('web', { health: { retries: 5 } });
    expect(lab.inspect('web').spec.task.container.healthCheck).toMatchObject({
      test: ['CMD-SHELL', 'exit 1'],
      retries: 5,
    });
  }));

test('what is refused does not compile, unless its type is wider', () =>
  withAgent((lab) => {
    // @ts-expect-error
    expect(() => lab.service.create('web', { replicas: 2 })).toThrow('needs an image');
    // @ts-expect-error
    expect(() => lab.service.create('web', { image: 'nginx', replica: 2 })).toThrow('no option');
    // @ts-expect-error
    expect(() => lab.service.update('agent', { force: true, networks: ['a'] })).toThrow('networks');
    // @ts-expect-error
    expect(() => lab.wait('5 minutes')).toThrow('5 minutes');
    // @ts-expect-error
    expect(() => lab.untilConverged('agent', '30')).toThrow('30');
    expectTypeOf(lab.service.ls()).items.toHaveProperty('mode').not.toEqualTypeOf<string>();
    const options: ServiceOptions = { image: 'nginx' };
    lab.service.create('web', options);
    lab.wait(`${lab.nodes().length}s`);
    lab.service.update('web', options);
  }));
