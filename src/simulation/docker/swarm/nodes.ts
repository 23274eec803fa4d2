// Node lookup and update, shared by the node commands.

import type { Info, Node, NodeSpec } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { type ApiClient, fetchJson, fetchList, fetchText, parseResponse, send } from '../client.ts';
import { CommandFailure } from '../failure.ts';
import { entriesOf, sortedMap } from '../maps.ts';
import { objectPath } from '../object-path.ts';

/**
 * Resolves `self` to the ID of the connected engine's node.
 * @throws CommandFailure
 */
export function* nodeReference(client: ApiClient, reference: string): Fiber<string> {
  if (reference !== 'self') return reference;
  const info = yield* fetchJson<Info>(client, '/info');
  if (info.Swarm.NodeID !== '') return info.Swarm.NodeID;
  // Listing nodes fails with a more helpful error.
  yield* fetchList<Node>(client, '/nodes');
  throw new CommandFailure('node ID not found in /info');
}

/** The identifiers of the nodes that are not down. */
export function* activeNodes(client: ApiClient): Fiber<ReadonlySet<string>> {
  return yield* pollActiveNodes(client)();
}

/** `activeNodes` for repeated calls. A response is parsed only if it differs from the previous one. */
export function pollActiveNodes(client: ApiClient): () => Fiber<ReadonlySet<string>> {
  let last: { readonly text: string; readonly active: ReadonlySet<string> } | undefined;
  return function* () {
    const text = yield* fetchText(client, '/nodes');
    if (last?.text !== text) {
      const nodes = parseResponse<readonly Node[] | null>(text) ?? [];
      const active = new Set(nodes.filter(({ Status }) => Status.State !== 'down').map(({ ID }) => ID));
      last = { text, active };
    }
    return last.active;
  };
}

/**
 * Updates nodes in order and stops at the first failure.
 * @param change returns the new spec, or undefined to skip the node
 * @param onUpdated called with the reference of each updated node
 */
export function* updateNodes(
  client: ApiClient,
  references: readonly string[],
  change: (node: Node) => NodeSpec | undefined,
  onUpdated: (reference: string) => void,
): Fiber<void> {
  for (const reference of references) {
    const node = yield* fetchJson<Node>(client, objectPath('node', reference));
    const spec = change(node);
    if (spec === undefined) continue;
    const query = { version: String(node.Version.Index ?? 0) };
    yield* send(client, { method: 'POST', path: `/nodes/${node.ID}/update`, query, body: specInOrder(spec) });
    onUpdated(reference);
  }
}

/** Orders the fields as Go encodes them. */
function specInOrder({ Name, Labels, Role, Availability }: NodeSpec): NodeSpec {
  return {
    Name: Name || undefined,
    Labels: Labels ? sortedMap(entriesOf(Labels)) : null,
    Role,
    Availability,
  };
}
