// A clumsy student, who tests that a lesson survives slips. In each step, the student types the commands or the
// solution one line at a time, gets one of them wrong, and corrects it: by taking it back, or by a command that
// repairs its result. The seed chooses the slips.

import { Streams } from '../../simulation/sim/random.ts';
import { isFinal } from './goal.ts';
import type { Feedback } from './grader.ts';
import { createHost, type LessonHost } from './host.ts';
import { type Lesson, linesOf, type SourceLine } from './lesson.ts';
import { LessonPlayer } from './player.ts';
import { indexOf } from './seeds.ts';
import { type Slip, slipsOf } from './slips.ts';

/** The environment in which the simulated student plays a lesson. */
export interface Desk {
  readonly player: LessonPlayer;
  readonly session: LessonHost['session'];
  /** Types a command, lets it end, and pauses for as long as it takes to type the next. */
  readonly enter: (command: string) => Promise<void>;
  /** Lets time pass until the goal is reached, or the lesson gives up. */
  readonly wait: () => Promise<void>;
  /** Reads the result of the step, and goes on to the next. */
  readonly next: () => Promise<void>;
}

/** @param step the index of the step at which the lesson opens */
type OpenDesk = (step: number) => Promise<Desk>;

interface StepSlip extends Slip {
  /** The index of its step. */
  readonly step: number;
  /** Whether the student lets the slip take its full effect before correcting it. */
  readonly isNoticedLate: boolean;
  /** Whether the student tries `repair` first. If the step then stays open, the slip is taken back after all. */
  readonly triesRepair: boolean;
}

export type Finding = {
  readonly step: number;
  /** The slips that have led to the failure. Empty if the step also fails without slips. */
  readonly slips: readonly StepSlip[];
} & Failure;

type Failure =
  /** The step is not done after the right commands. Without feedback, its question has another answer. */
  | { readonly kind: 'refused'; readonly feedback: Feedback | undefined }
  /** Like `refused`, but the step's own slip has done harm, and the lesson says so. The lesson is not at fault. */
  | { readonly kind: 'explained'; readonly feedback: Feedback }
  /** The lesson has demanded a restart after a command, and the student has finished the step without one. */
  | { readonly kind: 'restart'; readonly after: string };

interface PlayResult {
  readonly slips: readonly StepSlip[];
  readonly findings: readonly Finding[];
}

/** Long enough for an election, or for a machine to return. */
const pause = 'lab wait 1m';

/** Plays each step with the slips so far. If the step is refused, retries it with only its own slip, and then with none. */
export async function playClumsily(open: OpenDesk, seed: string): Promise<PlayResult> {
  const random = new Streams(seed, () => {});
  const [slips, findings]: [StepSlip[], Finding[]] = [[], []];
  let desk = await open(0);
  /** The slips that the world of `desk` has seen. */
  let earlier: readonly StepSlip[] = [];
  for (let step = 0; step < desk.player.lesson.steps.length; step++) {
    const slip = drawSlip(desk, random, (indexOf(seed) + step) % 2 === 1);
    slips.push(...slip);
    let failure = await playStep(desk, slip[0]);
    let blamed: readonly StepSlip[] = [...earlier, ...slip];
    earlier = blamed;
    // The student restarts the step, which leaves out the earlier slips, and then also its own.
    for (const fewer of [slip, []]) {
      if (!isRefusal(failure) || hasEnded(desk) || fewer.length === earlier.length) continue;
      desk = await open(step);
      earlier = fewer;
      const again = await playStep(desk, fewer[0]);
      if (isRefusal(again)) [failure, blamed] = [again, fewer];
    }
    const isOwn = blamed.length > 0 && blamed.every((each) => each.step === step);
    if (failure?.kind === 'refused' && failure.feedback && isOwn && isExplained(failure.feedback))
      failure = { kind: 'explained', feedback: failure.feedback };
    if (failure !== undefined) findings.push({ step, slips: blamed, ...failure });
    if (!hasEnded(desk)) break;
    await desk.next();
  }
  return { slips, findings };
}

