// Asks the user before their work is replaced: a world, a file, a stack check or a step of a lesson.

import { signal } from '@preact/signals';
import { dismiss, notices, notify, type PageNotice } from './notices.ts';
import { branches } from './world.ts';

/** The work that a replacement discards. */
export type Loss =
  | { readonly what: 'swarm' | 'commands' | 'check' }
  | { readonly what: 'files' | 'deletion' | 'edits'; readonly names: readonly string[] };

/** New content that has been read and checked. */
export interface Replacement {
  /** Undefined if no work is discarded. */
  readonly loss: Loss | undefined;
  readonly apply: () => unknown;
}

/** The question that the user has to answer. */
export const question = signal<
  { readonly loss: Loss; readonly answer: (discards: boolean) => void } | undefined
>(undefined);

/** The new content, or its error. Undefined if the worker has already reported the error. */
type Content = Replacement | PageNotice | undefined;

const aboutContent: readonly PageNotice['what'][] = ['damaged', 'newer', 'differs'];

/**
 * Reads and checks new content, asks before it discards work, and then applies it. An error is shown, and changes
 * nothing.
 * @returns whether the content was applied
 */
export async function replace(read: () => Content | Promise<Content>): Promise<boolean> {
  // Keep the notices when the first world opens: it may be the fallback for a damaged world, whose error must stay.
  const outdated =
    branches.peek().length === 0 ? [] : notices.peek().filter(({ what }) => aboutContent.includes(what));
  const content = await read();
  if (content === undefined) return false;
  if ('what' in content) {
    notify(content);
    return false;
  }
  if (content.loss !== undefined && !(await mayDiscard(content.loss))) return false;
  outdated.forEach(dismiss);
  await content.apply();
  return true;
}

/** Asks the user. A new question cancels an open one. */
export function mayDiscard(loss: Loss): Promise<boolean> {
  question.peek()?.answer(false);
  return new Promise((resolve) => {
    const answer = (discards: boolean): void => {
      question.value = undefined;
      resolve(discards);
    };
    question.value = { loss, answer };
  });
}
