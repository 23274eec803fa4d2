// The results of the lab's `ls` and `ps` methods: what docker's commands list, fetched with the same API
// requests and returned as plain data.

import { type ApiClient, fetchJson, fetchList } from '../../simulation/docker/client.ts';
import { managerStatus } from '../../simulation/docker/commands/node-ls.ts';
import { tasksOf } from '../../simulation/docker/commands/service-ps.ts';
import { statusText } from '../../simulation/docker/commands/volume-ls.ts';
import { CommandFailure } from '../../simulation/docker/failure.ts';
import { compareText } from '../../simulation/docker/output/format.ts';
import { createNameResolver, shortImage } from '../../simulation/docker/output/tasks.ts';
import { listServices, modeText, replicasText } from '../../simulation/docker/service/list.ts';
import type { Config, Network, Node, Secret, VolumeList } from '../../simulation/engine/api.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import { taskStateNames } from '../../simulation/model/state.ts';
import { availabilities, type NodeView, nodeStates, type TaskView, withJson } from '../observe/views.ts';
import type { VolumeView } from '../setup/cluster-volume.ts';

const modes = ['replicated', 'global', 'replicated job', 'global job'] as const;

/** A service as `docker service ls` shows it (R-O72). */
export interface ServiceView {
  readonly name: string;
  readonly id: string;
  readonly mode: (typeof modes)[number];
  /** `2/3`, `2/3 (max 1 per node)`, or for a job `0/2 (3/5 completed)`. */
  readonly replicas: string;
  readonly image: string;
}

export function* services(client: ApiClient): Fiber<readonly ServiceView[]> {
  const found = yield* listServices(client, new Map(), true);
  return found
    .map((service) => ({
      name: service.Spec.Name ?? '',
      id: service.ID,
      mode: expectOneOf(modes, modeText(service)),
      replicas: replicasText(service),
      image: shortImage(service.Spec.TaskTemplate.ContainerSpec?.Image ?? ''),
    }))
    .sort((a, b) => compareText(a.name, b.name));
}

/** The tasks of a service, old ones included. */
export function* tasks(client: ApiClient, service: string): Fiber<readonly TaskView[]> {
  const { tasks: found } = yield* tasksOf(client, [service]);
  const names = createNameResolver(client, true);
  const views: TaskView[] = [];
  for (const { ID, ServiceID = '', NodeID = '', Slot = 0, Spec, Status, DesiredState = '' } of found) {
    views.push({
      name: `${yield* names.service(ServiceID)}.${Slot || NodeID}`,
      id: ID,
      slot: Number(Slot),
      node: yield* names.node(NodeID),
      image: shortImage(Spec.ContainerSpec?.Image ?? ''),
      desired: expectOneOf(taskStateNames, DesiredState),
      state: expectOneOf(taskStateNames, Status.State),
      message: Status.Message ?? '',
      error: Status.Err ?? '',
    });
  }
  return views;
}

export function* nodes(client: ApiClient): Fiber<readonly NodeView[]> {
  const found = yield* fetchList<Node>(client, '/nodes');
  return found
    .map((node) => ({
      name: node.Description.Hostname ?? node.ID,
      id: node.ID,
      status: expectOneOf(nodeStates, node.Status.State),
      availability: expectOneOf(availabilities, node.Spec.Availability),
      manager: expectOneOf(['', 'Leader', 'Reachable', 'Unreachable'], managerStatus({ node })),
      labels: withJson(new Map(Object.entries(node.Spec.Labels ?? {}))),
    }))
    .sort((a, b) => compareText(a.name, b.name));
}

/** The cluster volumes. */
export function* clusterVolumes(client: ApiClient): Fiber<readonly VolumeView[]> {
  const { Volumes } = yield* fetchJson<VolumeList>(client, '/volumes');
  return (Volumes ?? [])
    .flatMap(({ Name: name, Driver: driver, ClusterVolume: own }) =>
      own === undefined
        ? []
        : [
            {
              name,
              group: own.Spec.Group ?? '',
              driver,
              availability: expectOneOf(availabilities, own.Spec.Availability),
              status: statusText(own),
            },
          ],
    )
    .sort((a, b) => compareText(a.name, b.name));
}

/** The names of the swarm-scoped networks. */
export function* networkNames(client: ApiClient): Fiber<readonly string[]> {
  const found = yield* fetchList<Network>(client, '/networks');
  return found
    .filter(({ Scope }) => Scope === 'swarm')
    .map(({ Name }) => Name)
    .sort(compareText);
}

export function* fileNames(client: ApiClient, kind: 'config' | 'secret'): Fiber<readonly string[]> {
  const found = yield* fetchList<Config | Secret>(client, `/${kind}s`);
  return found.map(({ Spec }) => Spec.Name ?? '').sort(compareText);
}

/** @throws CommandFailure if the engine returned any other value */
function expectOneOf<T extends string>(words: readonly T[], value: string | undefined): T {
  const word = words.find((each) => each === value);
  if (word === undefined)
    throw new CommandFailure(`the engine says ${value}, which is none of ${words.join(', ')}`);
  return word;
}
