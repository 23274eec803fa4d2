// Resolves and sorts the network attachments of a service.

import type { Network, NetworkAttachmentConfig } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { type ApiClient, fetchJson } from '../client.ts';
import { objectPath } from '../object-path.ts';
import { compareText } from '../output/format.ts';

/** @throws DaemonError when there is no such network in the swarm */
export function* networkId(client: ApiClient, name: string): Fiber<string> {
  return (yield* fetchJson<Network>(client, objectPath('network', name.trim()), { scope: 'swarm' })).Id;
}

/** Sorts by network ID, so that the same networks give the same spec. */
export function sortAttachments(
  attachments: readonly NetworkAttachmentConfig[],
): readonly NetworkAttachmentConfig[] {
  return [...attachments].sort((a, b) => compareText(a.Target ?? '', b.Target ?? ''));
}
