// Checks that a change does no harm, by comparing the polls of a run with it and of the same run without it.
//
// All faults are repaired at the same time in both runs, and the swarm then settles. The harm of a campaign's fix is
// checked only in the run of its report.

import { isFailedCommand } from '../../../src/tools/run/test.ts';
import type { Findings } from '../findings.ts';
import { type Incident, lastSecond, replicasOf } from '../incident.ts';
import type { Snapshot } from '../polling.ts';
import { type Program, pollProgram, shellWorkload } from '../program.ts';
import { waitLine } from '../script.ts';
import { checkData } from './data.ts';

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
  return { snapshots, checked, failed, hasPassed: checked.broken === undefined };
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
  checkData(findings, 'fix', plain, fixed);
  const [before, after] = [tasksAtEnd(plain.snapshots), tasksAtEnd(fixed.snapshots)];
  findings.checkGrave(
    'fix leaves no task missing',
    after.wanted - after.running <= Math.max(0, before.wanted - before.running),
    `after the repair, web runs ${after.running} of ${after.wanted} tasks, and ${before.running} of ${before.wanted} without the fix`,
  );
  const { tasks = [] } = fixed.snapshots.at(-1) ?? {};
  findings.checkGrave(
    'fix adds no replica that is lost for good',
    after.wanted <= before.wanted ||
      tasks.filter(({ desired }) => desired !== 'shutdown').length >= after.wanted,
    `after the repair, web runs ${after.running} of ${after.wanted} tasks, and Swarm replaces none`,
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
