// The obligations of a workload. What it checks and what it updates depends on single moments, which the rounds of one
// run cannot all hit. So each such moment gets a run of its own, with one fault, or as many as an update tolerates and one more.

import { isUpdating } from '../../lab/observe/quiescence.ts';
import { ContainerTracker } from '../../lab/observe/running.ts';
import type { Condition } from '../../lab/properties/conditions/condition.ts';
import { isAboutManagers, servicesBehind } from '../../lab/properties/dependencies.ts';
import { addCaveat, type PropertyCaveat, type PropertyResult } from '../../lab/properties/result.ts';
import type { FaultSource } from '../../lab/session/faults/injector.ts';
import type { Session } from '../../lab/session/session.ts';
import { layoutOf } from '../../lab/setup/layout.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { sleepUntil } from '../../simulation/engine/fiber.ts';
import type { FaultKind } from '../../simulation/faults/kinds.ts';
import { millisecond, minute, second } from '../../simulation/model/duration.ts';
import type { Service, Task } from '../../simulation/model/objects.ts';
import { TaskState } from '../../simulation/model/state.ts';
import { type CheckedRun, checkSubject, type Subject } from '../run/check-test.ts';
import { type FaultOptions, parseDurationRange } from './fault-options.ts';
import { kindsOf } from './fault-rounds.ts';
import { firstTargets, mayFailTogether } from './fault-targets.ts';
import { machineClasses } from './machine-classes.ts';

/** Times are in microseconds since faults began. */
interface Aim {
  readonly kind: FaultKind;
  readonly start: number;
  readonly machines: readonly string[];
  /** The one whose container a kill hits. */
  readonly service?: string;
  /** How many further new containers of its update are killed too. */
  readonly furtherKills?: number;
}

interface PlacedContainer {
  readonly service: string;
  readonly machine: string;
  /** Set while its service is being updated: whether it has the new spec. */
  readonly isNew?: boolean;
  /** Set likewise: how many failed tasks the update puts up with. */
  readonly toleratedFailures?: number;
}

interface Placement {
  readonly since: number;
  readonly containers: readonly PlacedContainer[];
}

/** What a run without faults has shown. */
interface Timeline {
  readonly placements: Placement[];
  /** When each assertion held, by its text. */
  readonly assertions: Map<string, readonly number[]>;
  /** The first time of each assertion about machines or containers, and of a request to each host. */
  readonly firstChecks: Map<string, FirstCheck>;
}

interface FirstCheck {
  readonly time: number;
  /** Each is a set of machines that the check needs, apart from the single hosts of containers. */
  readonly needs: readonly (readonly string[])[];
}

/** A fault this long before a check is in force at it, and Swarm has not reacted yet. */
const leadTime = second;
/** Within the shortest useful `monitor` of an update, and after the task was reported as running. */
const monitorTime = 200 * millisecond;
/** An update that starts no container for this long is stuck. */
const updateWait = 10 * minute;
/** These bound the work for a long workload and a large swarm. */
const maxCoveringFaults = 5;
const maxRuns = 40;

/**
 * @param checked a run of the same seed that has passed
 * @returns the first aimed run that fails, or else `checked` with what they have exposed
 */
export async function withAimedRuns(
  checked: CheckedRun,
  subject: Subject,
  seed: string,
  options: FaultOptions,
): Promise<CheckedRun> {
  const { session } = checked.run;
  if (!session.faults.isDuringWorkload && !hadUpdate(session)) return checked;
  const timeline: Timeline = { placements: [], assertions: new Map(), firstChecks: new Map() };
  const { run } = await checkSubject(subject, { seed, faults: recording(timeline) });
  const { faults, swarm } = run.session;
  const duration =
    options.duration === undefined
      ? faults.outlastingTime
      : parseDurationRange('duration', options.duration).max;
  const length = run.workloadEnd - (faults.beganAt ?? run.workloadEnd);
  const isInReach = ({ machine }: PlacedContainer): boolean => targetsFor(machine, swarm, options).length > 0;
  const placements = timeline.placements.map((each) => ({
    ...each,
    containers: each.containers.filter(isInReach),
  }));
  const aimsAt = (moments: readonly number[]) => checkAims(moments, placements, swarm, options);
  const moments = checkMoments([...timeline.assertions.values()], length);
  const needed = [...updateAims(placements, options), ...aimsAt(moments)];
  const covering = aimsAt(coveringMoments(length, duration).filter((time) => !moments.includes(time)));
  const firstChecks = [...timeline.firstChecks.values()];
  const further = [
    ...firstChecks.flatMap((check) => neededMachineAims(check, swarm, options)),
    ...aimsAt(
      checkMoments([firstChecks.map(({ time }) => time)], length).filter((time) => !moments.includes(time)),
    ),
  ];
  const alsoExposed: string[] = [];
  for (const aim of [...needed, ...covering, ...further].slice(0, maxRuns)) {
    const aimed = await checkSubject(subject, { seed, faults: sourceOf(aim, duration, options) });
    if (aimed.broken !== undefined) return aimed;
    const { properties } = aimed.run.session;
    copyCaveats(properties.results, session.properties.results);
    for (const [service, isExposed] of properties.assertions.state.exposed)
      if (isExposed) alsoExposed.push(service);
  }
  if (needed.length > maxRuns) session.properties.assertions.addCaveat(tooManyMoments);
  return { ...checked, alsoExposed };
}

