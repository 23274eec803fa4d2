// Makes caveats for the dependencies and the data that a service's spec reveals, but that a verdict ignores.
// In a project, each service gets a simulated program that models them. A service that a script or scenario
// deploys has only the dependencies and data that the user has described with `lab program`.
// `subjects.specs` has all services, even removed ones. `subjects.state.described` names those of a project.

import { hostsIn } from '../../lab/base/host-names.ts';
import { literalOf } from '../../lab/base/literal.ts';
import { quoted } from '../../lab/base/shell-words.ts';
import { withNeeds } from '../../lab/observe/addresses.ts';
import { allowedMachinesOf } from '../../lab/observe/allowed-machines.ts';
import { describedData } from '../../lab/observe/data/mounts.ts';
import { isIn, type Storage, storageOf } from '../../lab/observe/data/storage.ts';
import { servicePrograms } from '../../lab/observe/programs.ts';
import { boundsOf } from '../../lab/properties/bounds.ts';
import { isAboutRequests } from '../../lab/properties/conditions/condition.ts';
import { servicesBehind } from '../../lab/properties/dependencies.ts';
import type { PropertyCaveat, PropertyResult } from '../../lab/properties/result.ts';
import type { Session } from '../../lab/session/session.ts';
import { ownerOf } from '../../simulation/agent/container.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { decodeBase64 } from '../../simulation/model/encoding/base64.ts';
import { isJob } from '../../simulation/model/job.ts';
import type { ServiceSpec } from '../../simulation/model/spec.ts';
import { dependencyFinder } from '../project/services/dependencies.ts';
import { type ImageProfile, profileOf } from '../project/services/images.ts';

export function ignoredBy(result: PropertyResult, session: Session): readonly PropertyCaveat[] {
  const { swarm, subjects, faults } = session;
  const { condition } = result;
  if (result.operator === 'sometimes') return [];
  const names = condition && servicesBehind(condition, swarm);
  const specs = subjects.specs.filter(
    ({ name, mode }) =>
      (names?.includes(name) ?? true) && !isJob(mode) && !subjects.state.described.has(name),
  );
  if (condition?.kind === 'keeps its data')
    return specs.flatMap((spec) => [...unmarkedData(spec, session), ...dataOfOtherReplicas(spec, session)]);
  // Skip a property that needs no running container, such as `web.running <= 1`.
  if (boundsOf(result).atLeast === 0) return [];
  return specs.flatMap((spec) => [
    ...(condition && isAboutRequests(condition) ? ignoredNeeds(spec, session) : []),
    ...(faults.hasInjected ? unwatchedData(spec, session) : []),
  ]);
}

/** Checks the services that have answered a request, which an assertion or a script may have relied on. */
export function needsIgnoredByRequests(session: Session): readonly PropertyCaveat[] {
  const { swarm, subjects } = session;
  const containers = swarm.machines.flatMap(({ name }) => [
    ...(swarm.memoryOf(name)?.daemon.containers.values() ?? []),
  ]);
  const serving = new Set([
    ...subjects.state.requested,
    ...containers.filter(({ served = 0 }) => served > 0).map(ownerOf),
  ]);
  return subjects.specs
    .filter(({ name }) => serving.has(name) && !subjects.state.described.has(name))
    .flatMap((spec) => ignoredNeeds(spec, session));
}

export function dataIgnoredByAssertions(session: Session): readonly PropertyCaveat[] {
  const { specs, state } = session.subjects;
  return specs
    .filter(({ name }) => state.dataChecked.has(name) && !state.described.has(name))
    .flatMap((spec) => unmarkedData(spec, session));
}

function ignoredNeeds(spec: ServiceSpec, { swarm, subjects }: Session): readonly PropertyCaveat[] {
  const { name } = spec;
  if (servicePrograms(swarm.world).get(name)?.needs !== undefined) return [];
  const withNames = (each: ServiceSpec) => ({
    name: each.name,
    key: each.name,
    fullName: each.name,
    spec: each,
  });
  const servers = subjects.specs.filter(({ mode }) => !isJob(mode));
  const hosts = [...(subjects.state.dependsOn.get(name) ?? []), ...hostsInConfigs(spec, swarm)];
  const named = dependencyFinder(servers.map(withNames))(withNames(spec), hosts).map(
    ({ service }) => service,
  );
  const described = withNeeds(swarm, [name]);
  const ignored = named.filter((service) => !described.includes(service));
  if (ignored.length === 0) return [];
  const text = `${name} responds without ${ignored.join(' and ')} here, although its definition names ${ignored.length === 1 ? 'it' : 'them'}`;
  return [{ id: 'ignored-need', subject: name, text, remedy: programRemedy(name, 'needs', named) }];
}

