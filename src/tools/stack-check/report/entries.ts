// The entries of a stack check's report. The short level groups the errors by cause, and puts each warning
// under the question on which it rests. The full level has one entry for each finding.

import { type Group, groupsOf } from '../../../lab/base/groups.ts';
import { render } from '../../../lab/explain/catalogue/message.ts';
import { compactLines } from '../../../lab/fixes/yaml-fragment.ts';
import { findingRecords } from '../../project/load/finding-records.ts';
import { placeText } from '../../project/load/locate.ts';
import type { PlaygroundLink } from '../../report/playground-link.ts';
import { atMost, codeRow, type Entry, onlyAt, type Row, row } from '../../report/report.ts';
import type { Catalogue } from '../catalogue/english.ts';
import { occurrences, servicesIn } from '../finding.ts';
import { isPlayable } from '../grid/replay.ts';
import { combined, type FindingWithFix, type StackRemedy } from '../remedies/fixed-result.ts';
import * as full from './finding-rows.ts';
import type { Question } from './questions.ts';

export interface ReportOptions {
  /** The path of the stack file, for a finding that has no file of its own. */
  readonly file: string;
  /** The arguments of `swarmlab check` that give the same findings, quoted for a shell. Default: `file`. */
  readonly args?: string;
  /** The flags of `swarmlab check` that the caller does not have, and that the report must not offer. */
  readonly lackingFlags?: readonly string[];
  /** The most lines of the short level, at 100 columns. Default: 60. */
  readonly maxLines?: number;
  /** One link for each finding. */
  readonly links?: readonly PlaygroundLink[];
}

export interface Context extends ReportOptions {
  readonly result: full.Result;
  readonly t: Catalogue;
}

export const maxListed = 3;
/** A fix with more lines is shown only at the full level, because applying a part of it could do harm. */
const maxFixLines = 16;

export function findingEntry(finding: FindingWithFix, index: number, context: Context): Entry {
  const { result, t, file, args = file, lackingFlags = [], links } = context;
  const command = (flag: string): string | undefined =>
    lackingFlags.includes(flag) ? undefined : `swarmlab check ${args} ${flag} ${index + 1}`;
  const link = links?.[index];
  return {
    only: 'full',
    tag: { text: nameOf(finding, context), tone: finding.severity === 'error' ? 'bad' : 'partial' },
    title: titleOf(finding, context),
    rows: [
      ...full.causeRows(finding, t),
      ...full.fixRows(finding, result, t),
      ...codeRow(t.label('replay'), command('--show')),
      ...codeRow(t.label('watch'), isPlayable(finding) ? command('--play') : undefined),
    ],
    link: link && { ...link, name: `Finding ${index + 1}` },
  };
}

/**
 * Returns a key that is equal for the same mistake in several services. The path of a setting below `volumes`
 * differs from service to service, so only its start counts.
 */
export function causeOf({ name, cause, why }: FindingWithFix): unknown {
  if (findingRecords[name].cause === 'varies') return [name, why];
  return [name, cause[0] === 'volumes' ? 'volumes' : cause];
}

/**
 * Describes the errors of one cause. An error that has a fix represents the group, because advice may not suit all.
 */
export function errorEntry(group: Group<FindingWithFix>, context: Context): Entry {
  const first = group.find(({ fix }) => fix !== undefined) ?? group[0];
  const findings = [first, ...group.filter((each) => each !== first)] as const;
  const cause = causeRows(findings, context);
  const hint = fixHint(first, context);
  return {
    only: 'short',
    tag: { text: nameOf(first, context), tone: 'bad' },
    title: titleOf(first, context),
    rows: [...cause, ...fixRows(findings, context)],
    shorter: [
      [...cause, ...hint],
      [...sameRows(findings, context), ...(hint.length > 0 ? hint : row(context.t.label('why'), first.why))],
    ],
  };
}

export function questionEntry(question: Question<FindingWithFix>, index: number, context: Context): Entry {
  const { t } = context;
  const heading = {
    tag: { text: t.questionNumber(index + 1), tone: 'partial' },
    title: question.text,
    isQuestion: true,
  } as const;
  const [findings, ...others] = groupsOf(question.findings, causeOf);
  if (findings === undefined) {
    const affected = [...new Set(question.affected.flatMap(servicesIn))];
    return { ...heading, rows: row(t.label('affects'), affected.length > 0 && t.list(affected, maxListed)) };
  }
  const [first] = findings;
  const labelOf = ({ guesses }: FindingWithFix): string =>
    question.topic === 'machines' && context.result.alsoOnOneMachine
      ? t.ifSize(guesses.some(({ message }) => message.id === 'oneMachine'))
      : t.label('if so');
  const warning = row(labelOf(first), t.about(nameOf(first, context), titleOf(first, context)));
  const end = groupsOf(others.flat(), labelOf)
    .toSorted(([a], [b]) => Number(labelOf(b) === labelOf(first)) - Number(labelOf(a) === labelOf(first)))
    .flatMap((alike) =>
      row(
        labelOf(alike[0]) === labelOf(first) ? t.label('also') : labelOf(alike[0]),
        namesText(alike, context),
      ),
    );
  const cause = [...warning, ...causeRows(findings, context)];
  return {
    ...heading,
    rows: [
      ...warning,
      ...onlyAt('short', [...causeRows(findings, context), ...fixRows(findings, context)]),
      ...end,
    ],
    shorter: [
      [...cause, ...fixHint(first, context), ...end],
      [...warning, ...sameRows(findings, context), ...end],
    ],
  };
}

