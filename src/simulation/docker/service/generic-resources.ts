// `--generic-resource`: quantities of user-defined resources, such as `gpu=2`.

import type { GenericResource } from '../../engine/api.ts';
import type { Integer } from '../../model/encoding/integer.ts';
import { attempt, ParseFailure } from '../../model/failure.ts';
import { splitPair } from '../../model/labels.ts';
import { CommandFailure } from '../failure.ts';
import { compareText } from '../output/format.ts';
import { parseInt64 } from './numbers.ts';

/** @throws ParseFailure unless the value has the form `name=value` */
export function checkGenericResource(text: string): void {
  if (!text.includes('=')) {
    throw new ParseFailure(`invalid generic-resource format \`${text}\` expected \`name=value\``);
  }
}

/**
 * Parses resources, in order of first appearance.
 * @throws CommandFailure for named resources, which a service cannot request, and for malformed input
 */
export function readGenericResources(texts: readonly string[]): readonly GenericResource[] {
  const values = new Map<string, string[]>();
  for (const text of texts) {
    const [kind, value] = splitPair(text);
    if (value.includes('=')) throw malformed(`incorrect term ${text}, missing '=' or malformed expression`);
    values.set(kind.trim(), [...(values.get(kind.trim()) ?? []), value.trim()]);
  }
  const read = [...values].map(([kind, given]) => readKind(kind, given));
  const named = read.find(({ names }) => names.length > 0);
  if (named !== undefined) {
    throw new CommandFailure(
      `invalid generic-resource request \`${named.kind}=${named.names[0]}\`, Named Generic Resources is not supported for service create or update`,
    );
  }
  return read.map(({ kind, amount }) => discrete(kind, amount));
}

function discrete(kind: string, amount: Integer): GenericResource {
  return { DiscreteResourceSpec: { Kind: kind || undefined, Value: amount || undefined } };
}

/** Sorts by kind. For a duplicate kind, the last resource wins. */
export function mergeGenericResources(resources: readonly GenericResource[]): readonly GenericResource[] {
  const byKind = new Map(resources.map((resource) => [kindOf(resource), resource]));
  return [...byKind].sort(([a], [b]) => compareText(a, b)).map(([, resource]) => resource);
}

export function kindOf({ DiscreteResourceSpec, NamedResourceSpec }: GenericResource): string {
  return DiscreteResourceSpec?.Kind ?? NamedResourceSpec?.Kind ?? '';
}

function readKind(
  kind: string,
  values: readonly string[],
): { readonly kind: string; readonly amount: Integer; readonly names: readonly string[] } {
  const [first = ''] = values;
  // A number that does not fit an int64 counts as a name.
  const isAmount = (value: string): boolean => attempt(ParseFailure, () => parseInt64(value)) !== undefined;
  if (values.length > 1) {
    if (!values.some(isAmount)) return { kind, amount: 0, names: values };
    throw malformed(`mixed discrete and named resources in expression '${kind}=[${values.join(' ')}]'`);
  }
  if (!isAmount(first)) return { kind, amount: 0, names: values };
  const amount = parseInt64(first);
  if (amount < 0) throw malformed(`cannot ask for negative resource ${kind}`);
  return { kind, amount, names: [] };
}

function malformed(reason: string): CommandFailure {
  return new CommandFailure(
    `invalid generic resource specification: could not parse GenericResource: ${reason}`,
  );
}
