// What `holds` and `assertScenario` find, or say that they have left out, however few plans they run.

import fc from 'fast-check';
import { type Lab, plans } from 'swarmlab/testing';
import { describe, expect, test } from 'vitest';
import type { PlanOptions } from '../../../src/apps/testing/plan-options.ts';
import type { LabProperty } from '../../../src/lab/api/custom-property.ts';
import { assertScenario, holds } from '../../support/brief-library.ts';
import { inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';

const onWorkers = '--constraint node.role==worker';
const small = { managers: 1, workers: 2 };
const crashes = { kinds: ['crash'] } as const;

/** Without random faults, so that only the obligations can find a flaw. */
async function obligationsOf(property: string, options: PlanOptions) {
  const predicate = holds(property);
  const withoutRounds = plans({ ...options, faults: { spare: ['manager1'], ...options.faults } }).map(
    (plan) => ({
      ...plan,
      faults: { options: plan.faults?.options ?? {}, rounds: [] },
    }),
  );
  const report = await predicate.assert(withoutRounds, { seed: 1, numRuns: 1 }).catch(({ cause }) => cause);
  return {
    verdict: predicate.verdict,
    caveats: predicate.caveats.map(({ id }) => id),
    report: String(report),
  };
}

function deploy(...services: readonly string[]): (lab: Lab) => void {
  return (lab) => {
    for (const flags of services) lab.docker(`service create ${flags} nginx`);
  };
}

describe('the obligations', () => {
  test('lose a manager with a task while it leads, unless the leader is spared', async () => {
    const property = 'web.running >= 1 within 30s';
    const system = {
      cluster: { managers: 3, workers: 1 },
      setup: (lab: Lab) => {
        deploy('--name web --constraint node.hostname!=manager1 --constraint node.role==manager')(lab);
        lab.lead('manager1');
      },
    };
    const { verdict, report } = await obligationsOf(property, {
      ...system,
      faults: { ...crashes, spare: ['workers'] },
    });
    expect(verdict).toBe('violated');
    expect(report).toMatch(/lead manager[23]/);
    // A follower that returns may take over, so there is only one round.
    const once = { ...system, faults: { ...crashes, rounds: 1 } };
    expect((await obligationsOf(property, once)).verdict).toBe('held');
  });

  test.each(
    tierItems(
      [
        [['crash', 'registry'], 'violated'],
        [['crash'], 'held'],
      ] as const,
      { inGate: (_, i) => i === 1 },
    ),
  )('of the kinds %j end as %s for an image that has to be pulled', inBothTiers, async (kinds, verdict) => {
    const system = { cluster: small, setup: deploy(`--name web ${onWorkers}`), faults: { kinds } };
    expect((await obligationsOf('web.running >= 1 within 1m', system)).verdict).toBe(verdict);
  });

  test('take away the room that other services leave', inFullRun, async () => {
    const large = `${onWorkers} --reserve-memory 5g`;
    const system = {
      cluster: { managers: 1, workers: 3 },
      setup: (lab: Lab) => {
        lab.node.update('worker3', { availability: 'pause' });
        deploy(`--name batch ${large}`, `--name web ${large}`)(lab);
        lab.node.update('worker3', { availability: 'active' });
      },
    };
    const under = (faults: NonNullable<PlanOptions['faults']>) =>
      obligationsOf('web.running >= 1 within 1m', { ...system, faults });
    expect((await under({ concurrent: 2 })).verdict).toBe('violated');
    expect((await under({ concurrent: 2, spare: ['manager1', 'worker3'] })).caveats).toContain(
      'never-lost-together',
    );
    expect(await under({ concurrent: 1 })).toMatchObject({ verdict: 'held', caveats: [] });
  });

  test.each(
    tierItems([
      ['a restart delay', '--restart-delay 2m', '5s'],
      ['the heartbeat', '', '1m'],
    ]),
  )('outlast %s', inBothTiers, async (_, flags, heartbeat) => {
    const setup = (lab: Lab): void => {
      lab.swarm.setDispatcherHeartbeat(heartbeat);
      lab.wait('10s');
      deploy(`--name cron ${onWorkers} ${flags}`)(lab);
    };
    const faults = { kinds: ['isolate'], rounds: 1 } as const;
    expect((await obligationsOf('cron.running <= 1', { cluster: small, setup, faults })).verdict).toBe(
      'violated',
    );
  });
});

describe('the hard faults', () => {
  const runs = 'web.running >= 1 within 1m';
  const withNeed = (lab: Lab): void => {
    lab.network.create('net');
    lab.image('web:1', { needs: ['db:80'] });
    deploy('--name db --network net --constraint node.hostname==worker1')(lab);
    lab.docker(
      `service create --name web --network net ${onWorkers} --constraint node.hostname!=worker1 web:1`,
    );
  };
  const behind =
    (...backends: string[]) =>
    (lab: Lab): void => {
      deploy('--name web -p 80:80 --constraint node.role==manager')(lab);
      lab.loadBalancer('lb', { port: 80, backends });
      lab.wait('10s');
    };
  const withClient = (lab: Lab): void => {
    lab.network.create('net');
    deploy(
      '--name api --network net --constraint node.role==manager',
      `--name web --network net ${onWorkers}`,
    )(lab);
    lab.wait('5s');
  };

  test.each<[string, string, PlanOptions, PlanOptions]>(
    tierItems<[string, string, PlanOptions, PlanOptions]>([
      [
        'lose a task with the quorum',
        runs,
        {
          setup: deploy(`--name web ${onWorkers} --constraint node.hostname!=worker4`),
          faults: { ...crashes, concurrent: 2, spare: ['worker4'] },
        },
        { faults: { ...crashes, concurrent: 2 } },
      ],
      [
        'lose a task with the service that it needs',
        runs,
        { setup: withNeed, faults: { concurrent: 2 } },
        { faults: { concurrent: 1 } },
      ],
      [
        'lose the backends of a balancer',
        'web responds via lb within 30s',
        { setup: behind('worker4:80'), faults: { concurrent: 1 } },
        { setup: behind('worker3:80', 'worker4:80') },
      ],
      [
        'close the overlay port of a task',
        'web:80 responds from api within 1m',
        { setup: withClient, faults: { kinds: ['crash', 'closed-port'] } },
        { faults: { kinds: ['crash'] } },
      ],
    ]),
  )('%s, if the options allow it', inBothTiers, async (_, property, flawed, remedy) => {
    const system = { cluster: { managers: 1, workers: 4 }, ...flawed };
    expect((await obligationsOf(property, system)).verdict).toBe('violated');
    expect((await obligationsOf(property, { ...system, ...remedy })).verdict).not.toBe('violated');
  });
});

describe('under fc.asyncProperty, the predicate', () => {
  const check = (flags: string, options: PlanOptions = {}) => {
    const swarms = plans({ cluster: small, setup: deploy(`--name web ${onWorkers} ${flags}`), ...options });
    const predicate = holds('web.running >= 1 within 1m', { failOn: 'caveat' });
    return fc.check(fc.asyncProperty(swarms, predicate), { seed: 1, numRuns: 2 });
  };

  test('meets the obligations', inFullRun, async () => {
    expect(String((await check('--restart-max-attempts 5')).errorInstance)).toContain('violated');
    expect((await check('')).errorInstance).toBeNull();
  });

  test('has a caveat for those that are out of reach', async () => {
    const { errorInstance } = await check('', {
      cluster: { managers: 1, workers: 1 },
      faults: { kinds: ['clock'] },
    });
    expect(String(errorInstance)).toContain('open-obligation');
  });
});

test('a listed kind of fault that no plan has injected is a caveat', async () => {
  const predicate = holds('web.running >= 1 within 2m');
  const swarms = plans({
    cluster: small,
    setup: deploy(`--name web ${onWorkers}`),
    faults: { kinds: ['crash', 'torn-write'] },
  });
  await predicate.assert(swarms, { seed: 1, numRuns: 2 });
  const missed = predicate.caveats.filter(({ id }) => id === 'never-injected');
  expect(missed.map(({ subject }) => subject)).toEqual(['torn-write']);
});

describe('an assertion that no fault has reached', () => {
  const script = (lab: Lab): void => {
    deploy('--name web --constraint node.hostname==worker1')(lab);
    lab.wait('1m');
    lab.expect('web.running >= 1');
  };

  test('is a caveat of a test without a property', async () => {
    const caveatsOf = async (...properties: string[]) => {
      const predicate = holds(...properties);
      await predicate.assert(plans({ cluster: small, setup: script, faults: crashes }), {
        seed: 1,
        numRuns: 1,
      });
      return predicate.caveats.map(({ id }) => id);
    };
    expect(await caveatsOf()).toContain('unchecked-fault');
    expect(await caveatsOf('eventually web.running = 1')).not.toContain('unchecked-fault');
  });

  test('is a caveat if a fault seems meant for the time before it', async () => {
    const run = (at: string) =>
      assertScenario(
        { title: 't', cluster: small, script },
        {
          properties: ['eventually web.running = 1'],
          faults: `crash worker1 at ${at} for 1m`,
          failOn: 'caveat',
        },
      );
    await expect(run('10s')).rejects.toThrow('unchecked-fault');
    await run('0s');
  });
});

describe('a condition in TypeScript', () => {
  const script = (lab: Lab): void => {
    lab.faults.begin();
    lab.service.create('web', { image: 'nginx', constraints: ['node.hostname==worker1'] });
    lab.wait('3m');
  };
  const run = (condition: LabProperty['holds'], faults: string) =>
    assertScenario(
      { title: 't', cluster: small, script },
      {
        properties: [{ name: 'up', when: 'always', within: '1m', holds: condition }],
        faults,
        failOn: 'caveat',
        accept: ['open-obligation', 'only-manager'].map((caveat) => ({ caveat, reason: 'one fault' })),
      },
    );

  test('has a caveat if a fault delays its start beyond its limit', async () => {
    const isUp = (lab: Lab): boolean => lab.alive('web').length > 0;
    await expect(run(isUp, 'crash worker1 at 100ms for 2m')).rejects.toThrow('late-start');
    await run(isUp, 'crash worker1 at 100ms for 20s');
  });

  test('may run a docker command on a service that is created later', () =>
    run((lab) => lab.service.ps('web').length > 0, 'crash worker2 for 1m'));
});
