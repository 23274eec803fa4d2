// Checks that a change does no harm, by comparing the polls of a run with it and of the same run without it.

import { isFailedCommand } from '../../../src/tools/run/test.ts';
import type { Findings } from '../findings.ts';
import { type Incident, lastSecond, replicasOf } from '../incident.ts';
import type { Snapshot } from '../polling.ts';
import { type Program, pollProgram, shellWorkload } from '../program.ts';
import { waitLine } from '../script.ts';

/** In this many seconds, a swarm settles after a change or a repair. */
export const settlingSeconds = 180;

/** The last minute, in which each task of a crash loop has a turn. */
function settledIn(snapshots: readonly Snapshot[]): readonly Snapshot[] {
  const end = snapshots.at(-1)?.at ?? 0;
  return snapshots.filter(({ at }) => at >= end - 60);
}

const healthyIn = ({ containers }: Snapshot) => containers.filter(({ isHealthy }) => isHealthy).length;

/** The number of tasks that web runs at the end, and the number that it wants. */
export function tasksAtEnd(snapshots: readonly Snapshot[]): { running: number; wanted: number } {
  const { spec, tasks = [] } = snapshots.findLast((state) => state.spec !== undefined) ?? {};
  const slots = new Set(tasks.flatMap(({ name, desired }) => (desired === 'shutdown' ? [] : name)));
  return {
    running: Math.max(0, ...settledIn(snapshots).map(healthyIn)),
    wanted: spec?.mode.kind === 'replicated' ? spec.mode.replicas : slots.size,
  };
}

/** One entry for each mount of a container. */
function placesOf(containers: Snapshot['containers']): readonly string[] {
  return containers.flatMap(({ machine, volumes }) => volumes.map((name) => `${name} on ${machine}`));
}

/**
 * The volumes that a task has started with, although web has had its data only on other machines. The first task of a
 * slot has lost nothing if all other volumes are still in use.
 */
export function emptyVolumes(snapshots: readonly Snapshot[]): readonly string[] {
  const [homes, slots] = [new Set<string>(), new Set<string | undefined>()];
  const empty: string[] = [];
  for (const { containers } of snapshots) {
    const started = containers.filter(({ volumes }) => volumes.length > 0);
    const inUse = placesOf(started.filter(({ runs }) => runs));
    const isOneLost = [...homes].some((place) => !inUse.includes(place));
    const successors = started.filter(({ slot }) => isOneLost || slots.has(slot));
    empty.push(...new Set(placesOf(successors).filter((place) => !homes.has(place))));
    for (const place of placesOf(started)) homes.add(place);
    for (const { slot } of started) slots.add(slot);
  }
  return empty;
}

/** The most containers that have run on one volume at a time. One is no harm, so it is the least. */
export function mostWriters(snapshots: readonly Snapshot[]): number {
  const counts = snapshots.flatMap(({ containers }) => {
    const places = placesOf(containers.filter(({ runs }) => runs));
    return places.map((place) => places.filter((other) => other === place).length);
  });
  return Math.max(1, ...new Set(counts));
}

/** Runs a test, and lets the swarm settle after a repair of all faults, which comes at the same time in each run. */
async function runToSettled(program: Program) {
  const { checked, snapshots } = await pollProgram(program);
  const { session, failure } = checked.run;
  const failed = checked.failed.flatMap(({ words, line }) => (words[1] === 'expect' ? [] : line));
  if (program.language === 'ts' && failure !== undefined && isFailedCommand(failure))
    failed.push(failure.message);
  // `lab repair` leaves the availability of a node as it is.
  const drained = program.schedule.faults.flatMap(({ kind, targets }) => (kind === 'drain' ? targets : []));
  const repair = [
    waitLine(2 * lastSecond),
    'lab repair',
    ...drained.map((name) => `lab wait has quorum; docker node update --availability active ${name}`),
    `sleep ${settlingSeconds}`,
  ];
  await shellWorkload(repair.join('\n')).start(session, {}).run();
  return { snapshots, failed, hasPassed: checked.broken === undefined };
}

function meetsMoment(incident: Incident, state: Snapshot): boolean {
  const expects = incident.moment?.expects;
  if (expects === 'responds') return state.containers.some(({ serves }) => serves);
  const surplus = healthyIn(state) - replicasOf(incident);
  return expects === '=' ? surplus === 0 : surplus >= 0;
}

/** @param fixedText the text of the program with the fix */
export async function checkHarm(findings: Findings, incident: Incident, program: Program, fixedText: string) {
  const [plain, fixed] = [await runToSettled(program), await runToSettled({ ...program, text: fixedText })];
  findings.count('fix');
  const empty = emptyVolumes(fixed.snapshots);
  findings.checkGrave(
    'fix keeps the data',
    empty.length <= emptyVolumes(plain.snapshots).length,
    `a task starts with the empty volume ${empty.join(' and ')}`,
  );
  const writers = mostWriters(fixed.snapshots);
  findings.checkGrave(
    'fix adds no writer',
    writers <= mostWriters(plain.snapshots),
    `${writers} containers run on one volume`,
  );
  const [before, after] = [tasksAtEnd(plain.snapshots), tasksAtEnd(fixed.snapshots)];
  findings.checkGrave(
    'fix leaves no task missing',
    after.wanted - after.running <= Math.max(0, before.wanted - before.running),
    `after the repair, web runs ${after.running} of ${after.wanted} tasks, and ${before.running} of ${before.wanted} without the fix`,
  );
  findings.checkGrave(
    'fix breaks no command',
    fixed.failed.length <= plain.failed.length,
    `with it, this fails: ${fixed.failed.join('; ')}`,
  );
  if (incident.moment !== undefined && fixed.hasPassed)
    findings.checkGrave(
      'fix lasts',
      settledIn(fixed.snapshots).some((state) => meetsMoment(incident, state)),
      `the check holds at its moment, but not once web has settled with ${after.running} tasks`,
    );
}
