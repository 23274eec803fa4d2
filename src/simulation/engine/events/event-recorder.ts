// Records the events of one engine for `docker events`: swarm changes as this manager's store applies them (R-R35), and
// local events of the machine. After every world event that involves the machine, three watchers look for changes in
// the swarm, the local objects and the execs. The log is volatile, so it is empty after a restart.

import type { NodeMemory, SwarmTypes } from '../../cluster/types.ts';
import type { SimEvent } from '../../sim/event.ts';
import type { Engine } from '../node.ts';
import type { RecordingEngine } from './emit-event.ts';
import { EventLog } from './event-log.ts';
import { ExecEventWatcher } from './exec-events.ts';
import { LocalEventWatcher } from './machine-events.ts';
import { SwarmEventWatcher } from './swarm-events.ts';

type EventBody = SimEvent<SwarmTypes>['body'];

export class EventRecorder {
  readonly log: EventLog;
  readonly #engine: Engine;
  readonly #swarmWatcher: SwarmEventWatcher;
  readonly #localWatcher: LocalEventWatcher;
  readonly #execWatcher: ExecEventWatcher;
  #memory: NodeMemory | undefined;

  /** @param replayed a recorder that has watched a replay of this run up to now. This recorder continues its log. */
  constructor(engine: Engine, replayed?: EventRecorder) {
    this.log = replayed?.log ?? new EventLog();
    const recording: RecordingEngine = { ...engine, events: this.log };
    this.#engine = engine;
    this.#swarmWatcher = new SwarmEventWatcher(recording);
    this.#localWatcher = new LocalEventWatcher(recording);
    this.#execWatcher = new ExecEventWatcher(recording);
    this.#memory = engine.swarm.memoryOf(engine.host);
    this.#swarmWatcher.poll(this.#memory);
    this.#localWatcher.reset(this.#memory);
    if (replayed === undefined) return;
    this.#localWatcher.takeOver(replayed.#localWatcher);
    this.#execWatcher.takeOver(replayed.#execWatcher);
  }

  /** Must be called after every world event of the machine, and after every fault, which may affect any machine. */
  onEvent(body: EventBody): void {
    if (body.kind === 'node.exec') this.#execWatcher.onStart(body.taskId, body.exec);
    this.#execWatcher.poll();
    const memory = this.#engine.swarm.memoryOf(this.#engine.host);
    if (memory !== this.#memory) {
      this.#memory = memory;
      this.log.clear();
      this.#localWatcher.reset(memory);
    }
    this.#swarmWatcher.poll(memory);
    if (!isIrrelevant(body)) this.#localWatcher.poll(onlyContainerOf(body));
  }

  /** Must be called with every note (a notification to the world's watchers) that the machine emits. */
  onNote(note: SwarmTypes['note']): void {
    if (note.kind === 'container.exec-ended') this.#execWatcher.onEnd(note);
    else if (note.kind === 'image' || note.kind === 'pruned') this.#localWatcher.onNote(note);
  }
}

/**
 * Kinds of world events that cannot cause a local event. They are the vast majority, so skipping them saves
 * time.
 */
const irrelevantKinds = /^(raft|manager\.|call$|gossip\.|request|overlay\.|agent\.heartbeat$|node\.saved$)/;

function isIrrelevant(body: EventBody): boolean {
  if (body.kind !== 'reply') return irrelevantKinds.test(body.kind);
  const { method } = body.reply;
  return body.route.length > 0 || method === 'dispatcher.heartbeat' || method === 'dispatcher.report';
}

/** The key of the only container that an event can change; undefined if it may change any. */
function onlyContainerOf(body: EventBody): string | undefined {
  const isOwn = body.kind === 'agent.retry' || (body.kind === 'agent.container' && body.what !== 'commands');
  return isOwn ? body.taskId : undefined;
}
