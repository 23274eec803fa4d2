// The files that a campaign can start from, and the errors for all others.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { runAndCheck } from '../../src/campaign/run-plan.ts';
import { plansOf } from '../../src/campaign/setup.ts';
import { second } from '../../src/model/duration.ts';
import { Session } from '../../src/session/session.ts';
import { Terminals } from '../../src/shell/terminals.ts';
import { releasedSession } from '../released/sessions.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-beginning-'));
afterAll(() => rmSync(folder, { recursive: true }));

const plan = (...lines: readonly string[]) =>
  JSON.stringify({
    swarmlab: 'plan',
    cluster: { managers: 1 },
    lines: lines.map((line) => ({ at: '3s', type: line })),
  });

async function begin(name: string, text: string) {
  const file = join(folder, name);
  writeFileSync(file, text);
  // Scripts print their own errors.
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const said: string[] = [];
  const say = (sentence: string) => said.push(sentence.replace(`${folder}/`, ''));
  try {
    const planOf = await plansOf(file, [], say);
    return { lines: planOf('1').lines.map((line) => line.type), said };
  } catch (error) {
    return String(error).replace(`${folder}/`, '');
  } finally {
    stderr.mockRestore();
  }
}

test.each([
  ['plan.json', plan('docker service create -d --name web nginx', 'docker ps | grep web || true')],
  ['script.sh', 'docker service create -d --name web nginx'],
])('%s is the setup of each run', async (name, text) => {
  expect(await begin(name, text)).toMatchObject({
    lines: expect.arrayContaining(['docker service create -d --name web nginx']),
    said: [],
  });
});

test("a campaign checks a script's own properties, and ignores failures that the script handles", async () => {
  const script = `lab promise 'web.running >= 1'
lab cluster --managers 1 --workers 1
docker service rm web || true
docker service create --name web nginx
lab property 'has quorum'`;
  const result = await begin('properties.sh', script);
  expect(typeof result === 'string' ? result : result.lines.slice(0, 3)).toEqual([
    "lab property 'web.running >= 1'",
    'docker service create --name web nginx',
    "lab property 'has quorum'",
  ]);
});

test.each([
  ['cut.json', plan('docker ps').slice(0, -9), 'cut.json: the plan is not valid JSON: at line 1, '],
  [
    'service.json',
    plan('docker ps', 'docker service scale web=3'),
    'service.json: the command "docker service scale web=3" failed, and not because of a fault: web: Error response from daemon: service web not found',
  ],
  ['machine.json', plan('lab crash worker9'), 'lab crash: there is no machine worker9; there are'],
  ['promise.json', plan('lab promise web'), '"web" is not a condition'],
  ['old.json', releasedSession(1, 'quiet'), 'old.json: there is no plan for this world'],
  [
    'served.json',
    releasedSession(3, 'quiet'),
    'served.json: the session has no commands that create agent, cache and web (another docker client may have): start from a script that creates them',
  ],
  ['inner.json', plan('true && lab seed 7'), 'would replace the swarm and the seed of each run'],
  ['typo.sh', 'dokcer stack deploy -c shop.yml shop; sleep 1', 'dokcer: command not found'],
  ['missing.sh', 'docker stack deploy -c none.yml shop; sleep 1', 'open none.yml: no such file'],
  ['unknown.sh', "lab property 'wbe.running <= 1'", 'fails even without faults'],
  ['script.sh', 'dokcer ps', 'script.sh fails even without faults, for the reason above: fix that first'],
])('%s is rejected', async (name, text, sentence) => {
  const said = await begin(name, text);
  expect(said).toContain(sentence);
  expect(said).toMatch(/^ScenarioFailure: \w+\.(?:json|sh)\b[^\n]*$/);
});

test.each([
  [['docker ps', 'lab cluster --managers 1 --workers 2 --seed 7', 'docker node ls']],
  [['lab cluster --managers 1 --workers 2', 'lab seed 7 && docker node ls']],
])('the seeds of the campaign replace the seed of the lines %j', async (lines) => {
  const file = join(folder, 'own-seed.json');
  writeFileSync(file, plan(...lines));
  const planOf = await plansOf(file, ['managers 9'], () => {});
  const onEnd = vi.fn();
  const { broken } = await runAndCheck(planOf('3'), { onEnd });
  expect(onEnd.mock.calls[0]?.[0].beginning).toMatchObject({
    seed: '3',
    cluster: { managers: 1, workers: 2 },
  });
  expect(planOf('3').lines[1]?.type).toBe('docker node ls');
  expect(broken?.promise).toBe('managers 9');
});

test('a session may hold typing errors, which are reported', async () => {
  const session = new Session({ seed: '1', cluster: { managers: 1 }, fresh: false });
  const terminals = new Terminals({ session, print: () => {} });
  terminals.type('manager1', 'dokcer ps');
  terminals.type('manager1', 'docker service create -d --name web nginx');
  await terminals.advance(10 * second, () => true);
  expect(await begin('session.json', session.save())).toMatchObject({
    lines: expect.arrayContaining(['docker service create -d --name web nginx']),
    said: ['session.json: "dokcer ps" fails even without faults: dokcer: command not found'],
  });
});

test.each([
  [
    'waits.sh',
    `lab cluster --managers 1 --workers 3
docker service create -d --name web --replicas 3 --constraint node.role==worker nginx
lab wait converged web`,
  ],
  [
    'waits.mjs',
    `export default { title: 'waits', cluster: { managers: 1, workers: 3 }, script(lab) {
  lab.service.create('web', { image: 'nginx', replicas: 3, constraints: ['node.role==worker'] });
  lab.untilConverged('web');
} };`,
  ],
])('with every seed, the faults begin only after the wait of %s has ended', async (name, text) => {
  const file = join(folder, name);
  writeFileSync(file, text);
  const planOf = await plansOf(file, ['web.running >= 2'], () => {});
  for (const seed of ['2', '3', '4', '5', '6']) {
    const { lines, ...rest } = planOf(seed);
    const first = lines.findIndex(({ type }) => /^lab (crash|pause|isolate|clock)|drain/.test(type));
    const check = { at: lines[first]?.at ?? '', type: "lab expect 'web.running == 3'" };
    const { broken } = await runAndCheck({ ...rest, lines: [...lines.slice(0, first), check] });
    expect([seed, broken]).toEqual([seed, undefined]);
  }
});

test('a campaign does not repeat waits for a time, for a command or in the background', async () => {
  const script = `docker service create -d --name web nginx
lab wait converged &
lab wait 1.5s; lab wait to 20s; lab wait until true; lab wait 'web.running >= 1' --timeout 1m`;
  const result = await begin('other-waits.sh', script);
  const lines = typeof result === 'string' ? [result] : result.lines;
  expect(lines.filter((line) => line.startsWith('lab wait'))).toEqual([
    "lab wait 'web.running >= 1' --timeout 1m",
  ]);
});
