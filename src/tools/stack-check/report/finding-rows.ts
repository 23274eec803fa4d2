// One finding with its fix as labelled rows, which each format lays out in its own way.

import { count, listOf } from '../../../lab/base/wording.ts';
import { placeText } from '../../project/load/locate.ts';
import { acceptChanges } from '../acceptance.ts';
import { type Finding, occurrences, servicesIn } from '../finding.ts';
import type { Change } from '../fixes/change.ts';
import type { FindingWithFix, Fix, ResultWithFixes } from '../fixes/fixed-result.ts';
import { changeLines } from '../fixes/yaml-fragment.ts';
import type { StackResult } from '../result.ts';

export interface Row {
  /** Empty if the row continues the one before it. */
  readonly label: string;
  readonly text: string;
  /** What the user pastes. It follows the text. */
  readonly code?: { readonly language: 'sh' | 'yaml'; readonly lines: readonly string[] };
}

function row(label: string, text: string | false | undefined): readonly Row[] {
  return text ? [{ label, text }] : [];
}

function yamlRow(label: string, text: string, changes: readonly Change[]): readonly Row[] {
  return changes.length === 0
    ? []
    : [{ label, text, code: { language: 'yaml', lines: changeLines(changes) } }];
}

/** @param file the path of the stack file, for a finding that has none */
export function findingRows(finding: FindingWithFix, result: ResultWithFixes, file: string): readonly Row[] {
  return [
    ...row('where', finding.line !== undefined && placeText({ file, ...finding })),
    ...causeRows(finding),
    ...fixRows(finding, result),
  ];
}

/** The same in three rows at most. */
export function briefRows(finding: FindingWithFix, result: ResultWithFixes, file: string): readonly Row[] {
  const { mend, advice, why, assumes } = finding;
  const others = servicesIn(finding).slice(1);
  const same = others.length === 0 ? '' : `. The same for ${listOf(others, 6)}`;
  const isRepeated = mend && result.weaknesses.find((other) => other.mend === mend) !== finding;
  return [
    ...row('why', `${finding.line === undefined ? '' : `${placeText({ file, ...finding })}: `}${why}${same}`),
    ...row('assumes', assumes),
    ...(mend === undefined
      ? row('advice', advice)
      : row('fix', isRepeated ? 'included above' : fixSummary(mend))),
  ];
}

/** Names what a fix changes. It is not enough to apply it. */
function fixSummary({ changes, commands }: Fix): string {
  const keys = changes.flatMap(
    ({ at }) => (at[0] === 'services' ? at.slice(2).filter((key) => key !== 'deploy')[0] : at[0]) ?? [],
  );
  const steps = [
    commands.length > 0 && 'run commands on a manager',
    keys.length > 0 && `change ${listOf([...new Set(keys)], 5)}`,
  ];
  return `verified: ${steps.filter((step) => step !== false).join(', and ')}`;
}

/** What happens and why, and what that rests on. */
export function causeRows(finding: Finding): readonly Row[] {
  const { name, when, why, also, alsoBreaks, sameCause, severity } = finding;
  const more = also.length > 2 ? `; and in ${count(also.length - 2, 'other trial')}` : '';
  const others = sameCause.filter((other) => other.name === name).map(({ service }) => service);
  const symptoms = [
    alsoBreaks ?? [],
    sameCause.filter((other) => other.name !== name).map(({ breaks }) => breaks),
  ].flat();
  const all = severity === 'error' ? [] : occurrences([finding]).flatMap(({ guesses }) => guesses);
  const guesses = [...new Map(all.map((guess) => [JSON.stringify(guess.correction), guess])).values()];
  return [
    ...row('same for', others.length > 0 && `${listOf(others, others.length)}, with the same cause`),
    ...row(
      'new',
      occurrences([finding]).some((each) => each.wasAcceptedAsWarning) &&
        'it has become an error, and swarmlab.yml accepts only the warning',
    ),
    ...row('when', when),
    ...row('why', why),
    ...row('also', also.length > 0 && `when ${also.slice(0, 2).join('; ')}${more}`),
    ...row('and', symptoms.join('; ')),
    ...row('assumes', [...new Set(guesses.map(({ text }) => text))].join('; ')),
    ...yamlRow(
      'if not',
      'merge the lines that are true into swarmlab.yml, with your own values:',
      guesses.map(({ correction }) => correction),
    ),
  ];
}

