// Divides an outage into phases: the waits on its critical path, in order. Their lengths add up to the outage.
//
// Several waits can run at once, so the path is found backwards. The last phase is the wait whose end ended the outage.
// The phase before it is the wait whose end let the last one begin, and so on. For example, an image is pulled during a
// restart delay. If the pull ends first, only the delay is a phase. Otherwise only the pull is.
//
// If a wait never ends, or ends only through a command or a repair, shortening earlier waits would not shorten the
// outage. So the phases before such a wait name no setting.
//
// Waits are logged live only in a measurement and in the second run of a report. Other callers replay the run.

import type { SwarmState } from '../../../simulation/cluster/swarm-view.ts';
import type { FailureLimit } from '../../../simulation/cluster/waits.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { UpdateState } from '../../../simulation/model/state.ts';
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
  | 'too few nodes'
  | 'no address'
  | 'replicas'
  | 'not restarted'
  | 'restart delay'
  | 'old task'
  | 'pull'
  | 'overlay join'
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

/** The flags that a phase can name. tools/diagnosis/phase-remedies.ts proposes shorter values for the durations. */
export type PhaseSetting =
  | '--dispatcher-heartbeat'
  | 'lab balancer --health-interval'
  | '--stop-grace-period'
  | `--health-${'interval' | 'start-interval' | 'start-period'}`
  | `--restart-${'delay' | 'condition' | 'max-attempts'}`
  | `--${'update' | 'rollback'}-${'delay' | 'monitor'}`
  | '--update-failure-action'
  | FailureLimit['flag']
  | `--reserve-${'memory' | 'cpu'}`
  | '--generic-resource'
  | '--limit-memory'
  | '--replicas'
  | '--replicas-max-per-node'
  | '--publish'
  | '--constraint';

/** One wait on the critical path of an outage. The phases of an outage add up to its length. */
export interface Phase {
  readonly kind: PhaseKind;
  readonly seconds: number;
  /** The flag that decides its length, such as `--restart-delay`. Absent unless changing it changes the outage. */
  readonly setting?: string;
  /** The value of that setting: a number of seconds, or a string if it is not a duration. */
  readonly value?: number | string;
  /** Set if that value comes from the old task's spec, and the service now has a different value. */
  readonly isOldValue?: true;
  /** Only for `update stopped`: whether the update is paused or was rolled back. */
  readonly state?: UpdateState;
  /** Only for `crash loop`: set if the tasks exit with code 0. */
  readonly isClean?: true;
  /** The task that waits, such as `web.1`. Absent if the wait is not that of one task. */
  readonly task?: string;
  /** The machine, image, network, address or surplus task that is waited for. */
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
  readonly setting?: PhaseSetting;
  /** The waits of one slot follow each other. Empty for a wait of the whole service. */
  readonly slot: string;
  /** Distinguishes the wait from others of its kind. For example, the ID of its task. */
  readonly id: string;
  /** The timer that `setting` started. If the wait ends before it fires, the setting did not decide its length. */
  readonly timer?: number;
  /** Set if the wait does not end by itself. */
  readonly isLasting?: true;
  /** When the wait will end. Set only if no event marks that end. */
  readonly endsAt?: number;
  /** The ID of the task that waits. For a loop, that of its current attempt. */
  readonly attempt?: string;
  /** The version of that task's spec. */
  readonly version?: number | undefined;
  /** The creation time of a task that has no node, or of the first failed task of a loop. */
  readonly since?: number;
  /** Only for a loop: when its last failed task was created. */
  readonly lastFailure?: number;
}

interface Span {
  wait: Wait;
  from: number;
  /** Infinity while the wait lasts. */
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
  const known = log.spans.length;
  log.open = waits.map((wait) => {
    const key = `${wait.kind} ${wait.slot} ${wait.id}`;
    const latest = log.latest.get(key);
    // Reuse the span of a restart delay, which a new leader continues, and of a loop, which outlasts short runs.
    const isKnown =
      latest !== undefined && (before.has(latest) || wait.kind === 'restart delay' || isLoop(wait));
    const span = isKnown ? latest : { wait, from: world.now, to: world.now, dueAt: undefined };
    if (!isKnown) log.spans.push(span);
    if (wait.timer !== undefined && (!isKnown || wait.timer !== span.wait.timer))
      span.dueAt = world.timerDueAt(wait.timer);
    span.wait = { ...span.wait, ...wait, ...(span.wait.since !== undefined && { since: span.wait.since }) };
    span.to = Number.POSITIVE_INFINITY;
    log.latest.set(key, span);
    return span;
  });
  const open = new Set(log.open);
  for (const span of before) {
    if (open.has(span)) continue;
    span.to = Math.max(span.from, Math.min(world.now, span.wait.endsAt ?? world.now));
    for (const next of log.spans.slice(known)) if (next.wait.slot === span.wait.slot) next.from = span.to;
  }
}

