// The options of `plans`, their checks, and the plan that it generates.

import type { Lab } from '../../lab/api/lab.ts';
import type { Scenario } from '../../lab/api/scenario.ts';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { boolean, callback, list, options, text } from '../../lab/base/validate.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import type { ClusterRequest } from '../../lab/setup/cluster.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import {
  checkFaultOptions,
  choices,
  type FaultOptions,
  wholeNumber,
} from '../../tools/campaign/fault-options.ts';
import type { Round } from '../../tools/campaign/fault-rounds.ts';
import {
  type Client,
  type ClientOptions,
  checkSpeed,
  type Program,
  realTime,
} from '../../tools/run/client.ts';
import { checkScenario } from '../../tools/run/scenario-workload.ts';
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

export interface PlanOptions extends ClusterOptions, ClientOptions {
  /**
   * What runs before the first fault: a function, like the script of a scenario, or command lines. They can read the
   * files of the current folder.
   */
  readonly setup?: readonly string[] | ((lab: Lab) => void);
  /** In place of `setup`. It keeps its own cluster, except for what the options of the swarm say. */
  readonly scenario?: Scenario;
  /** @deprecated Use `setup`. */
  readonly begin?: readonly string[];
  /**
   * A stack file is deployed after `setup`, under the name of the file. A script, scenario,
   * plan or saved session takes the place of `setup`.
   */
  readonly file?: string;
  /** A stack file, a folder or its `swarmlab.yml`. It is deployed first, on its own swarm. */
  readonly project?: string;
  /** A function that talks to the swarm through the Docker Engine API, after the setup. Faults begin when it starts. */
  readonly client?: Client;
  /** A program of this computer, in place of `client`. */
  readonly program?: Program;
  /** The one run to generate, as its report gives it. */
  readonly replay?: Replay | LinesReplay;
  readonly faults?: FaultOptions;
  /** @deprecated Use `faults`. */
  readonly trouble?: FaultOptions;
}

/** A plan, which may have faults that run beside its lines or its file, and that only `holds` injects. */
export interface TestPlan extends Plan, ClientOptions {
  readonly project?: string;
  /** A workload that runs in place of the lines. */
  readonly file?: string;
  /** The same, in the plan's cluster. */
  readonly scenario?: Omit<Scenario, 'cluster'>;
  /** What the user has asked of the swarm of `file`. */
  readonly machines?: Partial<ClusterRequest>;
  /** It runs after the lines or the file. */
  readonly client?: Client;
  readonly program?: Program;
  readonly faults?: {
    readonly options: FaultOptions;
    readonly rounds: readonly Round[];
    readonly meetsObligations?: boolean;
  };
  /** A fault schedule, in place of `faults`. */
  readonly schedule?: string;
}

/** `clusterShape` checks the content. */
function anObject(what: string, value: unknown): void {
  if (!isRecord(value)) throw new ScenarioFailure(`${what} must be an object`);
}

export const checkPlanOptions = options<PlanOptions>({
  managers: choices(wholeNumber(1)),
  workers: choices(wholeNumber(0)),
  nodes: anObject,
  cluster: anObject,
  file: (what, value) => {
    if (isRecord(value))
      throw new ScenarioFailure(`${what} must be a path: give a scenario object as \`scenario\``);
    text(what, value);
  },
  project: text,
  client: callback,
  program: options<Program>({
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
  scenario: checkScenario,
  setup: (what, value) => void (typeof value === 'function' || list(text)(what, value)),
  begin: list(text),
  faults: checkFaultOptions,
  trouble: checkFaultOptions,
});
