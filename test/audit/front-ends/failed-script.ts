// Audits the report of a script that ends a history with an error, an assertion or a command. The report may give a
// reason only if the history has one, and only the faults that the reason needs.

import { dirname } from 'node:path';
import { inProcess } from '../../apps/cli/in-process.ts';
import { rowsIn } from '../../pairs/apply-fix.ts';
import { containersOf, isInState } from '../checks/subjects.ts';
import type { Findings } from '../findings.ts';
import { endingCode, type History, historyFile, withoutSteps } from '../history.ts';
import { onFile } from '../on-file.ts';
import { type Truth, truthOf } from '../truth.ts';

/** Empty if the script passes. */
export async function reportOf(history: History): Promise<string> {
  const { code, out, err } = await onFile('history.mjs', historyFile(history, endingCode(history)), (path) =>
    inProcess(['run', 'history.mjs', '--seed', history.seed], dirname(path)),
  );
  return code === 0 ? '' : out + err;
}

const rowOf = (report: string, label: string) => rowsIn(report, label).join(' ');
const messageOf = (report: string) => /history\.mjs:\d+:\d+: at [\d:.]+: (.*)/.exec(report)?.[1];

/** The statements of the row `why`, each with its check. */
const statements: readonly (readonly [RegExp, (words: readonly string[], truth: Truth) => boolean])[] = [
  [/have no quorum|are electing/g, (_, { now }) => !now.hasQuorum],
  [/(\w+\d) cannot reach a majority/g, ([host = ''], { accepts }) => !accepts(host)],
  [
    /(\w+\d) (?:is|are) (off|frozen|cut off|down|drained|paused)/g,
    ([host, state], truth) => isInState(truth, host, state),
  ],
  [
    /(\w+) runs (\d+) of/g,
    ([name, count], { now }) =>
      containersOf(now, name).filter(({ isHealthy }) => isHealthy).length === Number(count),
  ],
];

function checkWhy(findings: Findings, history: History, why: string): void {
  const subject = /^check of (\w+)/.exec(history.ending)?.[1];
  const others = why.match(/\b(web|db|mon)\b/g)?.filter((name) => name !== subject) ?? [];
  findings.check('subject of why', others.length === 0, `it names ${others}`);
  const truth = truthOf(history);
  for (const [pattern, isTrue] of statements)
    for (const [text, ...words] of why.matchAll(pattern)) findings.check('why', isTrue(words, truth), text);
}

export async function checkReport(findings: Findings, history: History, report: string): Promise<void> {
  const [why, faults] = [rowOf(report, 'why'), rowOf(report, 'fault')];
  if (messageOf(await reportOf(withoutSteps(history, history.steps))) === messageOf(report))
    findings.check(`no reason for ${history.ending}`, why + faults === '', 'it fails alike without any step');
  if (why !== '') checkWhy(findings, history, why);
  for (const step of history.steps) {
    const [, method, host] = /^lab\.(crash|pause)\('(\w+)'[^;]*;$/.exec(step.code) ?? [];
    const isOnly = history.steps.filter(({ code }) => code.includes(`'${host}'`)).length === 1;
    if (!isOnly || !faults.includes(`${host} ${method === 'crash' ? 'loses power' : 'freezes'}`)) continue;
    const without = await reportOf(withoutSteps(history, [step]));
    const differs = rowOf(without, 'why') !== why || messageOf(without) !== messageOf(report);
    findings.check('listed fault', differs, `the failure and its reason are the same without ${step.code}`);
  }
}

/** @returns the report, and its script */
export async function auditFailedScript(findings: Findings, history: History): Promise<string> {
  const report = await reportOf(history);
  if (report === '') return '';
  await checkReport(findings, history, report);
  return `${report}\n${historyFile(history, endingCode(history))}`;
}
