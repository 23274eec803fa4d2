// The measurements of `swarmlab run --html`.

import type { MeasurementSummary } from '../../sweep/measurements.ts';
import { didNotEnd, lengthsOf, measurementLines } from '../measurements.ts';
import type { Report } from '../report.ts';
import { histogram } from './histogram.ts';
import { type Html, html } from './html.ts';
import { listSection, note, page, plate, section } from './page.ts';

export function measurementHtml(summary: MeasurementSummary): Html {
  const [headline, ...details] = measurementLines(summary);
  const { times, open } = lengthsOf(summary);
  const chart =
    summary.seeds.length > 1 && summary.share > 0 && histogram({ times, limit: 0 }, open, didNotEnd);
  return html`<h3>${headline}</h3>${chart}${details.map(note)}`;
}

/** The page of many seeds. @param measurements those of each scenario */
export function measurementsPage(
  header: Pick<Report, 'verdict' | 'headline'> & { readonly title: string },
  measurements: readonly {
    readonly title: string | undefined;
    readonly summaries: readonly MeasurementSummary[];
  }[],
  remarks: readonly string[],
): string {
  return page(header, [
    measurements.map(({ title = 'Outages', summaries }) =>
      section(
        title,
        note('Each seed counts with its longest outage.'),
        html`<div class="columns">${summaries.map((each) => plate(measurementHtml(each)))}</div>`,
      ),
    ),
    listSection('Caveats', remarks),
  ]);
}
