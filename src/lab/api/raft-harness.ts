// A harness for stepping through Raft message by message, separate from the swarm. It has no network and no
// clock, and takes no virtual time: the script delivers each message. It runs the algorithm of the paper,
// without pre-vote or leases.

import {
  advance,
  campaign,
  type Entry,
  type Environment,
  type HardState,
  hasReady,
  type Message,
  NO_LIMIT,
  NONE,
  type RaftState,
  restart,
  SWARM_CONFIG,
  step,
  takeReady,
  tick,
  votersOnly,
} from '../../simulation/raft/index.ts';
import { assert } from '../../simulation/sim/assert.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { boolean, list, number, options, text } from '../base/validate.ts';
import type { RaftLog } from '../session/plan/narration.ts';

/** The initial state of a node. */
export interface RaftNode {
  readonly name: string;
  /** The terms of its entries, from index 1. */
  readonly log: readonly number[];
  /** The last committed index; default 0. */
  readonly commit?: number;
  /** Default: the term of the last entry. */
  readonly term?: number;
}

export interface RaftHarnessOptions {
  /** Send one entry per append, instead of all missing entries. */
  readonly oneByOne?: boolean;
}

const checkNodes = list(options<RaftNode>({ name: text, log: list(number), commit: number, term: number }));
const checkOptions = options<RaftHarnessOptions>({ oneByOne: boolean });

type Raft = RaftState<null, null>;

/** A node's durable state, and its volatile state (`raft`) while it runs. */
interface HarnessNode {
  readonly name: string;
  readonly id: number;
  hardState: HardState;
  readonly entries: Entry<null>[];
  raft: Raft | undefined;
}

/** Election timeouts are unused, so no randomness is needed. Entries have no content. */
const environment: Environment<null> = { random: () => 0, sizeOf: () => 0 };

/**
 * A group of Raft nodes whose elections, messages and crashes a script controls. Create it with `lab.raft`.
 */
export class RaftHarness {
  readonly #nodes = new Map<string, HarnessNode>();
  readonly #names = new Map<number, string>();
  readonly #onLine: (who: string, text: string) => void;
  readonly #oneByOne: boolean;
  #inFlight: Message<null, null>[] = [];

  constructor(
    nodes: readonly RaftNode[],
    given: RaftHarnessOptions,
    onLine: (who: string, text: string) => void,
  ) {
    checkNodes('raft', nodes);
    checkOptions('raft', given);
    this.#onLine = onLine;
    this.#oneByOne = given.oneByOne ?? false;
    for (const { name, log, commit = 0, term = log.at(-1) ?? 0 } of nodes) {
      if (this.#nodes.has(name)) throw new ScenarioFailure(`there are two Raft nodes ${name}`);
      if (log.some((each, i) => each < (log[i - 1] ?? 1) || each > term) || commit > log.length) {
        throw new ScenarioFailure(
          `no Raft node in term ${term} has the log ${log.join(' ')}, ${commit} committed`,
        );
      }
      const id = this.#nodes.size + 1;
      const entries = log.map(
        (each, i): Entry<null> => ({ kind: 'normal', term: each, index: i + 1, data: null }),
      );
      this.#names.set(id, name);
      this.#nodes.set(name, { name, id, hardState: { term, vote: NONE, commit }, entries, raft: undefined });
    }
    for (const node of this.#nodes.values()) this.#boot(node);
  }

  /** The state of all nodes, for the picture of a chapter. */
  static logsOf(harness: RaftHarness): readonly RaftLog[] {
    return [...harness.#nodes.values()].map(({ name, raft, hardState: { term, commit } }) => {
      const role = raft?.role === 'leader' ? 'leads' : raft?.role === 'follower' ? 'follows' : 'asks';
      return { name, state: raft === undefined ? 'off' : role, term, log: harness.log(name), commit };
    });
  }

  // Actions.

  /** Fires a node's election timeout: it requests votes for the next term. */
  campaign(name: string): void {
    const raft = this.#running(name);
    if (raft.role === 'leader') throw new ScenarioFailure(`${name} is already the leader`);
    campaign(raft, environment);
    this.#onLine(name, `asks for votes in term ${raft.term}`);
    this.#settle(name);
  }

  /** Makes the leader send a heartbeat to every other node. */
  heartbeat(name: string): void {
    const raft = this.#running(name);
    if (raft.role !== 'leader')
      throw new ScenarioFailure(`${name} is not the leader, so it cannot send heartbeats`);
    tick(raft, environment);
    this.#settle(name);
  }

  /** Delivers the oldest message in flight from one node to another. */
  deliver(from: string, to: string): void {
    const message = this.#take(from, to);
    if (message === undefined) throw new ScenarioFailure(`no message is in flight from ${from} to ${to}`);
    this.#receive(message);
  }

  /** Delivers all messages in the order in which they were sent, including responses, until none is left. */
  deliverAll(): void {
    for (let message = this.#inFlight.shift(); message !== undefined; message = this.#inFlight.shift()) {
      this.#receive(message);
    }
  }

  /** Delivers a request from one node to another, and then the response. */
  exchange(from: string, to: string): void {
    this.deliver(from, to);
    this.deliver(to, from);
  }

  /** Drops all messages in flight from one node to another. */
  drop(from: string, to: string): void {
    for (let message = this.#take(from, to); message !== undefined; message = this.#take(from, to)) {
      this.#onLine(from, `-> ${to}: ${messageText(message)} (lost)`);
    }
  }

  /** Crashes a node. Its volatile state and the messages in flight to or from it are lost. */
  crash(name: string): void {
    const { id } = this.#running(name);
    this.#node(name).raft = undefined;
    this.#inFlight = this.#inFlight.filter(({ from, to }) => from !== id && to !== id);
    this.#onLine(name, 'crashes');
  }

  /** Restarts a crashed node from its durable state. */
  restart(name: string): void {
    const node = this.#node(name);
    if (node.raft !== undefined) throw new ScenarioFailure(`${name} is already running`);
    this.#boot(node);
    this.#onLine(name, `restarts in term ${node.hardState.term}, with ${logText(this.log(name))}`);
  }

  // Queries.

  /** The terms of a node's entries, from index 1. */
  log(name: string): readonly number[] {
    return this.#node(name).entries.map(({ term }) => term);
  }

  term(name: string): number {
    return this.#node(name).hardState.term;
  }

  /** The last index that a node knows to be committed. */
  commit(name: string): number {
    return this.#node(name).hardState.commit;
  }

  /** Whether a node considers itself the leader. */
  leads(name: string): boolean {
    return this.#node(name).raft?.role === 'leader';
  }

  #node(name: string): HarnessNode {
    const node = this.#nodes.get(name);
    if (node !== undefined) return node;
    text('the name of a Raft node', name);
    throw new ScenarioFailure(
      `there is no Raft node ${name}; there are ${[...this.#nodes.keys()].join(', ')}`,
    );
  }

