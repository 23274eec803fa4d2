// `lab explain` names a planted mistake, and its advice works. The printed totals are the figures of docs/fidelity.md.

import process from 'node:process';
import { expect, test } from 'vitest';
import { caseSeeds, inSoak } from '../../../support/tiers.ts';
import { followAdvice, type Verdict } from './follow-advice.ts';
import { basic, further } from './mistakes.ts';
import { brokenSystem } from './neighbours.ts';
import { playSession } from './session.ts';

const planted = [basic, ...further].flatMap((sample) =>
  sample.mistakes.map(([name, , , action], index) => ({ sample, name, action, index })),
);

const isBad = (verdict: Verdict | undefined): boolean => verdict === 'fails' || verdict === 'harms';

test('a mistake among harmless commands is named, also after a change of leader', inSoak, () => {
  const findings: string[] = [];
  let [sessions, named] = [0, 0];
  // Consecutive seeds take each mistake in turn.
  for (const seed of caseSeeds(10)) {
    const { sample, name, action, index } = planted[(seed - 1) % planted.length] ?? expect.unreachable();
    const number = Math.floor((seed - 1) / planted.length) * sample.mistakes.length + index + 1;
    const { hasSymptom, isNamed, follow } = playSession(sample, number, true);
    // A session counts only if it shows the symptom with the mistake, and not without it.
    if (!hasSymptom || playSession(sample, number, false).hasSymptom !== false) continue;
    const report = (finding: string): void => void findings.push(`seed ${seed}, ${name}: ${finding}`);
    sessions += 1;
    if (isNamed) named += 1;
    else report('it is not named');
    const verdict = follow?.();
    if (isBad(verdict)) report(`the advice ${verdict}`);
    const variant = isNamed && action.line ? playSession(sample, number, true, true) : undefined;
    if (variant?.hasSymptom && !variant.isNamed) report('it is not named if the next leader commits it');
  }
  process.stdout.write(`${named} of ${sessions} mistakes are named\n`);
  expect(findings).toEqual([]);
});

test('the first advice for a generated system works', inSoak, () => {
  const results = caseSeeds(10).flatMap((seed) => {
    const lab = brokenSystem(seed);
    return lab === undefined ? [] : { seed, verdict: followAdvice(lab, 'web', lab.explain('web')) };
  });
  const totals = new Map<Verdict, number>();
  for (const { verdict } of results) totals.set(verdict, (totals.get(verdict) ?? 0) + 1);
  process.stdout.write(
    `${results.length} systems have a symptom: ${JSON.stringify(Object.fromEntries(totals))}\n`,
  );
  expect(results.filter(({ verdict }) => isBad(verdict))).toEqual([]);
});
