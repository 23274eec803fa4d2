// A fork is a copy of a run at a quiet moment, wrapped as a workload, so that other runs can start from it. A
// run that continues from a fork is the same, event by event, as a run that starts from scratch.

import { Session } from '../../lab/session/session.ts';
import type { TestDefinition } from '../run/check-test.ts';
import type { Workload } from '../run/workload.ts';

const empty = { cluster: { managers: 1 }, fresh: true } as const;

export interface Fork extends Workload {
  /** Whether the fork was made after `lab faults begin`, and so skips moments at which faults could come. */
  readonly isAfterWindow: boolean;
}

/**
 * Makes a fork. Call it from a fault source or at the end of the workload, between two events, while no fault waits for
 * its repair.
 * @param faultFibers 0 unless a fault source is running
 * @returns undefined if a copy would behave differently
 */
export function forkOf(session: Session, faultFibers = 1): Fork | undefined {
  const { properties, faults, fibers } = session;
  // Fibers are not copied, so refuse if any runs besides the properties' fibers and the one for faults.
  const monitors = fibers.size > properties.fiberCount + faultFibers ? undefined : properties.save();
  if (monitors === undefined) return undefined;
  const injector = faults.save();
  const original = new Session({ ...empty, seed: '1' });
  original.continueFrom(session);
  const { isDuringWorkload: isAfterWindow, isWorkloadOver } = faults;
  return {
    isAfterWindow,
    setup: empty,
    start: (copy) => {
      copy.continueFrom(original);
      copy.properties.restore(monitors);
      copy.faults.restore(injector);
      // As in a run from scratch, the fault source is already waiting when the workload ends.
      if (!isWorkloadOver) copy.faults.begin();
      return { run: () => undefined, location: () => undefined };
    },
  };
}

/** The forks that other runs of one system have made at the end of their workload, by seed. */
export type Deployed = ReadonlyMap<string, Fork>;

/** The subject of a run that continues from a fork. It adds no properties, because the fork has their monitors. */
export function fromFork(subject: TestDefinition, workload: Workload | undefined): TestDefinition {
  return workload === undefined ? subject : { ...subject, workload, properties: [], needsProperty: false };
}

/** Caches the most recently used forks, because consecutive cases often begin with the same steps. */
export class Forks {
  readonly #byName = new Map<string, Workload>();

  get(name: string): Workload | undefined {
    const fork = this.#byName.get(name);
    if (fork !== undefined) this.set(name, fork);
    return fork;
  }

  set(name: string, fork: Workload): void {
    this.#byName.delete(name);
    this.#byName.set(name, fork);
    for (const old of [...this.#byName.keys()].slice(0, -maxForks)) this.#byName.delete(old);
  }
}

/** Enough for every extra seed of a near miss (near-misses.ts), each with its choices of leader. */
const maxForks = 128;
