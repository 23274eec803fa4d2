// Sends commands to the nodes of a swarm, collects their answers, log lines and request results, and runs the
// world while a caller waits.

import type { ControlCall, ControlResult } from '../model/calls.ts';
import { second } from '../model/duration.ts';
import { CallFailure } from '../model/failure.ts';
import type { LogRequest, TaskLog } from '../model/messages.ts';
import type { ClusterSpec, ServiceSpec } from '../model/spec.ts';
import type { Availability } from '../model/state.ts';
import { assert } from '../sim/assert.ts';
import type { World } from '../sim/world.ts';
import { SwarmView } from './swarm-view.ts';
import type { LoadBalancerConfig } from './traffic/load-balancer.ts';
import type { RequestsNote, Stream } from './traffic/requests.ts';
import type { NodeAnswer, NodeCommand, SwarmCommand, SwarmTypes, WithoutId } from './types.ts';

/** What a client prints if no engine answers. */
export const noDaemonMessage =
  'Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?';
/** A little longer than a node takes to answer with a deadline error. */
const answerTimeout = 21 * second;

type WithoutCommand<C extends NodeCommand> = C extends unknown ? Omit<C, 'command'> : never;
type CommandWithAnswer = Extract<NodeCommand, { readonly command: number }>;

export class NodeCommands extends SwarmView {
  readonly #answers = new Map<number, NodeAnswer>();
  /** Commands whose answers are no longer needed. */
  readonly #discarded = new Set<number>();
  /** The listener of each request stream, by stream ID. */
  readonly #requestListeners = new Map<number, (note: RequestsNote) => void>();
  /** The lines that have arrived on open streams of logs. */
  readonly #lines = new Map<number, TaskLog[]>();
  protected lastCommand = 0;
  /** Changes the definition of each service that a client creates or updates, to try out a fix. */
  amendService: ((spec: ServiceSpec, isNew: boolean) => ServiceSpec) | undefined;
  /** The same for the settings of the swarm that a client updates. */
  amendSwarm: ((spec: ClusterSpec) => ClusterSpec) | undefined;
  /** The same for each load balancer that is added. */
  amendBalancer: ((config: LoadBalancerConfig) => LoadBalancerConfig) | undefined;
  /** Called with each command that expects an answer, before it enters the world. */
  onCommand: ((command: NodeCommand) => void) | undefined;

