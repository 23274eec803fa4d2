// Services as `docker service ls` and `docker stack services` list them.

import type { Service, ServiceStatus, Task } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import type { Integer } from '../../model/encoding/integer.ts';
import { type ApiClient, fetchJson } from '../client.ts';
import { encodeFilters, type Filters } from '../command-line/filters.ts';
import { compareNatural, shortId } from '../output/format.ts';
import type { Listing } from '../output/listing.ts';
import { shortImage } from '../output/tasks.ts';
import { activeNodes } from '../swarm/nodes.ts';
import { portsColumn } from './ports.ts';

export const serviceListing: Listing<Service> = {
  type: '*service.serviceContext',
  fields: [
    ['ID', 'ID', ({ ID }) => shortId(ID)],
    ['Name', 'NAME', ({ Spec }) => Spec.Name ?? ''],
    ['Mode', 'MODE', modeText],
    ['Replicas', 'REPLICAS', replicasText],
    ['Image', 'IMAGE', ({ Spec }) => shortImage(Spec.TaskTemplate.ContainerSpec?.Image ?? '')],
    ['Ports', 'PORTS', ({ Endpoint }) => portsColumn(Endpoint?.Ports ?? [])],
  ],
  table: '{{.ID}}\t{{.Name}}\t{{.Mode}}\t{{.Replicas}}\t{{.Image}}\t{{.Ports}}',
  quiet: '{{.ID}}',
  raw: `id: {{.ID}}
name: {{.Name}}
mode: {{.Mode}}
replicas: {{.Replicas}}
image: {{.Image}}
ports: {{.Ports}}
`,
};

/**
 * Lists services, sorted by name.
 * @param withStatus include the running and desired task counts
 */
export function* listServices(
  client: ApiClient,
  filters: Filters,
  withStatus: boolean,
): Fiber<readonly Service[]> {
  const query = { filters: encodeFilters(filters), status: withStatus ? 'true' : undefined };
  const services = yield* fetchJson<Service[]>(client, '/services', query);
  services.sort((a, b) => compareNatural(a.Spec.Name ?? '', b.Spec.Name ?? ''));
  return withStatus ? yield* countTasks(client, services) : services;
}

/** Old engines do not report `ServiceStatus`, so the client counts the tasks itself. */
function* countTasks(client: ApiClient, services: readonly Service[]): Fiber<readonly Service[]> {
  const uncounted = services.filter(
    ({ ServiceStatus: status, Spec }) =>
      status === undefined && (Spec.Mode.Replicated ?? Spec.Mode.Global) !== undefined,
  );
  if (uncounted.length === 0) return services;
  const filters = encodeFilters(new Map([['service', new Set(uncounted.map(({ ID }) => ID))]]));
  const tasks = yield* fetchJson<readonly Task[]>(client, '/tasks', { filters });
  if (tasks.length === 0) {
    return services.map((service) =>
      uncounted.includes(service)
        ? { ...service, ServiceStatus: serviceStatus(0, service.Spec.Mode.Replicated?.Replicas ?? 0) }
        : service,
    );
  }
  const active = yield* activeNodes(client);
  return services.map((service) => {
    if (!uncounted.includes(service)) return service;
    const serviceTasks = tasks.filter(({ ServiceID }) => ServiceID === service.ID);
    const running = serviceTasks.filter(
      ({ NodeID = '', Status }) => active.has(NodeID) && Status.State === 'running',
    );
    const desired = serviceTasks.filter(({ DesiredState }) => DesiredState !== 'shutdown');
    return { ...service, ServiceStatus: serviceStatus(running.length, desired.length) };
  });
}

function serviceStatus(running: number, desired: Integer): ServiceStatus {
  return { RunningTasks: running, DesiredTasks: desired, CompletedTasks: 0 };
}

/** `replicated`, `global`, `replicated job` or `global job`. */
export function modeText({ Spec: { Mode } }: Service): string {
  if (Mode.Global !== undefined) return 'global';
  if (Mode.Replicated !== undefined) return 'replicated';
  if (Mode.ReplicatedJob !== undefined) return 'replicated job';
  return Mode.GlobalJob === undefined ? '' : 'global job';
}

/** `2/3`, `2/3 (max 1 per node)`, or for jobs `0/2 (3/5 completed)`. */
export function replicasText({ Spec, ServiceStatus: status = serviceStatus(0, 0) }: Service): string {
  const { RunningTasks, DesiredTasks, CompletedTasks } = status;
  const { Mode, TaskTemplate } = Spec;
  const running = `${RunningTasks}/${DesiredTasks}`;
  if (Mode.ReplicatedJob !== undefined) {
    return `${running} (${CompletedTasks}/${Mode.ReplicatedJob.TotalCompletions ?? 0} completed)`;
  }
  if (Mode.GlobalJob !== undefined) {
    return `${running} (${CompletedTasks}/${Number(DesiredTasks) + Number(CompletedTasks)} completed)`;
  }
  const maxPerNode = TaskTemplate.Placement?.MaxReplicas ?? 0;
  return Mode.Replicated !== undefined && maxPerNode > 0
    ? `${running} (max ${maxPerNode} per node)`
    : running;
}
