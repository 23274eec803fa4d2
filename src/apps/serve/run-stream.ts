// Streams a session's run to the playground: first its setup, then every input. The page replays the run
// itself, so it has the whole history and the server renders nothing.

import type { ServerResponse } from 'node:http';
import type { Session } from '../../lab/session/session.ts';
import type { WorldSetup } from '../../lab/setup/world-setup.ts';
import type { MachineShape } from '../../simulation/cluster/shape.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { SwarmTypes } from '../../simulation/cluster/types.ts';
import { type EncodedGraph, encodeGraph } from '../../simulation/sim/codec.ts';
import type { JournalEntry } from '../../simulation/sim/event.ts';

/** One line of the response. */
export type RunLine =
  | { readonly kind: 'begins'; readonly beginning: WorldSetup }
  /** Sent instead of `begins` if the world was loaded from a file, or is too old to replay quickly. */
  | { readonly kind: 'continues'; readonly session: string }
  | {
      readonly kind: 'goes on';
      readonly now: number;
      /** All machines of the run. */
      readonly machines: readonly MachineShape[];
      readonly entries: EncodedGraph<readonly JournalEntry<SwarmTypes>[]>;
    };

/** Milliseconds between two updates. */
const updateInterval = 100;
/** About the number of events that a page replays in a second. */
const maxReplayedEvents = 150_000;
/** A client that falls this many bytes behind is disconnected. */
const maxBufferedBytes = 64 * 1024 * 1024;

export function streamRun(session: Session, response: ServerResponse): void {
  response.writeHead(200, { 'content-type': 'application/x-ndjson', 'cache-control': 'no-cache' });
  let streamedSwarm: Swarm | undefined;
  let entries = 0;
  const send = (line: RunLine): void => {
    if (response.writableLength > maxBufferedBytes) response.destroy();
    else response.write(`${JSON.stringify(line)}\n`);
  };
  const sendUpdate = (): void => {
    const { world } = session.swarm;
    if (session.swarm !== streamedSwarm) {
      streamedSwarm = session.swarm;
      const isShort = world.origin === undefined && world.handled < maxReplayedEvents;
      entries = isShort ? 0 : world.journal.length;
      send(
        isShort
          ? { kind: 'begins', beginning: session.beginning }
          : { kind: 'continues', session: session.save() },
      );
    }
    send({
      kind: 'goes on',
      now: world.now,
      machines: session.swarm.machines,
      entries: encodeGraph(world.journal.slice(entries)),
    });
    entries = world.journal.length;
  };
  sendUpdate();
  const timer = setInterval(sendUpdate, updateInterval);
  response.on('close', () => clearInterval(timer));
}
