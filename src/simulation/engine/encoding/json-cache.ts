// Caches the JSON of stored records. A command that waits for a service fetches the same records at every poll.

/** Records are frozen, so their JSON can only change with its other inputs. */
const cache = new WeakMap<object, { readonly inputs: readonly unknown[]; readonly json: string }>();

/** @param inputs everything besides the record that `encode` depends on, compared by identity */
export function cachedJson(record: object, inputs: readonly unknown[], encode: () => string): string {
  const known = cache.get(record);
  if (known?.inputs.length === inputs.length && known.inputs.every((input, i) => input === inputs[i]))
    return known.json;
  const json = encode();
  cache.set(record, { inputs, json });
  return json;
}