export function fixRows(finding: FindingWithFix, result: ResultWithFixes): readonly Row[] {
  const { mend, holds, advice, unfixed = [] } = finding;
  if (mend === undefined) return [...row('fix', 'no verified fix'), ...row('advice', advice)];
  const first = result.weaknesses.findIndex((other) => other.mend === mend);
  const isRepeated = first < result.weaknesses.indexOf(finding);
  const steps = isRepeated ? row('', `the same as for ${first + 1}`) : fixSteps(mend, result);
  return [
    ...steps.map((step, i) => (i === 0 ? { ...step, label: 'fix' } : step)),
    ...row('then', holds),
    ...row('but', !isRepeated && mend.price),
    ...row('not for', unfixed.length > 0 && listOf(unfixed, unfixed.length)),
    ...row('advice', advice),
  ];
}

/** What the user has to do, step by step. */
function fixSteps({ commands, changes, label }: Fix, { stack, isNameGuessed }: StackResult): readonly Row[] {
  const naming =
    isNameGuessed && label ? ` (if the stack is not deployed as ${stack}, check again with --name NAME)` : '';
  const run: Row = {
    label: '',
    text: `run on a manager${naming}:`,
    code: { language: 'sh', lines: commands },
  };
  const merges = changes.filter(({ removes }) => !removes);
  return [
    ...(commands.length === 0 ? [] : [run]),
    ...[...new Set(merges.map(({ file }) => file))].flatMap((file) =>
      mergeRow(
        merges.filter((change) => change.file === file),
        file ?? 'the file',
      ),
    ),
    ...changes
      .filter(({ removes }) => removes)
      .flatMap(({ at, value, file }) =>
        row(
          '',
          `remove the ${at.at(-1) === 'labels' ? 'label' : 'bind mount at'} ${String(value)} from ${at[1]}${file ? ` in ${file}` : ''}`,
        ),
      ),
  ];
}

/** The same change to several services is shown once. */
function mergeRow(changes: readonly Change[], file: string): readonly Row[] {
  const services = [...new Set(changes.map(({ at }) => at[1] ?? ''))];
  const bodies = services.map((name) =>
    changes.filter(({ at }) => at[1] === name).map((change) => ({ ...change, at: change.at.slice(2) })),
  );
  const [body = []] = bodies;
  const areAlike =
    services.length > 1 &&
    changes.every(({ at }) => at[0] === 'services') &&
    new Set(bodies.map((each) => JSON.stringify(each))).size === 1;
  const keep = 'keep its other keys and list items:';
  return areAlike
    ? yamlRow('', `merge into each of ${listOf(services, services.length)} in ${file}, and ${keep}`, body)
    : yamlRow('', `merge into ${file}, and ${keep}`, changes);
}

/** How to accept the findings. Undefined without any. */
export function acceptRow({ weaknesses }: StackResult): Row | undefined {
  const text = 'To accept a finding, merge its entry into the swarmlab.yml next to the stack file:';
  return yamlRow('', text, acceptChanges(weaknesses, 'say why'))[0];
}

/** Rows as lines of text, without colours or wrapping. */
export function plainLines(rows: readonly Row[]): readonly string[] {
  return rows.flatMap(({ label, text, code }) => [
    label === '' ? text : `${label}: ${text}`,
    ...(code?.lines.map((line) => `    ${line}`) ?? []),
  ]);
}
