// Divides an outage into phases: the waits on its critical path, in order. Their lengths add up to the outage.
//
// Several waits can run at once, so the path is found backwards. The last phase is the wait whose end has ended the
// outage. The phase before it is the wait whose end has let that one begin, and so on. For example, an image is pulled
// during a restart delay. If the pull is over first, only the delay is a phase. Otherwise only the pull is.

import type { SwarmState } from '../../../simulation/cluster/swarm-view.ts';
import { second } from '../../../simulation/model/duration.ts';
import { byDescending } from '../../base/order.ts';

/** Part of the JSON of runs and searches, so the names are fixed. Later releases may add more. */
export type PhaseKind =
  | 'election'
  | 'no quorum'
  | 'heartbeats'
  | 'machine'
  | 'silent manager'
  | 'scheduling'
  | 'no node'
  | 'no address'
  | 'replicas'
  | 'not restarted'
  | 'restart delay'
  | 'old task'
  | 'pull'
  | 'container start'
  | 'program start'
  | 'dependency'
  | 'failed health checks'
  | 'health check'
  | 'paused'
  | 'hang'
  | 'short run'
  | 'crash loop'
  | 'registry'
  | 'routing'
  | 'load balancer'
  | 'update delay'
  | 'update monitor'
  | 'update stopped'
  | 'other';

/** One wait on the critical path of an outage. The phases of an outage add up to its length. */
export interface Phase {
  readonly kind: PhaseKind;
  readonly seconds: number;
  /** The flag that decides its length, such as `--restart-delay`. Absent if no setting does. */
  readonly setting?: string;
  /** The value of that setting: a number of seconds, or a string if it is no duration. */
  readonly value?: number | string;
  /** The task that waits, such as `web.1`. Absent if the wait is not that of one task. */
  readonly task?: string;
  /** The machine, image or address that is waited for. */
  readonly awaited?: string;
  /** Only in the last phase: the longest wait of another slot that is still empty, and could have ended the outage. */
  readonly otherSlot?: Phase;
}

/** An outage that has ended, or the part of one that has been observed. */
export interface OutagePhases {
  readonly seconds: number;
  readonly isOver: boolean;
  readonly phases: readonly Phase[];
}

/** Something that a service is waiting for at one moment. */
export interface Wait extends Omit<Phase, 'seconds' | 'otherSlot'> {
  /** The waits of one slot follow each other. Empty for a wait of the whole service. */
  readonly slot: string;
  /** Tells it from other waits of its kind, such as the ID of its task. */
  readonly id: string;
  /** The timer that its setting has started. If the wait ends before that, the setting has not decided its length. */
  readonly timer?: number;
  /** Set if it does not end by itself. */
  readonly isLasting?: true;
}

interface Span {
  wait: Wait;
  readonly from: number;
  /** Infinity while it lasts. */
  to: number;
  dueAt: number | undefined;
}

/** The waits during one outage, as plain data. */
export interface WaitLog {
  readonly spans: Span[];
  /** The latest span of each wait. */
  readonly latest: Map<string, Span>;
  open: readonly Span[];
}

export function createWaitLog(): WaitLog {
  return { spans: [], latest: new Map(), open: [] };
}

/** Call it whenever the waits may have changed, and when the outage ends. */
export function logWaits(log: WaitLog, waits: readonly Wait[], { world }: SwarmState): void {
  const before = new Set(log.open);
  log.open = waits.map((wait) => {
    const key = `${wait.kind} ${wait.slot} ${wait.id}`;
    const known = log.latest.get(key);
    // A new leader continues a restart delay, so that delay has run beside the election. A loop outlasts short runs.
    const isKnown =
      known !== undefined && (before.has(known) || wait.kind === 'restart delay' || isLoop(wait));
    const span = isKnown ? known : { wait, from: world.now, to: world.now, dueAt: undefined };
    if (!isKnown) log.spans.push(span);
    if (wait.timer !== undefined && (!isKnown || wait.timer !== span.wait.timer))
      span.dueAt = world.timerDueAt(wait.timer);
    span.wait = { ...span.wait, ...wait };
    span.to = Number.POSITIVE_INFINITY;
    log.latest.set(key, span);
    return span;
  });
  const open = new Set(log.open);
  for (const span of before) if (!open.has(span)) span.to = world.now;
}

/** @param to the end of the outage or, unless it `isOver`, of its observation */
export function phasesOf(log: WaitLog, from: number, to: number, isOver: boolean): readonly Phase[] {
  const spans = log.spans.filter(({ wait }) => !isLoop(wait));
  const path: Phase[] = [];
  let next: Span | undefined;
  let lastOfSlot: Span | undefined;
  for (let end = to; end > from; ) {
    const isOpen = end === to && !isOver;
    const [step] = spans
      .filter((each) => each.from < end && each.to >= end)
      .sort(
        byDescending(
          ({ wait }) => wait.slot === next?.wait.slot,
          ({ wait }) => isOpen && wait.isLasting === true,
          (each) => each.to === end,
          ({ wait }) => wait.slot === '',
          (each) => -each.from,
        ),
      );
    const loop = isOpen ? loopAround(step, log.spans) : undefined;
    const span = loop ?? step;
    const start = Math.max(from, loop?.from ?? startOf(span, spans, end, isOpen));
    addBefore(path, { ...describe(span, next, end), seconds: (end - start) / second });
    if (span?.wait.slot !== '') lastOfSlot ??= span;
    [next, end] = [span, start];
  }
  const last = path.at(-1);
  const otherSlot = lastOfSlot && otherSlotOf(spans, lastOfSlot.wait.slot, path, from, to);
  return last && otherSlot ? path.with(-1, { ...last, otherSlot }) : path;
}

