// The world of a lesson's host, as subjects read it. The playground has its own, which also knows the past.

import { scriptFolder } from '../../lab/base/script-folder.ts';
import { ViewModelBuilder } from '../../lab/observe/view-model/build-view-model.ts';
import { RequestTraces } from '../../lab/observe/view-model/network/request-traces.ts';
import { requestsSince } from '../../lab/observe/view-model/network/summary.ts';
import { firstMachine, type LessonHost } from './host.ts';
import type { SubjectWorld } from './subject-state.ts';

/**
 * It knows the requests that were sent since the first call for this swarm.
 * @param startedAt the virtual time at which the step began
 */
export function subjectWorldOf({ session, terminals }: LessonHost, startedAt: number): SubjectWorld {
  const { swarm } = session;
  return {
    picture: new ViewModelBuilder().take(swarm),
    raftEvents: [],
    requests: requestsSince(RequestTraces.of(swarm).between(0, swarm.world.now), startedAt),
    readFile: (name) => {
      const folder = terminals.filesOf(firstMachine(session)).find(scriptFolder);
      const file = folder?.kind === 'folder' ? folder.entries.get(name) : undefined;
      return file?.kind === 'file' ? file.text : undefined;
    },
  };
}
