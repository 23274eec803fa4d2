// The result of a stack check. The headline, the table, the exit code, JSON and JUnit all derive from its
// cells, each of which is the outcome for one service in one kind of trial. Field names are keys of the
// `--json` output, unless `report/json.ts` renames them. Times are in virtual seconds.
//
// A trial is one failure or operation on a copy of the deployed swarm. A finding is a problem that trials
// show. A caveat is a limit on what the result proves, such as an assumption that the check had to make.

import type { DataUse } from '../../lab/observe/data/observer.ts';
import type { Harm } from '../../lab/observe/harm.ts';
import type { Assumption, ImageAssumption } from '../project/assumptions.ts';
import type { Resource } from '../project/cluster/resources.ts';
import type { FindingName, Severity } from '../project/load/finding-records.ts';
import type { Acceptance } from '../project/load/settings.ts';
import type { SkippedStack } from '../project/load/skipped.ts';
import type { AddressAnswer } from '../project/routes/answers.ts';
import type { StackService } from '../project/services/services.ts';
import type { Caveat } from '../sweep/caveats.ts';
import type { Verdict } from '../sweep/evidence.ts';
import { openCaveats } from '../sweep/review.ts';
import type { Message } from './catalogue/message.ts';
import type { Finding } from './finding.ts';

/**
 * The built-in properties of every stack: services respond, updates succeed, data survives, all replicas run
 * again, and the managers have a quorum.
 */
export type StackProperty = 'answers' | 'change' | 'data' | 'back' | 'commands';

/** A kind of trial, such as draining each machine in turn. Each is a column of the table. */
export type TrialGroup =
  /** The first deployment, without a failure. */
  | 'deploy'
  | 'new image'
  | 'bad image'
  | 'machine drained'
  | 'machine lost'
  | 'leader lost during an update'
  | 'engine restart'
  | 'power cut'
  /** A machine is lost after all have been rebooted in turn. */
  | 'rebooted'
  /** What `--survive` asks for. */
  | 'asked for';

interface AcceptedFinding {
  readonly finding: Finding;
  readonly reason: string;
}

export interface RequestStats {
  readonly sent: number;
  readonly lost: number;
  /** The longest outage of requests in seconds, rounded up to the time between two requests. */
  readonly silence: number;
  /** The sum of all those outages. */
  readonly lostSeconds: number;
}

/** A note in the report, such as the cost of running a single replica. It does not fail the check. */
export interface Fact {
  readonly name:
    | 'one-copy'
    | 'pinned'
    | 'waits-for-room'
    | 'restart-attempts'
    | 'silent-manager'
    | 'one-machine'
    | 'one-machine-swarm'
    | 'one-manager'
    | 'repaired'
    | 'unset-variables'
    | 'bad-release';
  /** The services it concerns, by their names in the stack file. */
  readonly services: readonly string[];
  readonly text: string;
  readonly message: Message;
}

/** The worst result of a service in one trial group. */
export interface Cell extends Measurements {
  /** Empty for the swarm itself: its quorum, and the user's properties. */
  readonly service: string;
  readonly group: TrialGroup;
  /** `not applicable`: the trial tests nothing about this service, such as a machine failure for a job. */
  readonly verdict: Verdict | 'not applicable';
  /** The findings that violate it, including accepted ones. */
  readonly findings: readonly FindingName[];
  /** The severity of the worst finding that is not accepted. */
  readonly severity?: Severity;
  /** Why it was not tested, or does not apply. */
  readonly reason?: string;
  readonly reasonMessage?: Message;
  /** A finding in another cell prevented the test. */
  readonly isBlocked?: true;
  /** The user accepts every finding that violates it, or that it was not tested. */
  readonly accepted?: true;
}

export interface Measurements {
  /** The worst that happened to the service. Absent if it stayed up. */
  readonly harm?: Harm;
  /** How the test requests to the service fared. Absent if it gets none. */
  readonly requests?: RequestStats;
  /** The time without a ready replica or, for quorum members, without a ready majority. */
  readonly downtime?: number;
  /** The service did not recover by itself, so `requests` only reflects how long the check waited. */
  readonly staysSilent?: true;
  /** Its constraints keep it down until its machine is back. */
  readonly waitsForMachine?: true;
  /** The time until all replicas were ready again; absent if they were not. */
  readonly backAfter?: number;
  /** Whether the data on the service's machine survived. Absent if it has none. */
  readonly data?: 'kept' | 'lost';
  /** How an update ended. */
  readonly update?: 'completed' | 'paused' | 'rolled back' | 'never ended';
}

