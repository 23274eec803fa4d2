// Watches one manager from start to stop. After each of its events, it works out what changed and runs the
// matching checks.

import type { SwarmTypes } from '../../cluster/types.ts';
import type { RaftMessage } from '../../manager/peer.ts';
import type { ManagerState } from '../../manager/state.ts';
import type { ControlCall, ManagerReply } from '../../model/calls.ts';
import type { DiskTracker } from './durable-state.ts';
import type { VoteRequestContext } from './invariant.ts';
import { changedSince, type RaftSummary, summarizeRaft } from './raft-summary.ts';
import type { WatchedCluster } from './watched-cluster.ts';
import { WatchedLeadership } from './watched-leadership.ts';

/** What a machine sent while it handled an event. */
export interface Output {
  readonly messages: RaftMessage[];
  readonly replies: ManagerReply[];
}

export class WatchedManager {
  readonly host: string;
  readonly manager: ManagerState;
  readonly cluster: WatchedCluster;
  /** Its Raft state after the last event. */
  raftSummary: RaftSummary;
  watchedLeadership: WatchedLeadership | undefined;
  readonly #disk: DiskTracker;
  /** By node ID, the last session call that has arrived from its agent. */
  readonly #sessionCalls = new Map<string, number>();
  #voteRequest: VoteRequestContext | undefined;

  constructor(host: string, manager: ManagerState, epoch: WatchedCluster) {
    this.host = host;
    this.manager = manager;
    this.cluster = epoch;
    this.raftSummary = summarizeRaft(manager);
    this.#disk = epoch.disk(manager.raft.id);
  }

  /** Called when the manager has started, or when watching begins. */
  begin(): void {
    const { host, manager, cluster, raftSummary: now } = this;
    const savedBefore = this.#disk.saved;
    this.#disk.boot();
    this.#disk.update(manager);
    cluster.recordCommits(manager);
    const change = { host, manager, now, before: undefined, savedBefore, message: undefined };
    for (const check of cluster.observers.byHook.manager) check(change);
  }

  /** Called before the manager handles a Raft message. */
  arriving(message: RaftMessage): void {
    const { manager } = this;
    if (message.to !== manager.raft.id) return;
    for (const check of this.cluster.observers.forMessage(message.kind).arriving) check(message, manager);
  }

  /** Called before the manager decides the vote request that was waiting for this health check. */
  beforeVote(healthCheck: number): void {
    const request = this.manager.checks.get(healthCheck)?.message;
    if (request?.kind !== 'vote') return;
    const { term, vote, leader, electionElapsed } = this.manager.raft;
    this.#voteRequest = { host: this.host, request, term, vote, leader, electionElapsed };
  }

  /**
   * Called after the manager has handled a Raft message.
   * @param isSameCluster whether the sender belongs to the same cluster
   */
  received(message: RaftMessage, isSameCluster: boolean, output: Output): void {
    const { manager } = this;
    const { kind } = message;
    if (isSameCluster && message.to === manager.raft.id) {
      for (const check of this.cluster.observers.forMessage(kind).message)
        check(message, manager, output.messages);
    }
    this.#afterEvent(message, output);
    if (kind !== 'heartbeat' && kind !== 'heartbeat-response') this.#runLeaderChecks();
  }

  /** Called before `handled` if the event was a control call. */
  receivedControlCall(call: ControlCall, isForwarded: boolean): void {
    for (const check of this.cluster.observers.byHook.controlCall) check(call, this.manager, isForwarded);
  }

  /** Called after the manager has handled any other event. */
  handled(body: SwarmTypes['body'], output: Output): void {
    if (body.kind === 'node.election-timeout') this.checkRaftState(undefined, true);
    this.#afterEvent(undefined, output);
    const { manager, host, cluster } = this;
    switch (body.kind) {
      case 'manager.tick':
        if (body.life === manager.life) this.#runTickChecks();
        return;
      case 'call': {
        const { call } = body;
        const { method } = call;
        if (method === 'dispatcher.session' && !body.forwarded) {
          // A retransmission is no new call.
          if (this.#sessionCalls.get(call.nodeId) === call.id) return;
          this.#sessionCalls.set(call.nodeId, call.id);
        }
        if (method !== 'dispatcher.heartbeat') this.#runLeaderChecks();
        for (const check of cluster.observers.forCall(method)) check(call, manager, host);
        this.watchedLeadership?.afterCall(call, output.replies);
        return;
      }
      default:
        this.#runLeaderChecks();
    }
  }

  /** Whether the Raft state has changed since the last event that was checked. */
  hasChanged(): boolean {
    return changedSince(this.raftSummary, this.manager) !== 0;
  }

  /** Runs the `manager` checks if the Raft state has changed. */
  checkRaftState(message: RaftMessage | undefined, isForced = false): void {
    const { host, manager, cluster, raftSummary: before } = this;
    const savedBefore = this.#disk.saved;
    const changed = changedSince(before, manager);
    if (changed !== 0 || this.#disk.isStale(manager)) this.#disk.update(manager);
    if (changed === 0) return;
    const now = summarizeRaft(manager);
    this.raftSummary = now;
    cluster.recordCommits(manager);
    const change = { host, manager, now, before, savedBefore, message, isForced };
    for (const check of cluster.observers.forChange(changed, now.role === 'leader')) check(change);
  }

  /**
   * Starts watching the manager's leadership, if it has one.
   * @param fullyObserved whether the leadership has only just begun
   */
  watchLeadership(fullyObserved: boolean): void {
    const { host, manager, cluster } = this;
    const { leadership } = manager;
    const components = leadership?.reactors;
    this.watchedLeadership = undefined;
    if (leadership === undefined || components === undefined) return;
    const { world, observers } = cluster;
    this.watchedLeadership = new WatchedLeadership(
      { host, manager, leadership, components, fullyObserved, world },
      observers.byHook.leadership,
    );
    for (const check of observers.byHook.sessions) check(manager, host);
  }

  #afterEvent(message: RaftMessage | undefined, { messages, replies }: Output): void {
    this.checkRaftState(message);
    const { host, manager } = this;
    const { observers } = this.cluster;
    for (const sent of messages) {
      if (sent.from !== manager.raft.id) continue;
      for (const check of observers.forMessage(sent.kind).sent) check(sent, manager, this.#disk.saved);
    }
    if (this.#voteRequest !== undefined) {
      for (const check of observers.byHook.voteDecided) check(this.#voteRequest, manager);
      this.#voteRequest = undefined;
    }
    for (const reply of replies) {
      if (reply.method !== 'control.done' && reply.method !== 'control.failed') continue;
      for (const check of observers.byHook.controlAnswer) check(reply, manager, host);
    }
    if (manager.leadership !== this.watchedLeadership?.leadership) {
      this.watchedLeadership?.end(replies);
      this.watchLeadership(true);
    }
    this.watchedLeadership?.afterEvent();
    if (replies.some(isSession)) for (const check of observers.byHook.sessions) check(manager, host);
  }

  #runLeaderChecks(): void {
    const { host, manager } = this;
    if (manager.raft.role === 'leader')
      for (const check of this.cluster.observers.byHook.leaderEvent) check(manager, host);
  }

  #runTickChecks(): void {
    const { host, manager } = this;
    const { tick, leaderTick } = this.cluster.observers.byHook;
    for (const check of tick) check(manager, host);
    if (manager.raft.role === 'leader') for (const check of leaderTick) check(manager, host);
    this.watchedLeadership?.tick();
  }
}

function isSession({ method }: ManagerReply): boolean {
  return method === 'dispatcher.session';
}
