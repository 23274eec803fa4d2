// A run with settings is the run of the same file edited by hand, for generated services, flags, variables, second
// deploys, and labels and links from commands.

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
  'constraint-add': [
    'deploy.placement.constraints',
    'node.role==worker',
    'node.hostname==worker1',
    'node.labels.tier==app',
  ],
  'reserve-memory': ['deploy.resources.reservations.memory', '1g', '5g'],
  'restart-condition': ['deploy.restart_policy.condition', 'none', 'on-failure', 'any'],
  'restart-delay': ['deploy.restart_policy.delay', '1s', '20s'],
  'update-order': ['deploy.update_config.order', 'stop-first', 'start-first'],
  'update-parallelism': ['deploy.update_config.parallelism', '0', '2'],
  'update-delay': ['deploy.update_config.delay', '3s', '10s'],
  'update-monitor': ['deploy.update_config.monitor', '2s', '8s'],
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

/** The values after an edit. Those of a list are added, and the others replaced. */
function edit(own: Values, changes: Values): Values {
  const kept = own.filter(
    ([flag, value]) =>
      !changes.some(([other, same]) => other === flag && (!flag.endsWith('-add') || same === value)),
  );
  return [...kept, ...changes];
}

/** The ways in which a script gives itself a variable. */
const pauseLines: readonly ((seconds: number) => string)[] = [
  (seconds) => `PAUSE=${seconds}`,
  (seconds) => `readonly PAUSE=\${PAUSE:-${seconds}}`,
  (seconds) => `echo PAUSE=${seconds} > /tmp/env; . /tmp/env`,
];

interface Design {
  readonly first: Values;
  readonly second: Values;
  readonly workers: number;
  readonly pause: number;
}

const systems = fc.record({
  own: values(5),
  set: values(3),
  /** What the second deploy changes. */
  release: values(3),
  isStack: fc.boolean(),
  workers: fc.integer({ min: 1, max: 3 }),
  setWorkers: fc.option(fc.integer({ min: 1, max: 4 })),
  pauseLine: fc.constantFrom(...pauseLines),
  setPause: fc.option(fc.constantFrom(20, 40, 55)),
  hasLinks: fc.boolean(),
  event: fc.constantFrom(
    'lab crash worker1',
    'docker service update -d --image web:2 shop_web',
    'deploy',
    'deploy',
  ),
  seed: fc.integer({ min: 1, max: 1000 }),
});

type System = typeof systems extends fc.Arbitrary<infer T> ? T : never;

/** @param named how many workers the commands name */
function scriptOf(
  { isStack, pauseLine, hasLinks, event }: System,
  { first, second, workers, pause }: Design,
  named: number,
): string {
  const names = Array.from({ length: named }, (_, i) => `worker${i + 1}`);
  return [
    `lab cluster --managers 1 --workers ${workers}`,
    pauseLine(pause),
    ...names.map((name) => `docker node update --label-add tier=app ${name}`),
    ...(hasLinks ? [`lab link manager1 ${names.join()} --latency 20ms`] : []),
    (isStack || event === 'deploy' ? deployLine : createLine)(first),
    "sleep $PAUSE; lab measure 'shop_web responds'; lab measure 'converged shop_web'",
    "lab property 'shop_web.running >= 1 within 10s'",
    event === 'deploy' ? deployLine(second) : event,
    'sleep 60',
  ].join('\n');
}

async function resultOf(text: string, settings: readonly string[], seed: number) {
  const workload = withSet(
    scriptWorkload({ file: 'a.sh', text }, () => {}),
    settings,
  );
  const { broken, workloadFailure, run } = await checkTest(
    { workload, seed: String(seed) },
    { keepsGoing: true, hasStory: false },
  );
  expect(workloadFailure?.found).toBeUndefined();
  return {
    verdict: broken?.verdict,
    at: broken?.at,
    end: run.workloadEnd,
    readings: readingsOf(run.session).map(withoutValues),
  };
}

/** A file that states a default cannot be told from one that omits it. */
const defaults = ['replicas=1', 'update-order=stop-first', 'restart-condition=any', 'update-parallelism=0'];

test('--set gives the verdict and the outages of the file edited by hand', inBothTiers, async () => {
  const verdicts = new Set<boolean>();
  await fc.assert(
    fc.asyncProperty(systems, async (system) => {
      const { own, set, workers, setWorkers, setPause, seed } = system;
      const written = new Map([['image', 'web:1'], ...own]);
      const release = system.release.filter(
        ([flag, value]) =>
          written.get(flag) !== value && (written.has(flag) || !defaults.includes(`${flag}=${value}`)),
      );
      const original = { first: own, second: edit(own, release), workers, pause: 40 };
      const first = edit(own, set);
      const byHand = {
        first,
        second: edit(first, release),
        workers: setWorkers ?? workers,
        pause: setPause ?? 40,
      };
      const settings = [
        ...set.map(([flag, value]) => `${system.isStack ? 'web' : 'shop_web'}.${flag}=${value}`),
        ...(setWorkers ? [`workers=${setWorkers}`] : []),
        ...(setPause ? [`PAUSE=${setPause}`] : []),
      ];
      const edited = await resultOf(scriptOf(system, byHand, byHand.workers), [], seed);
      verdicts.add(edited.verdict === undefined);
      expect(edited.readings).toHaveLength(2);
      const text = scriptOf(system, original, Math.min(workers, byHand.workers));
      expect(await resultOf(text, settings, seed)).toEqual(edited);
    }),
    { seed: firstSeed, numRuns: caseCount(4, 300), endOnFailure: true },
  );
  expect(verdicts.size).toBe(2);
});
