// The scenarios of a release and the examples of its manual, as commands with the exit codes that it documents.
// docs/dev/site.md describes the marks of the code blocks.

import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { type CodeBlock, codeBlocks, exchanges, isScript, isSwarmSession } from '../../site/markdown.ts';

export type Step =
  | { readonly kind: 'file'; readonly name: string; readonly text: string }
  /** A command line for the real bash. */
  | { readonly kind: 'command'; readonly line: string; readonly code: number }
  /** Commands in one simulated swarm. The manual does not say which of them fail. */
  | { readonly kind: 'session'; readonly lines: readonly string[] };

/** The steps share a folder, which has the release's `sim-scenarios`. */
export interface Example {
  readonly name: string;
  readonly steps: readonly Step[];
}

const pageFolders = ['getting-started', 'guides', 'concepts', 'reference'];

/** A much larger case of the README's test. It is only compiled. */
const longTest = 'test/apps/testing/examples/sizes.slow.test.ts';

const compiler =
  'tsc --ignoreConfig --noEmit --strict --target es2023 --module preserve --types node --skipLibCheck';

const command = (line: string, code = 0): Step => ({ kind: 'command', line, code });

/** @param id names the file of a block that has no name */
function stepsOfBlock(block: CodeBlock, id: string): readonly Step[] {
  const { language, marks, code } = block;
  const [name, source] = [marks.get('file'), marks.get('source')];
  const file = (name: string, text = code): Step => ({ kind: 'file', name, text });
  const saved = (name: string, runner: string, text = code) => [
    file(name, text),
    command(`${runner} ${name}`),
  ];
  if (source === longTest) return [file(basename(source))];
  if (source !== undefined) return saved(name ?? basename(source), 'vitest run');
  if (name !== undefined) return [file(name)];
  // A block with `test` needs what only that test provides, such as a browser or a Docker client.
  if (marks.has('fragment') || marks.has('test') || isSwarmSession(block)) return [];
  if (language === 'console')
    return exchanges(block).map((each) => command(each.command, marks.has('fails') ? 1 : 0));
  if (isScript(block)) return saved(`${id}.sh`, 'swarmlab run', `set -e\n${code}`);
  if (language === 'ts' && code.includes('export default')) return saved(`${id}.ts`, 'swarmlab run');
  return [];
}

function stepsOfPage(page: string): readonly Step[] {
  const blocks = codeBlocks(page);
  const steps = blocks.flatMap((block) =>
    stepsOfBlock(block, `line-${page.slice(0, block.start).split('\n').length}`),
  );
  const lines = blocks
    .filter(isSwarmSession)
    .flatMap((block) => exchanges(block).map((each) => each.command));
  const typed = steps.flatMap((step) => (step.kind === 'file' && /\.m?ts$/.test(step.name) ? step.name : []));
  return [
    ...steps,
    ...(lines.length > 0 ? [{ kind: 'session', lines } as const] : []),
    ...(typed.length > 0 ? [command(`${compiler} ${typed.join(' ')}`)] : []),
  ];
}

/** @param release the folder with the files of its commit */
export function examplesOf(release: string): readonly Example[] {
  const filesIn = (folder: string, pattern: RegExp): string[] =>
    readdirSync(join(release, folder))
      .filter((name) => pattern.test(name))
      .map((name) => `${folder}/${name}`);
  // The Chinese README has the same examples as the English one.
  const pages = ['README.md', ...pageFolders.flatMap((folder) => filesIn(`docs/${folder}`, /\.md$/))];
  // The scenarios in `large` take minutes, so they are only compiled.
  const allScenarios = 'sim-scenarios/*.ts sim-scenarios/large/*.ts';
  return [
    ...pages.map((name) => ({ name, steps: stepsOfPage(readFileSync(join(release, name), 'utf8')) })),
    ...filesIn('sim-scenarios', /\.(?:ts|sh)$/).map((name) => ({
      name,
      steps: [command(`swarmlab run ${name} --quiet`)],
    })),
    { name: 'sim-scenarios/types', steps: [command(`${compiler} ${allScenarios}`)] },
  ].filter(({ steps }) => steps.length > 0);
}
