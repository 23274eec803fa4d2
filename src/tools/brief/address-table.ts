// The table of addresses in a brief.

import { type Catalogue, english } from '../project/catalogue/english.ts';
import { type AddressAnswer, addressRows } from '../project/routes/answers.ts';
import type { Table } from './brief.ts';

const maxAddresses = 6;

/**
 * Of many addresses, it keeps those that lose data or go down.
 * @param faults the heading of that column
 */
export function addressTable(
  answers: readonly AddressAnswer[],
  faults: string,
  catalogue: Catalogue = english,
  more: (count: number) => string = (count) => `and ${count} more`,
): Table {
  if (answers.length === 0) return [];
  if (answers.length <= maxAddresses) return addressRows(answers, faults, catalogue);
  const shown = answers.toSorted((a, b) => severityOf(b) - severityOf(a)).slice(0, maxAddresses - 1);
  return [...addressRows(shown, faults, catalogue), [more(answers.length - shown.length)]];
}

function severityOf({ faults, dataLost = [] }: AddressAnswer): number {
  const states = ['up', 'not tested', 'unknown', 'down', 'broken'];
  return dataLost.length > 0 ? states.length : states.indexOf(faults.state);
}
