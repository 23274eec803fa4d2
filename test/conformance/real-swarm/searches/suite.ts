// The suite `searches`: simulates each recorded test with today's simulator. README.md says when a recording agrees.

import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runProgram } from '../../../../src/apps/cli/run/program.ts';
import { programsIn } from '../../../../src/apps/cli/run/programs.ts';
import { second } from '../../../../src/simulation/model/duration.ts';
import { generateProject } from './projects.ts';
import { drawnNames, type Recording, readRecording } from './recordings.ts';

interface RecordedTest {
  readonly file: string;
  /** With a limit that lets every outage end. */
  readonly property: string;
  /** The real fault hit the machine of one of these. */
  readonly schedules: readonly string[];
  /** As in `GeneratedProject`. */
  readonly unseenStartup?: number;
}

const byHandFolder = fileURLToPath(new URL('by-hand/', import.meta.url));
const restartsInTurn = [4, 1, 2, 3, 5, 6, 7].map((n, i) => `daemon-restart worker${n} at ${10 + 25 * i}s`);
const byHand: Readonly<Record<string, readonly [file: string, property: string, faults: string]>> = {
  A1: ['fleet/fleet.yml', 'edge.running >= 7 within 3m', 'reboot worker5 at 30s; reboot worker4 at 2m'],
  A2: ['fleet/fleet.yml', 'edge.running >= 7 within 3m', restartsInTurn.join('; ')],
  A3: ['sites/sites.yml', 'always converged within 3m', 'crash worker1 at 30s'],
  C3: ['solo/solo.yml', 'site.running >= 2 within 3m', 'daemon-restart worker1 at 0s'],
  C8: ['release.sh', 'eventually update app_api completed', 'partition worker1 at 6s for 14s'],
  X2: ['roll.sh', 'web.running >= 2 within 30s', 'reboot worker1 at 5.8s'],
};

/** The suite prints these, and fails on any other. */
const knownDifferences: ReadonlyMap<string, string> = new Map([
  [
    'by-hand/A2.1',
    'few of its seven restarts had a slow join, and swarmlab has the odds of a return after a crash',
  ],
]);

const seeds = Array.from({ length: 20 }, (_, i) => String(i + 1));
/** In seconds. */
const tolerance = 6;

export const searchNames = [
  ...drawnNames,
  ...readdirSync(byHandFolder).flatMap((file) =>
    file.endsWith('.txt') ? `by-hand/${file.slice(0, -4)}` : [],
  ),
];

export async function runSearches(print: (line: string) => void, names: readonly string[]): Promise<boolean> {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-searches-'));
  let failed = 0;
  for (const recording of names.map(readRecording)) {
    const { name, outage, hasWorkloadFailed } = recording;
    if (await someRunGives(testOf(name, folder), recording)) continue;
    const cause = knownDifferences.get(name);
    if (cause === undefined) failed += 1;
    print(
      `searches: no run is like ${name}: outage ${outage} s${hasWorkloadFailed ? ', a failed workload' : ''} (${cause ?? 'unexplained'})`,
    );
  }
  rmSync(folder, { recursive: true });
  print(`searches: ${names.length} compared, ${failed} failed`);
  return failed === 0 && names.length > 0;
}

/** @param folder for the files of a drawn project */
function testOf(name: string, folder: string): RecordedTest {
  const [own, property, faults] = byHand[/^by-hand\/(\w+)/.exec(name)?.[1] ?? ''] ?? [];
  if (own && property && faults) return { file: join(byHandFolder, own), property, schedules: [faults] };
  const { files, condition, fault, workers, unseenStartup } = generateProject(Number(/\d+/.exec(name)?.[0]));
  for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
  return {
    file: join(folder, 'app.yml'),
    property: `${condition} within 3m`,
    schedules: Array.from({ length: workers }, (_, i) => `${fault} worker${i + 1} at 1m`),
    unseenStartup,
  };
}

async function someRunGives(
  { file, property, schedules, unseenStartup = 0 }: RecordedTest,
  real: Recording,
): Promise<boolean> {
  const [program] = await programsIn(file, { property: [property] });
  if (program === undefined) return false;
  for (const seed of seeds)
    for (const faults of schedules) {
      const { outcome } = await runProgram({ file, program, seed, name: seed }, { faults }, {});
      const ours = outcome.properties.find((each) => each.property === property);
      const isClose =
        ours?.verdict === 'held' &&
        Math.abs(ours.recovery / second - unseenStartup - real.outage) <= tolerance;
      const hasFailed = outcome.workload.verdict === 'violated';
      if (real.hasWorkloadFailed ? hasFailed : isClose && !hasFailed) return true;
    }
  return false;
}
