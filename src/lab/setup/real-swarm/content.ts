// Converts the `docker inspect` output of a real swarm to the initial content of a simulated swarm: networks,
// secrets, configs, service specs and task placement. IDs are replaced by names, so that the objects can be
// created again, and most environment values are removed, because they may hold passwords.

import { serviceSpec } from '../../../simulation/engine/api/service.ts';
import type * as api from '../../../simulation/engine/api.ts';
import { encodeAs } from '../../../simulation/engine/encoding/json.ts';
import { isRecord } from '../../../simulation/model/is-record.ts';
import { compare } from '../../../simulation/text/text.ts';
import { groupsOf } from '../../base/groups.ts';
import { hostsIn } from '../../base/host-names.ts';
import { listOf } from '../../base/wording.ts';
import type { ApiObject, SwarmContent } from '../cluster.ts';
import { networksOf } from './networks.ts';
import type { InspectOutput } from './read.ts';

/**
 * @param machines the simulated machine's name for each node ID
 * @param notes receives messages for the user about guessed names and placeholder content
 * @returns undefined if the swarm has no services or networks
 */
export function contentOf(
  { nodes, services, networks: saved, tasks, configs: texts }: InspectOutput,
  machines: ReadonlyMap<string, string>,
  notes: string[],
): SwarmContent | undefined {
  const networks = networksOf(saved, services);
  const machineNames = new Set(machines.values());
  const renamed = new Map(
    nodes.flatMap(({ ID, Description: { Hostname = '' } }) => {
      const name = machines.get(ID);
      return name === undefined || machineNames.has(Hostname) ? [] : [[Hostname, name] as const];
    }),
  );
  // Rewrites `node.id==ID`, or the host name of a renamed node, to `node.hostname==SIMULATED_NAME`.
  const convertConstraint = (text: string): string => {
    const [, key, equals, value = ''] =
      /^\s*(node\.id|node\.hostname)\s*(==|!=)\s*(.*?)\s*$/.exec(text) ?? [];
    const name = key === 'node.id' ? machines.get(value) : renamed.get(value);
    return name === undefined || equals === undefined ? text : `node.hostname${equals}${name}`;
  };
  const serviceHosts = new Set(services.flatMap(({ Spec }) => hostNamesOf(Spec)));
  const specs = services
    .map((service) => specOf(service, networks.names, convertConstraint, serviceHosts))
    .sort((a, b) => ((a.Name ?? '') < (b.Name ?? '') ? -1 : 1));
  const containers = specs.flatMap(({ TaskTemplate }) => TaskTemplate.ContainerSpec ?? []);
  const secrets = unique(
    containers.flatMap(({ Secrets }) => (Secrets ?? []).map(({ SecretName }) => SecretName)),
  );
  const configs = unique(
    containers.flatMap(({ Configs }) => (Configs ?? []).map(({ ConfigName }) => ConfigName)),
  );
  if (networks.guessed.length > 0) {
    notes.push(
      `the names of networks are guessed, ${listOf(networks.guessed, 5)}: \`docker network inspect $(docker network ls -qf scope=swarm) >> FILE\` adds the real ones`,
    );
  }
  const files = [...secrets, ...configs.filter((name) => !texts.has(name))];
  if (files.length > 0) notes.push(`secrets and configs have placeholder content: ${listOf(files, 5)}`);
  if (networks.requests.length + specs.length === 0) return undefined;
  return {
    ...(networks.requests.length > 0 && { networks: networks.requests }),
    ...(secrets.length > 0 && { secrets }),
    ...(configs.length > 0 && { configs }),
    services: specs.map(toApiObject),
    ...(tasks.length > 0 && { placement: placementOf(services, tasks, machines) }),
  };
}

function placementOf(
  services: readonly api.Service[],
  tasks: readonly api.Task[],
  machines: ReadonlyMap<string, string>,
): NonNullable<SwarmContent['placement']> {
  const running = tasks.filter(
    ({ DesiredState, Status }) => DesiredState === 'running' && Status.State === 'running',
  );
  const byService = groupsOf(running, ({ ServiceID }) => ServiceID).map(
    (serviceTasks) => [serviceTasks[0].ServiceID, serviceTasks] as const,
  );
  const tasksOf = new Map(byService);
  return Object.fromEntries(
    services.map(({ ID, Spec }) => [
      Spec.Name ?? '',
      (tasksOf.get(ID) ?? []).flatMap(({ NodeID = '' }) => machines.get(NodeID) ?? []).sort(compare),
    ]),
  );
}

