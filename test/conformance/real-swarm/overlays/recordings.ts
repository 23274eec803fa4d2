// The suite `overlays`: runs the scripts that were recorded on Docker Engine 28.5.2, and compares distributions.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runScript } from '../../../support/run-script.ts';
import { compareOutcomes, formatComparison } from '../compare.ts';
import { readLines } from '../observations.ts';

export const overlayNames = ['late', 'late3', 'late5', 'undrain', 'stop', 'cut-off-update'];
const seeds = ['1', '2', '3', '4', '5'];

const read = (file: string): string => readFileSync(new URL(file, import.meta.url), 'utf8');

function observations(output: string): readonly string[] {
  return output.split('\n').flatMap((line) => {
    if (/^(?:rollback_)?(?:completed|paused)$/.test(line)) return `update: ${line}`;
    const delay = /(?:task runs|all run) after (\d+ s)/.exec(line)?.[1];
    if (delay !== undefined) return `tasks run after: ${delay}`;
    const [, stop, time, end] = /^(stop \S+) \| shutdown (\d+) ms \| (\w+)/.exec(line) ?? [];
    if (stop === undefined) return [];
    return [`${stop} | shutdown: ${Math.round(Number(time) / 1000)} s`, `${stop} | old task: ${end}`];
  });
}

export async function runOverlays(print: (line: string) => void, names: readonly string[]): Promise<boolean> {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-overlays-'));
  let failed = 0;
  for (const name of names) {
    const path = join(folder, `${name}.sh`);
    // The lines about the rig's load and the logs of its daemons are left out.
    writeFileSync(path, read(`${name}.bash`).replace(/^(?:mount |.*\/tmp\/nodes|.*loadavg).*$/gm, ''));
    let output = '';
    const append = (text: string): void => {
      output += text;
    };
    for (const seed of seeds) await runScript(path, { seed, out: append, err: append });
    const recorded = readLines(observations(read(`${name}.1.txt`)));
    const differences = compareOutcomes(recorded, readLines(observations(output)), { comparesOdds: true })
      .filter(({ reasons }) => reasons.length > 0)
      .map(formatComparison);
    if (differences.length === 0) continue;
    failed += 1;
    print([`overlays: ${name}`, ...differences].join('\n    '));
  }
  rmSync(folder, { recursive: true });
  print(`overlays: ${names.length - failed} passed, ${failed} failed`);
  return failed === 0 && names.length > 0;
}