/**
 * @param to the end of the outage or, if `isOver` is false, the end of the observation
 * @param hasAllSettings whether to also name settings that would matter only once later waits are removed, for fixes
 */
export function phasesOf(
  log: WaitLog,
  from: number,
  to: number,
  isOver: boolean,
  hasAllSettings = false,
): readonly Phase[] {
  // A task that had no node before the outage, while the condition was still true, did not cause the outage.
  const isSpare = ({ wait }: Span): boolean => !isLoop(wait) && (wait.since ?? from) < from;
  const spans = log.spans.filter(({ wait }) => !isLoop(wait));
  // A condition on requests notices the end of a wait only with its next request.
  const hasJustEnded = (span: Span): boolean => span.to > to - requestLag && span.to <= to;
  // Once another task serves, requests no longer wait for this slot, so its wait leaves the log without ending.
  const isDropped = ({ wait, to: end }: Span): boolean =>
    wait.isLasting === true &&
    wait.slot !== '' &&
    spans.some((each) => each.wait.kind === 'routing' && each.from === end) &&
    !spans.some((each) => each.wait.slot === wait.slot && each.from >= end);
  const isBypassed = (span: Span): boolean =>
    isDropped(span) ||
    (lastsBeyond(span, to) && spans.some((each) => each.wait.kind === 'program start' && hasJustEnded(each)));
  const candidates = spans.filter(
    (each) => !(isOver && ((isSpare(each) && each.to > to) || isBypassed(each))),
  );
  // Ignore loops whose last failure was before the outage, because the individual waits then decide its length.
  const loops = log.spans.filter(({ wait }) => isLoop(wait) && (wait.lastFailure ?? from) >= from);
  const path: Phase[] = [];
  let next: Span | undefined;
  let lastOfSlot: Span | undefined;
  let isAbsorbed = false;
  for (let end = to; end > from; ) {
    const isOpen = end === to && !isOver;
    const [step] = candidates
      .filter((each) => each.from < end && each.to >= end)
      .sort(
        byDescending(
          ({ wait }) => wait.slot === next?.wait.slot,
          (each) => !isOpen && each.to === end,
          (each) => isOver && end === to && each.to <= to + requestGap,
          (each) => !isSpare(each),
          ({ wait }) => isOpen && wait.isLasting === true,
          ({ wait }) => wait.slot === '',
          (each) => -each.from,
        ),
      );
    const loop = step && loopAround(step, loops, log.spans, end, isOpen);
    const span = loop ?? step;
    const start = Math.max(from, loop ? loopStart(loop) : startOf(span, candidates, end, isOpen));
    // If the last wait continues, something else ended the outage, such as a container that the managers had given up.
    isAbsorbed ||= isOver && end === to && lastsBeyond(step, to);
    isAbsorbed ||= !hasAllSettings && loop === undefined && isSuperseded(span, next);
    const phase = phaseOfSpan(span, next, end, !isAbsorbed);
    addBefore(path, { ...phase, seconds: (end - start) / second });
    const isEndedFromOutside =
      span?.wait.isLasting ||
      ['machine', 'short run', 'other'].includes(phase.kind) ||
      isInterrupted(span, end);
    isAbsorbed ||= !hasAllSettings && isEndedFromOutside && (isOpen || end - start >= second);
    if (span?.wait.slot !== '') lastOfSlot ??= span;
    [next, end] = [span, start];
  }
  const last = path.at(-1);
  const otherSlot = lastOfSlot && otherSlotOf(spans, lastOfSlot.wait.slot, path, from, to);
  return last && otherSlot ? path.with(-1, { ...last, otherSlot }) : path;
}

