import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { second } from '../../../src/simulation/model/duration.ts';
import { nextOutput, type ScriptedLine } from '../../../src/simulation/model/images/image-behaviour.ts';
import type { LogRequest, TaskLog } from '../../../src/simulation/model/messages.ts';
import type { ContainerSpec, Labels } from '../../../src/simulation/model/spec.ts';
import { TaskState } from '../../../src/simulation/model/state.ts';
import { inBothTiers, inFullRun } from '../../support/tiers.ts';
import { createReadyWorker, nodeId, task, type Worker } from './worker.ts';

const hello: ScriptedLine = { kind: 'once', after: 0, stream: 'stdout', text: 'hello' };
const tick: ScriptedLine = { kind: 'every', every: 2 * second, stream: 'stdout', text: 'tick' };

/** A worker whose `app` is pulled instantly and writes the given lines. */
function createWriting(logs: readonly ScriptedLine[], script: Parameters<Worker['script']>[1] = {}): Worker {
  const worker = createReadyWorker();
  worker.script('app', {
    pull: { kind: 'time', time: 0 },
    start: { kind: 'time', time: 0 },
    stop: { kind: 'exit', after: 0, code: 0 },
    logs,
    ...script,
  });
  return worker;
}

type Wanted = Omit<Partial<LogRequest>, 'streams'> & { readonly streams?: LogRequest['streams'] };

const everything: LogRequest = {
  of: { kind: 'service', id: 's1' },
  streams: ['stdout', 'stderr'],
  follow: false,
  since: 0,
};

function subscribe(worker: Worker, subscription: number, request: Wanted): void {
  const { session } = worker.agent;
  if (session.phase !== 'open') throw new Error('no session');
  worker.deliver({
    method: 'dispatcher.subscription',
    id: session.call,
    sequence: worker.nextSequence(),
    subscription,
    request: { ...everything, ...request },
  });
}

/** What the agent publishes for a subscription. */
function read(worker: Worker, request: Wanted = {}): readonly TaskLog[] {
  subscribe(worker, 1, request);
  const call = worker.calls.at(-1)?.call;
  if (call?.method !== 'dispatcher.publish') throw new Error('nothing published');
  expect(call).toMatchObject({ part: 1, last: true });
  return call.logs;
}

/** What it has published for a subscription so far, as `part task line`. */
function published(worker: Worker, subscription: number): string[] {
  return worker.calls.flatMap(({ call }) =>
    call.method === 'dispatcher.publish' && call.subscription === subscription
      ? call.logs.flatMap(({ taskId, lines }) => lines.map(({ text }) => `${call.part} ${taskId} ${text}`))
      : [],
  );
}

function texts(worker: Worker, request: Wanted = {}): string[] {
  return read(worker, request).flatMap(({ taskId, lines }) => lines.map(({ text }) => `${taskId} ${text}`));
}

const ours = { serviceId: 's1' };

