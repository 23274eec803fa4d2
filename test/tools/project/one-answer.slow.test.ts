// For the same project, fault and seed, every front end reports the same harms and outages.

import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { testPlan } from '../../../src/apps/testing/plan-test.ts';
import { TestProgress } from '../../../src/apps/testing/progress.ts';
import { RegressionFiles } from '../../../src/apps/testing/regressions.ts';
import { SetupKeys } from '../../../src/apps/testing/setup-key.ts';
import { type Harm, harms, worstHarm } from '../../../src/lab/observe/harm.ts';
import { plans } from '../../../src/testing.ts';
import { prepareCampaign } from '../../../src/tools/campaign/setup.ts';
import { seedRunner } from '../../../src/tools/campaign/spec.ts';
import { readProject } from '../../../src/tools/project/load/read-project.ts';
import { readSettings } from '../../../src/tools/project/load/settings.ts';
import { stackFilesOf } from '../../../src/tools/project/project.ts';
import { mayStayStopped } from '../../../src/tools/project/services/behaviour.ts';
import { openSource, readSource } from '../../../src/tools/project/source.ts';
import { checkDefinition } from '../../../src/tools/run/check-test.ts';
import { caseOf } from '../../../src/tools/search/case.ts';
import { checkStack } from '../../../src/tools/stack-check/check.ts';
import { outcomeOf, type RunOutcome } from '../../../src/tools/sweep/outcome.ts';
import { runName } from '../../../src/tools/sweep/run-name.ts';
import { prepareSearch } from '../../../src/tools/tolerance/prepare.ts';
import { firstSeedWith } from '../../support/seeds.ts';
import { caseCount, inFullRun, isSoak } from '../../support/tiers.ts';
import { checkAndFix } from '../stack-check/checks.ts';
import { folderWith } from './folders.ts';

interface Design {
  readonly database: readonly [image: string, dataPath: string];
  readonly source: string;
  readonly isPinned: boolean;
  readonly image: string;
  readonly replicas: number;
  readonly isChecked: boolean;
  readonly condition: string;
}

function stacksOf({
  database: [store, target],
  source,
  isPinned,
  image,
  replicas,
  isChecked,
  condition,
}: Design) {
  const deploy = (constraint: string) => ({
    restart_policy: { condition },
    placement: { constraints: [constraint] },
  });
  const db = {
    image: store,
    environment: ['POSTGRES_PASSWORD=x', 'MYSQL_ROOT_PASSWORD=x'],
    volumes: source === '' ? [] : [`${source}:${target}`],
    deploy: deploy(isPinned ? 'node.labels.db == yes' : 'node.role == worker'),
  };
  const web = {
    image,
    ports: ['80:80'],
    networks: ['data_default'],
    ...(isChecked && { healthcheck: { test: '/probe', interval: '5s', start_period: '60s' } }),
    deploy: { ...deploy('node.role == worker'), replicas },
  };
  return [
    stringify({ services: { db }, volumes: { rows: {} } }),
    stringify({ services: { web }, networks: { data_default: { external: true } } }),
  ];
}

const postgres: Design['database'] = ['postgres:16', '/var/lib/postgresql/data'];

const projects = fc
  .record<Design>({
    database: fc.constantFrom<Design['database']>(
      postgres,
      ['mysql:8.4', '/var/lib/mysql'],
      ['example/store:1', '/store'],
    ),
    source: fc.constantFrom('rows', '', '/srv/rows', '/mnt/nfs/rows'),
    isPinned: fc.boolean(),
    image: fc.constantFrom('nginx', 'example/web:1', 'tomcat:10'),
    replicas: fc.integer({ min: 1, max: 2 }),
    isChecked: fc.boolean(),
    condition: fc.constantFrom('any', 'on-failure'),
  })
  .map(stacksOf);

const settings =
  'stacks: { data: data.yml, shop: shop.yml }\nmanagers: 1\nworkers: 2\nlabels: { db=yes: 1 }\n';
const groups = { crash: 'machine lost', 'daemon-restart': 'engine restart' } as const;

interface Fault {
  readonly kind: keyof typeof groups;
  readonly victim: string;
  readonly seed: string;
}

/** What a front end says about the service whose machine has the fault. */
interface Answer {
  readonly harm: Harm | undefined;
  readonly seconds: number;
}

/** Undefined if the violation of another property has ended the run first. */
function answerIn({ properties }: RunOutcome, service: string): Answer | undefined {
  const own = properties.filter(({ property }) => property.startsWith(service));
  const harm = worstHarm(own.map((each) => (each.verdict === 'violated' ? each.harm : undefined)));
  if (harm === undefined && own.some(({ verdict }) => verdict !== 'held')) return undefined;
  const seconds = Math.max(0, ...own.flatMap(({ outages }) => outages)) / 1e6;
  return { harm: harm ?? (seconds > 0 ? 'down for a time' : undefined), seconds };
}

