// The files that a campaign can start from, and the errors for all others.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { Session } from '../../../src/lab/session/session.ts';
import { Terminals } from '../../../src/lab/shell/terminals.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { prepareCampaign } from '../../../src/tools/campaign/setup.ts';
import { type CampaignOptions, runJob, seedRunner } from '../../../src/tools/campaign/spec.ts';
import { releasedSession } from '../../stored/sessions.ts';
import { defaults } from './harness.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-beginning-'));
afterAll(() => rmSync(folder, { recursive: true }));

const planWith = (more: object, ...lines: readonly string[]) =>
  JSON.stringify({
    swarmlab: 'plan',
    cluster: { managers: 1 },
    lines: lines.map((line) => ({ at: '3s', type: line })),
    ...more,
  });
const plan = (...lines: readonly string[]) => planWith({}, ...lines);

async function prepare(name: string, text: string, options: Partial<CampaignOptions> = {}) {
  writeFileSync(join(folder, name), text);
  const campaign = await prepareCampaign(join(folder, name), { ...defaults, ...options });
  return { ...campaign, run: seedRunner(campaign.spec, campaign.files) };
}

const web = 'docker service create -d --name web nginx';

test.each([
  ['plan.json', plan(web, 'docker ps | grep web || true')],
  ['script.sh', `docker service rm web || true\n${web}\ngrep -q x /etc/hostname\ntrue`],
  ['old.json', releasedSession(1, 'quiet')],
  ['served.json', releasedSession(3, 'quiet')],
  [
    'scenario.mjs',
    "export default { title: 't', cluster: { managers: 3 }, script: (lab) => void lab.service.create('web', { image: 'nginx' }) };",
  ],
])('%s runs under faults', async (name, text) => {
  // Some other kinds of fault do not apply to a single machine.
  const { run } = await prepare(name, text, {
    properties: ['eventually web.running >= 1'],
    faults: { kinds: ['crash'] },
  });
  const { passed, faults, properties } = await run('2');
  expect([passed, properties]).toMatchObject([true, [{ wasTrue: true, sawFault: true }]]);
  expect(faults?.total).toBeGreaterThan(0);
});

test('the default property applies only if there is no other', async () => {
  expect((await prepare('plain.sh', web)).spec.properties).toEqual(['all converged']);
  const { spec, run } = await prepare(
    'own.sh',
    `lab property 'has quorum'\nlab cluster --managers 3 --workers 0\n${web}`,
  );
  expect(spec.properties).toEqual([]);
  expect((await run('1')).properties).toMatchObject([{ property: 'has quorum', sawFault: true }]);
});

test.each([
  ['cut.json', plan('docker ps').slice(0, -9), 'cut.json: the plan is not valid JSON: at line 1, '],
  [
    'service.json',
    plan('docker ps', 'docker service scale web=3'),
    'service.json: the command "docker service scale web=3" failed, and not because of a fault: web: Error response from daemon: service web not found',
  ],
  ['machine.json', plan('lab crash worker9'), 'lab crash: there is no machine worker9; there are'],
  ['property.json', plan('lab property web'), '"web" is not a condition'],
  ['other.json', '{ "name": "shop" }', 'this is not a saved session'],
  [
    'typo.sh',
    'true\ndokcer stack deploy -c shop.yml shop; sleep 1',
    /line 2: the command .*dokcer: command not found/,
  ],
  ['missing.sh', 'docker stack deploy -c none.yml shop; sleep 1', 'open none.yml: no such file'],
  ['unknown.sh', "lab property 'wbe.running <= 1'", 'fails even without faults'],
  [
    'exit.sh',
    'true\necho no backup >&2; exit 3',
    'exit.sh: line 2 fails even without faults, so fix that first: no backup',
  ],
])('%s is rejected', async (name, text, sentence) => {
  const said = await prepare(name, text).then(String, (error) =>
    String(error).replaceAll(join(folder, '/'), ''),
  );
  expect(said).toMatch(sentence);
  expect(said).toMatch(/^ScenarioFailure: \w+\.(?:json|sh)\b[^\n]*$/);
});

