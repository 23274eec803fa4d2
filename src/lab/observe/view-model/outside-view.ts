// The view models of the hosts around the swarm: load balancers and the registry.

import { isImageId } from '../../../simulation/agent/local-images.ts';
import { digestOf, isDeclared } from '../../../simulation/agent/registry.ts';
import { registryHost } from '../../../simulation/cluster/shape.ts';
import type { RegistryConfig, SwarmWorld } from '../../../simulation/cluster/types.ts';
import { tryParseImage } from '../../../simulation/model/images/image.ts';
import {
  behaviourOf,
  hasBehaviour,
  imageName,
  repositoryOf,
} from '../../../simulation/model/images/image-behaviour.ts';
import { buildOf, kindOf } from '../../../simulation/model/images/known-images.ts';
import { shortDigest } from './task-view.ts';
import type { BalancerViewModel, RegistryViewModel } from './view-model.ts';

/** @param hosts the hosts to look at */
export function balancerViews(world: SwarmWorld, hosts: readonly string[]): readonly BalancerViewModel[] {
  return hosts.flatMap((name) => {
    const config = world.configOf(name);
    if (config.role !== 'load-balancer') return [];
    const state = world.stateOf(name);
    const checked = state?.role === 'load-balancer' ? state.backends : [];
    const backends = config.backends.map(({ host, port }, i) => ({
      machine: host,
      port,
      isUp: checked[i]?.up === true,
    }));
    return [{ name, port: config.port, isUp: world.isUp(name) && !world.isPaused(name), backends }];
  });
}

function registryConfig(world: SwarmWorld): RegistryConfig | undefined {
  // The registry is the first host, and a world that is being replayed may not have it yet.
  const config = world.hostCount === 0 ? undefined : world.configOf(registryHost);
  return config?.role === 'registry' ? config : undefined;
}

export function registryView(world: SwarmWorld): RegistryViewModel | undefined {
  const config = registryConfig(world);
  if (config === undefined) return undefined;
  const { state, images: scripts } = config;
  const changed = [...scripts.everywhere].flatMap(([name, { content }]) =>
    content === undefined ? [] : [name],
  );
  const images = [...new Set([...state.missing.keys(), ...(state.pushed?.keys() ?? []), ...changed])]
    .filter((name) => !name.includes('@'))
    .map((name) =>
      state.pushed?.has(name) || isDeclared(state, scripts, name)
        ? { name, digest: shortDigest(digestOf(state, name, behaviourOf(scripts, registryHost, name))) }
        : { name },
    );
  const isDown = state.down || !world.isUp(registryHost);
  return isDown || images.length > 0 ? { isDown, images } : undefined;
}

/**
 * Whether an image exists only because the registry has one for every name: it is not well known, built or
 * scripted.
 */
export function isMadeUp(world: SwarmWorld, image: string): boolean {
  const config = registryConfig(world);
  if (config === undefined || tryParseImage(image) === undefined || isImageId(image)) return false;
  const { state, images } = config;
  const name = imageName(image);
  const isKnown = buildOf(image) !== undefined || kindOf(repositoryOf(image)) !== undefined;
  return !(isKnown || state.missing.has(name) || state.pushed?.has(name) || hasBehaviour(images, name));
}
