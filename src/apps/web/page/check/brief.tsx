// What the command prints first, above the grid: the addresses, the causes and the questions.

import type { JSX } from 'preact';
import type { Brief, Table } from '../../../../tools/brief/brief.ts';
import { Rows } from './findings.tsx';

/** The findings beside it have the fixes, so each entry is in its shortest form. */
export function CheckBrief({ brief }: { readonly brief: Brief }): JSX.Element | null {
  const { table = [], entries } = brief;
  if (table.length + entries.length === 0) return null;
  return (
    <div class="check-brief stack tight">
      {table.length > 0 && <Addresses table={table} />}
      {entries.map(({ tag, title, rows, shorter }) => (
        <div key={tag?.text}>
          <p>
            <b class={tag?.tone === 'bad' ? 'alarm' : ''}>{tag?.text}</b> {title}
          </p>
          <Rows rows={shorter?.at(-1) ?? rows} />
        </div>
      ))}
    </div>
  );
}

function Addresses({ table: [headings = [], ...rows] }: { readonly table: Table }): JSX.Element {
  return (
    <table>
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
              <td key={headings[i]}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