describe('container logs', () => {
  it("are written when the script says, with the machine's timestamps, and can be read", () => {
    const worker = createWriting([tick, hello]);
    worker.assign(task('t1', ours));
    worker.advance(5 * second);
    const [log] = read(worker);
    const begun = worker.agent.containers.get('t1')?.startedAt ?? 0;
    expect(log).toEqual({
      taskId: 't1',
      serviceId: 's1',
      nodeId,
      details: [],
      lines: [
        { at: begun, stream: 'stdout', text: 'hello' },
        { at: begun + 2 * second, stream: 'stdout', text: 'tick' },
        { at: begun + 4 * second, stream: 'stdout', text: 'tick' },
      ],
    });
  });

  it('are filtered by service or task, by tail per container, and by time', () => {
    const worker = createWriting([hello, tick]);
    worker.assign(task('t1', ours), task('t2', ours), task('t3', { serviceId: 's2' }));
    worker.advance(3 * second);
    expect(texts(worker).sort()).toEqual(['t1 hello', 't1 tick', 't2 hello', 't2 tick']);
    expect(texts(worker, { of: { kind: 'task', id: 't3' } })).toEqual(['t3 hello', 't3 tick']);
    expect(texts(worker, { tail: 1 }).sort()).toEqual(['t1 tick', 't2 tick']);
    expect(texts(worker, { tail: 0 })).toEqual([]);
    expect(texts(worker, { since: worker.now() - 2 * second }).sort()).toEqual(['t1 tick', 't2 tick']);
    // `tail` selects the last line first, and `since` then drops it.
    expect(texts(worker, { tail: 1, since: worker.now() })).toEqual([]);
  });

  it('of several tasks come in any order, and those of one task in the order of writing (R-S45)', () => {
    const worker = createWriting([hello, tick]);
    worker.assign(task('t1', ours), task('t2', ours));
    worker.advance(3 * second);
    expect(new Set(Array.from({ length: 30 }, () => texts(worker).join(', ')))).toEqual(
      new Set(['t1 hello, t1 tick, t2 hello, t2 tick', 't2 hello, t2 tick, t1 hello, t1 tick']),
    );
  });

  it('end with the program, and include its last lines', () => {
    const bye: ScriptedLine = { kind: 'once', after: 3 * second, stream: 'stdout', text: 'bye' };
    const worker = createWriting([hello, bye, tick], { run: { kind: 'exit', after: 3 * second, code: 1 } });
    worker.assign(task('t1', ours));
    worker.advance(10 * second);
    expect(worker.agent.tasks.get('t1')?.task.status.state).toBe(TaskState.Failed);
    expect(texts(worker)).toEqual(['t1 hello', 't1 tick', 't1 bye']);
  });

  it('survive a kill and a machine crash, and are removed with the task', () => {
    const worker = createWriting([hello]);
    worker.assign(task('t1', ours), task('t2', ours));
    worker.advance(second);
    worker.byHand({ kind: 'node.kill', taskId: 't1' });
    worker.advance(second);
    worker.crash();
    worker.advance(10 * second);
    expect(texts(worker).sort()).toEqual(['t1 hello', 't2 hello']);
    worker.unassign('t1', 't2');
    worker.advance(10 * second);
    expect(texts(worker)).toEqual([]);
    expect([...worker.disk.keys()].filter((key) => key.startsWith('log/'))).toEqual([]);
  });

  it('of a task that was being removed during a crash are deleted', () => {
    const worker = createWriting([hello], { stop: { kind: 'ignore' } });
    worker.assign(task('t1', ours));
    worker.advance(second);
    worker.unassign('t1');
    worker.advance(second);
    expect([...worker.disk.keys()]).toContain('log/t1');
    worker.crash();
    expect([...worker.disk.keys()]).not.toContain('log/t1');
  });

  it('are limited to 1,000 lines', inFullRun, () => {
    const worker = createWriting([
      hello,
      { kind: 'every', every: second / 1000, stream: 'stdout', text: 'more' },
    ]);
    worker.assign(task('t1', ours));
    worker.advance(2 * second);
    const [log] = read(worker);
    expect(log?.lines).toHaveLength(1_000);
    expect(log?.lines.every(({ text }) => text === 'more')).toBe(true);
  });

  it('are not sent to a subscription of an older session', () => {
    const worker = createWriting([hello]);
    const { session } = worker.agent;
    if (session.phase !== 'open') throw new Error('no session');
    const calls = worker.calls.length;
    worker.deliver({
      method: 'dispatcher.subscription',
      id: session.call - 1,
      sequence: worker.nextSequence(),
      subscription: 1,
      request: everything,
    });
    expect(worker.calls).toHaveLength(calls);
  });

  it('are filtered by stream', () => {
    const oops: ScriptedLine = { kind: 'once', after: second, stream: 'stderr', text: 'oops' };
    const worker = createWriting([hello, oops]);
    worker.assign(task('t1', ours));
    worker.advance(2 * second);
    expect(texts(worker)).toEqual(['t1 hello', 't1 oops']);
    expect(texts(worker, { streams: ['stderr'] })).toEqual(['t1 oops']);
    expect(texts(worker, { streams: ['stdout'] })).toEqual(['t1 hello']);
    // The last line is on the other stream.
    expect(texts(worker, { streams: ['stdout'], tail: 1 })).toEqual([]);
  });

  it('carry the labels and variables that the log driver names', () => {
    const worker = createWriting([hello]);
    const container: Partial<ContainerSpec> = {
      labels: [
        ['team', 'blue'],
        ['other', 'x'],
      ],
      env: ['STAGE=test', 'SECRET=no'],
    };
    const options: Labels = [
      ['env', 'STAGE,NONE'],
      ['labels', 'team'],
    ];
    worker.assign(task('t1', { ...ours, container, logDriver: { name: 'json-file', options } }));
    worker.advance(second);
    expect(read(worker)[0]?.details).toEqual([
      ['STAGE', 'test'],
      ['team', 'blue'],
    ]);
  });
});

