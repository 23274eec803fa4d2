// The view (machines, update, Raft, log or network) that the user, the lesson step or the page's URL has
// selected. subject.ts turns it into subjects, the things that the diagram focuses on.

import { batch, computed, effect, signal } from '@preact/signals';
import { viewOf } from '../../../../lab/observe/view-model/subject.ts';
import type { UpdateViewModel } from '../../../../lab/observe/view-model/update-view.ts';
import { type ViewName, viewNamed } from '../../../../lab/observe/view-model/view-names.ts';
import { sectionAt } from '../../../../tools/lessons/lesson.ts';
import { isUpdateInFocus } from '../../trial-focus.ts';
import { second } from '../timeline/format-time.ts';
import { toldSubjects } from './chapters.ts';
import { lastAction, lastChangedServices } from './last-change.ts';
import { lessonView } from './lesson.ts';
import { networkStage } from './network.ts';
import { branches, marks, now, shown, swarm, updates } from './world.ts';

/** The index of the swarm whose Raft view fills the stage, the page's main area. */
export const raftStage = signal<number | undefined>(undefined);

/** The update that the user has opened; no `serviceId` if they closed it. Reset when an update starts. */
export const updateChoice = signal<{ readonly serviceId: string | undefined } | undefined>(undefined);

/** How long a completed update or rollback stays in view. A paused one has no such limit. */
const shownAfterEnd = 30 * second;

const urlView = signal(viewNamed(new URLSearchParams(globalThis.location?.search).get('view')));
/** The moment at which the URL's view was opened. Later updates are shown as usual. */
const openedAt = signal<number | undefined>(undefined);

/** The view that the lesson step or the chapter names, if any. */
export const stepView = computed(() => {
  const [subject] = toldSubjects.value ?? [];
  if (subject !== undefined) return viewOf(subject);
  const view = lessonView.value;
  return view && sectionAt(view.lesson, view.state.position)?.view;
});
/** A string, so that it changes only with the step. */
const stepKey = computed(() =>
  JSON.stringify([lessonView.value?.name, lessonView.value?.state.position, toldSubjects.value]),
);
const namedView = computed(() => stepView.value ?? urlView.value);
const newestUpdateStart = computed(() => updates.value[0]?.from);

/** Opens the view that the lesson step or the URL names, and discards the user's own selection. */
export function openNamedView(): void {
  const name = namedView.peek();
  batch(() => {
    raftStage.value = name === 'raft' || name === 'log' ? 0 : undefined;
    networkStage.value = name === 'network';
    updateChoice.value = undefined;
    openedAt.value = swarm.peek() && now.peek();
  });
}

stepKey.subscribe(openNamedView);
newestUpdateStart.subscribe(() => {
  updateChoice.value = undefined;
});
swarm.subscribe((picture) => {
  if (picture !== undefined) openedAt.value ??= now.peek();
});

// The update view of a URL closes like any other: after a while, or at the next change. It then leaves the address,
// so that a reload does not bring it back.
effect(() => {
  const from = openedAt.value;
  if (urlView.value !== 'update' || from === undefined || updates.value.length === 0) return;
  const changedAt = lastAction(marks.value.timelineEvents, now.value)?.at ?? -1;
  if (changedAt < from && now.value - from < shownAfterEnd) return;
  urlView.value = undefined;
  const address = new URL(location.href);
  address.searchParams.delete('view');
  history.replaceState(history.state, '', address);
});

/** The failure test that the shown branch replays, for a finding or a cell of the failure grid, if any. */
export const shownTrial = computed(() => branches.value[shown.value]?.trial);

/**
 * The update to draw: the user's choice, else the newest if the lesson step or URL names the update view,
 * else the update of a service that was changed last.
 */
export const shownUpdate = computed((): UpdateViewModel | undefined => {
  const choice = updateChoice.value;
  if (choice !== undefined) return updates.value.find(({ serviceId }) => serviceId === choice.serviceId);
  const trial = shownTrial.value;
  const candidates = updates.value.filter(({ service, from }) => isUpdateInFocus(trial, service, from));
  if (namedView.value === 'update') return candidates[0];
  // Another view that the step or the URL names keeps updates closed, except in the replay of a trial.
  const hasLaterUpdate = (newestUpdateStart.value ?? 0) > (openedAt.value ?? now.value);
  const isOtherViewNamed = stepView.value !== undefined || (urlView.value !== undefined && !hasLaterUpdate);
  if (isOtherViewNamed && trial === undefined) return undefined;
  const changed = lastChangedServices(marks.value.timelineEvents, now.value);
  return candidates.find(({ service, transitions, to }) => {
    const state = changed.includes(service) ? transitions.at(-1)?.to : undefined;
    return state !== undefined && (!state.endsWith('completed') || now.value - to < shownAfterEnd);
  });
});

export const shownView = computed((): ViewName => {
  if (networkStage.value) return 'network';
  if (raftStage.value !== undefined) return namedView.value === 'log' ? 'log' : 'raft';
  return shownUpdate.value === undefined ? 'machines' : 'update';
});