const requestLag = 2 * second;
/** An outage of requests ends with its last failed request, so its last wait can end up to one interval later. */
const requestGap = second / 10;

/** Whether a wait has lasted beyond `end`. The routing of requests has no end of its own. */
function lastsBeyond(span: Span | undefined, end: number): boolean {
  if (span === undefined || span.wait.kind === 'routing' || span.wait.kind === 'scheduling') return false;
  return Math.min(span.to, span.wait.endsAt ?? span.to) > end + second;
}

/** Whether an update or a rollback has replaced the task of a wait before it served. */
function isSuperseded(span: Span | undefined, next: Span | undefined): boolean {
  const [before, after] = [span?.wait, next?.wait];
  return before?.slot === after?.slot && !before?.isLasting && before?.version !== after?.version;
}

/** Whether a wait is a loop, in which a slot's tasks keep failing alike. The waits in it do not decide when it ends. */
function isLoop({ kind }: Wait): boolean {
  return kind === 'crash loop' || kind === 'registry';
}

function loopStart({ wait, from }: Span): number {
  return Math.min(from, wait.since ?? from);
}

/** Finds the loop that contains a wait. The attempt that ends a loop gets its own phases after its restart delay. */
function loopAround(
  { wait: step }: Span,
  loops: readonly Span[],
  spans: readonly Span[],
  end: number,
  isOpen: boolean,
): Span | undefined {
  if (step.isLasting) return undefined;
  return loops.findLast((loop) => {
    const { wait, to } = loop;
    if (loopStart(loop) >= end || (wait.slot !== step.slot && step.kind !== 'short run')) return false;
    if (isOpen || step.kind === 'short run')
      return (
        end <= to || !spans.some((each) => each.wait.slot === wait.slot && each.to > to && each.from < end)
      );
    return end <= to && (step.attempt !== wait.attempt || step.kind === 'restart delay');
  });
}

/**
 * Finds the longest wait of another slot that is still empty at the end of the outage. The wait must cover most of the
 * outage, and have a setting that no phase names.
 */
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
  return longest && { ...phaseOfSpan(longest, undefined, to, true), seconds: lengthOf(longest) / second };
}

/**
 * The start of a phase. A wait that never ends has no critical path, so it counts only from the end of the other waits
 * of its slot, because those would remain if it were removed.
 */
function startOf(span: Span | undefined, spans: readonly Span[], end: number, isOpen: boolean): number {
  const isBeside = ({ wait }: Span): boolean => wait.slot === span?.wait.slot && wait.setting !== undefined;
  const earlier = span === undefined ? spans : isOpen && span.wait.isLasting ? spans.filter(isBeside) : [];
  return earlier.reduce((latest, { to }) => (to < end ? Math.max(latest, to) : latest), span?.from ?? 0);
}

/** Messages and writes take less than this. A longer `scheduling` wait has an unknown reason, and becomes `other`. */
const longestScheduling = 3 * second;

/** Converts a wait to a phase. @param next the wait that followed it */
function phaseOfSpan(
  span: Span | undefined,
  next: Span | undefined,
  end: number,
  mayNameSetting: boolean,
): Omit<Phase, 'seconds'> {
  if (span === undefined) return { kind: 'other' };
  const { kind, task, awaited, state, isClean, setting, value, isOldValue } = span.wait;
  if (kind === 'scheduling' && end - span.from > longestScheduling) return { kind: 'other' };
  const subjects = {
    ...(task && { task }),
    ...(awaited && { awaited }),
    ...(state && { state }),
    ...(isClean && { isClean }),
  };
  if (kind === 'health check' && next !== undefined && hasFailedBefore(span.wait, next.wait))
    return { kind: 'failed health checks', ...subjects };
  if (isInterrupted(span, end)) return { kind: kind === 'heartbeats' ? 'machine' : kind, ...subjects };
  if (!mayNameSetting || setting === undefined || value === undefined) return { kind, ...subjects };
  return { kind, setting, value, ...(isOldValue && { isOldValue }), ...subjects };
}

/** Whether a wait has ended before its timer. */
function isInterrupted(span: Span | undefined, end: number): boolean {
  return span !== undefined && span.to <= end && end < (span.dueAt ?? end);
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

/** Text output omits the phases of outages shorter than this, because they are of little interest. */
export const shortOutage = 3 * second;
