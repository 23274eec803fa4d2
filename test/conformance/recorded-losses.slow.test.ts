// The default load balancer hides no loss that a client of real engines has had.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { propertyFailureText } from '../../src/lab/properties/failure.ts';
import { runTest } from '../../src/tools/run/test.ts';
import { filesBeside, workloadOf } from '../../src/tools/run/workload-file.ts';
import { inBothTiers, tierItems } from '../support/tiers.ts';
import { losesRequests, phasesOf } from './real-swarm/request-losses.ts';
import { recordingsOf } from './real-swarm/run.ts';

const losses = [
  ['requests', 'faults'],
  ['mesh', 'mesh'],
  ['mesh', 'mesh-under-faults'],
].flatMap(([folder, name = '']) => {
  const path = join(import.meta.dirname, `real-swarm/${folder}/${name}.sh`);
  return recordingsOf({ name, path })
    .flatMap((recording) => phasesOf(recording).map((phase, i) => ({ ...phase, name, path, number: i + 1 })))
    .filter(losesRequests);
});

test.each(tierItems(losses, { inGate: ({ number }) => number <= 3 }))(
  '$name, phase $number: $title',
  inBothTiers,
  async ({ path, number, title, seconds, onlyTimesOut }) => {
    // Gossip takes over 4 s to drop a replica (R-N3). The other lengths depend on the speed of the recorded machine.
    const limit = onlyTimesOut ? 4 : 2;
    expect(limit).toBeLessThan(seconds);
    // The script runs without its client, and this phase has a property instead.
    const during = `during() {
      ((++phase != ${number})) || lab property 'web responds within ${limit}s'
      sleep $2 & sleep 3; shift 2; "$@" >/dev/null; wait
      ((phase != ${number})) || exit 0
    }`;
    const text = readFileSync(path, 'utf8').replace(/^during\(\).*/m, () => during);
    // Only some rollbacks lose requests (known-differences.ts).
    const seed = title.endsWith('with a rollback') ? '3' : '2';
    const { session } = await runTest(
      { workload: workloadOf({ kind: 'script', file: path, text }, filesBeside(path)), seed },
      {},
    );
    expect(session.properties.failures.map(propertyFailureText)).toEqual([
      expect.stringContaining(`"web responds within ${limit}s" is violated`),
    ]);
  },
);
