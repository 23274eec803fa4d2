// swarmlab/testing: verdicts, reports and generators.

import fc from 'fast-check';
import {
  clusters,
  faults,
  type Lab,
  type LabProperty,
  type Plan,
  planOf,
  plans,
  services,
} from 'swarmlab/testing';
import { describe, expect, test } from 'vitest';
import { holds } from '../../support/brief-library.ts';
import { inBothTiers, inFullRun } from '../../support/tiers.ts';

const web = 'docker service create --name web --replicas 3 nginx';
const crash = planOf({ managers: 3, workers: 2 }, '1', [web, 'lab crash worker1 worker2; sleep 60']);

async function failureOf(plan: Plan, ...properties: (string | LabProperty)[]): Promise<string> {
  return await holds(...properties)(plan).then(
    () => 'held',
    (error: unknown) => (error instanceof Error ? error.message : 'no error'),
  );
}

describe('a violated property', () => {
  test('is reported with one fault, also under fc.asyncProperty', inFullRun, async () => {
    const swarms = plans({ setup: [web], faults: { kinds: ['crash'] } });
    const details = await fc.check(fc.asyncProperty(swarms, holds('web.running >= 3')), { numRuns: 20 });
    const message = details.errorInstance instanceof Error ? details.errorInstance.message : '';
    expect(message).toMatch(/^web\.running >= 3: violated at 00:\d\d\.\d{3}: 2 of web run\n/);
    expect(message).toMatch(/web runs 2 of 3 tasks: \w+ is off/);
    expect(message).toMatch(/managers: 3, workers: 2, faults: 'crash \w+ at 0s for \w+' },$/);
  });

  test('can be written in TypeScript', async () => {
    const allRun: LabProperty = {
      name: 'three tasks of web run',
      when: 'always',
      holds: (lab) => lab.running('web').length === 3,
      within: '2s',
    };
    expect(await failureOf(crash, allRun)).toMatch(/^three tasks of web run: violated at /);
    expect(await failureOf(crash, { ...allRun, when: 'eventually', within: '2m' })).toBe('held');
  });
});

const plan = (...lines: string[]) => planOf({ managers: 1, workers: 1 }, '1', lines);

test('a malformed property is rejected before any plan runs', () => {
  expect(() => holds('web runs')).toThrow('"web runs" is not a condition');
  const property = { name: 'p', when: 'always', holds: () => true } as const;
  expect(() => holds({ ...property, within: '5' })).toThrow('"within" of the property "p"');
  expect(() => holds(JSON.parse('{ "name": "p", "when": "allways" }'))).toThrow('did you mean always?');
});

describe('a command that fails for a reason of its own fails the test', () => {
  test.each([
    ['docker stack deploy -c none.yml shop', 'open none.yml: no such file or directory'],
    ['docker service create --name web --replica 3 nginx', 'unknown flag: --replica'],
    ['docker service scale wbe=3 2> /dev/null | cat', 'service wbe not found'],
    ['docker network create --bad x && echo ok', 'unknown flag: --bad'],
    ['ssh worker1 docker node ls; true', 'This node is not a swarm manager'],
    ['dokcer node ls', 'dokcer: command not found'],
    ['cd nowhere', 'No such file or directory'],
    ['if true; fi', 'syntax error'],
    ['false', 'exit status 1'],
    ['exit 3', 'exit status 3'],
    ['lab crash worker9', 'there is no machine worker9'],
    ['lab crahs worker1', 'unknown command: lab crahs'],
  ])('%s', async (line, message) => {
    for (const before of [[], ['lab clock worker1 --offset 1s']]) {
      const failure = await failureOf(plan(...before, line), 'leader');
      expect(failure).toContain(`The plan was not tested: the command ${JSON.stringify(line)} failed`);
      expect(failure).toContain(message);
    }
  });

  test.each([
    ['docker service rm old || true'],
    ['if docker service inspect old; then echo found; fi'],
    ["! ssh worker1 'docker node ls'"],
    ['[ -f nothing ] && echo found; true'],
    ['lab crash manager1', 'docker node ls'],
    ['systemctl stop docker', 'docker node ls'],
    ['lab crash manager1', web, 'lab repair; lab wait leader', 'docker service scale web=2'],
    ['lab crash worker1', 'lab wait --timeout 1s node worker1 disconnected || true'],
  ])('but not %j, whose failure is handled or due to a fault', async (...lines) => {
    expect(await failureOf(plan(...lines), 'all converged')).toBe('held');
  });
});

