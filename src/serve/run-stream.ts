// Tells the run of a session to a page, which makes it again for itself: how it began, and then every input as it is given. So the page has the
// whole past, and the server draws nothing. Part of the rim: a socket and a timer.

import type { ServerResponse } from 'node:http';
import type { MachineShape } from '../cluster/shape.ts';
import type { Swarm } from '../cluster/swarm.ts';
import type { SwarmTypes } from '../cluster/types.ts';
import type { Beginning } from '../lab/world-setup.ts';
import type { Session } from '../session/session.ts';
import { type EncodedGraph, encodeGraph } from '../sim/codec.ts';
import type { JournalEntry } from '../sim/event.ts';

/** A line of the answer. */
export type RunLine =
  | { readonly kind: 'begins'; readonly beginning: Beginning }
  /** It began elsewhere, or so long ago that making it again takes too long. */
  | { readonly kind: 'continues'; readonly session: string }
  | {
      readonly kind: 'goes on';
      readonly now: number;
      /** All machines of the run. */
      readonly machines: readonly MachineShape[];
      readonly entries: EncodedGraph<readonly JournalEntry<SwarmTypes>[]>;
    };

/** How often news is told, milliseconds. */
const beat = 100;
/** Events that a page makes again in about a second. */
const mostRepeated = 150_000;
/** Whoever does not read is told no more, bytes. */
const mostUnread = 64 * 1024 * 1024;

export function tellRun(session: Session, response: ServerResponse): void {
  response.writeHead(200, { 'content-type': 'application/x-ndjson', 'cache-control': 'no-cache' });
  let told: Swarm | undefined;
  let entries = 0;
  const tell = (line: RunLine): void => {
    if (response.writableLength > mostUnread) response.destroy();
    else response.write(`${JSON.stringify(line)}\n`);
  };
  const news = (): void => {
    const { world } = session.swarm;
    if (session.swarm !== told) {
      told = session.swarm;
      const isShort = world.origin === undefined && world.handled < mostRepeated;
      entries = isShort ? 0 : world.journal.length;
      tell(
        isShort
          ? { kind: 'begins', beginning: session.beginning }
          : { kind: 'continues', session: session.save() },
      );
    }
    tell({
      kind: 'goes on',
      now: world.now,
      machines: session.swarm.machines,
      entries: encodeGraph(world.journal.slice(entries)),
    });
    entries = world.journal.length;
  };
  news();
  const timer = setInterval(news, beat);
  response.on('close', () => clearInterval(timer));
}
