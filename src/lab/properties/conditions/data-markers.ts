// The property `SERVICE keeps its data` writes a marker to each volume, as the service would write its data. The marker
// shows that files were deleted from a volume, and it lets the observer of data recognize a copy of the volume.

import { volumeEntries } from '../../../simulation/cluster/daemon/volume-files.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { millisecond } from '../../../simulation/model/duration.ts';
import { backingOf } from '../../../simulation/model/volume-options.ts';
import type { DataLoss, DataObserver } from '../../observe/data/observer.ts';
import type { RunningContainer } from '../../observe/running.ts';

/** Longer than a healthy disk takes to sync. */
const syncTime = 100 * millisecond;

/** The markers, by their keys in the volumes. Each records when it was written, and by which task. */
export type Markers = Map<string, { readonly at: number; readonly taskId: string }>;

/** Writes the markers that are due. @returns the containers that have their volume, but not its marker */
export function lostMarkers(
  markers: Markers,
  running: readonly RunningContainer[],
  observer: DataObserver,
  { world }: Swarm,
): readonly Pick<DataLoss, 'home' | 'task' | 'machine'>[] {
  // A crash in the moment of the write loses only the marker, so the next task writes it again.
  for (const [key, { at, taskId }] of markers)
    if (world.now - at < syncTime && !running.some(({ task }) => task.id === taskId)) markers.delete(key);
  return running.flatMap(({ task, machine }) =>
    observer.accessesOf(task).flatMap(({ service, slot, copy, mount, isShared }) => {
      const home = observer.homesOf(service).find((each) => each.slot === slot && each.copy === copy);
      if (home === undefined || mount?.type !== 'volume' || !['', 'local'].includes(mount.driver)) return [];
      // The folder of a network file system is separate on each simulated machine.
      if (isShared && backingOf(mount).kind !== 'share') return [];
      const [volume, key] = [mount.source, `promised/${slot}:${home.path}`];
      const marker = markers.get(key);
      if (marker === undefined) markers.set(key, { at: world.now, taskId: task.id });
      if (volumeEntries(world, machine, volume)?.has(key) || marker?.at === world.now) return [];
      if (marker !== undefined) return { home, task, machine };
      world.inject({
        kind: 'command',
        host: machine,
        body: { kind: 'node.write', volume, key, value: 'kept' },
      });
      return [];
    }),
  );
}
