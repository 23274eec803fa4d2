// The volume manager calls the CSI plugin for cluster volumes, one operation at a time for each volume: it
// creates new volumes, publishes them to the nodes that the scheduler has chosen, unpublishes them where they
// are no longer needed, and deletes those marked for removal. A failed operation is retried with backoff. Its
// state is lost with the leadership; the next leader repeats operations, which is harmless.

import { csiBackoff, csiFails, csiTime } from '../../model/csi.ts';
import type { Volume } from '../../model/objects.ts';
import { unreachable } from '../../sim/assert.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { Reactor, ReactorContext } from '../reactor.ts';

/** An operation of the plugin for a volume. */
type Step =
  | { readonly operation: 'create' | 'delete' }
  | { readonly operation: 'publish' | 'unpublish'; readonly nodeId: string };

interface Work {
  /** How often the current operation has failed. */
  failures: number;
  /** True until the plugin's result is written, or until the backoff after a failure has ended. */
  busy: boolean;
}

/** The state of the volume manager, as plain data. */
export interface VolumesState {
  /** By volume ID, the volumes with an operation in progress. */
  readonly work: Map<string, Work>;
}

export type VolumesTimer =
  /** The plugin has ended the operation. */
  | { readonly kind: 'done'; readonly volumeId: string; readonly step: Step }
  | { readonly kind: 'retry'; readonly volumeId: string };

export type VolumesJob = { readonly kind: 'finish'; readonly volumeId: string; readonly step: Step };

type VolumesContext = ReactorContext<VolumesTimer, VolumesJob>;

export const volumesReactor: Reactor<VolumesState, VolumesTimer, VolumesJob> = {
  start(context) {
    const state: VolumesState = { work: new Map() };
    for (const { id } of context.store.list('volume')) proceed(context, state, id);
    return state;
  },

  change(context, state, event) {
    if (event.kind !== 'volume') return;
    if (event.action === 'remove') state.work.delete(event.id);
    else proceed(context, state, event.id);
  },

  commit() {},

  timer(context, state, timer) {
    const work = state.work.get(timer.volumeId);
    const volume = context.store.get('volume', timer.volumeId);
    if (work === undefined || volume === undefined) return;
    if (timer.kind === 'retry') {
      work.busy = false;
      proceed(context, state, timer.volumeId);
    } else if (csiFails(volume.spec, timer.step.operation)) {
      work.failures += 1;
      context.later(csiBackoff(work.failures), { kind: 'retry', volumeId: timer.volumeId });
    } else {
      work.failures = 0;
      context.request({ kind: 'finish', volumeId: timer.volumeId, step: timer.step });
    }
  },

  write(_context, _state, { volumeId, step }, tx) {
    finish(tx, volumeId, step);
    return 'done';
  },

  written(context, state, { volumeId }, outcome) {
    const work = state.work.get(volumeId);
    if (work === undefined || outcome === 'lost') return;
    work.busy = false;
    proceed(context, state, volumeId);
  },
};

/** Starts the next operation for a volume, unless one is in progress. */
function proceed(context: VolumesContext, state: VolumesState, volumeId: string): void {
  const work = state.work.get(volumeId);
  if (work?.busy === true) return;
  const volume = context.store.get('volume', volumeId);
  const step = volume && nextStep(volume);
  if (volume === undefined || step === undefined) {
    state.work.delete(volumeId);
    return;
  }
  state.work.set(volumeId, { failures: work?.failures ?? 0, busy: true });
  context.later(csiTime(volume.spec, step.operation), { kind: 'done', volumeId, step });
}

/** The next operation for a volume; undefined when nothing is left to do. */
function nextStep({ pluginVolumeId, pendingDelete, publish }: Volume): Step | undefined {
  // A volume is created even if it is marked for removal (R-S46).
  if (pluginVolumeId === '') return { operation: 'create' };
  if (pendingDelete === true) return { operation: 'delete' };
  for (const { nodeId, state } of publish) {
    if (state === 'pending-publish') return { operation: 'publish', nodeId };
    if (state === 'pending-unpublish') return { operation: 'unpublish', nodeId };
  }
  return undefined;
}

/** Writes the result of an operation, as far as it is still wanted. */
function finish(tx: Transaction, volumeId: string, step: Step): void {
  const volume = tx.get('volume', volumeId);
  if (volume === undefined) return;
  switch (step.operation) {
    case 'create':
      tx.update('volume', volumeId, (draft) => {
        draft.pluginVolumeId = `csi-${volumeId}`;
        const { requisite } = volume.spec;
        if (requisite.length > 0)
          draft.accessible = requisite.map((topology) => topology.map(([k, v]) => [k, v]));
      });
      return;
    case 'delete':
      tx.remove('volume', volumeId);
      return;
    case 'publish':
      tx.update('volume', volumeId, (draft) => {
        for (const status of draft.publish) {
          if (status.nodeId === step.nodeId && status.state === 'pending-publish') status.state = 'published';
        }
      });
      return;
    case 'unpublish':
      tx.update('volume', volumeId, (draft) => {
        draft.publish = draft.publish.filter(
          ({ nodeId, state }) => nodeId !== step.nodeId || state !== 'pending-unpublish',
        );
      });
      return;
    default:
      unreachable(step);
  }
}
