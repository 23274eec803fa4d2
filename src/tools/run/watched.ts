// A workload under the watchdog, which ends the process if it computes without end.

import type { Session } from '../../lab/session/session.ts';
import { stopWatching } from '../io/watchdog.ts';
import type { Workload, WorkloadFailure } from './workload.ts';

/** The watchdog is on only while the workload runs, and not between the runs of a sweep. */
export function watched(workload: Workload, watch?: (session: Session) => void): Workload {
  return {
    ...workload,
    start: (session, io) => {
      watch?.(session);
      const execution = workload.start(session, io);
      const run = async (): Promise<WorkloadFailure | undefined> => await execution.run();
      return { location: () => execution.location(), run: () => run().finally(stopWatching) };
    },
  };
}
