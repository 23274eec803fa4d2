// Some keys of the JSON output have other names than the fields in the source.

/** A copy of `record` in which each key of `names` has its new name. The order of the keys stays. */
export function withKeysRenamed(record: object, names: Readonly<Record<string, string>>): object {
  return Object.fromEntries(
    Object.entries(record).map(([key, value]) => [Object.hasOwn(names, key) ? names[key] : key, value]),
  );
}
