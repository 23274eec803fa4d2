// Level 5 of the fault search (../plan.ts): faults while the workload, the user's script or scenario, still
// runs. An assertion or a rolling update is vulnerable only at certain moments, which a run without faults
// has recorded (timeline.ts). Each moment gets its own run with one fault, or with one more kill than an
// update tolerates. For example, if a script asserts something about `web` 20 s after faults begin, one run
// crashes a machine of `web` at 19 s.

import { isUpdating } from '../../../lab/observe/quiescence.ts';
import { ContainerTracker } from '../../../lab/observe/running.ts';
import { reactionTime } from '../../../lab/properties/result.ts';
import type { FaultSource } from '../../../lab/session/faults/injector.ts';
import { scheduleText } from '../../../lab/session/faults/schedule.ts';
import type { Layout } from '../../../lab/setup/layout.ts';
import { sleepUntil } from '../../../simulation/engine/fiber.ts';
import { lasts } from '../../../simulation/faults/inject.ts';
import type { FaultKind } from '../../../simulation/faults/kinds.ts';
import { millisecond, minute, second } from '../../../simulation/model/duration.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { checkDefinition, type TestDefinition } from '../../run/check-test.ts';
import type { Gap } from '../../sweep/gaps.ts';
import type { Arrangement } from '../arrangement.ts';
import type { FaultOptions } from '../fault-options.ts';
import { mayFailTogether, targetsAround } from '../fault-targets.ts';
import { kindsOf } from '../random/rounds.ts';
import { Observed } from '../steps.ts';
import type { LowPoint } from './low-points.ts';
import type { FirstCheck, PlacedContainer, Placement, Timeline } from './timeline.ts';

/** The fault of one run. `start` is in microseconds since faults began. */
interface Aim {
  readonly kind: FaultKind;
  readonly start: number;
  readonly machines: readonly string[];
  /** For `kill`: the service whose container is killed. */
  readonly service?: string;
  /** How many more new containers of the service's update are killed after the first. */
  readonly furtherKills?: number;
  readonly lowPoint?: LowPoint;
}

/** How long before a check a fault starts, so that it is in effect and Swarm has not reacted yet. */
const leadTime = second;
/**
 * How long after a container starts a fault hits it: after the task was reported as running, and within the
 * shortest useful `monitor` period of an update.
 */
const monitorTime = 200 * millisecond;
/** An update that starts no container for this long is stuck. */
const updateWait = 10 * minute;
/** These bound the work for a long workload and a large swarm. */
const maxCoveringFaults = 5;
const maxCommands = 10;
const maxRuns = 40;

/** The caveat that the report shows if `maxRuns` is too few for the assertions and updates. */
const tooManyMoments: Gap = {
  id: 'unaimed-checks',
  subject: 'the workload',
  message: `a fault just before each assertion and in each update: only ${maxRuns} such runs were made`,
  remedy: 'state a property in place of repeated assertions, or use `swarmlab tolerance`',
};

