// How the machines of a cluster become its swarm, with all that it is to run from its beginning.

import { ScenarioFailure } from '../base/failure.ts';
import { drive } from '../base/fibers.ts';
import { standardEpoch } from '../base/time.ts';
import { assembleSwarm } from '../cluster/bootstrap.ts';
import type { Swarm } from '../cluster/swarm.ts';
import { defaultAddress } from '../docker/address.ts';
import { type Client, createClient, postJson } from '../docker/client.ts';
import { CommandFailure } from '../docker/failure.ts';
import { decode } from '../engine/api/schema.ts';
import { serviceSpec } from '../engine/api/service.ts';
import type * as api from '../engine/api.ts';
import { createEngine } from '../engine/engine.ts';
import type { Fiber } from '../engine/fiber.ts';
import { parseJson } from '../engine/parse.ts';
import { encodeBase64 } from '../model/base64.ts';
import { minute, second } from '../model/duration.ts';
import { ParseFailure } from '../model/failure.ts';
import { tryParseImage } from '../model/image.ts';
import { areAllConverged, Blocking } from '../observe/converged.ts';
import type { ApiObject, ClusterRequest, SwarmContent } from './cluster.ts';

/** What secrets and configs have in them whose content nobody knows. */
const standIn = 'stand-in';
/** Services that never come up are left as they are. */
const patience = 2 * minute;
/** By then managers have noticed that a machine is off. */
const timeToNotice = 30 * second;

/** @throws ScenarioFailure when the engine refuses some of the content */
export function formSwarm(swarm: Swarm, { content, nodes = {} }: ClusterRequest): void {
  assembleSwarm(swarm);
  turnOff(
    swarm,
    Object.keys(nodes).filter((name) => nodes[name]?.off === true),
  );
  if (content === undefined) return;
  const services = (content.services ?? []).map(readSpec);
  letJobsEnd(swarm, services);
  drive(swarm, make(clientOf(swarm), content, services));
  const blocking = new Blocking();
  swarm.runUntil(() => {
    const state = swarm.state();
    return state !== undefined && areAllConverged(swarm.world, state, blocking);
  }, patience);
}

function turnOff(swarm: Swarm, hosts: readonly string[]): void {
  if (hosts.length === 0) return;
  for (const host of hosts) swarm.fault({ kind: 'crash', host });
  const isNoticed = () =>
    swarm
      .state()
      ?.list('node')
      .every(
        ({ description, status }) => status.state === 'down' || !hosts.includes(description?.hostname ?? ''),
      ) ?? false;
  swarm.runUntil(isNoticed, timeToNotice);
}

function readSpec(service: ApiObject, place: number): api.ServiceSpec {
  try {
    return decode(parseJson(JSON.stringify(service)) ?? null, serviceSpec);
  } catch (error) {
    if (!(error instanceof ParseFailure)) throw error;
    throw new ScenarioFailure(`cluster.content.services[${place}] is no spec of a service: ${error.message}`);
  }
}

/** What a job runs comes to an end, unless another service runs the same for ever. */
function letJobsEnd(swarm: Swarm, services: readonly api.ServiceSpec[]): void {
  const isJob = ({ Mode }: api.ServiceSpec) => Boolean(Mode.ReplicatedJob ?? Mode.GlobalJob);
  const imageOf = ({ TaskTemplate }: api.ServiceSpec) => TaskTemplate.ContainerSpec?.Image ?? '';
  const others = new Set(services.filter((each) => !isJob(each)).map(imageOf));
  for (const image of new Set(services.filter(isJob).map(imageOf))) {
    if (tryParseImage(image) === undefined || others.has(image)) continue;
    swarm.scriptImage(image, { run: { kind: 'exit', after: second, code: 0 } });
  }
}

function clientOf(swarm: Swarm): Client {
  const [first = { name: '' }] = swarm.machines;
  const endpoint = createEngine(swarm, first.name, { epoch: () => standardEpoch, lazyEvents: true });
  return createClient({ address: defaultAddress, endpoint, failure: undefined }, undefined);
}

function* make(client: Client, content: SwarmContent, services: readonly api.ServiceSpec[]): Fiber<void> {
  const { networks = [], secrets = [], configs = [] } = content;
  const post = function* (kind: string, body: ApiObject | api.ServiceSpec): Fiber<string> {
    try {
      return (yield* postJson<api.IdResponse>(client, `/${kind}s/create`, body)).ID;
    } catch (error) {
      if (!(error instanceof CommandFailure)) throw error;
      const why = error.message.replace(/^Error response from daemon: /, '');
      throw new ScenarioFailure(`the ${kind} ${String(body.Name)} of the cluster is refused: ${why}`);
    }
  };
  for (const network of networks) yield* post('network', network);
  const [secretIds, configIds] = [new Map<string, string>(), new Map<string, string>()];
  const Data = encodeBase64(standIn);
  for (const Name of secrets) secretIds.set(Name, yield* post('secret', { Name, Data }));
  for (const Name of configs) configIds.set(Name, yield* post('config', { Name, Data }));
  for (const service of services) yield* post('service', withIds(service, secretIds, configIds));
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
