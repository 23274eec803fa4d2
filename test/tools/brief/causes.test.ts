// The cause and the remedy that a default report names, through each front end.

import { describe, expect, test } from 'vitest';
import { commandsOnScripts } from '../sweep/commands.ts';
import { unwrapped } from './unwrapped.ts';

const { run, campaign, search } = commandsOnScripts();
const small = 'lab cluster --managers 1 --workers 2';
const create = (flags: string) => `docker service create -q --name web ${flags} nginx`;
const pinned = '--constraint node.hostname==worker1';
const onWorkers = '--constraint node.role==worker';

describe('a command that fails under a fault', () => {
  const script = (...lines: readonly string[]) => [
    small,
    create(pinned),
    "lab property 'eventually web.running = 1 within 1m'",
    'docker node update --availability drain worker1',
    'lab faults begin; sleep 2',
    'docker node ls',
    ...lines,
  ];
  const activate = 'docker node update --availability active worker1';
  const faults = 'crash manager1 at 1s for 10s';

  test.each([activate, `${activate} 2>/dev/null || true`])('is the cause: %s', async (line) => {
    const text = unwrapped((await run(script(line, 'docker service ls; true'), { faults })).text);
    expect(text).toContain('web runs 0 of 1 replica, because worker1 is drained.');
    expect(text).toMatch(new RegExp(`cause \\S+ line 7: this command failed .*?: ${activate} .* fix Check`));
  });

  test('is not the cause if the run fails without it', async () => {
    const { text } = await run(script('true'), { faults });
    expect(text).not.toMatch(/^ +cause /m);
    expect(text).toMatch(/^ +fix +Make worker1 active again/m);
  });

  test('is not the cause if the violation needs the fault itself', async () => {
    const flags = { faults: `${faults}; crash worker1 at 1s`, repair: false };
    const { text } = await run(script(`until ${activate}; do sleep 5; done`), flags);
    expect(text).toContain('because worker1 is down');
    expect(text).not.toMatch(/^ +cause /m);
  });

  test('leads the report of a campaign, which fits a screen and has one command', async () => {
    const flags = { seeds: ['1'], targets: ['manager1'], faultKinds: ['crash'], verbose: false };
    const { out } = await campaign(script(`${activate}; true`), flags);
    expect(out).toMatch(/^FAILED .*cause +\S+ line 7: .*\n1 seed: 0 passed, 1 failed/s);
    expect(out.split('\n').length).toBeLessThanOrEqual(24);
    expect(out.match(/swarmlab (?:run|play)/g)).toHaveLength(1);
  });
});

test.each([
  // The machine is back just before the limit, so the task is no longer pending at the violation.
  [
    pinned,
    'web.running >= 1 within 1m',
    'crash worker1 for 59.9s',
    /because worker1 is down.*allows only worker1/,
  ],
  [
    `${onWorkers} --replicas 2`,
    'web.running <= 2',
    'isolate worker1 for 1m',
    /3 containers at once.*on worker1, but/,
  ],
  [
    `${onWorkers} --replicas 2`,
    'web.running >= 2 within 2s',
    'crash worker1 for 1m',
    /1 of 2 replicas ready.*more replicas/,
  ],
  [
    `${pinned} --restart-condition none`,
    'web.running >= 1 within 1m',
    'restart worker1',
    /does not restart.*condition to any/,
  ],
  [pinned, 'has quorum within 5s', 'crash manager1 for 1m', /no quorum.*manager1 \(the leader\)/],
  [
    `${onWorkers} --replicas 2 --mount src=d{{.Task.Slot}},dst=/data`,
    'web keeps its data',
    'crash worker1 for 1m',
    /loses its data.*local volume/,
  ],
])('%s, with "%s" under "%s"', async (flags, property, faults, expected) => {
  const { text } = await run([small, create(flags), `lab property '${property}'`], { faults });
  expect(unwrapped(text)).toMatch(expected);
  expect(text).toMatch(/\na\.sh: FAILED, .*\n$/);
});

test('seeds that fail with one cause are one entry', async () => {
  const flags = {
    seeds: ['1', '2'],
    faults: 'crash worker1 for 1m',
    property: ['web.running >= 1 within 30s'],
  };
  const { text } = await run([small, create(pinned)], flags);
  expect(unwrapped(text)).toMatch(/2 runs, 1 cause .* seeds 1 and 2 /);
  expect(text.match(/swarmlab run/g)).toHaveLength(1);
});

test('a search folds the machines that fail in one way, and fails only with --require', async () => {
  const lines = [small, create(pinned), create(pinned).replace('web', 'db').replace('worker1', 'worker2')];
  const flags = { spare: ['manager1'], verbose: false };
  const { out } = await search(lines, flags);
  expect(unwrapped(out)).toMatch(/^RESULT .* db runs 0 of 1 .* likewise worker1: web\.running/);
  expect(out.match(/swarmlab run/g)).toHaveLength(1);
  expect((await search(lines, { ...flags, require: 1 })).out).toMatch(/^FAILED/);
});

test('a pass is short, and says what it has left out', async () => {
  const flags = { seeds: ['1'], property: ['web.running >= 1 within 2m'], verbose: false };
  const { out } = await campaign([small, create(onWorkers), 'git pull || true'], flags);
  expect(out).toMatch(/^PASSED .*\n\n +held +web\.running/);
  expect(out).toMatch(/^ +not simulated .*git/m);
  expect(out.split('\n').length).toBeLessThanOrEqual(14);
});
