// A Raft group in one process, with storage in memory, that commits entries one at a time.

import type * as Raft from '../../../src/simulation/raft/index.ts';

/** `swarmlab/raft`, of any release. */
type Library = typeof Raft;

const PAYLOAD = 'x'.repeat(100);

/** Entries applied since the last snapshot that make a node compact its log (R-R6). */
const SNAPSHOT_INTERVAL = 10_000;

const ENVIRONMENT: Raft.Environment<string> = { random: (bound) => bound - 1, sizeOf: (data) => data.length };

/** A node and its disk: an array. */
interface Host {
  readonly raft: Raft.RaftState<string, string>;
  stored: Raft.Entry<string>[];
  hardState: Raft.HardState | null;
}

/** Elects a leader among `count` nodes and commits the entries on all of them. */
export function commitEntries(library: Library, count: number, entries: number): void {
  const ids = Array.from({ length: count }, (_, position) => position + 1);
  const snapshot = { index: 1, term: 1, configuration: library.votersOnly(ids), data: '' };
  const hosts = ids.map((id): Host => {
    const durable = { id, config: library.SWARM_CONFIG, hardState: null, snapshot, entries: [] };
    return { raft: library.restart<string, string>(durable, ENVIRONMENT), stored: [], hardState: null };
  });
  const leader = hosts[0]?.raft;
  if (leader === undefined) throw new Error('no nodes');
  library.campaign(leader, ENVIRONMENT);
  settle(library, hosts);
  for (let done = 0; done < entries; done += 1) {
    library.propose(leader, ENVIRONMENT, PAYLOAD);
    settle(library, hosts);
  }
  for (const { raft } of hosts) {
    if (raft.log.applied !== library.lastIndex(leader.log)) throw new Error(`node ${raft.id} lags behind`);
  }
}

/** Processes rounds and delivers their messages until nothing is left to do. */
function settle(library: Library, hosts: readonly Host[]): void {
  for (let busy = true; busy; ) {
    busy = false;
    for (const host of hosts) {
      if (!library.hasReady(host.raft)) continue;
      busy = true;
      const ready = library.takeReady(host.raft, ENVIRONMENT);
      for (const entry of ready.entries) host.stored.push(entry);
      if (ready.hardState !== null) host.hardState = ready.hardState;
      for (const message of ready.messages) {
        const to = hosts[message.to - 1];
        if (to !== undefined) library.step(to.raft, ENVIRONMENT, message);
      }
      library.advance(host.raft, ENVIRONMENT);
      compactIfDue(library, host);
    }
  }
}

function compactIfDue(library: Library, host: Host): void {
  const { raft } = host;
  const { applied, baseIndex } = raft.log;
  if (applied - baseIndex < SNAPSHOT_INTERVAL) return;
  const term = library.termAt(raft.log, applied);
  library.keepSnapshot(raft, { index: applied, term, configuration: raft.configuration, data: '' });
  library.compact(raft, applied);
  host.stored = [];
}
