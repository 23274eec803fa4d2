// The result of a client's sweep, in words.

import { groupsOf } from '../../lab/base/groups.ts';
import { count } from '../../lab/base/wording.ts';
import { type Brief, listRows, numbered, verdictTags } from '../../tools/brief/brief.ts';
import { caveatRows, footerOf } from '../../tools/brief/caveat-rows.ts';
import { failureEntry } from '../../tools/brief/failure-entry.ts';
import { scheduleReport } from '../../tools/campaign/report-text.ts';
import { heldRows } from '../../tools/report/campaign-brief.ts';
import { propertySection } from '../../tools/report/campaign-content.ts';
import { caveatSections } from '../../tools/report/caveat-content.ts';
import { listed } from '../../tools/report/content.ts';
import { sectionLines } from '../../tools/report/text.ts';
import type { PropertyEvidence } from '../../tools/sweep/evidence.ts';
import { injectedText } from '../../tools/sweep/evidence-text.ts';
import type { Review } from '../../tools/sweep/review.ts';
import type { Finding } from './findings.ts';
import type { SearchResult } from './search.ts';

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

/**
 * @param name that of the client
 * @param replays how to repeat each finding
 * @param more how to see the details
 */
export function searchBrief(
  name: string,
  result: SearchResult & Review,
  replays: readonly string[],
  more: string,
): Brief {
  const { verdict, outcomes, failed, findings, properties, caveats } = result;
  const runs = count(outcomes.length, 'run');
  const hasFailed = findings.length > 0;
  const failures = `${failed.length} of ${runs}, ${count(findings.length, 'cause')}`;
  return {
    verdict: verdictTags[verdict],
    headline: `${name}: ${hasFailed ? failures : runs}`,
    entries: numbered(findings.map((finding, i) => failureEntry(finding, replays[i]))),
    notes: [
      ...(hasFailed ? [] : [...heldRows(properties), ...listRows('accepted', acceptedTexts(outcomes))]),
      ...caveatRows(caveats, hasFailed),
    ],
    footer: footerOf(`${runs}: ${countsText(result)}`, caveats, more),
  };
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
  caveats,
}: SearchResult & Review): readonly string[] {
  const evidence = properties.map((each) => withRunNumber(each, outcomes));
  return [
    ...(requests === undefined
      ? []
      : [
          `Requests without faults: ${requests.sent} (${count(requests.writes, 'write')}), with faults at ${requests.tried}`,
        ]),
    `Faults injected: ${injectedText({ outcomes, faults })}`,
    ...[
      propertySection(evidence, 'run'),
      listed('Accepted', acceptedTexts(outcomes)),
      ...caveatSections(caveats),
    ].flatMap(sectionLines),
  ];
}

/** What was not held against a program, such as an exit code that the user allows. */
function acceptedTexts(outcomes: SearchResult['outcomes']): readonly string[] {
  const remarks = outcomes.flatMap((outcome) => outcome.remarks);
  return groupsOf(remarks, String).map((same) => `${same[0]} (${count(same.length, 'run')})`);
}

/** Reports call a run by its number. */
function withRunNumber(evidence: PropertyEvidence, outcomes: SearchResult['outcomes']): PropertyEvidence {
  const { recovery } = evidence;
  if (recovery === undefined) return evidence;
  const seed = String(outcomes.findIndex(({ run }) => run === recovery.seed) + 1);
  return { ...evidence, recovery: { ...recovery, seed } };
}
