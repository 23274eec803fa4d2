// The table of addresses in a brief.

import { groupsOf } from '../../lab/base/groups.ts';
import { isWebAddress } from '../../simulation/model/networking/web-address.ts';
import { type Catalogue, english } from '../project/catalogue/english.ts';
import { type AddressAnswer, addressRows } from '../project/routes/answers.ts';
import type { Table } from './brief.ts';

const maxAddresses = 10;

/**
 * Of many addresses, it keeps the sites before the plain ports, and of each those that go down or lose data.
 * Aliases come last: the further addresses of a service, if they have the same results.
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
  const sites = groupsOf(answers.toSorted(byImportance), siteOf);
  const aliases = sites.flatMap((alike) => alike.slice(1));
  const shown = [...sites.map(([first]) => first), ...aliases].slice(0, maxAddresses - 1);
  return [...addressRows(shown, faults, catalogue), [more(answers.length - shown.length)]];
}

/** The sites that a web server answers itself differ only in their hosts. */
function siteOf({ address, entry, service, faults, dataLost }: AddressAnswer): unknown {
  return [entry, service === entry ? address.replace('//www.', '//') : service, faults.state, dataLost];
}

function byImportance(a: AddressAnswer, b: AddressAnswer): number {
  return Number(isWebAddress(b.address)) - Number(isWebAddress(a.address)) || severityOf(b) - severityOf(a);
}

/** A finding names each loss of data, but only the table names a single point of failure. */
function severityOf({ faults, dataLost = [] }: AddressAnswer): number {
  const order = ['up', 'not tested', 'unknown', 'loses data', 'down', 'broken'];
  return Math.max(order.indexOf(faults.state), dataLost.length > 0 ? order.indexOf('loses data') : 0);
}
