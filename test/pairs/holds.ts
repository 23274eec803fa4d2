// Runs one property test with the built package: holds.ts FILE OPTIONS, with the options as JSON.

import process from 'node:process';

const { holds, plans }: typeof import('../../src/testing.ts') = await import(
  new URL('../../dist/testing.js', import.meta.url).href
);
const [file = '', json = ''] = process.argv.slice(2);
const { properties, faults, seed, numRuns } = JSON.parse(json);
try {
  await holds(...properties).assert(plans({ file, ...(faults && { faults }) }), { seed, numRuns });
} catch (error) {
  if (!(error instanceof Error)) throw error;
  process.stdout.write(`${error.message}\n${error.cause instanceof Error ? error.cause.message : ''}\n`);
  process.exitCode = 1;
}
