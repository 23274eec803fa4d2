// API types for disk usage and prune reports.

import type { ContainerSummary } from './container.ts';
import type { ImageSummary } from './image.ts';
import type { Volume } from './volume.ts';

/** The response of `GET /system/df`. Object types that were not requested are null. */
export interface DiskUsage {
  /** From API 1.52, absent if it is 0. */
  readonly LayersSize?: number;
  readonly Images: readonly ImageSummary[] | null;
  readonly Containers: readonly ContainerSummary[] | null;
  readonly Volumes: readonly Volume[] | null;
  /** Builds are not simulated. */
  readonly BuildCache: readonly never[] | null;
}

export interface ContainersPruneReport {
  readonly ContainersDeleted: readonly string[] | null;
  readonly SpaceReclaimed: number;
}

export interface NetworksPruneReport {
  readonly NetworksDeleted: readonly string[] | null;
}

export interface VolumesPruneReport {
  readonly VolumesDeleted: readonly string[];
  readonly SpaceReclaimed: number;
}

export interface BuildCachePruneReport {
  readonly CachesDeleted: readonly string[] | null;
  readonly SpaceReclaimed: number;
}
