// The system under test, as `assertScenario`, `plans`, `tolerance` and `startSwarm` all take it.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { list, type Shape, text } from '../../lab/base/validate.ts';
import { type ClusterRequest, checkEngine } from '../../lab/setup/cluster.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import type { StackOptions } from './load/files.ts';

export interface SystemOptions extends StackOptions {
  /** A stack file, a folder or its `swarmlab.yml`. It is deployed first. */
  readonly project?: string | undefined;
  /** The machines, in place of those of the project or the scenario. */
  readonly cluster?: ClusterRequest;
}

/** `clusterShape` checks the content. */
export function anObject(what: string, value: unknown): void {
  if (!isRecord(value)) throw new ScenarioFailure(`${what} must be an object`);
}

export const systemChecks: Shape<SystemOptions> = {
  project: text,
  name: text,
  envFile: list(text),
  swarm: text,
  cluster: anObject,
  engine: checkEngine,
};

/** Only those that are set. */
export function stackOptionsIn({ project, name, envFile, swarm, engine }: StackOptions): StackOptions {
  return {
    ...(project !== undefined && { project }),
    ...(name !== undefined && { name }),
    ...(envFile !== undefined && { envFile }),
    ...(swarm !== undefined && { swarm }),
    ...(engine !== undefined && { engine }),
  };
}

/** @throws ScenarioFailure if an option that only a project uses is given without one */
export function requireProjectFor(what: string, given: StackOptions): void {
  if (given.project !== undefined) return;
  const unused = (['name', 'envFile', 'swarm'] as const).find((key) => given[key] !== undefined);
  if (unused !== undefined)
    throw new ScenarioFailure(`${what}.${unused} needs \`project\`: add one, or remove it`);
}
