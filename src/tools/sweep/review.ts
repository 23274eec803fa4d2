// Decides which caveats fail a test that otherwise passes. A caveat is a limit on what the test has shown, such as a
// guess. Some caveats fail by default, and all do with `--fail-on caveat`, unless `accept:` lists them. `--strict` also
// fails a test that uses something that is not simulated.

import { count } from '../../lab/base/wording.ts';
import type { CaveatAcceptance } from '../project/load/settings.ts';
import { notSimulatedIn, strictProblem } from '../run/not-simulated.ts';
import type { Caveat } from './caveats.ts';
import type { Gap } from './gaps.ts';
import type { Judgement } from './judge.ts';

export interface CaveatOptions {
  /** Fails if the workload has asked for something that is not simulated. Default: false. */
  readonly strict?: boolean | undefined;
  /** `caveat` also fails for every caveat that is not accepted. */
  readonly failOn?: 'caveat' | undefined;
  /** The caveats that are accepted, besides those under `accept:` in `swarmlab.yml`. */
  readonly accept?: readonly CaveatAcceptance[] | undefined;
}

export interface Review<C extends Caveat = Caveat> {
  /** Each accepted caveat has the reason for which it is accepted. */
  readonly caveats: readonly C[];
  /** The reasons why an otherwise passing result fails. */
  readonly problems: readonly Gap[];
  /** One warning for each entry under `accept:` that no longer matches a caveat. */
  readonly warnings: readonly string[];
}

/**
 * @param hasPassed false if the result fails anyway. Its runs may have ended early, so its caveats are not
 * all known
 */
export function review<C extends Caveat>(
  given: readonly C[],
  { failOn, accept = [] }: CaveatOptions,
  hasPassed: boolean,
): Review<C> {
  const caveats = given.map((caveat) => {
    const entry = accept.find((each) => accepts(each, caveat));
    const own =
      caveat.fails && (entry !== undefined || !hasPassed) ? { ...caveat, fails: undefined } : caveat;
    return entry === undefined ? own : { ...own, accepted: entry.reason };
  });
  if (!hasPassed) return { caveats, problems: [], warnings: [] };
  const open = openCaveats(caveats);
  const problems = open.filter(({ fails }) => fails).map(problemOf);
  if (failOn !== 'caveat') return { caveats, problems, warnings: [] };
  if (open.length > 0) problems.push({ subject: 'every caveat is accepted', message: pasteText(open) });
  return {
    caveats,
    problems,
    warnings: accept
      .filter((entry) => isLeftOver(entry, caveats))
      .map((entry) => `warning: { ${keysText(entry)} } under accept: no longer applies to this test`),
  };
}

function problemOf({ id, subject = id, text, remedy }: Caveat): Gap {
  const entry = `{ caveat: ${id}, reason: ... }`;
  return {
    subject,
    message: `not tested: ${text}; ${remedy}. If that is intended, list ${entry} under \`accept\``,
  };
}

/** Adds the caveats to a judgement. Turns `held` into `not tested` if a caveat, or `strict`, fails the test. */
export function reviewed<J extends Judgement>(
  judgement: J,
  caveats: readonly Caveat[],
  options: CaveatOptions,
): J & Review {
  const message = options.strict === true ? strictProblem(notSimulatedIn(judgement.outcomes)) : undefined;
  const result = review(caveats, options, judgement.verdict === 'held');
  const added = [
    ...(message === undefined ? [] : [{ subject: 'everything is simulated', message }]),
    ...result.problems,
  ];
  return {
    ...judgement,
    ...result,
    verdict: judgement.verdict === 'held' && added.length > 0 ? 'not tested' : judgement.verdict,
    problems: [...judgement.problems, ...added],
  };
}

export function openCaveats(caveats: readonly Caveat[] = []): readonly Caveat[] {
  return caveats.filter(({ accepted }) => accepted === undefined);
}

/** The IDs of the guesses that every command reports for a project. */
const commonGuesses = ['swarm-size', 'startup-time'];

/**
 * Whether an entry under `accept:` is obsolete. All commands share `swarmlab.yml`, so an entry that matches nothing
 * here may be needed by another command. It is obsolete only if it is an option of this test, or if this test would
 * report its caveat if the cause still existed.
 */
function isLeftOver(entry: CaveatAcceptance, caveats: readonly Caveat[]): boolean {
  if (caveats.some((caveat) => accepts(entry, caveat))) return false;
  if ('isOwn' in entry || commonGuesses.includes(entry.caveat)) return true;
  return caveats.some(({ id, kind }) => id === entry.caveat && kind !== 'not tested');
}

function accepts({ caveat, subject }: CaveatAcceptance, given: Caveat): boolean {
  return caveat === given.id && (subject === undefined || subject === given.subject);
}

/** The message with the lines to paste under `accept:`. Their reasons are empty, so pasting alone accepts nothing. */
function pasteText(open: readonly Caveat[]): string {
  const entries = open.map(({ id, subject }) => `  - { ${keysText({ caveat: id, subject })}, reason: "" }`);
  return [
    `${count(open.length, 'caveat')} ${open.length === 1 ? 'is' : 'are'} not accepted. Remove each cause, or add these lines to swarmlab.yml, with your reasons:`,
    'accept:',
    ...new Set(entries),
  ].join('\n');
}

function keysText({
  caveat,
  subject,
}: {
  readonly caveat: string;
  readonly subject?: string | undefined;
}): string {
  return `caveat: ${caveat}${subject === undefined ? '' : `, subject: ${JSON.stringify(subject)}`}`;
}
