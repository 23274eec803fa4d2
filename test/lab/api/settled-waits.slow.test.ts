// A wait for a settled swarm ends with a leader that stays, and with no container left to start or stop.

import { describe, expect, test } from 'vitest';
import type { Lab } from '../../../src/lab/api/lab.ts';
import { runScenario } from '../../../src/tools/run/scenario.ts';
import { caseSeeds, inBothTiers, tierItems } from '../../support/tiers.ts';

type Step = (lab: Lab, host: string) => void;

const others = (lab: Lab, host: string) => lab.nodes().flatMap(({ name }) => (name === host ? [] : name));

const faults: Readonly<Record<string, Step>> = {
  isolate: (lab, host) => lab.isolate(host),
  crash: (lab, host) => lab.crash(host),
  pause: (lab, host) => lab.pause(host),
  'cut outgoing': (lab, host) => lab.cut([host], others(lab, host)),
  'cut incoming': (lab, host) => lab.cut(others(lab, host), [host]),
  'close the port': (lab, host) => lab.closePort(host, '2377'),
  reboot: (lab, host) => lab.reboot(host),
  'restart the daemon': (lab, host) => lab.daemonRestart(host),
};

/** `lab.until` with a condition is the operation of `lab wait` in bash. */
const waits: Readonly<Record<string, (lab: Lab) => void>> = {
  untilConverged: (lab) => lab.untilConverged(),
  'untilConverged of a service': (lab) => lab.untilConverged('web'),
  'converged web': (lab) => lab.until('converged web'),
  'all converged': (lab) => lab.until('all converged'),
  'all settled': (lab) => lab.until('all settled'),
};

const all = Object.keys(faults).flatMap((fault) =>
  ['leader', 'follower', 'worker'].flatMap((target) =>
    (['60s', '12s', '2s'] as const).flatMap((length) =>
      ['replicated', 'global'].map((mode) => ({ fault, target, length, mode })),
    ),
  ),
);

function run(seed: number, script: (lab: Lab) => void): string | undefined {
  return runScenario({ title: 't', cluster: { managers: 3, workers: 1 }, script }, { seed }).failure;
}

describe.each(
  tierItems(all, {
    inGate: ({ fault, target, length, mode }) =>
      length === '60s' &&
      ['isolate leader replicated', 'crash worker global'].includes(`${fault} ${target} ${mode}`),
  }),
)('$fault on a $target for $length, with a $mode service', inBothTiers, ({ fault, target, length, mode }) => {
  test.each(Object.entries(waits).flatMap((wait) => caseSeeds(1, 1).map((seed) => [...wait, seed] as const)))(
    '%s',
    (_, wait, seed) => {
      const failure = run(seed, (lab) => {
        lab.docker(`service create --name web ${mode === 'global' ? '--mode global' : '--replicas 4'} nginx`);
        const leader = lab.untilLeader();
        const follower = lab.managers().find((name) => name !== leader) ?? '';
        faults[fault]?.(lab, { leader, follower }[target] ?? 'worker1');
        lab.wait(length);
        lab.repair();
        wait(lab);
        const state = () => ({ leader: lab.leader(), tasks: lab.alive('web').map(({ id }) => id) });
        const atEnd = state();
        expect(atEnd.leader).toBeDefined();
        for (let second = 0; second < 60; second++) {
          lab.wait('1s');
          expect(state()).toEqual(atEnd);
        }
      });
      expect(failure).toBeUndefined();
    },
  );
});

describe.each(Object.entries(waits).filter(([name]) => name !== 'all settled'))('%s', (_, wait) => {
  const after = (fault: (lab: Lab) => void, check: (lab: Lab, first: string) => void) =>
    run(1, (lab) => {
      lab.docker('service create --name web --constraint node.role==worker nginx');
      const first = lab.untilLeader();
      fault(lab);
      wait(lab);
      check(lab, first);
    });

  test.each(['crash', 'isolate', 'pause'] as const)(
    'waits for the successor after a %s of the leader',
    (fault) => {
      const failure = after(
        (lab) => lab[fault]('leader'),
        (lab, first) => expect([first, undefined]).not.toContain(lab.leader()),
      );
      expect(failure).toBeUndefined();
    },
  );
});

test('a service that runs has converged while too few managers are left for an election', () => {
  const failure = run(1, (lab) => {
    lab.docker('service create --name web --constraint node.role==worker nginx');
    lab.crash('manager1', 'manager2');
    lab.untilConverged('web', '1s');
  });
  expect(failure).toBeUndefined();
});
