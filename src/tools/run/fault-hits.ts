// Records what the machines did when the injected faults of a run hit them.

import { runningContainersOn } from '../../lab/observe/running.ts';
import type { Session } from '../../lab/session/session.ts';

export class FaultHits {
  /** The manager that led at the first fault. */
  firstLeader: string | undefined;
  /** The first target that led when its fault began. */
  leader: string | undefined;
  /** For each target, the services that ran there when a fault began. */
  readonly services = new Map<string, ReadonlySet<string>>();

  /** Wraps the listener of the session's faults, so call it after that is set. */
  watch(session: Session): void {
    const { faults } = session;
    const { beforeFault } = faults;
    faults.beforeFault = (fault) => {
      const { swarm } = session;
      const leader = swarm.leader();
      if (faults.schedule.faults.length === 0) this.firstLeader = leader;
      this.leader ??= fault.targets.find((name) => name === leader);
      for (const machine of fault.targets) {
        const names = runningContainersOn(swarm.world, machine).map(
          ({ task }) => task.serviceAnnotations.name,
        );
        this.services.set(machine, new Set([...(this.services.get(machine) ?? []), ...names]));
      }
      beforeFault(fault);
    };
  }
}
