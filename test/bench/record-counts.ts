// `npm run counts`: writes the runs and events of the small searches to the file that their test compares with.

import { writeFileSync } from 'node:fs';
import type { BenchRow } from './budget.ts';
import { countsFile, rowsOf, searches, workOf } from './counts.ts';

const rows: BenchRow[] = [];
for (const [name, search] of Object.entries(searches)) rows.push(...rowsOf(name, await workOf(search)));
const counts = Object.fromEntries(rows.map(({ name, value }) => [name, value]));
writeFileSync(countsFile, `${JSON.stringify(counts, undefined, 2)}\n`);
