// Going to another moment: while one is under way, only the last wish waits.

import { effect } from '@preact/signals';
import { tell } from './worker-link.ts';
import { end, now } from './world.ts';

let wish: number | undefined;
let isUnderWay = false;
/** A moment that looks like the one before brings no frame: then the next wish goes after this time, milliseconds. */
const longest = 250;
let timer = 0;

export function seek(to: number): void {
  wish = Math.round(Math.max(0, Math.min(end.peek(), to)));
  go();
}

function go(): void {
  if (isUnderWay || wish === undefined || wish === now.peek()) return;
  isUnderWay = true;
  tell({ kind: 'seek', to: wish });
  wish = undefined;
  clearTimeout(timer);
  timer = window.setTimeout(arrive, longest);
}

function arrive(): void {
  isUnderWay = false;
  go();
}

/** The next frame shows the moment that was asked for. */
export function followSeeks(): void {
  effect(() => {
    now.value;
    arrive();
  });
}
