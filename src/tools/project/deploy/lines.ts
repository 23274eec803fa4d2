// The commands that prepare and deploy a stack. They are complete, so that a user can replay them.

import { quoted } from '../../../lab/base/shell-words.ts';
import type { PlanLine } from '../../../lab/session/plan/plan.ts';
import type { Settings } from '../load/settings.ts';
import { folder, type OpenStack, sourcesOf } from '../load/stack-file.ts';

/** Directory paths by machine. */
export type Directories = ReadonlyMap<string, readonly string[]>;

type Line = Required<Pick<PlanLine, 'on' | 'type'>>;

export function directoryLines(directories: Directories): readonly Line[] {
  return [...directories]
    .filter(([, paths]) => paths.length > 0)
    .map(([on, paths]) => ({ on, type: `mkdir -p ${paths.map(quoted).join(' ')}` }));
}

/** Puts a stand-in for an image into its registry. */
export function pushLine(image: string): string {
  return `lab image ${quoted(image)}`;
}

/**
 * Writes the files of a stack, and exports its variables.
 * @param previous the stack before it, whose variables it must not see
 * @param variables with the values that a plan may show
 */
export function stackLines(
  stack: OpenStack,
  previous: OpenStack | undefined,
  variables: ReadonlyMap<string, string>,
): readonly string[] {
  const { folder: own = folder, files } = stack;
  const stale = [...(previous?.variables.keys() ?? [])];
  return [
    own === folder ? `cd ${folder}` : `mkdir -p ${quoted(own)}; cd ${quoted(own)}`,
    ...(stale.length === 0 ? [] : [`unset ${stale.join(' ')}`]),
    ...[...variables].map(([name, value]) => `export ${name}=${quoted(value)}`),
    ...files.map((path) =>
      stack.realFiles === undefined
        ? fileLine(path, own)
        : `[ -f ${quoted(path)} ] || { ${fileLine(path, own)}; }`,
    ),
    ...sourcesOf(stack).map(({ text }, i) => fileText(text, i)),
  ];
}

/** Replaces the ingress network, if the settings give it a subnet. */
export function ingressLines({ ingress }: Settings): readonly string[] {
  if (ingress === undefined) return [];
  return [
    'echo y | docker network rm ingress',
    `docker network create --driver overlay --ingress --subnet ${ingress} ingress`,
  ];
}

export function deployLine(stack: OpenStack): string {
  const files = sourcesOf(stack).map((_, i) => `-c ${fileName(i)}`);
  return `docker stack deploy -d ${files.join(' ')} ${quoted(stack.stack)}`;
}

/** The name of a stack file on the simulated manager. */
function fileName(index: number): string {
  return index === 0 ? 'stack.yml' : `stack-${index + 1}.yml`;
}

/** Creates a file that the stack refers to. Its content does not matter. */
function fileLine(path: string, cwd: string): string {
  const at = path.lastIndexOf('/');
  const here = path.slice(0, at);
  const make = here === cwd ? '' : `mkdir -p ${quoted(here)}; `;
  return `${make}echo x > ${quoted(here === cwd ? path.slice(at + 1) : path)}`;
}

/** Writes the stack file. Simulated nodes have other IDs and addresses, so such constraints use `node.hostname`. */
function fileText(text: string, index: number): string {
  const named = text.replace(/\bnode\.i[dp](?=\s*[!=]=(?!\s*[\d.]+\/))/g, 'node.hostname');
  const end = named.includes('EOF') ? 'END_OF_STACK_FILE' : 'EOF';
  return `cat > ${fileName(index)} <<'${end}'\n${named.replace(/\r\n?/g, '\n').replace(/\n*$/, '\n')}${end}`;
}