export async function workloadSchedules(
  timeline: Timeline,
  { options, duration }: Arrangement,
  test: { readonly subject: TestDefinition; readonly seed: string },
): Promise<{ readonly schedules: readonly string[]; readonly gaps: readonly Gap[] }> {
  const { layout, length, assertions } = timeline;
  const targetsFor = (machine: string): readonly string[] => targetsAround(machine, layout, options);
  const inReach = new Set(
    layout.machines.map(({ name }) => name).filter((name) => targetsFor(name).length > 0),
  );
  const placements = timeline.placements.map((each) => ({
    ...each,
    containers: each.containers.filter(({ machine }) => inReach.has(machine)),
  }));
  const aimsAt = (times: readonly number[], given: readonly Aim[] = []): readonly Aim[] =>
    aimsAtMoments(times, { ...timeline, placements }, options, given);
  const moments = momentsBefore([...assertions.values()], length);
  const isUnusedMoment = (time: number): boolean => !moments.includes(time);
  // The first time that the workload asserts on a machine or container, or sends a request to a host.
  const firstChecks = [...timeline.firstChecks.values()];
  const ofChanges = [...updateAims(placements, options), ...jobAims(placements, options)];
  // A workload that does nothing after faults begin has no moments to aim at. The other levels cover it.
  if (length === 0 && assertions.size + firstChecks.length + ofChanges.length === 0)
    return { schedules: [], gaps: [] };
  const essential = [...ofChanges, ...aimsAt(moments)];
  const low = lowPointAims(timeline, coveringMoments(length, duration).filter(isUnusedMoment), options);
  const aims = [
    ...essential,
    ...low.aims,
    ...aimsAt(low.grid, low.aims),
    ...firstChecks.flatMap((check) => neededMachineAims(check, layout, options)),
    ...aimsAt(momentsBefore([firstChecks.map(({ time }) => time)], length).filter(isUnusedMoment)),
    // Crash the leader just before each command, because a command needs the leader.
    ...timeline.commands
      .slice(0, maxCommands)
      .flatMap((time) => neededMachineAims({ time, needs: [[layout.leader ?? '']] }, layout, options)),
  ];
  const schedules = new Set<string>();
  for (const aim of aims.slice(0, maxRuns)) {
    const { kind, start, service, furtherKills } = aim;
    const layoutThen = aim.lowPoint?.layout ?? layout;
    const targets = [...new Set(aim.machines.flatMap((name) => targetsAround(name, layoutThen, options)))];
    const fault = { kind, start, targets, ...(service && { service }), ...(lasts(kind) && { duration }) };
    // For several kills, record the schedule in a run, because each kill changes where and when tasks start.
    const run =
      furtherKills &&
      (await checkDefinition(test.subject, { seed: test.seed, faults: killsInTurn(aim, targetsFor) }));
    schedules.add(scheduleText(run ? run.run.session.faults.schedule : { faults: [fault] }));
  }
  return { schedules: [...schedules], gaps: essential.length > maxRuns ? [tooManyMoments] : [] };
}

/** Just before a check, crashes as many of the machines that the check needs as may fail together. */
function neededMachineAims(
  { time, needs }: FirstCheck,
  layout: Layout,
  options: FaultOptions,
): readonly Aim[] {
  if (!kindsOf(options).includes('crash')) return [];
  return needs.flatMap((needed) => {
    const machines = failingTogether(needed, layout, options);
    // Skip a service of which only one host may crash: `aimsAtMoments` covers that.
    if (machines.length < Math.min(needed.length, 2)) return [];
    return { kind: 'crash', start: Math.max(0, time - leadTime), machines };
  });
}

/** As many of the candidates as may fail together. Earlier ones are preferred. */
function failingTogether(
  candidates: readonly string[],
  layout: Layout,
  options: FaultOptions,
): readonly string[] {
  const machines: string[] = [];
  for (const machine of candidates)
    if (mayFailTogether(layout, options, [...machines, machine])) machines.push(machine);
  return machines;
}

/** The moments just before the workload ends and before each assertion. Repeats of an assertion come last. */
function momentsBefore(assertions: readonly (readonly number[])[], length: number): readonly number[] {
  if (assertions.length === 0 && length < leadTime) return [];
  const moments: number[] = [];
  for (const time of [length, ...assertions.flatMap((times) => times.slice(0, 1)), ...assertions.flat()]) {
    const moment = Math.max(0, time - leadTime);
    if (moments.every((other) => !isSameMoment(other, moment))) moments.push(moment);
  }
  return moments;
}

/**
 * Start times for faults that together cover the whole workload, which may check something at any time with
 * `curl` or `test`. If `maxCoveringFaults` faults of this duration are too few, they are spread evenly.
 */
function coveringMoments(length: number, duration: number): readonly number[] {
  const step = Math.max(duration, Math.ceil(length / maxCoveringFaults));
  return length < leadTime ? [] : Array.from({ length: Math.ceil(length / step) }, (_, i) => i * step);
}

/**
 * The faults at the services' low points, and the grid of covering moments after those have replaced some.
 *
 * The lowest point of each service replaces the nearest moment, and is an extra run only if none is left. Any
 * other low point needs the moment nearest to it to be still free. For example, with the grid 0, 150 and 300 s, a
 * drain from 170 s to 400 s moves the second moment to 170 s.
 */