/** A loop is a phase only while it goes on. Once it has ended, its single waits have decided when. */
function isLoop({ kind }: Wait): boolean {
  return kind === 'crash loop' || kind === 'registry';
}

/** The loop in which a wait is only one step. */
function loopAround(step: Span | undefined, spans: readonly Span[]): Span | undefined {
  if (step === undefined || step.wait.isLasting) return undefined;
  const { slot, kind } = step.wait;
  return spans.findLast(
    ({ wait, to }) =>
      isLoop(wait) &&
      (wait.slot === slot || kind === 'short run') &&
      !spans.some((each) => each.wait.slot === wait.slot && each.to > to),
  );
}

/** Undefined unless a setting that no phase names has kept another slot empty for most of the outage, and to its end. */
function otherSlotOf(
  spans: readonly Span[],
  slot: string,
  path: readonly Phase[],
  from: number,
  to: number,
): Phase | undefined {
  const empty = new Set(spans.flatMap((each) => (each.from < to && each.to >= to ? each.wait.slot : [])));
  const lengthOf = (span: Span): number => Math.min(to, span.to) - Math.max(from, span.from);
  const [longest] = spans
    .filter(({ wait }) => wait.slot !== slot && wait.slot !== '' && empty.has(wait.slot))
    .filter(({ wait }) => wait.setting !== undefined && !path.some(({ setting }) => setting === wait.setting))
    .filter((each) => 2 * lengthOf(each) > to - from)
    .sort(byDescending(lengthOf));
  return longest && { ...describe(longest, undefined, to), seconds: lengthOf(longest) / second };
}

/**
 * A wait that never ends has no critical path. It counts from when nothing else is left, because the waits beside it
 * would remain if it were removed.
 */
function startOf(span: Span | undefined, spans: readonly Span[], end: number, isOpen: boolean): number {
  const isBeside = ({ wait }: Span): boolean => wait.slot === span?.wait.slot && wait.setting !== undefined;
  const earlier = span === undefined ? spans : isOpen && span.wait.isLasting ? spans.filter(isBeside) : [];
  return earlier.reduce((latest, { to }) => (to < end ? Math.max(latest, to) : latest), span?.from ?? 0);
}

/** What a wait has turned out to be. @param next the wait that has followed it */
function describe(span: Span | undefined, next: Span | undefined, end: number): Omit<Phase, 'seconds'> {
  if (span === undefined) return { kind: 'other' };
  const { kind, task, awaited, setting, value } = span.wait;
  const subjects = { ...(task !== undefined && { task }), ...(awaited !== undefined && { awaited }) };
  if (kind === 'health check' && next !== undefined && hasFailedBefore(span.wait, next.wait))
    return { kind: 'failed health checks', ...subjects };
  const isInterrupted = span.to <= end && end < (span.dueAt ?? end);
  if (isInterrupted) return { kind: kind === 'heartbeats' ? 'machine' : kind, ...subjects };
  return { kind, ...(setting !== undefined && value !== undefined && { setting, value }), ...subjects };
}

/** Whether the wait for a probe is followed by another probe, or by the end of the container. */
function hasFailedBefore(probe: Wait, next: Wait): boolean {
  return next.slot === probe.slot && ['health check', 'failed health checks', 'old task'].includes(next.kind);
}

function addBefore(path: Phase[], phase: Phase): void {
  const [next] = path;
  const isSame = (['kind', 'setting', 'task', 'awaited'] as const).every((key) => next?.[key] === phase[key]);
  if (next !== undefined && isSame) path[0] = { ...next, seconds: next.seconds + phase.seconds };
  else path.unshift(phase);
}

/** A shorter outage is over before anyone wonders where its time goes, so text leaves its phases out. */
export const shortOutage = 3 * second;

/** A summary has this many phases, so that a report stays short. */
const maxShown = 4;

/**
 * The longest phases, in order. Repetitions, as in a crash loop, are added up.
 * @returns `rest`: the seconds of all other phases
 */
export function mainPhases(phases: readonly Phase[]): {
  readonly shown: readonly Phase[];
  readonly rest: number;
} {
  const sums = new Map<string, Phase>();
  for (const phase of phases) {
    const key = `${phase.kind} ${phase.setting}`;
    sums.set(key, { ...phase, seconds: phase.seconds + (sums.get(key)?.seconds ?? 0) });
  }
  const all = [...sums.values()];
  const longest = all
    .filter(({ kind, seconds }) => seconds >= 1 && kind !== 'other')
    .sort(byDescending(({ seconds }) => seconds))
    .slice(0, maxShown);
  return {
    shown: all.filter((each) => longest.includes(each)),
    rest: all.reduce((sum, each) => (longest.includes(each) ? sum : sum + each.seconds), 0),
  };
}
