// The `raft` catalogue: mutants of Raft and of the managers, dispatcher, agents and store built on it.

import { elections } from './catalogue/elections.ts';
import { managers } from './catalogue/managers.ts';
import { members } from './catalogue/members.ts';
import { nodes } from './catalogue/nodes.ts';
import { replication } from './catalogue/replication.ts';
import { swarms } from './catalogue/swarms.ts';
import type { Mutant } from './mutant.ts';

/** Sorted by number. */
export const raftMutants: readonly Mutant[] = [
  ...elections,
  ...replication,
  ...members,
  ...managers,
  ...nodes,
  ...swarms,
].sort((a, b) => numberOf(a) - numberOf(b));

function numberOf({ id }: Mutant): number {
  return Number(id.slice('M-'.length));
}
