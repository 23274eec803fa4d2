// Runs a script for the tests that stage a sentence of the catalogue and compare it with what the script has printed.

import { expect } from 'vitest';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { explanationText } from '../../../src/lab/explain/text.ts';
import { sessionAfter } from '../shell/run.ts';
import { explainIn } from './harness.ts';
import { styleViolations } from './style-rules.ts';

/** Sentences that end with a container's command or begin with "swarmlab", which the style rules do not parse. */
const unparsed = /health check exits with code|swarmlab does not run/;

/**
 * @param observation commands to run after `script`
 * @returns what `observation` prints, and a function that explains a subject and checks its style and translation
 */
export async function staged(cluster: string, script: string, observation: string) {
  const { session, out } = await sessionAfter(
    `lab cluster ${cluster}\n{\n${script}\n} >/dev/null\n{\n${observation}\n} 2>&1`,
  );
  const record = RunRecord.of(session.swarm.world);
  const explain = (subject: string): string => {
    const explanation = explainIn(record, subject);
    expect(styleViolations(record, explanation).filter((text) => !unparsed.test(text))).toEqual([]);
    return explanationText(explanation);
  };
  return { seen: out.trim(), explain, record };
}