describe('a subscription that follows', () => {
  it('gets existing lines, then each new line, including those of new tasks, until it unsubscribes', () => {
    const worker = createWriting([hello, tick]);
    worker.assign(task('t1', ours));
    worker.advance(3 * second);
    subscribe(worker, 7, { follow: true, tail: 1 });
    expect(published(worker, 7)).toEqual(['1 t1 tick']);
    worker.advance(2 * second);
    expect(published(worker, 7)).toEqual(['1 t1 tick', '2 t1 tick']);
    worker.assign(task('t2', ours), task('t3', { serviceId: 's2' }));
    worker.advance(second / 2);
    expect(published(worker, 7).at(-1)).toBe('3 t2 hello');
    const { session } = worker.agent;
    if (session.phase !== 'open') throw new Error('no session');
    const sequence = worker.nextSequence();
    worker.deliver({ method: 'dispatcher.unsubscribe', id: session.call, sequence, subscription: 7 });
    worker.advance(10 * second);
    expect(published(worker, 7)).toHaveLength(3);
  });

  it('gets nothing from the other stream', () => {
    const worker = createWriting([hello, { ...tick, stream: 'stderr' }]);
    subscribe(worker, 7, { follow: true, streams: ['stdout'] });
    worker.assign(task('t1', ours));
    worker.advance(5 * second);
    expect(published(worker, 7)).toEqual(['1 t1 hello']);
  });

  it('ends with its session', () => {
    const worker = createWriting([hello, tick]);
    worker.assign(task('t1', ours));
    worker.advance(second);
    subscribe(worker, 7, { follow: true });
    expect(published(worker, 7)).toEqual(['1 t1 hello']);
    worker.changeLeader();
    worker.advance(30 * second);
    expect(worker.agent.session.phase).toBe('open');
    const before = published(worker, 7).length;
    worker.advance(10 * second);
    expect(published(worker, 7)).toHaveLength(before);
  });

  it('misses no line of a burst that is longer than a container keeps', inFullRun, () => {
    const worker = createWriting([{ kind: 'every', every: second / 1000, stream: 'stdout', text: 'more' }]);
    subscribe(worker, 7, { follow: true });
    worker.assign(task('t1', ours));
    worker.advance(second);
    const container = worker.agent.containers.get('t1');
    worker.advance(2 * second);
    expect(published(worker, 7)).toHaveLength(container?.written ?? 0);
    expect(container?.written).toBeGreaterThan(2_000);
  });
});

it('scripted lines are written in order, on time and once each (property)', inBothTiers, () => {
  const text = fc.string();
  const stream = fc.constantFrom('stdout' as const, 'stderr' as const);
  const line = fc.oneof(
    fc.record({ kind: fc.constant('once' as const), after: fc.nat(50), stream, text }),
    fc.record({ kind: fc.constant('every' as const), every: fc.integer({ min: 1, max: 9 }), stream, text }),
  );
  fc.assert(
    fc.property(fc.array(line, { maxLength: 5 }), (logs) => {
      const written: string[] = [];
      let past = -1;
      for (;;) {
        const next = nextOutput(logs, past);
        if (next === undefined || next.at > 50) break;
        written.push(...next.lines.map((each) => `${next.at} ${each.text}`));
        past = next.at;
      }
      const expected: string[] = [];
      for (let at = 0; at <= 50; at += 1) {
        for (const each of logs) {
          const due = each.kind === 'once' ? each.after === at : at > 0 && at % each.every === 0;
          if (due) expected.push(`${at} ${each.text}`);
        }
      }
      expect(written).toEqual(expected);
    }),
  );
});
