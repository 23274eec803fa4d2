// All front ends give the same verdict for the same run, and the conditions about requests agree with `lab load`.

import fc from 'fast-check';
import { planOf, type TestPlan } from 'swarmlab/testing';
import { expect, test } from 'vitest';
import { Session } from '../../../src/lab/session/session.ts';
import { Terminals } from '../../../src/lab/shell/terminals.ts';
import { campaignProgram } from '../../../src/tools/lessons/campaign-program.ts';
import { maxFaultsOf } from '../../../src/tools/search/fault-targets.ts';
import { randomRounds } from '../../../src/tools/search/random/rounds.ts';
import { holds, tolerance } from '../../support/brief-library.ts';
import { caseCount, inBothTiers, inFullRun } from '../../support/tiers.ts';
import { commandsOnScripts } from './commands.ts';

const { write, run, campaign } = commandsOnScripts();

const small = 'lab cluster --managers 1 --workers 2';
const workloads = fc.record({
  placement: fc.constantFrom('node.hostname==worker1', 'node.role==worker'),
  replicas: fc.integer({ min: 1, max: 2 }),
  after: fc.constantFrom('true', 'lab faults begin; sleep 30; docker service scale -d web=2'),
  property: fc.constantFrom(
    'web.running >= 1 within 15s',
    'web.running >= 1 within 2m',
    'eventually web.running >= 1',
  ),
  // Beyond the strata of a campaign, which holds() does not have.
  seed: fc.integer({ min: 51, max: 99 }).map(String),
});

type Workload = typeof workloads extends fc.Arbitrary<infer W> ? W : never;

const linesOf = ({ placement, replicas, after }: Workload) => [
  small,
  `docker service create -q --name web --replicas ${replicas} --constraint ${placement} nginx`,
  after,
];

/** What the shell of the course prints. */
async function inCourse(lines: readonly string[], flags: string) {
  const session = new Session({ seed: '1', cluster: { managers: 1 }, fresh: false });
  let text = '';
  const print = (_: string, printed: string, isTyped: boolean) => {
    if (!isTyped) text += printed;
  };
  const terminals = new Terminals({ session, print, programs: { swarmlab: campaignProgram } });
  terminals.type(
    'manager1',
    `echo '${lines.join('; ')}' > s.sh; swarmlab campaign s.sh ${flags}; echo "exit $?"`,
  );
  await terminals.advance(60e6, () => terminals.isBusy);
  return text;
}

test('a campaign, the course, holds() and the replay of its schedule agree', inFullRun, async () => {
  const seen = new Set();
  const agree = fc.asyncProperty(workloads, async (workload) => {
    const [lines, { seed, property }] = [linesOf(workload), workload];
    const { out } = await campaign(lines, { seeds: [seed], property: [property], json: true });
    const [{ schedule, digest }, { verdict }] = out
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    seen.add(verdict);
    const replay = JSON.parse(
      (await run(lines, { seed, property: [property], faults: schedule, json: true })).out,
    );
    // A given schedule has chosen targets, so only a violation fails a replay.
    expect([replay.passed, replay.digest]).toEqual([verdict !== 'violated', digest]);
    const faults = {
      options: {},
      rounds: randomRounds(seed, {}, maxFaultsOf(3, {})),
      meetsObligations: true,
    };
    const plan: TestPlan = { ...planOf({ managers: 1 }, seed, []), file: write('a.sh', ...lines), faults };
    const predicate = holds(property);
    await predicate.assert(fc.noShrink(fc.constant(plan)), { numRuns: 1 }).catch(() => {});
    expect(predicate.verdict).toBe(verdict);
    const course = await inCourse(lines, `--property '${property}' --seeds ${seed}..${seed}`);
    expect([course.includes('exit 0'), course.includes('violated at')]).toEqual([
      verdict === 'held',
      verdict === 'violated',
    ]);
  });
  await fc.assert(agree, { numRuns: caseCount(12), endOnFailure: true });
  expect(seen.size).toBeGreaterThan(1);
});

