// Plans the runs in which a task on a follower changes just after the leader is lost. The follower then sends its
// status report to the dead leader, and can stay silent for minutes (rule R-R243). If the user's script changes tasks,
// the loss of the leader is the only fault. Otherwise a container must be killed too, as a second fault. These runs
// belong to levels 5 and 3 of the fault search (../plan.ts).

import { groupsOf } from '../../../lab/base/groups.ts';
import { scheduleText } from '../../../lab/session/faults/schedule.ts';
import type { Session } from '../../../lab/session/session.ts';
import type { FaultKind } from '../../../simulation/faults/kinds.ts';
import type { Arrangement } from '../arrangement.ts';
import { mayFailTogether, targetsAround } from '../fault-targets.ts';
import { historySides } from '../harmful-sides.ts';
import { kindsOf } from '../random/rounds.ts';
import { lossSteps } from './losses.ts';

/** A status report that a follower's agent has sent in a run without faults. */
export interface FollowerReport {
  /** Microseconds since faults began. */
  readonly time: number;
  readonly leader: string;
  /** Equal for the tasks of one version of a service. */
  readonly version: string;
}

/** The faults after which the leader does not close its connections, best first. */
const silentKinds: readonly FaultKind[] = ['crash', 'cut', 'pause'];

/** Whether a silent manager stalls an update depends on where later tasks land, so one run is not enough. */
const maxMoments = 12;

/** Fault times are rounded up to this many microseconds, which is less than a report needs to reach the leader. */
const precision = 100;

function silentKindOf({ options }: Arrangement): FaultKind | undefined {
  return silentKinds.find((kind) => kindsOf(options).includes(kind));
}

/** @returns the reports so far. The list grows as the run continues. */
export function recordFollowerReports({ swarm, faults }: Session): readonly FollowerReport[] {
  const reports: FollowerReport[] = [];
  swarm.watch({
    sent(from, to, body) {
      if (from !== to || body.kind !== 'call' || body.call.method !== 'dispatcher.report') return;
      const leader = swarm.leader();
      const task = swarm.state()?.get('task', body.call.updates[0]?.taskId ?? '');
      if (leader !== undefined && leader !== from && task !== undefined)
        reports.push({ time: faults.elapsed, leader, version: `${task.serviceId} ${task.specVersion}` });
    },
  });
  return reports;
}

/**
 * Returns fault schedules that each lose the leader while a status report is on its way to it. They take the first
 * report of each service version, then the second of each, and so on, up to `maxMoments`.
 */
export function lossesDuringReports(
  reports: readonly FollowerReport[],
  arrangement: Arrangement,
): readonly string[] {
  const { layout, options, duration } = arrangement;
  const kind = silentKindOf(arrangement);
  if (kind === undefined) return [];
  const schedules = groupsOf(reports, ({ version }) => version)
    .flatMap((group) => group.slice(0, maxMoments).map((report, turn) => ({ ...report, turn })))
    .sort((one, other) => one.turn - other.turn)
    .flatMap(({ time, leader }) => {
      const targets = targetsAround(leader, { ...layout, leader }, options);
      const fault = { kind, targets, start: Math.ceil(time / precision) * precision, duration };
      return targets.length === 0 ? [] : scheduleText({ faults: [fault], races: historySides });
    });
  return [...new Set(schedules)].slice(0, maxMoments);
}

/**
 * For each service that a property needs and that runs on a manager, returns the steps that make another manager the
 * leader, lose that leader, and kill the service's container. The options must let both machines fail together.
 */
export function killsAfterLoss(arrangement: Arrangement): readonly (readonly string[])[] {
  const { layout, options, leaders, needs } = arrangement;
  const kind = silentKindOf(arrangement);
  if (kind === undefined || options.by !== undefined || !kindsOf(options).includes('kill')) return [];
  const managers = layout.machines.flatMap(({ name, role }) => (role === 'manager' ? name : []));
  return needs.flatMap(({ service, hosts }) => {
    const pair = leaders
      .flatMap((leader) => managers.map((host) => ({ leader, host })))
      .filter(({ leader, host }) => host !== leader && hosts.includes(host))
      .find(({ leader, host }) => mayFailTogether({ ...layout, leader }, options, [leader, host]));
    if (service === undefined || pair === undefined) return [];
    const steps = lossSteps(arrangement, { machines: [pair.leader], leader: pair.leader }, kind);
    const kill = scheduleText({ faults: [{ kind: 'kill', service, targets: [pair.host], start: 0 }] });
    return [steps.with(-1, `${steps.at(-1)}; ${kill}`)];
  });
}
