// What was chosen to be explained, and the answer.

import { signal } from '@preact/signals';
import { createContext } from 'preact';
import type { Explanation } from '../../../explain/explanation.ts';
import type { Flight, RequestLeg } from '../../../observe/view-model.ts';
import type { Happening } from '../../protocol.ts';
import { part, phone, tab } from './preferences.ts';
import { askWhy, type Refusal } from './worker-link.ts';

/** What people ask about: the name that they know, and in the picture the ID of a task. */
export interface Subject {
  readonly name: string;
  readonly task?: string;
  /** The moment at which it was so, if that is not the one that is shown. */
  readonly at?: number;
  /** The branch beside the one that is shown, if it is there. */
  readonly branch?: number;
}

/** In the picture of the branch beside the one that is shown: which it is. */
export const BranchBeside = createContext<number | undefined>(undefined);

export const chosen = signal<Subject | undefined>(undefined);
export const explanation = signal<Explanation | Refusal | undefined>(undefined);

/** The question that was asked last: an older answer is not shown. */
let asked = '';

/** Asks why something is as it is. @param question where it is another one than its name */
export async function explain(subject: Subject, question = subject.task ?? subject.name): Promise<void> {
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

/** Asks what a message is for, and what led to it. */
export function explainFlight({ kind, event, from, to }: Flight): void {
  void explain({ name: `${from} → ${to}` }, `message ${kind} ${event} ${to}`);
}

/** Asks where a request went, or why it was lost. */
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

/** Of what a line of the story tells; undefined if nothing can be asked about it. */
export function subjectOf(happening: Happening): string | undefined {
  switch (happening.what) {
    case 'created':
    case 'removed':
    case 'scaled':
    case 'updated':
    case 'whole':
    case 'update-ended':
    case 'reconfigured':
    case 'pending':
      return happening.service;
    case 'task-failed':
      return happening.task;
    case 'moved':
      return happening.tasks[0];
    case 'tasks-lost':
    case 'power-lost':
    case 'power-back':
    case 'cut-off':
    case 'believed':
      return happening.machine;
    case 'asks':
    case 'no-leader':
    case 'quorum-lost':
    case 'leads':
      return 'leader';
    default:
      return undefined;
  }
}
