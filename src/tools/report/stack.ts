// The HTML report of a stack check.

import { oneMachineLost } from '../project/routes/answers.ts';
import type { FindingWithFix, ResultWithFixes } from '../stack-check/fixes/fixed-result.ts';
import { stackBrief } from '../stack-check/report/brief.ts';
import { headline, resultTable, sections, shownCells } from '../stack-check/report/content.ts';
import { acceptRow, findingRows } from '../stack-check/report/finding-rows.ts';
import type { TextOptions } from '../stack-check/report/text.ts';
import { type Cell, verdictOf } from '../stack-check/result.ts';
import { briefHtml, labelled, rowContent } from './brief-html.ts';
import { type Content, type Html, html } from './html.ts';
import { command, listSection, note, page, plate, rows, scrolling, section, signs, tones } from './page.ts';
import type { PlaygroundLink } from './playground-link.ts';
import { sectionHtml } from './sections.ts';
import { watchRow } from './watch.ts';

interface Source extends Pick<TextOptions, 'file' | 'args'> {
  /** One for each finding. */
  readonly links?: readonly PlaygroundLink[];
}

export function stackHtml(result: ResultWithFixes, source: Source): string {
  const [verdict, summary] = headline(result);
  const findings = result.findings.map((finding, i) => findingPlate(finding, i + 1, result, source));
  const accept = acceptRow(result);
  return page(
    {
      title: `swarmlab check ${source.args}`,
      verdict: verdictOf(result),
      headline: verdict,
      facts: [summary],
    },
    [
      sectionHtml({
        heading: 'Addresses',
        kind: 'addresses',
        faults: oneMachineLost,
        items: result.addresses,
        downServices: result.cells
          .filter(({ waitsForMachine }) => waitsForMachine)
          .map(({ service }) => service),
      }),
      briefHtml(stackBrief(result, source.file)),
      section('Results', plate(resultGrid(result))),
      findings.length > 0 && section('Findings', [findings, accept && plate(rowContent(accept))]),
      sections(result).map(({ title, lines }) => listSection(title, lines)),
    ],
  );
}

function resultGrid(result: ResultWithFixes): Content {
  const { headings, rows: texts, legend } = resultTable(result);
  const cells = shownCells(result);
  const services = [...new Set(cells.map(({ service }) => service))];
  const body = texts.map(([name, ...row], i) => {
    const own = cells.filter(({ service }) => service === services[i]);
    return html`<tr><th scope="row">${name}</th>${own.map((cell, column) => gridCell(cell, row[column]))}</tr>`;
  });
  const head = headings.map((lines) => html`<th scope="col">${lines.join(' ').trim()}</th>`);
  return [
    scrolling(
      'The result of each service in each kind of trial',
      html`<table class="grid wide"><thead><tr><td></td>${head}</tr></thead><tbody>${body}</tbody></table>`,
    ),
    legend !== '' && note(legend),
  ];
}

function gridCell(
  { verdict, severity, staysSilent, waitsForMachine, update }: Cell,
  text: string | undefined,
): Html {
  if (verdict === 'not applicable') return html`<td>${text}</td>`;
  if (verdict === 'not tested') return html`<td class="unknown">${text}</td>`;
  // No finding, because the file asks for it, but the service is not well either.
  if (verdict === 'held' && (staysSilent || waitsForMachine || update === 'paused'))
    return html`<td class="partial">! ${text}</td>`;
  const tone = tones[verdict];
  return html`<td class="${tone === 'bad' && severity !== 'error' ? 'partial' : tone}">${signs[tone]} ${text}</td>`;
}

function findingPlate(
  finding: FindingWithFix,
  number: number,
  result: ResultWithFixes,
  { file, args, links }: Source,
): Html {
  const { breaks, name, severity } = finding;
  return plate(
    html`<h3>${number}. <span class="badge ${severity === 'error' ? 'bad' : 'partial'}">${signs.bad} ${severity}</span> ${breaks} <code>(${name})</code></h3>`,
    rows([
      ...labelled(findingRows(finding, result, file)),
      ['replay', command(`swarmlab check ${args} --show ${number}`)],
      ['watch', watchRow(`swarmlab check ${args} --play ${number}`, links?.[number - 1])[1]],
    ]),
  );
}
