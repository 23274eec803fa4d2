// Harness for tampering with a running swarm of three managers, to provoke invariant violations.

import { describe, expect, test } from 'vitest';
import { assembleSwarm } from '../../../src/simulation/cluster/bootstrap.ts';
import { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { BrokenInvariant, type Invariant } from '../../../src/simulation/invariants/harness/invariant.ts';
import { watchInvariants } from '../../../src/simulation/invariants/harness/watch.ts';
import type { RaftMessage } from '../../../src/simulation/manager/peer.ts';
import type { ManagerState } from '../../../src/simulation/manager/state.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { Client } from '../cluster/client.ts';
import { ordinaryCluster } from '../cluster/shape.ts';
import { serviceSpec } from '../model/specs.ts';

export interface Tampering {
  readonly invariant: Invariant;
  readonly by: string;
  readonly tamper: (swarm: Swarm) => void;
}

export function managerOf(swarm: Swarm, host: string): ManagerState {
  const manager = swarm.managerOf(host);
  if (manager === undefined) throw new Error(`${host} runs a manager`);
  return manager;
}

/** Delivers a forged Raft message to a manager. */
export function forge(swarm: Swarm, host: string, message: RaftMessage): void {
  swarm.world.inject({ kind: 'command', host, body: { kind: 'raft', message } });
}

export function write(swarm: Swarm): void {
  new Client(swarm, 'manager1').createService(serviceSpec({ name: 'web', image: 'nginx', replicas: 0 }));
}

/**
 * Tests that each invariant is violated within `wait` of the tampering, and holds in a swarm that only loses
 * a manager for a while.
 */
export function breakEach(cases: readonly Tampering[], wait: number): void {
  describe.each(cases)('$invariant.id', ({ invariant, by, tamper }) => {
    function watched(): Swarm {
      const swarm = Swarm.create('tampered', ordinaryCluster(3, 0));
      watchInvariants(swarm, [invariant]);
      assembleSwarm(swarm);
      return swarm;
    }

    test(`is broken by ${by}`, () => {
      const swarm = watched();
      let thrown: unknown;
      try {
        tamper(swarm);
        swarm.advance(wait);
      } catch (error) {
        thrown = error;
      }
      expect(thrown).toBeInstanceOf(BrokenInvariant);
      expect(thrown).toMatchObject({ id: invariant.id, invariant: invariant.name });
    });

    test('holds otherwise', () => {
      const swarm = watched();
      write(swarm);
      swarm.fault({ kind: 'crash', host: 'manager1' });
      swarm.advance(40 * second);
      swarm.fault({ kind: 'restart', host: 'manager1' });
      swarm.advance(10 * second);
      expect(swarm.managers()).toHaveLength(3);
    });
  });
}
