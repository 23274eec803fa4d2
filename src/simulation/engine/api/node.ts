// Nodes: Go's type swarm.Node.

import { annotations, objectMetaFields, platform, resources, tlsInfo } from './common.ts';
import {
  bool,
  embedded,
  int64,
  labels,
  optional,
  pointer,
  slice,
  struct,
  type TypeOf,
  text,
  textType,
} from './schema.ts';

export const nodeSpec = struct('swarm.NodeSpec', {
  Annotations: embedded(annotations),
  Role: optional(textType('swarm.NodeRole')),
  Availability: optional(textType('swarm.NodeAvailability')),
});
export type NodeSpec = TypeOf<typeof nodeSpec>;

const csiInfo = struct('swarm.NodeCSIInfo', {
  PluginName: optional(text),
  NodeID: optional(text),
  MaxVolumesPerNode: optional(int64),
  AccessibleTopology: optional(pointer(struct('swarm.Topology', { Segments: optional(labels) }))),
});

const nodeDescription = struct('swarm.NodeDescription', {
  Hostname: optional(text),
  Platform: platform,
  Resources: resources,
  Engine: struct('swarm.EngineDescription', {
    EngineVersion: optional(text),
    Labels: optional(labels),
    Plugins: optional(
      slice(struct('swarm.PluginDescription', { Type: optional(text), Name: optional(text) })),
    ),
  }),
  TLSInfo: tlsInfo,
  CSIInfo: optional(slice(csiInfo)),
});
export type NodeDescription = TypeOf<typeof nodeDescription>;

const nodeStatus = struct('swarm.NodeStatus', {
  State: optional(textType('swarm.NodeState')),
  Message: optional(text),
  Addr: optional(text),
});

const managerStatus = struct('swarm.ManagerStatus', {
  Leader: optional(bool),
  /** `reachable unreachable unknown`. */
  Reachability: optional(textType('swarm.Reachability')),
  Addr: optional(text),
});

export const node = struct('swarm.Node', {
  ...objectMetaFields,
  Spec: nodeSpec,
  Description: nodeDescription,
  Status: nodeStatus,
  ManagerStatus: optional(pointer(managerStatus)),
});
export type Node = TypeOf<typeof node>;
