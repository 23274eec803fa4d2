// Connects a lab object to a run: that of a scenario, or of `createLab`.

import type { LabContext } from '../../lab/api/driver.ts';
import { Lab } from '../../lab/api/lab.ts';
import type { Scenario } from '../../lab/api/scenario.ts';
import type { Limits } from '../../lab/base/fibers.ts';
import { duration } from '../../lab/base/validate.ts';
import { ScenarioRecorder } from '../../lab/session/plan/scenario-recorder.ts';
import type { Session } from '../../lab/session/session.ts';
import { readScenarioFile } from '../io/scenario-files.ts';
import type { SourcePlace } from '../io/source-location.ts';
import { mustStop, type WorkloadIo } from './workload.ts';

export interface LabSettings extends SourcePlace, Required<Pick<LabContext, 'around'>> {
  readonly limits: Scenario['limits'];
  /** A cache of the source locations of commands. */
  readonly locations: Map<string, string>;
  readonly recordsWaits?: boolean | undefined;
  /** Whether the user's code still drives the run. */
  readonly isRunning: () => boolean;
  /** Creates the error that ends the user's code after a violation. */
  readonly stopError: () => Error;
}

const maxLocations = 10_000;

export function openLab(session: Session, io: WorkloadIo, settings: LabSettings): Lab {
  const { limits, locate, locations, folder, recordsWaits, around, isRunning, stopError } = settings;
  let commands = 0;
  const lab = new Lab(session, {
    limits: limitsOf(limits),
    hasDefaultTimeLimit: limits?.time === undefined,
    recorder: new ScenarioRecorder(session, { isActive: isRunning, recordsWaits }),
    around,
    // A stack trace is slow, so the location of each command is cached for all runs of a sweep, by the
    // command's words and its position in the run.
    locate: (words) => {
      const key = `${commands++} ${words}`;
      const location = locations.get(key) ?? locate(new Error().stack);
      if (locations.size < maxLocations) locations.set(key, location);
      // If no line was found, `locate` has returned only the name of the scenario.
      return location === locate(undefined) ? undefined : location;
    },
    readFile: (path) => readScenarioFile(path, folder, io.cwd),
    cwd: io.cwd,
  });
  const handled = (): void => {
    if (isRunning() && mustStop(session, io) && !session.faults.isActing) throw stopError();
  };
  session.swarm.watch({ handled });
  session.onWorldReplaced(() => session.swarm.watch({ handled }));
  return lab;
}

function limitsOf(limits: Scenario['limits']): Limits {
  return { time: duration('limits.time', limits?.time ?? '24h'), events: limits?.events ?? 20_000_000 };
}
