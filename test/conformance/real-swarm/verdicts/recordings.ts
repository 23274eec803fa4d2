// Reads what the exported tests printed on the rig, and compares it with today's simulator.

import { readdirSync, readFileSync } from 'node:fs';
import { parseSchedule, scheduleText } from '../../../../src/lab/session/faults/schedule.ts';
import { second } from '../../../../src/simulation/model/duration.ts';
import { exportGenerated, generateTest } from './draw.ts';

export interface Result {
  readonly verdict: string;
  /** In seconds. Absent if the outage had not ended. */
  readonly outage?: number;
}

interface Recording {
  /** Such as `zone-41.2`. */
  readonly name: string;
  readonly real: Result;
  /** The machines that each fault hit. */
  readonly targets: readonly (readonly string[])[];
}

const here = new URL('./', import.meta.url);
const seeds = Array.from({ length: 20 }, (_, i) => String(i + 1));

/** Only their verdicts are compared. */
const slowRecordings: ReadonlyMap<string, string> = new Map([
  ['sequence-3.1', 'an engine took 10 s to restart, at a load average of 20'],
]);

export const verdictNames = readdirSync(here).flatMap((file) => /^(.*\.\d+)\.txt$/.exec(file)?.[1] ?? []);

/** What an exported test has printed about its first property. */
export function realResultIn(text: string): Result {
  const line = /^ {2}this swarm: +(.*)/m.exec(text)?.[1] ?? 'not tested';
  const outage = /outage ([\d.]+) s/.exec(line)?.[1];
  return { verdict: line.replace(/,.*/, ''), ...(outage !== undefined && { outage: Number(outage) }) };
}

function read(name: string): Recording {
  const text = readFileSync(new URL(`${name}.txt`, here), 'utf8');
  const targets = Array.from(text.matchAll(/ s {2}target: (.*?) \(/g), ([, hosts = '']) => hosts.split(' '));
  return { name, real: realResultIn(text), targets };
}

/** The suite `verdicts`. README.md says when a recording agrees. */
export async function runVerdicts(print: (line: string) => void, names: readonly string[]): Promise<boolean> {
  let failed = 0;
  for (const recording of names.map(read)) {
    if (await someSeedGives(recording)) continue;
    failed += 1;
    const { name, real } = recording;
    print(
      `verdicts: none of ${seeds.length} seeds is like ${name}: ${real.verdict}, outage ${real.outage} s`,
    );
  }
  print(`verdicts: ${names.length - failed} passed, ${failed} failed`);
  return failed === 0 && names.length > 0;
}

async function someSeedGives({ name, real, targets }: Recording): Promise<boolean> {
  const test = generateTest(Number(/\d+/.exec(name)?.[0]));
  const planned = parseSchedule(name, test.faults).faults;
  const faults = scheduleText({
    faults: planned.map((fault, i) => ({ ...fault, targets: targets[i] ?? [] })),
  });
  // A script says "not tested" if the property held although its faults hit other containers.
  const verdict = real.verdict === 'not tested' ? 'held' : real.verdict;
  const outage = slowRecordings.has(name) ? undefined : real.outage;
  // The simulator stops following an outage at its limit.
  const script = outage === undefined ? test.script : test.script.replace(/within \d+s/, 'within 3m');
  const limit = Number(/within (\d+)s/.exec(test.script)?.[1]);
  for (const seed of seeds) {
    const [ours] = (await exportGenerated({ ...test, script, faults }, seed)).outcome.properties;
    if (outage === undefined) {
      if (ours?.verdict === verdict) return true;
    } else if (ours?.verdict === 'held') {
      const recovery = ours.recovery / second;
      const isClose = Math.abs(recovery - outage) <= Math.max(6, outage / 3);
      if (isClose && (recovery > limit ? 'violated' : 'held') === verdict) return true;
    }
  }
  return false;
}
