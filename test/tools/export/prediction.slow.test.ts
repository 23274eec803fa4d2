// What an exported script predicts, and when its faults come.

import { expect, test } from 'vitest';
import { runCommand } from '../../../src/apps/cli/run/run.ts';
import { parseSchedule, scheduleText } from '../../../src/lab/session/faults/schedule.ts';
import { shrinkSchedule } from '../../../src/tools/campaign/shrink-schedule.ts';
import { withRealCrashes } from '../../../src/tools/export/crashes.ts';
import { captured } from '../../apps/cli/captured.ts';
import { inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';
import { confirm, Folder } from './harness.ts';

const pair = 'lab cluster --managers 1 --workers 1\n';
const pinned = `${pair}docker service create -q --name db --constraint node.role==worker nginx
lab property 'db.running >= 1 within 10s'\n`;

test.each([
  ['crash worker1 for 100s', /violated, outage 10\d\.\d s \(10\d\.\d s.* with 10 seeds\)/],
  ['crash worker1', /violated, outage endless \(endless with 10 seeds\)/],
  ['crash worker1 for 0s', /have "crash worker1 at 0s for 30s".*violated, outage 3\d\.\d s/s],
])('follows the outage of %s to its end', async (faults, prediction) => {
  const { err, script } = await new Folder().export('a.sh', pinned, { faults });
  expect(err).toMatch(prediction);
  expect(script).toMatch(prediction);
});

test('tries more seeds until one has the same targets, and says if there is no range', async () => {
  const rare = pinned.replace('nginx', '--replicas $((RANDOM % 16 + 1)) nginx');
  const faults = 'pause worker1 for 5s';
  expect((await new Folder().export('a.sh', rare, { faults })).err).toContain('(5.0 s with 2 seeds)');
  const fixed = pinned.replace('--workers 1', '--workers 1 --seed 1');
  expect((await new Folder().export('a.sh', fixed)).err).toContain('0.0 s (only 1 seed)');
});

test('the script follows an outage beyond its limit too', inFullRun, async () => {
  const folder = new Folder();
  await folder.export('a.sh', pinned.replace('nginx', '--restart-delay 70s nginx'), { faults: 'kill db' });
  expect((await folder.simulate(pair + confirm)).output).toMatch(/this swarm: +violated, outage 7\d\.\d s/);
});

test('`run --seeds --json` has the outage of each seed', async () => {
  const file = new Folder().write('a.sh', pinned);
  const { out } = await captured(() =>
    runCommand(file, { seeds: ['1', '2'], json: true, faults: 'pause worker1 for 12s' }),
  );
  expect(JSON.parse(out).outages).toEqual(
    ['1', '2'].map((seed) => ({ seed, property: 'db.running >= 1 within 10s', longest: 12e6 })),
  );
});

test('a pass of a stack is not watched for idle minutes', async () => {
  const stack = 'services:\n  web:\n    image: nginx\n    deploy: { mode: global }\n';
  const flags = { faults: 'reboot worker1 at 30s', property: ['web.running >= 1 within 5m'] };
  const folder = new Folder();
  folder.write('swarmlab.yml', 'managers: 1\nworkers: 1\n');
  const { script = '' } = await folder.export('a.yml', stack, flags);
  const seconds = Number(/watch_for ([\d.]+)s/.exec(script)?.[1]);
  expect(seconds).toBeGreaterThan(60);
  // A boot, the slowest join of an overlay, and the allowance for lateness.
  expect(seconds).toBeLessThan(150);
});

test('warns if the workload succeeds with only some seeds', async () => {
  const { err } = await new Folder().export('a.sh', `${pair}((RANDOM % 2))`);
  expect(err).toMatch(/warning: "the workload succeeds" is \w+ with \d of 9 other seeds/);
});

test.each(tierItems(['8s', '25s']))(
  'a fault hits the second task of an update whose tasks need %s instead of 15s',
  inBothTiers,
  async (time) => {
    const folder = new Folder();
    const setup = (start: string): string =>
      `lab cluster --managers 1 --workers 2\nlab image web:2 --start ${start}\n`;
    const text = `${setup('15s')}docker service create -q --name web --mode global --constraint node.role==worker web:1
lab faults begin; docker service update -d --image web:2 web`;
    const { script } = await folder.export('a.sh', text, { faults: 'pause worker1 at 21s for 1s' });
    expect(script).toMatch(/during_update web 1 3 .*\n.*starting:web=1/);
    const { output } = await folder.simulate(setup(time) + confirm, '2');
    expect(output).toMatch(/the update of web is at step 3\n.*target: .*starting 1 of web/);
    expect(output).not.toContain('Difference');
  },
);

test('a fault during the second update lets the first one pass', inFullRun, async () => {
  const folder = new Folder();
  const setup = 'lab cluster --managers 1 --workers 0\nlab image web:3 --start 40s\n';
  const text = `${setup}docker service create -q --name web web:1; lab faults begin
docker service update -q --image web:2 web; echo first is done; docker service update -d --image web:3 web`;
  await folder.export('a.sh', text, { faults: 'pause manager1 at 20s for 1s' });
  const { output } = await folder.simulate(`${setup}lab image web:2 --start 25s; ${confirm}`);
  expect(output).toMatch(/\nfirst is done\n.*the update of web is at step 1\n/s);
});

test('no crash is shrunk or exported to less than a boot', async () => {
  const found = parseSchedule('', 'crash a at 5s for 2m; pause b at 110s for 1m');
  const shrunk = await shrinkSchedule(
    found,
    async ({ faults }) => faults.length === 2,
    () => true,
  );
  expect(scheduleText(shrunk)).toMatch(/^crash a at 0s for 30s; pause b at \S+ for 0s$/);
  expect(
    scheduleText(withRealCrashes(parseSchedule('', 'restart a; crash a at 5s for 10s; pause b at 20s'))),
  ).toBe('crash a at 0s for 30s; crash a at 35s for 30s; pause b at 1m10s');
});

test.each(['lab restart worker1', 'sleep 20; lab repair'])(
  "the workload's own crash lasts for a boot before `%s`",
  inFullRun,
  async (end) => {
    const folder = new Folder();
    const { err } = await folder.export('a.sh', `${pinned}lab crash worker1; ${end}`);
    expect(err).toMatch(/wait until 30s after.*violated, outage 3\d\.\d s/s);
    expect((await folder.simulate(pair + confirm)).output).toMatch(
      /this swarm: +violated, outage 3\d\.\d s.*\nConfirmed/s,
    );
  },
);

test('warns of a workload that fails by itself', async () => {
  expect((await new Folder().export('a.sh', `${pair}false`)).err).toContain('can confirm nothing');
});

test.each([
  ['lab crash manager1', 'lab crash manager1'],
  ['ssh manager1 systemctl stop docker', 'systemctl stop docker on manager1'],
])('after `%s` in the workload, the script has that fault and the leader before it', async (line, fault) => {
  const lines = [
    'lab cluster --managers 3 --workers 0',
    "lab property 'has quorum within 1m'",
    line,
    'sleep 40',
  ];
  const { script } = await new Folder().export('a.sh', lines.join('\n'));
  expect(script).toMatch(/^ *leads manager1$/m);
  expect(script?.match(/^# Faults.*/gm)).toEqual([`# Faults of the workload: ${fault}`]);
});
