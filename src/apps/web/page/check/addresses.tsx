// Shows what happens to each address (URL) of a project under faults, as `swarmlab check` prints it.

import type { JSX } from 'preact';
import type { Table } from '../../../../tools/report/report.ts';

export function Addresses({
  table: [headings = [], ...rows],
}: {
  readonly table: Table;
}): JSX.Element | null {
  if (rows.length === 0) return null;
  return (
    <table class="check-addresses">
      <thead>
        <tr>
          {headings.map((heading) => (
            <th key={heading} scope="col">
              {heading}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row[0]}>
            {row.map((cell, i) => (
              <td key={headings[i]} data-heading={headings[i]}>
                {cell}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
