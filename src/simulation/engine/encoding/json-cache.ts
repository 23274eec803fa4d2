// Caches the JSON of stored records. A command that waits for a service fetches the same records at every poll.

/** Records are frozen, so their JSON can only change with its other inputs. */
const cache = new WeakMap<object, { readonly inputs: readonly unknown[]; readonly json: string }>();

/** @param inputs everything besides the record that `encode` depends on, compared by identity */
export function cachedJson(record: object, inputs: readonly unknown[], encode: () => string): string {
  const known = cache.get(record);
  if (known !== undefined && areSame(known.inputs, inputs)) return known.json;
  const json = encode();
  cache.set(record, { inputs, json });
  return json;
}

/** By owner, the JSON of the records in its last list. */
const lists = new WeakMap<
  object,
  { readonly inputs: readonly unknown[]; readonly json: ReadonlyMap<object, string> }
>();

/** Like `cachedJson` for each record, but it keeps only the JSON of the last list of `owner`. */
export function cachedJsonList<R extends object>(
  owner: object,
  records: readonly R[],
  inputs: readonly unknown[],
  encode: (record: R) => string,
): readonly string[] {
  const last = lists.get(owner);
  const known = last !== undefined && areSame(last.inputs, inputs) ? last.json : undefined;
  const json = new Map<R, string>();
  for (const record of records) json.set(record, known?.get(record) ?? encode(record));
  lists.set(owner, { inputs, json });
  return [...json.values()];
}

function areSame(inputs: readonly unknown[], others: readonly unknown[]): boolean {
  return inputs.length === others.length && inputs.every((input, i) => input === others[i]);
}
