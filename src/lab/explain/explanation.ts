// The data model of an explanation, the same at every level of detail: a summary line, a chain of causes from
// the root to the outcome, the rule that applies, and what happens next. `Text` is a string in the public API,
// and a message in draft.ts. A "trial" tries out a change on a copy of the simulated state.

import { equalData } from '../../simulation/model/equal.ts';
import { distinctBy } from '../base/groups.ts';
import { quoted } from '../base/shell-words.ts';
import type { OutagePhases } from '../observe/outages/phases.ts';
import type { RequestOutage } from '../observe/outages/stream-outages.ts';

/**
 * A cause from outside the swarm. A chain starts at a `command`, a `fault` or the behaviour of an `image`.
 * `draw` marks a random choice on the way.
 */
export type Root = 'command' | 'fault' | 'image' | 'draw';

export type Facts = Readonly<Record<string, string | number>>;

/** One step in a chain of causes. */
export interface ExplanationLink<Text = string> {
  /** Virtual time, microseconds. */
  readonly at: number;
  /** Who acts: a machine, a leader component or the operator. The sentence begins with the actor. */
  readonly actor: string;
  readonly sentence: Text;
  /** The raw values behind the sentence. Times are in microseconds. */
  readonly facts: Facts;
  /** The sequence number of the event that the link describes. */
  readonly event: number;
  readonly root?: Root;
}

/** The result of one scheduler filter for a node. */
export interface FilterCheck<Text = string> {
  readonly filter: string;
  /** `off`: the filter does not apply to the task. */
  readonly verdict: 'passes' | 'rejects' | 'off';
  /** What the filter compares, such as `needs 2 CPU, 0.5 CPU free`; empty if it is off. */
  readonly finding: Text;
}

/** What would have to change for a node to qualify for a task, or to be chosen. Verified by a trial. */
export interface Remedy<Text = string> {
  /** The changes, all of which are needed, such as `1.5 CPU more free` and `label zone=b`. */
  readonly changes: readonly Text[];
  readonly outcome: 'qualifies' | 'comes first';
}

/** The scheduler's evaluation of one node. */
export interface NodeRow<Text = string> {
  readonly node: string;
  /** Every filter, in the order in which the scheduler runs them. */
  readonly checks: readonly FilterCheck<Text>[];
  /** The reason of every filter that rejects the node; empty if it qualifies. */
  readonly rejected: readonly Text[];
  /** `rejected` as it is shown to people, if that differs: `1 CPU free (needs 2)` for `1 of 2 CPU unreserved`. */
  readonly reasons?: readonly string[];
  /** Recent failures of the service's tasks on the node. Fewer than five count as 0. */
  readonly failures: number;
  /** The service's active tasks on the node. `allTasks` counts the active tasks of every service. */
  readonly serviceTasks: number;
  readonly allTasks: number;
  readonly chosen: boolean;
  /** What would let the node qualify, or rank first. Absent for the node that got the task. */
  readonly ifOnly?: Remedy<Text>;
}

/**
 * What decided between the qualifying nodes (R-S14, R-S16): the first key on which they differ, or why there
 * was nothing to compare. `chance`: the best nodes were tied. `spread`: a placement preference decided.
 * `turn`: the node was next in the round robin of a batch. `alone`: no other node qualified. `preset`: the
 * task already had its node, as in a global service.
 */
export type Decider =
  | 'failures'
  | 'tasks of the service'
  | 'tasks in all'
  | 'chance'
  | 'spread'
  | 'turn'
  | 'alone'
  | 'preset';

export interface Rule<Text = string> {
  readonly text: Text;
  /** `docs`: in Docker's documentation. `src`: taken from its source code. `sim`: simplified in swarmlab. */
  readonly tag: 'docs' | 'src' | 'sim';
  /** The number of the rule in docs/rules/, such as `R-R169`. */
  readonly reference: string;
  /** The rule's page in the package, such as `docs/rules/managers.md#r-r169`. */
  readonly page?: string;
}

export interface Suggestion<Text = string> {
  /** What the command does, or a full sentence if there is no command. */
  readonly text: Text;
  /** A complete line for swarmlab's shell that applies the fix. It can be a `lab` command, or contain `$(…)`. */
  readonly command?: string;
  /** The machine on which the command must run; default: any manager. */
  readonly host?: string;
}

