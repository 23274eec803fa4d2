// What somebody types until a stack is deployed: with these lines alone everybody can do the same.

import { quoted } from '../base/shell-words.ts';
import { stringAt } from '../docker/compose/read.ts';
import type { PlanLine } from '../session/plan/plan.ts';
import type { Stage } from './cluster/cluster.ts';
import type { ImageNature } from './images.ts';
import { fileName, folder, type OpenStack } from './stack-file.ts';

/** Paths by the machine that has them. */
export type Directories = ReadonlyMap<string, readonly string[]>;

type Line = Pick<PlanLine, 'on' | 'type'>;

export function setUpLines(
  stack: OpenStack,
  stage: Stage,
  directories: Directories,
  natureOf: (image: string) => ImageNature,
): readonly Line[] {
  const images = new Set([...stack.config.services.values()].map((service) => stringAt(service, 'image')));
  const made = [...directories].filter(([, paths]) => paths.length > 0);
  return [
    ...[...images].map((image) => ({ type: imageLine(image, natureOf(image)) })),
    ...made.map(([on, paths]) => ({ on, type: `mkdir -p ${paths.map(quoted).join(' ')}` })),
    ...stage.lines.map((type) => ({ type })),
    { type: `cd ${folder}` },
    ...[...stack.variables].map(([name, value]) => ({
      type: `export ${name}=${quoted(value)}`,
    })),
    ...stack.files.map((path) => ({ type: fileLine(path) })),
    { type: fileText(stack) },
  ];
}

export function deployLine({ stack }: OpenStack): string {
  return `docker stack deploy -d -c ${fileName} ${quoted(stack)}`;
}

/** @param more flags */
export function imageLine(image: string, { answersAfter, stopsIn }: ImageNature, more = ''): string {
  return `lab image ${quoted(image)} --listens-after ${answersAfter} --stop ${stopsIn}${more}`;
}

/** What is in it does not matter. */
function fileLine(path: string): string {
  const at = path.lastIndexOf('/');
  const here = path.slice(0, at);
  const make = here === folder ? '' : `mkdir -p ${quoted(here)}; `;
  return `${make}echo x > ${quoted(here === folder ? path.slice(at + 1) : path)}`;
}

/** Machines have IDs of their own here: one that the file names by its ID has that as its name. */
function fileText({ text }: OpenStack): string {
  const named = text.replace(/\bnode\.id(?=\s*[!=]=)/g, 'node.hostname');
  const end = named.includes('EOF') ? 'END_OF_STACK_FILE' : 'EOF';
  return `cat > ${fileName} <<'${end}'\n${named.replace(/\r\n?/g, '\n').replace(/\n*$/, '\n')}${end}`;
}
