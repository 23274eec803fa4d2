// The page's view of the world: signals that the worker's messages set.

import { batch, signal } from '@preact/signals';
import type { UpdateViewModel } from '../../../../lab/observe/view-model/update-view.ts';
import type { MachineViewModel, ViewModel } from '../../../../lab/observe/view-model/view-model.ts';
import type { Branch, Frame, LinkViewModel, Marks, UserFile } from '../../protocol.ts';

export type SwarmViewModel = Omit<ViewModel, 'machines'>;

const noMarks: Marks = { terms: [], timelineEvents: [], busy: [], missing: [] };

export const now = signal(0);
export const end = signal(0);
/** Virtual seconds per second; 0 while paused. */
export const speed = signal(0);
export const behind = signal(false);
/** Undefined until the first frame. */
export const swarm = signal<SwarmViewModel | undefined>(undefined);
export const machines = signal<readonly MachineViewModel[]>([]);
export const links = signal<readonly LinkViewModel[]>([]);
export const marks = signal<Marks>(noMarks);
export const updates = signal<readonly UpdateViewModel[]>([]);
export const beside = signal<Frame['beside']>(undefined);
export const branches = signal<readonly Branch[]>([]);
/** The branch that is shown. */
export const shown = signal(0);
export const files = signal<readonly UserFile[]>([]);

export function takeFrame(frame: Frame): void {
  batch(() => {
    now.value = frame.now;
    end.value = frame.end;
    speed.value = frame.speed;
    behind.value = frame.behind;
    if (frame.picture !== undefined) swarm.value = frame.picture;
    if (frame.links !== undefined) links.value = frame.links;
    if (frame.marks !== undefined) marks.value = frame.marks;
    if (frame.updates !== undefined) updates.value = frame.updates;
    if (frame.beside !== undefined || beside.value !== undefined) beside.value = frame.beside;
    machines.value = changed(machines.value, frame);
  });
}

/** The machines after a frame. Unchanged machines keep their identity. */
function changed(before: readonly MachineViewModel[], frame: Frame): readonly MachineViewModel[] {
  const news = frame.machines ?? [];
  if (news.length === 0 && before.length === frame.machineCount) return before;
  const after = before.slice(0, frame.machineCount);
  for (const [place, machine] of news) after[place] = machine;
  return after;
}
