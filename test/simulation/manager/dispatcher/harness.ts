// Test harness for the dispatcher. It records everything that the dispatcher sends.

import {
  call,
  type DispatcherContext,
  type DispatcherJob,
  type DispatcherState,
  type DispatcherTimer,
  dispatcherReactor,
  handleMembersChanged,
  stopDispatcher,
} from '../../../../src/simulation/manager/dispatcher/dispatcher.ts';
import { subscribe, unsubscribe } from '../../../../src/simulation/manager/dispatcher/logs.ts';
import type { Reactor, ReactorContext } from '../../../../src/simulation/manager/reactor.ts';
import type { ManagerReply } from '../../../../src/simulation/model/calls.ts';
import { second } from '../../../../src/simulation/model/duration.ts';
import type { DispatcherCall, LogRequest, ManagerPeer } from '../../../../src/simulation/model/messages.ts';
import type { NodeDescription, TaskStatus } from '../../../../src/simulation/model/objects.ts';
import type { TaskState } from '../../../../src/simulation/model/state.ts';
import type { Transaction } from '../../../../src/simulation/store/transaction.ts';
import { createReactorHarness, type ReactorHarness } from '../harness.ts';

export interface SentReply {
  readonly at: number;
  readonly route: readonly string[];
  readonly reply: ManagerReply;
}

/** Any call without its ID. */
type CallWithoutId = DispatcherCall extends infer C
  ? C extends { id: number }
    ? Omit<C, 'id'>
    : never
  : never;

export interface DispatcherHarness {
  readonly stage: ReactorHarness;
  readonly sent: readonly SentReply[];
  readonly simplifications: readonly string[];
  managers: readonly ManagerPeer[];
  /** Sends a call from a host named like the node and returns its ID. */
  call(outgoing: CallWithoutId): number;
  /** Delivers a call unchanged. */
  deliver(message: DispatcherCall): void;
  /** Subscribes to logs as a user does; returns the ID of the call. */
  logs(request: LogRequest): number;
  /** Closes a log subscription. */
  closeLogs(id: number): void;
  /** The replies to a call so far. */
  replies(id: number): readonly ManagerReply[];
  /** The only reply so far. */
  onlyReply(id: number): ManagerReply;
  /** Registers and waits for the batch; returns the session ID. */
  register(nodeId: string, sessionId?: string): string;
  /** One accepted heartbeat; returns the period. */
  heartbeat(nodeId: string, sessionId: string): number;
  /** The error of a call as `code: message`; empty when it was not rejected. */
  errorOf(id: number): string;
  /** Changes the members of the Raft group. */
  changeManagers(managers: readonly ManagerPeer[]): void;
  stop(): void;
}

export const description: NodeDescription = {
  hostname: 'n1',
  platform: { architecture: 'x86_64', os: 'linux' },
  resources: { nanoCpus: 2e9, memoryBytes: 4e9, generic: [] },
  engineVersion: '28.2.2',
  engineLabels: [],
  plugins: [],
};

/** @param started called when the dispatcher has started and has written nothing yet */
export function createDispatcherHarness(
  before: (tx: Transaction) => void,
  started: (desk: DispatcherHarness) => void = () => {},
): DispatcherHarness {
  const sent: SentReply[] = [];
  const simplifications: string[] = [];
  let lastCall = 0;
  let leader: DispatcherContext | undefined;
  let state: DispatcherState | undefined;

  function lead(plain: ReactorContext<DispatcherTimer, DispatcherJob>): DispatcherContext {
    return {
      ...plain,
      managers: () => desk.managers,
      advertisedBy: () => undefined,
      race: () => false,
      simplified: ({ what }) => simplifications.push(what),
      reply: (route, reply) => sent.push({ at: plain.now(), route, reply }),
    };
  }

  const reactor: Reactor<DispatcherState, DispatcherTimer, DispatcherJob> = {
    start(plain) {
      leader = lead(plain);
      state = dispatcherReactor.start(leader);
      started(desk);
      return state;
    },
    change: (plain, own, event) => dispatcherReactor.change(lead(plain), own, event),
    commit: (plain, own) => dispatcherReactor.commit(lead(plain), own),
    timer: (plain, own, timer) => dispatcherReactor.timer(lead(plain), own, timer),
    write: (plain, own, job, tx) => dispatcherReactor.write(lead(plain), own, job, tx),
    written: (plain, own, job, outcome) => dispatcherReactor.written(lead(plain), own, job, outcome),
  };

  const desk: DispatcherHarness = {
    managers: [{ host: 'm1', nodeId: 'manager1', weight: 10 }],
    sent,
    simplifications,
    get stage() {
      return stage;
    },
    call(outgoing) {
      lastCall += 1;
      desk.deliver({ ...outgoing, id: lastCall });
      return lastCall;
    },
    deliver(message) {
      if (leader === undefined || state === undefined) throw new Error('no dispatcher');
      call(leader, state, [message.nodeId], message);
    },
    logs(request) {
      if (leader === undefined || state === undefined) throw new Error('no dispatcher');
      lastCall += 1;
      subscribe(leader, state, ['m1'], { method: 'logs', id: lastCall, request });
      return lastCall;
    },
    closeLogs(id) {
      if (leader === undefined || state === undefined) throw new Error('no dispatcher');
      unsubscribe(leader, state, ['m1'], id);
    },
    replies: (id) => sent.filter(({ reply }) => reply.id === id).map(({ reply }) => reply),
    onlyReply(id) {
      const [answer, ...more] = desk.replies(id);
      if (answer === undefined || more.length > 0) throw new Error(`call ${id}: not one answer`);
      return answer;
    },
    register(nodeId, sessionId = '') {
      const id = desk.call({
        method: 'dispatcher.session',
        nodeId,
        sessionId,
        description,
        addr: '10.0.0.7',
      });
      stage.advance(second / 10);
      const [reply] = desk.replies(id);
      if (reply?.method !== 'dispatcher.session') throw new Error(`not registered: ${JSON.stringify(reply)}`);
      return reply.sessionId;
    },
    heartbeat(nodeId, sessionId) {
      const reply = desk.onlyReply(desk.call({ method: 'dispatcher.heartbeat', nodeId, sessionId }));
      if (reply.method !== 'dispatcher.heartbeat') throw new Error(JSON.stringify(reply));
      return reply.period;
    },
    errorOf(id) {
      const [reply] = desk.replies(id);
      return reply?.method === 'dispatcher.error' ? `${reply.error.code}: ${reply.error.message}` : '';
    },
    changeManagers(managers) {
      desk.managers = managers;
      if (leader !== undefined && state !== undefined) handleMembersChanged(leader, state);
    },
    stop() {
      if (leader !== undefined && state !== undefined) stopDispatcher(leader, state);
    },
  };
  const stage = createReactorHarness({ dispatcher: reactor }, before);
  return desk;
}

export function status(state: TaskState, message = ''): TaskStatus {
  return { state, timestamp: 0, message, err: '' };
}
