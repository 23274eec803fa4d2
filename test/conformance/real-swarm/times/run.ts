// The suite `times`: compares the outages that a series of seeds gives with those of real engines. See ../README.md.

import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parseProperty } from '../../../../src/lab/properties/conditions/parse.ts';
import { fromSchedule } from '../../../../src/lab/session/faults/injector.ts';
import { parseSchedule } from '../../../../src/lab/session/faults/schedule.ts';
import { measuring, readingsOf } from '../../../../src/tools/run/measuring.ts';
import { runTest } from '../../../../src/tools/run/test.ts';
import { filesBeside, readWorkload, workloadOf } from '../../../../src/tools/run/workload-file.ts';
import { type MeasuredRun, summariesOf } from '../../../../src/tools/sweep/measurements.ts';
import { kolmogorovSmirnov, median } from '../../../support/distributions.ts';

const seedCount = 300;
const minP = 0.01;
/** In seconds. */
const maxMedianGap = 0.6;

const here = import.meta.dirname;

export const timeNames = readdirSync(here).flatMap((file) =>
  file.endsWith('.sh') ? basename(file, '.sh') : [],
);

export async function runTimes(print: (line: string) => void, names: readonly string[]): Promise<boolean> {
  let [passed, known] = [0, 0];
  for (const name of names) {
    const [real, ours] = [recordedTimes(name), await simulatedTimes(name)];
    const p = kolmogorovSmirnov(real, ours);
    const spread = optionalSetting(name, 'spread');
    const agrees =
      (p >= minP || spread !== undefined) && Math.abs(median(real) - median(ours)) <= maxMedianGap;
    passed += Number(agrees);
    const difference = agrees || p < minP ? undefined : optionalSetting(name, 'known difference');
    known += Number(difference !== undefined);
    const differs = difference === undefined ? 'DIFFERS' : `DIFFERS (known: ${difference})`;
    const verdict = !agrees ? differs : p < minP ? `agrees only in its median (${spread})` : 'agrees';
    print(
      `times: ${name} ${verdict}: ${real.length} real trials ${summary(real)}, ${ours.length} seeds ${summary(ours)}; p = ${p.toPrecision(2)}`,
    );
  }
  const failed = names.length - passed - known;
  print(`times: ${passed} passed, ${known} known to differ, ${failed} failed`);
  return failed === 0;
}

function summary(times: readonly number[]): string {
  const p90 = times.toSorted((a, b) => a - b)[Math.ceil(0.9 * times.length) - 1];
  return `(median ${median(times).toFixed(1)} s, 90th percentile ${p90?.toFixed(1)} s)`;
}

/** The value of a line `# KEY: VALUE` of a script. */
function optionalSetting(name: string, key: string): string | undefined {
  return new RegExp(`^# ${key}: (.*)$`, 'm').exec(readFileSync(join(here, `${name}.sh`), 'utf8'))?.[1];
}

function setting(name: string, key: string): string {
  const value = optionalSetting(name, key);
  if (value === undefined) throw new Error(`${name}.sh has no line "# ${key}: ..."`);
  return value;
}

/** In seconds. */
function recordedTimes(name: string): number[] {
  const lines = readFileSync(join(here, `${name}.tsv`), 'utf8')
    .trim()
    .split('\n');
  const [header = [], ...rows] = lines.map((line) => line.split('\t'));
  const column = header.indexOf(setting(name, 'column'));
  return rows.map((row) => Number(row[column]) / 1000);
}

/** The longest outage of each seed, as `run --measure` reports it. */
async function simulatedTimes(name: string): Promise<number[]> {
  const file = join(here, `${name}.sh`);
  const script = workloadOf(readWorkload(file, 'script'), filesBeside(file));
  const workload = measuring(script, [parseProperty(setting(name, 'measure'))]);
  const faults = fromSchedule(parseSchedule(file, setting(name, 'faults')));
  const runs: MeasuredRun[] = [];
  for (let number = 1; number <= seedCount; number++) {
    const seed = String(number);
    const { session, failure, error } = await runTest({ workload, seed, faults }, { hasStory: false });
    if ((failure ?? error) !== undefined)
      throw new Error(`${name}.sh fails with seed ${seed}`, { cause: failure ?? error });
    runs.push({ seed, readings: readingsOf(session) });
  }
  return summariesOf(runs).flatMap(({ seeds }) => seeds.map(({ longest }) => longest));
}
