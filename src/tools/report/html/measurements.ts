// Renders the measurements and records of `swarmlab run --html`.

import type { MeasurementSummary } from '../../sweep/measurements.ts';
import type { RunFigures } from '../figures.ts';
import { didNotEnd, lengthsOf, measurementLines } from '../measurements.ts';
import { recordLine } from '../records.ts';
import { histogram } from './histogram.ts';
import { type Content, type Html, html } from './html.ts';
import { list, note, plate, section } from './page.ts';

/** Each measurement, and then the records. */
export function figuresHtml({ measurements, records, seeds }: RunFigures): readonly Html[] {
  const lines = records.map((each) => recordLine(each, seeds));
  return [
    ...measurements.map(measurementHtml),
    ...(lines.length > 0 ? [html`<h3>Recorded</h3>${list(lines)}`] : []),
  ];
}

function measurementHtml(summary: MeasurementSummary): Html {
  const [headline, ...details] = measurementLines(summary);
  const { times, open } = lengthsOf(summary);
  const chart =
    summary.seeds.length > 1 && summary.share > 0 && histogram({ times, limit: 0 }, open, didNotEnd);
  return html`<h3>${headline}</h3>${chart}${details.map(note)}`;
}

/** The figures of many seeds. It is left out if nothing was measured or recorded. */
export function measurementSection(figures: RunFigures): Content {
  const parts = figuresHtml(figures);
  return (
    parts.length > 0 &&
    section(
      figures.scenario ?? 'Outages',
      note('In the charts and percentiles, each seed counts with its longest outage.'),
      html`<div class="columns">${parts.map((part) => plate(part))}</div>`,
    )
  );
}
