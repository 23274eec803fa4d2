// The options of `plans`, their validation, and `TestPlan`: the type of the tests that `plans` generates.

import type { Script, TestScenario } from '../../lab/api/scenario.ts';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { boolean, callback, list, options, text } from '../../lab/base/validate.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import type { ClusterRequest } from '../../lab/setup/cluster.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import type { StackOptions } from '../../tools/project/load/files.ts';
import type { ChosenSwarm } from '../../tools/project/project.ts';
import { anObject, type SystemOptions, systemChecks } from '../../tools/project/system.ts';
import {
  type Client,
  type ClientOptions,
  checkSpeed,
  type HostProgram,
  realTime,
} from '../../tools/run/client.ts';
import { checkScenario } from '../../tools/run/scenario-workload.ts';
import {
  checkFaultOptions,
  choices,
  type FaultOptions,
  wholeNumber,
} from '../../tools/search/fault-options.ts';
import type { Round } from '../../tools/search/random/rounds.ts';
import { type ChangeOptions, changeChecks } from './open-system.ts';
import type { LinesReplay, Replay } from './replay.ts';
import { checkReplay } from './replay.ts';

export interface ClusterOptions {
  /** Numbers of managers to pick from. Default: 3 or 5. */
  readonly managers?: readonly number[];
  /** Numbers of workers to pick from. Default: 2 to 6. */
  readonly workers?: readonly number[];
  /** Labels, resources and other settings, by machine. The smallest swarm must have these machines. */
  readonly nodes?: NonNullable<ClusterRequest['nodes']>;
  /** One fixed swarm, in place of the options above, such as the `cluster` of `readRealSwarm`. */
  readonly cluster?: ClusterRequest;
}

export interface PlanOptions<Result = void>
  extends SystemOptions,
    ChangeOptions,
    ClusterOptions,
    ClientOptions {
  /**
   * What runs before the first fault: a function, like the script of a scenario, or command lines. They can read the
   * files of the current folder.
   */
  readonly setup?: readonly string[] | Script<Result>;
  /** Replaces `setup`. The scenario keeps its own cluster, except where the `ClusterOptions` override it. */
  readonly scenario?: TestScenario<Result>;
  /**
   * A stack file is a project that is deployed after `setup`, under the name of the file. A script, scenario,
   * plan or saved session takes the place of `setup`.
   */
  readonly file?: string;
  /** A function that talks to the swarm through the Docker Engine API, after the setup. Faults begin when it starts. */
  readonly client?: Client;
  /** A program of this computer, in place of `client`. */
  readonly program?: HostProgram;
  /** Generates only this run. Copy the value from the report of a failure. */
  readonly replay?: Replay | LinesReplay;
  /** A file in which counterexamples are saved. Saved counterexamples run before the generated faults. */
  readonly regressions?: string;
  readonly faults?: FaultOptions;
}

export interface GeneratedFaults {
  readonly options: FaultOptions;
  readonly rounds: readonly Round[];
}

/** A plan with all that `holds` needs to know about it, so that a copy is the same test. */
export interface TestPlan extends Plan, StackOptions, Pick<ChangeOptions, 'args'>, ClientOptions {
  /** The user's options for the swarm of the project. That swarm is used instead of `cluster`. */
  readonly projectSwarm?: ChosenSwarm;
  /** The lines or the scenario deploy the project, in `cluster`. */
  readonly deploysProject?: true;
  /** A workload that runs in place of the lines. */
  readonly file?: string;
  /** A scenario that runs in place of the lines, in the plan's cluster. */
  readonly scenario?: TestScenario;
  /** The user's overrides for the swarm of `file`. */
  readonly machines?: Partial<ClusterRequest>;
  /** The client runs after the lines or the file. */
  readonly client?: Client;
  readonly program?: HostProgram;
  /** Faults that `holds` injects beside the workload. */
  readonly faults?: GeneratedFaults;
  /**
   * Replaces `faults` for programs that read a plan. It has the same data, and the command lines that were
   * made from the data and appended to the plan's `lines`.
   */
  readonly faultLines?: GeneratedFaults & { readonly lines: readonly string[] };
  /** The user's values from which `chain` has made the plan, as code. Set by `holds(...).assert`. */
  readonly chainedValues?: readonly string[];
  /** A fault schedule, in place of `faults`. */
  readonly schedule?: string;
  /** All swarms that `plans` picks from, smallest first. */
  readonly swarms?: readonly PlanSwarm[];
  readonly regressions?: string;
}

/** The members of a plan that describe its machines. */
export type PlanSwarm = Pick<TestPlan, 'cluster' | 'machines' | 'projectSwarm'>;

/** The same options, in which `managers` and `workers` may also be one number. */
export type WithOneSize<Options extends ClusterOptions> = Omit<Options, 'managers' | 'workers'> & {
  readonly managers?: number | readonly number[];
  readonly workers?: number | readonly number[];
};

/**
 * Returns the options with their sizes as lists.
 * @throws ScenarioFailure if one is invalid
 */
export function readPlanOptions<Result>(
  what: string,
  given: WithOneSize<PlanOptions<Result>>,
): PlanOptions<Result> {
  anObject(`the argument of ${what}`, given);
  for (const [key, value] of Object.entries<unknown>(given))
    if (isRecord(value) && typeof value.generate === 'function')
      throw new ScenarioFailure(
        `${what}.${key} must be a value, not a generator of fast-check: write generator.chain((${key}) => ${what}({ ${key} }))`,
      );
  const { managers, workers, ...rest } = given;
  const listOf = (size: number | readonly number[]) => (typeof size === 'number' ? [size] : size);
  const read = {
    ...rest,
    ...(managers !== undefined && { managers: listOf(managers) }),
    ...(workers !== undefined && { workers: listOf(workers) }),
  };
  checkPlanOptions(what, read);
  return read;
}

const checkPlanOptions = options<PlanOptions>({
  managers: choices(wholeNumber(1)),
  workers: choices(wholeNumber(0)),
  nodes: anObject,
  ...systemChecks,
  ...changeChecks,
  file: (what, value) => {
    if (isRecord(value))
      throw new ScenarioFailure(`${what} must be a path: give a scenario object as \`scenario\``);
    text(what, value);
  },
  client: callback,
  program: options<HostProgram>({
    command: list(text),
    machine: text,
    onSuccess: list(text),
    verify: list(text),
    allowExit: (what, value) => void (value === 'any' || list(wholeNumber(0))(what, value)),
    duration: text,
    restart: boolean,
    rerun: boolean,
    confine: boolean,
  }),
  speed: checkSpeed,
  timeout: realTime,
  backToBack: boolean,
  replay: checkReplay,
  regressions: text,
  scenario: checkScenario,
  setup: (what, value) => void (typeof value === 'function' || list(text)(what, value)),
  faults: checkFaultOptions,
});
