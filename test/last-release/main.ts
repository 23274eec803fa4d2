// `npx tsx test/last-release/main.ts [--old COMMIT] [--new COMMIT] [--example NAME]... [PART...]`: compares the build of
// the checkout with the last release, or two commits with each other. FIRST_SEED moves the sample of workloads, and
// CASES sets its size.

import { execFileSync } from 'node:child_process';
import { existsSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { buildOfCommit } from './build.ts';
import { compareExamples } from './examples.ts';
import { changedExamples, changedVerdicts, lastRelease } from './known-differences.ts';
import { compareVerdicts } from './verdicts.ts';

const parts = [
  { name: 'verdicts', compare: compareVerdicts, known: changedVerdicts },
  { name: 'examples', compare: compareExamples, known: changedExamples },
];

const print = (line: string): void => void process.stdout.write(`${line}\n`);

function buildOf(revision: string): string {
  const args = ['rev-parse', '--verify', '--short=8', `${revision}^{commit}`];
  const cwd = buildOfCommit(execFileSync('git', args, { encoding: 'utf8' }).trim());
  // The examples are compiled with the declarations, which that build leaves out.
  if (!existsSync(join(cwd, 'dist/index.d.ts')))
    execFileSync('node_modules/.bin/tsx', ['bundling/declarations.ts'], { cwd });
  return cwd;
}

const { values, positionals } = parseArgs({
  options: {
    old: { type: 'string' },
    new: { type: 'string' },
    example: { type: 'string', multiple: true, default: [] },
  },
  allowPositionals: true,
});
const names = parts.map(({ name }) => name);
if (!positionals.every((name) => names.includes(name))) throw new Error(`choose from ${names.join(', ')}`);

const builds = {
  old: buildOf(values.old ?? lastRelease),
  next: values.new === undefined ? resolve('.') : buildOf(values.new),
};
print(`old: ${builds.old}\nnew: ${builds.next}`);
for (const { name, compare, known } of parts) {
  if (positionals.length > 0 && !positionals.includes(name)) continue;
  // The files stay, so that a difference can be repeated.
  const folder = resolve('build/last-release', name);
  rmSync(folder, { recursive: true, force: true });
  const { summary, differences } = await compare(builds, folder, values.example);
  print(`\n${name}, in ${folder}:`);
  for (const line of summary) print(`  ${line}`);
  for (const { text, input = '' } of differences) {
    const step = known.find(({ pattern }) => pattern.test(`${text}\n${input}`))?.step;
    print(step === undefined ? `  FAILED ${text}` : `  known: ${text}\n    upgrade step: ${step}`);
    if (step === undefined) process.exitCode = 1;
  }
}
if (process.exitCode === 1)
  print('\nList an intended difference, with its upgrade step, in test/last-release/known-differences.ts.');
