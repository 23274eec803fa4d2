// Records the events for `docker events`: swarm changes as this manager's store applies them (R-R35), and
// local events of the machine. The watchers poll after every world event that involves the machine. The log
// is volatile, so it is empty after a restart.

import type { ImageNote, PruneNote } from '../cluster/images.ts';
import type { Swarm } from '../cluster/swarm.ts';
import type { NodeMemory, SwarmTypes } from '../cluster/types.ts';
import type { SimEvent } from '../sim/event.ts';
import { type EngineEvent, EventLog } from './event-log.ts';
import { type ExecEnd, ExecEventWatcher } from './exec-events.ts';
import { LocalEventWatcher } from './machine-events.ts';
import type { Engine } from './node.ts';
import { SwarmEventWatcher } from './swarm-events.ts';

type EventBody = SimEvent<SwarmTypes>['body'];

/** Starts recording into the engine's event log. */
export function recordEvents(engine: Engine): void {
  const { swarm, host } = engine;
  const swarmWatch = new SwarmEventWatcher(engine);
  const machineWatch = new LocalEventWatcher(engine);
  const execWatch = new ExecEventWatcher(engine);
  let known: NodeMemory | undefined;
  const poll = (body?: EventBody): void => {
    const memory = swarm.memoryOf(host);
    if (memory !== known) {
      known = memory;
      engine.events.clear();
      machineWatch.reset(memory);
    }
    swarmWatch.poll(memory);
    if (body === undefined || !isIrrelevant(body)) machineWatch.poll(body && onlyContainerOf(body));
  };
  poll();
  watchHost(swarm, host, {
    onEvent: (body) => {
      if (body.kind === 'node.exec') execWatch.onStart(body.taskId, body.exec);
      execWatch.poll();
      poll(body);
    },
    onNote: (note) =>
      note.kind === 'container.exec-ended' ? execWatch.onEnd(note) : machineWatch.onNote(note),
  });
}

/**
 * Replays the run to recover the events that the engine would have recorded since its machine last started.
 */
export function pastEvents(engine: Engine): readonly EngineEvent[] {
  const events = new EventLog();
  let isRecording = false;
  engine.swarm.replay((swarm) => {
    if (isRecording || !swarm.world.hostNames().includes(engine.host)) return;
    isRecording = true;
    recordEvents({ ...engine, swarm, events });
  });
  return events.since(0);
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

interface HostWatcher {
  /**
   * Called after every world event that involves the machine, and after every fault, which may affect any
   * machine.
   */
  readonly onEvent: (body: EventBody) => void;
  readonly onNote: (note: ImageNote | PruneNote | ExecEnd) => void;
}

/** The watchers of each swarm, by host. A swarm is subscribed to once, however many engines it has. */
const watched = new WeakMap<Swarm, Map<string, HostWatcher[]>>();

function watchHost(swarm: Swarm, host: string, watcher: HostWatcher): void {
  let hosts = watched.get(swarm);
  if (hosts === undefined) {
    const known = new Map<string, HostWatcher[]>();
    hosts = known;
    watched.set(swarm, known);
    swarm.watch({
      handled: ({ kind, to, body }) => {
        const affected = kind === 'fault' ? [...known.values()].flat() : (known.get(to) ?? []);
        for (const { onEvent } of affected) onEvent(body);
      },
      note: (source, note) => {
        if (note.kind !== 'image' && note.kind !== 'pruned' && note.kind !== 'container.exec-ended') return;
        for (const each of known.get(source) ?? []) each.onNote(note);
      },
    });
  }
  const watchers = hosts.get(host);
  if (watchers === undefined) hosts.set(host, [watcher]);
  else watchers.push(watcher);
}
