// Routes that change the name, the limits or the restart policy of a standalone container (moby: daemon/rename.go,
// daemon/update.go).

import { isStandalone } from '../../agent/container.ts';
import type { ContainerChange } from '../../agent/standalone.ts';
import { isOlder } from '../../model/engine-versions.ts';
import { type ContainerUpdateRequest, containerUpdateRequest, hostConfig } from '../api/host-config.ts';
import type * as api from '../api.ts';
import { checkContainerName, restartPolicyOf } from '../containers/config.ts';
import { hostConfigOf } from '../containers/host-config.ts';
import { discardedLimitWarnings, limitsError } from '../containers/host-config-checks.ts';
import { findContainer, type LocalContainer } from '../containers/local-containers.ts';
import { requestOf, storeRequest } from '../containers/request.ts';
import { readBody } from '../encoding/body.ts';
import { addRequestEvent } from '../events/events.ts';
import { containerEvent } from '../events/exec-events.ts';
import { engineFailure, invalid, NotSimulatedRequest, RequestFailure } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import { type Engine, requestFromNode } from '../node.ts';
import { empty, json, type Reply, type Route, type RouteCall } from '../route.ts';
import { numberOf } from '../wire/exact.ts';

export const containerUpdateRoutes: readonly Route[] = [
  { method: 'POST', path: '/containers/{}/rename', handle: rename },
  { method: 'POST', path: '/containers/{}/update', handle: update },
];

function findStandalone(engine: Engine, key: string): LocalContainer {
  const local = findContainer(engine, key);
  if (isStandalone(local.container)) return local;
  throw new NotSimulatedRequest(
    "renaming or updating a task's container is not simulated",
    'its name and limits come from its service',
  );
}

function* applyChange(engine: Engine, { container }: LocalContainer, change: ContainerChange): Fiber<void> {
  const answer = yield* requestFromNode(engine, {
    kind: 'node.change-container',
    taskId: container.key,
    change,
  });
  if ('error' in answer) throw engineFailure(answer.error);
}

function* rename(engine: Engine, { query, params: [key = ''] }: RouteCall): Fiber<Reply> {
  const given = query.get('name') ?? '';
  if (given === '') throw invalid('Neither old nor new names may be empty');
  const local = findStandalone(engine, key);
  const name = given.replace(/^\//, '');
  const oldName = local.container.config.name;
  if (name === oldName) throw invalid('Renaming a container with the same name as its current name');
  try {
    checkContainerName(`/${name}`);
    yield* applyChange(engine, local, { name });
  } catch (error) {
    if (!(error instanceof RequestFailure) || error.status === 404) throw error;
    throw new RequestFailure(error.status, `Error when allocating new name: ${error.message}`);
  }
  addRequestEvent(engine, containerEvent(engine, local, 'rename', [['oldName', `/${oldName}`]]));
  return empty(204);
}

/** The fields that an update replaces, unless they are zero or empty. */
const updatable = new Set([
  ...['BlkioWeight', 'CpuShares', 'NanoCpus', 'CpuPeriod', 'CpuQuota', 'CpusetCpus', 'CpusetMems'],
  ...['Memory', 'MemorySwap', 'MemoryReservation', 'CpuRealtimePeriod', 'CpuRealtimeRuntime'],
]);

function* update(engine: Engine, { request, params: [key = ''], version }: RouteCall): Fiber<Reply> {
  const wanted = readBody(request, containerUpdateRequest);
  const { RestartPolicy, PidsLimit } = wanted;
  const restart = restartPolicyOf({ RestartPolicy, AutoRemove: false });
  const error = limitsError(engine, wanted);
  if (error !== undefined) throw invalid(error);
  const local = findStandalone(engine, key);
  const current = hostConfigOf(engine, local);
  const conflict = conflictOf(current, wanted);
  if (conflict !== undefined)
    throw new RequestFailure(409, `Cannot update container ${local.container.id}: ${conflict}`);
  const stored = requestOf(local.container);
  const HostConfig = {
    ...(stored.HostConfig ?? hostConfig.zero()),
    // The default was derived from the memory limit at creation, and does not follow it.
    MemorySwap: current.MemorySwap,
    ...Object.fromEntries(Object.entries(wanted).filter(([name, value]) => updatable.has(name) && value)),
    ...(PidsLimit !== null && !isOlder(version, '1.40') && { PidsLimit: Math.max(numberOf(PidsLimit), 0) }),
  };
  yield* applyChange(engine, local, {
    request: storeRequest({ ...stored, HostConfig }),
    ...(RestartPolicy.Name !== '' && { restart }),
  });
  addRequestEvent(engine, containerEvent(engine, local, 'update'));
  const warnings = discardedLimitWarnings({
    ...wanted,
    ...(!isOlder(version, '1.42') && { KernelMemory: 0 }),
  });
  return json({ Warnings: warnings.length === 0 ? null : warnings });
}

/** moby: container/container_unix.go, UpdateContainer */
function conflictOf(current: api.HostConfig, wanted: ContainerUpdateRequest): string | undefined {
  const cpuConflicts = [
    ['Nano CPUs', wanted.NanoCpus, 'CPU Period', current.CpuPeriod],
    ['Nano CPUs', wanted.NanoCpus, 'CPU Quota', current.CpuQuota],
    ['CPU Period', wanted.CpuPeriod, 'NanoCPUs', current.NanoCpus],
    ['CPU Quota', wanted.CpuQuota, 'NanoCPUs', current.NanoCpus],
  ] as const;
  const [name, , other] = cpuConflicts.find(([, value, , set]) => value > 0 && set > 0) ?? [];
  if (name !== undefined)
    return `Conflicting options: ${name} cannot be updated as ${other} has already been set`;
  if (wanted.Memory !== 0 && wanted.Memory > current.MemorySwap && wanted.MemorySwap === 0)
    return 'Memory limit should be smaller than already set memoryswap limit, update the memoryswap at the same time';
  return current.AutoRemove && !['', 'no'].includes(wanted.RestartPolicy.Name)
    ? 'Restart policy cannot be updated because AutoRemove is enabled for the container'
    : undefined;
}
