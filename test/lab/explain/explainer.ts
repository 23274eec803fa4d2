// Runs a script, and returns a function that explains a subject as text. It checks the style and the translation.

import { expect } from 'vitest';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { explanationText } from '../../../src/lab/explain/text.ts';
import { sessionAfter } from '../shell/run.ts';
import { explainIn } from './harness.ts';
import { styleViolations } from './style-rules.ts';

/** @param workers their number, which further flags of `lab cluster` may follow */
export async function explainerAfter(script: string, managers = 1, workers: number | string = 2) {
  const { session } = await sessionAfter(
    `lab cluster --managers ${managers} --workers ${workers}\n${script}`,
  );
  const record = RunRecord.of(session.swarm.world);
  return (subject: string): string => {
    const explanation = explainIn(record, subject);
    expect(styleViolations(record, explanation)).toEqual([]);
    return explanationText(explanation);
  };
}
