// Watches one manager from start to stop. After each of its events, it works out what changed and runs the
// matching checks.

import type { SwarmTypes } from '../cluster/types.ts';
import type { RaftMessage } from '../manager/peer.ts';
import type { ManagerState } from '../manager/state.ts';
import type { ManagerReply } from '../model/calls.ts';
import { type Course, changedSince, courseOf } from './course.ts';
import type { Epoch } from './epoch.ts';
import type { Candidacy } from './invariant.ts';
import { Office } from './office.ts';
import type { Disk } from './saved.ts';

/** What a machine sent while it handled an event. */
export interface Output {
  readonly messages: RaftMessage[];
  readonly replies: ManagerReply[];
}

export class WatchedManager {
  readonly host: string;
  readonly manager: ManagerState;
  readonly epoch: Epoch;
  /** Its Raft state after the last event. */
  course: Course;
  office: Office | undefined;
  readonly #disk: Disk;
  readonly #isSteady: () => boolean;
  #voteRequest: Candidacy | undefined;

  /** @param isSteady whether its clock equals virtual time and its timers fire on time */
  constructor(host: string, manager: ManagerState, epoch: Epoch, isSteady: () => boolean) {
    this.host = host;
    this.manager = manager;
    this.epoch = epoch;
    this.course = courseOf(manager);
    this.#disk = epoch.disk(manager.raft.id);
    this.#isSteady = isSteady;
  }

  /** Called when the manager has started, or when watching begins. */
  begin(): void {
    const { host, manager, epoch, course: now } = this;
    const savedBefore = this.#disk.saved;
    this.#disk.boot();
    this.#disk.follow(manager);
    epoch.follow(manager);
    const change = { host, manager, now, before: undefined, savedBefore, message: undefined };
    for (const check of epoch.observers.of.manager) check(change);
  }

  /** Called before the manager handles a Raft message. */
  arriving(message: RaftMessage): void {
    const { manager } = this;
    if (message.to !== manager.raft.id) return;
    for (const check of this.epoch.observers.ofMessage(message.kind).arriving) check(message, manager);
  }

  /** Called before the manager decides the vote request that was waiting for this health check. */
  judging(healthCheck: number): void {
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
      for (const check of this.epoch.observers.ofMessage(kind).message)
        check(message, manager, output.messages);
    }
    this.#afterEvent(message, output);
    if (kind !== 'heartbeat' && kind !== 'heartbeat-response') this.#runLeaderChecks();
  }

  /** Called after the manager has handled any other event. */
  handled(body: SwarmTypes['body'], output: Output): void {
    this.#afterEvent(undefined, output);
    const { manager, host, epoch } = this;
    switch (body.kind) {
      case 'manager.tick':
        if (body.life === manager.life) this.#runTickChecks();
        return;
      case 'call': {
        const { call } = body;
        const { method } = call;
        if (method !== 'dispatcher.heartbeat') this.#runLeaderChecks();
        for (const check of epoch.observers.ofCall(method)) check(call, manager, host);
        this.office?.serve(call, output.replies);
        return;
      }
      default:
        this.#runLeaderChecks();
    }
  }

  /** Runs the `manager` checks if the Raft state has changed. */
  look(message: RaftMessage | undefined): void {
    const { host, manager, epoch, course: before } = this;
    const savedBefore = this.#disk.saved;
    const changed = changedSince(before, manager);
    if (changed !== 0 || this.#disk.isBehind(manager)) this.#disk.follow(manager);
    if (changed === 0) return;
    const now = courseOf(manager);
    this.course = now;
    epoch.follow(manager);
    const change = { host, manager, now, before, savedBefore, message };
    for (const check of epoch.observers.ofChange(changed, now.role === 'leader')) check(change);
  }

  /**
   * Starts watching the manager's leadership, if it has one.
   * @param fresh whether the leadership has only just begun
   */
  takeOffice(fresh: boolean): void {
    const { host, manager, epoch } = this;
    const { leadership } = manager;
    const parts = leadership?.reactors;
    this.office = undefined;
    if (leadership === undefined || parts === undefined) return;
    const { world, observers } = epoch;
    const steady = this.#isSteady();
    this.office = new Office({ host, manager, leadership, parts, fresh, steady, world }, observers.of.office);
    for (const check of observers.of.sessions) check(manager, host);
  }

  #afterEvent(message: RaftMessage | undefined, { messages, replies }: Output): void {
    this.look(message);
    const { host, manager } = this;
    const { observers } = this.epoch;
    for (const sent of messages) {
      if (sent.from !== manager.raft.id) continue;
      for (const check of observers.ofMessage(sent.kind).sent) check(sent, manager, this.#disk.saved);
    }
    if (this.#voteRequest !== undefined) {
      for (const check of observers.of.asked) check(this.#voteRequest, manager);
      this.#voteRequest = undefined;
    }
    if (manager.leadership !== this.office?.leadership) {
      this.office?.end(replies);
      this.takeOffice(true);
    }
    this.office?.follow();
    if (replies.some(isSession)) for (const check of observers.of.sessions) check(manager, host);
  }

  #runLeaderChecks(): void {
    const { host, manager } = this;
    if (manager.raft.role === 'leader')
      for (const check of this.epoch.observers.of.leads) check(manager, host);
  }

  #runTickChecks(): void {
    const { host, manager } = this;
    const { tick, leaderTick } = this.epoch.observers.of;
    for (const check of tick) check(manager, host);
    if (manager.raft.role === 'leader') for (const check of leaderTick) check(manager, host);
    this.office?.tick();
  }
}

function isSession({ method }: ManagerReply): boolean {
  return method === 'dispatcher.session';
}
