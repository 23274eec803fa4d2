// Builds a `SubjectWorld` (subject-state.ts) from a lesson's session. The playground's version also has past elections.

import { scriptFolder } from '../../lab/base/script-folder.ts';
import { summarizeDiscarded } from '../../lab/observe/raft/entry-summary.ts';
import { ViewModelBuilder } from '../../lab/observe/view-model/build-view-model.ts';
import { RequestTraces } from '../../lab/observe/view-model/network/request-traces.ts';
import { requestsSince } from '../../lab/observe/view-model/network/summary.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { firstMachine, type LessonHost } from './host.ts';
import type { RaftEvent } from './subject-raft.ts';
import type { SubjectWorld } from './subject-state.ts';

/**
 * The result has only the requests that were sent since the first call for this swarm.
 * @param startedAt the virtual time at which the step began
 */
export function subjectWorldOf({ session, terminals }: LessonHost, startedAt: number): SubjectWorld {
  const { swarm } = session;
  return {
    picture: new ViewModelBuilder().take(swarm),
    raftEvents: discardsOf(swarm),
    requests: requestsSince(RequestTraces.of(swarm).between(0, swarm.world.now), startedAt),
    readFile: (name) => {
      const folder = terminals.filesOf(firstMachine(session)).find(scriptFolder);
      const file = folder?.kind === 'folder' ? folder.entries.get(name) : undefined;
      return file?.kind === 'file' ? file.text : undefined;
    },
  };
}

const discards = new WeakMap<Swarm, RaftEvent[]>();

/** The Raft entries that managers have discarded since the first call. The world itself keeps no trace of them. */
function discardsOf(swarm: Swarm): readonly RaftEvent[] {
  const known = discards.get(swarm);
  if (known !== undefined) return known;
  const events: RaftEvent[] = [];
  discards.set(swarm, events);
  swarm.watch({
    noteKinds: ['raft.discarded'],
    note: (machine, note) => {
      if (note.kind !== 'raft.discarded') return;
      const entries = summarizeDiscarded(note.entries, (id) => id);
      events.push({ at: swarm.world.now, what: 'discarded', machine, leader: note.leader, ...entries });
    },
  });
  return events;
}
