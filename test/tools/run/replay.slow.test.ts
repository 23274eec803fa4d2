// A recording repeats its run, or says that it does not.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { recordFile } from '../../../src/apps/cli/run/record-file.ts';
import { readPlan } from '../../../src/lab/session/plan/read.ts';
import { captured } from '../../apps/cli/captured.ts';
import { inProcess } from '../../apps/cli/in-process.ts';
import { inFullRun } from '../../support/tiers.ts';
import { folderWith } from '../project/folders.ts';

const web = 'service create -q --name web -p 8080:80 --constraint node.role==worker nginx';
const script = (lines: string) => `set -e\nlab cluster --managers 1 --workers 1\ndocker ${web}\n${lines}\n`;
const scenario = (lines: string) =>
  `export default { title: 'T', cluster: { managers: 1, workers: 1 }, script(lab) { lab.docker('${web}'); ${lines} } };`;

async function roundTrip(name: string, text: string) {
  const folder = folderWith({ [name]: text });
  const first = await inProcess(['run', name, '--quiet', '--plan', 'p.json'], folder);
  const second = await inProcess(['run', 'p.json', '--quiet', '--plan', 'q.json'], folder);
  return { folder, codes: [first.code, second.code], warnings: first.err.match(/^warning.*/gm) ?? [] };
}

const stuck = 'docker service create -q --name a --constraint node.labels.x==y nginx';

test.each([
  ["lab crash worker1; lab expect 'web.running = 1'", 1],
  ['lab expect managers 9 || :; lab expect managers 9 && :; sleep 1', 0],
  ['lab load manager1:8080 --rate 2 --for 3s --max-failed 0 &\nsleep 1; lab crash worker1; wait', 1],
  [`timeout 2 ${stuck} || true; docker service scale -d web=2; sleep 5`, 0],
  [`${stuck} &\nsleep 1; docker service scale -d web=2; sleep 5`, 0],
  [`(docker node update --label-add x=y worker1) &\n${stuck}`, 0],
  ["lab property 'web.running >= 1'; docker service update -q --force web", 1],
])('the plan of `%s` has its verdict', async (lines, code) => {
  expect(await roundTrip('a.sh', script(lines))).toMatchObject({ codes: [code, code], warnings: [] });
});

const stack = (keys: string) => `echo 'services: {db: {image: postgres, ${keys}}}'`;

test.each([
  `echo POSTGRES_PASSWORD=a > .env; ${stack('env_file: .env')} > s.yml; docker stack deploy -d -c s.yml s`,
  `echo POSTGRES_PASSWORD=a > vars; ${stack('env_file: vars')} | docker stack deploy -d -c - s`,
  `export P=a; ${stack('environment: [POSTGRES_PASSWORD=$P]')} | docker stack deploy -d -c - s`,
  'export POSTGRES_PASSWORD=a; docker service create -d --name s_db -e POSTGRES_PASSWORD postgres',
])('the plan of `%s` has what the command has read', async (lines) => {
  const { folder, warnings } = await roundTrip('a.sh', script(`${lines}; sleep 10`));
  expect([warnings, readFileSync(join(folder, 'p.json'), 'utf8')]).toEqual([
    [],
    expect.stringMatching(/[DP]=a/),
  ]);
});

test('the plan of a scenario has its failed assertion, and keeps its narration', async () => {
  const { folder, ...result } = await roundTrip(
    'a.mjs',
    scenario("lab.say('Look'); lab.expectNot('has quorum');"),
  );
  expect(result).toEqual({ codes: [1, 1], warnings: [] });
  expect(readPlan(readFileSync(join(folder, 'q.json'), 'utf8')).narration?.chapters.at(-1)?.text).toBe(
    'Look',
  );
});

test.each([
  ['test 1 = 2', 'it passes, but the run failed'],
  ['docker context use worker1; docker swarm leave; sleep 30', 'worker1 ends in another state'],
])('`--plan` warns about `%s`', async (lines, difference) => {
  const { warnings } = await roundTrip('a.sh', script(lines));
  expect(warnings).toEqual([
    `warning: p.json does not replay the run: ${difference}. To repeat the run exactly: swarmlab run a.sh --seed 1`,
  ]);
});

test.each([
  ['a.sh', script('test 1 = 2'), undefined],
  ['a.mjs', scenario("lab.until('the impossible', () => false, '5s');"), undefined],
  [
    'a.sh',
    script('docker context use worker1; docker swarm leave; sleep 30; false'),
    'worker1 ends in another state',
  ],
])(
  'the page of %s ends with its failure, so `play` warns only of another state',
  async (name, text, difference) => {
    let plan = '';
    const { err } = await captured(async () => {
      plan = (await recordFile(join(folderWith({ [name]: text }), name))).text;
      return 0;
    });
    expect(/the page does not replay the run: ([^.]*)/.exec(err)?.[1]).toBe(difference);
    expect(readPlan(plan).narration?.chapters.at(-1)?.entries).toContainEqual(
      expect.objectContaining({ what: 'check', held: false }),
    );
  },
);

test('the link and the JSON of a campaign say that they lack the check of a script', inFullRun, async () => {
  const folder = folderWith({ 'a.sh': script('lab faults begin; sleep 2; curl -fs -m 2 worker1:8080') });
  const args = [
    'campaign',
    'a.sh',
    '--seeds',
    '1',
    '--processes',
    '1',
    '--fault-kinds',
    'crash',
    '--targets',
    'worker1',
  ];
  const { out } = await inProcess([...args, '--playground', 'https://example.org/'], folder);
  expect(out).toMatch(/^warning: the link does not replay .* swarmlab run a.sh --seed 1 .*--faults/m);
  const [line = ''] = (await inProcess([...args, '--json'], folder)).out.split('\n');
  writeFileSync(join(folder, 'p.json'), JSON.stringify(JSON.parse(line).plan));
  expect(await inProcess(['run', 'p.json'], folder)).toMatchObject({
    code: 1,
    err: expect.stringContaining('not tested: this plan lacks'),
  });
});
