// The state of the network view: whether it is open, what it draws, and which step of a request's trace the
// user has selected. `stepStart` and `stepRequests` refer to a lesson step instead.

import { computed, effect, signal } from '@preact/signals';
import {
  isSuccess,
  type NetworkViewModel,
  type RequestTrace,
} from '../../../../lab/observe/view-model/network/network-view.ts';
import { requestsSince } from '../../../../lab/observe/view-model/network/summary.ts';
import { chapter } from './chapters.ts';
import { lessonView } from './lesson.ts';
import { tell } from './worker-link.ts';

/** Whether the network view fills the stage, the page's main area. */
export const networkStage = signal(false);

/** True while a packet is animated. A lesson step shows the request's outcome only after that. */
export const isPacketMoving = signal(false);

/** The networks and the recent requests to draw. Undefined until the worker has sent them. */
export const network = signal<NetworkViewModel | undefined>(undefined);

/**
 * The virtual time at which the lesson step started. Undefined until a command has run in the step, because a
 * request of the previous step can have the same time.
 */
const stepStart = computed(() => {
  const { state, hasDetour } = lessonView.value ?? {};
  const isUntouched = state?.phase === 'working' && state.commandsRun === 0 && !hasDetour;
  return isUntouched ? undefined : (state?.startedAt ?? chapter.value?.from ?? 0);
});

/** The requests of the step that is presented. Empty if it is about none. */
export const presentedRequests = signal<readonly RequestTrace[]>([]);

/** The requests of that step, or else those that were sent during the lesson step or the chapter. */
export const stepRequests = computed(() => {
  if (presentedRequests.value.length > 0) return presentedRequests.value;
  return stepStart.value === undefined ? [] : requestsSince(network.value?.requests ?? [], stepStart.value);
});

/** The request and trace step that the user chose. Reset when another stream or session sends a request. */
export const requestChoice = signal<{ readonly id: string; readonly step?: number } | undefined>(undefined);

/** The chosen request, or else the latest. */
export const shownRequest = computed((): RequestTrace | undefined => {
  const requests = network.value?.requests ?? [];
  return requests.find(({ id }) => id === requestChoice.value?.id) ?? requests.at(-1);
});

/** The index of the chosen step. Without a choice, a request opens where it died, or else at its start. */
export const shownStep = computed((): number => {
  const [request, choice] = [shownRequest.value, requestChoice.value];
  if (request === undefined) return 0;
  const { id, steps, outcome } = request;
  if (choice?.id === id && choice.step !== undefined) return Math.min(choice.step, steps.length - 1);
  if (outcome !== undefined && isSuccess(outcome)) return 0;
  const failure = steps.findLastIndex(({ kind }) => kind === 'failure');
  return failure >= 0 ? failure : outcome === undefined ? 0 : steps.length - 1;
});

const newestSource = computed(() => network.value?.requests.at(-1)?.source);

/** Tells the worker to send `network` only while the view is open. Also resets `requestChoice`. */
export function followNetwork(): void {
  effect(() => {
    tell({ kind: 'watch-network', on: networkStage.value });
    network.value = undefined;
  });
  newestSource.subscribe(() => {
    requestChoice.value = undefined;
  });
}
