// A node's cluster volumes: staged before containers need them, and unstaged when a manager removes them.

import { describe, expect, it } from 'vitest';
import { volumeSpec } from '../../../src/simulation/model/defaults.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import type { AssignedVolume } from '../../../src/simulation/model/messages.ts';
import type { Labels } from '../../../src/simulation/model/spec.ts';
import { TaskState } from '../../../src/simulation/model/state.ts';
import { createReadyWorker, task, type Worker } from './worker.ts';

const times: Labels = [
  ['stage', '3s'],
  ['unstage', '2s'],
];

function assigned(driverOptions: Labels = times): AssignedVolume {
  return { id: 'v', spec: volumeSpec({ name: 'data', driver: 'csi', driverOptions }) };
}

/** A worker with a task that is attached to volume `v`. */
function waiting(): Worker {
  const worker = createReadyWorker();
  worker.script('app', { pull: { kind: 'time', time: 0 }, start: { kind: 'time', time: 0 } });
  const volumes = [{ volumeId: 'v', source: 'data', target: '/data' }];
  worker.assign(task('t1', { volumes }));
  worker.advance(second);
  return worker;
}

function stateOf(worker: Worker): TaskState | undefined {
  return worker.agent.tasks.get('t1')?.task.status.state;
}

/** The volumes that the agent has reported as unpublished, call by call. */
function unpublished(worker: Worker): (readonly string[])[] {
  return worker.calls.flatMap(({ call }) =>
    call.method === 'dispatcher.report' && call.unpublished !== undefined ? [call.unpublished] : [],
  );
}

describe('a task with a cluster volume', () => {
  it('waits until the volume is assigned and staged', () => {
    const worker = waiting();
    worker.advance(60 * second);
    expect(stateOf(worker)).toBe(TaskState.Preparing);
    worker.bring(assigned());
    worker.advance(2 * second);
    expect(stateOf(worker)).toBe(TaskState.Preparing);
    worker.advance(2 * second);
    expect(stateOf(worker)).toBe(TaskState.Running);
  });

  it('keeps waiting while the plugin fails, and can be stopped', () => {
    const worker = waiting();
    worker.bring(assigned([['fails', 'stage']]));
    worker.advance(60 * second);
    expect(stateOf(worker)).toBe(TaskState.Preparing);
    // After 0.5, 0.7, 1.1, 1.9, ... 51.5 s.
    expect(worker.agent.volumes.get('v')?.failures).toBe(9);
    worker.desire(TaskState.Shutdown, 't1');
    worker.advance(2 * second);
    expect(stateOf(worker)).toBe(TaskState.Shutdown);
  });

  it('waits again after its machine crashed', () => {
    const worker = waiting();
    worker.crash();
    worker.advance(5 * second);
    expect(stateOf(worker)).toBe(TaskState.Preparing);
    worker.bring(assigned());
    worker.advance(4 * second);
    expect(stateOf(worker)).toBe(TaskState.Running);
  });
});

describe('a removed volume', () => {
  it("is unstaged after the plugin's delay, and then reported", () => {
    const worker = waiting();
    worker.bring(assigned());
    worker.advance(4 * second);
    worker.take('v');
    worker.advance(second);
    expect(unpublished(worker)).toEqual([]);
    worker.advance(2 * second);
    expect(unpublished(worker)).toEqual([['v']]);
    expect(worker.agent.volumes.size).toBe(0);
  });

  it('that the node does not have is reported immediately', () => {
    const worker = waiting();
    worker.take('v');
    worker.advance(second / 10);
    expect(unpublished(worker)).toEqual([['v']]);
  });

  it('that is being staged is still unstaged', () => {
    const worker = waiting();
    worker.bring(assigned());
    worker.advance(second);
    worker.take('v');
    worker.advance(3 * second);
    expect(unpublished(worker)).toEqual([['v']]);
    expect(stateOf(worker)).toBe(TaskState.Preparing);
  });
});
