// Converts services, their status and their task counts to API types.

import type { Endpoint, Service, Task, UpdateStatus } from '../../model/objects.ts';
import { countTasks } from '../../model/service-counts.ts';
import type * as api from '../api.ts';
import { formatInstant } from '../encoding/time.ts';
import type { View } from '../view.ts';
import { toMeta } from './common.ts';
import { toEndpointSpec, toPort, toServiceSpec } from './service-spec.ts';

export function toService(service: Service, view: View): api.Service {
  const { updateStatus, jobStatus } = service;
  return {
    ...toMeta(service, view),
    Spec: toServiceSpec(service.spec),
    PreviousSpec: service.previousSpec && toServiceSpec(service.previousSpec),
    Endpoint: service.endpoint === undefined ? { Spec: {} } : toEndpoint(service.endpoint),
    UpdateStatus: updateStatus && toUpdateStatus(updateStatus, view),
    ServiceStatus: undefined,
    JobStatus: jobStatus && {
      JobIteration: { Index: jobStatus.iteration },
      LastExecution: formatInstant(view.calendar.dateOf(jobStatus.lastExecution)),
    },
  };
}

function toEndpoint({ spec, ports, virtualIps }: Endpoint): api.Endpoint {
  return {
    Spec: toEndpointSpec(spec),
    Ports: ports.map(toPort),
    VirtualIPs: virtualIps.map(({ networkId, addr }) => ({ NetworkID: networkId, Addr: addr })),
  };
}

function toUpdateStatus(
  { state, message, startedAt, completedAt }: UpdateStatus,
  view: View,
): api.UpdateStatus {
  return {
    State: state,
    StartedAt: startedAt === undefined ? undefined : formatInstant(view.calendar.dateOf(startedAt)),
    CompletedAt: completedAt === undefined ? undefined : formatInstant(view.calendar.dateOf(completedAt)),
    Message: message,
  };
}

/**
 * The counts for `status=true`, from the service's own tasks; tasks of removed services are excluded (R-O72).
 */
export function toServiceStatus(service: Service, tasks: readonly Task[]): api.ServiceStatus {
  const { running, desired, completed } = countTasks(service, tasks);
  return { RunningTasks: running, DesiredTasks: desired, CompletedTasks: completed };
}
