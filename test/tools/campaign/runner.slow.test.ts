// Properties of campaigns over generated scripts: without faults a campaign is `swarmlab run`, and every shrunk
// counterexample replays as the same violation.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { isSameFailure, propertyFailureText } from '../../../src/lab/properties/failure.ts';
import { fromSchedule } from '../../../src/lab/session/faults/injector.ts';
import {
  emptySchedule,
  endOf,
  parseSchedule,
  scheduleText,
} from '../../../src/lab/session/faults/schedule.ts';
import { faultKinds } from '../../../src/simulation/faults/kinds.ts';
import { counterexampleOf } from '../../../src/tools/campaign/counterexample.ts';
import { smallerSchedules } from '../../../src/tools/campaign/shrink-schedule.ts';
import { checkDefinition } from '../../../src/tools/run/check-test.ts';
import { filesBeside, readWorkload, workloadOf } from '../../../src/tools/run/workload-file.ts';
import { runUnderFaults } from '../../../src/tools/search/random/run.ts';
import { runAndPrint, runScript } from '../../support/run-script.ts';
import { caseCount, inBothTiers, inFullRun } from '../../support/tiers.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-runner-'));
afterAll(() => rmSync(folder, { recursive: true }));

const worker = fc.constantFrom('worker1', 'worker2');
const idOf = (node: string) => `"$(docker node inspect -f '{{.ID}}' ${node})"`;

/** Each depends on the seed: on its IDs, its placement or its timing. */
const step = fc.oneof(
  worker.map(
    (node) =>
      `docker node update --availability drain ${idOf(node)}; sleep 3; docker node update --availability active ${idOf(node)}`,
  ),
  worker.map((node) => `lab expect tasks web 1 ${node}`),
  worker.map((node) => `if lab expect tasks web 1 ${node}; then docker service scale -d web=3; fi`),
  worker.map((node) => `lab crash ${node}; lab wait node ${node} down; lab restart ${node}`),
  fc.constant('for id in $(docker service ps -q web); do docker inspect $id >/dev/null; sleep 1; done'),
  fc.constant(
    `docker service update -d --force web; lab wait until 'docker service inspect web | grep -q completed' --timeout 1m`,
  ),
  fc.constant(
    'ssh worker2 docker swarm leave; ssh worker2 docker swarm join --token "$(docker swarm join-token -q worker)" manager1:2377',
  ),
  fc.constant('test $((RANDOM % 4)) -gt 0'),
  fc.constant('lab wait converged'),
);

const scripts = fc
  .record({
    stops: fc.boolean(),
    managers: fc.constantFrom(1, 3),
    property: fc.constantFrom(
      'web.running >= 1',
      'web.running >= 1 within 20s',
      'web responds',
      'eventually all converged',
    ),
    before: fc.array(step, { maxLength: 2 }),
    after: fc.option(fc.array(step, { minLength: 1, maxLength: 2 }), { freq: 2 }),
  })
  .map(({ stops, managers, property, before, after }) =>
    [
      ...(stops ? ['set -e'] : []),
      `lab cluster --managers ${managers} --workers 2`,
      'docker service create -q --name web -p 80:80 --replicas 2 nginx',
      `lab property '${property}'`,
      ...before,
      ...(after === null ? [] : ['lab faults begin', ...after]),
    ].join('\n'),
  );

const seeds = fc.integer({ min: 1, max: 1_000 }).map(String);
const quiet = { out: () => {}, err: () => {} };

function saved(text: string) {
  const file = join(folder, 'generated.sh');
  writeFileSync(file, text);
  return { file, workload: workloadOf(readWorkload(file), filesBeside(file)) };
}

test(
  'with an empty schedule, a campaign has the verdict and the digest of swarmlab run',
  inBothTiers,
  async () => {
    const verdicts = new Set<boolean>();
    await fc.assert(
      fc.asyncProperty(scripts, seeds, async (text, seed) => {
        const { file, workload } = saved(text);
        const { passed, digest } = await runScript(file, { seed, ...quiet });
        const checked = await checkDefinition({ workload }, { seed, faults: fromSchedule(emptySchedule) });
        expect([checked.broken === undefined, checked.digest]).toEqual([passed, digest]);
        verdicts.add(passed);
      }),
      { numRuns: caseCount(8, 40) },
    );
    expect(verdicts.size).toBe(2);
  },
);

