// Creates the external networks, secrets and configs of a stack file.

import { quoted } from '../../../lab/base/shell-words.ts';
import type { SwarmContent } from '../../../lab/setup/cluster.ts';
import { objectName } from '../../../simulation/docker/compose/convert/file-objects.ts';
import { isExternal, isPredefined } from '../../../simulation/docker/compose/convert/namespace.ts';
import { convertNetworks } from '../../../simulation/docker/compose/convert/networks.ts';
import type { OpenStack } from '../load/stack-file.ts';

/** The commands that create the external objects that the swarm does not have yet. */
export function externalsOf(
  { stack, config }: OpenStack,
  existing: SwarmContent = {},
): {
  readonly lines: readonly string[];
  readonly made: readonly string[];
} {
  const networks = convertNetworks(stack, config).external.filter(
    (name) => !isPredefined(name) && !existing.networks?.some((network) => network.Name === name),
  );
  const externals = (['secret', 'config'] as const).flatMap((kind) => {
    const section = kind === 'secret' ? config.secrets : config.configs;
    const keys = [...section].flatMap(([key, object]) => (isExternal(object) ? [key] : []));
    const known = kind === 'secret' ? existing.secrets : existing.configs;
    const names = keys.map((key) => objectName(kind, stack, key, section));
    return names.filter((name) => !known?.includes(name)).map((name) => ({ kind, name }));
  });
  return {
    lines: [
      ...networks.map((name) => `docker network create --driver overlay --attachable ${quoted(name)}`),
      ...externals.map(({ kind, name }) => `echo x | docker ${kind} create ${quoted(name)} -`),
    ],
    made: [
      ...networks.map((name) => `the network ${name}`),
      ...externals.map(({ kind, name }) => `the ${kind} ${name}`),
    ],
  };
}
