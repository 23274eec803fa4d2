// The event logs of a swarm's engines, for `docker events`. Most runs never read them, so nothing is recorded
// until a client first asks. One replay of the run then recovers the logs of all engines, and recording
// continues from there.

import type { Swarm } from '../../cluster/swarm.ts';
import { assert } from '../../sim/assert.ts';
import { type Engine, requireWritable } from '../node.ts';
import type { EngineEvent, EventLog } from './event-log.ts';
import { EventRecorder } from './event-recorder.ts';

/** The recorders of a swarm, by host. */
type Recorders = ReadonlyMap<string, EventRecorder>;

/** An event that a replay cannot recover, because a request caused it without changing the world. */
interface RequestEvent {
  readonly host: string;
  /** How many world events had been handled before it. */
  readonly after: number;
  readonly event: EngineEvent;
}

const recorders = new WeakMap<Swarm, Recorders>();
/** The request events of the swarms that are not recorded yet. */
const requestEvents = new WeakMap<Swarm, RequestEvent[]>();

/** The engine's log, which holds its past events and receives future ones. */
export function eventLogOf(engine: Engine): EventLog {
  requireWritable(engine);
  const { swarm, host } = engine;
  const all = recorders.get(swarm) ?? record(engine, recordReplay(engine));
  recorders.set(swarm, all);
  requestEvents.delete(swarm);
  const recorder = all.get(host);
  assert(recorder !== undefined, 'every node has an event recorder');
  return recorder.log;
}

/** Adds the event of a request that does not change the world, such as an attach. */
export function addRequestEvent(engine: Engine, event: EngineEvent): void {
  const { swarm, host } = engine;
  if (recorders.has(swarm)) {
    eventLogOf(engine).add(event);
    return;
  }
  const waiting = requestEvents.get(swarm) ?? [];
  waiting.push({ host, after: swarm.world.handled, event });
  requestEvents.set(swarm, waiting);
}

/** Records a replay of the run, from its start or from when it was loaded. */
function recordReplay({ swarm, view }: Engine): Recorders {
  const replay = swarm.rewound();
  const replayed = record({ swarm: replay, view });
  for (const { host, after, event } of requestEvents.get(swarm) ?? []) {
    replay.world.catchUp(swarm.world.journal, after);
    replayed.get(host)?.log.add(event);
  }
  replay.world.catchUp(swarm.world.journal, swarm.world.handled);
  assert(replay.world.digest === swarm.world.digest, 'a replay is the same run');
  return replayed;
}

/** Starts a recorder for each node of a swarm, including those that are added later. */
function record({ swarm, view }: Pick<Engine, 'swarm' | 'view'>, replayed?: Recorders): Recorders {
  const all = new Map<string, EventRecorder>();
  const add = (host: string): void => {
    if (swarm.world.configOf(host).role === 'node')
      all.set(host, new EventRecorder({ swarm, host, view }, replayed?.get(host)));
  };
  for (const host of swarm.world.hostNames()) add(host);
  swarm.watch({
    handled: (event) => {
      if (event.kind !== 'fault') all.get(event.to)?.onEvent(event.body);
      else if (event.body.kind === 'add') add(event.body.host);
      else for (const recorder of all.values()) recorder.onEvent(event.body);
    },
    note: (host, note) => all.get(host)?.onNote(note),
  });
  return all;
}
