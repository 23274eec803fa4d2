// Defines a project: a user's stacks and settings, on one swarm. It can be a single stack file, a folder of stacks, or
// the services of an imported swarm.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { type ClusterRequest, withEngine } from '../../lab/setup/cluster.ts';
import { inEnglish } from './catalogue/message.ts';
import { type ClusterSetup, generateSetup, setupInSwarm } from './cluster/cluster.ts';
import type { Size } from './cluster/machines.ts';
import { inSwarm } from './load/existing-swarm.ts';
import type { StackOptions } from './load/files.ts';
import { StackRejection } from './load/rejection.ts';
import { withRepository } from './load/repository.ts';
import type { Acceptance, Settings } from './load/settings.ts';
import type { SkippedStack } from './load/skipped.ts';
import { type OpenStack, openStack, type StackFile } from './load/stack-file.ts';
import { serviceCalled, serviceNamesIn } from './services/names.ts';

/** Plain data, so that it can be sent to another process. */
export interface Project {
  /** The command-line flags with which the project was read. */
  readonly options: StackOptions;
  /** The text and the path of `swarmlab.yml`. */
  readonly settings: readonly [text: string, path: string];
  /** In deployment order. Empty if the project consists of the services that already run in `cluster`. */
  readonly stacks: readonly StackText[];
  /** The stacks of the project's folder that are not in `stacks`. */
  readonly skipped?: readonly SkippedStack[];
  /** The user's real swarm. Default: one that is generated for the stacks. */
  readonly cluster?: ClusterRequest;
  readonly proxyFiles?: Settings['proxyFiles'];
  /** The size of the generated swarm, in place of that in the settings. */
  readonly size?: Partial<Size>;
  /** The working folder, on the first manager, of a scenario that starts from this project. */
  readonly cwd?: string;
}

export interface StackText extends Omit<StackFile, 'env'> {
  /** Only the variables that its files use. */
  readonly env: readonly (readonly [name: string, value: string])[];
}

export function stackFilesOf({ stacks }: Pick<Project, 'stacks'>): readonly StackFile[] {
  return stacks.map((stack) => ({ ...stack, env: new Map(stack.env) }));
}

/** @throws StackRejection if a stack of the project is missing, for a command that needs all of them */
export function requireWhole({ skipped = [] }: Project): void {
  const missing = skipped.find(({ kind }) => kind !== 'unused');
  if (missing !== undefined) throw new StackRejection(missing.place, inEnglish(missing.reason));
}

/** The swarm that a TypeScript test chooses for a project: a whole `cluster`, or the `size` of the generated swarm. */
export type ChosenSwarm = Pick<Project, 'cluster' | 'size'>;

/** @throws ScenarioFailure if the project has a real swarm too */
export function onSwarm(project: Project, { cluster, size }: ChosenSwarm): Project {
  if (project.cluster !== undefined && (cluster ?? size) !== undefined)
    throw new ScenarioFailure(
      '`swarm` has the machines: remove `cluster`, `managers`, `workers` and `nodes`',
    );
  if (cluster === undefined) return { ...project, ...(size && { size }) };
  let swarm = withEngine(cluster, project.options.engine);
  for (const file of stackFilesOf(project)) swarm = inSwarm(file, swarm).cluster;
  return { ...project, cluster: swarm };
}

/** @param machines the members of `cluster` that the user has given. Numbers alone only resize the project's swarm */
export function chosenSwarm(machines: Partial<ClusterRequest>, cluster: ClusterRequest): ChosenSwarm {
  const keys = Object.keys(machines);
  if (keys.length === 0) return {};
  return keys.every((key) => key === 'managers' || key === 'workers') ? { size: machines } : { cluster };
}

/** A project with its files parsed, and its swarm chosen. */
export interface OpenProject<S extends Settings = Settings> {
  readonly stacks: readonly OpenStack[];
  /** The user's settings, plus what the project's Dockerfiles and stack files say about the images. */
  readonly settings: S;
  readonly setup: ClusterSetup;
  /** Whether the swarm is a copy of the user's. */
  readonly isReal: boolean;
}

/** @throws ScenarioFailure if docker rejects a file, or a stack has no services */
export function openProject<S extends Settings>(
  files: readonly StackFile[],
  given: S,
  cluster?: ClusterRequest,
): OpenProject<S> {
  const stacks = files.map(openStack);
  const empty = stacks.find(({ config }) => config.services.size === 0);
  if (empty !== undefined)
    throw new ScenarioFailure(
      `${stacks.length > 1 ? empty.path : 'it'} has no services, so there is nothing to check: name a stack file`,
    );
  const settings = stacks.length === 0 ? given : withServiceNames(withRepository(given, stacks), stacks);
  const setup = cluster === undefined ? generateSetup(stacks, settings) : setupInSwarm(stacks, cluster);
  return { stacks, settings, setup, isReal: cluster !== undefined };
}

/** Normalizes the service names in the settings, which may be keys in a stack file or `STACK_SERVICE` names. */
function withServiceNames<S extends Settings>(settings: S, stacks: readonly OpenStack[]): S {
  const { roles, zeroDowntime, accept } = settings;
  const all = serviceNamesIn(stacks);
  const nameOf = (given: string): string => serviceCalled(given, all)?.name ?? given;
  const renamed = (entry: Acceptance): Acceptance =>
    entry.service === undefined || entry.service === nameOf(entry.service)
      ? entry
      : { ...entry, service: nameOf(entry.service) };
  return {
    ...settings,
    roles: new Map([...roles].map(([name, role]) => [nameOf(name), role])),
    ...(Array.isArray(zeroDowntime) && { zeroDowntime: zeroDowntime.map(nameOf) }),
    accept: accept.map(renamed),
  };
}
