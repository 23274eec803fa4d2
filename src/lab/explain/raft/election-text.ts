// The explanation of an election in a few sentences, for the report of an outage.

import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import { count } from '../../base/wording.ts';
import { english } from '../catalogue/english.ts';
import { render } from '../catalogue/message.ts';
import { RunRecord, tooLongText } from '../record.ts';
import { explainElection } from './election.ts';
import { raftNotes } from './raft-facts.ts';

/** Explains the first election that was won between two virtual times. Undefined if there was none. */
export function electionText(world: SwarmWorld, from: number, to: number): string | undefined {
  const tooLong = tooLongText(world, 'election');
  if (tooLong !== undefined) return tooLong;
  const record = RunRecord.of(world);
  const numbers = raftNotes(record, 'raft.elected').flatMap(({ at }, i) =>
    at >= from && at <= to ? i + 1 : [],
  );
  const [first, ...later] = numbers;
  const election = first === undefined ? undefined : explainElection(record, first);
  if (election === undefined) return undefined;
  const { chain, line, rule } = election;
  // The failed campaigns of an absent manager are what raises the term.
  const campaigns = chain.filter(({ facts }) => 'campaigns' in facts).map(({ sentence }) => sentence);
  const more =
    later.length === 0 ? [] : [`It takes ${count(later.length, 'more election')} until a leader stays.`];
  return [...campaigns, line, ...more, ...(rule ? [rule.text] : [])]
    .map((text) => render(text, english))
    .join(' ');
}
