// Seeks to another moment. While one seek is in flight, only the latest target is queued.

import { effect } from '@preact/signals';
import { tell } from './worker-link.ts';
import { end, now } from './world.ts';

let target: number | undefined;
let isInFlight = false;
/** A seek that changes nothing produces no frame, so the next one is sent after this many milliseconds. */
const timeout = 250;
let timer = 0;

export function seek(to: number): void {
  target = Math.round(Math.max(0, Math.min(end.peek(), to)));
  send();
}

function send(): void {
  if (isInFlight || target === undefined || target === now.peek()) return;
  isInFlight = true;
  tell({ kind: 'seek', to: target });
  target = undefined;
  clearTimeout(timer);
  timer = window.setTimeout(arrive, timeout);
}

function arrive(): void {
  isInFlight = false;
  send();
}

/** A frame with a new time completes the seek. */
export function followSeeks(): void {
  effect(() => {
    now.value;
    arrive();
  });
}
