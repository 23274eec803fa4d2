// Manual commands on a task's container (`docker stop`, `kill`, `rm`), which bypass the managers.

import { describe, expect, it } from 'vitest';
import { recordOf } from '../../../src/simulation/agent/network/state.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { parseSignal } from '../../../src/simulation/model/signal.ts';
import { TaskState } from '../../../src/simulation/model/state.ts';
import { createReadyWorker, latency, reported, task, type Worker } from './worker.ts';

const attached = [{ networkId: 'net1', addresses: ['10.0.1.5/24'], aliases: [] }];

/** A worker with a running task that stops after a time with a code, or never. */
function running(
  stop: { readonly after: number; readonly code: number } | 'ignores',
  container: NonNullable<Parameters<typeof task>[1]>['container'] = {},
): Worker {
  const worker = createReadyWorker();
  worker.script('app', {
    pull: { kind: 'time', time: 0 },
    start: { kind: 'time', time: 0 },
    stop: stop === 'ignores' ? { kind: 'ignore' } : { kind: 'exit', ...stop },
    logs: [{ kind: 'once', after: 0, stream: 'stdout', text: 'hello' }],
  });
  worker.assign(task('t1', { networks: attached, container }));
  worker.advance(second);
  expect(worker.running()).toEqual(['t1']);
  return worker;
}

function stop(worker: Worker, grace?: number, signal?: string): void {
  worker.byHand({
    kind: 'node.stop',
    taskId: 't1',
    ...(signal !== undefined && { signal: parseSignal(signal) }),
    ...(grace !== undefined && { grace }),
  });
}

function signal(worker: Worker, name: string): void {
  worker.byHand({ kind: 'node.signal', taskId: 't1', signal: parseSignal(name) });
}

/** How long the program keeps running, in seconds; more than a minute counts as forever. */
function secondsLeft(worker: Worker): number {
  const from = worker.now();
  while (worker.running().length > 0 && worker.now() - from < 60 * second) worker.advance(second / 10);
  return worker.running().length > 0 ? Number.POSITIVE_INFINITY : (worker.now() - from) / second;
}

describe('a manually stopped container', () => {
  it('gets its signal immediately, and its task completes if the program exits with 0', () => {
    const worker = running({ after: 3 * second, code: 0 });
    stop(worker);
    expect(secondsLeft(worker)).toBe(3);
    worker.advance(second);
    expect(reported(worker, 't1').at(-1)).toBe('576 finished: ');
  });

  it('fails its task if the program exits with an error', () => {
    const worker = running({ after: second, code: 4 });
    stop(worker);
    worker.advance(2 * second);
    expect(reported(worker, 't1').at(-1)).toBe('704 started: task: non-zero exit (4)');
  });

  it('gets requests until its program exits, because peers were not notified', () => {
    const worker = running({ after: 3 * second, code: 0 });
    const bound = () => recordOf(worker.agent.network, 'w1')?.endpoints.map(({ taskId }) => taskId);
    expect(bound()).toEqual(['t1']);
    stop(worker);
    worker.advance(2 * second);
    expect(bound()).toEqual(['t1']);
    worker.advance(2 * second);
    expect(bound()).toEqual([]);
  });

  it.each([
    ['after the grace period of its service', { stopGracePeriod: 4 * second }, undefined, 4],
    ['after 10 s by default', {}, undefined, 10],
    ['after the given timeout', { stopGracePeriod: 4 * second }, 7 * second, 7],
    ['immediately with a timeout of 0', {}, 0, 0.1],
    ['never with a negative timeout', {}, -1, Number.POSITIVE_INFINITY],
  ])('is killed %s', (_, container, grace, seconds) => {
    const worker = running('ignores', container);
    stop(worker, grace);
    expect(secondsLeft(worker)).toBe(seconds);
    worker.advance(second);
    if (Number.isFinite(seconds)) {
      expect(reported(worker, 't1').at(-1)).toBe('704 started: task: non-zero exit (137)');
    }
  });

  it('is killed at the earliest deadline of several stops', () => {
    const worker = running('ignores');
    stop(worker, 20 * second);
    stop(worker, 5 * second);
    stop(worker, 9 * second);
    expect(secondsLeft(worker)).toBe(5);
  });

  it('keeps its pending exit when it is stopped again', () => {
    const worker = running({ after: 4 * second, code: 6 });
    stop(worker, 20 * second);
    worker.advance(2 * second);
    stop(worker, 20 * second);
    expect(secondsLeft(worker)).toBe(2);
    worker.advance(second);
    expect(reported(worker, 't1').at(-1)).toBe('704 started: task: non-zero exit (6)');
  });

  it("that ignores signals is still stopped by the swarm, after the swarm's grace period", () => {
    const worker = running('ignores');
    stop(worker, -1);
    worker.desire(TaskState.Shutdown, 't1');
    // The agent finds the task busy and retries after 1 s, traffic drains for 2 s, and then come 10 s of
    // grace (R-O7).
    worker.advance(12 * second);
    expect(worker.running()).toEqual(['t1']);
    worker.advance(2 * second);
    expect(worker.shown('t1')).toBe('640 shutdown: ');
  });

  it("is killed by the manual stop during the swarm's grace period", () => {
    const worker = running('ignores', { stopGracePeriod: 30 * second });
    worker.desire(TaskState.Shutdown, 't1');
    worker.advance(5 * second);
    stop(worker, second);
    expect(secondsLeft(worker)).toBe(1);
  });

  it('is unaffected if it is not running', () => {
    const worker = running({ after: 0, code: 0 });
    worker.byHand({ kind: 'node.kill', taskId: 't1' });
    stop(worker, 5 * second);
    worker.advance(10 * second);
    expect(worker.agent.containers.get('t1')?.exitCode).toBe(137);
  });
});

