// The periods during which a condition holds for at least one service.

import type { Span } from './swarm-event.ts';

export class Spans {
  readonly #services = new Set<string>();
  readonly #spans: { readonly from: number; to?: number }[] = [];

  /** @returns whether a span has begun or ended */
  set(service: string, holds: boolean, now: number): boolean {
    const held = this.#services.size > 0;
    if (holds) this.#services.add(service);
    else this.#services.delete(service);
    const isHeld = this.#services.size > 0;
    if (held === isHeld) return false;
    const last = this.#spans.at(-1);
    if (isHeld) this.#spans.push({ from: now });
    else if (last !== undefined) last.to = now;
    return true;
  }

  /** Prepends earlier spans. One that is still open ends at `until`. */
  recall(spans: readonly Span[], until: number): void {
    this.#spans.unshift(...spans.map(({ from, to = until }) => ({ from, to: Math.min(to, until) })));
  }

  list(): readonly Span[] {
    return this.#spans.map((span) => ({ ...span }));
  }
}
