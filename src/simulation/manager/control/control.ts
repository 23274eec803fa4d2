// The control API on the leader: changes requested by users and joining nodes, each in one transaction. A
// rejected change throws a CallFailure with Docker's error message and changes nothing.

import type { ControlChange, ControlResult } from '../../model/calls.ts';
import type { CallFailure } from '../../model/failure.ts';
import type { Cluster } from '../../model/objects.ts';
import { unreachable } from '../../sim/assert.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Transaction } from '../../store/transaction.ts';
import { lostLeadership, proposalDropped } from '../error-messages.ts';
import type { LeaderContext } from '../leader-context.ts';
import type { JobOutcome, Reactor } from '../reactor.ts';
import { attachNetwork, detachNetwork } from './attachment.ts';
import { bootstrap } from './bootstrap.ts';
import { issueCertificate, renewCertificate } from './certificate.ts';
import { updateCluster } from './cluster.ts';
import { removeNode, updateNode } from './node.ts';
import { createFile, createNetwork, removeFile, removeNetwork, updateFile } from './resource.ts';
import { advanceRotation, rotationInterval } from './root-rotation.ts';
import { createService, removeService, updateService } from './service.ts';
import { createVolume, removeVolume, updateVolume } from './volume.ts';

/** The next step of a root rotation, as a job and as the timer that queues it. */
export interface RotationStep {
  readonly kind: 'rotate-root';
}

export type ControlJob =
  /** The first transaction of every new leader. */
  | { readonly kind: 'bootstrap' }
  | RotationStep
  | { readonly kind: 'change'; readonly call: ControlChange; readonly route: readonly string[] };

export interface ControlState {
  /** The result of the change in flight; it is sent once the change is committed. */
  result: ControlResult | undefined;
  /** Whether the next step of a root rotation is queued or has its timer. */
  isRotating?: boolean;
}

export type ControlContext = LeaderContext<RotationStep, ControlJob>;

export const controlReactor: Reactor<ControlState, RotationStep, ControlJob> = {
  start(context: ControlContext): ControlState {
    context.request({ kind: 'bootstrap' });
    const state = { result: undefined };
    beginRotation(context, state, context.store.list('cluster')[0]);
    return state;
  },

  change(context: ControlContext, state: ControlState, event: StoreEvent): void {
    if (event.kind === 'cluster' && event.action === 'update') beginRotation(context, state, event.after);
  },

  commit(): void {},

  timer(context: ControlContext, _state: ControlState, step: RotationStep): void {
    context.request(step);
  },

  write(context: ControlContext, state: ControlState, job: ControlJob, tx: Transaction): 'done' {
    if (job.kind === 'bootstrap') bootstrap(context, tx);
    else if (job.kind === 'rotate-root') advanceRotation(tx, (bound) => context.random('ca', bound));
    else state.result = change(context, tx, job.call);
    return 'done';
  },

  written(context: ControlContext, state: ControlState, job: ControlJob, outcome: JobOutcome): void {
    if (job.kind === 'rotate-root') {
      state.isRotating = outcome !== 'lost' && context.store.list('cluster')[0]?.rootRotation !== undefined;
      if (state.isRotating) context.later(rotationInterval, job);
    }
    if (job.kind !== 'change') return;
    const { id } = job.call;
    if (outcome === 'committed' && state.result !== undefined) {
      context.reply(job.route, { method: 'control.done', id, result: state.result });
    } else {
      context.reply(job.route, {
        method: 'control.failed',
        id,
        error: { code: 'Unknown', message: outcome === 'dropped' ? proposalDropped : lostLeadership },
      });
    }
  },

  refused(context: ControlContext, _state: ControlState, job: ControlJob, failure: CallFailure): void {
    if (failure.simplification !== undefined) context.simplified(failure.simplification);
    // A demoted leader may hand over before its first transaction. The next leader then runs its own.
    if (job.kind !== 'change') return;
    const { code, message } = failure;
    context.reply(job.route, { method: 'control.failed', id: job.call.id, error: { code, message } });
  },
};

function beginRotation(context: ControlContext, state: ControlState, cluster: Cluster | undefined): void {
  if (cluster?.rootRotation === undefined || state.isRotating) return;
  state.isRotating = true;
  context.request({ kind: 'rotate-root' });
}

function change(context: ControlContext, tx: Transaction, call: ControlChange): ControlResult {
  switch (call.method) {
    case 'service.create':
      return done(createService(context, tx, call.spec));
    case 'service.update':
      return done(updateService(tx, call));
    case 'service.remove':
      return done(removeService(tx, call.serviceId));
    case 'node.update':
      return done(updateNode(context, tx, call));
    case 'node.remove':
      return done(removeNode(context, tx, call.nodeId, call.force));
    case 'network.create':
      return done(createNetwork(context, tx, call.spec));
    case 'network.remove':
      return done(removeNetwork(tx, call.networkId));
    case 'network.attach':
      return done(attachNetwork(tx, context.newId(), call));
    case 'network.detach':
      return done(detachNetwork(tx, call));
    case 'config.create':
      return done(createFile(context, tx, 'config', call.spec));
    case 'config.update':
      return done(updateFile(tx, 'config', call.configId, call));
    case 'config.remove':
      return done(removeFile(tx, 'config', call.configId));
    case 'secret.create':
      return done(createFile(context, tx, 'secret', call.spec));
    case 'secret.update':
      return done(updateFile(tx, 'secret', call.secretId, call));
    case 'secret.remove':
      return done(removeFile(tx, 'secret', call.secretId));
    case 'volume.create':
      return done(createVolume(context, tx, call.spec));
    case 'volume.update':
      return done(updateVolume(tx, call));
    case 'volume.remove':
      return done(removeVolume(tx, call.volumeId, call.force));
    case 'cluster.update':
      return done(updateCluster(context, tx, call));
    case 'swarm.join':
      return issueCertificate(context, tx, call);
    case 'swarm.renew':
      return renewCertificate(context, tx, call.nodeId);
    default:
      return unreachable(call);
  }
}

function done(recordId: string): ControlResult {
  return { kind: 'done', recordId };
}
