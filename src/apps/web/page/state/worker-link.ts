// Sends messages and questions to the worker.

import type {
  Answers,
  Comparison,
  PageExplanation,
  Question,
  Refusal,
  ToPage,
  ToWorker,
  Variation,
} from '../../protocol.ts';
import { forReload, nextSerial } from './before-reload.ts';
import { now, shown, speed } from './world.ts';

/** A worker, or a test double. */
export interface WorkerPort {
  postMessage(message: ToWorker): void;
}

type Answer = Extract<ToPage, { kind: 'answer' }>['answer'];

let post: WorkerPort | undefined;
const waiting = new Map<number, (answer: Answer) => void>();
let asked = 0;

export function connect(worker: WorkerPort): void {
  post = worker;
}

export function tell(message: ToWorker): void {
  if (message.kind === 'line')
    forReload.unsaved.push({ message, branch: shown.peek(), at: now.peek(), serial: nextSerial() });
  post?.postMessage(message);
}

export function answered({ id, answer }: Extract<ToPage, { kind: 'answer' }>): void {
  waiting.get(id)?.(answer);
  waiting.delete(id);
}

export function ask(question: Question): Promise<Answer> {
  asked += 1;
  const id = asked;
  return new Promise((resolve) => {
    waiting.set(id, resolve);
    tell({ kind: 'ask', id, question });
  });
}

const noAnswer: Refusal = { refused: 'no answer' };

/** @param where default: the branch and moment that are shown */
export async function askWhy(
  subject: string,
  where: { readonly branch?: number; readonly at?: number } = {},
): Promise<PageExplanation | Refusal> {
  const answer = await ask({ about: 'why', subject, ...where });
  return 'en' in answer || 'refused' in answer ? answer : noAnswer;
}

export async function askCompletion(machine: string, line: string): Promise<Answers['completion']> {
  const answer = await ask({ about: 'completion', machine, line });
  return 'candidates' in answer ? answer : { word: '', candidates: [] };
}

export async function askComparison(a: number, b: number): Promise<Comparison | Refusal> {
  const answer = await ask({ about: 'compare', a, b });
  return 'rows' in answer || 'refused' in answer ? answer : noAnswer;
}

export async function askWhatIf(name: string, variation: Variation): Promise<Answers['what-if'] | Refusal> {
  const answer = await ask({ about: 'what-if', name, variation });
  return 'branch' in answer || 'refused' in answer ? answer : noAnswer;
}

export async function askFile(
  as: Extract<Question, { about: 'file' }>['as'],
): Promise<Answers['file'] | Refusal> {
  const answer = await ask({ about: 'file', as, isPaused: speed.peek() === 0 });
  return 'digest' in answer || 'refused' in answer ? answer : noAnswer;
}
