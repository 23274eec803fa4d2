// Looks for causes. That makes a whole run again, so a page does it in a thread of its own, while time goes on.

import { ScenarioFailure } from '../../base/failure.ts';
import { explainIn } from '../../explain/explain.ts';
import type { Explanation } from '../../explain/explanation.ts';
import { RunRecord } from '../../explain/record.ts';
import type { ReplayableRun } from '../../explain/replay.ts';
import { defectText } from './bug-text.ts';

/** Explains something in a run as it is now. It fails with a `ScenarioFailure` when the run knows no such thing. */
export type Why = (run: ReplayableRun, subject: string) => Promise<Explanation>;

/** A question for the other thread. */
export interface Inquiry {
  readonly id: number;
  readonly subject: string;
  /** Its origin is sent once. */
  readonly run: Omit<ReplayableRun, 'origin'> & { readonly origin: ReplayableRun['origin'] | 'as before' };
}

export type Finding = { readonly id: number } & (
  | { readonly explanation: Explanation }
  | { readonly refused: string }
  | { readonly broken: string }
);

/** In this thread. */
export async function whyHere(run: ReplayableRun, subject: string): Promise<Explanation> {
  return explainIn(RunRecord.of(run), subject);
}

/** Another thread, as far as it is asked. */
export interface Thread {
  postMessage(question: Inquiry): void;
}

/** In another one, which starts with the first question. @param start is given what hears its answers */
export function whyThere(start: (hear: (finding: Finding) => void) => Thread): Why {
  const waiting = new Map<number, (finding: Finding) => void>();
  let asked = 0;
  let told: ReplayableRun['origin'];
  let thread: Thread | undefined;
  const hear = (finding: Finding): void => {
    waiting.get(finding.id)?.(finding);
    waiting.delete(finding.id);
  };
  return async ({ seed, journal, handled, now, digest, origin }, subject) => {
    asked += 1;
    const inquiry: Inquiry = {
      id: asked,
      subject,
      run: {
        seed,
        journal,
        handled,
        now,
        digest,
        origin: origin !== undefined && origin === told ? 'as before' : origin,
      },
    };
    told = origin;
    thread ??= start(hear);
    thread.postMessage(inquiry);
    const finding = await new Promise<Finding>((resolve) => waiting.set(inquiry.id, resolve));
    if ('refused' in finding) throw new ScenarioFailure(finding.refused);
    if ('broken' in finding) throw new Error(finding.broken);
    return finding.explanation;
  };
}

/** What the other thread does. */
export class Explainer {
  #origin: ReplayableRun['origin'];
  /** The run that was asked about last: the next question is mostly about the same moment. */
  #last: { readonly key: string; readonly record: RunRecord } | undefined;

  answer({ id, subject, run }: Inquiry): Finding {
    try {
      if (run.origin !== 'as before') this.#origin = run.origin;
      return { id, explanation: explainIn(this.#recordOf({ ...run, origin: this.#origin }), subject) };
    } catch (error) {
      if (error instanceof ScenarioFailure) return { id, refused: error.message };
      return { id, broken: defectText(error) };
    }
  }

  #recordOf(run: ReplayableRun): RunRecord {
    const key = [run.seed, run.digest, run.handled, run.now].join();
    if (this.#last?.key !== key) {
      this.#last = undefined;
      this.#last = { key, record: RunRecord.of(run) };
    }
    return this.#last.record;
  }
}
