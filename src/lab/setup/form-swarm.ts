// Forms a swarm from the machines of a cluster, and creates its initial networks, secrets, configs and
// services. All of that takes a moment, so the timers then get the unrelated phases that they have in a real swarm.

import { assembleSwarm } from '../../simulation/cluster/bootstrap.ts';
import { hasPath } from '../../simulation/cluster/daemon/volumes.ts';
import { engineVersionOf } from '../../simulation/cluster/shape.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { defaultAddress } from '../../simulation/docker/address.ts';
import { type ApiClient, createClient, postJson } from '../../simulation/docker/client.ts';
import { CommandFailure } from '../../simulation/docker/failure.ts';
import { decode } from '../../simulation/engine/api/schema.ts';
import { serviceSpec } from '../../simulation/engine/api/service.ts';
import type * as api from '../../simulation/engine/api.ts';
import { parseJson } from '../../simulation/engine/encoding/parse.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import { minute, second } from '../../simulation/model/duration.ts';
import { encodeBase64 } from '../../simulation/model/encoding/base64.ts';
import { releaseOf } from '../../simulation/model/engine-versions.ts';
import { ParseFailure } from '../../simulation/model/failure.ts';
import { tryParseImage } from '../../simulation/model/images/image.ts';
import { buildOf } from '../../simulation/model/images/known-images.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { Fibers } from '../base/fibers.ts';
import { areAllConverged } from '../observe/converged.ts';
import type { ApiObject, ClusterRequest, SwarmContent } from './cluster.ts';
import { placeTasks } from './place-tasks.ts';
import { serviceProgram } from './program.ts';

/** The content of secrets and configs, whose real content is unknown. */
const placeholder = 'stand-in';
/** How long to wait for the initial services. The run starts even if some have not converged. */
const convergenceTimeout = 2 * minute;
/** How long to wait for the managers to mark a powered-off machine down. */
const detectionTimeout = 30 * second;

/** @throws ScenarioFailure if the engine rejects any of the content */
export function formSwarm(swarm: Swarm, { content, nodes = {} }: ClusterRequest): void {
  assembleSwarm(swarm);
  turnOff(
    swarm,
    Object.keys(nodes).filter((name) => nodes[name]?.off === true),
  );
  if (content !== undefined) deployContent(swarm, content);
  swarm.drawPhases();
}

function deployContent(swarm: Swarm, content: SwarmContent): void {
  const services = (content.services ?? []).map(readSpec);
  scriptStandIns(swarm, services);
  scriptJobImages(swarm, services);
  for (const [name, program] of Object.entries(content.programs ?? {}))
    swarm.setProgram(name, serviceProgram(program));
  createBindSources(swarm, content, services);
  new Fibers(swarm).drive(createContent(swarm, content, services));
  swarm.runUntil(() => {
    const state = swarm.state();
    return state !== undefined && areAllConverged(swarm, state);
  }, convergenceTimeout);
}

function turnOff(swarm: Swarm, hosts: readonly string[]): void {
  if (hosts.length === 0) return;
  for (const host of hosts) swarm.fault({ kind: 'crash', host });
  const isDetected = () =>
    swarm
      .state()
      ?.list('node')
      .every(
        ({ description, status }) => status.state === 'down' || !hosts.includes(description?.hostname ?? ''),
      ) ?? false;
  swarm.runUntil(isDetected, detectionTimeout);
}

/**
 * Creates the sources of bind mounts: `paths` if given, and otherwise the sources of all services on every
 * machine, because a running task proves that they exist. Skips services that should run but had no task.
 */
function createBindSources(
  swarm: Swarm,
  { paths, placement }: SwarmContent,
  services: readonly api.ServiceSpec[],
): void {
  const lacksTasks = ({ Name = '', Mode }: api.ServiceSpec): boolean =>
    Boolean(Mode.Global ?? Mode.Replicated?.Replicas) && placement?.[Name]?.length === 0;
  const sources = services
    .filter((service) => !lacksTasks(service))
    .flatMap(({ TaskTemplate }) => TaskTemplate.ContainerSpec?.Mounts ?? [])
    .flatMap(({ Type, Source = '' }) => (Type === 'bind' ? Source : []));
  for (const { name } of swarm.machines) {
    const memory = swarm.memoryOf(name);
    for (const path of new Set(paths === undefined ? sources : paths[name]))
      if (memory !== undefined && !hasPath(memory, path))
        swarm.postCommand(name, { kind: 'node.make-volume', name: path, options: [], labels: [] });
  }
}

