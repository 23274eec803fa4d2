// Counterexamples and findings open in the playground, and their links hold no hidden value.

import { describe, expect, test } from 'vitest';
import { pageAddress } from '../../../src/apps/cli/flag-values.ts';
import { linkToPlan } from '../../../src/apps/cli/links.ts';
import { recordFile } from '../../../src/apps/cli/run/record-file.ts';
import { violationsIn } from '../../../src/apps/web/property-view.ts';
import { parseProperty } from '../../../src/lab/properties/conditions/parse.ts';
import { readLink } from '../../../src/lab/session/plan/link.ts';
import type { Plan } from '../../../src/lab/session/plan/plan.ts';
import { fullText } from '../../../src/tools/project/properties.ts';
import { captured } from '../../apps/cli/captured.ts';
import { Visit } from '../../apps/web/worker/visit.ts';
import { pinned, reportWriter } from './reports.ts';

const { file, campaign, check, tolerance } = reportWriter();
const playground = 'https://example.org/swarm/';
const lostWorker = {
  seeds: ['1'],
  targets: ['worker1'],
  faultKinds: ['crash'],
  faultDuration: '1m',
  rounds: 1,
};

/** Opens the first link of a report, which its text and its HTML both have. */
async function follow({ out, markup }: { readonly out: string; readonly markup: string }) {
  const [url = '', text = ''] = /https:\/\/example.org\/swarm\/(#\S+)/.exec(out) ?? [];
  expect(markup.includes(`<a href="${url}"`), out).toBe(true);
  const page = await Visit.of({ kind: 'link', text });
  expect(page.notices).toEqual([]);
  // A replay of lost data pauses a little later, when the service runs without its data.
  const { marks, now, speed } = page.frame;
  const [violation] = violationsIn(marks?.properties);
  expect([now, speed]).toEqual([page.trial?.loss?.at ?? violation?.at, 0]);
  return { violated: violation?.property, content: JSON.stringify((await readLink(text)).plan) };
}

const stack = `# the old password was Hidden-0
x-common: &common
  API_TOKEN: Hidden-1
services:
  db:
    image: postgres:\${TAG}
    command: postgres --flag=\${FLAG} --admin=Hidden-3
    env_file: db.env
    environment:
      <<: *common
      TAG:
      FLAG:
      URL: https://app:\${URL_PART:-Hidden-2}@example.org
      POSTGRES_PASSWORD: Hidden-3
    secrets: [key]
    volumes: [data:/var/lib/postgresql/data]
    deploy:
      placement: {constraints: [node.role == worker]}
secrets:
  key: {file: key.pem}
volumes:
  data:
`;
file('key.pem', '-----BEGIN-----\nHidden-4\n');
file('db.env', 'OTHER=Hidden-5\n');
const envFile = [file('values.env', 'TAG=16\nFLAG=Hidden-6\nURL_PART=Hidden-7\n')];
const shop = file('shop.yml', stack);

describe('a link', () => {
  test('of a campaign has no secret, file or variable of its script', async () => {
    const script = `lab cluster --managers 1 --workers 1
set -a; . ./values.env
printf "Hidden-8 it's" | docker secret create one -
printf 'Hidden-9\\r\\n\\001' | docker config create two -
docker stack deploy -d -c shop.yml shop
docker service create -q --name web -e 'A=Hidden 10' --env=B=Hidden-11 --env-file db.env --constraint node.role==worker nginx
lab property 'web.running >= 1 within 20s'
`;
    const report = await campaign(file('secrets.sh', script), { ...lostWorker, playground });
    const { violated, content } = await follow(report);
    expect(violated).toBe('web.running >= 1 within 20s');
    expect(content).not.toMatch(/hidden/i);
    expect(content).toContain('TAG=16');
    for (const text of [report.out, report.text])
      expect(text).toMatch(/swarmlab play \S+secrets.sh --seed 1 --faults/);
  });

  test('of a finding shows the violation of its property, without the values of the stack', async () => {
    file('swarmlab.yml', 'managers: 1\nworkers: 2\n');
    const report = await check(shop, { envFile, playground });
    const { violated, content } = await follow(report);
    expect(violated).toBe('shop_db keeps its data');
    expect(content).not.toMatch(/hidden/i);
    for (const text of [report.out, report.text]) expect(text).toMatch(/swarmlab check .* --play 1/);
  });

  test('of a tolerance search shows its cause', async () => {
    const report = await tolerance([file('pinned.sh', pinned)], { upTo: 1, spare: ['managers'], playground });
    expect((await follow(report)).violated).toBe('db.running >= 1 within 20s');
    expect(report.out).toContain('swarmlab play ');
    expect(report.text).toMatch(/watch swarmlab play \S+pinned.sh --seed 1 .*Open it in the playground/);
  });

  const planOf = (...lines: readonly string[]): Plan => ({
    ...{ swarmlab: 'plan', version: 1, seed: '1', cluster: { managers: 1, workers: 0 }, until: '30s' },
    lines: lines.map((type) => ({ at: '3s', type })),
  });

  test.each([
    [['echo Hidden > f', 'docker config create key f'], 'it would hold the value of the config key'],
    [
      ['echo A=Hidden > f', 'docker service create -d --env-file f nginx'],
      'it would hold the value of the variable A',
    ],
    [
      [
        "lab property 'never failed web'",
        `docker service create -d --name web -e MODE=fail alpine sh -c 'test $MODE != fail && sleep 1000'`,
      ],
      'the run takes another course without the values of its files and variables',
    ],
  ])('is refused for %j', async (lines, missing) => {
    expect(await linkToPlan(playground, planOf(...lines))).toEqual({ missing });
  });

  test('needs the address of a page', () => {
    expect(pageAddress('http://class.example/a b/#old')).toBe('http://class.example/a%20b/');
    for (const text of ['', 'example.org', 'javascript:alert(1)']) expect(() => pageAddress(text)).toThrow();
  });
});

test('the report of a pass is the same with the address of a playground', async () => {
  const { out, markup } = await campaign(file('pinned.sh', pinned), {
    ...lostWorker,
    faultDuration: '2s',
    playground,
  });
  expect(out + markup).not.toMatch(/playground|swarmlab play/);
});

test('`swarmlab play` takes the flags of a replay, and the plan of a project has its properties', async () => {
  const flags = { envFile, property: ['eventually db.running >= 1 within 20s'], repair: false };
  let text = '';
  await captured(async () => {
    ({ text } = await recordFile(shop, { ...flags, faults: 'crash worker1,worker2' }));
    return 0;
  });
  const page = await Visit.of({ kind: 'file', name: 'shop.yml', text });
  expect(page.pausedAt?.property).toBe('eventually shop_db.running >= 1 within 20s');
});

test.each([
  ['never image image nginx', 'never image s_image nginx'],
  ['image responds from image within 5s', 's_image responds from s_image within 5s'],
  ['eventually, converged image', 'eventually, converged s_image'],
  ['has quorum', 'has quorum'],
])('"%s" is stated in a plan as "%s"', (text, full) => {
  expect(fullText({ ...parseProperty(full), text })).toBe(full);
});
