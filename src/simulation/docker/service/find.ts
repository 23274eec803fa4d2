// Service lookup by name, ID or ID prefix.

import type { Service } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { type ApiClient, fetchJson } from '../client.ts';
import { objectPath } from '../object-path.ts';

/**
 * Ignores whitespace around the reference.
 * @throws CommandFailure for an empty reference
 */
export function servicePath(ref: string): string {
  return objectPath('service', ref.trim());
}

/** The service as it is stored, without defaults, so that it can be changed and sent back (D-E29). */
export function* findService(client: ApiClient, ref: string): Fiber<Service> {
  return yield* fetchJson<Service>(client, servicePath(ref), { insertDefaults: 'false' });
}
