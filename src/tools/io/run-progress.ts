// Shows the progress of a long command on a terminal. A run is synchronous, so no timer fires during it: a watcher of the
// world reads the wall clock instead.

import { fstatSync } from 'node:fs';
import process from 'node:process';
import { formatTime } from '../../lab/base/time.ts';
import { count } from '../../lab/base/wording.ts';
import { senderLine } from '../../lab/observe/cause/sender.ts';
import { countRunningTasks } from '../../lab/observe/running.ts';
import type { Session } from '../../lab/session/session.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { inert } from './output.ts';
import { Progress, type ProgressDisplay } from './progress.ts';
import { StatusLine } from './status-line.ts';

/** Milliseconds until the line first appears, and between its updates. */
const delay = 2_000;
const interval = 500;
/** Counting the tasks of a large swarm is slow. Updates become rarer, to take at most this share of the time. */
const maxShare = 0.02;
const barWidth = 20;

/**
 * Shows the progress of all later runs, if stderr is a terminal that can redraw a line.
 * @returns a function that erases the line for good
 */
export function startProgress(): () => void {
  const { stdout, stderr, env } = process;
  if (stderr.isTTY !== true || env.TERM === 'dumb') return () => {};
  const target = fstatSync(stdout.fd);
  const mayReachTerminal = stdout.isTTY === true || target.isFIFO() || target.isSocket();
  const line = new StatusLine(stderr, mayReachTerminal ? [stdout] : []);
  const display = new TerminalProgress(line, () => performance.now());
  const timer = setInterval(() => display.onIdle(), interval).unref();
  Progress.display = display;
  return () => {
    clearInterval(timer);
    Progress.display = undefined;
    line.close();
  };
}

export class TerminalProgress implements ProgressDisplay {
  session?: Session;
  readonly #line: StatusLine;
  readonly #clock: () => number;
  readonly #start: number;
  /** When the line is next updated. */
  #due: number;
  /** The text of the bar that was drawn last, with a separator. */
  #task = '';

  /** @param clock the wall clock, in milliseconds */
  constructor(line: StatusLine, clock: () => number) {
    [this.#line, this.#clock, this.#start] = [line, clock, clock()];
    this.#due = this.#start + delay;
  }

  watch(world: SwarmWorld): void {
    world.watch({ handled: () => this.#update(() => this.#runText(world)) });
  }

  /** Call it regularly while the event loop is free, as when other processes make the runs. */
  onIdle(): void {
    if (this.#clock() >= this.#due + interval) this.#update(() => 'waiting for the next result');
  }

  /** Draws or erases the bar. The state of a run replaces the bar only if the bar has not been redrawn for a while. */
  drawBar(bar?: { readonly share: number; readonly text: string }): void {
    this.#task = bar === undefined ? '' : `${bar.text}: `;
    if (bar === undefined) {
      this.#line.erase();
      return;
    }
    const full = Math.round(barWidth * Math.min(bar.share, 1));
    this.#line.update(`${'\u2588'.repeat(full).padEnd(barWidth, '\u2591')} ${inert(bar.text)}`);
    this.#due = this.#clock() + delay;
  }

  #update(describe: () => string): void {
    const now = this.#clock();
    if (now < this.#due) return;
    const text = `${this.#task}${Math.floor((now - this.#start) / 1_000)} s wall, ${describe()}`;
    this.#due = now + Math.max(interval, (this.#clock() - now) / maxShare);
    this.#line.update(inert(text));
  }

  #runText(world: SwarmWorld): string {
    const wait = this.session?.swarm.world === world ? waitText(this.session) : 'forming the swarm';
    return `${formatTime(world.now)} virtual, ${wait}, ${count(countRunningTasks(world), 'task')} running`;
  }
}

function waitText({ commands, properties, faults }: Session): string {
  const [first] = commands.waiting;
  if (first !== undefined) return `waiting for ${first.service} to converge`;
  if (commands.suspended !== undefined) return `in ${senderLine(commands.suspended)}`;
  const line = properties.currentLine();
  if (line !== undefined) return `in ${line}`;
  return faults.isRunning ? 'injecting faults' : properties.isEmpty ? 'waiting' : 'watching the properties';
}
