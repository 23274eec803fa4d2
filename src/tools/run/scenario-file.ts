// The scenarios of a file, as workloads.

import { loadScenarios } from '../io/load-scenario.ts';
import { placeOfFile } from '../io/source-location.ts';
import { stopWatching, watchScenarioFile } from '../io/watchdog.ts';
import { scenarioWorkload } from './scenario-workload.ts';
import type { Workload, WorkloadFailure } from './workload.ts';

export interface LoadedScenario {
  readonly title: string;
  readonly zh: string | undefined;
  /** @throws ScenarioFailure if the scenario is malformed */
  workload(): Workload;
}

/**
 * @param watchdog ends the process if the file computes without end
 * @throws ScenarioFailure if the file cannot be loaded
 */
export function scenariosIn(file: string, watchdog: boolean): readonly LoadedScenario[] {
  if (watchdog) watchScenarioFile(file);
  const scenarios = loadScenarios(file);
  stopWatching();
  return scenarios.map((scenario) => ({
    title: scenario.title,
    zh: typeof scenario.zh === 'string' ? scenario.zh : undefined,
    workload: () => {
      const workload = scenarioWorkload(scenario, placeOfFile(file));
      return watchdog ? watched(workload, file) : workload;
    },
  }));
}

/** The watchdog is on only while the workload runs, and not between the runs of a sweep. */
function watched(workload: Workload, file: string): Workload {
  return {
    ...workload,
    start: (session, io) => {
      watchScenarioFile(file)(session.swarm.world);
      const execution = workload.start(session, io);
      const run = async (): Promise<WorkloadFailure | undefined> => await execution.run();
      return { location: () => execution.location(), run: () => run().finally(stopWatching) };
    },
  };
}
