// Describes changes of cluster volumes for the story.

import type { Volume } from '../../../simulation/model/objects.ts';
import type { StoreEvent } from '../../../simulation/store/event.ts';

/** @param nodeName the host name of a node by its ID */
export function volumeChanges(
  event: StoreEvent<'volume'>,
  nodeName: (id: string) => string,
): readonly string[] {
  if (event.action === 'create') return ['is created'];
  if (event.action === 'remove') return ['is removed'];
  const { before, after } = event;
  const texts: string[] = [];
  if (before.pluginVolumeId !== after.pluginVolumeId) texts.push('is provisioned by its plugin');
  if (before.spec.availability !== after.spec.availability) {
    texts.push(`has availability ${after.spec.availability} (was ${before.spec.availability})`);
  }
  if (before.pendingDelete !== after.pendingDelete) texts.push('is pending deletion');
  const previous = publishStates(before);
  const current = publishStates(after);
  for (const [nodeId, state] of current) {
    if (previous.get(nodeId) !== state) texts.push(publishText(state).replace('%', nodeName(nodeId)));
  }
  for (const nodeId of previous.keys()) if (!current.has(nodeId)) texts.push(`has left ${nodeName(nodeId)}`);
  return texts;
}

function publishStates({ publish }: Volume): ReadonlyMap<string, Volume['publish'][number]['state']> {
  return new Map(publish.map(({ nodeId, state }) => [nodeId, state]));
}

/** `%` stands for the node. */
function publishText(state: Volume['publish'][number]['state']): string {
  switch (state) {
    case 'pending-publish':
      return 'is pending publish to %';
    case 'published':
      return 'is published to %';
    case 'pending-node-unpublish':
      return 'is no longer used on %';
    case 'pending-unpublish':
      return 'is unpublished on %';
  }
}
