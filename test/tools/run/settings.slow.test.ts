// A run with settings is the run of the same file edited by hand, for generated services and flags.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkTest } from '../../../src/tools/run/check-test.ts';
import { readingsOf } from '../../../src/tools/run/measuring.ts';
import { scriptWorkload } from '../../../src/tools/run/script-workload.ts';
import { withSet } from '../../../src/tools/run/settings.ts';
import { caseCount, firstSeed, inBothTiers } from '../../support/tiers.ts';

/** Each flag of `docker service create`, with its key in a stack file and some values. `-add` marks a list. */
const flags: Readonly<Record<string, readonly [key: string, ...values: string[]]>> = {
  image: ['image', 'web:1', 'web:3', 'nginx'],
  replicas: ['deploy.replicas', '1', '2', '4'],
  'replicas-max-per-node': ['deploy.placement.max_replicas_per_node', '1', '2'],
  'constraint-add': ['deploy.placement.constraints', 'node.role==worker', 'node.hostname==worker1'],
  'reserve-memory': ['deploy.resources.reservations.memory', '1g', '5g'],
  'restart-condition': ['deploy.restart_policy.condition', 'none', 'on-failure', 'any'],
  'restart-delay': ['deploy.restart_policy.delay', '1s', '20s'],
  'update-order': ['deploy.update_config.order', 'stop-first', 'start-first'],
  'update-parallelism': ['deploy.update_config.parallelism', '0', '2'],
  'update-delay': ['deploy.update_config.delay', '3s', '10s'],
  'update-failure-action': ['deploy.update_config.failure_action', 'rollback', 'continue'],
  'stop-grace-period': ['stop_grace_period', '1s', '30s'],
  'health-cmd': ['healthcheck.test', 'true', 'exit 0'],
  'health-interval': ['healthcheck.interval', '2s', '10s'],
  'health-start-interval': ['healthcheck.start_interval', '1s', '8s'],
  'health-start-period': ['healthcheck.start_period', '20s', '1m'],
  'env-add': ['environment', 'B=1', 'A=x,y=z'],
};

type Values = readonly (readonly [flag: string, value: string])[];

const values = (maxLength: number): fc.Arbitrary<Values> =>
  fc.uniqueArray(
    fc.oneof(
      ...Object.entries(flags).map(([flag, [, ...all]]) =>
        fc.tuple(fc.constant(flag), fc.constantFrom(...all)),
      ),
    ),
    { minLength: 1, maxLength, selector: ([flag]) => flag },
  );

function createLine(all: Values): string {
  const words = all.flatMap(([flag, value]) =>
    flag === 'image' ? [] : `--${flag.replace('-add', '')} '${value}'`,
  );
  return `docker service create -d --name shop_web -p 80:80 ${words.join(' ')} ${new Map(all).get('image') ?? 'web:1'}`;
}

function deployLine(all: Values): string {
  const service: Record<string, unknown> = { image: 'web:1', ports: ['80:80'] };
  for (const [flag, value] of all) {
    const path = flags[flag]?.[0].split('.') ?? [];
    const key = path.pop() ?? '';
    let parent = service;
    for (const each of path) parent = parent[each] = Object(parent[each]);
    const items = [parent[key] ?? [], value].flat();
    parent[key] = flag.endsWith('-add') ? [...new Set(items)] : /^\d+$/.test(value) ? Number(value) : value;
  }
  return `docker stack deploy -d -c - shop <<'END'\n${JSON.stringify({ services: { web: service } })}\nEND`;
}

/** The phases of an outage quote constraints in their order, which an update sorts. */
function withoutValues(reading: object): unknown {
  return JSON.parse(JSON.stringify(reading, (key, value) => (key === 'value' ? undefined : value)));
}

const systems = fc.record({
  own: values(5),
  set: values(3),
  isStack: fc.boolean(),
  workers: fc.integer({ min: 1, max: 3 }),
  setWorkers: fc.option(fc.integer({ min: 1, max: 4 })),
  event: fc.constantFrom('lab crash worker1', 'docker service update -d --image web:2 shop_web'),
  seed: fc.integer({ min: 1, max: 1000 }),
});

test('--set gives the verdict and the outages of the file edited by hand', inBothTiers, async () => {
  const verdicts = new Set<boolean>();
  await fc.assert(
    fc.asyncProperty(systems, async ({ own, set, isStack, workers, setWorkers, event, seed }) => {
      const run = async (all: Values, size: number, settings: readonly string[]) => {
        const text = [
          `lab cluster --managers 1 --workers ${size}`,
          (isStack ? deployLine : createLine)(all),
          "sleep 40; lab measure 'shop_web responds'; lab measure 'converged shop_web'",
          "lab property 'shop_web.running >= 1 within 10s'",
          `${event}; sleep 60`,
        ].join('\n');
        const workload = withSet(
          scriptWorkload({ file: 'a.sh', text }, () => {}),
          settings,
        );
        const checked = await checkTest(
          { workload, seed: String(seed) },
          { keepsGoing: true, hasStory: false },
        );
        const {
          broken,
          workloadFailure,
          run: { session },
        } = checked;
        expect(workloadFailure?.found).toBeUndefined();
        return {
          verdict: broken?.verdict,
          at: broken?.at,
          readings: readingsOf(session).map(withoutValues),
        };
      };
      const settings = set.map(([flag, value]) => `${isStack ? 'web' : 'shop_web'}.${flag}=${value}`);
      const kept = own.filter(
        ([flag, value]) =>
          !set.some(([other, same]) => other === flag && (!flag.endsWith('-add') || same === value)),
      );
      const edited = await run([...kept, ...set], setWorkers ?? workers, []);
      verdicts.add(edited.verdict === undefined);
      expect(edited.readings).toHaveLength(2);
      expect(
        await run(own, workers, [...settings, ...(setWorkers ? [`workers=${setWorkers}`] : [])]),
      ).toEqual(edited);
    }),
    { seed: firstSeed, numRuns: caseCount(4, 300), endOnFailure: true },
  );
  expect(verdicts.size).toBe(2);
});
