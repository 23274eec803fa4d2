// The old release runs generated workloads, and saves each as a plan, a script and a session. Both builds must get the
// same verdict from each of these files.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plan, PlanLine } from '../../src/lab/session/plan/plan.ts';
import { caseSeeds } from '../support/tiers.ts';
import { type Builds, type Comparison, swarmlab, writeFiles } from './comparison.ts';
import { generators } from './workloads.ts';

/** The file that `swarmlab run` gets for each saved format. */
const formats = { plan: 'plan.json', script: 'plan.sh', session: 'resume.json' };

const workloadsPerGenerator = 10;

interface Verdict {
  /** Undefined if the file did not run. */
  readonly passed: boolean | undefined;
  /** The exit code, and the verdict of each property. */
  readonly parts: readonly string[];
  readonly err: string;
}

interface Result {
  readonly properties?: readonly { readonly property: string; readonly verdict: string }[];
  readonly passed: boolean;
}

const quietly = ['--quiet', '--keep-going'];

/** Runs a workload, records it as a plan or a script, and returns the text of that file. */
async function record(build: string, folder: string, args: readonly string[], file: string): Promise<string> {
  const { err } = await swarmlab(build, folder, ['run', ...args, ...quietly, '--plan', file]);
  if (!existsSync(join(folder, file))) throw new Error(`${build} did not write ${file} in ${folder}: ${err}`);
  return readFileSync(join(folder, file), 'utf8');
}

const isProperty = ({ type }: PlanLine): boolean => type.startsWith('lab property');

/** Saves a session in the middle of a plan's faults, and writes a plan that loads it and runs the other lines. */
async function saveSession(build: string, folder: string, plan: Plan): Promise<void> {
  const faultsBegin = plan.lines.findLastIndex(isProperty) + 1;
  const middle = Math.ceil((faultsBegin + plan.lines.length) / 2);
  const first = plan.lines.slice(0, middle);
  // The file is on a simulated machine, so the line prints it.
  const save = { ...first.at(-1), type: 'lab save saved && echo "session=$(base64 -w 0 saved)"' };
  writeFiles(folder, {
    'start.json': JSON.stringify({ ...plan, lines: [...first, save], until: undefined }),
  });
  const { out, err } = await swarmlab(build, folder, ['run', 'start.json', '--keep-going']);
  const session = /^session=(.+)$/m.exec(out)?.[1];
  if (session === undefined) throw new Error(`${build} did not save a session in ${folder}: ${err}`);
  // Loading a world ends the properties, so the plan states them again.
  const resume = [{ at: '0s', type: 'lab load-world session.json' }, ...first.filter(isProperty)];
  writeFiles(folder, {
    'session.json': Buffer.from(session, 'base64').toString(),
    [formats.session]: JSON.stringify({ ...plan, lines: [...resume, ...plan.lines.slice(middle)] }),
  });
}

async function verdictOf(build: string, folder: string, file: string): Promise<Verdict> {
  const { code, out, err } = await swarmlab(build, folder, ['run', file, ...quietly, '--json']);
  const line = out.trim().split('\n').at(-1) ?? '';
  if (!line.startsWith('{')) return { passed: undefined, parts: [`exit code ${code}: ${err.trim()}`], err };
  const { passed, properties = [] }: Result = JSON.parse(line);
  const verdicts = properties.map(({ property, verdict }) => `"${property}" ${verdict}`);
  return { passed, parts: [`exit code ${code}`, ...verdicts], err };
}

/** The parts of a verdict that the other one lacks. */
const onlyIn = (one: Verdict, other: Verdict): string =>
  one.parts.filter((part) => !other.parts.includes(part)).join(', ');

export async function compareVerdicts({ old, next }: Builds, root: string): Promise<Comparison> {
  // Seed 1 takes the harmless side of every race.
  const seeds = caseSeeds(workloadsPerGenerator, workloadsPerGenerator).map((seed) => seed + 1);
  const queue = seeds
    .flatMap((seed) => Object.entries(generators).map((entry) => [seed, ...entry] as const))
    .values();
  const rows: { format: string; path: string; plan: string; before: Verdict; after: Verdict }[] = [];

  async function work(): Promise<void> {
    for (const [seed, kind, generate] of queue) {
      const name = `${kind}-${seed}`;
      const folder = join(root, name);
      const { files, args } = await generate(seed);
      writeFiles(folder, files);
      const plan = await record(old, folder, [...args, '--seed', String(seed)], formats.plan);
      await record(old, folder, [formats.plan], formats.script);
      await saveSession(old, folder, JSON.parse(plan));
      for (const [format, file] of Object.entries(formats)) {
        const [before, after] = [await verdictOf(old, folder, file), await verdictOf(next, folder, file)];
        rows.push({ format, path: `${name}/${file}`, plan, before, after });
      }
    }
  }
  await Promise.all([work(), work()]);

  const summary = Object.keys(formats).map((format) => {
    const count = (passed: boolean | undefined): number =>
      rows.filter((row) => row.format === format && row.before.passed === passed).length;
    const line = `${format}s: in the old release ${count(true)} pass, ${count(false)} fail, and ${count(undefined)} do not run`;
    if (count(true) === 0 || count(false) === 0) throw new Error(`the sample lacks a verdict. ${line}`);
    return line;
  });
  const differences = rows
    .filter(
      ({ before, after }) =>
        before.passed !== undefined && onlyIn(before, after) + onlyIn(after, before) !== '',
    )
    .map(({ path, plan, before, after }) => ({
      text: `${path}\n    old: ${onlyIn(before, after)}\n    new: ${onlyIn(after, before)}`,
      input: `${after.err}\n${plan}`,
    }))
    .toSorted((a, b) => a.text.localeCompare(b.text));
  return { summary, differences };
}
