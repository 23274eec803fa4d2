// Detects simplifications that let a simulated container work where a real one may not (docs/reference/caveats.md).

import { type Container, ownerOf } from '../../../simulation/agent/container.ts';
import { backingAt, entriesAt } from '../../../simulation/cluster/daemon/volume-files.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { NodeMemory } from '../../../simulation/cluster/types.ts';
import { tryParseImage } from '../../../simulation/model/images/image.ts';
import { buildOf, isIn } from '../../../simulation/model/images/known-images.ts';
import type { Simplification } from '../../../simulation/model/not-simulated.ts';
import { scriptFolder } from '../../base/script-folder.ts';

export interface Site {
  readonly swarm: Swarm;
  readonly host: string;
  readonly memory: NodeMemory;
  readonly container: Container;
}

type Check = (site: Site) => Simplification | undefined;

/** The checks for a container that has just started. */
export const startChecks: readonly Check[] = [foreignPlatform, remoteLogs, missingSubpath, scriptFolderMount];
/** The checks for a container that has just started, and for every container after a network change. */
export const networkChecks: readonly Check[] = [unreachableShare, movedMachine];

function imageOf({ config }: Container): string {
  return config.image.replace(/@.*/, '');
}

function foreignPlatform({ swarm, host, container }: Site): Simplification | undefined {
  const config = swarm.world.configOf(host);
  if (config.role !== 'node' || (container.behaviour.platforms ?? container.image.platforms) !== undefined)
    return undefined;
  const { os, architecture } = config.description.platform;
  const image = imageOf(container);
  const isOfficial = (): boolean =>
    tryParseImage(image)?.path.startsWith('library/') === true && buildOf(image) !== undefined;
  const isBuiltFor =
    /^(?:x86_64|amd64)$/.test(architecture) || (/^(?:aarch64|arm64)$/.test(architecture) && isOfficial());
  if (os === 'linux' && isBuiltFor) return undefined;
  return {
    id: 'unknown-platforms',
    subject: image,
    what: `${image} runs on ${os}/${architecture}, because its platforms are not known`,
    remedy: 'state them with `lab image IMAGE --platform` or `lab.image(IMAGE, { platforms })`',
  };
}

function remoteLogs({ container: { config } }: Site): Simplification | undefined {
  const { name = '', options = [] } = config.logDriver ?? {};
  const option = (key: string): string => options.find(([own]) => own === `${name}-${key}`)?.[1] ?? '';
  const connectsAtStart =
    (name === 'fluentd' && option('async') !== 'true') ||
    (name === 'splunk' && option('verify-connection') !== 'false') ||
    ((name === 'syslog' || name === 'gelf') && option('address').startsWith('tcp'));
  return connectsAtStart
    ? {
        id: 'remote-log-driver',
        subject: name,
        what: `the log driver ${name} connects to nothing, but a real container fails to start while its log server is down`,
      }
    : undefined;
}

function missingSubpath({ swarm, memory, container }: Site): Simplification | undefined {
  for (const { source, volume } of container.mounts) {
    const subpath = volume?.subpath?.replace(/^\.\/|\/+$/g, '');
    if (!subpath) continue;
    const files = [...entriesAt(swarm.world, memory, source).keys()];
    if (!files.some((path) => `${path}/`.startsWith(`${subpath}/`)))
      return {
        id: 'missing-subpath',
        subject: source,
        what: `a container starts without ${subpath} in the volume ${source}, but a real one needs that subpath to exist`,
        remedy: 'create it first',
      };
  }
  return undefined;
}

/** The assumption under which a bind mount works on several machines. Project reports use the same text. */
export const pathOnEachMachine = {
  id: 'path-on-each-machine',
  text: (service: string, path: string): string => `every machine that runs ${service} has its own ${path}`,
} as const;

/** All simulated machines share the script's folder, but only the real machine that runs the script has it. */
function scriptFolderMount({ swarm, host, container }: Site): Simplification | undefined {
  const mount = container.mounts.find(({ type, source }) => type === 'bind' && isIn(source, scriptFolder));
  if (mount === undefined || host === swarm.machines[0]?.name) return undefined;
  const path = `.${mount.source.slice(scriptFolder.length)}`;
  return {
    id: pathOnEachMachine.id,
    subject: path,
    isIncidental: true,
    what: pathOnEachMachine.text(ownerOf(container), path),
  };
}

export const isolatedFileServer: Simplification = {
  id: 'isolated-file-server',
  isIncidental: true,
  what: 'an isolated machine still reaches its NFS or CIFS server, where real reads and writes would hang',
};

export function mountsShare({ memory, container }: Pick<Site, 'memory' | 'container'>): boolean {
  return container.mounts.some(
    ({ type, source }) => type === 'volume' && backingAt(memory, source).kind === 'share',
  );
}

function unreachableShare(site: Site): Simplification | undefined {
  if (!mountsShare(site)) return undefined;
  const { swarm, host } = site;
  const others = swarm.machines.filter(({ name }) => name !== host);
  const isIsolated = others.length > 0 && others.every(({ name }) => swarm.world.isCut(host, name));
  return isIsolated ? isolatedFileServer : undefined;
}

function movedMachine({ swarm: { world }, host, container }: Site): Simplification | undefined {
  if (world.addresses.current(host) === world.addresses.first(host) || container.networks.length === 0)
    return undefined;
  return {
    id: 'overlay-after-address-change',
    subject: host,
    what: `overlay networks still reach ${host} after its address has changed, but real ones may not`,
    remedy: 'confirm requests to that machine on a real swarm',
  };
}