/** The command of a suggestion as it can be pasted on any manager. */
export function pastedLine({ command, host }: Suggestion<unknown>): string | undefined {
  if (command === undefined || host === undefined) return command;
  return `ssh ${host} ${/^[\w ./=:-]*$/.test(command) ? command : quoted(command)}`;
}

export interface Explanation<Text = string> {
  readonly subject: string;
  /** The cause, in at most 18 words and a quotation from Docker. For a term, its definition, and the chain is empty. */
  readonly line: Text;
  /** Further obstacles, each of which is enough by itself, and facts without which the line would mislead. */
  readonly details?: readonly Text[];
  /** What the commands that are still running wait for. Absent if none waits for the subject. */
  readonly waits?: Text;
  /** At most six links, oldest first. The first is something that the user did or configured, if that is known. */
  readonly chain: readonly ExplanationLink<Text>[];
  /** For a service: its current or last outage, a time in which no task served. Absent if it was shorter than 3 s. */
  readonly outage?: OutagePhases;
  /** For a failed request of `lab load` or `lab.traffic`: the outage of that stream. */
  readonly requestOutage?: RequestOutage;
  /** Tasks that started without their data, data that is gone, and volumes with two writers. */
  readonly data?: Text;
  /** Active faults on the chain's machines that the chain does not mention. Absent if there are none. */
  readonly faults?: readonly ExplanationLink<Text>[];
  /** The event that relative times are measured from, such as `the crash`. */
  readonly since?: { readonly at: number; readonly what: Text };
  /** For the route of a request: a drawing of it, in rows of at most 80 columns. */
  readonly picture?: Text;
  /** For placements: all nodes, best ranked first. */
  readonly nodes?: readonly NodeRow<Text>[];
  /** For placements: what decided between the nodes that qualify. */
  readonly decidedBy?: Decider;
  readonly rule?: Rule<Text>;
  /**
   * What happens without further commands. For a service, task, node, container or the leader, this was
   * observed by running a copy of the world ahead.
   */
  readonly next?: Text;
  /** One counterfactual, verified by a trial. */
  readonly ifOnly?: Text;
  /** The suggestions as sentences. */
  readonly youCan?: Text;
  /** The steps of a fix that was verified by a trial, followed by warnings about what stays broken or gets harmed. */
  readonly suggestions?: readonly Suggestion<Text>[];
  /** For a stack, or without a subject: the other subjects that have or had a problem. */
  readonly others?: readonly string[];
}

/** The maximum length of a chain, to keep it readable. */
export const maxLinks = 6;
/** The maximum number of user-caused links in a chain. */
export const maxRoots = 3;

/** Whether a link is something that the user did or configured. */
export function isUserCause({ root }: Pick<ExplanationLink, 'root'>): boolean {
  return root === 'command' || root === 'fault' || root === 'image';
}

/**
 * Removes duplicate links, sorts by time, and starts at the first link that the user caused. A chain longer than
 * `maxLinks` keeps that link, the last two links that the user caused, and the latest links.
 * @param origins further links, which take priority when the chain is shortened
 */
export function chainOf<Text>(
  links: readonly ExplanationLink<Text>[],
  origins: readonly ExplanationLink<Text>[] = [],
): readonly ExplanationLink<Text>[] {
  const sorted = distinctBy([...origins, ...links], ({ event, sentence }) => [event, sentence])
    .sort((a, b) => a.at - b.at)
    // One command may send several requests.
    .filter(
      ({ facts, sentence }, i, all) =>
        facts.command === undefined ||
        !equalData([facts, sentence], [all[i - 1]?.facts, all[i - 1]?.sentence]),
    );
  const chain = sorted.slice(Math.max(0, sorted.findIndex(isUserCause)));
  // A client's request only reveals a failure, so it counts towards `maxRoots` only if it starts the chain.
  const causes = chain.filter((link, i) => isUserCause(link) && (i === 0 || link.actor !== 'client'));
  const kept = new Set(
    chain.filter((link, i) => origins.includes(link) || (i === 0 && link.facts.origin === 'unknown')),
  );
  for (const link of [...causes.slice(0, 1), ...causes.toReversed()])
    if (kept.size < maxLinks && causes.filter((each) => kept.has(each)).length < maxRoots) kept.add(link);
  for (const link of chain.toReversed()) if (kept.size < maxLinks && !causes.includes(link)) kept.add(link);
  return chain.filter((link) => kept.has(link));
}
