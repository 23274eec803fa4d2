// Reads from the polls what has happened to the data of web, and checks that a change does not put it at risk.

import type { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { clearFaults } from '../../../src/simulation/faults/repair.ts';
import { minute, second } from '../../../src/simulation/model/duration.ts';
import type { Findings } from '../findings.ts';
import { type Snapshot, snapshotOf } from '../polling.ts';
import type { PolledRun } from '../program.ts';

type Container = Snapshot['containers'][number];

const isDatabase = (image: string): boolean => /^(postgres|redis):/.test(image);

/** One entry for each volume of a container. Redis has no named volume, and so gets a new one each time. */
function placesOf(containers: readonly Container[]): readonly string[] {
  return containers.flatMap(({ machine, volumes, image, hasStarted, taskId }) =>
    (hasStarted && image.startsWith('redis:') ? [`of task ${taskId}`] : volumes).map(
      (name) => `${name} on ${machine}`,
    ),
  );
}

/**
 * The volumes that a task has started with, although web has had its data only in others, each with the time in
 * seconds. The first task of a slot has lost nothing if all other volumes are still in use.
 */
export function emptyStarts(snapshots: readonly Snapshot[]): readonly { at: number; place: string }[] {
  const [homes, slots] = [new Set<string>(), new Set<string | undefined>()];
  return snapshots.flatMap(({ at, containers }) => {
    const started = containers.filter((each) => placesOf([each]).length > 0);
    const inUse = placesOf(started.filter(({ runs }) => runs));
    const isOneLost = [...homes].some((place) => !inUse.includes(place));
    const successors = started.filter(({ slot }) => isOneLost || slots.has(slot));
    const empty = new Set(placesOf(successors).filter((place) => !homes.has(place)));
    for (const place of placesOf(started)) homes.add(place);
    for (const { slot } of started) slots.add(slot);
    return Array.from(empty, (place) => ({ at, place }));
  });
}

/** By slot, the volumes that its tasks have had, in their order. */
function placesBySlot(snapshots: readonly Snapshot[]): ReadonlyMap<string | undefined, readonly string[]> {
  const places = new Map<string | undefined, readonly string[]>();
  for (const container of snapshots.flatMap(({ containers }) => containers))
    places.set(container.slot, [
      ...new Set([...(places.get(container.slot) ?? []), ...placesOf([container])]),
    ]);
  return places;
}

/** The volumes that no task uses in the end, because a slot that stays in `plain` has moved to the volume of another. */
function abandonedVolumes(plain: readonly Snapshot[], changed: readonly Snapshot[]): readonly string[] {
  const [before, after] = [placesBySlot(plain), placesBySlot(changed)];
  const homes = Array.from(after.values(), ([home]) => home);
  const running = changed.at(-1)?.containers.filter(({ runs }) => runs) ?? [];
  return running.flatMap((container) => {
    const [[home] = [], [place = '']] = [after.get(container.slot), placesOf([container])];
    const isLeft = home !== undefined && !placesOf(running).includes(home);
    return isLeft && homes.includes(place) && before.get(container.slot)?.length === 1 ? home : [];
  });
}

/**
 * The most containers that have run on one volume at a time. One is no harm, so it is the least.
 *
 * A container does not count once Swarm has given up its task on a node that was down. When that node returns, its
 * agent starts the next task while it stops the old one. Every service that stays with its data does that.
 */
function mostWriters(snapshots: readonly Snapshot[]): number {
  const givenUp = new Set<string>();
  const counts = snapshots.flatMap(({ containers, tasks, machines }) => {
    for (const { id, desired, machine } of tasks)
      if (desired === 'shutdown' && machines.find(({ name }) => name === machine)?.status === 'down')
        givenUp.add(id);
    const places = placesOf(containers.filter(({ runs, taskId }) => runs && !givenUp.has(taskId)));
    return places.map((place) => places.filter((other) => other === place).length);
  });
  return Math.max(1, ...new Set(counts));
}

/** The most replicas that web has wanted while it was a database. */
function mostDatabases(snapshots: readonly Snapshot[]): number {
  const counts = snapshots.map(({ spec, tasks }) => {
    if (spec === undefined || !isDatabase(spec.task.container.image)) return 0;
    return spec.mode.kind === 'replicated' ? spec.mode.replicas : new Set(tasks.map(({ name }) => name)).size;
  });
  return Math.max(1, ...new Set(counts));
}

/** The polls of three minutes in a copy. A container that has run leaves a record, so few polls are enough. */
function copyAfter(swarm: Swarm, change: (copy: Swarm) => void) {
  const copy = swarm.at(swarm.world.fork());
  change(copy);
  const states: Snapshot[] = [];
  for (const end = copy.world.now + 3 * minute; copy.world.now < end; states.push(snapshotOf(copy)))
    copy.world.runUntil(copy.world.now + 10 * second);
  return { copy, states };
}

/** Repairs all faults in a copy, and then takes away each machine with a named volume of web, one in each copy. */
function afterEachLoss({ snapshots, checked }: PolledRun) {
  const homes = new Set(
    snapshots.flatMap(({ containers }) =>
      containers.flatMap((each) => (each.volumes[0] ? each.machine : [])),
    ),
  );
  if (homes.size === 0) return [];
  const { copy: repaired } = copyAfter(checked.run.session.swarm, clearFaults);
  const isAway = ({ machine }: { machine: string }): boolean => machine !== '' && !homes.has(machine);
  return Array.from(homes, (host) => {
    const { states } = copyAfter(repaired, (copy) => copy.fault({ kind: 'crash', host }));
    const containers = states.flatMap((state) => state.containers);
    return {
      host,
      isPlacedAway: states.some(({ tasks }) => tasks.some(isAway)),
      startsOn: containers.find((each) => each.volumes.length > 0 && isAway(each))?.machine,
    };
  });
}

/**
 * The first loss of a machine that starts web empty only with the change. It did so before if web has started empty
 * without the change, or if Swarm places a task elsewhere, even one that a broken release keeps from starting.
 */
function newRisk(plain: PolledRun, changed: PolledRun) {
  if (emptyStarts(plain.snapshots).length > 0) return undefined;
  const risk = afterEachLoss(changed).find(({ startsOn }) => startsOn !== undefined);
  const before = risk ? afterEachLoss(plain) : [];
  return before.length > 0 && before.every(({ isPlacedAway }) => !isPlacedAway) ? risk : undefined;
}

export function checkData(findings: Findings, kind: 'fix' | 'advice', plain: PolledRun, changed: PolledRun) {
  const empty = emptyStarts(changed.snapshots).map(({ place }) => place);
  const keepsData = empty.length <= emptyStarts(plain.snapshots).length;
  findings.checkGrave(
    `${kind} keeps the data`,
    keepsData,
    `a task starts with the empty volume ${empty.join(' and ')}`,
  );
  const abandoned = abandonedVolumes(plain.snapshots, changed.snapshots);
  findings.checkGrave(
    `${kind} keeps each replica at its data`,
    abandoned.length === 0 || emptyStarts(plain.snapshots).length > 0,
    `a replica leaves ${abandoned.join(' and ')} for the volume of another`,
  );
  const writers = mostWriters(changed.snapshots);
  findings.checkGrave(
    `${kind} adds no writer`,
    writers <= mostWriters(plain.snapshots),
    `${writers} containers run on one volume`,
  );
  const databases = mostDatabases(changed.snapshots);
  findings.checkGrave(
    `${kind} adds no database`,
    databases <= mostDatabases(plain.snapshots),
    `${databases} separate databases run under one name`,
  );
  if (!keepsData) return;
  const risk = newRisk(plain, changed);
  findings.checkGrave(
    `${kind} keeps the data in a crash`,
    risk === undefined,
    `after a crash of ${risk?.host}, a task now starts with an empty volume on ${risk?.startsOn}`,
  );
}
