// Places the tasks of services imported from a real swarm on the machines where they run in that swarm.
//
// The scheduler cannot be told which node to use, so all active nodes are paused, and then activated one at a
// time. For example, `web` has two tasks on worker1 and one on worker2. With only worker1 active, `web` is
// scaled from 0 to 2. With only worker2 active, it is scaled to 3. Finally the nodes are activated again and
// `web` is scaled to the replicas in its spec, so the scheduler places any remaining tasks.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { type ApiClient, fetchJson, fetchList, send } from '../../simulation/docker/client.ts';
import { CommandFailure } from '../../simulation/docker/failure.ts';
import type * as api from '../../simulation/engine/api.ts';
import { type Fiber, sleepUntil } from '../../simulation/engine/fiber.ts';
import { second } from '../../simulation/model/duration.ts';

/** How long to wait for a node's tasks. Scheduling takes about 1 s; a task that does not fit times out. */
const placingTime = 2 * second;
/** Updates are retried, because one is rejected if the managers have changed the object since it was read. */
const maxAttempts = 5;

/** @param hostsByService the machine of each task. The services must already exist, with 0 replicas. */
export function* placeTasks(
  swarm: Swarm,
  client: ApiClient,
  hostsByService: ReadonlyMap<api.ServiceSpec, readonly string[]>,
): Fiber<void> {
  if (hostsByService.size === 0) return;
  const nodes = (yield* fetchList<api.Node>(client, '/nodes')).filter(
    ({ Spec }) => Spec.Availability === 'active',
  );
  const setAvailability = ({ ID }: api.Node, Availability: string) =>
    update(client, `/nodes/${ID}`, { Availability });
  const scale = ({ Name }: api.ServiceSpec, Replicas: unknown) =>
    update(client, `/services/${Name}`, { Mode: { Replicated: { Replicas } } });
  for (const node of nodes) yield* setAvailability(node, 'pause');
  const visited = new Set<string>();
  for (const node of nodes) {
    const host = node.Description.Hostname ?? '';
    const servicesHere = [...hostsByService].filter(([, hosts]) => hosts.includes(host));
    visited.add(host);
    if (servicesHere.length === 0) continue;
    yield* setAvailability(node, 'active');
    for (const [service, hosts] of servicesHere)
      yield* scale(service, hosts.filter((name) => visited.has(name)).length);
    const wanted = servicesHere.flatMap(([, hosts]) => hosts.filter((name) => name === host)).length;
    yield* sleepUntil(
      swarm.world.now + placingTime,
      () => (swarm.state()?.tasksOfNode(node.ID).length ?? 0) >= wanted,
    );
    yield* setAvailability(node, 'pause');
  }
  for (const node of nodes) yield* setAvailability(node, 'active');
  for (const [service, hosts] of hostsByService) {
    const wanted = service.Mode.Replicated?.Replicas ?? 1;
    if (Number(wanted) !== hosts.filter((name) => visited.has(name)).length) yield* scale(service, wanted);
  }
}

function* update(client: ApiClient, path: string, changes: object): Fiber<void> {
  for (let attempt = 1; ; attempt++) {
    const { Spec, Version } = yield* fetchJson<api.Node | api.Service>(client, path);
    try {
      yield* send(client, {
        method: 'POST',
        path: `${path}/update`,
        query: { version: String(Version.Index) },
        body: { ...Spec, ...changes },
      });
      return;
    } catch (error) {
      if (!(error instanceof CommandFailure) || attempt === maxAttempts) throw error;
    }
  }
}
