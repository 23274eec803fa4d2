// Checks the fixes of a printed report. It knows only their words, the verdicts of the user's test, and the polls.
//
// No experiment shows that a fix addresses the cause, so that check knows only the lost quorum. The faults of a run name
// machines, which may miss the service with another seed, so a fix of one run holds more often than it deserves.

import { fixesIn, isCalledTested, partsOf, withParts } from '../../pairs/apply-fix.ts';
import { isSafeguard, trialsOf } from '../../pairs/trials.ts';
import { Findings } from '../findings.ts';
import type { Incident } from '../incident.ts';
import { type Program, withRepeatRow } from '../program.ts';
import { checkHarm } from './harm.ts';

export type Verdict = 'held' | 'violated' | 'not tested';

export interface FailedTest {
  readonly incident: Incident;
  readonly program: Program;
  /** Repeats the test with another text or seed. */
  readonly verdictOf: (text: string, seed: number, minSeeds?: number) => Promise<Verdict>;
}

const otherSeeds = 2;

export async function checkFixes(findings: Findings, test: FailedTest, report: string): Promise<void> {
  for (const entry of entriesOf(report))
    for (const fix of fixesIn(entry)) {
      const text = fixedText(findings, test.program, fix);
      if (text === undefined) continue;
      await checkHarm(findings, test.incident, withRepeatRow(test.program, entry), text);
      if (!isCalledTested(fix)) continue;
      checkAgainstCause(findings, entry, fix);
      await checkTrials(findings, test, withRepeatRow(test.program, entry), fix);
      await checkSafeguards(findings, test, withRepeatRow(test.program, entry), fix);
    }
}

/** The causes of a report. Each ends with its row `repeat`, if it has one. */
export function entriesOf(report: string): readonly string[] {
  return report.split(/(?<=^ *repeat .*\n)/m);
}

function fixedText(findings: Findings, { language, text }: Program, fix: string): string | undefined {
  try {
    return withParts({ [language]: text }, partsOf(fix))[language];
  } catch (error) {
    findings.check('fix from its words', false, String(error));
    return undefined;
  }
}

/** More replicas can satisfy a count without a quorum, but Swarm still replaces no task. */
function checkAgainstCause(findings: Findings, entry: string, fix: string): void {
  if (!/^ *The managers have no quorum/m.test(entry)) return;
  const has = (action: RegExp) => partsOf(fix).some((part) => action.test(part));
  findings.check(
    'fix for the cause',
    has(/^[^,(]*manager/) || !has(/^give \S+ \d+ replicas/i),
    'the quorum is lost, but the fix adds replicas and changes no manager',
  );
}

async function doesHarm({ incident }: FailedTest, program: Program, text: string): Promise<boolean> {
  const findings = new Findings();
  await checkHarm(findings, incident, program, text);
  return findings.isGrave;
}

/** @param reported the run of the report */
async function checkTrials(
  findings: Findings,
  test: FailedTest,
  reported: Program,
  fix: string,
): Promise<void> {
  const { language, text } = test.program;
  const trials = trialsOf({ [language]: text }, fix, Number(test.program.seed), otherSeeds);
  for (const { kind, sources, seed, minSeeds, objection } of trials) {
    const verdict = await test.verdictOf(sources[language] ?? '', seed, minSeeds);
    if (kind === 'same test') findings.check('fix in the same test', verdict === 'held', objection);
    else if (kind === 'without a part')
      findings.check(
        'fix without a part',
        verdict !== 'held' || (await doesHarm(test, reported, sources[language] ?? '')),
        objection,
      );
    else if (fix.includes('Tested in this run only'))
      findings.count(`fix of one run ${verdict} with another seed`);
    else findings.check('fix with another seed', verdict === 'held', objection);
  }
}

/** A pin costs availability, so the rest of the fix must do harm without it. */
async function checkSafeguards(findings: Findings, test: FailedTest, program: Program, fix: string) {
  const { language, text } = program;
  const parts = partsOf(fix);
  if (!parts.some(isSafeguard)) return;
  const others = parts.filter((part) => !isSafeguard(part));
  const unpinned = withParts({ [language]: text }, others)[language] ?? '';
  // Data on the only manager stays there while that is off, even if it has moved by chance after a restart.
  const freesManager =
    test.incident.managers === 1 && /use \d+ managers/i.test(fix) && /hostname==manager1\b/.test(fix);
  findings.check(
    'fix without its pin',
    freesManager || (await doesHarm(test, program, unpinned)),
    'the other parts do no harm',
  );
}