function readSpec(service: ApiObject, index: number): api.ServiceSpec {
  try {
    return decode(parseJson(JSON.stringify(service)) ?? null, serviceSpec);
  } catch (error) {
    if (!(error instanceof ParseFailure)) throw error;
    throw new ScenarioFailure(
      `cluster.content.services[${index}] is not a valid service spec: ${error.message}`,
    );
  }
}

/** The real services have passwords, data and pushed images that an export lacks, so stand-ins take their place. */
function scriptStandIns(swarm: Swarm, services: readonly api.ServiceSpec[]): void {
  for (const image of new Set(services.map(({ TaskTemplate }) => TaskTemplate.ContainerSpec?.Image ?? ''))) {
    const domain = tryParseImage(image)?.domain;
    if (domain === undefined) continue;
    const { requires, refuses } = buildOf(image) ?? {};
    if (domain !== 'docker.io' || (requires ?? refuses) !== undefined) swarm.scriptImage(image, {});
  }
}

/** Makes the images of jobs exit after 1 s, unless a long-running service uses the same image. */
function scriptJobImages(swarm: Swarm, services: readonly api.ServiceSpec[]): void {
  const isJob = ({ Mode }: api.ServiceSpec) => Boolean(Mode.ReplicatedJob ?? Mode.GlobalJob);
  const imageOf = ({ TaskTemplate }: api.ServiceSpec) => TaskTemplate.ContainerSpec?.Image ?? '';
  const longRunningImages = new Set(services.filter((each) => !isJob(each)).map(imageOf));
  for (const image of new Set(services.filter(isJob).map(imageOf))) {
    if (tryParseImage(image) === undefined || longRunningImages.has(image)) continue;
    swarm.scriptImage(image, { run: { kind: 'exit', after: second, code: 0 } });
  }
}

function clientOf(swarm: Swarm): ApiClient {
  const [first = { name: '' }] = swarm.machines;
  const endpoint = createEngine(swarm, first.name);
  return createClient(
    { address: defaultAddress, endpoint, failure: undefined },
    undefined,
    releaseOf(engineVersionOf(swarm, first.name)),
  );
}

function* createContent(
  swarm: Swarm,
  content: SwarmContent,
  services: readonly api.ServiceSpec[],
): Fiber<void> {
  const client = clientOf(swarm);
  const { networks = [], secrets = [], configs = [] } = content;
  const post = function* (kind: string, body: ApiObject | api.ServiceSpec): Fiber<string> {
    try {
      return (yield* postJson<api.IdResponse>(client, `/${kind}s/create`, body)).ID;
    } catch (error) {
      if (!(error instanceof CommandFailure)) throw error;
      const why = error.message.replace(/^Error response from daemon: /, '');
      throw new ScenarioFailure(`the ${kind} ${String(body.Name)} of the cluster was rejected: ${why}`);
    }
  };
  for (const network of networks) yield* post('network', network);
  const [secretIds, configIds] = [new Map<string, string>(), new Map<string, string>()];
  const Data = encodeBase64(placeholder);
  for (const Name of secrets) secretIds.set(Name, yield* post('secret', { Name, Data }));
  for (const Name of configs) configIds.set(Name, yield* post('config', { Name, Data }));
  const hostsOf = ({ Name = '', Mode }: api.ServiceSpec) =>
    (Mode.Replicated && content.placement?.[Name]) || [];
  const placed = services.filter((service) => hostsOf(service).length > 0);
  const create = (service: api.ServiceSpec) => post('service', withIds(service, secretIds, configIds));
  for (const service of placed) yield* create({ ...service, Mode: { Replicated: { Replicas: 0 } } });
  yield* placeTasks(swarm, client, new Map(placed.map((service) => [service, hostsOf(service)])));
  for (const service of services) if (!placed.includes(service)) yield* create(service);
}

function withIds(
  service: api.ServiceSpec,
  secretIds: ReadonlyMap<string, string>,
  configIds: ReadonlyMap<string, string>,
): api.ServiceSpec {
  const { ContainerSpec: container, ...task } = service.TaskTemplate;
  if (container === undefined) return service;
  const Secrets = container.Secrets?.map((each) => ({
    ...each,
    SecretID: secretIds.get(each.SecretName) ?? '',
  }));
  const Configs = container.Configs?.map((each) => ({
    ...each,
    ConfigID: configIds.get(each.ConfigName) ?? '',
  }));
  return { ...service, TaskTemplate: { ...task, ContainerSpec: { ...container, Secrets, Configs } } };
}
