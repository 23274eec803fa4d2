// Which nodes the orchestrators consider: those that meet the constraints and are usable.

import { matches, usableConstraints } from '../../model/constraint.ts';
import type { Node } from '../../model/objects.ts';

/** True when `node` meets all constraints. */
export function meetsConstraints(expressions: readonly string[], node: Node): boolean {
  return expressions.length === 0 || matches(usableConstraints(expressions), node);
}

/**
 * True for a node whose tasks must move elsewhere: it is gone, down or drained. Paused, unknown and
 * disconnected nodes keep their tasks (R-O37).
 */
export function isUnusable(node: Node | undefined): boolean {
  return node === undefined || node.status.state === 'down' || node.spec.availability === 'drain';
}
