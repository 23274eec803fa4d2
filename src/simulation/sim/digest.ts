// The digest: a rolling hash over everything that happened. Two runs with equal digests are equal, also
// across saves, forks, processes and browsers. It covers each handled event (its time, number, cause, sender
// and recipient, and its body down to two levels), every random number, and whatever a program mixes in (the
// store mixes in the hashes of its tables).

/**
 * Hash tags for data that is not a number. They distinguish a boolean from a number, and an empty array from
 * a missing one.
 */
const tags = {
  nullish: 0x1f83d9ab,
  true: 0x5be0cd19,
  false: 0x6a09e667,
  list: 0x3c6ef372,
  record: 0x510e527f,
  map: 0x2b3e6c1f,
  set: 0x7137449b,
  truncated: 0x4f5c7a21,
};

/** How many items of a list count at the last level. A gossip message can have one for every node. */
const maxLastLevelItems = 64;

/** A 64-bit rolling hash in two 32-bit lanes. */
export class Digest {
  #a = 0x243f6a88;
  #b = 0x85a308d3 | 0;

  /** Mixes any number. */
  mix(value: number): void {
    const low = value | 0;
    this.#mixWord(low);
    if (value === low) return;
    // Times need more than 32 bits, and fractions must count too.
    const high = Math.floor(value / 0x1_0000_0000);
    this.#mixWord((high ^ 0x52dce729) | 0);
    const integer = Math.trunc(value);
    if (value !== integer) this.#mixWord(((value - integer) * 0x8000_0000) | 0);
  }

  #mixWord(word: number): void {
    let a = Math.imul(this.#a ^ word, 0x9e3779b1);
    a ^= a >>> 15;
    this.#a = a;
    const b = Math.imul(this.#b + word, 0x85ebca77);
    this.#b = ((b ^ (b >>> 13)) + a) | 0;
  }

  /**
   * Mixes plain data down to `depth` levels. Below that, containers count only with their kind and size, and
   * objects only with their presence.
   */
  mixData(data: unknown, depth: number): void {
    if (typeof data === 'number') this.mix(data);
    else if (typeof data === 'string') this.#mixWord(hashText(data));
    else if (typeof data === 'boolean') this.#mixWord(data ? tags.true : tags.false);
    else if (typeof data === 'object' && data !== null) this.#mixContainer(data, depth);
    else this.#mixWord(tags.nullish);
  }

  #mixContainer(data: object, depth: number): void {
    if (isRecord(data)) {
      this.#mixWord(depth > 0 ? tags.record : tags.truncated);
      // Own keys come in order of insertion, because IDs are never keys of objects, and so no key looks like
      // an integer.
      if (depth > 0) for (const key in data) this.mixData(data[key], depth - 1);
    } else if (Array.isArray(data)) {
      this.#mixWord(tags.list + data.length);
      const count = depth === 1 ? Math.min(data.length, maxLastLevelItems) : data.length;
      if (depth > 0) for (let i = 0; i < count; i++) this.mixData(data[i], depth - 1);
    } else if (data instanceof Map) {
      this.#mixWord(tags.map + data.size);
      if (depth > 0) {
        for (const [key, item] of data) {
          this.mixData(key, depth - 1);
          this.mixData(item, depth - 1);
        }
      }
    } else if (data instanceof Set) {
      this.#mixWord(tags.set + data.size);
      if (depth > 0) for (const item of data) this.mixData(item, depth - 1);
    }
  }

  /** 16 hexadecimal digits. */
  toString(): string {
    const hex = (lane: number) => (lane >>> 0).toString(16).padStart(8, '0');
    return hex(this.#a) + hex(this.#b);
  }

  save(): readonly [number, number] {
    return [this.#a, this.#b];
  }

  load(saved: readonly [number, number]): void {
    [this.#a, this.#b] = saved;
  }
}

/** Whether plain data is an object other than a list, a Map or a Set. */
function isRecord(data: object): data is Readonly<Record<string, unknown>> {
  return !(Array.isArray(data) || data instanceof Map || data instanceof Set);
}

/** FNV-1a over UTF-16 code units. @param initial the hash of a preceding text, to continue it */
export function hashText(text: string, initial = 0x811c9dc5 | 0): number {
  let hash = initial;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash;
}
