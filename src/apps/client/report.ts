// Builds the report of a search that tests a user's Docker client with a fault at each of its requests.

import { groupsOf } from '../../lab/base/groups.ts';
import { count } from '../../lab/base/wording.ts';
import { scheduleReport } from '../../tools/campaign/report/counterexample-text.ts';
import { caveatRows, caveatSections, footerOf } from '../../tools/report/caveats.ts';
import { section } from '../../tools/report/event-log.ts';
import { failureEntry } from '../../tools/report/failure-entry.ts';
import { heldRows, propertySection } from '../../tools/report/properties.ts';
import { atMost, listed, listRows, numbered, type Report, verdictTags } from '../../tools/report/report.ts';
import { withCaveatCount } from '../../tools/sweep/caveat-text.ts';
import type { PropertyEvidence } from '../../tools/sweep/evidence.ts';
import { injectedText } from '../../tools/sweep/evidence-text.ts';
import type { Review } from '../../tools/sweep/review.ts';
import type { Finding } from './findings.ts';
import type { SearchResult } from './search.ts';

const maxOtherFaults = 11;

/**
 * @param name the name of the client
 * @param replays how to repeat each finding
 * @param more says how to see the full report
 */
export function clientReport(
  name: string,
  result: SearchResult & Review,
  replays: readonly string[],
  more: string,
): Report {
  const { verdict, outcomes, failed, findings, properties, caveats, problems, requests, faults } = result;
  const runs = count(outcomes.length, 'run');
  const hasFailed = findings.length > 0;
  const counts = `${runs}: ${outcomes.length - failed.length} passed, ${failed.length} failed${problems.length > 0 ? ', INCOMPLETE' : ''}`;
  const entries = findings.map((finding, i) => [
    { ...failureEntry(finding, replays[i]), log: () => findingLog(finding, replays[i] ?? '') },
  ]);
  return {
    verdict: verdictTags[verdict],
    headline: `${name}: ${hasFailed ? `${failed.length} of ${runs}, ${count(findings.length, 'cause')}` : runs}`,
    entries: numbered(entries),
    notes: [
      ...(hasFailed ? [] : [...heldRows(properties), ...listRows('accepted', acceptedTexts(outcomes))]),
      ...caveatRows(caveats, hasFailed),
    ],
    footer: footerOf(counts, caveats, more),
    facts: [
      withCaveatCount(counts, caveats),
      ...(requests === undefined
        ? []
        : [
            `Requests without faults: ${requests.sent} (${count(requests.writes, 'write')}), with faults at ${requests.tried}`,
          ]),
      `Faults injected: ${injectedText({ outcomes, faults })}`,
    ],
    sections: [
      propertySection(
        properties.map((each) => withRunNumber(each, outcomes)),
        'run',
      ),
      listed('Accepted', acceptedTexts(outcomes)),
      ...caveatSections(caveats),
    ],
  };
}

function findingLog({ checked, failure, position, others }: Finding, replay: string): string {
  const { schedule } = checked.run.session.faults;
  const text = `run ${position}: ${scheduleReport({ schedule, failure, checked }, replay)}`;
  if (others.length === 0) return text;
  return `${text}\n\n${section('It fails in the same way under', atMost(maxOtherFaults, others).join('\n'))}`;
}

/** Lists what did not count as a failure of the program, such as an exit code that the user allows. */
function acceptedTexts(outcomes: SearchResult['outcomes']): readonly string[] {
  const remarks = outcomes.flatMap((outcome) => outcome.remarks);
  return groupsOf(remarks, String).map((same) => `${same[0]} (${count(same.length, 'run')})`);
}

/** Replaces the name of the slowest run with its number, by which the report refers to runs. */
function withRunNumber(evidence: PropertyEvidence, outcomes: SearchResult['outcomes']): PropertyEvidence {
  const { recovery } = evidence;
  if (recovery === undefined) return evidence;
  const seed = String(outcomes.findIndex(({ run }) => run === recovery.seed) + 1);
  return { ...evidence, recovery: { ...recovery, seed } };
}
