// Readers turn the output of a script, real or simulated, into the observations that compare.ts compares.

import type { Observation } from './compare.ts';

type Lines = readonly string[];

export type Reader = (output: Lines, recordings: readonly Lines[]) => Observation[];

/** A word of digits alone is a number, such as a duration in nanoseconds. */
const ID = /SWMTKN-\S+|\b(?!\d+\b)(?:[0-9a-f]{64}|[0-9a-z]{25}|[0-9a-f]{16}|[0-9a-f]{12})\b/g;

/** The non-empty lines of an output, with IDs masked and runs of whitespace collapsed. */
export function normalize(output: string): string[] {
  return output
    .replace(ID, 'ID')
    .replace(/\.\d+\.ID/g, '.N.ID')
    .split(/[\r\n]/)
    .map((line) => line.trim().replace(/\s+/g, ' '))
    .filter((line) => line !== '');
}

/** Each line `WHAT: VALUE` is an observation. */
export function readLines(output: Lines): Observation[] {
  return output.map((line) => {
    const [, what = line, value = ''] = /^(.*?): (.*)/.exec(line) ?? [];
    return { what, value };
  });
}

/** The lines `WHAT1: VALUE`, `WHAT2: VALUE` and so on are trials of one observation. */
export const readNumberedLines: Reader = (output) =>
  readLines(output.map((line) => line.replace(/\d+: /, ': ')));

/**
 * Each section of the output is an observation. Its value is the section's difference from the first recording, so
 * equal sections have equal values, and a report shows only the lines that matter.
 */
export const readSections: Reader = (output, recordings) => {
  const [first = []] = recordings;
  const sections = (lines: Lines): string[][] =>
    splitSections(lines.map((line) => maskDuration(line, recordings)));
  const [reference, own] = [sections(first), sections(output)];
  return Array.from({ length: Math.max(reference.length, own.length) }, (_, i) => ({
    what: i === 0 ? 'the output' : `section ${i} (${(reference[i] ?? own[i])?.[0]})`,
    value: diff(reference[i] ?? [], own[i] ?? []).join('\n') || 'as in recording 1',
  }));
};

/** Splits at the headings `## TEXT`. Section 0 precedes the first heading. */
function splitSections(lines: Lines): string[][] {
  const sections: string[][] = [[]];
  for (const line of lines) {
    if (line.startsWith('## ')) sections.push([]);
    sections.at(-1)?.push(line);
  }
  return sections;
}

const DURATION = /^took (\d+) s: (.*)/;

/** `took N s: WHAT` agrees with a recorded time within 6 s or half of that time, whichever is more. */
function maskDuration(line: string, recordings: readonly Lines[]): string {
  const [, seconds, what] = DURATION.exec(line) ?? [];
  if (what === undefined) return line;
  const times = recordings.flat().flatMap((each) => {
    const match = DURATION.exec(each);
    return match?.[2] === what ? Number(match[1]) : [];
  });
  const agrees = times.some((real) => Math.abs(Number(seconds) - real) <= Math.max(6, real / 2));
  return agrees ? `took ${times.join(' or ')} s: ${what}` : line;
}

/**
 * Reads sections, and reduces the report of each `lab load` to the kinds of failure in it. Counts and outages are not
 * compared, because the routing mesh is recorded in an emulated machine, where everything takes longer.
 */
export const readLosses: Reader = (output, recordings) =>
  readSections(summarizeLoads(output), recordings.map(summarizeLoads));

function summarizeLoads(output: Lines): Lines {
  return output
    .join('\n')
    .replace(/^\d+ requests, \d+ failed\n([.rt]+)$/gm, (_, marks: string) =>
      losses(marks.split('r').length - 1, marks.split('t').length - 1),
    )
    .replace(
      /^sent \d+\nanswered \d+\nfailed (\d+)(?:\n.*: \d+$)*(?:\noutage .*)*/gm,
      (report, failed: string) => {
        const timedOut = Number(/^timed out: (\d+)$/m.exec(report)?.[1] ?? 0);
        // The rig's client counts every other failure as refused.
        return losses(Number(failed) - timedOut, timedOut);
      },
    )
    .split('\n');
}

/** A single request can fail by chance, so a kind of failure counts from two. */
function losses(refused: number, timedOut: number): string {
  const kinds = [...(refused > 1 ? ['refused'] : []), ...(timedOut > 1 ? ['timed out'] : [])];
  return `lost requests: ${kinds.join(', ') || 'none'}`;
}

/** The lines outside a longest common subsequence, each marked `-` or `+`. */
function diff(before: Lines, after: Lines): string[] {
  const width = after.length + 1;
  const lengths = new Uint32Array((before.length + 1) * width);
  const common = (i: number, j: number): number => lengths[i * width + j] ?? 0;
  for (let i = before.length - 1; i >= 0; i--) {
    for (let j = after.length - 1; j >= 0; j--) {
      lengths[i * width + j] =
        before[i] === after[j] ? common(i + 1, j + 1) + 1 : Math.max(common(i + 1, j), common(i, j + 1));
    }
  }
  const lines: string[] = [];
  for (let i = 0, j = 0; i < before.length || j < after.length; ) {
    if (before[i] === after[j]) [i, j] = [i + 1, j + 1];
    else if (i < before.length && common(i + 1, j) === common(i, j)) lines.push(`- ${before[i++]}`);
    else lines.push(`+ ${after[j++]}`);
  }
  return lines;
}