/** @returns the harm on which all agree */
async function agreedHarm(
  [data = '', shop = '']: readonly string[],
  { kind, victim, seed }: Fault,
): Promise<Harm | undefined> {
  const files = { 'data.yml': data, 'shop.yml': shop, 'swarmlab.yml': settings };
  const project = folderWith(files);
  const { services, cells } = await checkStack(stackFilesOf(readProject([project], {})), {
    ...readSettings(settings, ''),
    seed,
    groups: new Set([groups[kind]]),
  });
  const { harm, downtime = 0 } =
    cells.find(({ service, group }) => service === victim && group === groups[kind]) ?? {};
  const faults = `${kind} ${services.find(({ name }) => name === victim)?.hosts[0]}`;
  const run = runName({ seed, faults });
  const campaign = await prepareCampaign(project, {
    properties: [],
    faults: {},
    invariants: false,
    saved: [{ seed, faults, property: '' }],
  });
  const withScript = folderWith({ ...files, 'fault.sh': `lab ${faults}` });
  const script = readSource(join(withScript, 'fault.sh'), { project: withScript });
  const outcomes = new Map([
    [
      'tolerance',
      await (await prepareSearch(project, { seeds: [seed], upTo: 1 })).runner.run(caseOf(seed, faults)),
    ],
    ['campaign', await seedRunner(campaign.spec, campaign.files)(run)],
    [
      'script',
      outcomeOf(
        run,
        await checkDefinition(
          { ...openSource(script.spec, script.files, false).subject([]), keepsGoing: true },
          { seed },
        ),
      ),
    ],
  ]);
  for (const plan of fc.sample(plans({ project, replay: { seed, faults, managers: 1, workers: 2 } }), 1))
    outcomes.set(
      'holds',
      outcomeOf(
        run,
        (
          await testPlan(plan, {
            lines: [],
            custom: [],
            invariants: false,
            progress: new TestProgress(undefined),
            regressions: new RegressionFiles(new SetupKeys()),
            userTest: () => expect.unreachable('no report is built'),
          })
        ).checked,
      ),
    );
  // The check restarts further engines under a service that has come back by chance.
  const goesOn =
    kind === 'daemon-restart' &&
    services.some((each) => each.name === victim && mayStayStopped(each, services));
  const [searched] = [...outcomes.values()].map((outcome) => answerIn(outcome, victim));
  const expected = goesOn ? searched : { harm, seconds: downtime };
  if (goesOn) expect([searched?.harm, 'stays down', 'data is lost']).toContain(harm);
  for (const [name, outcome] of outcomes) {
    const answer = answerIn(outcome, victim);
    if (answer === undefined) expect(['campaign', 'holds']).toContain(name);
    else expect(answer.harm, name).toBe(expected?.harm);
    // The check looks twice a second.
    if (answer?.harm === 'down for a time')
      expect(Math.abs(answer.seconds - (expected?.seconds ?? 0)), name).toBeLessThan(1);
  }
  return harm;
}

const faults = fc.record<Fault>({
  kind: fc.constantFrom('crash', 'daemon-restart'),
  victim: fc.constantFrom('data_db', 'shop_web'),
  seed: fc.nat(99).map(String),
});

test(
  'all front ends agree, before and after the proposed fixes, which make no harm worse',
  inFullRun,
  async () => {
    const mildness = (harm: Harm | undefined): number =>
      harm === undefined ? harms.length : harms.indexOf(harm);
    const seen = new Set<Harm | undefined>();
    await fc.assert(
      fc.asyncProperty(projects, faults, async (texts, fault) => {
        const before = await agreedHarm(texts, fault);
        const stacks = ['data', 'shop'].map((stack, i) => ({
          stack,
          path: stack,
          text: texts[i] ?? '',
          env: new Map(),
        }));
        const { fixedText, fixedOverrides = [] } = await checkAndFix(stacks, {
          ...readSettings(settings, ''),
          seed: fault.seed,
        });
        const after = await agreedHarm([fixedText, ...fixedOverrides], fault);
        expect(mildness(after)).toBeGreaterThanOrEqual(mildness(before));
        seen.add(before).add(after);
      }),
      { numRuns: caseCount(10, 40), endOnFailure: true },
    );
    if (isSoak) expect([...seen]).toEqual(expect.arrayContaining([...harms]));
  },
);

test('the host paths that the check supplies do not change the winner of a race', async () => {
  const stacks = stacksOf({
    ...{ database: postgres, source: '/srv/rows', isPinned: false },
    ...{ image: 'nginx', replicas: 2, isChecked: true, condition: 'any' },
  });
  // `agreedHarm` compares the front ends. With most seeds, all of them lose the race.
  await firstSeedWith(
    (seed) => agreedHarm(stacks, { kind: 'daemon-restart', victim: 'data_db', seed }),
    (harm) => harm === 'down for a time',
  );
});
