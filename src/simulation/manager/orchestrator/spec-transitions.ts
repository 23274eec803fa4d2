// Spec transitions of a service: how its spec, previous spec, their versions and the update status change
// together (R-O101, R-O104). The functions edit a draft of the record; the control API and the updater use
// them.

import { castDraft, type Draft } from 'immer';
import type { Service } from '../../model/objects.ts';
import type { ServiceSpec } from '../../model/spec.ts';
import { assert } from '../../sim/assert.ts';

/**
 * Sets a new spec from a client, with the object version that the client had read (R-O104). The update status
 * is reset even if nothing differs (R-O105).
 */
export function applyServiceUpdate(draft: Draft<Service>, spec: ServiceSpec, sentVersion: number): void {
  draft.previousSpec = draft.spec;
  draft.previousSpecVersion = draft.specVersion;
  draft.spec = castDraft(spec);
  draft.specVersion = sentVersion;
  delete draft.updateStatus;
}

/**
 * Swaps spec and previous spec because a user has asked for a rollback. The caller has checked that there is
 * a previous spec.
 * @param now the leader's clock, microseconds
 */
export function applyManualRollback(draft: Draft<Service>, now: number): void {
  const { spec, specVersion, previousSpec, previousSpecVersion } = draft;
  assert(previousSpec !== undefined, 'a service rolls back to a previous spec');
  draft.spec = previousSpec;
  draft.specVersion = previousSpecVersion ?? 0;
  draft.previousSpec = spec;
  draft.previousSpecVersion = specVersion;
  draft.updateStatus = {
    state: 'rollback_started',
    message: 'manually requested rollback',
    startedAt: now,
  };
}

/**
 * Starts a new iteration of a job, as every update and manual rollback does: all its tasks must run again
 * (R-O58).
 * @param now the leader's clock, microseconds
 */
export function applyJobIteration(draft: Draft<Service>, now: number): void {
  if (draft.jobStatus === undefined) return;
  draft.jobStatus = { iteration: draft.jobStatus.iteration + 1, lastExecution: now };
}

/**
 * Rolls back as a failure action. The previous spec is removed, so there is never a second rollback (R-O100).
 * The start time stays.
 */
export function applyAutomaticRollback(draft: Draft<Service>, message: string): void {
  const { previousSpec, previousSpecVersion, updateStatus } = draft;
  assert(previousSpec !== undefined, 'a service rolls back to a previous spec');
  assert(updateStatus !== undefined, 'only an update with a status rolls back');
  draft.spec = previousSpec;
  draft.specVersion = previousSpecVersion ?? 0;
  delete draft.previousSpec;
  delete draft.previousSpecVersion;
  updateStatus.state = 'rollback_started';
  updateStatus.message = message;
}
