// A small map keyed by Raft ID. Checks look up per-manager state on every message. With so few managers, a
// linear search is faster than a Map, which has to hash a 52-bit number.

export class RaftIdMap<Value> {
  readonly #entries: { readonly raftId: number; value: Value }[] = [];

  get(raftId: number): Value | undefined {
    return this.#entries.find((entry) => entry.raftId === raftId)?.value;
  }

  set(raftId: number, value: Value): void {
    const known = this.#entries.find((entry) => entry.raftId === raftId);
    if (known === undefined) this.#entries.push({ raftId, value });
    else known.value = value;
  }

  delete(raftId: number): void {
    const at = this.#entries.findIndex((entry) => entry.raftId === raftId);
    if (at >= 0) this.#entries.splice(at, 1);
  }
}