test('the recorded schedule of a random run repeats it exactly', inBothTiers, async () => {
  await fc.assert(
    fc.asyncProperty(scripts, seeds, async (text, seed) => {
      const { workload } = saved(text);
      const { run, digest, broken } = await runUnderFaults({ workload }, seed, {
        kinds: faultKinds,
        concurrent: 3,
        duration: '0s..30s',
      });
      const faults = fromSchedule(parseSchedule('', scheduleText(run.session.faults.schedule)));
      const again = await checkDefinition({ workload }, { seed, faults });
      expect(again.broken).toEqual(broken);
      const [first, second] = [run.session.swarm.world, again.run.session.swarm.world];
      if (broken === undefined && second.now < first.now) {
        // The run has waited for a last round that hit nothing, which is no part of its schedule.
        second.runUntil(first.now);
        expect(second.digest).toBe(first.digest);
      } else expect(again.digest).toBe(digest);
    }),
    { numRuns: caseCount(3, 16) },
  );
});

const fragile = `lab cluster --managers 1 --workers 2
docker service create -q --name web --replicas 2 --constraint node.role==worker nginx
lab property 'web.running >= 1'`;

test(
  'every shrunk counterexample replays as the same violation, and needs each of its faults',
  inFullRun,
  async () => {
    let shrunk = 0;
    await fc.assert(
      fc.asyncProperty(scripts, seeds, async (text, seed) => {
        const { workload } = saved(text);
        const { run, broken } = await runUnderFaults({ workload }, seed, { concurrent: 3 });
        if (broken === undefined) return;
        const { schedule } = run.session.faults;
        const found = await counterexampleOf({ workload }, { seed, schedule, failure: broken }, () => true);
        if (found === undefined) return expect.unreachable('the failure did not happen again');
        shrunk += Number(found.schedule.faults.length > 0);
        let err = '';
        const faults = fromSchedule(parseSchedule('', scheduleText(found.schedule)));
        const { passed } = await runAndPrint(
          { workload, seed, faults },
          { seed, ...quiet, err: (text) => (err += text) },
        );
        const { failure } = found;
        expect([passed, failure.property]).toEqual([false, broken.property]);
        if (failure.location === undefined) expect(err).toContain(propertyFailureText(failure));
        for (const fault of found.schedule.faults) {
          const rest = { faults: found.schedule.faults.filter((other) => other !== fault) };
          expect(
            isSameFailure(
              (await checkDefinition({ workload }, { seed, faults: fromSchedule(rest) })).broken,
              broken,
            ),
          ).toBe(false);
        }
      }),
      {
        numRuns: 20,
        examples: [
          [fragile, '1'],
          [fragile, '2'],
          // Any fault of a worker violates this one.
          ...['3', '4', '5', '6', '7'].map((seed): [string, string] => [
            fragile.replace('>= 1', '>= 2 within 1s'),
            seed,
          ]),
        ],
      },
    );
    expect(shrunk).toBeGreaterThan(2);
  },
);

async function shrink(text: string, schedule: string) {
  const subject = { workload: saved(`lab cluster --managers 1 --workers 2\n${text}`).workload };
  const found = { seed: '1', schedule: parseSchedule('', schedule) };
  const { broken } = await checkDefinition(subject, { seed: '1', faults: fromSchedule(found.schedule) });
  const smallest = broken && (await counterexampleOf(subject, { ...found, failure: broken }, () => true));
  return smallest && scheduleText(smallest.schedule);
}

test('a fault is shortened to the second, and loses the targets that it does not need', async () => {
  const text = `docker service create -q --name db --constraint node.hostname==worker1 nginx\nlab property 'db.running >= 1 within 20s'`;
  expect(await shrink(text, 'clock manager1 at 1s for 9s; pause worker1,worker2 at 12.3s for 90s')).toBe(
    'pause worker1 at 0s for 21s',
  );
});

test('a fault that only passes time becomes a wait', async () => {
  const text = `lab image app --exit 1 --after 100s\ndocker service create -q --name app app\nlab property 'app.running >= 1'\nsleep 40`;
  expect(await shrink(text, 'clock worker1 for 3m')).toMatch(/^wait until \d\ds$/);
});

test('no candidate has more machines down at once than the schedule had', () => {
  for (const { faults } of smallerSchedules(
    parseSchedule('', 'crash a at 5s for 20s; crash b at 3m for 20s'),
  )) {
    const [first, second] = faults;
    if (first && second) expect(second.start - endOf(first)).toBeGreaterThanOrEqual(60e6);
  }
});
