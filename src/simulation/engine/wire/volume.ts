// Converts cluster volumes between the model and the API.

import { volumeSpec } from '../../model/defaults.ts';
import type { PublishState, Volume } from '../../model/objects.ts';
import type { VolumeSpec } from '../../model/spec.ts';
import { clusterVolumeSpec } from '../api/volume.ts';
import type * as api from '../api.ts';
import { formatInstant } from '../encoding/time.ts';
import type { View } from '../view.ts';
import { fromMap, oneOf, toMap, toMapOrNull, toMeta } from './common.ts';
import { exactOf, numberOf, withExact } from './exact.ts';
import { parseAvailability } from './node.ts';
import { fromSettings, toSettings } from './settings.ts';

export function toClusterVolume(volume: Volume, view: View): api.Volume {
  const { spec, meta, pluginVolumeId, publish, accessible } = volume;
  return {
    ClusterVolume: {
      ...toMeta(volume, view),
      Spec: toClusterVolumeSpec(spec),
      PublishStatus: publish.map(({ nodeId, state }) => ({ NodeID: nodeId, State: publishStates[state] })),
      Info:
        pluginVolumeId === ''
          ? undefined
          : {
              CapacityBytes: spec.requiredBytes,
              VolumeID: pluginVolumeId,
              AccessibleTopology: accessible?.map((topology) => ({ Segments: toMap(topology) })),
            },
    },
    // Go's `Time.String`, unlike for a local volume.
    CreatedAt: formatInstant(view.calendar.dateOf(meta.createdAt))
      .replace('T', ' ')
      .replace('Z', ' +0000 UTC'),
    Driver: spec.driver,
    Labels: toMapOrNull(spec.labels),
    Mountpoint: '',
    Name: spec.name,
    Options: toMapOrNull(spec.driverOptions),
    Scope: 'global',
  };
}

const publishStates: { readonly [S in PublishState]: string } = {
  'pending-publish': 'pending-publish',
  published: 'published',
  'pending-node-unpublish': 'pending-node-unpublish',
  'pending-unpublish': 'pending-controller-unpublish',
};

function toClusterVolumeSpec(spec: VolumeSpec): api.ClusterVolumeSpec {
  const { requisite, preferred, requiredBytes, limitBytes } = spec;
  const sent = fromSettings(clusterVolumeSpec, spec.settings);
  const hasTopology =
    sent.AccessibilityRequirements !== undefined || requisite.length > 0 || preferred.length > 0;
  const converted: api.ClusterVolumeSpec = {
    Group: spec.group,
    AccessMode: {
      Scope: spec.scope,
      Sharing: spec.sharing,
      MountVolume: spec.access === 'mount' ? (sent.AccessMode?.MountVolume ?? {}) : undefined,
      BlockVolume: spec.access === 'block' ? {} : undefined,
    },
    AccessibilityRequirements: hasTopology
      ? {
          Requisite: requisite.map((topology) => ({ Segments: toMap(topology) })),
          Preferred: preferred.map((topology) => ({ Segments: toMap(topology) })),
        }
      : undefined,
    CapacityRange:
      sent.CapacityRange === undefined && requiredBytes === 0 && limitBytes === 0
        ? undefined
        : { RequiredBytes: requiredBytes, LimitBytes: limitBytes },
    Secrets: spec.secrets.map(({ key, secret }) => ({ Key: key, Secret: secret })),
    Availability: spec.availability,
  };
  return withExact(converted, spec.exact);
}

/** Converts a client's cluster volume spec. `rest` holds the fields from outside that spec. */
export function fromVolumeRequest(
  spec: api.ClusterVolumeSpec,
  rest: Pick<VolumeSpec, 'name' | 'labels' | 'driver' | 'driverOptions'>,
): VolumeSpec {
  const { AccessMode, AccessibilityRequirements: requirements, CapacityRange } = spec;

  return volumeSpec({
    ...rest,
    group: spec.Group ?? '',
    scope: oneOf('Scope', AccessMode?.Scope || 'single', ['single', 'multi']),
    sharing: oneOf('Sharing', AccessMode?.Sharing || 'none', ['none', 'readonly', 'onewriter', 'all']),
    access: AccessMode?.BlockVolume === undefined || AccessMode.MountVolume !== undefined ? 'mount' : 'block',
    availability: parseAvailability(spec.Availability ?? ''),
    requisite: (requirements?.Requisite ?? []).map(({ Segments }) => fromMap(Segments)),
    preferred: (requirements?.Preferred ?? []).map(({ Segments }) => fromMap(Segments)),
    requiredBytes: numberOf(CapacityRange?.RequiredBytes ?? 0),
    limitBytes: numberOf(CapacityRange?.LimitBytes ?? 0),
    settings: toSettings(clusterVolumeSpec, {
      AccessMode: { MountVolume: AccessMode?.MountVolume },
      AccessibilityRequirements: requirements && {},
      CapacityRange: CapacityRange && { RequiredBytes: 0, LimitBytes: 0 },
    }),
    ...exactOf(clusterVolumeSpec, spec),
    secrets: (spec.Secrets ?? []).map(({ Key = '', Secret = '' }) => ({ key: Key, secret: Secret })),
  });
}
