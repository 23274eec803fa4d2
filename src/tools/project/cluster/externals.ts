// Lists the external networks, secrets and configs of stack files, and the commands that create them.

import { quoted } from '../../../lab/base/shell-words.ts';
import type { SwarmContent } from '../../../lab/setup/cluster.ts';
import { objectName } from '../../../simulation/docker/compose/convert/file-objects.ts';
import { isExternal, isPredefined } from '../../../simulation/docker/compose/convert/namespace.ts';
import { convertNetworks } from '../../../simulation/docker/compose/convert/networks.ts';
import { inEnglish, type Message, msg } from '../catalogue/message.ts';
import type { OpenStack } from '../load/stack-file.ts';

export interface SwarmObject {
  readonly kind: 'network' | 'secret' | 'config';
  readonly name: string;
}

/** The objects that a stack creates, and those that must exist before it is deployed. */
export function objectsOf({ stack, config }: OpenStack): {
  readonly own: readonly SwarmObject[];
  readonly external: readonly SwarmObject[];
} {
  const { toCreate, external } = convertNetworks(stack, config);
  const network = (name: string): SwarmObject => ({ kind: 'network', name });
  const files = (areExternal: boolean): readonly SwarmObject[] =>
    (['secret', 'config'] as const).flatMap((kind) => {
      const section = kind === 'secret' ? config.secrets : config.configs;
      return [...section].flatMap(([key, object]) =>
        isExternal(object) === areExternal ? { kind, name: objectName(kind, stack, key, section) } : [],
      );
    });
  return {
    own: [...toCreate.map(({ Name }) => network(Name)), ...files(false)],
    external: [...external.filter((name) => !isPredefined(name)).map(network), ...files(true)],
  };
}

export function objectText({ kind, name }: SwarmObject): string {
  return inEnglish(msg('object', kind, name));
}

/** An object that the first stack needs and the second creates. */
export function neededFrom(user: OpenStack, creator: OpenStack): SwarmObject | undefined {
  const created = user === creator ? [] : objectsOf(creator).own;
  return objectsOf(user).external.find(({ kind, name }) =>
    created.some((object) => object.kind === kind && object.name === name),
  );
}

/** The commands that create the external objects that neither the swarm nor an earlier stack has. */
export function externalsOf(
  stacks: readonly OpenStack[],
  { networks = [], secrets = [], configs = [] }: SwarmContent = {},
): { readonly lines: readonly string[]; readonly made: readonly Message[] } {
  const existing = {
    network: new Set(networks.map(({ Name }) => Name)),
    secret: new Set(secrets),
    config: new Set(configs),
  };
  const missing: SwarmObject[] = [];
  for (const { own, external } of stacks.map(objectsOf)) {
    missing.push(...external.filter(({ kind, name }) => !existing[kind].has(name)));
    for (const { kind, name } of [...own, ...external]) existing[kind].add(name);
  }
  const subnets = new Map(stacks[0]?.subnets);
  const subnetOption = (name: string): string => (subnets.has(name) ? `--subnet ${subnets.get(name)} ` : '');
  // Create networks with a fixed subnet first. Otherwise Docker could assign that subnet to another network.
  const hasSubnet = ({ kind, name }: SwarmObject): number => Number(kind === 'network' && subnets.has(name));
  missing.sort((a, b) => hasSubnet(b) - hasSubnet(a));
  return {
    lines: missing.map(({ kind, name }) =>
      kind === 'network'
        ? `docker network create --driver overlay --attachable ${subnetOption(name)}${quoted(name)}`
        : `echo x | docker ${kind} create ${quoted(name)} -`,
    ),
    made: missing.map(({ kind, name }) => msg('object', kind, name)),
  };
}
