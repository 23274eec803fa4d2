// Changes of nodes and other cluster objects, as entries of the timeline.

import { lookupLabel } from '../../../simulation/model/labels.ts';
import type { Node } from '../../../simulation/model/objects.ts';
import { predefinedLabel } from '../../../simulation/model/validate.ts';
import type { StoreEvent } from '../../../simulation/store/event.ts';
import { nodeName } from '../views.ts';
import type { SwarmEvent } from './swarm-event.ts';

/** An entry of the timeline without its time. */
export type UntimedEvent = SwarmEvent extends infer H
  ? H extends SwarmEvent
    ? Omit<H, 'at'>
    : never
  : never;

const implicitLabels = ['com.docker.stack.namespace', predefinedLabel];

export function nodeChanges(event: StoreEvent<'node'>): readonly UntimedEvent[] {
  if (event.action === 'create') return [];
  if (event.action === 'remove') return [{ what: 'node-removed', machine: nodeName(event.before) }];
  const { before, after } = event;
  const machine = nodeName(after);
  const changes: UntimedEvent[] = [];
  const { state } = after.status;
  // After every election all nodes are unknown for some seconds, which is not worth an entry.
  const isNotable = state === 'down' || (state === 'ready' && before.status.state === 'down');
  if (before.status.state !== state && isNotable) changes.push({ what: 'believed', machine, belief: state });
  const { availability, role } = after.spec;
  if (before.spec.availability !== availability)
    changes.push({ what: 'availability', machine, availability });
  if (before.spec.role !== role) changes.push({ what: 'role', machine, role });
  const labels = labelsOf(after).filter((label) => !labelsOf(before).includes(label));
  const removed = before.spec.labels.flatMap(([key]) =>
    lookupLabel(after.spec.labels, key) === undefined ? key : [],
  );
  if (labels.length + removed.length > 0) changes.push({ what: 'labels', machine, labels, removed });
  return changes;
}

export function objectChanges(
  event: StoreEvent<'network' | 'secret' | 'config' | 'volume'>,
): readonly UntimedEvent[] {
  if (event.action === 'update') return [];
  const { spec } = event.action === 'create' ? event.after : event.before;
  // These come with `docker swarm init` or with a stack, which have their own entries.
  if (('ingress' in spec && spec.ingress) || spec.labels.some(([key]) => implicitLabels.includes(key)))
    return [];
  return [{ what: 'object', action: event.action, kind: event.kind, name: spec.name }];
}

function labelsOf({ spec }: Node): readonly string[] {
  return spec.labels.map(([key, value]) => `${key}=${value}`);
}
