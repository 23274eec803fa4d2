// A client as a workload of `swarmlab/testing`.

import { readFileSync } from 'node:fs';
import Docker from 'dockerode';
import { type Client, type PlanOptions, plans } from 'swarmlab/testing';
import { expect, test } from 'vitest';
import { holds } from '../../support/brief-library.ts';
import { inFullRun } from '../../support/tiers.ts';

const base = { managers: [1], workers: [1], setup: ['docker service create --name web --replicas 2 nginx'] };
const crashes = { kinds: ['crash'], targets: ['worker1'], rounds: 1 } as const;

/** The error with which the predicate rejects. */
async function failureOf(property: string, options: PlanOptions) {
  const thrown = await holds(property)
    .assert(plans({ ...base, faults: crashes, ...options }), { numRuns: 5, seed: 1 })
    .then(
      () => expect.unreachable('the property held'),
      (error) => error.cause,
    );
  return { report: String(thrown.message), cause: thrown.cause };
}

test('a violation ends the pending calls of the client, and its report replays it', async () => {
  let [started, ended] = [0, 0];
  const client: Client = async (swarm) => {
    started += 1;
    const docker = new Docker(swarm.address());
    try {
      const events = await docker.getEvents();
      const lost = new Promise((resolve) => events.on('error', resolve).resume());
      await docker.listServices().catch(() => lost);
      await swarm.sleep('1m');
    } finally {
      ended += 1;
    }
  };
  const { report } = await failureOf('web.running >= 2', { client });
  expect(ended).toBe(started);
  expect(report).toMatch(/^web.running >= 2: violated/);
  expect(report).toMatch(/fault +crash of worker1 (?:before|after) request 2/);
  const [, seed = '', faults = ''] =
    /replay: \{ seed: '(\d+)', managers: 1, workers: 1, faults: '(.*)' \},$/.exec(report) ?? [];
  const replay = { seed, managers: 1, workers: 1, faults };
  expect((await failureOf('web.running >= 2', { client, replay })).report).toBe(report);
  const early = { ...replay, faults: 'crash worker1 before request 2 for 30s' };
  expect((await failureOf('web.running >= 2', { client, replay: early })).report).toMatch(
    /manager1 {2}GET \/events {2}200\n.*lab crash worker1\n.*GET \/services {2}no response\n/,
  );
  expect(ended).toBe(started);
});

test('a client that never returns does not keep a violation from being reported', inFullRun, async () => {
  const client: Client = (swarm) => swarm.sleep('1m').catch(() => new Promise(() => {}));
  const replay = { seed: '1', managers: 1, workers: 1, faults: 'crash worker1 at 1s' };
  expect((await failureOf('web.running >= 2', { client, replay })).report).toContain('violated');
});

test('an exception fails the workload, with its place', async () => {
  const error = new Error('the tool is broken');
  const { report, cause } = await failureOf('all converged', { client: () => Promise.reject(error) });
  expect(report).toMatch(
    /^the workload succeeds: violated at .*client\.slow\.test\.ts: line \d+ fails without an injected fault: the tool is broken\n.*none was injected/s,
  );
  const [, line] = /client\.slow\.test\.ts: line (\d+)/.exec(report) ?? [];
  expect(readFileSync(new URL(import.meta.url), 'utf8').split('\n')[Number(line) - 1]).toContain(
    'const error =',
  );
  expect(cause).toBe(error);
});

test('a failure that does not happen again says what the cause may be', async () => {
  let calls = 0;
  const client: Client = async () => expect(calls++).toBeGreaterThan(0);
  expect((await failureOf('all converged', { client })).report).toContain('This did not fail again');
});

test('a setup that fails is not a pass', async () => {
  const options = { setup: ['docker service create --nmae web nginx'], client: async () => {} };
  expect((await failureOf('all converged', options)).report).toMatch(/^The plan was not tested/);
});

test.each([
  [{ replay: { seed: '1', faults: 'none' } }, 'needs `managers` and `workers`'],
  [{ client: async () => {}, replay: { seed: '1', faults: 'none' } }, 'needs `managers` and `workers`'],
  [{ client: async () => {}, replay: { seed: '1', faults: 'crsh worker1' } }, 'did you mean crash?'],
])('%j is refused', (options, message) => {
  expect(() => plans(options)).toThrow(message);
});
