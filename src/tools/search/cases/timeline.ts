// Records the timeline of a run without faults: where containers run, and when the workload checks or changes
// something. workload.ts aims faults at those moments. Times are in microseconds since the moment at which
// faults would begin: `lab faults begin`, or else the end of the workload.

import { isUpdating } from '../../../lab/observe/quiescence.ts';
import { ContainerTracker } from '../../../lab/observe/running.ts';
import type { Condition } from '../../../lab/properties/conditions/condition.ts';
import { isAboutManagers, servicesBehind } from '../../../lab/properties/dependencies.ts';
import type { Session } from '../../../lab/session/session.ts';
import { type Layout, layoutOf } from '../../../lab/setup/layout.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { isJob } from '../../../simulation/model/job.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import { hostsOf } from '../arrangement.ts';
import { commandTimes } from '../evidence.ts';
import { machineClasses } from '../machine-classes.ts';
import { type FollowerReport, recordFollowerReports } from './lost-leader.ts';
import { type LowPoint, recordLowPoints } from './low-points.ts';

export interface PlacedContainer {
  readonly service: string;
  readonly machine: string;
  readonly isOfJob?: boolean;
  /** Set only during an update of the service: whether the container has the new spec. */
  readonly isNew?: boolean;
  /** Set only during an update: how many failed tasks the update tolerates. */
  readonly toleratedFailures?: number;
  /** Set only during an update: how long ago the container's task was created. */
  readonly age?: number;
}

export interface Placement {
  readonly since: number;
  readonly containers: readonly PlacedContainer[];
}

/** What a run without faults has shown. */
export interface Timeline {
  readonly placements: readonly Placement[];
  /** As `recordLowPoints` gives them. */
  readonly lowPoints: readonly (readonly LowPoint[])[];
  readonly followerReports: readonly FollowerReport[];
  /** When each assertion held, by its text. */
  readonly assertions: ReadonlyMap<string, readonly number[]>;
  /** The first occurrence of each assertion about machines or containers, and of a request to each host. */
  readonly firstChecks: ReadonlyMap<string, FirstCheck>;
  /** For how long the workload ran after faults began. */
  readonly length: number;
  /** When the workload changed something. */
  readonly commands: readonly number[];
  /** The swarm at the end, and its groups of interchangeable machines. */
  readonly layout: Layout;
  readonly classes: readonly (readonly string[])[];
}

export interface FirstCheck {
  readonly time: number;
  /** The sets of machines that the check depends on. Single container hosts are in `placements`. */
  readonly needs: readonly (readonly string[])[];
}

/** Bounds the memory for an assertion in a loop. */
const maxRepetitions = 50;

/** @returns a function that gives the timeline so far */
export function recordTimeline(session: Session): (length: number) => Timeline {
  const { swarm, properties, faults } = session;
  const placements: Placement[] = [];
  const assertions = new Map<string, readonly number[]>();
  const firstChecks = new Map<string, FirstCheck>();
  const tracker = ContainerTracker.of(swarm);
  let seenVersion = -1;
  const handled = (): void => {
    if (tracker.version === seenVersion) return;
    seenVersion = tracker.version;
    placements.push({ since: faults.elapsed, containers: placedContainers(swarm) });
  };
  handled();
  swarm.watch({ handled });
  const lowPoints = recordLowPoints(session);
  const followerReports = recordFollowerReports(session);
  properties.assertions.onLateAssertion = ({ text, condition }) => {
    if (condition !== undefined && !firstChecks.has(text))
      firstChecks.set(text, { time: faults.elapsed, needs: machinesBehind(condition, swarm) });
    assertions.set(text, [...(assertions.get(text) ?? []), faults.elapsed].slice(0, maxRepetitions));
  };
  properties.assertions.onLateRequest = (host) => {
    const needs = host === swarm.machines[0]?.name ? [] : [[host]];
    if (!firstChecks.has(host)) firstChecks.set(host, { time: faults.elapsed, needs });
  };
  return (length) => ({
    placements,
    lowPoints: lowPoints(),
    followerReports: [...followerReports],
    assertions,
    firstChecks,
    length,
    commands: faults.isDuringWorkload ? commandTimes(session, length) : [],
    layout: layoutOf(swarm),
    classes: machineClasses(swarm),
  });
}

/**
 * The machines that a condition depends on: the leader, the node that it names, or all hosts of a service.
 * The first machine is left out of a service's hosts, because the workload's commands run there.
 */
function machinesBehind(condition: Condition, swarm: Swarm): FirstCheck['needs'] {
  if (isAboutManagers(condition)) return [[swarm.leader() ?? '']];
  if (condition.kind === 'node') return [[condition.node]];
  return (servicesBehind(condition, swarm) ?? []).flatMap((service) => {
    const hosts = new Set(hostsOf(swarm, service));
    hosts.delete(swarm.machines[0]?.name ?? '');
    return hosts.size > 1 ? [[...hosts]] : [];
  });
}

function toleratedFailuresOf({ spec: { mode, update } }: Service): number {
  return mode.kind === 'replicated' ? Math.floor((update?.maxFailureRatio ?? 0) * mode.replicas) : 0;
}

function placedContainers(swarm: Swarm): readonly PlacedContainer[] {
  return (swarm.state()?.list('service') ?? []).flatMap((service) =>
    ContainerTracker.of(swarm)
      .list(service.spec.name)
      .map(({ machine, task }) => ({
        service: service.spec.name,
        machine,
        isOfJob: isJob(service.spec.mode),
        ...(isUpdating(service) && {
          isNew: task.specVersion === service.specVersion,
          toleratedFailures: toleratedFailuresOf(service),
          age: swarm.world.now - task.meta.createdAt,
        }),
      })),
  );
}