const tooManyMoments: PropertyCaveat = {
  id: 'unaimed-checks',
  text: `a fault just before each assertion and in each update: only ${maxRuns} such runs were made`,
  remedy: 'state a property in place of repeated assertions, or use `swarmlab tolerance`',
};

/** Only one run of a seed is reported. */
function copyCaveats(from: readonly PropertyResult[], to: readonly PropertyResult[]): void {
  for (const result of to)
    for (const { text, caveats = [] } of from)
      if (text === result.text) for (const caveat of caveats) addCaveat(result, caveat);
}

/** Whether an update was in progress at some time since faults began. */
function hadUpdate({ swarm, faults }: Session): boolean {
  return (swarm.state()?.list('service') ?? []).some(
    ({ updateStatus }) =>
      updateStatus !== undefined &&
      (updateStatus.completedAt ?? Number.POSITIVE_INFINITY) > (faults.beganAt ?? 0),
  );
}

/** A source that injects nothing. */
function recording({ placements, assertions, firstChecks }: Timeline): FaultSource {
  return function* (injector, { swarm, properties }) {
    const tracker = ContainerTracker.of(swarm);
    let seen = -1;
    const handled = (): void => {
      if (tracker.version === seen) return;
      seen = tracker.version;
      placements.push({ since: injector.elapsed, containers: placedContainers(swarm) });
    };
    // Faults begin again in a new world.
    placements.length = 0;
    assertions.clear();
    firstChecks.clear();
    handled();
    swarm.watch({ handled });
    properties.assertions.onLateAssertion = ({ text, condition }) => {
      if (condition !== undefined && !firstChecks.has(text))
        firstChecks.set(text, { time: injector.elapsed, needs: machinesBehind(condition, swarm) });
      assertions.set(text, [...(assertions.get(text) ?? []), injector.elapsed].slice(0, maxRuns + 1));
    };
    properties.assertions.onLateRequest = (host) => {
      if (firstChecks.has(host)) return;
      firstChecks.set(host, {
        time: injector.elapsed,
        needs: host === swarm.machines[0]?.name ? [] : [[host]],
      });
    };
    yield* injector.play([]);
  };
}

/** The leader, the node that it names, or all hosts of a service. The commands of a workload need the first machine. */
function machinesBehind(condition: Condition, swarm: Swarm): FirstCheck['needs'] {
  if (isAboutManagers(condition)) return [[swarm.leader() ?? '']];
  if (condition.kind === 'node') return [[condition.node]];
  return (servicesBehind(condition, swarm) ?? []).flatMap((service) => {
    const hosts = new Set(
      ContainerTracker.of(swarm)
        .list(service)
        .map(({ machine }) => machine),
    );
    hosts.delete(swarm.machines[0]?.name ?? '');
    return hosts.size > 1 ? [[...hosts]] : [];
  });
}

/** Just before a check, as many of the machines that it needs crash as may fail together. */
function neededMachineAims({ time, needs }: FirstCheck, swarm: Swarm, options: FaultOptions): readonly Aim[] {
  if (!kindsOf(options).includes('crash')) return [];
  const layout = layoutOf(swarm);
  return needs.flatMap((needed) => {
    const machines: string[] = [];
    for (const machine of needed)
      if (mayFailTogether(layout, options, [...machines, machine])) machines.push(machine);
    // The loss of one host of a service has a run already.
    if (machines.length < Math.min(needed.length, 2)) return [];
    return { kind: 'crash', start: Math.max(0, time - leadTime), machines };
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
        ...(isUpdating(service) && {
          isNew: task.specVersion === service.specVersion,
          toleratedFailures: toleratedFailuresOf(service),
        }),
      })),
  );
}

/** Just before the end of the workload and each assertion. The repetitions of an assertion come last. */
function checkMoments(assertions: readonly (readonly number[])[], length: number): readonly number[] {
  if (assertions.length === 0 && length < leadTime) return [];
  const moments: number[] = [];
  for (const time of [length, ...assertions.flatMap((times) => times.slice(0, 1)), ...assertions.flat()]) {
    const moment = Math.max(0, time - leadTime);
    if (moments.every((other) => Math.abs(other - moment) >= leadTime)) moments.push(moment);
  }
  return moments;
}

/** A workload may check at any other time with `curl` or `test`. Faults of this duration cover it, or a long one evenly. */
function coveringMoments(length: number, duration: number): readonly number[] {
  const step = Math.max(duration, Math.ceil(length / maxCoveringFaults));
  return length < leadTime ? [] : Array.from({ length: Math.ceil(length / step) }, (_, i) => i * step);
}

