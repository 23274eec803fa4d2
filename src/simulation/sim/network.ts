// The network: one link per direction between two machines, created when it is first used. It decides whether
// and when a message arrives, and does not look at the message. The fault model is in fault.ts.

import type { LinkSettings, Ratio } from './fault.ts';
import type { Stream, Streams } from './random.ts';

/** The plain data of a link. */
export interface LinkState {
  readonly from: string;
  readonly to: string;
  settings: LinkSettings;
  cut: boolean;
  /** How often the link was cut. A message that was sent before the last cut was in flight then, and is lost. */
  cuts: number;
  /** The latest time of arrival so far. Messages keep their order unless a fault reorders them. */
  lastArrival: number;
}

const localJitter = 300;

/**
 * The settings of a local network: 0.2 to 0.5 ms, and no loss. Each link gets an object of its own, because a
 * saved world distinguishes shared data from equal data.
 */
export function localNetwork(): LinkSettings {
  return {
    latency: 200,
    jitter: localJitter,
    loss: { num: 0, den: 1 },
    duplicate: { num: 0, den: 1 },
    reorder: { num: 0, den: 1 },
  };
}

/** Whether every message arrives once, and after about the same time. */
export function isSteady({ jitter, loss, duplicate, reorder }: LinkSettings): boolean {
  return jitter <= localJitter && loss.num === 0 && duplicate.num === 0 && reorder.num === 0;
}

type StreamPurpose = 'latency' | 'loss' | 'duplicate' | 'reorder';

/** A link with its random streams. */
export class Link {
  readonly state: LinkState;
  readonly #streams: Streams;
  /** Cached streams: looking one up by name costs more than drawing from it. */
  #latency: Stream | undefined;
  #loss: Stream | undefined;
  #duplicate: Stream | undefined;
  #reorder: Stream | undefined;
  readonly #isForProbes: boolean;
  #forProbes: Link | undefined;

  constructor(state: LinkState, streams: Streams, isForProbes = false) {
    this.state = state;
    this.#streams = streams;
    this.#isForProbes = isForProbes;
  }

  /**
   * This link as probe requests see it: a message holds up no other message, and its fate depends only on its time.
   * While the link is steady, it draws no random numbers.
   */
  get forProbes(): Link {
    this.#forProbes ??= new Link(this.state, this.#streams, true);
    return this.#forProbes;
  }

  #draw(purpose: StreamPurpose, bound: number, now: number): number {
    if (this.#isForProbes) return this.#streams.drawAt(this.#streamName(purpose), now, bound);
    switch (purpose) {
      case 'latency':
        this.#latency ??= this.#stream(purpose);
        return this.#latency.draw(bound);
      case 'loss':
        this.#loss ??= this.#stream(purpose);
        return this.#loss.draw(bound);
      case 'duplicate':
        this.#duplicate ??= this.#stream(purpose);
        return this.#duplicate.draw(bound);
      case 'reorder':
        this.#reorder ??= this.#stream(purpose);
        return this.#reorder.draw(bound);
    }
  }

  #stream(purpose: StreamPurpose): Stream {
    return this.#streams.stream(this.#streamName(purpose));
  }

  #streamName(purpose: StreamPurpose): string {
    return `${purpose}/${this.state.from}/${this.state.to}`;
  }

  #happens(ratio: Ratio, purpose: StreamPurpose, now: number): boolean {
    if (ratio.num === 0) return false;
    return this.#draw(purpose, ratio.den, now) < ratio.num;
  }

  /** The arrival time of a message that is sent now; undefined if it is lost. */
  arrival(now: number): number | undefined {
    if (this.state.cut || this.#happens(this.state.settings.loss, 'loss', now)) return undefined;
    return this.#arrival(now);
  }

  /** The time at which the second copy of a message arrives; undefined if there is none. */
  duplicate(now: number): number | undefined {
    return this.#happens(this.state.settings.duplicate, 'duplicate', now) ? this.#arrival(now) : undefined;
  }

  #arrival(now: number): number {
    const { settings } = this.state;
    let at = now + settings.latency;
    if (this.#isForProbes && isSteady(settings)) return at + Math.floor(settings.jitter / 2);
    if (settings.jitter > 0) at += this.#draw('latency', settings.jitter + 1, now);
    if (this.#happens(settings.reorder, 'reorder', now))
      return at + this.#draw('reorder', 4 * settings.latency + 1, now);
    if (this.#isForProbes) return at;
    if (at < this.state.lastArrival) at = this.state.lastArrival;
    else this.state.lastArrival = at;
    return at;
  }
}

export class Network {
  readonly #streams: Streams;
  readonly #links = new Map<string, Map<string, Link>>();

  constructor(streams: Streams) {
    this.#streams = streams;
  }

  link(from: string, to: string): Link {
    const row = this.#row(from);
    let link = row.get(to);
    if (link === undefined) {
      link = new Link(
        { from, to, settings: localNetwork(), cut: false, cuts: 0, lastArrival: 0 },
        this.#streams,
      );
      row.set(to, link);
    }
    return link;
  }

  #row(from: string): Map<string, Link> {
    let row = this.#links.get(from);
    if (row === undefined) {
      row = new Map();
      this.#links.set(from, row);
    }
    return row;
  }

  cut(from: string, to: string): void {
    const { state } = this.link(from, to);
    if (state.cut) return;
    state.cut = true;
    state.cuts += 1;
  }

  /** Cuts a new host off from each of `hosts` that is cut off from all the others. */
  extendIsolations(added: string, hosts: readonly string[]): void {
    for (const host of hosts.length > 1 ? hosts : []) {
      if (!hosts.every((other) => other === host || this.isCut(host, other))) continue;
      this.cut(host, added);
      this.cut(added, host);
    }
  }

  restore(from: string, to: string): void {
    this.link(from, to).state.cut = false;
  }

  isCut(from: string, to: string): boolean {
    return this.#links.get(from)?.get(to)?.state.cut ?? false;
  }

  settingsOf(from: string, to: string): LinkSettings {
    return this.#links.get(from)?.get(to)?.state.settings ?? localNetwork();
  }

  hasCutLink(): boolean {
    return this.save().some(({ cut }) => cut);
  }

  /** Restores every cut link. Link settings are unchanged. */
  heal(): void {
    for (const row of this.#links.values()) for (const link of row.values()) link.state.cut = false;
  }

  save(): readonly LinkState[] {
    return [...this.#links.values()].flatMap((row) => [...row.values()].map((link) => link.state));
  }

  load(saved: readonly LinkState[]): void {
    this.#links.clear();
    for (const state of saved) {
      this.#row(state.from).set(state.to, new Link(state, this.#streams));
    }
  }
}
