// The examples and scenarios of the old release must end in the new build as they did, after only the renames of
// docs/upgrading.md. Only exit codes are compared.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join, relative } from 'node:path';
import { text } from 'node:stream/consumers';
import { environmentIn, install, writeIn } from '../docs/installation.ts';
import { type Builds, type Comparison, type Difference, timeout } from './comparison.ts';
import { type Example, examplesOf, type Step } from './documented.ts';
import { renames } from './known-differences.ts';

interface Outcome {
  readonly line: string;
  /** How the command has ended, unless that is as documented. */
  readonly problem?: string;
  readonly output: string;
  /** The manual gives no exit code, so the command counts only if it succeeds in the old release. */
  readonly mayFail?: true;
}

/** Node.js exits with 1 after these errors, as a test does that is documented to fail. */
const crash = /\b(?:TypeError|ReferenceError|SyntaxError|internal error)\b.*/;

const codeMark = 'exit code of the command: ';

const renamed = (text: string): string =>
  Object.entries(renames).reduce((result, [old, current]) => result.replaceAll(old, current), text);

async function bash(cwd: string, line: string): Promise<{ readonly code: string; readonly output: string }> {
  const child = spawn('bash', ['-c', `exec 2>&1; ${line}`], {
    cwd,
    env: environmentIn(cwd),
    stdio: ['ignore', 'pipe', 'ignore'],
    timeout,
    killSignal: 'SIGKILL',
  });
  const [[code, signal], output] = await Promise.all([once(child, 'close'), text(child.stdout)]);
  return { code: String(code ?? signal), output };
}

function outcomeOf(line: string, expected: number, code: string, output: string): Outcome {
  if (code !== String(expected)) return { line, output, problem: `exit code ${code}, not ${expected}` };
  const problem = expected === 0 ? undefined : crash.exec(output)?.[0];
  return { line, output, ...(problem !== undefined && { problem }) };
}

async function outcomesOf(step: Step, folder: string, edit: typeof renamed): Promise<readonly Outcome[]> {
  switch (step.kind) {
    case 'file':
      writeIn(folder, step.name, edit(step.text));
      return [];
    case 'command': {
      const { code, output } = await bash(folder, edit(step.line));
      return [outcomeOf(step.line, step.code, code, output)];
    }
    case 'session': {
      writeIn(
        folder,
        'session.sh',
        step.lines.map((line) => `${edit(line)}\necho "${codeMark}$?"\n`).join(''),
      );
      const { output } = await bash(folder, 'swarmlab run session.sh');
      const parts = output.split(new RegExp(`${codeMark}(\\d+)\n`));
      return step.lines.map((line, i) => ({
        ...outcomeOf(line, 0, parts[2 * i + 1] ?? 'none', parts[2 * i] ?? ''),
        mayFail: true,
      }));
    }
  }
}

/** The folder gets only a link, because swarmlab would take the stack files of a copy for those of the example. */
function installScenarios(release: string, folder: string, edit: typeof renamed): void {
  const installed = join(folder, 'node_modules/swarmlab');
  for (const entry of readdirSync(join(release, 'sim-scenarios'), { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name);
    if (entry.isFile()) writeIn(installed, relative(release, path), edit(readFileSync(path, 'utf8')));
  }
  symlinkSync(join(installed, 'sim-scenarios'), join(folder, 'sim-scenarios'), 'junction');
}

/** @param only parts of the names of the examples to run; all run if it is empty */
export async function compareExamples(
  builds: Builds,
  root: string,
  only: readonly string[],
): Promise<Comparison> {
  const examples = examplesOf(builds.old).filter(
    ({ name }) => only.length === 0 || only.some((part) => name.includes(part)),
  );
  if (examples.length === 0) throw new Error(`no page or scenario has ${only.join(' or ')} in its path`);

  async function run({ name, steps }: Example, side: keyof Builds): Promise<readonly Outcome[]> {
    const folder = join(root, side, name.replaceAll('/', '-'));
    const edit = side === 'next' ? renamed : (text: string) => text;
    install(folder, join(builds[side], 'dist/cli.js'));
    // Otherwise tsx would find that of the checkout, in which `swarmlab` stands for the sources.
    writeIn(folder, 'tsconfig.json', '{}');
    installScenarios(builds.old, folder, edit);
    const outcomes: Outcome[] = [];
    for (const step of steps) outcomes.push(...(await outcomesOf(step, folder, edit)));
    return outcomes;
  }

  const queue = examples.values();
  const differences: Difference[] = [];
  let compared = 0;

  async function work(): Promise<void> {
    for (const example of queue) {
      const after = await run(example, 'next');
      // The old release runs only where its result matters.
      const before = after.some(({ problem }) => problem !== undefined) ? await run(example, 'old') : [];
      for (const [i, { line, problem, output, mayFail }] of after.entries()) {
        const hasFailedBefore = before[i]?.problem !== undefined;
        if (hasFailedBefore && mayFail) continue;
        compared += 1;
        if (problem === undefined) continue;
        // Otherwise a fault of this comparison would hide the example.
        const note = hasFailedBefore ? ', and it fails with the old release too' : '';
        const lines = [
          `${example.name}: \`${line}\`: ${problem}${note}`,
          ...output.trimEnd().split('\n').slice(-5),
        ];
        differences.push({ text: lines.join('\n    '), input: output });
      }
    }
  }
  await Promise.all([work(), work()]);

  return {
    summary: [`compared ${compared} commands of ${examples.length} pages and scenarios`],
    differences: differences.toSorted((a, b) => a.text.localeCompare(b.text)),
  };
}
