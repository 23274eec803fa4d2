// Makes caveats for the dependencies that a service's spec reveals, and for lost data, if a verdict ignores them.
// In a project, each service gets a simulated program that models them. A service that a script or scenario
// deploys has only the dependencies and data that the user has described with `lab program`.
// `subjects.specs` has all services, even removed ones. `subjects.state.described` names those of a project.

import { hostsIn } from '../../lab/base/host-names.ts';
import { literalOf } from '../../lab/base/literal.ts';
import { quoted } from '../../lab/base/shell-words.ts';
import { withNeeds } from '../../lab/observe/addresses.ts';
import { allowedMachinesOf } from '../../lab/observe/allowed-machines.ts';
import { type DataIncident, incidentsOf } from '../../lab/observe/data/incidents.ts';
import { DataObserver, type Writers } from '../../lab/observe/data/observer.ts';
import { lastWriter, serversOnOneDirectory } from '../../lab/observe/data/servers.ts';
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
import { canLoseData } from '../run/data-services.ts';

export function ignoredBy(result: PropertyResult, session: Session): readonly PropertyCaveat[] {
  if (result.operator === 'sometimes') return [];
  const { swarm, subjects } = session;
  const { condition } = result;
  const names = condition && servicesBehind(condition, swarm);
  const specs = subjects.specs.filter(
    ({ name, mode }) =>
      (names?.includes(name) ?? true) && !isJob(mode) && !subjects.state.described.has(name),
  );
  if (condition?.kind === 'keeps its data')
    return specs.flatMap((spec) => dataOfOtherReplicas(spec, session));
  // Skip a property that needs no running container, such as `web.running <= 1`.
  if (boundsOf(result).atLeast === 0 || !condition || !isAboutRequests(condition)) return [];
  return specs.flatMap((spec) => ignoredNeeds(spec, session));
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
  return [{ id: 'ignored-need', subject: name, text, remedy: programRemedy(name, named) }];
}

function hostsInConfigs({ task }: ServiceSpec, swarm: Swarm): readonly string[] {
  return task.container.configs.flatMap(({ id }) =>
    hostsIn(decodeBase64(swarm.state()?.get('config', id)?.spec.data ?? '')),
  );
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

/** The services that have lost data in this run, or may have corrupted it, although no property has failed for it. */
export function lostData(session: Session): readonly PropertyCaveat[] {
  const { swarm, properties } = session;
  const observer = DataObserver.of(swarm.world);
  const failed = properties.results.flatMap(({ text, condition }) =>
    condition?.kind === 'keeps its data' && properties.failures.some(({ property }) => property === text)
      ? condition.service
      : [],
  );
  return incidentsOf(observer)
    .filter(({ access }) => !failed.includes(access.service))
    .flatMap((incident) =>
      incident.kind === 'writers'
        ? serversOnOneDirectory(incident.writers).flatMap((servers) => ignoredServers(servers, observer))
        : ignoredLoss(incident, session),
    );
}

function ignoredLoss({ kind, access }: DataIncident, session: Session): readonly PropertyCaveat[] {
  const { service: name, isEssential } = access;
  const spec = session.subjects.specs.find((each) => each.name === name);
  if ((kind !== 'loss' && kind !== 'gone') || !isEssential || !spec || !canLoseData(spec, session)) return [];
  const text = `${name} has lost its data in this test (${kind === 'loss' ? 'a task started without it' : 'its volume is gone'}), and no property checks that`;
  return [{ id: 'ignored-data', subject: name, text, remedy: propertyRemedy(name) }];
}

/** Reports a conflict that no property checks, and a replaced server that has kept running on a file server. */
function ignoredServers(servers: Writers, observer: DataObserver): readonly PropertyCaveat[] {
  const { service: name, source, machine } = lastWriter(servers);
  const caveat = { id: 'ignored-data', subject: name } as const;
  const risk = `two servers have run at once on the data directory of ${name} in ${source}, which can corrupt it`;
  if (observer.conflictsOf(name).length > 0)
    return [{ ...caveat, text: `${risk}, and no property checks that`, remedy: propertyRemedy(name) }];
  if (servers.every((each) => each.machine === machine)) return [];
  const text = `${risk}: Swarm replaced a task that still ran on another machine. No property counts that`;
  return [
    { ...caveat, text, remedy: `pin ${name} to one machine, or use a program that replicates its data` },
  ];
}

function propertyRemedy(service: string): string {
  return `state the property "${service} keeps its data"`;
}

function programRemedy(service: string, needs: readonly string[]): string {
  const flags = needs.map((value) => `--needs ${quoted(value)}`).join(' ');
  const call = `lab.program(${literalOf(service)}, ${literalOf({ needs })})`;
  return `before it is deployed, add \`lab program ${service} ${flags}\`, or \`${call}\``;
}
