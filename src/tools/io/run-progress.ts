// Shows the progress of a long run on a terminal. A run is synchronous, so no timer fires during it: a watcher of the
// world reads the wall clock instead.

import { fstatSync } from 'node:fs';
import process from 'node:process';
import { formatTime } from '../../lab/base/time.ts';
import { countRunningTasks } from '../../lab/observe/running.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { StatusLine } from './status-line.ts';

/** Milliseconds until the line first appears, and between its updates. */
const delay = 2_000;
const interval = 500;
/** Counting the tasks of a large swarm is slow. Updates become rarer, to take at most this share of the time. */
const maxShare = 0.02;

export interface RunProgress {
  /** Follows a world. A script may have several, one after another. */
  readonly watch: (world: SwarmWorld) => void;
  /** Erases the line. */
  readonly end: () => void;
}

/** Starts the progress line of a run. Undefined unless stderr is a terminal that can redraw a line. */
export function startProgress(): RunProgress | undefined {
  const { stdout, stderr, env } = process;
  if (stderr.isTTY !== true || env.TERM === 'dumb') return undefined;
  const target = fstatSync(stdout.fd);
  const mayReachTerminal = stdout.isTTY === true || target.isFIFO() || target.isSocket();
  return progressOn(new StatusLine(stderr, mayReachTerminal ? [stdout] : []), () => performance.now());
}

/** @param clock the wall clock, in milliseconds */
export function progressOn(line: StatusLine, clock: () => number): RunProgress {
  const start = clock();
  let due = start + delay;
  const update = (world: SwarmWorld): void => {
    const now = clock();
    if (now < due) return;
    const wall = Math.floor((now - start) / 1_000);
    const running = countRunningTasks(world);
    due = now + Math.max(interval, (clock() - now) / maxShare);
    const tasks = `${running} ${running === 1 ? 'task' : 'tasks'} running`;
    line.update(`${formatTime(world.now)} virtual, ${wall} s wall, ${world.handled} events, ${tasks}`);
  };
  return { watch: (world) => world.watch({ handled: () => update(world) }), end: () => line.close() };
}
