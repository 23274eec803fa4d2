// `npm run bench -- [NAME...] [--small | --record]`: runs the named benchmarks, or all, and prints a table.
// A busy machine can miss a budget, so a miss is printed and fails nothing.

import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus } from 'node:os';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { measure } from './benchmark.ts';
import { besideUsualSize } from './growth.ts';
import { besideLastRelease } from './releases.ts';
import { besideBareNode } from './start.ts';
import { tableHead, tableRow } from './table.ts';

const page = 'docs/dev/performance.md';
const all = [...besideLastRelease, ...besideBareNode, ...besideUsualSize];

const flag = { type: 'boolean', default: false } as const;
const { values: flags, positionals: names } = parseArgs({
  options: { record: flag, small: flag },
  allowPositionals: true,
});

/** `growth` selects `growth/bash`, `growth/page` and so on. */
const selects = (word: string, name: string): boolean => `${name}/`.startsWith(`${word}/`);

if (!names.every((word) => all.some(({ name }) => selects(word, name))))
  throw new Error(`choose from ${all.map(({ name }) => name).join(', ')}`);
if (flags.record && (flags.small || names.length > 0))
  throw new Error('--record writes the whole table, so it takes no other argument');

let table = tableHead;
if (!flags.small) process.stdout.write(table);
for (const benchmark of all) {
  if (names.length > 0 && !names.some((word) => selects(word, benchmark.name))) continue;
  const row = tableRow(await measure(benchmark));
  process.stdout.write(flags.small ? `${benchmark.name} runs\n` : row);
  table += row;
}

if (flags.record) {
  const machine = `${availableParallelism()} cores (${cpus()[0]?.model.trim()}), with Node.js ${process.versions.node}`;
  const section = `## Figures\n\nMeasured on ${machine}.\n\n${table}\n`;
  writeFileSync(
    page,
    readFileSync(page, 'utf8').replace(/^## Figures\n.*?(?=^## )/ms, () => section),
  );
}
