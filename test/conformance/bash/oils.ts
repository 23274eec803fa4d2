// Runs shell tests of the Oils project in swarmlab's bash, and compares their output and status with the records for bash.
//
//   OILS_SPEC=FOLDER tsx test/conformance/bash/oils.ts [--verbose] [NAME...]
//
// FOLDER is `spec` of github.com/oils-for-unix/oils, at 15de8fd77. Without names, the targets are enforced.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { scriptWorkload } from '../../../src/tools/run/script-workload.ts';
import { runAndPrint } from '../../support/run-script.ts';
import { withRealResult } from './disputed.ts';
import { parseSpecFile, type SpecTest } from './spec-file.ts';

const defaultNames =
  `append arith array array-assoc assign brace-expansion builtin-bracket builtin-cd builtin-echo
  builtin-eval-source builtin-getopts builtin-printf builtin-read builtin-trap builtin-trap-err builtin-vars case_
  command-sub dbracket dparen errexit exit-status for-expr glob here-doc if_ loop pipeline quote redirect regex sh-func
  temp-binding var-op-patsub var-op-slice var-op-strip var-op-test var-sub-quote word-eval word-split`.split(
    /\s+/,
  );
const minAgreement = 0.95;
const maxSilent = 20;

const helpers = readFileSync(new URL('helpers.bash', import.meta.url), 'utf8');

interface Result {
  stdout: string;
  stderr: string;
  /** Undefined after an internal error. */
  status?: number;
}

async function run({ code }: SpecTest): Promise<Result> {
  const result: Result = { stdout: '', stderr: '' };
  const text = 'mkdir /tmp/test; cd /tmp/test; unset OLDPWD; bash /lab/test.sh';
  const workload = scriptWorkload(
    { file: 'main.sh', text, cluster: { managers: 1, workers: 0 } },
    (files) => {
      files.write('/lab/helpers.bash', helpers);
      files.write('/lab/test.sh', `. /lab/helpers.bash; ${code}`);
    },
  );
  const printTo = (stream: 'stdout' | 'stderr') => (printed: string) => {
    result[stream] += printed;
  };
  try {
    const options = { seed: '1', out: printTo('stdout'), err: printTo('stderr') };
    const { exitCode } = await runAndPrint({ workload, seed: '1' }, options);
    return { ...result, status: exitCode };
  } catch (error) {
    return { ...result, stderr: `internal error: ${error}` };
  }
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

function verdictOf(test: SpecTest, { stdout, stderr, status }: Result): keyof typeof counts {
  if (status === undefined || stderr.includes('internal error')) return 'internal';
  if (status === test.status && stdout === (test.stdout ?? stdout)) return 'agreed';
  return stderr === '' ? 'silent' : 'withMessage';
}

const { values, positionals } = parseArgs({
  options: { verbose: { type: 'boolean' } },
  allowPositionals: true,
});
const folder = process.env.OILS_SPEC;
if (folder === undefined) throw new Error('set OILS_SPEC to the folder `spec` of oils-for-unix/oils');

const counts = { agreed: 0, silent: 0, withMessage: 0, internal: 0 };
for (const name of positionals.length > 0 ? positionals : defaultNames) {
  for (const recorded of parseSpecFile(readFileSync(join(folder, `${name}.test.sh`), 'utf8'))) {
    const test = withRealResult(name, recorded, helpers);
    const result = await run(test);
    const verdict = verdictOf(test, result);
    counts[verdict] += 1;
    if (verdict === 'agreed') continue;
    print(`${name}: ${test.title}: ${result.stderr.split('\n')[0] || 'differs silently'}`);
    if (!values.verbose) continue;
    print(test.code.trimEnd());
    print(`  expected ${JSON.stringify(test.stdout)} ${test.status}`);
    print(`  found    ${JSON.stringify(result.stdout)} ${result.status}\n`);
  }
}

const { agreed, silent, withMessage, internal } = counts;
const total = agreed + silent + withMessage + internal;
print(
  `${agreed} of ${total} agree; ${silent} differ silently, ${withMessage} with a message, ${internal} with an internal error`,
);
const meetsTargets = agreed >= total * minAgreement && silent <= maxSilent;
if (internal > 0 || (positionals.length === 0 && !meetsTargets)) process.exitCode = 1;
