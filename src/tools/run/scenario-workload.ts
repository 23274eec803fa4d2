// A scenario as a workload: its calls let time pass beside the properties and faults of a session.

import type { Scenario } from '../../lab/api/scenario.ts';

import { ScenarioRecorder } from '../../lab/session/plan/scenario-recorder.ts';
import { isSimulatorError } from '../../lab/session/simulator-error.ts';
import { failureText, limitsOf, playScenario } from './scenario.ts';
import { mustStop, type Workload } from './workload.ts';

/** Ends the script once a property is violated. */
class Violation extends Error {}

/**
 * @param locate the place in the scenario's file of an error with this stack
 * @throws ScenarioFailure if the scenario is malformed
 */
export function scenarioWorkload(
  scenario: Scenario,
  locate: (stack: string | undefined) => string,
): Workload {
  const limits = limitsOf(scenario);
  return {
    setup: { cluster: scenario.cluster, fresh: false },
    start: (session, io) => ({
      location: () => locate(undefined),
      run: () => {
        const { swarm, history, faults, notSimulated } = session;
        let isRunning = true;
        const recorder = new ScenarioRecorder(swarm.world, history, () => !isRunning || faults.isActing);
        swarm.watch({
          handled: () => {
            if (isRunning && mustStop(session, io) && !faults.isActing) throw new Violation();
          },
        });
        try {
          const addLine = session.addStoryLine.bind(session);
          playScenario(scenario, { swarm, limits, addLine, notSimulated, recorder, background: session });
          return undefined;
        } catch (error) {
          if (isSimulatorError(error)) throw error;
          if (mustStop(session, io)) return undefined;
          const location = locate(error instanceof Error ? error.stack : undefined);
          return { exitCode: 1, message: failureText(error, swarm), location, wasStopped: true };
        } finally {
          isRunning = false;
        }
      },
    }),
  };
}
