// Reads what the exported tests printed on the rig, sums it up, and compares it with today's simulator.

import { readdirSync, readFileSync } from 'node:fs';
import { exportGenerated, generateTest } from './draw.ts';

interface Result {
  readonly verdict: string;
  /** In seconds. Absent if the outage had not ended. */
  readonly outage?: number;
}

interface Recording {
  readonly name: string;
  /** When the recording was made. */
  readonly predicted: Result;
  readonly real: Result;
}

const here = new URL('./', import.meta.url);
const seeds = Array.from({ length: 20 }, (_, i) => String(i + 1));

export const verdictNames = readdirSync(here).flatMap((file) => /^(.*)\.1\.txt$/.exec(file)?.[1] ?? []);

function read(name: string): Recording {
  const text = readFileSync(new URL(`${name}.1.txt`, here), 'utf8');
  const result = (label: string): Result => {
    const line = new RegExp(`^ {2}${label}: +(.*)`, 'm').exec(text)?.[1] ?? 'not tested';
    const outage = /outage ([\d.]+) s/.exec(line)?.[1];
    return { verdict: line.replace(/,.*/, ''), ...(outage !== undefined && { outage: Number(outage) }) };
  };
  return { name, predicted: result('swarmlab'), real: result('this swarm') };
}

/** The figure at first sight, by the rule of README.md. */
export function summary(): readonly string[] {
  const all = verdictNames.map(read);
  const others = all.filter(({ predicted, real }) => predicted.verdict !== real.verdict);
  const falsePasses = others.filter(
    ({ predicted, real }) => predicted.verdict === 'held' && real.verdict === 'violated',
  );
  const errors = all
    .flatMap(({ predicted, real }) =>
      predicted.outage === undefined || real.outage === undefined ? [] : real.outage - predicted.outage,
    )
    .sort((a, b) => a - b);
  const median = (list: readonly number[]): string => {
    const sorted = list.toSorted((a, b) => a - b);
    const middle = (sorted.length - 1) / 2;
    return (((sorted[Math.floor(middle)] ?? 0) + (sorted[Math.ceil(middle)] ?? 0)) / 2).toFixed(1);
  };
  return [
    `${all.length - others.length} of ${all.length} verdicts held; false passes: ${falsePasses.length}`,
    ...others.map(
      ({ name, predicted, real }) => `  ${name}: predicted ${predicted.verdict}, on the rig ${real.verdict}`,
    ),
    `errors of ${errors.length} recovery times, in seconds: ${errors.map((error) => error.toFixed(1)).join(' ')}`,
    `  median ${median(errors)}, and ${median(errors.map(Math.abs))} without the sign`,
  ];
}

/** The suite `verdicts`. A real run is one outcome of several, so it agrees if one of 20 seeds has its verdict. */
export async function runVerdicts(print: (line: string) => void, names: readonly string[]): Promise<boolean> {
  let failed = 0;
  for (const { name, real } of names.map(read)) {
    // A script says "not tested" if the property held although its faults hit other containers.
    const wanted = real.verdict === 'not tested' ? 'held' : real.verdict;
    if (await someSeedGives(name, wanted)) continue;
    failed += 1;
    print(`verdicts: ${name} was ${wanted} on real engines, and is with none of ${seeds.length} seeds`);
  }
  print(`verdicts: ${names.length - failed} passed, ${failed} failed`);
  return failed === 0 && names.length > 0;
}

async function someSeedGives(name: string, verdict: string): Promise<boolean> {
  const test = generateTest(Number(name.split('-')[1]));
  for (const seed of seeds) {
    const { outcome } = await exportGenerated(test, seed);
    if (outcome.properties[0]?.verdict === verdict) return true;
  }
  return false;
}
