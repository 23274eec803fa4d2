// An engine's access to its node: reading volatile state and sending commands. A reply takes virtual time and
// may never arrive.

import { isKilled } from '../cluster/daemon/shutdown.ts';
import { notManagerError } from '../cluster/membership/init.ts';
import type { Swarm } from '../cluster/swarm.ts';
import type { NodeAnswer, NodeConfig, NodeMemory, WithoutId } from '../cluster/types.ts';
import { readTables } from '../manager/control/query.ts';
import { reachableLeader } from '../manager/router.ts';
import type { ControlCall, ControlResult } from '../model/calls.ts';
import { noLeader } from '../model/calls.ts';
import type { Kind, Records } from '../model/objects.ts';
import { assert } from '../sim/assert.ts';
import { engineFailure, managerFailure } from './failure.ts';
import type { Fiber } from './fiber.ts';
import { ConnectionLost } from './http.ts';
import type { View } from './view.ts';

/** The context that every route handler receives. */
export interface Engine {
  readonly swarm: Swarm;
  readonly host: string;
  readonly view: View;
  /**
   * Requests are answered immediately from the current state. They may not send commands to the node or take
   * virtual time.
   */
  readonly readOnly?: true;
}

/** Thrown when a request to a read-only engine would send a command or take virtual time. */
export class ReadOnlyViolation extends Error {
  override readonly name = 'ReadOnlyViolation';
}

/** @throws ReadOnlyViolation if the engine is read-only */
export function requireWritable({ readOnly }: Engine): void {
  if (readOnly) throw new ReadOnlyViolation('this request is not read-only');
}

/** Converts a time on the machine's clock to microseconds since 1970. */
export function instantOf(engine: Engine, time: number): number {
  return engine.view.calendar.dateOf(time);
}

/** @throws ConnectionLost when the machine is down */
export function volatileStateOf({ swarm, host }: Engine): NodeMemory {
  const memory = swarm.world.isUp(host) ? swarm.memoryOf(host) : undefined;
  if (memory === undefined) throw new ConnectionLost();
  return memory;
}

export function configOf({ swarm, host }: Engine): NodeConfig {
  const config = swarm.world.configOf(host);
  assert(config.role === 'node', 'a registry has no engine');
  return config;
}

/**
 * Waits until `until` returns true or the deadline passes.
 * @throws ConnectionLost if the machine goes down first, even if it has restarted since
 */
export function* waitFor(
  engine: Engine,
  until: () => boolean,
  deadline = Number.POSITIVE_INFINITY,
): Fiber<void> {
  const memory = volatileStateOf(engine);
  const isAlive = (): boolean => engine.swarm.memoryOf(engine.host) === memory && !isKilled(memory);
  if (!until()) yield { until: () => !isAlive() || until(), deadline };
  if (!isAlive()) throw new ConnectionLost();
}

/** Sends the node a command that has no reply. */
export function sendCommand(engine: Engine, body: Parameters<Swarm['postCommand']>[1]): void {
  requireWritable(engine);
  const { swarm, host } = engine;
  swarm.world.inject({ kind: 'command', host, body });
}

/** Sends the node a command and waits for the reply. */
export function* requestFromNode(
  engine: Engine,
  command: Parameters<Swarm['sendCommand']>[1],
): Fiber<NodeAnswer> {
  requireWritable(engine);
  const { swarm, host } = engine;
  volatileStateOf(engine);
  const commandId = swarm.sendCommand(host, command);
  let answer: NodeAnswer | undefined;
  try {
    yield* waitFor(engine, () => swarm.isAnswered(commandId));
    answer = swarm.answerTo(commandId);
  } finally {
    // The client disconnected or the machine went down.
    if (answer === undefined) swarm.discardAnswer(commandId);
  }
  assert(answer !== undefined, 'the reply to a command is consumed only once');
  return answer;
}

/** @throws RequestFailure 503 if this node cannot serve the control API */
export function requireManager(engine: Engine): void {
  const memory = volatileStateOf(engine);
  if (memory.manager === undefined) throw engineFailure(notManagerError(memory));
}

/**
 * Calls the control API through this node's manager.
 * @throws RequestFailure with the manager's error
 */
function* callControlApi(engine: Engine, call: WithoutId<ControlCall>): Fiber<ControlResult> {
  requireManager(engine);
  if (engine.readOnly && call.method === 'list')
    return readFromLeader(engine, [call.kind, ...(call.also ?? [])]);
  const answer = yield* requestFromNode(engine, { kind: 'node.call', call });
  if ('error' in answer) {
    const { error } = answer;
    // A timeout is a gRPC error; any other error comes from the node itself.
    throw error.code === 'DeadlineExceeded' ? managerFailure(error) : engineFailure(error);
  }
  assert('reply' in answer, 'a call is answered with a reply');
  const { reply } = answer;
  if (reply.method === 'control.failed') throw managerFailure(reply.error);
  return reply.result;
}

/**
 * Reads tables directly from the manager that this node's manager takes for the leader, in no virtual time (R-R31).
 * @throws RequestFailure if it reaches none
 */
function readFromLeader({ swarm, host }: Engine, kinds: readonly Kind[]): ControlResult {
  const manager = swarm.managerOf(host);
  const reached = manager && reachableLeader(manager);
  const leader = manager?.raft.role === 'leader' ? manager : reached && swarm.managerOf(reached.host);
  if (leader === undefined) throw managerFailure({ code: 'Unknown', message: noLeader });
  return readTables(leader, kinds);
}

/** Makes a mutating control API call and returns the ID of the object it created, updated or removed. */
export function* mutate(engine: Engine, call: WithoutId<ControlCall>): Fiber<string> {
  const result = yield* callControlApi(engine, call);
  assert(result.kind === 'done', 'a change is answered as done');
  return result.recordId;
}

export type RecordLists = { readonly [K in Kind]: readonly Records[K][] };
export type Tables = RecordLists & {
  readonly managers: Extract<ControlResult, { readonly kind: 'records' }>['managers'];
};

/**
 * Reads a consistent snapshot of store tables, each sorted by ID. Tables that were not requested are empty.
 */
export function* queryTables(engine: Engine, kind: Kind, ...also: readonly Kind[]): Fiber<Tables> {
  const result = yield* callControlApi(engine, { method: 'list', kind, also });
  assert(result.kind === 'records', 'a list is answered with records');
  const { tables, managers } = result;
  return {
    cluster: tables.cluster ?? [],
    config: tables.config ?? [],
    network: tables.network ?? [],
    node: tables.node ?? [],
    secret: tables.secret ?? [],
    service: tables.service ?? [],
    task: tables.task ?? [],
    volume: tables.volume ?? [],
    managers,
  };
}
