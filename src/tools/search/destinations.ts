// Tells whether it matters on which machine the replacement of a lost task lands. The scheduler breaks ties at
// random, so only a run shows the machine. For example, if an image takes 90 s to pull and one of two surviving
// workers has it, the same loss is harmless with one seed and fatal with another.

import { hiddenTraits } from '../../lab/properties/machine-traits.ts';
import { findImage } from '../../simulation/agent/local-images.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { behaviourOf } from '../../simulation/model/images/image-behaviour.ts';

/**
 * For each of these machines, a text that is equal where a new task of the service fares alike.
 * @param losesRegistry whether the registry is down during the loss
 */
export function destinationsOf(
  swarm: Swarm,
  service: string,
  machines: readonly string[],
  losesRegistry: boolean,
): ReadonlyMap<string, string> {
  const spec = swarm.state()?.findByName('service', service)?.spec;
  if (spec === undefined || spec.mode.kind === 'global') return new Map();
  const { image } = spec.task.container;
  const copies = machines.map((machine) => {
    const images = swarm.memoryOf(machine)?.images;
    return images?.get(findImage(images, image) ?? '');
  });
  const isLocalBuild = copies.some((copy) => copy?.references.every((name) => !name.includes('@')));
  const cannotPull = losesRegistry || swarm.isRegistryDown || isLocalBuild;
  return new Map(
    machines.map((machine, i) => {
      const config = swarm.world.configOf(machine);
      // An ordinary pull takes 1 to 3 s. That is timing, which the search only samples.
      const hasScriptedPull =
        config.role === 'node' && behaviourOf(config.images, machine, image).pull !== undefined;
      const lacksImage = copies[i] === undefined && (cannotPull || hasScriptedPull);
      return [machine, JSON.stringify([hiddenTraits(swarm, machine, spec), lacksImage])];
    }),
  );
}
