// The types of a scenario and its outcome. A scenario file's default export is one scenario or an array of
// them. They run in order, each in its own world.

import type { NotSimulatedEntry } from '../../simulation/model/not-simulated.ts';
import type { ClusterRequest } from '../setup/cluster.ts';
import type { Lab } from './lab.ts';

export interface Scenario {
  /** One line that says what the scenario shows. */
  readonly title: string;
  /** The title in Chinese, for chapters. */
  readonly zh?: string;
  readonly cluster: ClusterRequest;
  /** Must not be async: virtual time passes inside the calls to `lab`. */
  readonly script: (lab: Lab) => void;
  /**
   * The run fails when it reaches this virtual time (default 24h) or number of events (default 20,000,000).
   */
  readonly limits?: { readonly time?: string; readonly events?: number };
}

/** A scenario in a test, whose options or project may give the machines. Default: 3 managers and 3 workers. */
export interface TestScenario<Result = void> extends Omit<Scenario, 'cluster' | 'script'> {
  readonly cluster?: ClusterRequest;
  readonly script: Script<Result>;
}

/** A function of the lab object. An async one does not compile. */
export type Script<Result = void> = ((lab: Lab) => Result) & RejectAsync<Result>;

type RejectAsync<Result> = [Result] extends [never]
  ? unknown
  : Result extends PromiseLike<unknown>
    ? 'must not be async: virtual time passes inside the calls to lab'
    : unknown;

export interface Outcome {
  readonly passed: boolean;
  /** Why it did not pass, in one or a few lines. */
  readonly failure: string | undefined;
  /** The stack trace of the failure, to locate it in the script. Undefined for a bug in the simulator. */
  readonly stack: string | undefined;
  readonly seed: string;
  /** Virtual time at the end, microseconds. */
  readonly time: number;
  readonly events: number;
  readonly digest: string;
  /** The number of assertions that passed. */
  readonly assertions: number;
  /** Which of the requested invariants could not be checked, and why. Absent if all were. */
  readonly unchecked?: string;
  /** What the run was asked for and did not simulate. Absent if there was nothing. */
  readonly notSimulated?: readonly NotSimulatedEntry[];
}
