// Watching a run does not change it, and all watchers of one route find the same outages.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { second } from '../../../src/simulation/model/duration.ts';
import { checkDefinition } from '../../../src/tools/run/check-test.ts';
import { outcomeOf } from '../../../src/tools/sweep/outcome.ts';
import { caseCount, firstSeed, inBothTiers } from '../../support/tiers.ts';
import { filesOf, machines, round, subjectOf, system } from './polling-cases.ts';

/** `SITE` is the published service, or its address at the proxy. */
const watchers = [
  "lab property 'app_api:80 responds from app_web within 30m'",
  "lab property 'SITE.success >= 50% over 20s within 30m'",
  "lab property 'app_api.running >= 1 within 30m'",
  "lab property 'notes keeps its data'",
  "lab measure 'SITE.success = 100%'",
  "lab measure 'app_db:6379 responds from app_api'",
  "lab measure 'app_web.running >= 1'",
  "lab measure 'has quorum'",
  "lab measure 'notes keeps its data'",
];

/** What a workload can look at. Each line also prints the time. */
const observations = [
  ...['manager1', ...machines].map((name) => `lab load ${name}:80 --for 2s`),
  'lab load SITE_TARGET --for 4s --keep-alive',
  'lab load app_api --from app_web --for 1s',
  'curl -sS -m 2 worker1:80',
  "lab wait 'SITE responds' --timeout 5s",
  "lab wait 'app_api.running >= 1' --timeout 5s",
  "lab expect 'SITE.success >= 90% over 3s'",
  'docker exec $(docker ps -q -f name=notes) ls -A /data',
  'timeout 2 docker service ps app_web app_api app_db',
  'timeout 2 docker service logs --tail 5 app_web',
];

/** They begin after the start-up, and are compared with each other. */
const pair = ["lab property 'SITE responds within 30m'", "lab measure 'SITE responds'"].map((line) => ({
  line,
  at: 2,
}));

const workloads = fc.record({
  seed: fc.integer({ min: 1, max: 1_000_000 }),
  system,
  steps: fc.array(fc.tuple(round, fc.subarray(observations, { maxLength: 3 })), {
    minLength: 1,
    maxLength: 3,
  }),
  // Each watcher begins before one of the first lines.
  watched: fc.uniqueArray(
    fc.record({ line: fc.constantFrom(...watchers), at: fc.integer({ min: 0, max: 4 }) }),
    {
      minLength: 1,
      maxLength: 4,
      selector: ({ line }) => line,
    },
  ),
});
type Workload = typeof workloads extends fc.Arbitrary<infer T> ? T : never;
type Watcher = Workload['watched'][number];

/** Without it, the project's default properties would apply, and they repair the faults at the end. */
const ownProperty = 'managers 3 within 30m';
const notes =
  "docker service create -q --name notes --constraint node.hostname==manager1 --mount src=notes,dst=/data alpine sh -c 'date > /data/a; sleep 1d'";

async function run({ seed, system, steps }: Workload, watched: readonly Watcher[]) {
  const isProxied = system.front.startsWith('proxy');
  const backends = ['manager1', ...machines].map((name) => `${name}:80`).join(' ');
  const hasBalancer = system.retries !== undefined;
  const lines = [
    hasBalancer ? `lab balancer lb --retries ${system.retries} ${backends}` : ':',
    // Only with a balancer is the route of a load the same as that of a condition.
    `sleep 20; ${hasBalancer ? 'lab load SITE_TARGET --for 1h > load & load=$!' : ''}`,
    ...steps.flatMap(([[before, begin, length, end], looks]) => {
      const shown = looks.map((line) => `${line} 2>&1; echo "$? $(date +%s.%N)"`);
      return [before, begin, ...shown, length, end];
    }),
    hasBalancer ? 'sleep 20; kill -INT $load; wait; sed s/^/load:/ load' : ':',
  ].flatMap((line, i) => [...watched.flatMap(({ line, at }) => (at === i ? line : [])), line]);
  const script = [notes, ...lines, 'true']
    .join('\n')
    .replaceAll('SITE_TARGET', isProxied ? 'http://shop.example' : hasBalancer ? 'lb:80' : 'manager1:80')
    .replaceAll('SITE', isProxied ? 'http://shop.example' : 'app_web');
  let output = '';
  const print = (text: string) => {
    output += text;
  };
  const given = { seed: String(seed), files: filesOf(system), script };
  const checked = await checkDefinition(subjectOf(given, [ownProperty]), given, { out: print, err: print });
  const { session, workloadEnd } = checked.run;
  const { results, meters } = session.properties;
  return {
    script,
    checked,
    seen: {
      output,
      workloadEnd,
      story: session.story.filter(({ at, kind }) => at <= workloadEnd && kind !== 'kept'),
    },
    results: new Map<string, unknown>([
      ...results.map(({ text, outages, wasTrue }) => [text, { outages, wasTrue }] as const),
      ...meters.map(
        (meter) => [`measured ${meter.stated.property.text}`, meter.problem ?? meter.read()] as const,
      ),
    ]),
  };
}

type Run = Awaited<ReturnType<typeof run>>;

function expectOneLength({ script, checked, seen }: Run): void {
  const { results, meters } = checked.run.session.properties;
  const { text, outages = [] } = results.find(({ text }) => text.endsWith('responds within 30m')) ?? {};
  const measured =
    meters.find(({ stated }) => text?.startsWith(`${stated.property.text} `))?.read().outages ?? [];
  const lengths = outages.map(({ from, to = Number.NaN }) => to - from);
  expect(
    measured.map(({ seconds }) => Math.round(seconds * second)),
    script,
  ).toEqual(lengths);
  expect(measured.map(({ requests }) => requests)).toEqual(outages.map(({ requests }) => requests));
  const outcome = outcomeOf('', checked).properties.find(({ property }) => property === text);
  expect(outcome).toMatchObject({ verdict: 'held', outages: lengths });

  // If only some requests fail, each client meets the first and the last failure at its own turn of the round robin.
  const loads = seen.output.matchAll(
    /^load:outage +([\d.]+)s from (\d+):([\d.]+), (\d+) of (\d+) requests/gm,
  );
  for (const [line, length, minutes, seconds, failed, sent] of loads) {
    const start = Number(minutes) * 60 + Number(seconds);
    const isWhole = (start + Number(length) + 4) * second < seen.workloadEnd;
    const same = measured.find((each) => Math.abs(each.start - start) < 3);
    if (isWhole && failed === sent && same?.requests?.failed === same?.requests?.sent && Number(sent) > 10)
      expect(Math.abs((same?.seconds ?? 0) - Number(length)), `${line}\n${script}`).toBeLessThan(0.21);
  }
}

const sample = fc.sample(fc.noBias(workloads), { seed: firstSeed, numRuns: caseCount(1, 40) });

test.each([...sample.entries()])(
  'workload %i is the same with any watchers',
  inBothTiers,
  async (i, given) => {
    const watchers = [...pair, ...given.watched];
    const [plain, all] = [await run(given, []), await run(given, watchers)];
    const one = await run(given, watchers.slice(i % watchers.length).slice(0, 1));
    expect(plain.seen.story).not.toEqual([]);
    expect(all.seen, all.script).toEqual(plain.seen);
    expect(one.seen, one.script).toEqual(plain.seen);
    for (const [text, result] of one.results)
      expect(all.results.get(text), `${text}\n${all.script}`).toEqual(result);
    expectOneLength(all);
  },
);
