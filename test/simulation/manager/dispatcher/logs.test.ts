import { describe, expect, it } from 'vitest';
import { second } from '../../../../src/simulation/model/duration.ts';
import type { LogRequest, TaskLog } from '../../../../src/simulation/model/messages.ts';
import { TaskState } from '../../../../src/simulation/model/state.ts';
import { makeCluster, makeNode, makeTask } from '../fixtures.ts';
import { createDispatcherHarness, type DispatcherHarness } from './harness.ts';

const ofService: LogRequest = {
  of: { kind: 'service', id: 's1' },
  streams: ['stdout', 'stderr'],
  follow: false,
  tail: 5,
  since: 0,
};
const followed: LogRequest = { ...ofService, follow: true };

const state = TaskState.Running;

/** Two nodes with a task of `s1` each, and sessions for those named. */
function createScene(...withSession: string[]): { desk: DispatcherHarness; sessions: Map<string, string> } {
  const desk = createDispatcherHarness((tx) => {
    tx.create('cluster', makeCluster());
    for (const id of ['n1', 'n2']) tx.create('node', makeNode({ id }));
    tx.create('task', makeTask({ id: 't1', serviceId: 's1', nodeId: 'n1', state }));
    tx.create('task', makeTask({ id: 't2', serviceId: 's1', nodeId: 'n2', state }));
    tx.create('task', makeTask({ id: 'other', serviceId: 's2', nodeId: 'n2', state }));
  });
  return { desk, sessions: new Map(withSession.map((id) => [id, desk.register(id)])) };
}

/** The subscription messages sent to a node: `+1` to publish for the first subscription, `-1` to stop. */
function sentToNode({ sent }: DispatcherHarness, nodeId: string): string[] {
  return sent
    .filter(({ route }) => route[0] === nodeId)
    .flatMap(({ reply }) => {
      if (reply.method === 'dispatcher.subscription') return [`+${reply.subscription}`];
      return reply.method === 'dispatcher.unsubscribe' ? [`-${reply.subscription}`] : [];
    });
}

function log(taskId: string, nodeId: string): TaskLog {
  const lines = [{ at: 7, stream: 'stdout', text: 'hello' }] as const;
  return { taskId, serviceId: 's1', nodeId, details: [], lines };
}

interface Publication {
  readonly part?: number;
  readonly last?: boolean;
}

/** A line of a task reaches the broker, for the first subscription. */
function publish(
  desk: DispatcherHarness,
  nodeId: string,
  sessionId: string | undefined,
  taskId: string,
  { part = 1, last = true }: Publication = {},
): number {
  return desk.call({
    method: 'dispatcher.publish',
    nodeId,
    sessionId: sessionId ?? '',
    subscription: 1,
    part,
    logs: [log(taskId, nodeId)],
    last,
  });
}

/** What the caller has received: the tasks whose lines arrived, then the end of the stream. */
function receivedByCaller(desk: DispatcherHarness, id: number): string[] {
  return desk.replies(id).flatMap((reply, at) => {
    if (reply.method === 'control.lines') {
      expect(reply.sequence).toBe(at + 1);
      return reply.logs.map(({ taskId }) => taskId);
    }
    if (reply.method === 'control.failed') return [`${reply.error.code}: ${reply.error.message}`];
    if (reply.method !== 'control.done' || reply.result.kind !== 'logs') return [reply.method];
    expect(reply.result.messages).toBe(at);
    return [`end ${reply.result.warning}`];
  });
}

const incomplete =
  'warning: incomplete log stream. some logs could not be retrieved for the following reasons: ';