/** `caveat` is the strictest level: every finding fails the check, and so does an open caveat. */
export type FailOn = Severity | 'caveat';

/** A symbol, so that the member is no part of the JSON. */
export const dataByTrial: unique symbol = Symbol('dataByTrial');

export interface StackResult {
  /** What the services did with their data in each trial. It is used to check whether a fix harms data. */
  readonly [dataByTrial]?: ReadonlyMap<string, readonly DataUse[]>;
  /** The name of the stack, or the names of all stacks. */
  readonly stack: string;
  /** The user has not given the name of the stack. */
  readonly isNameGuessed?: true;
  /** The lowest severity that fails the check. */
  readonly failOn: FailOn;
  readonly managers: number;
  readonly workers: number;
  /** Nothing shows the number of machines, so the trials have run on a single machine too. */
  readonly alsoOnOneMachine?: true;
  /** The CPUs and the memory, in GiB, of each generated machine. Absent for a real swarm. */
  readonly machineSize?: Readonly<Record<Resource, number>>;
  /** The number of trials. */
  readonly tried: number;
  /** Whether all services came up in the first deployment, and after how long. */
  readonly comesUp:
    | { readonly after: number }
    /** The reason, and how long the check waited. */
    | { readonly not: string; readonly waited: number };
  /** Every service as it was deployed, with its role. */
  readonly services: readonly StackService[];
  /** The availability of each URL and published port. */
  readonly addresses: readonly AddressAnswer<Message>[];
  readonly cells: readonly Cell[];
  /** The findings that the user has not accepted, one for each cause: the errors first, then worst first. */
  readonly findings: readonly Finding[];
  readonly accepted: readonly AcceptedFinding[];
  /** The entries under `accept:` that match nothing. */
  readonly unusedAcceptances: readonly Acceptance[];
  readonly facts: readonly Fact[];
  /** What the check assumed where the files say nothing, except for startup times. */
  readonly assumptions: readonly Assumption[];
  /** The startup times that it assumed for images. */
  readonly assumed: readonly ImageAssumption[];
  /** The caveats, in the form that all commands share. They include `assumptions` and `assumed`. */
  readonly caveats: readonly StackCaveat[];
  /** Descriptions of what was created for the stack: machines, networks, secrets. */
  readonly made: readonly string[];
  readonly madeMessages: readonly Message[];
}

export interface StackCaveat extends Caveat {
  /** The translatable text. Absent for a caveat about an unsimulated feature, which its ID translates. */
  readonly message?: Message;
  /** Used when the report asks the user to confirm the assumption. Not in the JSON. */
  readonly answer?: Assumption['answer'];
  /** What the user may deploy instead. Not in the JSON. */
  readonly alternatives?: SkippedStack['alternatives'];
}

export function wasJudged({ verdict }: Cell): boolean {
  return verdict === 'held' || verdict === 'violated';
}

/** The cells that apply but could not be tested, unless the user accepts that. */
export function missingCells({ cells }: Pick<StackResult, 'cells'>): readonly Cell[] {
  return cells.filter(({ verdict, accepted }) => verdict === 'not tested' && !accepted);
}

export function failsCheck(severity: Severity, failOn: FailOn): boolean {
  return severity === 'error' || failOn !== 'error';
}

/**
 * A check passes if every cell that applies has held, is accepted or has only warnings that may pass, and a
 * service was judged under a failure.
 */
export function verdictOf(result: Pick<StackResult, 'cells' | 'failOn' | 'caveats'>): Verdict {
  const verdict = verdictOfCells(result);
  const isOpen = result.failOn === 'caveat' && openCaveats(result.caveats).length > 0;
  return verdict === 'held' && isOpen ? 'not tested' : verdict;
}

/** The verdict without the caveats. */
export function verdictOfCells({ cells, failOn }: Pick<StackResult, 'cells' | 'failOn'>): Verdict {
  if (cells.some(({ severity }) => severity !== undefined && failsCheck(severity, failOn))) return 'violated';
  const hasEvidence = cells.some((cell) => cell.service !== '' && cell.group !== 'deploy' && wasJudged(cell));
  return hasEvidence && missingCells({ cells }).length === 0 ? 'held' : 'not tested';
}
