// Named random streams. One stream per purpose and entity ("latency/m1/m2", "election/m3"), each derived from
// the run's seed and its own name alone, so that a draw added or removed in one place shifts no other. A
// stream's state is four integers.

import { sha256 } from '@noble/hashes/sha2.js';
import seedrandom from 'seedrandom';
import { assert } from './assert.ts';
import { isLegacySeed, plainSeed } from './seed.ts';

/** The state of a xor128 generator. */
interface Xor128 {
  readonly x: number;
  readonly y: number;
  readonly z: number;
  readonly w: number;
}

export type StreamState = Xor128;

export interface Stream {
  /** Uniform in [0, bound), a safe positive integer. */
  draw(bound: number): number;
}

const two32 = 0x1_0000_0000;
const encoder = new TextEncoder();

class Xor128Stream implements Stream {
  generator: seedrandom.StatefulPRNG<StreamState>;
  readonly #onDraw: (drawn: number) => void;

  constructor(generator: seedrandom.StatefulPRNG<StreamState>, onDraw: (drawn: number) => void) {
    this.generator = generator;
    this.#onDraw = onDraw;
  }

  draw(bound: number): number {
    // Not an assert, which would build the message for every draw.
    if (!Number.isSafeInteger(bound) || bound <= 0) {
      throw new Error(`a draw needs a positive integer bound, got ${bound}`);
    }
    const word = this.generator.int32() >>> 0;
    // One word is enough up to 2^32; above that, 21 more high bits are added. IEEE doubles give the same
    // result in every engine.
    const drawn =
      bound <= two32
        ? Math.floor((word / two32) * bound)
        : ((this.generator.int32() >>> 11) * two32 + word) % bound;
    this.#onDraw(drawn);
    return drawn;
  }
}

function legacyGenerator(seed: string, name: string): seedrandom.StatefulPRNG<StreamState> {
  return seedrandom.xor128(`${seed}/${name}`, { state: true });
}

/** A stream whose numbers are the same in every release. Use only one per seed, because two would be correlated. */
export function stableStream(seed: string, name: string): Stream {
  return new Xor128Stream(legacyGenerator(seed, name), () => {});
}

/**
 * xor128 is linear, and so is its own way of turning a text into a state. Two names would then give streams that
 * differ by the same mask for every seed. A hash that is not linear makes them independent.
 */
function hashedState(text: string): StreamState {
  const words = new DataView(sha256(encoder.encode(text)).buffer);
  return { x: words.getInt32(0), y: words.getInt32(4), z: words.getInt32(8), w: words.getInt32(12) };
}

/** All random streams of a run, created on first use. */
export class Streams {
  #seed: string;
  readonly #onDraw: (drawn: number) => void;
  readonly #streams = new Map<string, Xor128Stream>();

  /** @param onDraw called with every number drawn, so that the digest covers it */
  constructor(seed: string, onDraw: (drawn: number) => void) {
    this.#seed = seed;
    this.#onDraw = onDraw;
  }

  stream(name: string): Stream {
    const existing = this.#streams.get(name);
    if (existing !== undefined) return existing;
    const created = new Xor128Stream(this.#generatorOf(name), this.#onDraw);
    this.#streams.set(name, created);
    return created;
  }

  /**
   * A number in [0, bound) that depends only on the seed, the name and the time. It keeps no state, so a watcher can
   * draw it without changing any other number.
   */
  drawAt(name: string, time: number, bound: number): number {
    const { x } = hashedState(JSON.stringify([this.#seed, name, time]));
    return Math.floor(((x >>> 0) / two32) * bound);
  }

  get seed(): string {
    return this.#seed;
  }

  /**
   * Continues each stream as the same stream of another seed, at the position that it has reached. Restarting a stream
   * would repeat its numbers, and so its IDs, whenever a seed is used twice.
   */
  reseed(seed: string): void {
    const used = [...this.#streams].map(([name, stream]) => ({
      name,
      stream,
      steps: this.#stepsOf(name, stream),
    }));
    this.#seed = seed;
    for (const { name, stream, steps } of used) stream.generator = this.#generatorOf(name, steps);
  }

  /** Takes back the last number of a stream, whose bound must not exceed 2^32. */
  rewind(name: string): void {
    const stream = this.#streams.get(name);
    if (stream !== undefined) stream.generator = this.#generatorOf(name, this.#stepsOf(name, stream) - 1);
  }

  #generatorOf(name: string, steps = 0): seedrandom.StatefulPRNG<StreamState> {
    const generator = isLegacySeed(this.#seed)
      ? legacyGenerator(plainSeed(this.#seed), name)
      : seedrandom.xor128('', { state: hashedState(JSON.stringify([this.#seed, name])) });
    for (let i = 0; i < steps; i++) generator.int32();
    return generator;
  }

  /** Counts a stream's steps by replaying it until it has the same state, because saved streams have no count. */
  #stepsOf(name: string, stream: Xor128Stream): number {
    const { x, y, z, w } = stream.generator.state();
    const generator = this.#generatorOf(name);
    // The last word of the state is the last result.
    for (let steps = 0, word = generator.state().w; ; steps++, word = generator.int32()) {
      const state = word === w ? generator.state() : undefined;
      if (state?.x === x && state.y === y && state.z === z) return steps;
      assert(steps < two32, 'a stream comes from its seed');
    }
  }

  save(): [name: string, state: StreamState][] {
    return [...this.#streams].map(([name, stream]) => [name, stream.generator.state()]);
  }

  load(saved: readonly (readonly [name: string, state: StreamState])[]): void {
    this.#streams.clear();
    for (const [name, state] of saved) {
      this.#streams.set(name, new Xor128Stream(seedrandom.xor128('', { state }), this.#onDraw));
    }
  }
}
