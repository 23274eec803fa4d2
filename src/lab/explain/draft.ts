// An explanation before it is rendered in a language: the same structure, with messages instead of strings.

import { equalData } from '../../simulation/model/equal.ts';
import { distinctBy } from '../base/groups.ts';
import type { Catalogue } from './catalogue/english.ts';
import { type Message, msg, render, type Text } from './catalogue/message.ts';
import type { Explanation, ExplanationLink, NodeRow, Remedy, Rule, Suggestion } from './explanation.ts';
import { pastedLine } from './explanation.ts';

export type ChainLink = ExplanationLink<Message>;
export type NodeFindings = NodeRow<Text>;
export type NodeRemedy = Remedy<Text>;
export type CitedRule = Rule<Message>;
/** `note` is a sentence that must be read with the command. It becomes the next suggestion. */
export type PrintedStep = Suggestion<Message> & { readonly note?: Message };

export interface Draft extends Omit<Explanation<Message>, 'nodes' | 'youCan' | 'suggestions'> {
  readonly nodes?: readonly NodeFindings[];
  /** Set if nothing is wrong with the subject. */
  readonly isWell?: true;
  /**
   * Set if the subject is not failing, but was down, or has a setting that may not do what the user meant.
   */
  readonly isNoteworthy?: true;
  /** Fixes that worked when they were tried on a copy of the world. */
  readonly youCan?: readonly PrintedStep[];
}

/** Adds sentences below the summary line, without duplicates. */
export function withDetails(draft: Draft, sentences: readonly Message[]): Draft {
  const details = distinctBy([...(draft.details ?? []), ...sentences], (each) => [each]);
  return details.length === 0 ? draft : { ...draft, details };
}

/** A rule that was taken from Docker's source code. */
export function sourceRule(reference: string, text: Message): CitedRule {
  return { text, tag: 'src', reference };
}

/** A rule that is in Docker's documentation. */
export function docsRule(reference: string, text: Message): CitedRule {
  return { text, tag: 'docs', reference };
}

/** Renders a draft in the language of `catalogue`. */
export function localize(draft: Draft, catalogue: Catalogue): Explanation {
  const { subject, line, chain, faults, since, nodes, decidedBy, rule, next, ifOnly } = draft;
  const youCan = draft.youCan?.flatMap(({ note, ...fix }): PrintedStep[] =>
    note ? [fix, { text: note }] : [fix],
  );
  const text = (value: Text) => render(value, catalogue);
  const link = (step: ChainLink) => ({
    ...step,
    actor: catalogue.actor(step.actor),
    sentence: text(step.sentence),
  });
  return {
    subject,
    line: text(line),
    ...(draft.details && { details: draft.details.map(text) }),
    chain: chain.map(link),
    ...(draft.outage && { outage: draft.outage }),
    ...(draft.requestOutage && { requestOutage: draft.requestOutage }),
    ...(draft.data && { data: text(draft.data) }),
    ...(faults && { faults: faults.map(link) }),
    ...(since && { since: { at: since.at, what: text(since.what) } }),
    ...(draft.picture && { picture: text(draft.picture) }),
    ...(nodes && { nodes: localizeRows(nodes, catalogue) }),
    ...(decidedBy && { decidedBy }),
    ...(rule && { rule: { ...rule, text: text(rule.text) } }),
    ...(next && { next: text(next) }),
    ...(ifOnly && { ifOnly: text(ifOnly) }),
    ...(draft.others && { others: draft.others }),
    ...(youCan && {
      youCan: text(msg('sentences', youCan.map(sentenceOf))),
      suggestions: youCan.map((fix) => ({ ...fix, text: text(fix.text) })),
    }),
  };
}

function localizeRows(rows: readonly NodeFindings[], catalogue: Catalogue): readonly NodeRow[] {
  // Users' programs compare `rejected`, so it keeps a fixed wording. `reasons` has the wording for people.
  const fixedWording = { ...catalogue, tooLittleFree: catalogue.unreserved };
  return rows.map((row) => localizeRow(row, catalogue, fixedWording));
}

function localizeRow(
  { ifOnly, ...row }: NodeFindings,
  catalogue: Catalogue,
  fixedWording: Catalogue,
): NodeRow {
  const text = (value: Text) => render(value, catalogue);
  const reasons = row.rejected.map(text);
  const rejected = row.rejected.map((reason) => render(reason, fixedWording));
  return {
    ...row,
    checks: row.checks.map((check) => ({ ...check, finding: text(check.finding) })),
    rejected,
    ...(!equalData(reasons, rejected) && { reasons }),
    ...(ifOnly && { ifOnly: { ...ifOnly, changes: ifOnly.changes.map(text) } }),
  };
}

function sentenceOf(fix: PrintedStep): Message {
  const line = pastedLine(fix);
  return line === undefined ? fix.text : msg('suggestion', fix.text, line);
}
