// Runs a scenario (a test in TypeScript) as a workload. Virtual time passes inside its calls of `lab`, while
// the session monitors properties and injects faults.

import { diffOf, NotEqual } from '../../lab/api/equality.ts';
import type { TestScenario } from '../../lab/api/scenario.ts';
import { Rejection, ScenarioFailure } from '../../lab/base/failure.ts';
import { isError } from '../../lab/base/is-error.ts';
import { formatTime } from '../../lab/base/time.ts';
import {
  discardIfPromise,
  meantCommand,
  nonNegativeDuration,
  nonNegativeNumber,
  options,
  rejectMisspelt,
} from '../../lab/base/validate.ts';
import { FailedExpectations } from '../../lab/session/plan/failed-expectations.ts';
import type { Session } from '../../lab/session/session.ts';
import { isSimulatorError } from '../../lab/session/simulator-error.ts';
import { defaultCluster } from '../../lab/setup/cluster.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { BrokenInvariant } from '../../simulation/invariants/harness/invariant.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import { WorldError } from '../../simulation/sim/history.ts';
import type { SourcePlace } from '../io/source-location.ts';
import { type LabSettings, openLab } from './open-lab.ts';
import type { Workload, WorkloadFailure, WorkloadIo } from './workload.ts';
import { mustStop } from './workload.ts';

interface ScenarioSettings extends SourcePlace {
  /** The lab object can change the world after the script has ended, as `runScenario` has always allowed. */
  readonly staysOpen?: true;
  /** Whether the recorded plan also has the script's waits for convergence. */
  readonly recordsWaits?: boolean | undefined;
}

/** Ends the script once a property is violated. */
class Violation extends Error {}

/** Enough frames to reach the script from inside an operation, or from a property that is evaluated in one. */
const stackDepth = 50;

/** @throws ScenarioFailure if the scenario is malformed */
export function scenarioWorkload(scenario: TestScenario, place: ScenarioSettings): Workload {
  checkScenario('the scenario', scenario);
  const locations = new Map<string, string>();
  return {
    setup: { cluster: scenario.cluster ?? defaultCluster, fresh: false },
    statedCluster: scenario.cluster,
    start: (session, io) => ({
      location: () => place.locate(undefined),
      run: () => runScript(scenario, { ...place, locations }, session, io),
    }),
  };
}

function runScript(
  scenario: TestScenario,
  settings: ScenarioSettings & Pick<LabSettings, 'locations'>,
  session: Session,
  io: WorkloadIo,
): WorkloadFailure | undefined {
  const { locate, staysOpen } = settings;
  let isRunning = true;
  session.variables.source = String(scenario.script);
  const expectations = new FailedExpectations(session);
  const lab = openLab(session, io, {
    ...settings,
    limits: scenario.limits,
    isRunning: () => isRunning,
    stopError: () => new Violation(),
    around: (action) => {
      if (isRunning || staysOpen) return expectations.watch(action);
      throw new ScenarioFailure(
        'the script has ended: call the lab only from synchronous code, such as fc.modelRun',
      );
    },
  });
  session.properties.currentLine = () => {
    const line = isRunning ? locate(new Error().stack) : undefined;
    // If no line was found, `locate` has returned only the name of the scenario.
    return line === locate(undefined) ? undefined : line;
  };
  const { stackTraceLimit, prepareStackTrace } = Error;
  try {
    Error.stackTraceLimit = Math.max(stackTraceLimit, stackDepth);
    // Vitest's formatter of stacks lacks the source map that tsx has made for the file of a scenario.
    if (settings.folder !== undefined) Object.assign(Error, { prepareStackTrace: undefined });
    checkResult(scenario.script(lab));
    return undefined;
  } catch (cause) {
    if (isSimulatorError(cause)) throw cause;
    if (mustStop(session, io)) return undefined;
    const location = locate(isError(cause) ? cause.stack : undefined);
    return {
      exitCode: 1,
      message: failureText(cause, session.swarm.world) + methodAdvice(cause, lab),
      location,
      wasStopped: true,
      cause,
      isInPlan: expectations.record(cause),
    };
  } finally {
    Object.assign(Error, { stackTraceLimit, prepareStackTrace });
    isRunning = false;
  }
}

/** Suggests a method for a typo, from the error's text. Stubs for likely typos would mislead feature detection. */
function methodAdvice(error: unknown, lab: object): string {
  const [, typed] = (isError(error) && /^lab\.(\w+) is not a function/.exec(error.message)) || [];
  const namesOf = (part: object | null): readonly string[] =>
    part === null ? [] : [...Object.getOwnPropertyNames(part), ...namesOf(Object.getPrototypeOf(part))];
  const meant = typed && !(typed in lab) && meantCommand(typed, namesOf(lab));
  return meant ? `; did you mean lab.${meant}?` : '';
}

/** Rejects a return value which shows that the script has not done what its author meant. */
function checkResult(result: unknown): void {
  if (discardIfPromise(result))
    throw new ScenarioFailure(
      'the script is async, but virtual time passes in the calls of the lab: write it without async and await',
    );
  if (isRecord(result) && Symbol.iterator in result && typeof result.throw === 'function')
    throw new ScenarioFailure('the script is a generator, which nothing runs: write it without * and yield');
  if (result === false)
    throw new ScenarioFailure('the script returned false, which checks nothing: pass it to lab.expect');
  if (typeof result === 'function') throw new ScenarioFailure('the script returned a function: call it');
  if ([result].flat().some((line) => typeof line === 'string' && line.startsWith('docker ')))
    throw new ScenarioFailure('the script returned a command line: run it with lab.docker');
}

export const checkLimits = options<NonNullable<TestScenario['limits']>>({
  time: nonNegativeDuration,
  events: nonNegativeNumber,
});

/** Allows unknown keys as the author's own data, except `properties` and misspellings of known keys. */
export function checkScenario(what: string, value: unknown): void {
  if (!isRecord(value) || typeof value.script !== 'function')
    throw new ScenarioFailure(`${what} must be an object with title, cluster and script`);
  rejectMisspelt(what, value, ['title', 'cluster', 'script', 'limits']);
  if ('properties' in value)
    throw new ScenarioFailure(`${what} has no option properties: state each with lab.property in its script`);
  checkLimits('limits', value.limits ?? {});
}

/** Prefixes the virtual time, except for a `ScenarioFailure`, which includes it where it matters. */
export function failureText(failure: unknown, world: SwarmWorld | undefined): string {
  if (failure instanceof NotEqual) return [failure.message, ...diffOf(failure)].join('\n');
  if (failure instanceof ScenarioFailure) return failure.message;
  if (failure instanceof WorldError) {
    return `the simulation broke, which is a bug in swarmlab: ${failure.message}`;
  }
  const at = `at ${formatTime(world?.now ?? 0)}`;
  if (failure instanceof BrokenInvariant) {
    const causes = world?.lastCauses.map((cause) => `\n  ${cause}`).join('') ?? '';
    return `${at}: an invariant is violated, which is a bug in swarmlab: ${failure.invariant} (${failure.id}): ${failure.details}${causes}`;
  }
  if (failure instanceof Rejection)
    return `${at}: a command failed: ${failure.message}${failure.remedy === undefined ? '' : ` ${failure.remedy}`}`;
  if (isError(failure)) return `${at}: the script threw ${failure.name}: ${failure.message}`;
  return `${at}: the script threw ${String(failure)}`;
}
