// Finds likely typos in placement constraints and preferences, which Docker accepts without a
// warning. For example, if no node meets `node.labels.zoen==a` and worker1 has the label `zone=a`, the user
// probably meant `node.labels.zone==a`.

import { meetsConstraints } from '../../../simulation/manager/orchestrator/placement.ts';
import {
  type Constraint,
  engineLabelPrefix,
  nodeLabelPrefix,
  usableConstraints,
} from '../../../simulation/model/constraint.ts';
import type { Node } from '../../../simulation/model/objects.ts';
import type { Typo } from './cause.ts';

type Attribute = readonly [key: string, value: string];

/** Images and nodes have different names for an architecture. */
const architectures: ReadonlyMap<string, string> = new Map([
  ['amd64', 'x86_64'],
  ['arm64', 'aarch64'],
]);

/** Returns the constraints that no node meets. Constraints with a likely correction come first. */
export function constraintTypos(constraints: readonly string[], nodes: readonly Node[]): readonly Typo[] {
  const typos = constraints
    .filter((written) => !nodes.some((node) => meetsConstraints([written], node)))
    .flatMap((written) =>
      usableConstraints([written]).map((parsed): Typo => {
        const meant = intendedConstraint(parsed, nodes.flatMap(attributesOf));
        const host = meant && nodes.find((each) => meetsConstraints([meant], each))?.description?.hostname;
        return meant && host ? { written, meant, host } : { written };
      }),
    );
  return typos.toSorted((a, b) => Number(a.meant === undefined) - Number(b.meant === undefined));
}

/** Returns the key of an existing label that resembles the descriptor of a spread preference. */
export function intendedLabel(descriptor: string, nodes: readonly Node[]): string | undefined {
  return nodes.flatMap(labelsOf).find(([key]) => resembles(bareKey(descriptor), bareKey(key)))?.[0];
}

function intendedConstraint(
  { key, operator, value }: Constraint,
  attributes: readonly Attribute[],
): string | undefined {
  const similar = attributes.filter(([known]) => resembles(bareKey(key), bareKey(known)));
  if (operator === '!=') return similar[0] && `${similar[0][0]}!=${value}`;
  const match = similar.find(([, known]) => resembles(value, known) || architectures.get(value) === known);
  const isLabel = (known: string) => known.startsWith(nodeLabelPrefix) || known.startsWith(engineLabelPrefix);
  return (match ?? similar.find(([name, known]) => isLabel(name) && abbreviates(value, known)))?.join('==');
}

/** Whether one word is a prefix of the other, as with `prod` and `production`, but not `prod-eu` or `prod2`. */
function abbreviates(one: string, other: string): boolean {
  const [short, long] = one.length < other.length ? [one, other] : [other, one];
  return short.length >= 3 && /^[a-z]+$/i.test(long) && long.toLowerCase().startsWith(short.toLowerCase());
}

/** A node's labels and engine labels, with prefixed keys such as `node.labels.zone`. */
export function labelsOf({ spec, description }: Node): readonly Attribute[] {
  return [
    ...spec.labels.map(([key, value]): Attribute => [nodeLabelPrefix + key, value]),
    ...(description?.engineLabels ?? []).map(([key, value]): Attribute => [engineLabelPrefix + key, value]),
  ];
}

function attributesOf(node: Node): readonly Attribute[] {
  const { description, role } = node;
  if (description === undefined) return labelsOf(node);
  return [
    ...labelsOf(node),
    ['node.role', role],
    ['node.hostname', description.hostname],
    ['node.platform.os', description.platform.os],
    ['node.platform.arch', description.platform.architecture],
  ];
}

/** Strips a key's prefix, even a partial or misspelled one: `node.label.zone` becomes `zone`. */
function bareKey(key: string): string {
  return key.replace(/^((nodes?|engine|labels?|lables?|platform)\.)+/i, '');
}

/**
 * Whether two words differ only in case, or by swapped, doubled, missing or extra letters. A different
 * letter or digit is not taken for a typo: `zone-a` is not `zone-b`, and `worker1` is not `worker10`.
 */
function resembles(written: string, known: string): boolean {
  const [one, other] = [written.toLowerCase(), known.toLowerCase()];
  if (one === other) return true;
  const undoubled = (word: string): string => word.replace(/([a-z])\1/g, '$1');
  if (other.length > 2 && undoubled(one) === undoubled(other)) return true;
  if (other.length < 4 || one.replace(/\D/g, '') !== other.replace(/\D/g, '')) return false;
  const [short, long] = one.length < other.length ? [one, other] : [other, one];
  const lacksOneLetter = [...long].some((_, i) => long.slice(0, i) + long.slice(i + 1) === short);
  const swapsTwoLetters = [...one].some(
    (letter, i) => one.slice(0, i) + one.charAt(i + 1) + letter + one.slice(i + 2) === other,
  );
  return lacksOneLetter || swapsTwoLetters;
}
