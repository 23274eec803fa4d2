// Converts tasks to API types.

import type { Network, NetworkAttachment, Task, TaskStatus } from '../../model/objects.ts';
import { taskStateName } from '../../model/state.ts';
import type * as api from '../api.ts';
import { formatInstant } from '../encoding/time.ts';
import { shownPid, type View } from '../view.ts';
import { toGenericResources, toMap, toMeta } from './common.ts';
import { toSwarmNetwork } from './network.ts';
import { toPort, toTaskSpec } from './service-spec.ts';

/**
 * @param networks the swarm's networks by ID. The API embeds whole networks in a task; attachments to removed
 * networks are omitted.
 */
export function toTask(task: Task, networks: ReadonlyMap<string, Network>, view: View): api.Task {
  // A spread would make a list of many tasks several times slower.
  const { ID, Version, CreatedAt, UpdatedAt } = toMeta(task, view);
  return {
    ID,
    Version,
    CreatedAt,
    UpdatedAt,
    Labels: toMap(task.annotations.labels),
    Spec: toTaskSpec(task.spec),
    ServiceID: task.serviceId,
    Slot: task.slot,
    NodeID: task.nodeId,
    Status: toStatus(task.status, view),
    DesiredState: taskStateName(task.desiredState),
    NetworksAttachments: task.networks.flatMap((attachment) => toAttachment(attachment, networks, view)),
    GenericResources: toGenericResources(task.assignedGenericResources),
    JobIteration: task.jobIteration === undefined ? undefined : { Index: task.jobIteration },
    Volumes: null,
  };
}

function toStatus(
  { state, timestamp, message, err, container, ports }: TaskStatus,
  view: View,
): api.TaskStatus {
  return {
    Timestamp: formatInstant(view.calendar.dateOf(timestamp)),
    State: taskStateName(state),
    Message: message,
    Err: err,
    ContainerStatus: container && {
      ContainerID: container.id,
      PID: shownPid(view, container.pid),
      ExitCode: container.exitCode,
    },
    PortStatus: { Ports: ports?.map(toPort) },
  };
}

function toAttachment(
  { networkId, addresses }: NetworkAttachment,
  networks: ReadonlyMap<string, Network>,
  view: View,
): api.NetworkAttachment[] {
  const network = networks.get(networkId);
  if (network === undefined) return [];
  return [{ Network: toSwarmNetwork(network, view), Addresses: addresses }];
}