  protected constructor(world: World<SwarmTypes>) {
    super(world);
    world.watch({
      noteKinds: ['answer', 'request.sent', 'request.ended', 'lines'],
      note: (_host, note) => {
        if (note.kind === 'answer' && !this.#discarded.delete(note.command))
          this.#answers.set(note.command, note);
        if (note.kind === 'request.sent' || note.kind === 'request.ended') {
          this.#requestListeners.get(note.stream)?.(note);
        }
        if (note.kind === 'lines') this.#lines.get(note.command)?.push(...note.logs);
      },
    });
  }

  /** Lets `duration` microseconds pass. */
  advance(duration: number): void {
    this.world.runUntil(this.world.now + duration);
  }

  /**
   * Runs until `condition` holds, and checks it after every event. Returns false if it does not hold within
   * `limit` microseconds.
   */
  runUntil(condition: () => boolean, limit: number): boolean {
    const end = this.world.now + limit;
    while (!condition()) {
      if (this.world.step(end)) continue;
      this.world.runUntil(end);
      return condition();
    }
    return true;
  }

  /** Sends a machine a command that has no answer. */
  postCommand(host: string, body: Exclude<SwarmCommand, CommandWithAnswer>): void {
    this.world.inject({ kind: 'command', host, body });
    this.world.runUntil(this.world.now);
  }

  /** Sends a node a command. Returns the ID of its answer. */
  sendCommand(host: string, command: WithoutCommand<CommandWithAnswer>): number {
    this.lastCommand += 1;
    const body = { ...this.#amended(command), command: this.lastCommand };
    this.onCommand?.(body);
    this.world.inject({ kind: 'command', host, body });
    return this.lastCommand;
  }

  #amended(command: WithoutCommand<CommandWithAnswer>): WithoutCommand<CommandWithAnswer> {
    if (command.kind !== 'node.call') return command;
    const { call } = command;
    if (call.method === 'cluster.update' && this.amendSwarm !== undefined)
      return { ...command, call: { ...call, spec: this.amendSwarm(call.spec) } };
    if (this.amendService === undefined) return command;
    if (call.method !== 'service.create' && call.method !== 'service.update') return command;
    return {
      ...command,
      call: { ...call, spec: this.amendService(call.spec, call.method === 'service.create') },
    };
  }

  /** Discards the answer to a command, whether it has arrived or arrives later. */
  discardAnswer(command: number): void {
    if (!this.#answers.delete(command)) this.#discarded.add(command);
  }

  /** Whether the answer to a command has arrived and was not taken yet. */
  isAnswered(command: number): boolean {
    return this.#answers.has(command);
  }

  /** The error message of a command, if its answer is an error that has not been taken yet. */
  failureOf(command: number): string | undefined {
    const answer = this.#answers.get(command);
    return answer !== undefined && 'error' in answer ? answer.error.message : undefined;
  }

  /** The answer to a command, if it has arrived. It can be taken only once. */
  answerTo(command: number): NodeAnswer | undefined {
    const answer = this.#answers.get(command);
    this.#answers.delete(command);
    return answer;
  }

  /**
   * Opens a log stream at a node. Returns its ID, for `takeLines`, `closeLogs` and `answerTo`, which returns
   * the end of the stream.
   */
  openLogs(host: string, request: LogRequest): number {
    const stream = this.sendCommand(host, { kind: 'node.logs', request });
    this.#lines.set(stream, []);
    return stream;
  }

  /** Whether a stream has new lines that were not taken yet. */
  hasLines(stream: number): boolean {
    return (this.#lines.get(stream)?.length ?? 0) > 0;
  }

  /** The lines that have arrived on a stream since the last call. */
  takeLines(stream: number): readonly TaskLog[] {
    const lines = this.#lines.get(stream) ?? [];
    if (lines.length > 0) this.#lines.set(stream, []);
    return lines;
  }

  /** Ends a stream, open or not, and discards its lines. */
  closeLogs(host: string, stream: number): void {
    this.#lines.delete(stream);
    this.#answers.delete(stream);
    this.world.inject({ kind: 'command', host, body: { kind: 'node.close-logs', stream } });
  }

  /** Sends a control call from a node and runs the world until the answer arrives, at most 20 s (R-R207). */
  call(host: string, call: WithoutId<ControlCall>): ControlResult {
    const answer = this.#await(host, this.sendCommand(host, { kind: 'node.call', call }));
    assert('reply' in answer, 'a call is answered with a reply');
    const { reply } = answer;
    if (reply.method === 'control.failed') throw new CallFailure(reply.error.code, reply.error.message);
    return reply.result;
  }

  /** `docker swarm init` at a node. */
  init(host: string): void {
    this.#await(host, this.sendCommand(host, { kind: 'node.init', forceNewCluster: false }));
  }

  /** `docker swarm join` at a node, towards a manager. */
  join(host: string, manager: string, token: string, availability: Availability = 'active'): void {
    this.#await(host, this.sendCommand(host, { kind: 'node.join', manager, token, availability }));
  }

  /**
   * Runs the world until a command is answered. A machine that is down, or goes down meanwhile, does not
   * answer. A paused machine does not answer in time.
   * @throws CallFailure if there is no answer, or the answer is an error
   */
  #await(host: string, command: number): NodeAnswer {
    this.runUntil(() => this.#answers.has(command) || !this.world.isUp(host), answerTimeout);
    const answer = this.answerTo(command);
    if (answer === undefined) throw new CallFailure('Unavailable', noDaemonMessage);
    if ('error' in answer) throw new CallFailure(answer.error.code, answer.error.message);
    return answer;
  }

  /**
   * Starts a stream of requests from a machine. The first is sent immediately.
   * @param onRequest called when each request is sent and when it has ended
   * @returns the stream's ID, for `stopRequests`
   */
  startRequests(
    host: string,
    stream: Pick<Stream, 'target' | 'every' | 'timeout'> & { readonly keepAlive?: boolean },
    count: number,
    onRequest: (note: RequestsNote) => void,
  ): number {
    this.lastCommand += 1;
    const number = this.lastCommand;
    this.#requestListeners.set(number, onRequest);
    this.postCommand(host, { kind: 'requests.start', stream: number, ...stream, count });
    return number;
  }

  /** Stops a stream of requests. Those in flight still complete. */
  stopRequests(host: string, number: number): void {
    this.postCommand(host, { kind: 'requests.stop', stream: number });
  }

  /** Whether a stream has requests in flight. A machine that goes down loses its requests. */
  hasRequestsInFlight(host: string, number: number): boolean {
    const state = this.world.stateOf(host);
    if (state?.role !== 'node' && state?.role !== 'client') return false;
    for (const { stream } of state.requests?.pending.values() ?? []) if (stream === number) return true;
    return false;
  }
}
