// Describes one finding and its fix in full, as labelled rows. The full report, SARIF and the playground share them.
// For a language other than English, pass its catalogue and a result from `localizeResult`.

import type { Change } from '../../../lab/fixes/change.ts';
import { changeLines } from '../../../lab/fixes/yaml-fragment.ts';
import { placeText } from '../../project/load/locate.ts';
import { type Row, row } from '../../report/report.ts';
import { acceptChanges } from '../acceptance.ts';
import { type Catalogue, english } from '../catalogue/english.ts';
import { type Finding, occurrences } from '../finding.ts';
import type { FindingWithFix, StackRemedy } from '../remedies/fixed-result.ts';
import type { StackResult } from '../result.ts';

/** The result of a check, before or after the search for fixes. */
export type Result = Omit<StackResult, 'findings'> & { readonly findings: readonly FindingWithFix[] };

type YamlWriter = (changes: readonly Change[]) => readonly string[];

function yamlRow(
  label: string,
  text: string,
  changes: readonly Change[],
  write: YamlWriter = changeLines,
): readonly Row[] {
  return changes.length === 0 ? [] : [{ label, text, code: { language: 'yaml', lines: write(changes) } }];
}

/** @param file the path of the stack file, for a finding that has none */
export function findingRows(
  finding: FindingWithFix,
  result: Result,
  file: string,
  t: Catalogue = english,
): readonly Row[] {
  return [
    ...row(t.label('where'), finding.line !== undefined && placeText({ file, ...finding })),
    ...causeRows(finding, t),
    ...fixRows(finding, result, t),
  ];
}

/** Says what happens and why. For a warning, it adds the guesses on which it rests, and how to correct them. */
export function causeRows(finding: Finding, t: Catalogue = english): readonly Row[] {
  const { name, when, why, also, alsoBreaks, sameCause, severity } = finding;
  const others = sameCause.filter((other) => other.name === name).map(({ service }) => service);
  const symptoms = [
    alsoBreaks ?? [],
    sameCause.filter((other) => other.name !== name).map(({ breaks }) => breaks),
  ].flat();
  const all = severity === 'error' ? [] : occurrences([finding]).flatMap(({ guesses }) => guesses);
  const guesses = [...new Map(all.map((guess) => [JSON.stringify(guess.correction), guess])).values()];
  return [
    ...row(t.label('same for'), others.length > 0 && t.sameCause(t.list(others, others.length))),
    ...row(
      t.label('new'),
      occurrences([finding]).some((each) => each.wasAcceptedAsWarning) && t.becameError(),
    ),
    ...row(t.label('when'), when),
    ...row(t.label('why'), why),
    ...row(t.label('also'), also.length > 0 && t.when(also.slice(0, 2), also.length - 2)),
    ...row(t.label('and'), t.semicolonSeparated(symptoms)),
    ...row(t.label('assumes'), t.semicolonSeparated([...new Set(guesses.map(({ text }) => text))])),
    ...yamlRow(
      t.label('if not'),
      t.correctGuesses(),
      guesses.map(({ correction }) => correction),
    ),
  ];
}

export function fixRows(finding: FindingWithFix, result: Result, t: Catalogue = english): readonly Row[] {
  const { fix, holds, advice, unfixed = [] } = finding;
  if (fix === undefined) return [...row(t.label('fix'), t.noFix()), ...row(t.label('advice'), advice)];
  const first = result.findings.findIndex((other) => other.fix === fix);
  const isRepeated = first < result.findings.indexOf(finding);
  const steps = isRepeated ? row('', t.sameFixAs(first + 1)) : fixSteps(fix, result, t);
  return [
    ...steps.map((step, i) => (i === 0 ? { ...step, label: t.label('fix') } : step)),
    ...row(t.label('tested'), holds && t.withFix(holds)),
    ...row(t.label('but'), !isRepeated && fix.tradeOff),
    ...row(t.label('not for'), unfixed.length > 0 && t.list(unfixed, unfixed.length)),
    ...row(t.label('advice'), advice),
  ];
}

/** Returns the steps of a fix: commands to run, YAML to merge into each file, and entries to remove. */
export function fixSteps(
  { commands, changes, label }: StackRemedy,
  { stack, isNameGuessed }: StackResult,
  t: Catalogue,
  write: YamlWriter = changeLines,
): readonly Row[] {
  const remark = isNameGuessed ? t.ifOtherName(stack) : '';
  const run: Row = {
    label: '',
    text: t.runOnManager(label ? remark : ''),
    code: { language: 'sh', lines: commands },
  };
  const merges = changes.filter(({ removes }) => !removes);
  return [
    ...(commands.length === 0 ? [] : [run]),
    ...[...new Set(merges.map(({ file }) => file))].flatMap((file) =>
      mergeRow(
        merges.filter((change) => change.file === file),
        file ?? t.theFile(),
        t,
        write,
      ),
    ),
    ...changes
      .filter(({ removes }) => removes)
      .flatMap(({ at, value, file }) =>
        row('', t.removeFrom(at.at(-1) === 'labels', String(value), at[1] ?? '', file ?? '')),
      ),
    ...row('', remark !== '' && !label && namesStack(changes, stack) && t.usesStackName(remark)),
  ];
}

/** Whether a change has a name of the form STACK_NAME, such as that of a network. */
export function namesStack(changes: readonly Change[], stack: string): boolean {
  return changes.some(({ value }) => JSON.stringify(value)?.includes(`${stack}_`));
}

/** Shows the changes to one file. If several services get the same change, it is shown once. */
function mergeRow(changes: readonly Change[], file: string, t: Catalogue, write: YamlWriter): readonly Row[] {
  const services = [...new Set(changes.map(({ at }) => at[1] ?? ''))];
  const bodies = services.map((name) =>
    changes.filter(({ at }) => at[1] === name).map((change) => ({ ...change, at: change.at.slice(2) })),
  );
  const [body = []] = bodies;
  const areAlike =
    services.length > 1 &&
    changes.every(({ at }) => at[0] === 'services') &&
    new Set(bodies.map((each) => JSON.stringify(each))).size === 1;
  return areAlike
    ? yamlRow('', t.mergeInto(file, t.list(services, services.length)), body, write)
    : yamlRow('', t.mergeInto(file, ''), changes, write);
}

/** Shows the entries of `swarmlab.yml` that would accept the findings. */
export function acceptRows({ findings }: StackResult, t: Catalogue): readonly Row[] {
  return yamlRow('', t.toAccept(), acceptChanges(findings, 'say why'));
}

/** Rows as lines of text, without colours or wrapping. */
export function plainLines(rows: readonly Row[]): readonly string[] {
  return rows.flatMap(({ label, text, code }) => [
    label === '' ? text : `${label}: ${text}`,
    ...(code?.lines.map((line) => `    ${line}`) ?? []),
  ]);
}