/** Two entries with only the fix, in full and as a hint, for findings that were printed before the search for fixes. */
export function fixEntries(group: Group<FindingWithFix>, context: Context): readonly Entry[] {
  const [first] = group;
  const heading = { tag: { text: nameOf(first, context), tone: 'partial' }, title: first.breaks } as const;
  return [fixRows(group, context), fixHint(first, context)].map((rows) => ({ ...heading, rows }));
}

/** Such as `error 2`, with the number that `--show` takes. */
function nameOf(finding: FindingWithFix, { result, t }: Context): string {
  return t.findingNumber(finding.severity, result.findings.indexOf(finding) + 1);
}

function titleOf(finding: FindingWithFix, { file, t }: Context): string {
  const title = `${finding.breaks} (${finding.name})`;
  return finding.line === undefined ? title : t.about(placeText({ file, ...finding }), title);
}

/** Names the first finding of each kind, and counts the others. */
export function namesText(all: readonly FindingWithFix[], { t }: Context): string {
  const kinds = groupsOf(all, ({ name }) => name).map((findings) => {
    const [{ breaks, name }] = findings;
    const text = `${breaks} (${name})`;
    return findings.length === 1 ? text : t.commaSeparated([text, t.andMore(findings.length - 1)]);
  });
  return t.semicolonSeparated(atMost(maxListed, kinds, t.andMore));
}

function causeRows(findings: Group<FindingWithFix>, context: Context): readonly Row[] {
  const { t } = context;
  const [{ when, why }] = findings;
  const isNew = occurrences(findings).some(({ wasAcceptedAsWarning }) => wasAcceptedAsWarning);
  return [
    ...sameRows(findings, context),
    ...row(t.label('new'), isNew && t.becameError()),
    ...row(t.label('when'), when),
    ...row(t.label('why'), why),
  ];
}

function sameRows(findings: Group<FindingWithFix>, { t }: Context): readonly Row[] {
  const others = [...new Set(findings.flatMap(servicesIn))].slice(1);
  return row(t.label('same for'), others.length > 0 && t.list(others, 8));
}

/**
 * Shows the fix for all these findings, or for the first if that is too long. A fix is never shown in part.
 */
function fixRows(findings: Group<FindingWithFix>, context: Context): readonly Row[] {
  const { result, t } = context;
  const [first] = findings;
  if (first.fix === undefined) return fixHint(first, context);
  for (const covered of [findings, [first]]) {
    const fixes = [...new Set(covered.flatMap(({ fix }) => fix ?? []))];
    const steps = full.fixSteps(combined(...fixes), result, t, compactLines);
    if (steps.flatMap(({ text, code }) => [text, ...(code?.lines ?? [])]).length > maxFixLines) continue;
    const tradeOffs = [...new Set(fixes.flatMap((fix) => shortTradeOff(fix, t) ?? []))];
    if (tradeOffs.length > 1) continue;
    const left = findings.flatMap((each) =>
      each.fix && fixes.includes(each.fix) ? (each.unfixed ?? []) : servicesIn(each),
    );
    return [
      ...steps.map((step, i) => (i === 0 ? { ...step, label: t.label('fix') } : step)),
      ...row(t.label('tested'), first.holds && t.withFix(first.holds)),
      ...row(t.label('but'), tradeOffs[0]),
      ...row(t.label('not for'), left.length > 0 && t.seeVerbose(t.list([...new Set(left)], 8))),
    ];
  }
  return fixHint(first, context);
}

/** Returns the trade-off of a fix, without the figures of the outages that it makes longer. */
function shortTradeOff({ tradeOffMessages }: StackRemedy, t: Catalogue): string | undefined {
  const parts = tradeOffMessages?.map((part) =>
    part.id === 'longerOutages' ? t.someOutagesLonger() : render(part, t),
  );
  return parts && t.semicolonSeparated(parts);
}

function fixHint({ fix, advice }: FindingWithFix, { t }: Context): readonly Row[] {
  return fix === undefined ? row(t.label('advice'), advice) : row(t.label('fix'), t.fixInVerbose());
}