  #running(name: string): Raft {
    const { raft } = this.#node(name);
    if (raft === undefined) throw new ScenarioFailure(`${name} has crashed`);
    return raft;
  }

  #boot(node: HarnessNode): void {
    const { id, hardState, entries } = node;
    const configuration = votersOnly([...this.#names.keys()]);
    const snapshot = { index: 0, term: 0, configuration, data: null };
    const maxAppendBytes = this.#oneByOne ? 0 : NO_LIMIT;
    const config = { ...SWARM_CONFIG, checkQuorum: false, maxAppendBytes };
    node.raft = restart({ id, config, hardState, snapshot, entries }, environment);
    this.#settle(node.name);
  }

  #take(from: string, to: string): Message<null, null> | undefined {
    const { id: sender } = this.#node(from);
    const { id: receiver } = this.#node(to);
    const index = this.#inFlight.findIndex((message) => message.from === sender && message.to === receiver);
    return index < 0 ? undefined : this.#inFlight.splice(index, 1)[0];
  }

  #receive(message: Message<null, null>): void {
    const from = this.#name(message.from);
    const to = this.#name(message.to);
    this.#onLine(from, `-> ${to}: ${messageText(message)}`);
    step(this.#running(to), environment, message);
    this.#settle(to);
  }

  /** Processes all pending work of a node (persist, send, apply), and reports what changed. */
  #settle(name: string): void {
    const node = this.#node(name);
    const raft = this.#running(name);
    const log = logText(this.log(name));
    const { commit } = node.hardState;
    while (hasReady(raft)) {
      const { entries, hardState, messages, softState } = takeReady(raft, environment);
      const [first] = entries;
      if (first !== undefined) node.entries.length = first.index - 1;
      node.entries.push(...entries);
      node.hardState = hardState ?? node.hardState;
      if (softState?.role === 'leader') this.#onLine(name, `wins the election of term ${raft.term}`);
      for (const message of messages) if (this.#isRunning(message.to)) this.#inFlight.push(message);
      advance(raft, environment);
    }
    const now = logText(this.log(name));
    if (now !== log) this.#onLine(name, `has ${now}`);
    if (node.hardState.commit !== commit)
      this.#onLine(name, `knows ${node.hardState.commit} entries to be committed`);
  }

  /** Messages to a crashed node are dropped. */
  #isRunning(id: number): boolean {
    return this.#node(this.#name(id)).raft !== undefined;
  }

  #name(id: number): string {
    const name = this.#names.get(id);
    assert(name !== undefined, 'messages go from member to member');
    return name;
  }
}

function logText(terms: readonly number[]): string {
  return terms.length === 0 ? 'an empty log' : `the log ${terms.join(' ')}`;
}

/** Shows entries as term/index. */
function messageText(message: Message<null, null>): string {
  switch (message.kind) {
    case 'vote':
      return `vote for me in term ${message.term}; my log ends in ${message.lastTerm}/${message.lastIndex}`;
    case 'vote-response':
      return message.granted ? `my vote in term ${message.term} is yours` : `no vote in term ${message.term}`;
    case 'append': {
      const entries = message.entries.map(({ term, index }) => `${term}/${index}`).join(' ');
      return `append after ${message.previousTerm}/${message.previousIndex}: ${entries || 'nothing'}; ${message.commit} committed`;
    }
    case 'append-response':
      return message.rejected
        ? `no entry like that at ${message.index}; mine at ${message.hintIndex} is of term ${message.hintTerm}`
        : `I have everything up to ${message.index}`;
    case 'heartbeat':
      return `heartbeat of term ${message.term}; ${message.commit} committed`;
    case 'heartbeat-response':
      return 'heartbeat acknowledged';
    default:
      return message.kind;
  }
}
