// Level 5 of the fault search (../plan.ts): faults while the workload, the user's script or scenario, still
// runs. An assertion or a rolling update is vulnerable only at certain moments, which a run without faults
// has recorded (timeline.ts). Each moment gets its own run with one fault, or with one more kill than an
// update tolerates. For example, if a script asserts something about `web` 20 s after faults begin, one run
// crashes a machine of `web` at 19 s.

import { isUpdating } from '../../../lab/observe/quiescence.ts';
import { ContainerTracker } from '../../../lab/observe/running.ts';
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
  const aimsAt = (times: readonly number[]): readonly Aim[] =>
    aimsAtMoments(times, { ...timeline, placements }, options);
  const moments = momentsBefore([...assertions.values()], length);
  const isUnusedMoment = (time: number): boolean => !moments.includes(time);
  // The first time that the workload asserts on a machine or container, or sends a request to a host.
  const firstChecks = [...timeline.firstChecks.values()];
  const ofUpdates = updateAims(placements, options);
  // A workload that does nothing after faults begin has no moments to aim at. The other levels cover it.
  if (length === 0 && assertions.size + firstChecks.length + ofUpdates.length === 0)
    return { schedules: [], gaps: [] };
  const essential = [...ofUpdates, ...aimsAt(moments)];
  const aims = [
    ...essential,
    ...aimsAt(coveringMoments(length, duration).filter(isUnusedMoment)),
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
    const targets = [...new Set(aim.machines.flatMap(targetsFor))];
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
    const machines: string[] = [];
    for (const machine of needed)
      if (mayFailTogether(layout, options, [...machines, machine])) machines.push(machine);
    // Skip a service of which only one host may crash: `aimsAtMoments` covers that.
    if (machines.length < Math.min(needed.length, 2)) return [];
    return { kind: 'crash', start: Math.max(0, time - leadTime), machines };
  });
}

/** The moments just before the workload ends and before each assertion. Repeats of an assertion come last. */
function momentsBefore(assertions: readonly (readonly number[])[], length: number): readonly number[] {
  if (assertions.length === 0 && length < leadTime) return [];
  const moments: number[] = [];
  for (const time of [length, ...assertions.flatMap((times) => times.slice(0, 1)), ...assertions.flat()]) {
    const moment = Math.max(0, time - leadTime);
    if (moments.every((other) => Math.abs(other - moment) >= leadTime)) moments.push(moment);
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
 * For each moment, enough faults that every service loses one machine of each class on which it runs. A class
 * is a set of interchangeable machines (machine-classes.ts).
 */
function aimsAtMoments(
  moments: readonly number[],
  { placements, layout, classes }: Timeline,
  options: FaultOptions,
): readonly Aim[] {
  const kinds = kindsOf(options).filter((each) => each !== 'registry');
  const kind = kinds.includes('crash') ? 'crash' : kinds[0];
  if (kind === undefined) return [];
  const keyOf = ({ service, machine }: PlacedContainer): string =>
    `${service} ${classes.findIndex((members) => members.includes(machine))}`;
  return moments.flatMap((start) => {
    const containers = withoutOwnMachine(
      placements.findLast(({ since }) => since <= start)?.containers ?? [],
      layout,
    );
    const lost = new Set<string>();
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
      if (container === undefined || isOver()) return;
      usedSlots.add(container.task.slot);
      yield* kill([container.machine], injector.elapsed + monitorTime);
    }
  };
}
