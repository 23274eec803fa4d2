// Converts the services of a real swarm to specs that can be created again, with names instead of IDs.

import { serviceSpec } from '../../../simulation/engine/api/service.ts';
import type * as api from '../../../simulation/engine/api.ts';
import { encodeAs } from '../../../simulation/engine/encoding/json.ts';
import { isRecord } from '../../../simulation/model/is-record.ts';
import { listOf } from '../../base/wording.ts';
import type { ApiObject, SwarmContent } from '../cluster.ts';
import { networksOf } from './networks.ts';
import type { InspectOutput } from './read.ts';

/**
 * @param machines the simulated machine's name for each node ID
 * @returns undefined if the swarm has no services or networks
 */
export function contentOf(
  { nodes, services, networks: saved }: InspectOutput,
  machines: ReadonlyMap<string, string>,
  notes: string[],
): SwarmContent | undefined {
  const networks = networksOf(saved, services);
  const here = new Set(machines.values());
  const renamed = new Map(
    nodes.flatMap(({ ID, Description: { Hostname = '' } }) => {
      const name = machines.get(ID);
      return name === undefined || here.has(Hostname) ? [] : [[Hostname, name] as const];
    }),
  );
  const constraint = (text: string): string => {
    const [, key, equals, value = ''] =
      /^\s*(node\.id|node\.hostname)\s*(==|!=)\s*(.*?)\s*$/.exec(text) ?? [];
    const name = key === 'node.id' ? machines.get(value) : renamed.get(value);
    return name === undefined || equals === undefined ? text : `node.hostname${equals}${name}`;
  };
  const specs = services
    .map((service) => specOf(service, networks.names, constraint))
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
  const files = [...secrets, ...configs];
  if (files.length > 0) notes.push(`secrets and configs have placeholder content: ${listOf(files, 5)}`);
  if (networks.requests.length + specs.length === 0) return undefined;
  return {
    ...(networks.requests.length > 0 && { networks: networks.requests }),
    ...(secrets.length > 0 && { secrets }),
    ...(configs.length > 0 && { configs }),
    services: specs.map(plain),
  };
}

function unique(names: readonly string[]): readonly string[] {
  return [...new Set(names)].filter((name) => name !== '').sort((a, b) => (a < b ? -1 : 1));
}

/** The docker client fills in defaults when it inspects a job, and the engine would reject them. */
function withoutDefaults({ UpdateConfig: _, RollbackConfig: __, ...spec }: api.ServiceSpec): api.ServiceSpec {
  const { RestartPolicy, ...task } = spec.TaskTemplate;
  const { Condition, ...restart } = RestartPolicy ?? {};
  const explicit = Condition === undefined || Condition === 'any' ? restart : { ...restart, Condition };
  return { ...spec, TaskTemplate: { ...task, RestartPolicy: explicit } };
}

function specOf(
  { Spec }: api.Service,
  networks: ReadonlyMap<string, string>,
  constraint: (text: string) => string,
): api.ServiceSpec {
  const isJob = Boolean(Spec.Mode.ReplicatedJob ?? Spec.Mode.GlobalJob);
  const { Networks: old, ...spec } = isJob ? withoutDefaults(Spec) : Spec;
  const { ContainerSpec, Placement, Networks = old ?? [], ...task } = spec.TaskTemplate;
  return {
    ...spec,
    TaskTemplate: {
      ...task,
      ...(ContainerSpec && { ContainerSpec: containerOf(ContainerSpec) }),
      ...(Placement && { Placement: { ...Placement, Constraints: Placement.Constraints?.map(constraint) } }),
      Networks: Networks.map((each) => ({ ...each, Target: networks.get(each.Target ?? '') ?? each.Target })),
    },
  };
}

/**
 * Clears the IDs of secrets and configs. Clears environment values except templates: they often hold
 * passwords.
 */
function containerOf({ Env, Secrets, Configs, ...container }: api.ContainerSpec): api.ContainerSpec {
  return {
    ...container,
    ...(Env && { Env: Env.map((each) => (each.includes('{{') ? each : each.replace(/=.*$/s, '='))) }),
    ...(Secrets && { Secrets: Secrets.map((each) => ({ ...each, SecretID: '' })) }),
    ...(Configs && { Configs: Configs.map((each) => ({ ...each, ConfigID: '' })) }),
  };
}

function plain(spec: api.ServiceSpec): ApiObject {
  const data: unknown = JSON.parse(encodeAs(serviceSpec, spec));
  return isRecord(data) ? data : {};
}
