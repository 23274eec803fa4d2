// Stages a situation, so that a test can compare a statement about it with what Docker prints.

import { expect } from 'vitest';
import { chinese } from '../../../src/lab/explain/catalogue/chinese.ts';
import { english } from '../../../src/lab/explain/catalogue/english.ts';
import { msg, render } from '../../../src/lab/explain/catalogue/message.ts';
import { causeText } from '../../../src/lab/explain/cause-text.ts';
import type { Explanation } from '../../../src/lab/explain/explanation.ts';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { causeOf, type Question } from '../../../src/lab/observe/cause/cause-of.ts';
import { runWith, sessionAfter } from '../shell/run.ts';
import { explainIn, sentences } from './harness.ts';
import { styleViolations } from './style-rules.ts';

export const create = 'docker service create -q -d --name app';
export const onWorkers = '--constraint node.role==worker';
export const update = 'docker service update -d';
export const replicas = "docker service ls -f name=app --format '{{.Replicas}}'";
export const updateState = "docker service inspect app -f '{{.UpdateStatus.State}}'";

/** The command that prints these columns for the tasks of `app`. */
export function ps(columns: string, flags = ''): string {
  const format = columns.replace(/\w+/g, '{{.$&}}');
  return `docker service ps app --no-trunc ${flags} --format '${format}'`;
}

/** @param cluster further flags for `lab cluster`, which has one manager and two workers by default */
export async function staged(script: string, cluster = '') {
  const whole = `lab cluster --managers 1 --workers 2 ${cluster}\n${script}`;
  const { session, out } = await sessionAfter(whole);
  const record = RunRecord.of(session.swarm.world);
  const explain = (subject: string): Explanation => {
    const explanation = explainIn(record, subject);
    expect(styleViolations(record, explanation)).toEqual([]);
    return explanation;
  };
  return {
    record,
    /** Also checks the style and the translation. */
    explain,
    chain: (subject: string) => sentences(explain(subject)),
    /** What a report says about `app`. */
    cause: (about?: Question['about']): string => {
      const cause = causeOf(session.swarm, { service: 'app', about });
      if (cause === undefined) throw new Error('the service app does not exist');
      const { line, details } = causeText(cause);
      const text = msg('sentences', [line, ...details]);
      expect(render(text, chinese)).not.toMatch(/undefined|\b(the|is|has|its)\b/i);
      return render(text, english);
    },
    /** Repeats the run with further commands at its end, and returns what they print. */
    output: async (commands: string): Promise<string> => {
      const longer = await runWith(`${whole}\n${commands}`);
      return longer.out.slice(out.length).trim();
    },
  };
}
