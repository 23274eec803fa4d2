// Properties in the playground: their states, and the pause at a violation.

import { describe, expect, test } from 'vitest';
import { withInput } from '../../../../src/lab/session/plan/input.ts';
import type { Plan } from '../../../../src/lab/session/plan/plan.ts';
import { planText } from '../../../../src/lab/session/plan/read.ts';
import { second } from '../../../../src/simulation/model/duration.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { Visit } from './visit.ts';

const create = 'docker service create -q --name web --constraint node.role==worker nginx';
const shop = `lab cluster --managers 1 --workers 1\n${create}\n`;

function plan(property: string, lines: Readonly<Record<string, string>>, until: string): Plan {
  const all = { '0s': `lab property '${property}'; ${create}`, ...lines };
  const typed = Object.entries(all).map(([at, type]) => ({ at, type }));
  return {
    swarmlab: 'plan',
    version: 1,
    seed: '1',
    cluster: { managers: 1, workers: 1 },
    lines: typed,
    until,
  };
}

const open = (given: Plan) => Visit.of({ kind: 'file', name: 'out.json', text: planText(given) });
const outage = { '20s': 'lab crash worker1', '30s': 'lab restart worker1' };

async function withShop(): Promise<Visit> {
  const cluster = { managers: 1 };
  const lines = [{ at: '0s', type: withInput('cat > shop.sh', shop) }];
  return await Visit.of({ kind: 'plan', plan: { swarmlab: 'plan', version: 1, seed: '1', cluster, lines } });
}

describe('an opened plan', () => {
  test('pauses at its violation, also when the past is played again', async () => {
    const page = await open(plan('web.running >= 1', outage, '1m'));
    await page.wait(0.2);
    const violation = {
      at: 20 * second,
      cause: 'web runs 0 of 1 tasks: worker1 is off',
      causeKind: 'interrupted',
      subject: 'web',
    };
    expect(page.pausedAt).toMatchObject(violation);
    await page.tell({ kind: 'seek', to: 15 * second });
    expect(page.states).toEqual(['web.running >= 1: holds']);
    await page.tell({ kind: 'speed', speed: 60 });
    await page.wait(0.5);
    expect(page.pausedAt).toMatchObject(violation);
    await page.tell({ kind: 'speed', speed: 60 });
    await page.wait(1);
    expect(page.frame.now).toBeGreaterThan(60 * second);
    expect(page.states).toEqual(['web.running >= 1: failed']);
  });

  test.each([
    ['an outage that outlasts its end', 'web.running >= 1 within 30s', { causeKind: 'no node' }],
    ['a condition that was never true', 'sometimes web.running >= 2', { wasNeverTrue: true }],
    ['an `eventually` property', 'eventually web.running >= 2 within 20s', {}],
  ])('goes on to the verdict of %s', async (_, property, more) => {
    const page = await open(plan(property, { '20s': 'lab crash worker1' }, '21s'));
    expect(page.pausedAt).toMatchObject({ property, verdict: 'violated', ...more });
  });

  test('that passes stays at its end, and shows its outage', async () => {
    const page = await open(plan('web.running >= 1 within 1m', outage, '70s'));
    expect(page.frame).toMatchObject({ now: 70 * second, speed: 60 });
    expect(page.frame.marks?.properties?.[0]?.outages).toEqual([
      { from: 20 * second, to: expect.any(Number) },
    ]);
    const states = [];
    for (const at of [2.5, 25, 69]) {
      await page.tell({ kind: 'seek', to: at * second });
      states.push(page.states[0]?.split(': ')[1]);
    }
    expect(states).toEqual(['not met yet', 'in outage', 'holds']);
  });
});

test('an `eventually` property is not shown as holding before `lab verdicts`', async () => {
  const page = await open(plan('all converged', { '20s': 'lab crash worker1' }, '21s'));
  expect(page.states).toEqual(['all converged: awaits end']);
  await page.type('lab verdicts');
  await page.wait(3);
  expect(page.states).toEqual(['all converged: held']);
  expect(page.output).toContain('all converged: held');
});

test('a violation while time is paused does not stop the next start', async () => {
  const page = await open(plan('web.running >= 1', {}, '20s'));
  await page.tell({ kind: 'speed', speed: 0 });
  await page.type('lab crash worker1');
  await page.tell({ kind: 'speed', speed: 1 });
  await page.wait(0.2);
  expect(page.frame.speed).toBe(1);
});

test('a new world has none of the outages and violations of the old one', async () => {
  const page = await open(
    plan('has quorum', { '1s': "lab property --persistent 'web.running >= 1 within 1m'", ...outage }, '50s'),
  );
  await page.type('lab seed 2');
  expect(page.frame.marks?.properties).toMatchObject([{ outages: [], metAt: undefined }]);
});

describe('in the terminal', () => {
  test('the counterexample of a campaign pauses at its violation', inFullRun, async () => {
    const page = await withShop();
    await page.type(
      "swarmlab campaign shop.sh --property 'web.running >= 1' --seeds 1..1; bash counterexample.sh",
    );
    await page.wait(2);
    expect(page.pausedAt?.property).toBe('web.running >= 1');
  });

  test('so does one that only the end of a run shows', async () => {
    const page = await withShop();
    await page.type(
      "swarmlab campaign shop.sh --property 'eventually web.running >= 2 within 5s' --seeds 1..1; bash counterexample.sh",
    );
    await page.wait(2);
    expect(page.pausedAt?.property).toBe('eventually web.running >= 2 within 5s');
  });

  test('`swarmlab run` shows its run on a new branch, which has the files', async () => {
    const page = await withShop();
    await page.type(
      "swarmlab run shop.sh --seed 1 --property 'web.running >= 1' --faults 'crash worker1 at 0s for 0s'",
    );
    await page.wait(0.5);
    expect(page.branches).toEqual(['main', 'run shop.sh']);
    expect(page.pausedAt?.property).toBe('web.running >= 1');
    expect(page.files).toEqual(['shop.sh']);
    // Typing in the past runs the command once more.
    await page.tell({ kind: 'branch', branch: 0 });
    await page.tell({ kind: 'speed', speed: 60 });
    await page.wait(0.2);
    await page.tell({ kind: 'seek', to: (page.frame.now ?? 0) - second });
    await page.type('lab crash manager1');
    await page.wait(0.2);
    expect(page.branches).toHaveLength(3);
  });

  test.each([
    ['swarmlab tolerance shop.sh', /does not run in the page.*swarmlab run FILE --faults/s],
    ['LANG=zh swarmlab tolerance shop.sh', /容错搜索/],
    ['swarmlab run quorum.ts', /only in Node.js.*swarmlab play quorum.ts/],
    ['swarmlab run shop.sh --dotenv .env', /does not take --dotenv/],
    ['swarmlab run shop.sh --seed', /usage in this shell/],
    ['swarmlab run shop.sh --faults melt', /swarmlab: --faults/],
    ['swarmlab run other.sh', /other.sh: there is no such file/],
  ])('`%s` says what to do', async (line, message) => {
    const page = await withShop();
    await page.type(line);
    await page.wait(0.1);
    expect(page.output).toMatch(message);
    expect(page.branches).toEqual(['main']);
  });
});
