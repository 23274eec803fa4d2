// What was not simulated, as the summaries of runs and sweeps report it.

import { count } from '../../lab/base/wording.ts';
import { NotSimulatedList } from '../../lab/observe/not-simulated.ts';
import type { NotSimulatedEntry } from '../../simulation/model/not-simulated.ts';

export interface WithNotSimulated {
  /** What was asked for and not simulated. Absent if there was nothing. */
  readonly notSimulated?: readonly NotSimulatedEntry[];
}

/** The lists of several runs as one: a member for the result of their sweep, absent if it would be empty. */
export function notSimulatedIn(runs: readonly WithNotSimulated[]): WithNotSimulated {
  const list = new NotSimulatedList();
  for (const { notSimulated = [] } of runs) for (const entry of notSimulated) list.add(entry);
  return list.member;
}

/** Such as `a.sh: line 3: tc: this command is not simulated in swarmlab; use ...`. */
export function notSimulatedText({ what, remedy, locations }: NotSimulatedEntry): string {
  return `${locations === undefined ? '' : `${locations.join(', ')}: `}${what}${remedy === undefined ? '' : `; ${remedy}`}`;
}

/** Why a strict run or sweep does not pass; undefined if all that its workload asked for was simulated. */
export function strictProblem({ notSimulated = [] }: WithNotSimulated): string | undefined {
  const entries = notSimulated.filter(({ isIncidental }) => !isIncidental);
  const [first] = entries;
  if (first === undefined) return undefined;
  const more = entries.length === 1 ? '' : ` (and ${count(entries.length - 1, 'other')})`;
  return `--strict allows nothing that is not simulated: ${notSimulatedText(first)}${more}`;
}
