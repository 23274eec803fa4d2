// Two strategies against each other: where a search says "tolerates any 1 machine", no campaign of single crashes
// finds a violation, unless the search has said that the property is near its limit.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { scheduleText } from '../../../src/lab/session/faults/schedule.ts';
import { runUnderFaults } from '../../../src/tools/search/random/run.ts';
import { tolerance } from '../../support/brief-library.ts';
import { caseCount, firstSeed, inFullRun, rotated } from '../../support/tiers.ts';
import { script } from '../campaign/harness.ts';
import { temporaryFolder } from './files.ts';

const { write } = temporaryFolder();

const service = fc.record({
  replicas: fc.integer({ min: 1, max: 3 }),
  spare: fc.integer({ min: 0, max: 1 }),
  placement: fc.constantFrom(
    '',
    '--constraint node.role==worker',
    '--constraint node.labels.disk==ssd',
    '--placement-pref spread=node.labels.zone',
    '--replicas-max-per-node 1',
  ),
  memory: fc.constantFrom(
    '',
    '--reserve-memory 1g',
    '--reserve-memory 3g --limit-memory 4g',
    '--reserve-cpu 2',
  ),
  within: fc.constantFrom('30s', '45s', '1m', '90s', '2m'),
});

const layouts = fc
  .record({
    managers: fc.constantFrom(3, 3, 5),
    workers: fc.integer({ min: 2, max: 4 }),
    ssd: fc.subarray(['manager2', 'worker1', 'worker2'], { minLength: 2 }),
    services: fc.array(service, { minLength: 1, maxLength: 2 }),
  })
  .map(({ managers, workers, ssd, services }) => {
    const zones = ['manager1', 'worker1', 'manager2', 'worker2'].map(
      (name, i) => `${name}:zone=${i < 2 ? 'a' : 'b'}`,
    );
    const labels = [...zones, ...ssd.map((name) => `${name}:disk=ssd`)].map((label) => `--label ${label}`);
    return [
      `lab cluster --managers ${managers} --workers ${workers} ${labels.join(' ')}`,
      ...services.flatMap(({ replicas, spare, placement, memory, within }, i) => [
        `docker service create -d --name app${i} --replicas ${replicas} ${placement} ${memory} nginx`,
        `lab property 'app${i}.running >= ${Math.max(1, replicas - spare)} within ${within}'`,
      ]),
      'sleep 20',
    ];
  });

const all = [...fc.sample(layouts, { seed: firstSeed + 49, numRuns: 30 }).entries()];
/** One service with a wide limit needs no closer look. */
const quick = all
  .filter(([, lines]) => lines.length === 4 && /within (90s|2m)/.test(lines.join()))
  .slice(0, 3);

const oneLastingCrash = { kinds: ['crash'], rounds: 1, concurrent: 1, duration: '3m' } as const;

test('no single crash breaks a layout that tolerates any machine', inFullRun, async () => {
  const contradictions: string[] = [];
  let tolerated = 0;
  for (const [i, lines] of [...quick, ...rotated(all, 3)]) {
    const { tolerates, files } = await tolerance(write('layout.sh', ...lines), { upTo: 1 });
    if (tolerates < 1) continue;
    const near =
      files[0]?.caveats?.filter(({ id }) => id === 'near-limit').map(({ subject }) => subject) ?? [];
    tolerated += 1;
    const subject = { workload: script(lines.join('\n')) };
    for (let seed = 1; seed <= caseCount(25); seed++) {
      const { broken, run } = await runUnderFaults(subject, String(seed), oneLastingCrash);
      const faults = scheduleText(run.session.faults.schedule);
      expect(faults).toMatch(/^crash \w+ at \S+ for 3m$/);
      if (broken !== undefined && !near.includes(broken.property))
        contradictions.push(`layout ${i}, seed ${seed}, ${faults}: ${broken.property}`);
    }
  }
  expect(contradictions).toEqual([]);
  expect(tolerated).toBeGreaterThan(0);
});
