// Builds the table of addresses of a report.

import { groupsOf } from '../../lab/base/groups.ts';
import { isWebAddress } from '../../simulation/model/networking/web-address.ts';
import { type Catalogue, english } from '../project/catalogue/english.ts';
import { type AddressAnswer, addressRows, tableNotes } from '../project/routes/answers.ts';
import type { AddressTable, Table } from './report.ts';

/** The short level shows at most this many rows. */
export const maxAddresses = 10;

/**
 * @param faults the heading of the column with the results under faults
 * @param more words the number of addresses that the short level omits
 * @returns undefined if there are no addresses
 */
export function addressTable(
  { answers, downServices }: Pick<AddressTable, 'answers' | 'downServices'>,
  faults: string,
  catalogue: Catalogue = english,
  more: (count: number) => string = (count) => `and ${count} more`,
  maxRows = maxAddresses,
): AddressTable | undefined {
  if (answers.length === 0) return undefined;
  const full = addressRows(answers, faults, catalogue);
  const shown = answers.length > maxRows ? byPriority(answers).slice(0, maxRows - 1) : undefined;
  const short: Table = shown
    ? [...addressRows(shown, faults, catalogue), [more(answers.length - shown.length)]]
    : full;
  return { short, full, notes: tableNotes(answers, catalogue), answers, downServices };
}

/**
 * Puts the addresses that go down or lose data first, and among equals web addresses before plain ports.
 * Aliases come last. An alias is a further address of a service that has the same results.
 */
function byPriority(answers: readonly AddressAnswer[]): readonly AddressAnswer[] {
  const sites = groupsOf(answers.toSorted(byImportance), siteOf);
  return [...sites.map(([first]) => first), ...sites.flatMap((aliases) => aliases.slice(1))];
}

/** Equal for aliases. If the proxy serves a site itself, the host name identifies the site. */
function siteOf({ address, entry, service, faults, dataLost }: AddressAnswer): unknown {
  return [entry, service === entry ? address.replace('//www.', '//') : service, faults.state, dataLost];
}

function byImportance(a: AddressAnswer, b: AddressAnswer): number {
  return (
    severityOf(b) - severityOf(a) ||
    Number(isWebAddress(b.address)) - Number(isWebAddress(a.address)) ||
    a.address.split('/').length - b.address.split('/').length
  );
}

/**
 * An outage ranks above a loss of data, because lost data also has a finding, and an outage may have none.
 */
function severityOf({ faults, dataLost = [] }: AddressAnswer): number {
  const order = ['up', 'not tested', 'unknown', 'loses data', 'down', 'broken'];
  return Math.max(order.indexOf(faults.state), dataLost.length > 0 ? order.indexOf('loses data') : 0);
}
