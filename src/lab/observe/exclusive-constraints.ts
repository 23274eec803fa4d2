// Finds placement constraints that no node can meet at the same time, whatever its labels and attributes are.

import { type Constraint, matches, usableConstraints } from '../../simulation/model/constraint.ts';
import { formatIpv4, parseSubnet } from '../../simulation/model/networking/ip.ts';
import type { Node } from '../../simulation/model/objects.ts';

/**
 * The constraints of one key that exclude each other, as written, such as `node.labels.zone==a` and
 * `node.labels.zone==b`. Empty if there are none. The scheduler's matcher decides, on imaginary nodes.
 * @param nodes the nodes of the swarm. One of them is the model for the imaginary nodes
 */
export function exclusiveConstraints(
  expressions: readonly string[],
  nodes: readonly Node[],
): readonly string[] {
  const model = nodes.find(({ description }) => description !== undefined);
  const constraints = usableConstraints(expressions);
  const areExclusive = (a: Constraint, b: Constraint): boolean => {
    if (model === undefined || a.field !== b.field || a.label !== b.label) return false;
    // The empty value stands for all values that neither constraint names.
    const possible = ['', ...[a, b].flatMap(valuesOf)].flatMap((value) => nodesWith(model, a.label, value));
    const canHold = (...all: readonly Constraint[]) => possible.some((node) => matches(all, node));
    return canHold(a) && canHold(b) && !canHold(a, b);
  };
  const hasOpposite = (a: Constraint) => constraints.some((b) => areExclusive(a, b));
  const first = constraints.find(hasOpposite);
  return expressions.filter((_, i) => {
    const each = constraints[i];
    return each && each.field === first?.field && each.label === first.label && hasOpposite(each);
  });
}

/** For a subnet, its first and last address. A smaller subnet cannot contain both. */
function valuesOf({ field, value }: Constraint): readonly string[] {
  const subnet = field === 'ip' ? parseSubnet(value) : undefined;
  return subnet ? [subnet.base, subnet.base + 2 ** (32 - subnet.prefix) - 1].map(formatIpv4) : [value];
}

/** A manager and a worker, whose label and all other attributes have the value. */
function nodesWith(model: Node, label: string, value: string): readonly Node[] {
  const { spec, status, description } = model;
  const labels = [[label, value] as const];
  const platform = { os: value, architecture: value };
  return (['manager', 'worker'] as const).map((role) => ({
    ...model,
    id: value,
    role,
    spec: { ...spec, labels },
    status: { ...status, addr: value },
    ...(description && { description: { ...description, hostname: value, platform, engineLabels: labels } }),
  }));
}
