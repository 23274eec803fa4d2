// The world in which `startSwarm` starts: new machines, a saved state, or a deployed project.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import type { Property } from '../../lab/properties/conditions/condition.ts';
import { parseProperty } from '../../lab/properties/conditions/parse.ts';
import { Session } from '../../lab/session/session.ts';
import { type ClusterRequest, withEngine } from '../../lab/setup/cluster.ts';
import type { WorldSetup } from '../../lab/setup/world-setup.ts';
import type { Assumption } from '../../tools/project/assumptions.ts';
import { requireProjectFor, type SystemOptions } from '../../tools/project/system.ts';

export interface StartRequest extends Omit<WorldSetup, 'cluster'> {
  readonly system: SystemOptions;
  /** The members of a cluster that are given as options of their own. */
  readonly machines: Partial<ClusterRequest>;
  readonly state: string | undefined;
  readonly properties: readonly string[];
}

export interface SwarmStart {
  readonly setup: WorldSetup;
  /** A saved session, which takes the place of the setup. */
  readonly state: string | undefined;
  readonly properties: readonly Property[];
  /** The services whose programs the project has described, which a saved session does not say. */
  readonly described?: ReadonlySet<string>;
  readonly guesses: readonly Assumption[];
}

/** @throws ScenarioFailure if two options exclude each other, or the project has a mistake */
export async function swarmStart(request: StartRequest): Promise<SwarmStart> {
  rejectConflicts(request);
  const { seed, fresh, system, machines, state, properties } = request;
  const setup = { seed, fresh, cluster: clusterOf(request) };
  if (system.project === undefined)
    return { setup, state, properties: properties.map((line) => parseProperty(line)), guesses: [] };

  // Only a test with a project loads the code for it.
  const { readStart } = await import('../../tools/project/load/read-project.ts');
  const { chosenSwarm, onSwarm } = await import('../../tools/project/project.ts');
  const { Deployments } = await import('../../tools/project/workload.ts');
  const swarm =
    system.cluster === undefined ? chosenSwarm(machines, setup.cluster) : { cluster: setup.cluster };
  const deployments = new Deployments(onSwarm(readStart(system.project, system), swarm));
  const session = new Session({ ...setup, fresh: true });
  const stated = deployments.copyInto(session, properties, true);
  const { described } = session.subjects.state;
  return {
    setup,
    described,
    state: session.save(),
    properties: stated,
    guesses: deployments.guesses(),
  };
}

function rejectConflicts({ system, machines, state, fresh }: StartRequest): void {
  requireProjectFor('startSwarm', system);
  const [member] = Object.keys(machines);
  if (system.cluster !== undefined && member !== undefined)
    throw new ScenarioFailure(`startSwarm: \`cluster\` is the whole swarm: move \`${member}\` into it`);
  if (state !== undefined && (system.project ?? system.cluster) !== undefined)
    throw new ScenarioFailure('startSwarm: `state` has its own swarm: remove `project` and `cluster`');
  if (fresh && system.project !== undefined)
    throw new ScenarioFailure('startSwarm: a project needs a swarm: remove `fresh`');
}

function clusterOf({ system: { cluster, engine }, machines }: StartRequest): ClusterRequest {
  if (cluster !== undefined) return withEngine(cluster, engine);
  const { managers = 3, workers = 3 } = machines;
  return { ...machines, ...(engine !== undefined && { engine }), managers, workers };
}
