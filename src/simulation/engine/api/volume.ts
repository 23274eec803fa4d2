// Local and cluster volumes: Go's type volume.Volume.

import { objectMetaFields } from './common.ts';
import {
  any,
  int64,
  labels,
  map,
  optional,
  pointer,
  slice,
  struct,
  type TypeOf,
  text,
  textType,
} from './schema.ts';

const topology = struct('volume.Topology', { Segments: optional(labels) });
export type VolumeTopology = TypeOf<typeof topology>;

const accessMode = struct('volume.AccessMode', {
  Scope: optional(textType('volume.Scope')),
  Sharing: optional(textType('volume.SharingMode')),
  MountVolume: optional(
    pointer(struct('volume.TypeMount', { FsType: optional(text), MountFlags: optional(slice(text)) })),
  ),
  BlockVolume: optional(pointer(struct('volume.TypeBlock', {}))),
});

export const clusterVolumeSpec = struct('volume.ClusterVolumeSpec', {
  Group: optional(text),
  AccessMode: optional(pointer(accessMode)),
  AccessibilityRequirements: optional(
    pointer(
      struct('volume.TopologyRequirement', {
        Requisite: optional(slice(topology)),
        Preferred: optional(slice(topology)),
      }),
    ),
  ),
  CapacityRange: optional(
    pointer(struct('volume.CapacityRange', { RequiredBytes: int64, LimitBytes: int64 })),
  ),
  Secrets: optional(slice(struct('volume.Secret', { Key: text, Secret: text }))),
  Availability: optional(textType('volume.Availability')),
});
export type ClusterVolumeSpec = TypeOf<typeof clusterVolumeSpec>;

const publishStatus = struct('volume.PublishStatus', {
  NodeID: optional(text),
  /** `pending-publish published pending-node-unpublish pending-controller-unpublish`. */
  State: optional(textType('volume.PublishState')),
  PublishContext: optional(labels),
});

const info = struct('volume.Info', {
  CapacityBytes: optional(int64),
  VolumeContext: optional(labels),
  VolumeID: optional(text),
  AccessibleTopology: optional(slice(topology)),
});

const clusterVolume = struct('volume.ClusterVolume', {
  ...objectMetaFields,
  Spec: clusterVolumeSpec,
  PublishStatus: optional(slice(pointer(publishStatus))),
  Info: optional(pointer(info)),
});
export type ClusterVolume = TypeOf<typeof clusterVolume>;

export const volume = struct('volume.Volume', {
  ClusterVolume: optional(pointer(clusterVolume)),
  CreatedAt: optional(text),
  Driver: text,
  Labels: labels,
  Mountpoint: text,
  Name: text,
  Options: labels,
  Scope: text,
  Status: optional(map(any)),
  UsageData: optional(pointer(struct('volume.UsageData', { RefCount: int64, Size: int64 }))),
});
export type Volume = TypeOf<typeof volume>;

export const volumeList = struct('volume.ListResponse', {
  Volumes: slice(pointer(volume)),
  Warnings: slice(text),
});
export type VolumeList = TypeOf<typeof volumeList>;

export const volumeCreateRequest = struct('volume.CreateOptions', {
  ClusterVolumeSpec: optional(pointer(clusterVolumeSpec)),
  Driver: optional(text),
  DriverOpts: optional(labels),
  Labels: optional(labels),
  Name: optional(text),
});
export type VolumeCreateRequest = TypeOf<typeof volumeCreateRequest>;

export const volumeUpdateRequest = struct('volume.UpdateOptions', {
  Spec: optional(pointer(clusterVolumeSpec)),
});
export type VolumeUpdateRequest = TypeOf<typeof volumeUpdateRequest>;
