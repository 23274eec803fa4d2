// Finds out whether a step can still be finished, by trying it in copies of the learner's world. One copy only waits.
// Others run the step's commands from each of their lines, because the learner may have done the rest in other words.
// Others first take back the learner's commands. If a command fails, a last copy starts a minute later, because the
// command may only have lacked a leader.

import type { FailedCondition } from './goal.ts';
import type { CommandBlock, SourceLine } from './lesson.ts';
import { squeezed, undoOf } from './undo.ts';

export type DeadEnd =
  /** A repair has destroyed something for good. */
  | { readonly kind: 'damage' }
  /** The step has no commands, and waiting has not reached the goal. */
  | { readonly kind: 'waiting' }
  /** Waiting has not reached the goal, and neither have the commands. */
  | {
      readonly kind: 'commands' | 'solution';
      /** What the goal lacked after them. Absent if one of them has failed, which would explain it better. */
      readonly failure: FailedCondition | undefined;
    };

/** What finishes a step that neither waiting nor its remaining commands finish. */
export type Remedy =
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

/** How an attempt has failed. */
export interface Miss {
  readonly hasCommandFailed: boolean;
  readonly failure: FailedCondition | undefined;
}

/** A step, as far as the learner has come. */
export interface Situation {
  /** The suggested commands, and then those of the solution. */
  readonly blocks: readonly CommandBlock[];
  readonly commandsRun: number;
  readonly hasGoal: boolean;
  readonly isSolutionHidden: boolean;
  /** The learner's own commands that may have changed something, oldest first. */
  readonly changes: readonly string[];
  readonly isFinishedByWaiting: () => Promise<boolean>;
  /** @returns undefined if the step ends, or if no copy can show that it does not */
  readonly attempt: (attempt: Attempt) => Promise<Miss | undefined>;
  /** Commands that set variables as these assignments would have before the learner's last change. */
  readonly assigned: (assignments: readonly SourceLine[]) => readonly string[];
}

/** Long enough for an election, or for a machine to return. */
export const pause = 'lab wait 1m';

export async function outlookOf(situation: Situation): Promise<Outlook> {
  const [first, ...others] = plansOf(situation);
  const { attempt, blocks, isSolutionHidden } = situation;
  const miss = first && (await attempt(first.attempt()));
  if (first !== undefined && miss === undefined && first.remedy === undefined) return {};
  if (await situation.isFinishedByWaiting()) return {};
  if (first?.remedy !== undefined && miss === undefined) return { remedy: first.remedy };
  for (const { remedy, ...plan } of others)
    if ((await attempt(plan.attempt())) === undefined) return remedy ? { remedy } : {};
  if (first !== undefined && miss?.hasCommandFailed) {
    const later = first.attempt();
    if ((await attempt({ ...later, preparation: [...later.preparation, pause] })) === undefined)
      return first.remedy ? { remedy: first.remedy } : {};
  }
  if (blocks.length === 0) return { deadEnd: { kind: 'waiting' } };
  const failure = miss?.hasCommandFailed ? undefined : miss?.failure;
  return { deadEnd: { kind: isSolutionHidden ? 'solution' : 'commands', failure } };
}

interface Plan {
  readonly attempt: () => Attempt;
  readonly remedy?: Remedy;
}

/** The likeliest plan comes first, and those that need no advice come before those that do. */
function plansOf({ blocks, commandsRun, hasGoal, changes, assigned }: Situation): Plan[] {
  const lines = blocks.flatMap(({ commands }) => commands);
  const from = (start: number, preparation: readonly string[] = []): Attempt => ({
    preparation: [
      ...preparation,
      ...assigned(lines.slice(0, start).filter(({ text }) => /^\w+=/.test(text))),
    ],
    blocks: blocks
      .map((block) => ({ ...block, commands: block.commands.filter((each) => lines.indexOf(each) >= start) }))
      .filter(({ commands }) => commands.length > 0),
  });
  const typed = new Set(changes.map(squeezed));
  const reached = lines.findLastIndex(({ text }) => typed.has(squeezed(text))) + 1;
  // A step without a goal needs all of its commands.
  const starts = [...lines.keys()].filter((start) => hasGoal || start === commandsRun % lines.length);
  const rest = starts
    .filter((start) => start >= commandsRun)
    .sort((a, b) => Math.abs(a - reached) - Math.abs(b - reached));
  const undoable = changes.filter((command) => undoOf(command) !== undefined);
  const undone = [undoable.slice(-1), ...(undoable.length > 1 ? [undoable] : [])];
  return [
    ...rest.map((start) => ({ attempt: () => from(start) })),
    ...undone
      .filter((commands) => commands.length > 0)
      .flatMap((commands) => {
        const undo = [...commands.toReversed().flatMap((command) => undoOf(command) ?? []), pause];
        const remedy = { kind: 'undo', commands } as const;
        return [...new Set([commandsRun % lines.length || 0, 0])].map((start) => ({
          attempt: () => from(start, undo),
          remedy,
        }));
      }),
    ...starts
      .filter((start) => start < commandsRun)
      .map((start): Plan => ({ attempt: () => from(start), remedy: { kind: 'again' } })),
  ];
}
