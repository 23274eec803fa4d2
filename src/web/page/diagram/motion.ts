// The moment that is drawn. Frames come some 30 times a second; between them what belongs to the swarm moves on by the swarm's speed.

import { signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { Frame } from '../../protocol.ts';

export interface Instant {
  /** The swarm's time, microseconds. */
  readonly now: number;
  /** The page's time, milliseconds. */
  readonly at: number;
}

/** How long after a frame the swarm's time is still guessed, milliseconds. */
const longestGuess = 100;

export const drawn = signal<Instant>({ now: 0, at: 0 });
/** The moment of the last frame, and how fast the swarm's time runs from there. */
let anchor = { now: 0, speed: 0, at: 0 };
let movers = 0;
let request = 0;

/** @param at the page's time @returns whether time has gone back */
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

/** Goes on drawing while something moves. */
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
