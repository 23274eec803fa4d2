// A branch is named after the first command that changes the swarm. Until then it has the name of its first line.

import { firstChangingLine } from './changing-line.ts';
import type { PageBranch } from './worlds.ts';

/** @returns whether the branch has received its final name */
export function nameAfterFirstChange(branch: PageBranch): boolean {
  const { run, parted, unchangedUntil } = branch;
  if (unchangedUntil === undefined) return false;
  const own = run.lines.filter(({ at }) => at >= (parted?.at ?? 0));
  const typed = firstChangingLine(run, own, unchangedUntil);
  branch.unchangedUntil = typed === undefined ? run.swarm.world.journal.length : undefined;
  if (typed === undefined) return false;
  const [line = ''] = typed.text.split('\n');
  branch.name = line;
  branch.line = line;
  return true;
}
