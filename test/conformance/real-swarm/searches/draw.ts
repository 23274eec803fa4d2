// Draws verdicts of `swarmlab tolerance` by the rule of README.md, and exports them. It runs the built command.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { second } from '../../../../src/simulation/model/duration.ts';
import { faultKinds, type GeneratedProject, generateProject, images } from './projects.ts';

/** The part of the JSON of a search that the rule reads. */
interface Answer {
  readonly tolerates: number;
  readonly slowestRecovery?: {
    readonly set: readonly string[];
    readonly seed: string;
    readonly faults: string;
  };
  readonly sets: readonly { readonly set: readonly string[]; readonly recoveries: readonly number[] }[];
}

const cli = fileURLToPath(new URL('../../../../dist/cli.js', import.meta.url));
const verdictsOfEachKind = ['held', 'held', 'held', 'held', 'violated'] as const;

/** Writes `NAME.export.sh` and `NAME.rig.sh` of each. */
export function drawInto(folder: string, kinds: readonly string[], print: (line: string) => void): void {
  for (const [first, kind] of faultKinds.entries()) {
    if (!kinds.includes(kind)) continue;
    let number = first;
    for (const verdict of verdictsOfEachKind) {
      let prediction: string | undefined;
      while (prediction === undefined) {
        number += faultKinds.length;
        prediction = inProject(generateProject(number), (project, run) =>
          draw(project, verdict, run, folder),
        );
      }
      print(prediction);
    }
  }
}

type Run = (...args: string[]) => string;

function inProject<T>(project: GeneratedProject, use: (project: GeneratedProject, run: Run) => T): T {
  const cwd = mkdtempSync(join(tmpdir(), 'swarmlab-search-'));
  for (const [name, text] of Object.entries(project.files)) writeFileSync(join(cwd, name), text);
  try {
    return use(
      project,
      (...args) => spawnSync(process.execPath, [cli, ...args], { cwd, encoding: 'utf8' }).stdout,
    );
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

/** @returns the prediction, or nothing if the rule leaves the project out */
function draw(project: GeneratedProject, verdict: string, run: Run, folder: string): string | undefined {
  const { name, fault, condition, margin, managers } = project;
  const search = (property: string, ...more: string[]): Answer =>
    JSON.parse(
      run(
        ...[
          'tolerance',
          'app.yml',
          '--json',
          '--up-to',
          '1',
          '--fault',
          fault,
          '--property',
          property,
          ...more,
        ],
        ...(managers === 1 ? ['--spare', 'manager1'] : []),
      ),
    ).properties[0];
  const { tolerates, slowestRecovery: slowest, sets } = search(`${condition} within 5m`, '--seeds', '1..20');
  const outages = sets
    .filter(({ set }) => set.join() === slowest?.set.join())
    .flatMap(({ recoveries }) => recoveries.flatMap((time) => (time > 0 ? time / second : [])));
  if (tolerates !== 1 || slowest === undefined || outages.length === 0) return undefined;
  const [shortest, longest] = [Math.min(...outages), Math.max(...outages)];
  const limit = verdict === 'held' ? Math.ceil(longest) + margin : Math.floor(shortest) - margin;
  const property = `${condition} within ${limit}s`;
  if (limit < 2 || search(property).tolerates !== (verdict === 'held' ? 1 : 0)) return undefined;
  const file = join(folder, `${name}.export.sh`);
  run(
    'run',
    'app.yml',
    '--seed',
    slowest.seed,
    '--faults',
    slowest.faults,
    '--property',
    property,
    '--export',
    file,
  );
  const prediction = `${name}: ${property}: ${verdict}, outages from ${shortest.toFixed(1)} to ${longest.toFixed(1)} s`;
  writeFileSync(join(folder, `${name}.rig.sh`), rigScript(project, prediction));
  return prediction;
}

/** The script for rig/run: it forms the swarm and runs the exported test. */
function rigScript({ name, managers, workers }: GeneratedProject, prediction: string): string {
  return [
    `echo 'search ${prediction}'`,
    `lab cluster --managers ${managers} --workers ${workers}`,
    ...Object.entries(images).map(
      ([image, { start, stop }]) => `lab image ${image}:1 --listens-after ${start}s --stop ${stop}s`,
    ),
    `echo "engine $(docker version -f '{{.Server.Version}}'), load before: $(cat /proc/loadavg)"`,
    `bash /lab/${name}.export.sh /rig/swarm.bash --yes`,
    'echo "exit code: $?, load after: $(cat /proc/loadavg)"',
    "grep -h -i -e 'bulk sync.*timed out' -e 'error creating vxlan' /tmp/nodes/*/log",
    '',
  ].join('\n');
}