function lowPointAims(
  timeline: Timeline,
  moments: readonly number[],
  options: FaultOptions,
): { readonly aims: readonly Aim[]; readonly grid: readonly number[] } {
  const lowest = timeline.lowPoints.flatMap((points) => points.slice(0, 1));
  const aims: Aim[] = [];
  const replacements = new Map<number, number>();
  for (const point of new Set([...lowest, ...timeline.lowPoints.flat()])) {
    const aim = aimAtLowPoint(point, timeline, options);
    if (aim === undefined) continue;
    // A drain takes a service's machines, and a little later its replicas. One fault covers both low points.
    const covers = ({ start, machines, service }: Aim): boolean =>
      start - leadTime < aim.start &&
      aim.start < start + reactionTime &&
      service === aim.service &&
      aim.machines.every((name) => machines.includes(name));
    if (aims.some(covers)) continue;
    const isLowest = lowest.includes(point);
    const replaced = moments
      .toSorted((one, other) => Math.abs(one - aim.start) - Math.abs(other - aim.start))
      .slice(0, isLowest ? undefined : 1)
      .find((moment) => !replacements.has(moment));
    // One drain gives many services a low point, and they share its moment.
    const isNewMoment = !aims.some(({ start }) => isSameMoment(start, aim.start));
    if (isNewMoment && replaced !== undefined) replacements.set(replaced, aim.start);
    else if (!isLowest) continue;
    aims.push(aim);
  }
  return { aims, grid: moments.map((moment) => replacements.get(moment) ?? moment) };
}

/**
 * Hits as many of the machines that the service has left as may fail together, those with most replicas first.
 * The fault starts early, so that it overlaps the low point for as long as possible.
 */
function aimAtLowPoint(lowPoint: LowPoint, { placements }: Timeline, options: FaultOptions): Aim | undefined {
  const { service, since, length, machines: left, layout } = lowPoint;
  const start = since === 0 ? 0 : since + Math.min(monitorTime, Math.floor(length / 2));
  const containers = containersAt(placements, start).filter((each) => each.service === service);
  const replicasOn = (name: string): number => containers.filter(({ machine }) => machine === name).length;
  const inReach = [...new Set(left)]
    .filter((machine) => targetsAround(machine, layout, options).length > 0)
    .sort((one, other) => replicasOn(other) - replicasOn(one))
    .map((machine) => ({ service, machine }));
  const candidates = withoutOwnMachine(inReach, layout).map(({ machine }) => machine);
  const machines = failingTogether(candidates, layout, options);
  const kind = aimedKind(options);
  if (kind === undefined || machines.length === 0) return undefined;
  return { kind, start, machines, lowPoint, ...(kind === 'kill' && { service }) };
}

/** A crash if the options allow it, and otherwise the first kind that hits a machine. */
function aimedKind(options: FaultOptions): FaultKind | undefined {
  const kinds = kindsOf(options).filter((each) => each !== 'registry');
  return kinds.includes('crash') ? 'crash' : kinds[0];
}

function isSameMoment(one: number, other: number): boolean {
  return Math.abs(one - other) < leadTime;
}

function containersAt(placements: readonly Placement[], time: number): readonly PlacedContainer[] {
  return placements.findLast(({ since }) => since <= time)?.containers ?? [];
}

/**
 * For each moment, enough faults that every service loses one machine of each class on which it runs. A class
 * is a set of interchangeable machines (machine-classes.ts).
 * @param given the faults at low points, which count for the moment at which they start
 */
function aimsAtMoments(
  moments: readonly number[],
  { placements, layout, classes }: Timeline,
  options: FaultOptions,
  given: readonly Aim[],
): readonly Aim[] {
  const kind = aimedKind(options);
  if (kind === undefined) return [];
  const keyOf = ({ service, machine }: PlacedContainer): string =>
    `${service} ${classes.findIndex((members) => members.includes(machine))}`;
  return moments.flatMap((start) => {
    const simultaneous = given.filter((aim) => isSameMoment(aim.start, start));
    const isLeaving = ({ service, machine }: PlacedContainer): boolean =>
      simultaneous.some(
        ({ lowPoint }) => lowPoint?.service === service && !lowPoint.machines.includes(machine),
      );
    const isHit = ({ service, machine }: PlacedContainer): boolean =>
      simultaneous.some((aim) => aim.machines.includes(machine) && (aim.service ?? service) === service);
    const staying = containersAt(placements, start).filter((each) => !isLeaving(each));
    const containers = withoutOwnMachine(staying, layout);
    const lost = new Set(containers.filter(isHit).map(keyOf));
    return containers.flatMap((container) => {
      if (lost.has(keyOf(container))) return [];
      const hit = kind === 'kill' ? [container] : containers.filter((c) => c.machine === container.machine);
      for (const each of hit) lost.add(keyOf(each));
      return aimAt(container, kind, start);
    });
  });
}

