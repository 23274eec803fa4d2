// The commands that prepare and deploy a stack. They are complete, so that a user can replay them.

import { quoted } from '../../../lab/base/shell-words.ts';
import type { PlanLine } from '../../../lab/session/plan/plan.ts';
import { stringAt } from '../../../simulation/docker/compose/read.ts';
import type { ClusterSetup } from '../cluster/cluster.ts';
import type { Settings } from '../load/settings.ts';
import { folder, type OpenStack, sourcesOf } from '../load/stack-file.ts';
import { type ImageProfile, profileOf, settingsOfImage } from '../services/images.ts';

/** Directory paths by machine. */
export type Directories = ReadonlyMap<string, readonly string[]>;

type Line = Pick<PlanLine, 'on' | 'type'>;

export function setUpLines(
  stack: OpenStack,
  setup: ClusterSetup,
  directories: Directories,
  settings: Settings,
): readonly Line[] {
  const images = new Set([...stack.config.services.values()].map((service) => stringAt(service, 'image')));
  const made = [...directories].filter(([, paths]) => paths.length > 0);
  return [
    ...[...images].map((image) => ({
      type: imageLine(image, profileOf(image, settingsOfImage(image, settings.images))),
    })),
    ...made.map(([on, paths]) => ({ on, type: `mkdir -p ${paths.map(quoted).join(' ')}` })),
    ...[...ingressLines(settings), ...setup.lines].map((type) => ({ type })),
    { type: `cd ${folder}` },
    ...[...stack.variables].map(([name, value]) => ({
      type: `export ${name}=${quoted(value)}`,
    })),
    ...stack.files.map((path) => ({ type: fileLine(path) })),
    ...sourcesOf(stack).map(({ text }, i) => ({ type: fileText(text, i) })),
  ];
}

function ingressLines({ ingress }: Settings): readonly string[] {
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

/** Long enough that no trial sees the end. */
const forever = '8760h';

/**
 * States how an image behaves. This overrides the commands and health checks of the stack file, which could
 * only fail in a container that lacks the files of the real image.
 */
export function imageLine(
  image: string,
  { respondsAfter, stopsIn, hasHealthCheck, healthCheck }: ImageProfile,
): string {
  // With a HEALTHCHECK of unknown settings, all that is known is that the task starts when the program responds.
  const start =
    hasHealthCheck && healthCheck === undefined
      ? `--start ${respondsAfter} --listens-after 0s`
      : `--listens-after ${respondsAfter}`;
  return `lab image ${quoted(image)} ${start} --stop ${stopsIn} --exit 0 --after ${forever}`;
}

/** How long a bad image runs: long enough to look healthy at first. */
export const badImageLifetime = '4s';

/** An image whose program never responds, and exits soon. */
export function badImageLine(image: string, { stopsIn, hasHealthCheck }: ImageProfile): string {
  const health = hasHealthCheck ? ' --unhealthy' : '';
  return `lab image ${quoted(image)} --listens-after 1h --stop ${stopsIn} --exit 1 --after ${badImageLifetime}${health}`;
}

/** Creates a file that the stack refers to. Its content does not matter. */
function fileLine(path: string): string {
  const at = path.lastIndexOf('/');
  const here = path.slice(0, at);
  const make = here === folder ? '' : `mkdir -p ${quoted(here)}; `;
  return `${make}echo x > ${quoted(here === folder ? path.slice(at + 1) : path)}`;
}

/** Writes the stack file. Simulated nodes have other IDs and addresses, so such constraints use `node.hostname`. */
function fileText(text: string, index: number): string {
  const named = text.replace(/\bnode\.i[dp](?=\s*[!=]=(?!\s*[\d.]+\/))/g, 'node.hostname');
  const end = named.includes('EOF') ? 'END_OF_STACK_FILE' : 'EOF';
  return `cat > ${fileName(index)} <<'${end}'\n${named.replace(/\r\n?/g, '\n').replace(/\n*$/, '\n')}${end}`;
}
