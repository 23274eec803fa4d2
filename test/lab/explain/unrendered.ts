// Lists the entries of the English catalogue that are missing from the file RENDERED_ENTRIES, and fails if there is any.

import { readFileSync } from 'node:fs';
import process from 'node:process';
import { english } from '../../../src/lab/explain/catalogue/english.ts';

const rendered = new Set(readFileSync(process.env.RENDERED_ENTRIES ?? '', 'utf8').split('\n'));
const entries = Object.keys(english);
const missing = entries.filter((id) => !rendered.has(id));
process.stdout.write(`The tests render ${entries.length - missing.length} of ${entries.length} entries.\n`);
if (missing.length > 0) {
  process.stdout.write(`Stage each of these in a test that checks it, or delete it: ${missing.join(', ')}\n`);
  process.exitCode = 1;
}
