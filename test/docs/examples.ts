// Runs the code blocks of a page, as docs/dev/site.md describes.

import { readFileSync } from 'node:fs';
import { apiFolder, pagePaths } from '../../site/contents.ts';
import { type CodeBlock, codeBlocks, exchanges, isScript, isSwarmSession } from '../../site/markdown.ts';
import { loadScenarios } from '../../src/tools/io/load-scenario.ts';
import { runScenario } from '../../src/tools/run/scenario.ts';
import { Project } from './project.ts';
import { refreshed } from './shown-output.ts';

interface PageRun {
  readonly path: string;
  readonly project: Project;
  /** The output of the session's commands that have not been shown yet. */
  readonly outputs: string[];
}

const generated = ['docs/reference/cli.md', 'docs/reference/commands.md', apiFolder];

/** The pages for users that are written by hand, and the tour of the core. */
export const examplePages = pagePaths().filter(
  (path) =>
    /^(?:README\.md|docs\/dev\/core\.md|docs\/(?:getting-started|guides|reference|concepts)\/)/.test(path) &&
    !generated.some((start) => path.startsWith(start)),
);

/**
 * Returns the page with the current output of its commands.
 * @throws Error for an example that fails, or that is neither run nor marked as a fragment
 */
export async function withCurrentOutput(path: string, page: string): Promise<string> {
  const project = new Project();
  try {
    const blocks = codeBlocks(page);
    const outputs = await sessionOutputs(project, blocks);
    let changed = '';
    let at = 0;
    for (const [i, block] of blocks.entries()) {
      const line = page.slice(0, block.codeStart).split('\n').length - 1;
      const code = await currentCode({ path, project, outputs }, block, blocks.slice(i + 1)).catch(
        (error: unknown) => {
          throw new Error(`${path}:${line}: ${error instanceof Error ? error.message : error}`);
        },
      );
      changed += page.slice(at, block.codeStart) + code;
      at = block.codeStart + block.code.length;
    }
    return changed + page.slice(at);
  } finally {
    project.remove();
  }
}

/** The output of each command of the page's session in a swarm. */
async function sessionOutputs(project: Project, blocks: readonly CodeBlock[]): Promise<string[]> {
  const commands = blocks.filter(isSwarmSession).flatMap(exchanges);
  if (commands.length === 0) return [];
  const { output } = await project.simulate(
    commands.map(({ command }) => `${command}\nprintf '\\001\\n'\n`).join(''),
  );
  // A shell names no file and line for a command that was typed.
  return output.replace(/ \(example\.sh: line \d+\)/g, '').split('\u0001\n');
}

/** Runs a block, and returns what its code should be. */
async function currentCode(
  { path, project, outputs }: PageRun,
  block: CodeBlock,
  later: readonly CodeBlock[],
): Promise<string> {
  const { language, marks, code } = block;
  const [file, source, tester] = ['file', 'source', 'test'].map((name) => marks.get(name));
  if (file !== undefined) project.write(file, code);
  if (marks.has('fragment')) return code;
  if (tester !== undefined) {
    if (!readFileSync(tester, 'utf8').includes(path)) throw new Error(`${tester} does not read this page`);
    return code;
  }
  if (source !== undefined) return readFileSync(source, 'utf8');
  if (isSwarmSession(block)) return transcript(block, () => outputs.shift() ?? '');
  if (language === 'console')
    return transcript(block, (command) => outputOf(project, command, marks.has('fails')));
  if (file !== undefined) {
    const isUsed =
      file === 'swarmlab.yml' ||
      later.some((each) => !each.marks.has('fragment') && each.code.includes(file));
    if (!isUsed) throw new Error(`no later example uses ${file}`);
  } else if (isScript(block)) {
    const { exitCode, output } = await project.simulate(`set -e\n${code}`);
    if (exitCode !== 0) throw new Error(`the script exits with ${exitCode}:\n${output}`);
  } else if (language === 'ts' && code.includes('export default')) {
    runScenarios(project.write(`scenario${later.length}.ts`, code));
  } else {
    throw new Error('nothing runs this block: give it a mark, such as `file=NAME` or `fragment`');
  }
  return code;
}

function transcript(block: CodeBlock, run: (command: string) => string): string {
  const typed = exchanges(block);
  if (typed.length === 0) throw new Error('the block has no command: start one with `$ `');
  // Table rows end in spaces, which editors strip.
  return typed
    .map(({ command, output }) => `$ ${command}\n${refreshed(output, run(command).replace(/ +$/gm, ''))}`)
    .join('');
}

function outputOf(project: Project, command: string, fails: boolean): string {
  const { exitCode, output } = project.run(command);
  if (exitCode !== (fails ? 1 : 0)) throw new Error(`\`${command}\` exits with ${exitCode}:\n${output}`);
  return output;
}

function runScenarios(file: string): void {
  for (const scenario of loadScenarios(file)) {
    for (const seed of ['1', '2', '3']) {
      const { failure } = runScenario(scenario, { seed });
      if (failure !== undefined) throw new Error(`the scenario fails with seed ${seed}: ${failure}`);
    }
  }
}
