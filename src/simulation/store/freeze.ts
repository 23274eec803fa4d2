// Deep freezing of stored records. Immer freezes what it creates; this function freezes records that were
// created without a draft.

/** Deep-freezes plain data. An object that is already frozen is assumed to be deeply frozen. */
export function freezeAll<Data extends object>(data: Data): void {
  Object.freeze(data);
  for (const key in data) {
    const content: unknown = data[key];
    if (typeof content === 'object' && content !== null && !Object.isFrozen(content)) freezeAll(content);
  }
}