test.each([
  [{ targets: ['worker9'] }, 'the target "worker9" selects no machine'],
  [{ targets: ['zone=b'] }, 'the target "zone=b" selects no machine'],
  [{ by: 'rack' }, 'no machine has the label rack; there is zone'],
])('the fault options %j are rejected', async (faults, sentence) => {
  await expect(prepare('zone.sh', 'lab cluster --label worker1:zone=a', { faults })).rejects.toThrow(
    sentence,
  );
});

test.each([
  ['own-seed.json', plan('docker ps', 'lab cluster --managers 1 --workers 2 --seed 7')],
  ['inner-seed.json', plan('lab cluster --managers 1 --workers 2', 'true && lab seed 7')],
  ['own-seed.sh', 'lab cluster --managers 1 --workers 2 --seed 7'],
])('the seeds of the campaign replace the seed of %s', async (name, text) => {
  const { run } = await prepare(name, text, { properties: ['managers 9'] });
  expect(await run('3')).toMatchObject({
    broken: { property: 'managers 9' },
    plan: { seed: '3', cluster: { managers: 1, workers: 2 } },
  });
});

test('a recording keeps its seed, and only its faults differ', async () => {
  const { run } = await prepare('recorded.json', planWith({ seed: '7', until: '5s' }, web), {
    properties: ['managers 9'],
  });
  const [one, other] = [await run('1'), await run('2')];
  expect([one.plan?.seed, other.plan?.seed]).toEqual(['7@1.1', '7@1.1']);
  expect(one.schedule).not.toBe(other.schedule);
});

test('a saved session brings its properties, and may hold typing errors', async () => {
  const session = new Session({ seed: '1', cluster: { managers: 1 }, fresh: false });
  const terminals = new Terminals({ session, print: () => {} });
  for (const line of ['dokcer ps', `lab property 'web.running >= 1'; ${web}`])
    terminals.type('manager1', line);
  await terminals.advance(30 * second, () => true);
  const { run } = await prepare('session.json', session.save(), { faults: { kinds: ['crash'] } });
  expect((await run('1')).broken).toMatchObject({ property: 'web.running >= 1', verdict: 'violated' });
});

test('a job carries the files that the script has read, and says when it lacks one', async () => {
  writeFileSync(join(folder, 'shop.yml'), 'services:\n  web: { image: nginx }\n');
  writeFileSync(join(folder, 'rare.txt'), 'only after a fault');
  const text = `lab cluster --managers 1 --workers 0
docker stack deploy -c shop.yml shop
lab faults begin
sleep 5
docker node ls || cat rare*`;
  const faults = { kinds: ['crash'], duration: '1m' } as const;
  const { spec, files, run } = await prepare('reads.sh', text, { faults });
  const job = () => JSON.parse(JSON.stringify({ spec, files: files.data, runs: ['1', '2', '3'] }));
  expect(files.data.texts.map(([path]) => path)).toEqual(['/shop.yml']);
  expect((await runJob(job())).some(({ lackedFiles }) => lackedFiles)).toBe(true);
  const local = [await run('1'), await run('2'), await run('3')];
  expect(await runJob(job())).toEqual(local);
});

test('the ID of a campaign follows its options and the files that it reads', async () => {
  const idWith = async (image: string, options = {}) => {
    writeFileSync(join(folder, 'id.yml'), `services:\n  web: { image: ${image} }\n`);
    return (
      await prepare(
        'id.sh',
        'lab cluster --managers 1 --workers 0\ndocker stack deploy -c id.yml shop',
        options,
      )
    ).record.campaign;
  };
  const ids = [
    await idWith('nginx'),
    await idWith('httpd'),
    await idWith('nginx', { faults: { rounds: 1 } }),
  ];
  expect(new Set(ids).size).toBe(3);
  expect(await idWith('nginx')).toBe(ids[0]);
});
