// Operations for experiments with the managers' Raft: single messages and election timeouts.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { handOver } from '../../simulation/faults/actions.ts';
import type { MessageTarget } from '../../simulation/sim/fault.ts';
import { failureWith, ScenarioFailure } from '../base/failure.ts';
import type { Shape } from '../base/validate.ts';
import { duration, number, oneOf, options, time } from '../base/validate.ts';
import { messageChange, raftMessages } from '../observe/raft/messages.ts';
import type { RaftMessageFields, RaftMessageViewModel } from '../observe/view-model/view-model.ts';
import type { Session } from '../session/session.ts';
import { requireNotFrozen } from './machine-faults.ts';
import type { Caller, WaitLimit } from './wait.ts';
import { waitFor } from './wait.ts';

export type RaftMessageType = RaftMessageFields['type'];

export const raftMessageTypes: readonly RaftMessageType[] = [
  'vote-request',
  'vote-response',
  'append',
  'append-response',
  'heartbeat',
  'heartbeat-response',
  'snapshot',
  'timeout-now',
];

/** Selects one message among those from one manager to another. */
export interface MessageOptions {
  /** Default: any. */
  readonly type?: RaftMessageType;
  /** How many matching messages pass first. Default: 0. */
  readonly skip?: number;
  /** How long to wait for it. Default: `1m`. */
  readonly timeout?: string;
}

export interface DelayOptions extends MessageOptions {
  /** Its extra time in flight. Default: `1s`. */
  readonly by?: string;
}

/** What has happened to a message in one step. */
export interface RaftStep {
  readonly change: 'sent' | 'arrived' | 'lost';
  readonly message: RaftMessageViewModel;
}

type Route = readonly [sender: string, receiver: string];

const messageShape: Shape<MessageOptions> = { type: oneOf(...raftMessageTypes), skip: number, timeout: time };
const checkDrop = options(messageShape);
const checkDelay = options<DelayOptions>({ ...messageShape, by: time });

export function messages(session: Session): readonly RaftMessageViewModel[] {
  session.secrets.requireExplanations();
  return raftMessages(session.swarm.world);
}

/** Makes the election timeouts of followers expire. */
export function timeout(session: Session, names: readonly string[]): void {
  const { swarm } = session;
  if (names.length === 0) throw new ScenarioFailure('name at least one manager to time out');
  for (const name of names) {
    requireManager(session, name);
    if (swarm.managerOf(name)?.raft.role === 'leader')
      throw failureWith(
        { kind: 'is leader', name },
        `${name} is a leader, which has no election timeout: name a follower`,
      );
  }
  requireNotFrozen(session, names);
  for (const name of new Set(names)) swarm.postCommand(name, { kind: 'node.election-timeout' });
}

export function lead(session: Session, successor: string): void {
  requireManager(session, successor);
  if (session.swarm.leader() !== successor && !handOver(session.swarm, successor))
    throw failureWith(
      { kind: 'cannot lead', name: successor },
      `${successor} cannot take over while it is frozen or there is no leader`,
    );
}

/** Waits until a message is sent, arrives or is lost. */
export function* step(session: Session, limit: WaitLimit): Fiber<readonly RaftStep[]> {
  const { world } = session.swarm;
  const before = messages(session);
  if (!(yield* waitFor(session, 'a Raft message', messageChange(world), limit))) return [];
  const after = messages(session);
  const gone = before.filter(({ seq }) => !after.some((other) => other.seq === seq));
  const sent = after.filter(({ seq }) => !before.some((other) => other.seq === seq));
  return [
    ...gone.map((message): RaftStep => ({ change: message.due > world.now ? 'lost' : 'arrived', message })),
    ...sent.map((message): RaftStep => ({ change: 'sent', message })),
  ];
}

export function* drop(session: Session, route: Route, given: MessageOptions, caller: Caller): Fiber<void> {
  checkDrop('drop', given);
  const target = yield* nextMessage(session, route, given, caller);
  if (target !== undefined) session.swarm.fault({ kind: 'drop', ...target });
}

export function* delay(session: Session, route: Route, given: DelayOptions, caller: Caller): Fiber<void> {
  checkDelay('delay', given);
  const by = duration('delay.by', given.by ?? '1s');
  if (by <= 0) throw new ScenarioFailure(`delay.by must be more than 0s, not ${given.by}`);
  const target = yield* nextMessage(session, route, given, caller);
  if (target !== undefined) session.swarm.fault({ kind: 'delay', ...target, by });
}

/** Undefined if the caller has interrupted the wait. */
function* nextMessage(
  session: Session,
  [sender, receiver]: Route,
  { type, skip = 0, timeout = '1m' }: MessageOptions,
  caller: Caller,
): Fiber<MessageTarget | undefined> {
  requireManager(session, sender);
  requireManager(session, receiver);
  if (sender === receiver)
    throw failureWith(
      { kind: 'named twice', name: sender },
      `${sender} sends itself no messages: name two managers`,
    );
  if (!Number.isSafeInteger(skip) || skip < 0)
    throw new ScenarioFailure(`skip must be a whole number from 0, not ${skip}`);
  const { world } = session.swarm;
  const seen = new Map<number, string>();
  const isFound = (): boolean => {
    for (const each of raftMessages(world)) {
      const matches = each.from === sender && each.to === receiver && (type ?? each.type) === each.type;
      if (matches && each.due > world.now) seen.set(each.seq, each.type);
    }
    return seen.size > skip;
  };
  const what = `the next ${type ?? 'Raft message'} from ${sender} to ${receiver}`;
  yield* waitFor(session, what, isFound, { timeout, caller });
  const found = [...seen][skip];
  return found && { sender, receiver, seq: found[0], type: found[1] };
}

function requireManager(session: Session, name: string): void {
  if (session.swarm.managerOf(session.machine(name)) === undefined)
    throw failureWith(
      { kind: 'no manager', name },
      `${name} is not a running manager: \`lab status\` shows which are`,
    );
}