describe('a manual signal', () => {
  it.each(['HUP', 'USR1', 'WINCH', 'CHLD'])('%s does nothing', (name) => {
    const worker = running({ after: second, code: 0 });
    signal(worker, name);
    expect(secondsLeft(worker)).toBe(Number.POSITIVE_INFINITY);
  });

  it.each(['TERM', 'INT', 'QUIT'])('%s asks the program to terminate, and no kill follows', (name) => {
    const worker = running({ after: 2 * second, code: 0 });
    signal(worker, name);
    expect(secondsLeft(worker)).toBe(2);
    const deaf = running('ignores');
    signal(deaf, name);
    expect(secondsLeft(deaf)).toBe(Number.POSITIVE_INFINITY);
  });

  it("that is the service's stop signal also terminates the program", () => {
    const worker = running({ after: 2 * second, code: 0 }, { stopSignal: 'SIGUSR1' });
    signal(worker, 'USR1');
    expect(secondsLeft(worker)).toBe(2);
  });

  it('KILL kills it, also as the signal of a stop', () => {
    const worker = running('ignores');
    signal(worker, 'KILL');
    expect(worker.running()).toEqual([]);
    const stopped = running('ignores');
    stop(stopped, 50 * second, 'KILL');
    expect(stopped.running()).toEqual([]);
  });

  it('that the program ignores during a stop is followed by the kill', () => {
    const worker = running({ after: 0, code: 0 });
    stop(worker, 3 * second, 'HUP');
    expect(secondsLeft(worker)).toBe(3);
  });
});

describe('a manually removed container', () => {
  it('is deleted with its log, also from disk, and its task is unchanged', () => {
    const worker = running('ignores');
    worker.byHand({ kind: 'node.kill', taskId: 't1' });
    expect(worker.disk.has('log/t1')).toBe(true);
    const shown = worker.shown('t1');
    worker.byHand({ kind: 'node.remove-container', taskId: 't1' });
    expect(worker.agent.containers.size).toBe(0);
    expect(worker.disk.has('log/t1')).toBe(false);
    expect(worker.shown('t1')).toBe(shown);
    worker.crash();
    worker.advance(second);
    expect(worker.agent.containers.size).toBe(0);
    worker.unassign('t1');
    worker.advance(latency);
    expect(worker.agent.tasks.size).toBe(0);
  });

  it('is not removed while it runs', () => {
    const worker = running('ignores');
    worker.byHand({ kind: 'node.remove-container', taskId: 't1' });
    expect(worker.running()).toEqual(['t1']);
  });

  it('cannot be started if it was removed before its start', () => {
    const worker = createReadyWorker();
    worker.script('app', { pull: { kind: 'time', time: 0 } });
    worker.assign(task('t1', { desiredState: TaskState.Ready }));
    worker.advance(second);
    worker.byHand({ kind: 'node.remove-container', taskId: 't1' });
    worker.desire(TaskState.Running, 't1');
    worker.advance(second);
    expect(worker.shown('t1')).toBe('704 starting: No such container: app.1.t1');
  });
});
