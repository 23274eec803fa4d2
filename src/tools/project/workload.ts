// A stack file or a real swarm as a workload: it deploys the services as the stack check does.

import type { ClusterRequest } from '../../lab/setup/cluster.ts';
import type { Workload } from '../run/workload.ts';
import { generateSetup, setupInSwarm } from './cluster/cluster.ts';
import { deploy } from './deploy/deploy.ts';
import { importSwarm } from './deploy/running-services.ts';
import type { SettledSwarm } from './deploy/settle.ts';
import type { StackOptions } from './load/files.ts';
import { withRepository } from './load/repository.ts';
import { readSettings } from './load/settings.ts';
import { openStack, type StackFile } from './load/stack-file.ts';
import { userProperties } from './properties.ts';
import { isLongRunning } from './services/services.ts';

/** Plain data, which a job can carry. */
export type StackSpec = {
  /** The flags with which it was read. */
  readonly options: StackOptions;
  /** The text and the path of `swarmlab.yml`. */
  readonly settings: readonly [text: string, path: string];
} & (
  | { readonly file: StackText; readonly cluster?: ClusterRequest }
  | { readonly file?: undefined; readonly cluster: ClusterRequest }
);

interface StackText extends Omit<StackFile, 'env'> {
  readonly path: string;
  /** Only the variables that the file uses. */
  readonly env: readonly (readonly [name: string, value: string])[];
}

/** A campaign has thousands of seeds, and returns to few. */
const maxKept = 32;

/** Deploys once for each seed. Every run starts in a copy of that world. */
export class Deployments {
  readonly #spec: StackSpec;
  readonly #bySeed = new Map<string, Promise<SettledSwarm>>();

  constructor(spec: StackSpec) {
    this.#spec = spec;
  }

  /**
   * The workload throws a ScenarioFailure if docker rejects the stack, or a property names an unknown service.
   * @param given properties in addition to those of `swarmlab.yml`. They name services as the stack file does.
   */
  workload(given: readonly string[]): Workload {
    const lines = [...new Set([...readSettings(...this.#spec.settings).properties, ...given])];
    return {
      setup: { cluster: { managers: 1 }, fresh: true },
      start: (session) => ({
        location: () => undefined,
        run: async () => {
          const deployed = await this.#deploy(session.beginning.seed);
          session.copy(deployed.session);
          for (const property of userProperties(lines, deployed.services)) session.properties.add(property);
          return undefined;
        },
      }),
    };
  }

  /** The names of the services that are meant to keep running. */
  async longRunning(seed: string): Promise<readonly string[]> {
    return (await this.#deploy(seed)).services.filter(isLongRunning).map(({ name }) => name);
  }

  #deploy(seed: string): Promise<SettledSwarm> {
    const deployed = this.#bySeed.get(seed) ?? deploySpec(this.#spec, seed);
    this.#bySeed.set(seed, deployed);
    for (const old of [...this.#bySeed.keys()].slice(0, -maxKept)) this.#bySeed.delete(old);
    return deployed;
  }
}

async function deploySpec(spec: StackSpec, seed: string): Promise<SettledSwarm> {
  const saved = readSettings(...spec.settings);
  if (spec.file === undefined) return await importSwarm(spec.cluster, seed, saved, []);
  const stack = openStack({ ...spec.file, env: new Map(spec.file.env) });
  const settings = withRepository(saved, stack);
  const setup =
    spec.cluster === undefined ? generateSetup(stack, settings) : setupInSwarm(stack, spec.cluster);
  return await deploy(stack, setup, seed, settings);
}
