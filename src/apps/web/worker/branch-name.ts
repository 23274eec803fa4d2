// A branch is named after the first command that changes the swarm. Until then it has the name of its first line.

import { isMutation } from '../../../lab/session/plan/changes.ts';
import type { PageBranch } from './worlds.ts';

/** @returns whether the branch has received its final name */
export function nameAfterFirstChange(branch: PageBranch): boolean {
  const { run, unchangedUntil } = branch;
  if (unchangedUntil === undefined) return false;
  const { journal } = run.swarm.world;
  const change = journal
    .slice(unchangedUntil)
    .find(({ input }) => input.kind === 'fault' || isMutation(input.body));
  branch.unchangedUntil = change === undefined ? journal.length : undefined;
  const typed = change && run.lines.findLast(({ at }) => at <= change.given);
  if (typed === undefined) return false;
  const [line = ''] = typed.text.split('\n');
  branch.name = line;
  branch.line = line;
  return true;
}
