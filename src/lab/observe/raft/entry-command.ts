// The docker command that a Raft entry came from, as far as its changes reveal it.

import { shortImage } from '../../../simulation/docker/output/tasks.ts';
import type { EntryData } from '../../../simulation/manager/peer.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { Node, Service } from '../../../simulation/model/objects.ts';
import type { ServiceSpec } from '../../../simulation/model/spec.ts';
import { predefinedLabel } from '../../../simulation/model/validate.ts';
import type { Entry } from '../../../simulation/raft/index.ts';
import type { StoreEvent } from '../../../simulation/store/event.ts';

/** Undefined for an entry that a leader component wrote by itself. */
export function commandOfEntry(entry: Entry<EntryData>): string | undefined {
  const [action] = entry.kind === 'normal' && entry.data?.kind === 'transaction' ? entry.data.actions : [];
  return action && commandOf(action);
}

function commandOf(event: StoreEvent): string | undefined {
  switch (event.kind) {
    case 'task':
      return undefined;
    case 'cluster':
      return event.action === 'update' && !equalData(event.before.spec, event.after.spec)
        ? 'docker swarm update'
        : undefined;
    case 'node': {
      if (event.action === 'create') return undefined;
      const { id, spec, description } = event.before;
      const name = description?.hostname ?? id;
      if (event.action === 'remove') return `docker node rm ${name}`;
      return equalData(spec, event.after.spec) ? undefined : nodeUpdateText(spec, event.after.spec, name);
    }
    case 'service': {
      if (event.action === 'create') return `docker service create --name ${event.after.spec.name}`;
      const { spec } = event.before;
      if (event.action === 'remove') return `docker service rm ${spec.name}`;
      const change = specChangeOf(event.before, event.after);
      if (change === 'update') return serviceUpdateText(spec, event.after.spec);
      return change === 'manual rollback' ? `docker service rollback ${spec.name}` : undefined;
    }
    default: {
      if (event.action === 'update') return undefined;
      const { name, labels } = (event.action === 'create' ? event.after : event.before).spec;
      if (labels.some(([key]) => key === predefinedLabel)) return undefined;
      return `docker ${event.kind} ${event.action === 'create' ? 'create' : 'rm'} ${name}`;
    }
  }
}

/**
 * What gave a service another spec; undefined if it has the same. Only an automatic rollback leaves no
 * previous spec.
 */
export function specChangeOf(
  before: Service,
  after: Service,
): 'update' | 'manual rollback' | 'automatic rollback' | undefined {
  if (before.specVersion === after.specVersion) return undefined;
  if (after.updateStatus?.state !== 'rollback_started') return 'update';
  return after.previousSpec === undefined ? 'automatic rollback' : 'manual rollback';
}

function serviceUpdateText(before: ServiceSpec, spec: ServiceSpec): string {
  const flags: string[] = [];
  const image = spec.task.container.image;
  if (before.task.container.image !== image) flags.push(`--image ${shortImage(image)}`);
  if (before.task.forceUpdate !== spec.task.forceUpdate) flags.push('--force');
  const replicas = spec.mode.kind === 'replicated' ? spec.mode.replicas : undefined;
  const previous = before.mode.kind === 'replicated' ? before.mode.replicas : undefined;
  if (replicas !== previous) {
    if (flags.length === 0) return `docker service scale ${spec.name}=${replicas}`;
    flags.push(`--replicas ${replicas}`);
  }
  return ['docker service update', ...flags, spec.name].join(' ');
}

function nodeUpdateText(before: Node['spec'], spec: Node['spec'], name: string): string {
  const flags: string[] = [];
  if (before.availability !== spec.availability) flags.push(`--availability ${spec.availability}`);
  const previous = new Map(before.labels);
  const has = new Map(spec.labels);
  for (const [key, value] of has) if (previous.get(key) !== value) flags.push(`--label-add ${key}=${value}`);
  for (const key of previous.keys()) if (!has.has(key)) flags.push(`--label-rm ${key}`);
  if (before.role !== spec.role) flags.push(`--role ${spec.role}`);
  return ['docker node update', ...flags, name].join(' ');
}
