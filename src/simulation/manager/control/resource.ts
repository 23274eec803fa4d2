// Control API: networks, configs and secrets.

import { castDraft } from 'immer';
import { equalData } from '../../model/equal.ts';
import { CallFailure } from '../../model/failure.ts';
import { lookupLabel } from '../../model/labels.ts';
import type { Task } from '../../model/objects.ts';
import type { FileSpec, NetworkSpec, PortConfig } from '../../model/spec.ts';
import { TaskState } from '../../model/state.ts';
import {
  predefinedLabel,
  validateConfigSpec,
  validateNetworkSpec,
  validateSecretSpec,
} from '../../model/validate.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { ControlContext } from './control.ts';
import { requireRecord } from './query.ts';
import { expectVersion } from './version.ts';

export function createNetwork(context: ControlContext, tx: Transaction, spec: NetworkSpec): string {
  validateNetworkSpec(spec);
  if (tx.findByName('network', spec.name) !== undefined) {
    throw new CallFailure('AlreadyExists', `network with name ${spec.name} already exists`);
  }
  const ingress = tx.list('network').find((network) => network.spec.ingress);
  if (spec.ingress && ingress !== undefined) {
    throw new CallFailure('AlreadyExists', `ingress network (${ingress.id}) is already present`);
  }
  return tx.create('network', { id: context.newId(), spec }).id;
}

export function removeNetwork(tx: Transaction, networkId: string): string {
  const network = requireRecord(tx, 'network', networkId);
  const dependent = tx
    .list('service')
    .find(({ spec }) =>
      spec.task.networks.some(({ target }) => target === networkId || target === network.spec.name),
    );
  if (network.spec.ingress) checkIngressUnused(tx);
  if (lookupLabel(network.spec.labels, predefinedLabel) !== undefined) {
    const message = `network ${networkId} (${network.spec.name}) is a swarm predefined network and cannot be removed`;
    throw new CallFailure('FailedPrecondition', message);
  }
  if (dependent !== undefined) {
    throw new CallFailure('FailedPrecondition', `network ${networkId} is in use by service ${dependent.id}`);
  }
  const task = tx.list('task').find((each) => uses(each, networkId));
  if (task !== undefined) {
    throw new CallFailure('FailedPrecondition', `network ${networkId} is in use by task ${task.id}`);
  }
  tx.remove('network', networkId);
  return networkId;
}

/** Whether a task that runs, or is about to, uses a network. */
function uses({ networks, desiredState, status }: Task, networkId: string): boolean {
  const isLive = desiredState <= TaskState.Running && status.state <= TaskState.Running;
  return isLive && networks.some((attachment) => attachment.networkId === networkId);
}

function checkIngressUnused(tx: Transaction): void {
  const publishes = ({ publishMode }: PortConfig): boolean => publishMode === 'ingress';
  const dependent = tx.list('service').find(({ spec }) => spec.endpoint?.ports.some(publishes));
  if (dependent === undefined) return;
  const message = `ingress network cannot be removed because service ${dependent.id} depends on it`;
  throw new CallFailure('FailedPrecondition', message);
}

/** Configs and secrets differ only in their kind and in what a valid spec is. */
type FileKind = 'config' | 'secret';

export function createFile(context: ControlContext, tx: Transaction, kind: FileKind, spec: FileSpec): string {
  if (kind === 'config') validateConfigSpec(spec);
  else validateSecretSpec(spec);
  if (tx.findByName(kind, spec.name) !== undefined) {
    throw new CallFailure('AlreadyExists', `${kind} ${spec.name} already exists`);
  }
  return tx.create(kind, { id: context.newId(), spec }).id;
}

export function updateFile(
  tx: Transaction,
  kind: FileKind,
  id: string,
  { version, spec }: { readonly version: number; readonly spec: FileSpec },
): string {
  const file = requireRecord(tx, kind, id);
  checkOnlyLabelsChange(file.spec, spec);
  expectVersion(file, version);
  tx.update(kind, id, (draft) => {
    draft.spec.labels = castDraft(spec.labels);
  });
  return id;
}

export function removeFile(tx: Transaction, kind: FileKind, id: string): string {
  const { name } = requireRecord(tx, kind, id).spec;
  const dependents = tx.list('service').filter(({ spec: { task } }) => {
    const references = kind === 'config' ? task.container.configs : task.container.secrets;
    return references.some((reference) => reference.id === id);
  });
  checkUnused(
    kind,
    name,
    dependents.map(({ spec }) => spec.name),
  );
  tx.remove(kind, id);
  return id;
}

/** Rejects changes to anything but labels. The request may omit the data. */
function checkOnlyLabelsChange(stored: FileSpec, wanted: FileSpec): void {
  const sameName = wanted.name === stored.name;
  if (sameName && (wanted.data === '' || equalData(wanted.data, stored.data))) return;
  throw new CallFailure('InvalidArgument', 'only updates to Labels are allowed');
}

function checkUnused(kind: FileKind, name: string, services: readonly string[]): void {
  if (services.length === 0) return;
  const noun = services.length === 1 ? 'service' : 'services';
  const by = services.join(', ');
  throw new CallFailure('InvalidArgument', `${kind} '${name}' is in use by the following ${noun}: ${by}`);
}
