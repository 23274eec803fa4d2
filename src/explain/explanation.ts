// The data model of an explanation, the same at every level of detail: a summary line, a chain of causes from
// the root to the outcome, the rule that applies, and what happens next. Also small text helpers.

import { second } from '../model/duration.ts';

/** The kind of root cause that starts a chain. Nothing in the world caused it. */
export type Root = 'command' | 'fault' | 'timer' | 'draw';

export type Facts = Readonly<Record<string, string | number>>;

/** One step in a chain of causes. */
export interface ExplanationLink {
  /** Virtual time, microseconds. */
  readonly at: number;
  /** Who acts: a machine, a leader component or the operator. The sentence begins with the actor. */
  readonly actor: string;
  readonly sentence: string;
  /** The raw values behind the sentence. Times are in microseconds. */
  readonly facts: Facts;
  /** The sequence number of the event that the link describes. */
  readonly event: number;
  readonly root?: Root;
}

/** The result of one scheduler filter for a node. */
export interface FilterCheck {
  readonly filter: string;
  /** `off`: the filter does not apply to the task. */
  readonly verdict: 'passes' | 'rejects' | 'off';
  /** What the filter compares, such as `needs 2 CPU, 0.5 CPU free`; empty if it is off. */
  readonly finding: string;
}

/** What would have to change for a node to qualify for a task, or to be chosen. Verified by a trial. */
export interface Remedy {
  /** The changes, all of which are needed, such as `1.5 CPU more free` and `label zone=b`. */
  readonly changes: readonly string[];
  readonly outcome: 'qualifies' | 'comes first';
}

/** The scheduler's evaluation of one node. */
export interface NodeRow {
  readonly node: string;
  /** Every filter, in the order in which the scheduler runs them. */
  readonly checks: readonly FilterCheck[];
  /** The reason of every filter that rejects the node; empty if it qualifies. */
  readonly rejected: readonly string[];
  readonly failures: number;
  readonly serviceTasks: number;
  readonly allTasks: number;
  readonly chosen: boolean;
  /** Absent for the node that got the task. */
  readonly ifOnly?: Remedy;
}

/**
 * What decided between the qualifying nodes (R-S14, R-S16): the first key on which they differ, or why there
 * was nothing to compare.
 */
export type Decider =
  | 'failures'
  | 'tasks of the service'
  | 'tasks in all'
  | 'node ID'
  | 'spread'
  | 'turn'
  | 'alone'
  | 'preset';

export interface Rule {
  readonly text: string;
  /** `docs`: in Docker's documentation. `src`: taken from its source code. `sim`: simplified in swarmlab. */
  readonly tag: 'docs' | 'src' | 'sim';
  /** The number of the rule in docs/rules/, such as `R-R169`. */
  readonly reference: string;
  /**
   * The rule's page in the package, such as `docs/rules/managers.md#r-r169`. Absent in explanations written
   * by the first release.
   */
  readonly page?: string;
}

export interface Explanation {
  readonly subject: string;
  /** The summary, at most 18 words. */
  readonly line: string;
  /** At most six links, oldest first. At least one is a root. */
  readonly chain: readonly ExplanationLink[];
  /** The event that relative times are measured from, such as `the crash`. */
  readonly since?: { readonly at: number; readonly what: string };
  /** For placements: all nodes, best ranked first. */
  readonly nodes?: readonly NodeRow[];
  /** For placements: what decided between the nodes that qualify. */
  readonly decidedBy?: Decider;
  readonly rule?: Rule;
  readonly next?: string;
  /** One counterfactual, verified by a trial. */
  readonly ifOnly?: string;
  readonly youCan?: string;
}

/** The maximum length of a chain, to keep it readable. */
const maxLinks = 6;

/** Removes duplicate links, sorts by time and keeps at most six: the root and the latest links. */
export function chainOf(links: readonly ExplanationLink[]): readonly ExplanationLink[] {
  const seen = new Set<string>();
  const sorted = links
    .filter(({ event, sentence }) => {
      const key = `${event}/${sentence}`;
      return !seen.has(key) && seen.add(key);
    })
    .sort((a, b) => a.at - b.at);
  if (sorted.length <= maxLinks) return sorted;
  const root = sorted.find((link) => link.root !== undefined);
  const latest = sorted.slice(1 - maxLinks);
  return root === undefined || latest.includes(root) ? sorted.slice(-maxLinks) : [root, ...latest];
}

/** Formats a duration like `14.8 s`. */
export function seconds(microseconds: number, digits = 1): string {
  return `${(microseconds / second).toFixed(digits)} s`;
}

/** Formats a list as `a`, `a and b` or `a, b and c`. Beyond `max` items, it ends with `N more`. */
export function listOf(names: readonly string[], max = 4): string {
  const shown =
    names.length > max ? [...names.slice(0, max - 1), `${names.length - max + 1} more`] : [...names];
  const last = shown.pop();
  if (last === undefined) return 'nobody';
  return shown.length === 0 ? last : `${shown.join(', ')} and ${last}`;
}

/** Formats a count like `1 task` or `3 tasks`. */
export function count(n: number, noun: string): string {
  return `${n} ${noun}${n === 1 ? '' : 's'}`;
}

/** Picks a summary line: `long` if it has at most 18 words, otherwise `short`. */
export function fitLine(long: string, short: string): string {
  return long.split(' ').length <= 18 ? long : short;
}

/** Formats a count like `once` or `3 times`. */
export function times(n: number): string {
  return n === 1 ? 'once' : `${n} times`;
}

export function compareStrings(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
