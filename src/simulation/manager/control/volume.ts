// Control API: cluster volumes.

import type { ControlChange } from '../../model/calls.ts';
import { equalData } from '../../model/equal.ts';
import { CallFailure } from '../../model/failure.ts';
import type { VolumeSpec } from '../../model/spec.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { ControlContext } from './control.ts';
import { requireRecord } from './query.ts';
import { expectVersion } from './version.ts';

/** Creates the record; the volume manager then has the plugin create the volume. */
export function createVolume(
  context: Pick<ControlContext, 'newId'>,
  tx: Transaction,
  spec: VolumeSpec,
): string {
  if (spec.driver === '') throw new CallFailure('InvalidArgument', 'driver must be specified');
  if (spec.name === '') throw new CallFailure('InvalidArgument', 'meta: name must be provided');
  const missing = spec.secrets.map(({ secret }) => secret).filter((id) => tx.get('secret', id) === undefined);
  if (missing.length > 0) {
    const noun = missing.length === 1 ? 'secret' : 'secrets';
    throw new CallFailure('InvalidArgument', `${noun} not found: ${missing.join(', ')}`);
  }
  if (tx.findByName('volume', spec.name) !== undefined) {
    throw new CallFailure('Unknown', 'name conflicts with an existing object');
  }
  return tx.create('volume', { id: context.newId(), spec, pluginVolumeId: '', publish: [] }).id;
}

/** Only labels and availability may change. */
export function updateVolume(
  tx: Transaction,
  { volumeId, version, spec }: Extract<ControlChange, { readonly method: 'volume.update' }>,
): string {
  const volume = requireRecord(tx, 'volume', volumeId);
  const { spec: current } = volume;
  if (spec.name !== current.name) rejectUpdate('Name');
  if (spec.group !== current.group) rejectUpdate('Group');
  const topologies = ({ requisite, preferred }: VolumeSpec) => [requisite, preferred];
  if (!equalData(topologies(spec), topologies(current))) rejectUpdate('AccessibilityRequirements');
  if (spec.driver !== current.driver) rejectUpdate('Driver');
  const access = (of: VolumeSpec) => [of.scope, of.sharing, of.access];
  if (!equalData(access(spec), access(current))) rejectUpdate('AccessMode');
  expectVersion(volume, version);
  tx.assign('volume', volumeId, { spec });
  return volumeId;
}

function rejectUpdate(field: string): never {
  throw new CallFailure('InvalidArgument', `${field} cannot be updated`);
}

/**
 * Marks a volume for removal: its record is removed once the plugin has deleted it. With force the record is
 * removed at once, even if the volume is in use.
 */
export function removeVolume(tx: Transaction, volumeId: string, force: boolean): string {
  const volume = requireRecord(tx, 'volume', volumeId);
  if (force) {
    tx.remove('volume', volumeId);
    return volumeId;
  }
  if (volume.publish.length > 0) throw new CallFailure('FailedPrecondition', 'volume is still in use');
  tx.assign('volume', volumeId, { pendingDelete: true });
  return volumeId;
}
