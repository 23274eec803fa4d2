// What derives from the records of the kinds of fault, and the lists that cannot.

import { readFileSync } from 'node:fs';
import { Command } from 'commander';
import { expect, expectTypeOf, test } from 'vitest';
import { addFaultOptions } from '../../../src/apps/cli/options.ts';
import { listOf } from '../../../src/lab/base/wording.ts';
import { lasts } from '../../../src/simulation/faults/inject.ts';
import {
  defaultFaultKinds,
  faultKindRecords,
  faultKinds,
  usualName,
} from '../../../src/simulation/faults/kinds.ts';
import { neededFor } from '../../../src/tools/export/fault-functions.ts';
import { type ToleranceFault, toleranceFaults } from '../../../src/tools/tolerance/result.ts';

const exportable = faultKinds.filter((kind) => faultKindRecords[kind].exportFunctions !== undefined);

test('a tolerance search takes every kind but three', () => {
  const refused = faultKinds.map(usualName).filter((name) => !toleranceFaults.some((each) => each === name));
  expect(refused).toEqual(['kill', 'registry', 'torn-write']);
  expectTypeOf<Extract<ToleranceFault, 'cut' | 'isolate' | 'kill' | 'reboot'>>().toEqualTypeOf<
    'isolate' | 'reboot'
  >();
});

test('an exported script can repair every fault that lasts', () => {
  const unrepaired = exportable.filter((kind) => faultKindRecords[kind].exportFunctions?.[1] === undefined);
  expect(unrepaired.filter(lasts)).toEqual([]);
});

// The command line is read without loading the simulation, so its help has a copy.
test('the help of --fault-kinds names the default kinds', () => {
  const option = addFaultOptions(new Command()).options.find(({ long }) => long === '--fault-kinds');
  expect(option?.description).toContain(
    `(default: ${listOf(defaultFaultKinds.map(usualName), faultKinds.length)})`,
  );
});

test.each([
  ['docs/reference/campaigns.md', faultKinds.map(usualName)],
  ['docs/reference/exports.md', neededFor(exportable)],
])('%s lists every kind', (page, names) => {
  const text = readFileSync(page, 'utf8');
  expect(names.filter((name) => !new RegExp(`\`${name}[\` ]`).test(text))).toEqual([]);
});
