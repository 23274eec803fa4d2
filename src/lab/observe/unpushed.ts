// Finds the images that were built on a machine, and that the registry does not have.

import { findImage } from '../../simulation/agent/local-images.ts';
import { isDeclared, lacksOwnImage, type PushedImage } from '../../simulation/agent/registry.ts';
import { machineNamed } from '../../simulation/cluster/machine-named.ts';
import { registryHost } from '../../simulation/cluster/shape.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { imageName } from '../../simulation/model/images/image-behaviour.ts';

export interface UnpushedImage {
  readonly name: string;
  /** The running machines that have it. */
  readonly machines: readonly [string, ...string[]];
  /** What a push from the first of them would store. */
  readonly content: PushedImage;
}

/** Whether an image belongs in a registry on one of the machines, and was neither pushed nor declared. */
export function isNeverPushed(world: SwarmWorld, image: string): boolean {
  const registry = world.configOf(registryHost);
  if (registry.role !== 'registry' || isDeclared(registry.state, registry.images, image)) return false;
  return lacksOwnImage(
    { isMachine: (name) => machineNamed(world, name) !== undefined },
    registry.state,
    image,
  );
}

export function findUnpushed(world: SwarmWorld, image: string): UnpushedImage | undefined {
  const name = imageName(image);
  const registry = world.configOf(registryHost);
  if (registry.role !== 'registry' || !registry.state.missing.has(name)) return undefined;
  if (registry.state.pushed?.has(name) || isDeclared(registry.state, registry.images, name)) return undefined;
  const [first, ...others] = world.hostNames().flatMap((host) => {
    const memory = world.stateOf(host);
    const local =
      memory?.role === 'node' ? memory.images.get(findImage(memory.images, name) ?? '') : undefined;
    return local?.built === undefined ? [] : { host, local };
  });
  if (first === undefined) return undefined;
  const { digest, references: _, ...origin } = first.local;
  return { name, machines: [first.host, ...others.map(({ host }) => host)], content: { digest, origin } };
}
