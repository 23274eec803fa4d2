// Computes explanations for the page. Each replays the whole run, so it runs in a separate thread while the
// simulation continues.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { chinese } from '../../../lab/explain/catalogue/chinese.ts';
import { english } from '../../../lab/explain/catalogue/english.ts';
import { localize } from '../../../lab/explain/draft.ts';
import { draftExplanation } from '../../../lab/explain/explain.ts';
import { RunRecord } from '../../../lab/explain/record.ts';
import type { ReplayableRun } from '../../../lab/explain/replay.ts';
import type { PageExplanation } from '../protocol.ts';
import { bugText } from './bug-text.ts';

/** Explains a subject at the run's current time. Rejects with a `ScenarioFailure` if the subject is unknown. */
export type Why = (run: ReplayableRun, subject: string) => Promise<PageExplanation>;

/** A request to the explainer thread. */
export interface ExplainRequest {
  readonly id: number;
  readonly subject: string;
  /** `origin`, the saved world that the run started from, is large, so it is sent only when it changes. */
  readonly run: Omit<ReplayableRun, 'origin'> & { readonly origin: ReplayableRun['origin'] | 'as before' };
}

/** The explainer thread's response. `refused` is an error for the user, and `broken` a bug in swarmlab. */
export type ExplainResponse = { readonly id: number } & (
  | { readonly explanation: PageExplanation }
  | { readonly refused: string }
  | { readonly broken: string }
);

/** Explains in the calling thread. */
export async function whyHere(run: ReplayableRun, subject: string): Promise<PageExplanation> {
  return answerFrom(RunRecord.of(run), subject);
}

function answerFrom(record: RunRecord, subject: string): PageExplanation {
  const draft = draftExplanation(record, subject);
  return { en: localize(draft, english), zh: localize(draft, chinese) };
}

/** The sending side of the explainer thread. */
export interface Thread {
  postMessage(request: ExplainRequest): void;
}

/**
 * Explains in another thread.
 * @param start starts the thread at the first request, with a callback for its responses
 */
export function whyThere(start: (onResponse: (response: ExplainResponse) => void) => Thread): Why {
  const waiting = new Map<number, (response: ExplainResponse) => void>();
  let lastId = 0;
  let sentOrigin: ReplayableRun['origin'];
  let thread: Thread | undefined;
  const onResponse = (response: ExplainResponse): void => {
    waiting.get(response.id)?.(response);
    waiting.delete(response.id);
  };
  return async ({ seed, journal, handled, now, digest, focus, origin }, subject) => {
    lastId += 1;
    const request: ExplainRequest = {
      id: lastId,
      subject,
      run: {
        seed,
        journal,
        handled,
        now,
        digest,
        focus,
        origin: origin !== undefined && origin === sentOrigin ? 'as before' : origin,
      },
    };
    sentOrigin = origin;
    thread ??= start(onResponse);
    thread.postMessage(request);
    const response = await new Promise<ExplainResponse>((resolve) => waiting.set(request.id, resolve));
    if ('refused' in response) throw new ScenarioFailure(response.refused);
    if ('broken' in response) throw new Error(response.broken);
    return response.explanation;
  };
}

/** Handles requests in the explainer thread. */
export class Explainer {
  #origin: ReplayableRun['origin'];
  /** Caches the last record, because the next request is usually about the same moment. */
  #last: { readonly key: string; readonly record: RunRecord } | undefined;

  answer({ id, subject, run }: ExplainRequest): ExplainResponse {
    try {
      if (run.origin !== 'as before') this.#origin = run.origin;
      return {
        id,
        explanation: answerFrom(this.#recordOf({ ...run, origin: this.#origin }), subject),
      };
    } catch (error) {
      if (error instanceof ScenarioFailure) return { id, refused: error.message };
      return { id, broken: bugText(error) };
    }
  }

  #recordOf(run: ReplayableRun): RunRecord {
    const key = [run.seed, run.digest, run.handled, run.now, run.focus].join();
    if (this.#last?.key !== key) {
      this.#last = undefined;
      this.#last = { key, record: RunRecord.of(run) };
    }
    return this.#last.record;
  }
}
