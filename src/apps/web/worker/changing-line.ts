// Finds the typed line that has changed a swarm.

import { isMutation } from '../../../lab/session/plan/changes.ts';
import { endLine, interruptLine } from '../../../lab/session/plan/command-history.ts';
import type { Run, TypedLine } from './run.ts';

/** Whether a line is Ctrl-C or Ctrl-D. */
export function isKey(text: string): boolean {
  return text === interruptLine || text === endLine;
}

/**
 * The first of `candidates` that has caused a change. A docker command makes its change some milliseconds after it
 * was typed, so other lines can lie between the two. A change therefore belongs to the last line that has the words
 * of its command. If no line has them, as with a script, it belongs to the last line.
 * @param from the index in the journal at which the search starts
 */
export function firstChangingLine(
  { swarm, lines }: Run,
  candidates: readonly TypedLine[],
  from = 0,
): TypedLine | undefined {
  const since = candidates[0]?.at ?? Number.POSITIVE_INFINITY;
  for (const { input, given, sender } of swarm.world.journal.slice(from)) {
    // The first request adds the machine of the clients, which is no change of the swarm.
    const isChange =
      input.kind === 'command'
        ? isMutation(input.body)
        : !(input.fault.kind === 'add' && input.fault.config.role === 'client');
    if (given < since || !isChange) continue;
    const earlier = lines.filter(({ at, text }) => at <= given && !isKey(text));
    const line =
      earlier.findLast(({ text }) => sender?.words.every((word) => text.includes(word))) ?? earlier.at(-1);
    if (line !== undefined && candidates.includes(line)) return line;
  }
  return undefined;
}