export function hostNamesOf({ Name = '', Networks, TaskTemplate }: api.ServiceSpec): readonly string[] {
  return [Name, ...(TaskTemplate.Networks ?? Networks ?? []).flatMap(({ Aliases }) => Aliases ?? [])];
}

function unique(names: readonly string[]): readonly string[] {
  return [...new Set(names)].filter((name) => name !== '').sort((a, b) => (a < b ? -1 : 1));
}

/**
 * Removes the update, rollback and restart defaults that `docker inspect` adds to a job's spec, because the
 * engine would reject them.
 */
function withoutDefaults({ UpdateConfig: _, RollbackConfig: __, ...spec }: api.ServiceSpec): api.ServiceSpec {
  const { RestartPolicy, ...task } = spec.TaskTemplate;
  const { Condition, ...restart } = RestartPolicy ?? {};
  const explicit = Condition === undefined || Condition === 'any' ? restart : { ...restart, Condition };
  return { ...spec, TaskTemplate: { ...task, RestartPolicy: explicit } };
}

function specOf(
  { Spec }: api.Service,
  networks: ReadonlyMap<string, string>,
  convertConstraint: (text: string) => string,
  serviceHosts: ReadonlySet<string>,
): api.ServiceSpec {
  const isJob = Boolean(Spec.Mode.ReplicatedJob ?? Spec.Mode.GlobalJob);
  const { Networks: old, ...spec } = isJob ? withoutDefaults(Spec) : Spec;
  const { ContainerSpec, Placement, Networks = old ?? [], ...task } = spec.TaskTemplate;
  return {
    ...spec,
    TaskTemplate: {
      ...task,
      ...(ContainerSpec && { ContainerSpec: containerOf(ContainerSpec, serviceHosts) }),
      ...(Placement && {
        Placement: { ...Placement, Constraints: Placement.Constraints?.map(convertConstraint) },
      }),
      Networks: Networks.map((each) => ({ ...each, Target: networks.get(each.Target ?? '') ?? each.Target })),
    },
  };
}

/** Variables that say how a proxy routes, or where a server keeps its data. None of them holds a secret. */
const routingVariable =
  /^(?:TRAEFIK_PROVIDERS_(?:DOCKER|SWARM)(?:_(?:SWARMMODE|\w*REFRESHSECONDS|EXPOSEDBYDEFAULT|NETWORK|CONSTRAINTS|WATCH))?|TRAEFIK_ENTRYPOINTS_\w+|CADDY_INGRESS_NETWORKS|CADDY_DOCKER_MODE|VIRTUAL_(?:HOST|PATH)|PGDATA)$/;

/**
 * Reduces the value of a `NAME=VALUE` variable to the services that it names, because values often hold
 * passwords: `postgres://app:secret@db/shop` becomes `//db`. Templates and routing variables are kept whole.
 */
function withoutSecret(variable: string, serviceHosts: ReadonlySet<string>): string {
  const [name = '', value = ''] = variable.split(/=(.*)/s);
  if (value.includes('{{') || routingVariable.test(name)) return variable;
  const named = hostsIn(value, name).filter((host) => serviceHosts.has(host.replace(/^tasks\./, '')));
  const prefix = name === 'DOCKER_HOST' || name.endsWith('_ENDPOINT') ? 'tcp://' : '//';
  return variable.includes('=') ? `${name}=${[...new Set(named)].map((host) => prefix + host)}` : variable;
}

/** Clears the IDs of secrets and configs, and removes possible passwords from the environment. */
function containerOf(
  { Env, Secrets, Configs, ...container }: api.ContainerSpec,
  serviceHosts: ReadonlySet<string>,
): api.ContainerSpec {
  return {
    ...container,
    ...(Env && { Env: Env.map((each) => withoutSecret(each, serviceHosts)) }),
    ...(Secrets && { Secrets: Secrets.map((each) => ({ ...each, SecretID: '' })) }),
    ...(Configs && { Configs: Configs.map((each) => ({ ...each, ConfigID: '' })) }),
  };
}

function toApiObject(spec: api.ServiceSpec): ApiObject {
  const data: unknown = JSON.parse(encodeAs(serviceSpec, spec));
  return isRecord(data) ? data : {};
}