describe('the log broker', () => {
  it('subscribes the nodes of all tasks of a service, forwards their lines and ends when all have finished', () => {
    const { desk, sessions } = createScene('n1', 'n2');
    const id = desk.logs(ofService);
    // The caller learns at once that the stream is open.
    expect(desk.replies(id)).toHaveLength(1);
    publish(desk, 'n1', sessions.get('n1'), 't1');
    // A duplicated message does not count twice.
    publish(desk, 'n1', sessions.get('n1'), 't1');
    expect(receivedByCaller(desk, id)).toEqual(['t1']);
    publish(desk, 'n2', sessions.get('n2'), 't2');
    expect(receivedByCaller(desk, id)).toEqual(['t1', 't2', 'end ']);
    expect(sentToNode(desk, 'n1')).toEqual(['+1']);
  });

  it('subscribes only the node of a task, and passes the request on', () => {
    const { desk } = createScene('n1', 'n2');
    const request: LogRequest = { ...ofService, of: { kind: 'task', id: 't2' }, since: 3 };
    desk.logs(request);
    expect(sentToNode(desk, 'n1')).toEqual([]);
    expect(desk.sent.at(-1)?.reply).toMatchObject({ method: 'dispatcher.subscription', request });
  });

  it('ends at once when there is no node to subscribe', () => {
    const { desk } = createScene('n1');
    expect(receivedByCaller(desk, desk.logs({ ...ofService, of: { kind: 'service', id: 'none' } }))).toEqual([
      'end ',
    ]);
  });

  it('names the nodes that have no session', () => {
    const { desk, sessions } = createScene('n1');
    const id = desk.logs(ofService);
    publish(desk, 'n1', sessions.get('n1'), 't1');
    expect(receivedByCaller(desk, id)).toEqual(['t1', `end ${incomplete}node n2 is not available`]);
  });

  // swarmkit, manager/logbroker/subscription.go, `match`.
  it('reports an unscheduled task in its own logs, but not in those of its service', () => {
    const { desk } = createScene();
    desk.stage.write((tx) =>
      tx.create('task', makeTask({ id: 't3', serviceId: 's3', nodeId: '', state: TaskState.Pending })),
    );
    const of = (kind: 'service' | 'task', id: string) =>
      receivedByCaller(desk, desk.logs({ ...ofService, of: { kind, id } }));
    expect(of('task', 't3')).toEqual([`end ${incomplete}task t3 has not been scheduled`]);
    expect(of('service', 's3')).toEqual(['end ']);
  });

  it('stops waiting for a node whose session ends', () => {
    const { desk, sessions } = createScene('n1', 'n2');
    const id = desk.logs(ofService);
    publish(desk, 'n1', sessions.get('n1'), 't1');
    desk.register('n2');
    expect(receivedByCaller(desk, id)).toEqual(['t1', `end ${incomplete}node n2 disconnected unexpectedly`]);
  });

  it('stops waiting for a node that falls silent or is removed', () => {
    const { desk } = createScene('n1', 'n2');
    const id = desk.logs(ofService);
    desk.stage.write((tx) => tx.remove('node', 'n1'));
    desk.stage.advance(19 * second);
    const reasons = 'node n1 disconnected unexpectedly, node n2 disconnected unexpectedly';
    expect(receivedByCaller(desk, id)).toEqual([`end ${incomplete}${reasons}`]);
  });

  it('treats a gap in the parts from a node as a broken stream', () => {
    const { desk, sessions } = createScene('n1');
    const id = desk.logs({ ...ofService, of: { kind: 'task', id: 't1' } });
    publish(desk, 'n1', sessions.get('n1'), 't1', { part: 2 });
    expect(receivedByCaller(desk, id)).toEqual([`end ${incomplete}node n1 disconnected unexpectedly`]);
  });

  it('rejects lines from a node without a session, and drops abandoned subscriptions', () => {
    const { desk, sessions } = createScene('n1', 'n2');
    const id = desk.logs(ofService);
    expect(desk.errorOf(publish(desk, 'n1', 'wrong', 't1'))).toBe('InvalidArgument: session invalid');
    for (let passed = 0; passed < 21; passed += 1) {
      desk.stage.advance(second);
      for (const [nodeId, sessionId] of sessions) desk.heartbeat(nodeId, sessionId);
    }
    publish(desk, 'n1', sessions.get('n1'), 't1');
    expect(receivedByCaller(desk, id)).toEqual([]);
    expect(sentToNode(desk, 'n1')).toEqual(['+1', '-1']);
  });

  it('cancels open subscriptions when the leadership ends', () => {
    const { desk } = createScene('n1', 'n2');
    const ids = [desk.logs(ofService), desk.logs(followed)];
    desk.stop();
    for (const id of ids) expect(receivedByCaller(desk, id)).toEqual(['Canceled: context canceled']);
  });
});

describe('a subscription that follows', () => {
  it('continues until its caller closes it, and then no agent publishes for it', () => {
    const { desk, sessions } = createScene('n1', 'n2');
    const id = desk.logs(followed);
    for (const part of [1, 2, 3]) publish(desk, 'n1', sessions.get('n1'), 't1', { part, last: false });
    expect(receivedByCaller(desk, id)).toEqual(['t1', 't1', 't1']);
    desk.closeLogs(id);
    publish(desk, 'n1', sessions.get('n1'), 't1', { part: 4, last: false });
    expect(receivedByCaller(desk, id)).toHaveLength(3);
    for (const nodeId of ['n1', 'n2']) expect(sentToNode(desk, nodeId)).toEqual(['+1', '-1']);
  });

  it('adds the nodes of new tasks once they are scheduled, and nodes that reconnect', () => {
    const { desk, sessions } = createScene('n1');
    const id = desk.logs({ ...followed, of: { kind: 'service', id: 's3' } });
    expect(sentToNode(desk, 'n1')).toEqual([]);
    desk.stage.write((tx) => tx.create('task', makeTask({ id: 't4', serviceId: 's3', nodeId: '' })));
    expect(sentToNode(desk, 'n1')).toEqual([]);
    desk.stage.write((tx) =>
      tx.update('task', 't4', (draft) => {
        draft.nodeId = 'n1';
      }),
    );
    desk.stage.write((tx) => tx.create('task', makeTask({ id: 't5', serviceId: 's3', nodeId: 'n2' })));
    expect(sentToNode(desk, 'n1')).toEqual(['+1']);
    publish(desk, 'n1', sessions.get('n1'), 't4', { last: false });
    sessions.set('n2', desk.register('n2'));
    expect(sentToNode(desk, 'n2')).toEqual(['+1']);
    publish(desk, 'n2', sessions.get('n2'), 't5', { last: false });
    // A new session starts from the first line.
    sessions.set('n1', desk.register('n1'));
    expect(sentToNode(desk, 'n1')).toEqual(['+1', '+1']);
    publish(desk, 'n1', sessions.get('n1'), 't4', { last: false });
    expect(receivedByCaller(desk, id)).toEqual(['t4', 't5', 't4']);
  });

  it('ends when the node that relays it is no longer a manager', () => {
    const { desk } = createScene('n1');
    desk.logs(followed);
    desk.changeManagers([{ host: 'm2', nodeId: 'n1', weight: 10 }]);
    expect(sentToNode(desk, 'n1')).toEqual(['+1', '-1']);
  });

  it('subscribes a node once, however many tasks it has', () => {
    const { desk } = createScene('n1');
    desk.logs(followed);
    desk.stage.write((tx) => tx.create('task', makeTask({ id: 't6', serviceId: 's1', nodeId: 'n1' })));
    expect(sentToNode(desk, 'n1')).toEqual(['+1']);
  });
});