describe('a property is not tested', () => {
  const custom = (condition: (lab: Lab) => unknown, when = 'always'): LabProperty =>
    Object.assign(JSON.parse(`{ "name": "p", "when": "${when}" }`), { holds: condition });

  test.each([
    [custom(async () => false), 'its condition returned a Promise'],
    [custom(() => Promise.reject(new Error('late')), 'eventually'), 'its condition returned a Promise'],
    [custom((lab) => lab.nodes()), 'its condition returned an array; it must return true or false'],
    [custom((lab) => lab.nodes().length), 'its condition returned a value of type number'],
    [custom(() => JSON.parse('{')), 'its condition threw SyntaxError'],
    [custom((lab) => lab.running('wbe').length < 9), 'there is no service wbe'],
    [custom((lab) => lab.crash('worker1') ?? true), 'its condition changed the swarm'],
    ['wbe.running <= 3', 'there is no service wbe; did you mean web?'],
  ])('%#', async (property, message) => {
    const failure = await failureOf(plan(web), property);
    expect(failure).toMatch(/^\S.*: not tested: /);
    expect(failure).toContain(message);
  });
});

test('properties apply to every world of a plan', async () => {
  const lines = [web, 'lab cluster --managers 1 --workers 1', web, 'lab crash worker1'];
  expect(await failureOf(plan(...lines), 'web.running >= 3')).toContain('violated');
  const two: LabProperty = {
    name: 'two nodes',
    when: 'eventually',
    holds: (lab) => lab.nodes().length === 2,
  };
  expect(await failureOf(plan('sleep 1', 'lab cluster --managers 1 --workers 2'), two)).toContain('violated');
});

test('a condition in TypeScript can read with docker, and sees time pass without events', async () => {
  const listed: LabProperty = {
    name: 'listed',
    when: 'eventually',
    holds: (lab) => lab.docker('service ls -q') !== '',
  };
  expect(await failureOf(plan(web), listed)).toBe('held');
  const early: LabProperty = {
    name: 'early',
    when: 'always',
    holds: (lab) => lab.seconds < 60 || lab.seconds > 90,
  };
  expect(await failureOf(plan('lab crash manager1 worker1; sleep 600'), early)).toContain(
    'violated at 01:00.000',
  );
});

test('the predicate counts its runs and the faults that were injected', async () => {
  const predicate = holds('all converged');
  await predicate(plan('lab crash manager1'));
  await predicate(plan('lab pause worker1'));
  expect([predicate.runs, predicate.faults]).toEqual([
    2,
    { total: 2, byKind: { crash: 1, pause: 1 }, leader: 1 },
  ]);
});

describe('the generators', () => {
  test('keep faults within a minority, of the managers and of all machines', inBothTiers, () => {
    const drawn = clusters().chain((cluster) => fc.tuple(fc.constant(cluster), faults(cluster)));
    fc.assert(
      fc.property(drawn, ([{ managers, workers = 0 }, lines]) => {
        for (const line of lines) {
          const hit = new Set(
            line.includes('repair')
              ? []
              : line.replace(/(?<=lab (?:partition|cut) \S+) \S+/g, '').match(/\b(?:manager|worker)\d+/g),
          );
          expect(hit.size).toBeLessThanOrEqual((managers + workers - 1) / 2);
          const hitManagers = [...hit].filter((name) => name.startsWith('manager'));
          expect(hitManagers.length).toBeLessThanOrEqual((managers - 1) / 2);
        }
      }),
    );
  });

  test('make services that docker accepts', inBothTiers, async () => {
    const swarms = services('shop').map((line) => planOf({ managers: 1, workers: 2 }, '1', [line]));
    await fc.assert(fc.asyncProperty(swarms, holds('eventually converged shop')), { numRuns: 10 });
  });
});
