// What the leader owes for cluster volumes: the plugin's operations, unpublishing where no task uses a volume
// (R-S30), and rejecting the tasks of a drained one (R-O120).

import { type CsiOperation, csiFails, csiTime } from '../../model/csi.ts';
import type { Task, Volume } from '../../model/objects.ts';
import type { Reader } from '../../store/reader.ts';
import type { LeadershipView } from '../harness/watched-leadership.ts';
import { isMeantToRun } from '../orchestration/slots.ts';
import { tasksOccupying } from '../scheduling/assigned-tasks.ts';
import { immediately, type Rules, type Work, within } from './backlog.ts';
import { passDelay } from './scheduler.ts';

const operations: readonly CsiOperation[] = ['create', 'delete', 'publish', 'unpublish'];

export function volumeRules({ state }: LeadershipView): Rules {
  return { volume: [findOperation, (volume) => findWrongUse(state, volume)] };
}

function findOperation({ spec, meta, pluginVolumeId, pendingDelete, publish }: Volume): Work | undefined {
  const isWaiting =
    pendingDelete === true ||
    pluginVolumeId === '' ||
    publish.some(({ state }) => state === 'pending-publish' || state === 'pending-unpublish');
  if (!isWaiting || operations.some((operation) => csiFails(spec, operation))) return undefined;
  // An operation that is no longer wanted may have to end first.
  const time = 2 * Math.max(...operations.map((operation) => csiTime(spec, operation)));
  return within(time, `volume ${spec.name} waits for the plugin`, meta.version);
}

function findWrongUse(state: Reader, { id, spec, meta, publish }: Volume): Work | undefined {
  const usesVolume = ({ volumes = [] }: Task): boolean => volumes.some(({ volumeId }) => volumeId === id);
  for (const { nodeId, state: publishState } of publish) {
    const users = tasksOccupying(state, nodeId).filter(usesVolume);
    const kept = users.find((task) => isMeantToRun(task) && task.meta.version < meta.version);
    if (spec.availability === 'drain' && kept !== undefined)
      return immediately(`task ${kept.id} keeps the drained volume ${spec.name}`);
    if (publishState === 'published' && users.length === 0)
      return within(
        passDelay,
        `volume ${spec.name} stays published on node ${nodeId}, which does not use it`,
      );
  }
  return undefined;
}