function aimAt({ machine, service }: PlacedContainer, kind: FaultKind, start: number): Aim {
  return { kind, start, machines: [machine], ...(kind === 'kill' && { service }) };
}

/**
 * Leaves out the containers on the first machine, because the workload's commands run there and would fail. A
 * service that runs nowhere else keeps its containers.
 */
function withoutOwnMachine(
  containers: readonly PlacedContainer[],
  { machines }: Layout,
): readonly PlacedContainer[] {
  const others = containers.filter(({ machine }) => machine !== machines[0]?.name);
  const elsewhere = new Set(others.map(({ service }) => service));
  return [...others, ...containers.filter(({ service }) => !elsewhere.has(service))];
}

/**
 * The faults for each rolling update, in separate runs: the first new task is lost before it has started,
 * that task is lost while the update monitors it, and an old task is lost during the update.
 */
function updateAims(placements: readonly Placement[], options: FaultOptions): readonly Aim[] {
  const firstAllowed = (...kinds: readonly FaultKind[]): readonly FaultKind[] =>
    kinds.filter((kind) => kindsOf(options).includes(kind)).slice(0, 1);
  const aims = new Map<string, readonly Aim[]>();
  for (const { since, containers } of placements)
    for (const container of containers) {
      const key = `${container.service} ${container.isNew}`;
      // `isNew` is set only while the container's service is being updated.
      if (container.isNew === undefined || aims.has(key)) continue;
      const kinds = [...(container.isNew ? firstAllowed('kill', 'restart') : []), ...firstAllowed('crash')];
      const single = kinds.map((kind) => aimAt(container, kind, since + monitorTime));
      const { toleratedFailures: furtherKills = 0, age = 0 } = container;
      // Also hit a new task's machine when the task is created (`since - age`). A crash then loses the task,
      // and a pause lets it start after its replacement.
      const beforeStart = container.isNew ? [...firstAllowed('crash'), ...firstAllowed('pause')] : [];
      const early = beforeStart.map((kind) => aimAt(container, kind, Math.max(0, since - age)));
      const repeated = single.filter(({ kind }) => kind === 'kill' && furtherKills > 0);
      aims.set(key, [...single, ...early, ...repeated.map((aim) => ({ ...aim, furtherKills }))]);
    }
  return [...aims.values()].flat();
}

/** Hits the first container of each job, which may start and end between any two other moments. */
function jobAims(placements: readonly Placement[], options: FaultOptions): readonly Aim[] {
  const kind = aimedKind(options);
  if (kind === undefined) return [];
  const aims = new Map<string, Aim>();
  for (const { since, containers } of placements)
    for (const container of containers)
      if (container.isOfJob && !aims.has(container.service))
        aims.set(container.service, aimAt(container, kind, since + monitorTime));
  return [...aims.values()];
}

/** Kills the first new container of an update, and then each further one as it starts. */
function killsInTurn(
  { service = '', machines, start, furtherKills = 0 }: Aim,
  targetsFor: (machine: string) => readonly string[],
): FaultSource {
  return function* (injector, { swarm }) {
    const kill = (hosts: readonly string[], at: number) =>
      injector.play([{ kind: 'kill', service, start: at, targets: () => hosts.flatMap(targetsFor) }]);
    yield* kill(machines, start);
    const storedService = () => swarm.state()?.findByName('service', service);
    const isOver = (): boolean => {
      const current = storedService();
      return current === undefined || !isUpdating(current);
    };
    const isNew = ({ specVersion }: Task): boolean => specVersion === storedService()?.specVersion;
    // Kill in each slot only once, because an update counts one failure per slot.
    const started = swarm.state()?.tasksOfService(storedService()?.id ?? '') ?? [];
    const usedSlots = new Set(
      started.filter((task) => isNew(task) && task.status.state >= TaskState.Running).map(({ slot }) => slot),
    );
    const next = () =>
      ContainerTracker.of(swarm)
        .list(service)
        .find(({ task }) => isNew(task) && !usedSlots.has(task.slot));
    for (let kills = 0; kills < furtherKills; kills++) {
      yield* sleepUntil(swarm.world.now + updateWait, () => isOver() || next() !== undefined);
      const container = next();
      if (container === undefined || isOver()) break;
      usedSlots.add(container.task.slot);
      yield* kill([container.machine], injector.elapsed + monitorTime);
    }
    throw new Observed();
  };
}
