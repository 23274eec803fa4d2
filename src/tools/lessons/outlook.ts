// Finds out whether a step can still be finished, by trying it in copies of the learner's world. One copy only waits.
// Others run the step's commands from each of their lines, because the learner may have done the lines before it in
// other words. One starts a minute later, because the commands may only have lacked a leader, or a machine that is returning.
// The last copies look for a remedy: they first take back the learner's commands, or repeat those of the step.

import type { FailedCondition } from './goal.ts';
import type { CommandBlock, SourceLine } from './lesson.ts';
import { squeezed, undoOf } from './undo.ts';

type DeadEnd =
  /** A repair has destroyed something for good. */
  | { readonly kind: 'damage' }
  /** No command is left, and waiting has not reached the goal. */
  | { readonly kind: 'waiting' }
  /** Waiting has not reached the goal, and neither have the commands. */
  | {
      readonly kind: 'commands' | 'solution';
      /** The condition that failed after the commands. Absent if a command has failed, whose error says more. */
      readonly failure: FailedCondition | undefined;
    };

/** What finishes a step that neither waiting nor its remaining commands finish. */
type Remedy =
  /** The learner takes back these commands of their own, and then runs those of the step. */
  | { readonly kind: 'undo'; readonly commands: readonly string[] }
  /** The learner repeats suggested commands that have run. */
  | { readonly kind: 'again' };

export interface Outlook {
  readonly deadEnd?: DeadEnd;
  readonly remedy?: Remedy;
}

/** What a copy of the world runs: first the preparation, and then the blocks. */
export interface Attempt {
  readonly preparation: readonly string[];
  readonly blocks: readonly CommandBlock[];
}

/** How an attempt has ended. It is `unknown` if the world has no copy, or if a command still runs there. */
export type Outcome =
  | 'finished'
  | 'unknown'
  | { readonly hasCommandFailed: boolean; readonly failure: FailedCondition | undefined };

/** A step, as far as the learner has come. */
interface Situation {
  /** The suggested commands, and then those of the solution. */
  readonly blocks: readonly CommandBlock[];
  readonly commandsRun: number;
  readonly hasGoal: boolean;
  readonly isSolutionHidden: boolean;
  /** The learner's own commands that may have changed something, oldest first. */
  readonly changes: readonly string[];
  readonly isFinishedByWaiting: () => Promise<boolean>;
  readonly attempt: (attempt: Attempt) => Promise<Outcome>;
  /** Commands that set variables as these assignments would have before the learner's last change. */
  readonly assigned: (assignments: readonly SourceLine[]) => readonly string[];
}

/** Long enough for an election, or for a machine to return. */
export const pause = 'lab wait 1m';

export async function outlookOf(situation: Situation): Promise<Outlook> {
  const [likeliest, ...others] = remainingStarts(situation);
  const first = likeliest === undefined ? undefined : await attemptFrom(situation, likeliest);
  if (typeof first === 'string' || (await situation.isFinishedByWaiting())) return {};
  for (const start of others) if (typeof (await attemptFrom(situation, start)) === 'string') return {};
  if (first !== undefined && typeof (await attemptFrom(situation, likeliest, [pause])) === 'string')
    return {};
  let hasTriedCommands = first !== undefined;
  for (const { remedy, start, preparation } of remediesOf(situation)) {
    const outcome = await attemptFrom(situation, start, preparation);
    if (outcome === 'finished') return { remedy };
    hasTriedCommands ||= outcome !== 'unknown' && situation.blocks.length > 0;
  }
  if (!hasTriedCommands) return { deadEnd: { kind: 'waiting' } };
  const failure = first?.hasCommandFailed ? undefined : first?.failure;
  return { deadEnd: { kind: situation.isSolutionHidden ? 'solution' : 'commands', failure } };
}

function linesIn({ blocks }: Situation): readonly SourceLine[] {
  return blocks.flatMap(({ commands }) => commands);
}

/** @param start the index of the first line to run. The variables that earlier lines assign are set */
function attemptFrom(situation: Situation, start = 0, preparation: readonly string[] = []): Promise<Outcome> {
  const skipped = linesIn(situation).slice(0, start);
  return situation.attempt({
    preparation: [...preparation, ...situation.assigned(skipped.filter(({ text }) => /^\w+=/.test(text)))],
    blocks: situation.blocks
      .map((block) => ({ ...block, commands: block.commands.filter((each) => !skipped.includes(each)) }))
      .filter(({ commands }) => commands.length > 0),
  });
}

/** The indexes of the lines that have not run, the likeliest first. A step without a goal needs all of them. */
function remainingStarts(situation: Situation): number[] {
  const { commandsRun, hasGoal, changes } = situation;
  const lines = linesIn(situation);
  const typed = new Set(changes.map(squeezed));
  const next = lines.findLastIndex(({ text }) => typed.has(squeezed(text))) + 1;
  return [...lines.keys()]
    .filter((start) => (hasGoal ? start >= commandsRun : start === commandsRun))
    .sort((a, b) => Math.abs(a - next) - Math.abs(b - next));
}

/** Takes back the last command, or all of them, or else repeats the suggested ones. */
function* remediesOf(
  situation: Situation,
): Generator<{ readonly remedy: Remedy; readonly start: number; readonly preparation?: readonly string[] }> {
  const { commandsRun, hasGoal, changes } = situation;
  const starts = new Set([commandsRun < linesIn(situation).length ? commandsRun : 0, 0]);
  const undoable = changes.filter((command) => undoOf(command) !== undefined);
  for (const count of undoable.length === 0 ? [] : new Set([1, undoable.length])) {
    const commands = undoable.slice(-count);
    const preparation = [...commands.toReversed().flatMap((command) => undoOf(command) ?? []), pause];
    for (const start of starts) yield { remedy: { kind: 'undo', commands }, start, preparation };
  }
  const repeatable = hasGoal ? commandsRun : Math.min(commandsRun, 1);
  for (let start = 0; start < repeatable; start++) yield { remedy: { kind: 'again' }, start };
}