/** At each moment, each service loses a machine of each class. */
function checkAims(
  moments: readonly number[],
  placements: readonly Placement[],
  swarm: Swarm,
  options: FaultOptions,
): readonly Aim[] {
  const kinds = kindsOf(options).filter((each) => each !== 'registry');
  const kind = kinds.includes('crash') ? 'crash' : kinds[0];
  if (kind === undefined) return [];
  const classes = machineClasses(swarm);
  const keyOf = ({ service, machine }: PlacedContainer): string =>
    `${service} ${classes.findIndex((members) => members.includes(machine))}`;
  return moments.flatMap((start) => {
    const containers = withoutOwnMachine(
      placements.findLast(({ since }) => since <= start)?.containers ?? [],
      swarm,
    );
    const lost = new Set<string>();
    return containers.flatMap((container) => {
      if (lost.has(keyOf(container))) return [];
      const alike = kind === 'kill' ? [container] : containers.filter((c) => c.machine === container.machine);
      for (const each of alike) lost.add(keyOf(each));
      return aimAt(container, kind, start);
    });
  });
}

function aimAt({ machine, service }: PlacedContainer, kind: FaultKind, start: number): Aim {
  return { kind, start, machines: [machine], ...(kind === 'kill' && { service }) };
}

/** The commands of a workload fail with the first machine, which is hit only for a service that has no other. */
function withoutOwnMachine(containers: readonly PlacedContainer[], swarm: Swarm): readonly PlacedContainer[] {
  const others = containers.filter(({ machine }) => machine !== swarm.machines[0]?.name);
  const elsewhere = new Set(others.map(({ service }) => service));
  return [...others, ...containers.filter(({ service }) => !elsewhere.has(service))];
}

/** For each service: its first new container fails while the update monitors it, and an old one is lost meanwhile. */
function updateAims(placements: readonly Placement[], options: FaultOptions): readonly Aim[] {
  const allowed = (...kinds: readonly FaultKind[]): readonly FaultKind[] =>
    kinds.filter((kind) => kindsOf(options).includes(kind)).slice(0, 1);
  const aims = new Map<string, readonly Aim[]>();
  for (const { since, containers } of placements)
    for (const container of containers) {
      const key = `${container.service} ${container.isNew}`;
      if (container.isNew === undefined || aims.has(key)) continue;
      const kinds = [...(container.isNew ? allowed('kill', 'restart') : []), ...allowed('crash')];
      const single = kinds.map((kind) => aimAt(container, kind, since + monitorTime));
      const { toleratedFailures: furtherKills = 0 } = container;
      const repeated = single.filter(({ kind }) => kind === 'kill' && furtherKills > 0);
      aims.set(key, [...single, ...repeated.map((aim) => ({ ...aim, furtherKills }))]);
    }
  return [...aims.values()].flat();
}

/** The machines of a fault on this one, as far as the options allow it now. */
function targetsFor(machine: string, swarm: Swarm, options: FaultOptions): readonly string[] {
  const { singles, groups } = firstTargets(layoutOf(swarm), options);
  if (options.by !== undefined) return groups.find((members) => members.includes(machine)) ?? [];
  return singles.includes(machine) ? [machine] : [];
}

function sourceOf(aim: Aim, duration: number, options: FaultOptions): FaultSource {
  const { kind, service, furtherKills = 0 } = aim;
  return function* (injector, { swarm }) {
    const hit = (machines: readonly string[], start: number) => {
      const targets = () => [...new Set(machines.flatMap((each) => targetsFor(each, swarm, options)))];
      return injector.play([{ kind, start, duration, targets, ...(service !== undefined && { service }) }]);
    };
    yield* hit(aim.machines, aim.start);
    if (service === undefined || furtherKills === 0) return;
    const record = () => swarm.state()?.findByName('service', service);
    const isOver = (): boolean => {
      const current = record();
      return current === undefined || !isUpdating(current);
    };
    const isNew = ({ specVersion }: Task): boolean => specVersion === record()?.specVersion;
    // An update counts one failure for each slot.
    const started = swarm.state()?.tasksOfService(record()?.id ?? '') ?? [];
    const seen = new Set(
      started.filter((task) => isNew(task) && task.status.state >= TaskState.Running).map(({ slot }) => slot),
    );
    const next = () =>
      ContainerTracker.of(swarm)
        .list(service)
        .find(({ task }) => isNew(task) && !seen.has(task.slot));
    for (let kills = 0; kills < furtherKills; kills++) {
      yield* sleepUntil(swarm.world.now + updateWait, () => isOver() || next() !== undefined);
      const container = next();
      if (container === undefined || isOver()) return;
      seen.add(container.task.slot);
      yield* hit([container.machine], injector.elapsed + monitorTime);
    }
  };
}
