// What the runs of a sweep have shown about each property, as parts of a report.

import type { PropertyEvidence } from '../sweep/evidence.ts';
import { marginOf, observedText, rounded } from '../sweep/evidence-text.ts';
import { atMost, listRows, type Row, type Section } from './report.ts';

const maxHeld = 3;

/** Lists the properties that held, starting with the property that came closest to its limit. */
export function heldRows(properties: readonly PropertyEvidence[]): readonly Row[] {
  const margin = (each: PropertyEvidence): number => marginOf(each) ?? Number.MAX_SAFE_INTEGER;
  const held = properties.filter(({ verdict }) => verdict === 'held').sort((a, b) => margin(a) - margin(b));
  return listRows('held', atMost(maxHeld, held.map(heldText)));
}

function heldText({ property, recovery }: PropertyEvidence): string {
  return recovery === undefined ? property : `${property} (slowest recovery ${rounded(recovery.longest)})`;
}

/** Lists all properties, the violated ones first. @param namedBy what identifies a run: `seed` or `run` */
export function propertySection(properties: readonly PropertyEvidence[], namedBy: string): Section {
  const items = properties
    .toSorted((a, b) => Math.sign(b.failed) - Math.sign(a.failed))
    .map((each) => ({ ...each, observed: observedText(each, 'run', namedBy) }));
  return { heading: 'Properties', kind: 'verdicts', items };
}
