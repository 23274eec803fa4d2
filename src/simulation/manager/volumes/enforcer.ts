// The volume enforcer: it rejects the tasks that use a drained volume (R-O120, R-S44). It only changes their
// observed state; the orchestrators react to that.

import type { Volume } from '../../model/objects.ts';
import { TaskState } from '../../model/state.ts';
import type { Reactor, ReactorContext } from '../reactor.ts';

/** Plain data. */
export interface VolumeEnforcerState {
  /** Drained volumes whose tasks have not been rejected yet. */
  readonly drained: Set<string>;
  /** Whether the job is queued. */
  evicting: boolean;
}

type VolumeEnforcerJob = { readonly kind: 'evict' };

export const volumeEnforcerReactor: Reactor<VolumeEnforcerState, never, VolumeEnforcerJob> = {
  start(context) {
    const state: VolumeEnforcerState = { drained: new Set(), evicting: false };
    for (const volume of context.store.list('volume')) trackDrained(state, volume);
    requestEviction(context, state);
    return state;
  },

  change(_context, state, event) {
    if (event.kind === 'volume' && event.action === 'update') trackDrained(state, event.after);
  },

  commit(context, state) {
    requestEviction(context, state);
  },

  timer() {},

  write(_context, state, _job, tx) {
    for (const { id, desiredState, status, volumes } of state.drained.size === 0 ? [] : tx.list('task')) {
      if (desiredState > TaskState.Complete || status.state >= TaskState.Complete) continue;
      if (volumes?.some(({ volumeId }) => state.drained.has(volumeId)) !== true) continue;
      if (tx.full) return 'again';
      // The time of the status stays as it was (R-O120).
      tx.update('task', id, (draft) => {
        draft.status.state = TaskState.Rejected;
        draft.status.message = 'task rejected by volume enforcer';
        draft.status.err = 'attached to volume which is being drained';
      });
    }
    state.drained.clear();
    state.evicting = false;
    return 'done';
  },

  written() {},
};

function trackDrained(state: VolumeEnforcerState, { id, spec }: Volume): void {
  if (spec.availability === 'drain') state.drained.add(id);
}

function requestEviction(
  context: ReactorContext<never, VolumeEnforcerJob>,
  state: VolumeEnforcerState,
): void {
  if (state.drained.size === 0 || state.evicting) return;
  state.evicting = true;
  context.request({ kind: 'evict' });
}
