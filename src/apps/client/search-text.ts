// The result of a client's sweep, in words.

import { count } from '../../lab/base/wording.ts';
import { scheduleReport } from '../../tools/campaign/report-text.ts';
import { faultCountsText } from '../../tools/run/fault-counts.ts';
import { notSimulatedIn, notSimulatedLines } from '../../tools/run/not-simulated.ts';
import { evidenceText } from '../../tools/sweep/evidence-text.ts';
import type { PropertyEvidence } from '../../tools/sweep/judge.ts';
import type { Finding, SearchResult } from './search.ts';

const maxOthers = 10;

/** @param replay how to repeat the run */
export function findingText({ checked, failure, position, others }: Finding, replay: string): string {
  const { schedule } = checked.run.session.faults;
  const text = `run ${position}: ${scheduleReport({ schedule, failure, checked }, replay)}`;
  if (others.length === 0) return text;
  const more = others.length > maxOthers ? [`and ${others.length - maxOthers} more`] : [];
  const lines = [...others.slice(0, maxOthers), ...more].map((line) => `    ${line}`);
  return `${text}\n\nIt fails in the same way under:\n\n${lines.join('\n')}`;
}

/** Such as `98 passed, 2 failed`. */
export function countsText({ outcomes, failed, problems }: SearchResult): string {
  return `${outcomes.length - failed.length} passed, ${failed.length} failed${problems.length > 0 ? ', INCOMPLETE' : ''}`;
}

/** What was tried, what it has shown, and what was left out. */
export function summaryLines({
  outcomes,
  requests,
  faults,
  properties,
  notes,
}: SearchResult): readonly string[] {
  const remarks = outcomes.flatMap((outcome) => outcome.remarks);
  const list = (heading: string, lines: readonly string[]): readonly string[] =>
    lines.length === 0 ? [] : [`${heading}:`, ...lines.map((line) => `  ${line}`)];
  return [
    ...(requests === undefined
      ? []
      : [
          `Requests without faults: ${requests.sent} (${count(requests.writes, 'write')}), with faults at ${requests.tried}`,
        ]),
    `Faults injected: ${faultCountsText(faults)}`,
    ...list(
      'Properties',
      properties.map((each) => evidenceText(numbered(each, outcomes), 'run')),
    ),
    ...list(
      'Accepted',
      [...new Set(remarks)].map(
        (text) => `${text} (${count(remarks.filter((each) => each === text).length, 'run')})`,
      ),
    ),
    ...list(
      'Not tested',
      notes.map(({ message }) => message),
    ),
    ...notSimulatedLines(notSimulatedIn(outcomes)),
  ];
}

/** Reports call a run by its number. */
function numbered(evidence: PropertyEvidence, outcomes: SearchResult['outcomes']): PropertyEvidence {
  const { recovery } = evidence;
  if (recovery === undefined) return evidence;
  const seed = String(outcomes.findIndex(({ run }) => run === recovery.seed) + 1);
  return { ...evidence, recovery: { ...recovery, seed } };
}
