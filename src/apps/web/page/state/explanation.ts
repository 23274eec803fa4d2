// The subject that the user selected in the Why panel.

import { effect, signal } from '@preact/signals';
import { createContext } from 'preact';
import type { Flight, RequestLeg } from '../../../../lab/observe/view-model/view-model.ts';
import type { TimelineEvent } from '../../protocol.ts';
import { other } from './comparison.ts';
import { part, phone, tab } from './preferences.ts';
import { end, now, shown } from './world.ts';

/** The subject of an explanation: its display name and, for a task card, the task's ID. */
export interface ExplainedItem {
  readonly name: string;
  readonly task?: string;
  /** The virtual time of the event to explain, in microseconds. Without it, the explanation follows the time that is shown. */
  readonly at?: number;
  /** The comparison branch, if the subject belongs to it. */
  readonly branch?: number;
}

/** The ID of the comparison branch, for components that are rendered inside it. */
export const BranchBeside = createContext<number | undefined>(undefined);

export const chosen = signal<(ExplainedItem & { readonly question: string }) | undefined>(undefined);

/** Opens the Why panel for a subject. @param question default: the subject's task ID or name */
export function explain(subject: ExplainedItem, question = subject.task ?? subject.name): void {
  chosen.value = { ...subject, question };
  tab.value = 'why';
  if (phone.value && part.value !== 'picture') part.value = 'story';
}

/** Forget a selected event when the run changes, and a subject of the comparison branch when that branch changes. */
let before = { branch: 0, length: 0 };
effect(() => {
  const [branch, length, compared] = [shown.value, end.value, other.value];
  const subject = chosen.peek();
  const isOtherRun = branch !== before.branch || length < before.length;
  before = { branch, length };
  if (subject?.branch === undefined ? subject?.at !== undefined && isOtherRun : subject.branch !== compared)
    forget();
});

/** Explains a message between two machines. */
export function explainFlight({
  kind,
  event,
  from,
  to,
}: Pick<Flight, 'kind' | 'event' | 'from' | 'to'>): void {
  explain({ name: `${from} → ${to}`, at: now.peek() }, `message ${kind} ${event} ${to}`);
}

/** Explains a request's route, or why it was lost. */
export function explainLeg(leg: RequestLeg, branch: number | undefined): void {
  const isLost = leg.due === undefined || leg.kind === 'failure' || leg.kind === 'silence';
  explain(
    { name: 'request', at: now.peek(), ...(branch !== undefined && { branch }) },
    isLost ? 'request' : `request ${leg.request}`,
  );
}

export function forget(): void {
  chosen.value = undefined;
}

/** The subject of a story event; undefined if the event has no explanation. */
export function subjectOf(timelineEvent: TimelineEvent): string | undefined {
  switch (timelineEvent.what) {
    case 'created':
    case 'removed':
    case 'scaled':
    case 'updated':
    case 'rolled-back':
    case 'whole':
    case 'update-ended':
    case 'reconfigured':
    case 'pending':
    case 'without-data':
    case 'data-back':
      return timelineEvent.service;
    case 'property':
      return timelineEvent.subject;
    case 'task-failed':
      return timelineEvent.task;
    case 'moved':
      return timelineEvent.tasks[0];
    case 'tasks-lost':
    case 'power-lost':
    case 'power-back':
    case 'daemon-stopped':
    case 'daemon-started':
    case 'cut-off':
    case 'believed':
      return timelineEvent.machine;
    case 'refused':
      return 'vote';
    case 'discarded':
      return 'discarded';
    case 'split':
      return 'election';
    case 'asks':
    case 'steps-down':
    case 'no-leader':
    case 'quorum-lost':
    case 'leads':
      return 'leader';
    default:
      return undefined;
  }
}