/** A desk without a screen. As in a terminal, virtual time passes only until a command has taken effect. */
export async function openDesk(lesson: Lesson, seed: string, step: number): Promise<Desk> {
  const host = createHost(lesson, seed, {
    print: (_machine, text, isTyped) => isTyped || player.onOutput(text),
    onFailure: (_machine, failure) => player.onFailure(failure),
  });
  const player: LessonPlayer = new LessonPlayer(lesson, host);
  await player.open({ step });
  return {
    player,
    session: host.session,
    enter: async (command) => {
      player.onCommand(command);
      host.type(command);
      await player.finishCommands();
      await player.poll();
      await player.autoplay.settle();
    },
    wait: async () => void (await player.autoplay.wait()),
    next: async () => {
      await player.autoplay.solve();
      player.next();
    },
  };
}

/**
 * One slip, or none if the step allows none. Each kind is as likely as the others.
 * @param prefersRepair alternates, so that two consecutive seeds correct each step in both ways
 */
function drawSlip(desk: Desk, random: Streams, prefersRepair: boolean): readonly StepSlip[] {
  const { step } = desk.player.state.position;
  const stream = random.stream(`${desk.player.lesson.title}/${step}`);
  const pick = <T>(items: readonly T[]): T | undefined => items[stream.draw(Math.max(1, items.length))];
  const all = slipsOf(linesOf(desk.player.section), desk.session.swarm);
  const kind = pick([...new Set(all.map((each) => each.kind))]);
  const slip = pick(all.filter((each) => each.kind === kind));
  if (slip === undefined) return [];
  const isNoticedLate = stream.draw(2) === 1;
  // Do not try a repair in a step without a goal, which ends only when its suggested commands have run.
  const mayRepair = slip.repair !== undefined && desk.player.section.until.length > 0;
  return [{ ...slip, step, isNoticedLate, triesRepair: mayRepair && prefersRepair }];
}

async function playStep(desk: Desk, slip: StepSlip | undefined): Promise<Failure | undefined> {
  const { player } = desk;
  const lines = linesOf(player.section).map(({ text }) => text);
  let demandedAfter: string | undefined;
  const typeAndWait = async (commands: readonly string[]): Promise<void> => {
    for (const command of commands) {
      if (hasEnded(desk)) return;
      await desk.enter(command);
      if (!hasEnded(desk) && player.goal.isLost) demandedAfter ??= command;
    }
    if (!hasEnded(desk)) await desk.wait();
  };
  player.answer('skipped');
  for (const commands of slip === undefined ? [lines] : attemptsAfter(slip, linesOf(player.section)))
    await typeAndWait(commands);
  // Docker may have rejected a right command, as during an election, so the student repeats the commands.
  if (player.commands.error !== undefined) await typeAndWait([pause, ...lines]);
  if (!hasEnded(desk)) return { kind: 'refused', feedback: player.grader.feedback() };
  return demandedAfter === undefined ? undefined : { kind: 'restart', after: demandedAfter };
}

/** What the student types in a step with a slip. The second attempt, if there is one, follows a repair that has failed. */
function attemptsAfter(slip: StepSlip, lines: readonly SourceLine[]): readonly (readonly string[])[] {
  const at = lines.findIndex(({ line }) => line === slip.meant.line);
  const texts = lines.map(({ text }) => text);
  const start = [...texts.slice(0, at), slip.typed, `lab wait ${slip.isNoticedLate ? 30 : 2}s`];
  const undoing = [...(slip.undo === undefined ? [] : [slip.undo, pause]), ...texts.slice(at)];
  if (!slip.triesRepair || slip.repair === undefined) return [[...start, ...undoing]];
  return [[...start, slip.repair, ...texts.slice(at + 1)], undoing];
}

function hasEnded({ player }: Desk): boolean {
  return player.state.phase === 'showing' || player.state.phase === 'done';
}

function isRefusal(failure: Failure | undefined): boolean {
  return failure?.kind === 'refused';
}

function isExplained({ reasons, unmet }: Feedback): boolean {
  return reasons.some(({ kind }) => kind === 'mistake') || unmet.damage !== undefined || isFinal(unmet);
}
