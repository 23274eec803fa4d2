// The link of a failure opens a moment at which the page shows the title of that failure.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { recordFile } from '../../../../src/apps/cli/run/record-file.ts';
import { caseSeeds, inBothTiers } from '../../../support/tiers.ts';
import { folderWith } from '../../../tools/project/folders.ts';
import { captured } from '../../cli/captured.ts';
import { inProcess } from '../../cli/in-process.ts';
import { failingTest } from './failing-tests.ts';
import { followLinks } from './report-links.ts';
import { Visit } from './visit.ts';

const pinned = `lab cluster --managers 1 --workers 1
docker service create -q --name web --constraint node.role==worker nginx
lab property 'web.running >= 1 within 40s'
`;
const published = `lab cluster --managers 1 --workers 1
docker service create -q --name web -p 80:80 --constraint node.role==worker nginx
lab property 'web responds within 2s'
`;
/** This fault ends in the microsecond of the violation, as a shrunk fault does. */
const exactFault = 'crash worker1 at 0s for 40s';

test('a fault that ends at the violation is still in force when its link opens', async () => {
  const args = ['run', 'test.sh', '--faults', exactFault];
  expect(await followLinks({ files: { 'test.sh': pinned }, args })).toEqual([
    { title: expect.stringMatching(/^web runs 0 of 1 tasks: .*worker1 is off/), problems: [] },
  ]);
});

test('a link goes on to a cause that appears only after the violation', async () => {
  const args = ['run', 'test.sh', '--faults', 'pause worker1 at 1s'];
  expect(await followLinks({ files: { 'test.sh': published }, args })).toEqual([
    { title: expect.stringMatching(/waits for a node, because worker1 is frozen/), problems: [] },
  ]);
});

test('a link goes on to a cause that appears only after the repair', async () => {
  const script = `lab cluster --managers 1 --workers 1
docker service create -q --name web --constraint node.role==worker --restart-condition none nginx
lab property 'converged web within 40s'
`;
  const args = ['run', 'test.sh', '--faults', 'isolate worker1 at 1s for 1m'];
  expect(await followLinks({ files: { 'test.sh': script }, args })).toEqual([
    { title: expect.stringMatching(/^web runs 0 of 1 tasks: the restart policy/), problems: [] },
  ]);
});

test('`swarmlab play` opens a run at its cause too', async () => {
  const file = join(folderWith({ 'test.sh': pinned }), 'test.sh');
  await captured(async () => {
    const { text, moment } = await recordFile(file, { faults: exactFault });
    const { frame, machines } = await Visit.of({ kind: 'file', name: 'test.sh', text, watched: moment });
    expect([frame.speed, machines.map(({ truth }) => truth)]).toEqual([0, ['on', 'off']]);
    return 0;
  });
});

test('each of two violated properties gets a link to its own cause', async () => {
  const script = `${pinned}docker service create -q --name api --constraint node.role==manager nginx
lab property 'api.running >= 1'
docker service scale -d api=0
lab wait 5s
`;
  const args = ['run', 'test.sh', '--keep-going', '--faults', exactFault];
  expect(await followLinks({ files: { 'test.sh': script }, args })).toEqual([
    { title: expect.stringMatching(/^api runs 0 of 0/), problems: [] },
    { title: expect.stringMatching(/^web runs 0 of 1/), problems: [] },
  ]);
});

test('a failed request opens where the page shows its violation, which is after the request was sent', async () => {
  const folder = folderWith({ 'test.sh': published.replace('--workers 1', '--workers 2') });
  const args = [
    'run',
    'test.sh',
    '--faults',
    'pause worker2 at 1s',
    '--playground',
    'http://playground.test/',
  ];
  const { err } = await inProcess(args, folder);
  const page = await Visit.of({ kind: 'link', text: /#1~\S+/.exec(err)?.[0] ?? '' });
  expect(page.pausedAt?.property).toBe('web responds within 2s');
});

test('the links of generated tests show the facts of their titles', inBothTiers, async () => {
  const links = [];
  for (const seed of caseSeeds(2, 36))
    links.push(...(await followLinks(failingTest(seed))).map((link) => ({ seed, ...link })));
  expect(links).not.toEqual([]);
  expect(links.filter(({ problems }) => problems.length > 0)).toEqual([]);
});
