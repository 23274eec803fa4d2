// Builders for minimal service, task and node API objects.

import type { Node, Service, Task } from '../../../../src/simulation/engine/api.ts';

const meta = { Version: { Index: 7 }, CreatedAt: '2026-01-01T00:00:00Z', UpdatedAt: '2026-01-01T00:00:00Z' };

/** The ID is the name, padded. */
export function service(
  name: string,
  change: Partial<Service> & { readonly spec?: Partial<Service['Spec']> } = {},
): Service {
  const { spec, ...rest } = change;
  return {
    ID: name.padEnd(25, '0'),
    ...meta,
    Spec: {
      Name: name,
      Labels: {},
      TaskTemplate: { ContainerSpec: { Image: 'nginx:1.25' }, Placement: {}, ForceUpdate: 0 },
      Mode: { Replicated: { Replicas: 1 } },
      EndpointSpec: { Mode: 'vip' },
      ...spec,
    },
    Endpoint: { Spec: {} },
    ServiceStatus: { RunningTasks: 1, DesiredTasks: 1, CompletedTasks: 0 },
    ...rest,
  };
}

export function task(
  id: string,
  of: Service,
  change: Partial<Omit<Task, 'Status'>> & { readonly state?: string; readonly error?: string } = {},
): Task {
  const { state = 'running', error, ...rest } = change;
  return {
    ID: id.padEnd(25, '0'),
    ...meta,
    Labels: {},
    Spec: of.Spec.TaskTemplate,
    ServiceID: of.ID,
    Slot: 1,
    NodeID: 'n1'.padEnd(25, '0'),
    Status: { Timestamp: '2026-01-01T00:00:00Z', State: state, Err: error, PortStatus: {} },
    DesiredState: 'running',
    Volumes: null,
    ...rest,
  };
}

export function node(name: string, state = 'ready'): Node {
  return {
    ID: name.padEnd(25, '0'),
    ...meta,
    Spec: { Labels: {}, Role: 'worker', Availability: 'active' },
    Description: { Hostname: name, Platform: {}, Resources: {}, Engine: {}, TLSInfo: {} },
    Status: { State: state, Addr: '10.0.0.1' },
  };
}