function hostsInConfigs({ task }: ServiceSpec, swarm: Swarm): readonly string[] {
  return task.container.configs.flatMap(({ id }) =>
    hostsIn(decodeBase64(swarm.state()?.get('config', id)?.spec.data ?? '')),
  );
}

/** Finds data that `keeps its data` misses: it writes its test markers only to `local` driver volumes. */
function unmarkedData(spec: ServiceSpec, { swarm }: Session): readonly PropertyCaveat[] {
  const { name, task } = spec;
  const described = describedData(swarm.world, name);
  const isCovered = ({ type, target }: Storage): boolean => {
    if (described.length > 0) return described.some((path) => isIn(path, target));
    const driver = task.container.mounts.find((mount) => mount.target === target)?.driver;
    return type === 'volume' && (driver === '' || driver === 'local');
  };
  const local = dataOf(spec).filter(({ type, scope }) => type === 'bind' || scope === 'local');
  const ignored = local.filter((each) => !isCovered(each)).map(({ target }) => target);
  if (ignored.length === 0) return [];
  const text = `"${name} keeps its data" leaves out what is mounted at ${ignored.join(' and ')}`;
  const remedy = programRemedy(
    name,
    'data',
    local.map(({ target }) => target),
  );
  return [{ id: 'ignored-data', subject: name, text, remedy }];
}

/**
 * Warns that with `lab program --data`, a task counts as having its data wherever any task of its service had
 * it. That needs several replicas. It is not reported if they have `peers`, cannot share a node, cannot move,
 * or have a templated mount such as `data-{{.Task.Slot}}`.
 */
function dataOfOtherReplicas(
  { name, mode, task }: ServiceSpec,
  { swarm }: Session,
): readonly PropertyCaveat[] {
  const { data = [], peers = [] } = servicePrograms(swarm.world).get(name) ?? {};
  if (data.length === 0 || peers.length > 0 || mode.kind !== 'replicated' || mode.replicas < 2) return [];
  if (task.placement.maxReplicas === 1 || allowedMachinesOf(swarm, name).length < 2) return [];
  if (task.container.mounts.some(({ source }) => source.includes('{{'))) return [];
  const text = `"${name} keeps its data" also holds if a task moves, and finds only the data of another replica`;
  return [{ id: 'ignored-data', subject: name, text, remedy: 'allow one replica per node' }];
}

/** Finds data that a new task could lack unnoticed, because it counts as running even without its data. */
function unwatchedData(spec: ServiceSpec, { swarm, properties }: Session): readonly PropertyCaveat[] {
  const { name, mode } = spec;
  if (
    properties.results.some(
      ({ condition, service }) => condition?.kind === 'keeps its data' && service === name,
    )
  )
    return [];
  const data = dataOf(spec);
  const canMove = mode.kind === 'replicated' && allowedMachinesOf(swarm, name).length > 1;
  const isLeftBehind = canMove && data.some(({ scope }) => scope === 'local');
  const endsWithContainer = data.length === 0 && profileOfSpec(spec).needsVolume;
  if (!isLeftBehind && !endsWithContainer) return [];
  const text = `${name} counts as running also if a new task starts without its data`;
  return [{ id: 'ignored-data', subject: name, text, remedy: `state the property "${name} keeps its data"` }];
}

function profileOfSpec({ task }: ServiceSpec): ImageProfile {
  return profileOf(task.container.image.replace(/@.*$/, ''));
}

function dataOf(spec: ServiceSpec): readonly Storage[] {
  return spec.task.container.mounts
    .flatMap(
      (mount) =>
        storageOf(mount, { name: mount.source, isExternal: false }, profileOfSpec(spec), new Map()) ?? [],
    )
    .filter(({ holdsData }) => holdsData);
}

function programRemedy(service: string, option: 'needs' | 'data', values: readonly string[]): string {
  const flags = values.map((value) => `--${option} ${quoted(value)}`).join(' ');
  const call = `lab.program(${literalOf(service)}, ${literalOf({ [option]: values })})`;
  return `before it is deployed, add \`lab program ${service} ${flags}\`, or \`${call}\``;
}
