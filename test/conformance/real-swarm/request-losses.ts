// Reads the recordings of `requests/` and `mesh/`. Each phase begins with a heading `## TITLE`, and has the report of one
// `lab load`. The rig's client prints a mark for each request, ten a second: `.` answered, `r` refused, `t` timed out.

import type { Observation } from './compare.ts';
import type { Reader } from './observations.ts';

export interface Phase {
  readonly title: string;
  readonly failed: number;
  readonly onlyTimesOut: boolean;
  /** The longest outage in seconds, from the first failed request to the end of the last. */
  readonly seconds: number;
}

/** The phases in which no container or engine has to start. The emulated machine of the rig is slow to start them. */
const COMPARES_LENGTH = /^one of three replicas /;

export function phasesOf(output: readonly string[]): Phase[] {
  const [, ...sections] = output.join('\n').split(/^## /m);
  return sections.map((section) => {
    const [title = ''] = section.split('\n');
    const marks = /^[.rt]{50,}$/m.exec(section)?.[0];
    return { title, ...(marks === undefined ? fromReport(section) : fromMarks(marks)) };
  });
}

/** Failures that are at most 3 s apart belong to one outage, and a request times out after 1 s. */
function fromMarks(marks: string): Omit<Phase, 'title'> {
  const outages = marks.match(/[rt](?:\.{0,29}[rt])*/g) ?? [];
  const lengths = outages.map((outage) => (outage.length - 1) / 10 + Number(outage.endsWith('t')));
  return {
    failed: marks.replaceAll('.', '').length,
    onlyTimesOut: !marks.includes('r'),
    seconds: Math.max(0, ...lengths),
  };
}

function fromReport(report: string): Omit<Phase, 'title'> {
  const failed = Number(/^failed (\d+)$/m.exec(report)?.[1]);
  if (Number.isNaN(failed)) throw new Error(`a phase has no report of lab load: ${report}`);
  const lengths = [...report.matchAll(/(?:(\d+)m ?)?([\d.]+)(ms|s) from /g)].map(
    ([, minutes = 0, number, unit]) => Number(minutes) * 60 + Number(number) / (unit === 'ms' ? 1000 : 1),
  );
  return {
    failed,
    onlyTimesOut: Number(/^timed out: (\d+)$/m.exec(report)?.[1] ?? 0) === failed,
    seconds: Math.max(0, ...lengths),
  };
}

/** A single request can fail by chance, so a loss counts from two. */
export function losesRequests({ failed }: Phase): boolean {
  return failed > 1;
}

/** Phases with the same title are trials of one observation. So are the lines `took N s: WHAT`. */
export const readRequestLosses: Reader = (output) => [
  ...phasesOf(output).flatMap(observationsOf),
  ...output.flatMap((line) => {
    const [, value = '', what] = /^took (\d+ s): (.*)/.exec(line) ?? [];
    return what === undefined ? [] : { what, value };
  }),
];

function observationsOf(phase: Phase): Observation[] {
  const { title, seconds } = phase;
  return [
    { what: `${title} | loses requests`, value: losesRequests(phase) ? 'yes' : 'no' },
    ...(COMPARES_LENGTH.test(title)
      ? [{ what: `${title} | outage`, value: `${Math.round(seconds)} s` }]
      : []),
  ];
}