test('the course does not pass a state that no seed has reached', async () => {
  const lines = [small, 'docker service create -q --name web nginx'];
  expect(await inCourse(lines, "--property 'sometimes web.running >= 9' --seeds 1..2")).toMatch(
    /not tested.*exit 1/s,
  );
});

test('a search and `swarmlab run` agree about each set', inBothTiers, async () => {
  const seen = new Set();
  const agree = fc.asyncProperty(workloads, async (workload) => {
    const [lines, { seed, property }] = [linesOf(workload), workload];
    const report = await tolerance(write('a.sh', ...lines), {
      seeds: [seed],
      properties: [property],
      upTo: 1,
      momentSeeds: 0,
    });
    for (const machine of ['manager1', 'worker1']) {
      const faults = `crash ${machine} at ${workload.after === 'true' ? '30s' : '0s'}`;
      const { code } = await run(lines, {
        seed,
        property: [property],
        faults,
        keepGoing: true,
        repair: false,
        quiet: true,
      });
      const isBroken = report.minimalFailures.some((set) => set.join() === machine);
      expect(code !== 0).toBe(isBroken);
      seen.add(isBroken);
    }
  });
  await fc.assert(agree, { numRuns: caseCount(3, 15), endOnFailure: true });
  expect(seen.size).toBe(2);
});

test('`success` and `responds` see what `lab load` sees on the same route', inBothTiers, async () => {
  const seen = new Set();
  const routes = fc.constantFrom(['via lb', 'lb:80'], ['from api', '--from api web']);
  const faults = fc.constantFrom(
    'true',
    'lab crash worker2',
    'lab pause worker2',
    'lab crash worker1 worker2',
    'lab clock worker2 --offset 5s',
  );
  const agree = fc.asyncProperty(routes, faults, fc.nat(99), async ([route, target], fault, seed) => {
    const lines = (...check: string[]) => [
      small,
      'docker network create -d overlay n',
      'docker service create -q --name web --network n --replicas 2 -p 80:80 --constraint node.role==worker nginx',
      'docker service create -q --name api --network n --constraint node.role==manager nginx',
      'lab balancer lb worker1:80 worker2:80; sleep 10',
      `(sleep 5; ${fault}) &`,
      ...check,
    ];
    const flags = { seed: String(seed) };
    const failed = Number(
      /^failed +(\d+)/m.exec((await run(lines(`lab load --for 45s ${target}`), flags)).out)?.[1],
    );
    const passes = async (property: string) =>
      (await run(lines(`lab property '${property}'`, 'sleep 45'), { ...flags, quiet: true })).code === 0;
    expect(await passes(`web.success = 100% ${route}`)).toBe(failed === 0);
    // Of the 400 requests after the fault, all fail, or those of a few seconds.
    expect(await passes(`web responds ${route} within 30s`)).toBe(failed < 300);
    seen.add(Math.sign(failed) + Number(failed >= 300));
  });
  await fc.assert(agree, {
    numRuns: caseCount(3, 10),
    endOnFailure: true,
    examples: [
      [['via lb', 'lb:80'], 'true', 1],
      [['from api', '--from api web'], 'lab crash worker1 worker2', 1],
      [['via lb', 'lb:80'], 'lab crash worker2', 1],
    ],
  });
  expect(seen.size).toBe(3);
});

test('the recovery of `responds` lasts as long as `lab load` sees failures', inFullRun, async () => {
  const lines = [
    small,
    'docker service create -q --name web --replicas 2 -p 80:80 --constraint node.role==worker nginx',
  ];
  const report = await tolerance(write('a.sh', ...lines), {
    seeds: [1],
    properties: ['web responds'],
    upTo: 1,
    spare: ['manager1'],
  });
  const { out } = await run([...lines, 'sleep 30; lab crash worker1; lab load --for 30s manager1:80']);
  // Every other request goes to the lost container, ten a second.
  const seconds = Number(/^failed +(\d+)/m.exec(out)?.[1]) / 5;
  expect(seconds).toBeGreaterThan(2);
  expect(Math.abs((report.properties[0]?.sets[0]?.recoveries[0] ?? 0) / 1e6 - seconds)).toBeLessThan(2);
});
