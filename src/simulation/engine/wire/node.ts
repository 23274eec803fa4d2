// Converts nodes between the model and the API.

import type { ManagerView } from '../../model/calls.ts';
import { nodeSpec as defaultNodeSpec } from '../../model/defaults.ts';
import type { Node, NodeDescription } from '../../model/objects.ts';
import type { NodeSpec } from '../../model/spec.ts';
import type * as api from '../api.ts';
import type { View } from '../view.ts';
import { fromMap, oneOf, toGenericResources, toMap, toMeta } from './common.ts';

export function toNode(node: Node, manager: ManagerView | undefined, tls: api.TlsInfo, view: View): api.Node {
  const { spec, status, description } = node;
  return {
    ...toMeta(node, view),
    Spec: {
      Name: spec.name,
      Labels: toMap(spec.labels),
      Role: spec.role,
      Availability: spec.availability,
    },
    Description: description === undefined ? emptyDescription : toDescription(description, tls),
    Status: {
      State: status.state,
      Message: status.message,
      Addr: node.description === undefined ? '' : status.addr,
    },
    ManagerStatus: manager && {
      Leader: manager.leader,
      Reachability: manager.reachable ? 'reachable' : 'unreachable',
      Addr: manager.addr,
    },
  };
}

/** The description of a node that has not registered yet. */
const emptyDescription: api.NodeDescription = { Platform: {}, Resources: {}, Engine: {}, TLSInfo: {} };

function toDescription(description: NodeDescription, tls: api.TlsInfo): api.NodeDescription {
  const { hostname, platform, resources, engineVersion, engineLabels, plugins } = description;
  return {
    Hostname: hostname,
    Platform: { Architecture: platform.architecture, OS: platform.os },
    Resources: {
      NanoCPUs: resources.nanoCpus,
      MemoryBytes: resources.memoryBytes,
      GenericResources: toGenericResources(resources.generic),
    },
    Engine: {
      EngineVersion: engineVersion,
      Labels: toMap(engineLabels),
      Plugins: plugins.map(({ type, name }) => ({ Type: type, Name: name })),
    },
    TLSInfo: tls,
  };
}

/** @throws RequestFailure 400 for an invalid role or availability */
export function fromNodeSpec({ Name = '', Labels, Role = '', Availability = '' }: api.NodeSpec): NodeSpec {
  return defaultNodeSpec({
    name: Name,
    labels: fromMap(Labels),
    role: oneOf('Role', Role || 'worker', ['worker', 'manager']),
    availability: parseAvailability(Availability),
    membership: 'pending',
  });
}

/** @throws RequestFailure 400 */
export function parseAvailability(text: string): NodeSpec['availability'] {
  return oneOf('Availability', text || 'active', ['active', 'pause', 'drain']);
}
