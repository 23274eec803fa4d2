// Defines a finding: a problem that `swarmlab check` reports, usually after a trial (one simulated failure or
// operation). Field names are keys of the `--json` output, unless `report/json.ts` renames them. Texts are English.
// Each has a translatable `Message` for `localize.ts`, which is left out of the JSON.

import type { Change } from '../../lab/fixes/change.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import type { FindingName, Severity } from '../project/load/finding-records.ts';
import type { Place } from '../project/load/locate.ts';
import type { Message, Text } from './catalogue/message.ts';
import type { Staging } from './grid/replay.ts';
import type { RequestStats, StackProperty } from './result.ts';

/** Something that a finding rests on although no file says it. */
export interface Guess {
  readonly text: string;
  readonly message: Message;
  /** The change to `swarmlab.yml` with which the user corrects the guess. */
  readonly correction: Change;
}

/** The file and line point to the key in `cause` or, if the stack file lacks that key, to its nearest parent. */
export interface Finding extends Place {
  readonly name: FindingName;
  readonly severity: Severity;
  /** The name in the stack file; empty for a finding about the whole swarm. */
  readonly service: string;
  /** The built-in property that it violates. */
  readonly concern: StackProperty;
  /** For `promise-broken`: the user's property. */
  readonly property?: string;
  /** The symptom, such as `db starts without its data`. */
  readonly breaks: string;
  /** A second symptom of the same cause. */
  readonly alsoBreaks?: string | undefined;
  /** The smallest failure that shows it, such as `worker3 is drained`. */
  readonly when: string;
  /** The reason in one sentence, without a full stop. */
  readonly why: string;
  /** Empty for an error. */
  readonly guesses: readonly Guess[];
  /** The texts of the guesses. Absent for an error. */
  readonly assumes?: string;
  /**
   * The keys below the service that cause it, such as `deploy`, `update_config`, `order`. They may be missing
   * from the file. In a list, a key is text that identifies the item: the target of a mount, or a constraint.
   */
  readonly cause: readonly string[];
  /** The name of the trial that showed it. */
  readonly try: string;
  /** Reproduces the finding. */
  readonly plan: Plan;
  /** When the trial begins in the plan, in microseconds. Not in the JSON. */
  readonly trialStart: number;
  /** How the playground shows it. Not in the JSON. */
  readonly staging: Staging;
  /** The failed requests, if they were measured. */
  readonly measured?: RequestStats;
  /** The names of other trials with the same finding. */
  readonly also: readonly string[];
  /** Set if the finding is now an error, but its entry under `accept:` accepts only a warning. */
  readonly wasAcceptedAsWarning?: true;
  /** The other findings with this cause, such as those of services that use the same anchor, volume or path. */
  readonly sameCause: readonly Finding[];
  readonly messages: FindingMessages;
}

export interface FindingMessages {
  readonly breaks: Message;
  readonly alsoBreaks?: Message | undefined;
  readonly when: Message;
  readonly why: Text;
  readonly also: readonly Message[];
}

/** Each finding, followed by those with the same cause. */
export function occurrences<F extends { readonly sameCause: readonly F[] }>(
  findings: readonly F[],
): readonly F[] {
  return findings.flatMap((finding) => [finding, ...finding.sameCause]);
}

export function servicesIn(finding: Finding): readonly string[] {
  return [...new Set(occurrences([finding]).map(({ service }) => service))].filter((name) => name !== '');
}
