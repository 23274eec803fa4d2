// Renders an explanation as text for a terminal.

import { millisecond } from '../../simulation/model/duration.ts';
import { groupsOf } from '../base/groups.ts';
import { formatTime, timeText } from '../base/time.ts';
import type { OutagePhases } from '../observe/outages/phases.ts';
import { type Catalogue, english } from './catalogue/english.ts';
import type { Explanation, ExplanationLink, NodeRow } from './explanation.ts';
import { pastedLine, type Suggestion } from './explanation.ts';
import { phaseLines, secondsText } from './phase-text.ts';

/** Renders the summary line, the chain, the picture or node table if there is one, and the closing notes. */
export function explanationText(explanation: Explanation): string {
  return localizedText(explanation, english);
}

/** Like `explanationText`, with the labels of `catalogue`. */
export function localizedText(explanation: Explanation, catalogue: Catalogue): string {
  const { line, chain, outage, requestOutage, faults, since, nodes, rule, next, ifOnly, youCan, others } =
    explanation;
  const note = (label: (text: string) => string, text: string | undefined) =>
    text === undefined ? [] : [label(text)];
  return [
    line,
    ...(explanation.details ?? []),
    ...note((text) => text, explanation.waits),
    ...chain.map((link) => `  ${linkText(link, since, catalogue)}`),
    ...(outage === undefined ? [] : outageText(outage, catalogue)),
    ...(requestOutage
      ? [
          catalogue.requestOutageLine(
            timeText(Math.round(requestOutage.seconds * 1000) * millisecond),
            requestOutage.requests,
          ),
        ]
      : []),
    ...note((rows) => `\n${rows}\n`, explanation.picture),
    ...(nodes === undefined ? [] : [...tableText(nodes, catalogue), ...remediesText(nodes, catalogue)]),
    ...(faults === undefined ? [] : faultsText(faults, catalogue)),
    ...note(catalogue.dataLine, explanation.data),
    ...note(catalogue.ruleLine, rule && `${rule.text} [${rule.tag} ${rule.reference}]`),
    ...note(catalogue.moreLine, rule?.page),
    ...note(catalogue.nextLine, next),
    ...note(catalogue.ifLine, ifOnly),
    ...note(
      catalogue.youCanLine,
      explanation.suggestions?.map((each) => suggestionText(each, catalogue)).join('\n') ?? youCan,
    ),
    ...note(catalogue.othersLine, others && catalogue.list(others, 8)),
  ].join('\n');
}

/** Puts a suggestion's command on a separate line, so that it can be pasted. */
function suggestionText(suggestion: Suggestion, catalogue: Catalogue): string {
  const line = pastedLine(suggestion);
  return line === undefined ? suggestion.text : `${catalogue.sentence(suggestion.text)}\n  ${line}`;
}

function outageText({ seconds, isOver, phases }: OutagePhases, catalogue: Catalogue): readonly string[] {
  const heading = catalogue.outageLine(secondsText(seconds), isOver);
  const lines = phaseLines({ seconds, phases }, catalogue).map((line) => `  ${line}`);
  return [lines.length > 0 ? heading : heading.replace(/:$/, '.').replace(/：$/, '。'), ...lines];
}

const maxFaults = 10;

function faultsText(faults: readonly ExplanationLink[], catalogue: Catalogue): readonly string[] {
  const lines = faults.slice(0, maxFaults).map((link) => linkText(link, undefined, catalogue));
  if (faults.length > maxFaults) lines.push(catalogue.more(faults.length - maxFaults));
  return [catalogue.faultsLine(), ...lines.map((line) => `  ${line}`)];
}

function linkText(
  { at, sentence, root, facts: { location } }: ExplanationLink,
  since: Explanation['since'],
  catalogue: Catalogue,
): string {
  const after =
    since !== undefined && at > since.at
      ? catalogue.relativeTime(catalogue.duration(at - since.at, 1), since.what)
      : '';
  const place = location === undefined ? '' : ` (${location})`;
  return `${formatTime(at)}${after}  ${sentence}${place}${root === undefined ? '' : ` [${catalogue.root(root)}]`}`;
}

/** The node table, with a column for each filter that applies. */
function tableText(nodes: readonly NodeRow[], catalogue: Catalogue): string[] {
  const rankNames = [catalogue.failuresColumn(), catalogue.serviceColumn(), catalogue.totalColumn()];
  const width = Math.max(4, ...nodes.map(({ node }) => node.length));
  const activeFilters = (nodes[0]?.checks ?? [])
    .map(({ filter }) => filter)
    .filter((filter) =>
      nodes.some(({ checks }) => checks.some((each) => each.filter === filter && each.verdict !== 'off')),
    );
  const line = (node: string, filters: readonly string[], ranks: readonly string[], verdict: string) =>
    [
      `  ${node}${padding(node, width)}`,
      ...filters.map((mark, i) => mark.padEnd(activeFilters[i]?.length ?? 0)),
      ...ranks.map((rank, i) => padding(rank, columnsOf(rankNames[i] ?? '')) + rank),
      verdict,
    ].join('  ');
  return [
    line(catalogue.nodeColumn(), activeFilters, rankNames, catalogue.verdictColumn()),
    ...nodes.map(({ node, checks, rejected, reasons = rejected, failures, serviceTasks, allTasks, chosen }) =>
      line(
        node,
        activeFilters.map((filter) => marks[checks.find((each) => each.filter === filter)?.verdict ?? 'off']),
        [failures, serviceTasks, allTasks].map(String),
        rejected.length > 0
          ? catalogue.verdictRejected(catalogue.list(reasons, 7))
          : chosen
            ? catalogue.verdictChosen()
            : catalogue.verdictQualifies(),
      ),
    ),
  ];
}

const marks = { passes: '✓', rejects: '✗', off: '-' } as const;

/** The width of a string in a terminal, where a Chinese character takes two columns. */
function columnsOf(text: string): number {
  return text.replace(/\p{Script=Han}/gu, '  ').length;
}

function padding(text: string, width: number): string {
  return ' '.repeat(Math.max(0, width - columnsOf(text)));
}

/** The remedies. Nodes with the same remedy share a line. */
function remediesText(nodes: readonly NodeRow[], catalogue: Catalogue): string[] {
  const remedies = nodes.flatMap(({ node, ifOnly }) =>
    ifOnly
      ? { node, isFirst: ifOnly.outcome === 'comes first', changes: catalogue.changes(ifOnly.changes) }
      : [],
  );
  return groupsOf(remedies, ({ isFirst, changes }) => [isFirst, changes]).map((group) => {
    const [{ isFirst, changes }] = group;
    const names = group.map(({ node }) => node);
    return `  ${catalogue.remedyRow(catalogue.list(names, 4), isFirst, changes)}`;
  });
}
