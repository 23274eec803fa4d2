// Finds the moment at which a plan shows the cause of its violation. The violation itself often does not: a shrunk
// fault ends just when the limit does, and a report names the cause that took most of the outage, which may last longer
// than the limit.

import type { Cause, Outage } from '../../lab/observe/cause/cause.ts';
import { causeKeyOf } from '../../lab/observe/cause/outage-causes.ts';
import { outagesOf } from '../../lab/observe/cause/outages.ts';
import { outageHorizon } from '../../lab/observe/outages/recorder.ts';
import type { PropertyFailure } from '../../lab/properties/failure.ts';
import type { StatedProperty } from '../../lab/properties/stated-property.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { formatDuration, parseDuration, second } from '../../simulation/model/duration.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { type JudgedPlan, planToVerdict, type VerdictOptions } from './plan.ts';
import { PlanPlayer } from './plan-player.ts';
import { currentCause } from './violation-causes.ts';

/** The moment at which the playground opens a failed run. Links store it. */
export interface OpeningMoment {
  /** In microseconds. */
  readonly at: number;
}

export interface PlanWithMoment extends JudgedPlan {
  /** Undefined if the plan violates no property, or if it never shows the cause. */
  readonly moment: OpeningMoment | undefined;
}

/** A long outage is read at most this often before its violation. */
const maxReadings = 600;

/**
 * As `planToVerdict`. The moment is the last one up to the violation at which the cause is true, or else the first
 * one after it. Without a cause, it is the violation.
 */
export async function planToCause(
  given: Plan,
  cause: Cause | undefined,
  options: VerdictOptions,
): Promise<PlanWithMoment> {
  const judged = await planToVerdict(given, options);
  const { plan, failure } = judged;
  if (failure === undefined || cause === undefined)
    return { ...judged, moment: failure && { at: failure.at } };

  let stated: StatedProperty | undefined;
  const player = new PlanPlayer(plan, ({ properties }) => {
    properties.onStated = (each) => {
      if (each.monitor.result.text === failure.property && player.now <= failure.at) stated = each;
    };
  });
  const { session } = player;
  const showsCauseAt = async (at: number): Promise<boolean> => {
    await player.playUntil(at);
    return stated !== undefined && isTrue(cause, currentCause(stated, session), session.swarm);
  };
  let moment: OpeningMoment | undefined;
  for (const at of timesUntil(failure, options.property?.within ?? 0))
    if (at >= player.now && (await showsCauseAt(at))) moment = { at };
  if (moment !== undefined) return { ...judged, moment };

  for (let at = failure.at + second; at <= failure.at + outageHorizon; at += second) {
    if (!(await showsCauseAt(at))) continue;
    if (at <= parseDuration(plan.until ?? '0s')) return { ...judged, moment: { at } };
    const longer = { ...plan, until: formatDuration(at) };
    return { plan: longer, digest: session.swarm.world.digest, failure, moment: { at } };
  }
  return { ...judged, moment: undefined };
}

/** Evenly spaced times from the start of a limit to its violation, which is the last of them. */
function timesUntil({ at }: PropertyFailure, limit: number): readonly number[] {
  const step = Math.max(second, Math.ceil(limit / maxReadings));
  const count = Math.floor(limit / step);
  return Array.from({ length: count + 1 }, (_, i) => at - (count - i) * step);
}

/** Whether all that the sentence of a cause says in the present tense is true now. */
function isTrue(cause: Cause, current: Cause | undefined, swarm: Swarm): boolean {
  if (current === undefined || !equalData(factsOf(cause), factsOf(current))) return false;
  const nodes = swarm.state()?.list('node') ?? [];
  const present = [...outagesOf(swarm, nodes), ...outagesOf(swarm, nodes, /* isForNewTask */ true)];
  return outagesIn(cause).every(
    ({ state, machines, isOver }) =>
      isOver ||
      machines.every((name) => present.some((each) => each.state === state && each.machines.includes(name))),
  );
}

/** The kind of a cause, and the numbers in its sentence. */
function factsOf(cause: Cause): readonly unknown[] {
  const tasks = 'service' in cause ? cause : cause.stranded;
  const votes = 'service' in cause ? undefined : [cause.kind, cause.votes];
  return [causeKeyOf(cause), votes, tasks?.running, tasks?.wanted];
}

/** The unavailable machines that the sentence of a cause names. */
function outagesIn(cause: Cause): readonly Outage[] {
  if ('outages' in cause) return cause.outages;
  if (cause.kind === 'updating') return cause.lost?.outages ?? [];
  if (cause.kind === 'shortfall' && cause.obstacle.kind === 'no node') return cause.obstacle.outages;
  const losses = [
    'loss' in cause ? cause.loss : undefined,
    'other' in cause ? cause.other?.loss : undefined,
    'stranded' in cause ? cause.stranded?.loss : undefined,
  ];
  return losses.flatMap((loss) => (loss?.kind === 'machine' ? loss.outages : []));
}
