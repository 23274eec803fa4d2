// The time that is drawn. Frames arrive about 30 times a second; in between, virtual time is extrapolated.

import { signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { Frame } from '../../protocol.ts';

export interface Instant {
  /** Virtual time in microseconds. */
  readonly now: number;
  /** Wall-clock time in milliseconds. */
  readonly at: number;
}

/** A lower speed is slow motion, in which messages and requests are drawn at their real positions. */
export const slowSpeed = 0.1;
/** Above this speed, they are counted instead of drawn. */
export const maxDrawnSpeed = 10;

/** How long after a frame virtual time is still extrapolated, in milliseconds. */
const longestGuess = 100;

export const drawn = signal<Instant>({ now: 0, at: 0 });
/** The time of the last frame, and the speed since then. */
let anchor = { now: 0, speed: 0, at: 0 };
let movers = 0;
let request = 0;

/** @param at wall-clock time @returns whether virtual time has moved backwards */
export function takeMoment({ now, speed }: Frame, at: number): boolean {
  const isBack = now < anchor.now;
  anchor = { now, speed, at };
  drawn.value = { now, at };
  return isBack;
}

function draw(at: number): void {
  const { now, speed, at: since } = anchor;
  drawn.value = { now: now + Math.min(longestGuess, Math.max(0, at - since)) * 1_000 * speed, at };
  request = requestAnimationFrame(draw);
}

/** Requests animation frames while `moves` is true. */
export function useMotion(moves: boolean): void {
  useEffect(() => {
    if (!moves) return;
    movers += 1;
    if (movers === 1) request = requestAnimationFrame(draw);
    return () => {
      movers -= 1;
      if (movers === 0) cancelAnimationFrame(request);
    };
  }, [moves]);
}
