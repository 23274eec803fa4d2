// Faults at the requests of a client in manual time.

import Docker from 'dockerode';
import { type Client, type PlanOptions, plans } from 'swarmlab/testing';
import { expect, test, vi } from 'vitest';
import { holds } from '../../support/brief-library.ts';
import { inFullRun } from '../../support/tiers.ts';

vi.stubEnv('SWARMLAB_VERBOSE', '1');

const base = { managers: [3], workers: [1], setup: ['docker service create --name web nginx:1.27'] };

async function update(docker: Docker): Promise<void> {
  const service = docker.getService('web');
  const { Spec, Version } = await service.inspect();
  Spec.TaskTemplate.ContainerSpec.Image = 'nginx:1.28';
  await service.update({ _query: { version: Version.Index }, _body: Spec });
}

const updates: Client = (swarm) => update(new Docker(swarm.address()));

/** @returns the report, or `held` */
function replayed(faults: string, options: PlanOptions, property = 'all converged'): Promise<string> {
  const replay = { seed: '1', managers: 3, workers: 1, faults };
  return holds(property)
    .assert(plans({ ...base, ...options, replay }), { numRuns: 1 })
    .then(
      () => 'held',
      (error) => String(error.cause?.message ?? error.message),
    );
}

test.each([
  ['crash manager1 before request 2 for 1s', 'socket hang up', '1.27'],
  ['crash leader after request 2 for 1s', 'no error', '1.28'],
  ['lose response to request 2', 'socket hang up', '1.28'],
  ['lose response to request 1 of POST /services/web/update', 'socket hang up', '1.28'],
  ['conflict with request 2', 'update out of sequence', '1.27'],
])('%s: the update ends with "%s", and the image is %s', async (faults, message, tag) => {
  let seen = 'no error';
  const client: Client = (swarm) => updates(swarm).catch((error) => (seen = error.message));
  expect(await replayed(faults, { client }, `eventually image web nginx:${tag}`)).toBe('held');
  expect(seen).toContain(message);
});

test('the repair comes on time after a fault that a request has placed', async () => {
  const client: Client = async (swarm) => {
    await swarm.sleep('7s');
    await updates(swarm).catch(() => swarm.sleep('1m'));
    throw new Error('the end');
  };
  const report = await replayed('crash managers before request 2 for 20s', { client });
  expect(report).toMatch(/lab crash manager1 manager2 manager3\n {4}sleep 20\n/);
});

test('the log shows each fault in its place', async () => {
  const report = await replayed('pause worker1 after request 1; conflict with request 2', {
    client: updates,
  });
  expect(report).toContain('fails because of a fault');
  expect(report.replace(/ {2}\d\d:\d\d\.\d+/g, '')).toMatch(
    /1 {2}manager1 {2}GET \/services\/web {2}200\n +>> {2}lab pause worker1\n +>> {2}# another writer .*\n +2 {2}manager1 {2}POST .* 500 /,
  );
});

test.each(['crash leader after request 3', 'lose response to request 3', 'conflict with request 1'])(
  '"%s" hits nothing, so it is not tested',
  async (faults) => {
    expect(await replayed(faults, { client: updates })).toMatch(
      /^the fault schedule: not tested: .*sent 2 requests/,
    );
  },
);

/** Its flaw: no new task means to it that there is nothing to wait for. It reports a success that is none by throwing. */
const trusting: Client = async (swarm) => {
  const docker = new Docker(swarm.address());
  const newTasks = async () =>
    (await docker.listTasks()).filter(({ Spec }) => Spec.ContainerSpec.Image === 'nginx:1.28');
  try {
    await update(docker);
    await newTasks();
    await swarm.sleep('2s');
    if ((await newTasks()).length > 0) return;
  } catch {
    return;
  }
  throw new Error('success without a new task');
};

test('random rounds find a flaw that needs a fault between two requests', async () => {
  const faults = { kinds: ['partition'], targets: ['leader'], rounds: 1 } as const;
  const result = holds('all converged').assert(plans({ ...base, faults, client: trusting }), {
    numRuns: 40,
    seed: 1,
    includeErrorInReport: true,
  });
  await expect(result).rejects.toThrow(
    /success without a new task.*faults: 'partition manager1 after request 2/s,
  );
});

test('the search finds it too, and reports it once', inFullRun, async () => {
  const result = holds('all converged').assertEveryRequest(plans({ ...base, client: trusting }));
  const report = await result.catch((error) => String(error.message));
  expect(report).toMatch(/^run 6: the workload succeeds: violated .* success without a new task/);
  expect(report).toContain("faults: 'isolate manager1 after request 2 for 30s' }");
  expect(report).not.toContain('did not fail again');
  expect(report).toMatch(
    /\n\d+ runs: \d+ passed, 1 failed.*\nRequests without faults: 4 \(1 write\), with faults at 4\n/s,
  );
});

test('a client that retries passes the search, whose summary names the folded polls', async () => {
  const client: Client = async (swarm) => {
    const docker = new Docker(swarm.address());
    for (let i = 0; i < 5; i++) await docker.version().catch(() => {});
    while (await update(docker).then(() => false, Boolean)) await swarm.sleep('5s');
  };
  const predicate = holds('eventually image web nginx:1.28');
  await predicate.assertEveryRequest(plans({ ...base, client, faults: { kinds: ['crash'] } }));
  expect(predicate.faults.byKind).toEqual({ crash: 6, 'lost-response': 5, conflict: 1 });
  expect(predicate.summary).toContain('2 repeated polls (GET /version)');
});

test('a write that does not come again keeps the search from passing', async () => {
  let calls = 0;
  const client: Client = async (swarm) => calls++ === 0 && updates(swarm);
  const result = holds('all converged').assertEveryRequest(
    plans({ ...base, client, faults: { kinds: ['crash'] } }),
  );
  await expect(result).rejects.toThrow('not tested: 4 faults hit nothing');
});

test('a client that sends no request is not tested', async () => {
  const result = holds('all converged').assertEveryRequest(plans({ ...base, client: async () => {} }));
  await expect(result).rejects.toThrow('sent no request');
});

test('a client that never returns is stopped in real time, and is not run again', async () => {
  let calls = 0;
  const client: Client = () => new Promise(() => calls++);
  const report = await replayed('none', { client, timeout: '50ms' });
  expect(report).toContain('it has not returned after 50ms of real time. Time is manual');
  expect(calls).toBe(1);
});

test.each<[PlanOptions, string]>([
  [{ timeout: '1s' }, 'plans.timeout needs `client` or `program`'],
  [{ client: updates, timeout: '0s' }, 'plans.timeout must be more than 0s'],
  [{ client: updates, program: { command: ['true'] } }, 'remove one of them'],
  [{ program: { command: [] } }, '`command` is empty'],
  [{ program: { command: ['true'] }, speed: 0 }, 'time cannot be manual for a program'],
  [{ program: { command: ['true'], restart: true } }, 'give it a `duration`'],
  [
    { program: { command: ['true'], onSuccess: ['eventually has quorum'] } },
    'is a property, not a condition',
  ],
  [
    { program: { command: ['true'], duration: '1s', onSuccess: ['has quorum'] } },
    'is for a program that ends',
  ],
])('%j is refused', (options, message) => {
  expect(() => plans(options)).toThrow(message);
});
