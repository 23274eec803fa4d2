// A node's cluster volumes: staged once the swarm has published them to the node, and unstaged when a manager
// removes them. They are lost in a crash, after which the managers send them again.

import { csiBackoff, csiFails, csiTime } from '../model/csi.ts';
import type { AssignedVolume, Assignments } from '../model/messages.ts';
import type { Task } from '../model/objects.ts';
import { assert } from '../sim/assert.ts';
import type { AgentContext } from './context.ts';
import type { AgentState } from './state.ts';

/** Plain data. */
export interface LocalVolume {
  readonly assigned: AssignedVolume;
  phase: 'staging' | 'ready' | 'unstaging';
  /** How often the current operation has failed. */
  failures: number;
  /** The timer of the plugin's current operation. */
  timer: number | undefined;
}

/** Applies the volume part of an assignment message (R-R175). A complete set replaces the old one. */
export function applyVolumes(context: AgentContext, state: AgentState, message: Assignments): void {
  const { volumes = [], removedVolumes = [] } = message;
  for (const assigned of volumes) {
    const known = state.volumes.get(assigned.id);
    if (known?.phase === 'staging' || known?.phase === 'ready') continue;
    if (known?.timer !== undefined) context.cancel(known.timer);
    const volume: LocalVolume = { assigned, phase: 'staging', failures: 0, timer: undefined };
    state.volumes.set(assigned.id, volume);
    startOperation(context, volume);
  }
  const listed = new Set(volumes.map(({ id }) => id));
  const unlisted = [...state.volumes.keys()].filter((id) => !listed.has(id));
  const gone = message.type === 'complete' ? [...removedVolumes, ...unlisted] : removedVolumes;
  for (const id of gone) unstage(context, state, id);
}

/**
 * Unstages a volume. If the node does not have it, it is reported as unpublished, because the managers may
 * not know that yet.
 */
function unstage(context: AgentContext, state: AgentState, id: string): void {
  const volume = state.volumes.get(id);
  if (volume === undefined) {
    state.unpublished.add(id);
    return;
  }
  if (volume.phase === 'unstaging') return;
  if (volume.timer !== undefined) context.cancel(volume.timer);
  volume.phase = 'unstaging';
  volume.failures = 0;
  startOperation(context, volume);
}

function startOperation(context: AgentContext, volume: LocalVolume): void {
  const { id, spec } = volume.assigned;
  const time = csiTime(spec, volume.phase === 'staging' ? 'stage' : 'unstage');
  volume.timer = context.later(time, { kind: 'agent.volume', volumeId: id });
}

/**
 * Handles the end of a CSI operation. A failed one is retried.
 * @returns true if the volume has become ready
 */
export function handleVolumeTimer(context: AgentContext, state: AgentState, volumeId: string): boolean {
  const volume = state.volumes.get(volumeId);
  assert(volume !== undefined, 'the timer of a volume ends with it');
  volume.timer = undefined;
  const { spec } = volume.assigned;
  if (csiFails(spec, volume.phase === 'staging' ? 'stage' : 'unstage')) {
    volume.failures += 1;
    volume.timer = context.later(csiBackoff(volume.failures), { kind: 'agent.volume', volumeId });
    return false;
  }
  if (volume.phase === 'staging') {
    volume.phase = 'ready';
    return true;
  }
  state.volumes.delete(volumeId);
  state.unpublished.add(volumeId);
  return false;
}

/** Whether all volumes of a task are ready on this node. */
export function hasVolumes(state: AgentState, { volumes = [] }: Task): boolean {
  return volumes.every(({ volumeId }) => state.volumes.get(volumeId)?.phase === 'ready');
}
