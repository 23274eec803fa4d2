// The subject that the user selected in the Why panel, and its explanation.

import { signal } from '@preact/signals';
import { createContext } from 'preact';
import type { Flight, RequestLeg } from '../../../../lab/observe/view-model/view-model.ts';
import type { PageExplanation, Refusal, TimelineEvent } from '../../protocol.ts';
import { part, phone, tab } from './preferences.ts';
import { askWhy } from './worker-link.ts';

/** The subject of an explanation: its display name and, for a task card, the task's ID. */
export interface ExplainedItem {
  readonly name: string;
  readonly task?: string;
  /** The virtual time to explain, in microseconds; default: the time that is shown. */
  readonly at?: number;
  /** The comparison branch, if the subject belongs to it. */
  readonly branch?: number;
}

/** The ID of the comparison branch, for components that are rendered inside it. */
export const BranchBeside = createContext<number | undefined>(undefined);

export const chosen = signal<ExplainedItem | undefined>(undefined);
export const explanation = signal<PageExplanation | Refusal | undefined>(undefined);

/** The latest question. Answers to earlier ones are dropped. */
let asked = '';

/** Opens the Why panel for a subject. @param question default: the subject's task ID or name */
export async function explain(
  subject: ExplainedItem,
  question = subject.task ?? subject.name,
): Promise<void> {
  asked = question;
  chosen.value = subject;
  explanation.value = undefined;
  tab.value = 'why';
  if (phone.value && part.value !== 'picture') part.value = 'story';
  const { at, branch } = subject;
  const where = { ...(at !== undefined && { at }), ...(branch !== undefined && { branch }) };
  const answer = await askWhy(question, where);
  if (asked === question) explanation.value = answer;
}

/** Explains a message between two machines. */
export function explainFlight({
  kind,
  event,
  from,
  to,
}: Pick<Flight, 'kind' | 'event' | 'from' | 'to'>): void {
  void explain({ name: `${from} → ${to}` }, `message ${kind} ${event} ${to}`);
}

/** Explains a request's route, or why it was lost. */
export function explainLeg(leg: RequestLeg, branch: number | undefined): void {
  const isLost = leg.due === undefined || leg.kind === 'failure' || leg.kind === 'silence';
  void explain(
    { name: 'request', ...(branch !== undefined && { branch }) },
    isLost ? 'request' : `request ${leg.request}`,
  );
}

export function forget(): void {
  asked = '';
  chosen.value = undefined;
  explanation.value = undefined;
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
