// An engine reads its labels and generic resources from daemon.json when it starts. The rules are those of moby's
// daemon/config/config.go and SwarmKit's api/genericresource/parse.go.

import { expect, test } from 'vitest';
import { parseDaemonJson } from '../../../src/simulation/cluster/daemon/daemon-json.ts';
import { runWith, sessionAfter } from './run.ts';

const file = '/etc/docker/daemon.json';
const start = 'lab cluster --managers 1 --workers 0';
const write = (json: string) => `echo '${json}' > ${file}`;
const labelled = write('{"labels": ["a=1"]}');
const restart = 'systemctl restart docker';
const labels = 'docker info -f {{.Labels}}';

test.each([
  ['[]', labelled],
  ['[a=1]', `${labelled}; ${restart}`],
  ['[a=1]', `systemctl stop docker; ${labelled}; systemctl start docker`],
  ['[a=1]', `${labelled}; lab crash manager1; lab restart manager1`],
  ['[a=1]', `${labelled}; pkill -9 dockerd; sleep 10`],
  ['[a=1]', `${labelled}; (reboot); sleep 40`],
  ['[a=1]', `${labelled}; ${restart}; rm ${file}`],
  ['[]', `${labelled}; ${restart}; rm ${file}; ${restart}`],
  ['[]', `${labelled}; ${restart}; ${write('{}')}; ${restart}`],
  ['[]', `${labelled}; ${restart}; : > ${file}; ${restart}`],
  ['[]', `${labelled}; lab crash manager1; lab wipe manager1; lab restart manager1; cat ${file}; ${restart}`],
  ['[a=1]', `sudo tee ${file} > /dev/null <<END\n{"labels": ["a=1"]}\nEND\n${restart}`],
  ['[a=1 b=2]', `${labelled}; jq '.labels += ["b=2"]' ${file} > /tmp/new; mv /tmp/new ${file}; ${restart}`],
  ['[a=1]', `printf '\\xef\\xbb\\xbf{"labels": ["a=1"]}\\r\\n' > ${file}; ${restart}`],
])('the labels are %s after `%s`', async (expected, script) => {
  expect((await runWith(`${start}; ${script}; ${labels}`)).out).toBe(`${expected}\n`);
});

test('the file adds to the values of `lab cluster`, and the scheduler uses them', async () => {
  const json = '{"labels": ["disk=ssd"], "node-generic-resources": ["GPU=a", "GPU=b"]}';
  const { out, all, passed } = await runWith(
    `lab cluster --managers 1 --workers 1 --engine-label worker1:disk=hdd,worker1:rack=1 --generic worker1=GPU=1 --generic worker1=fpga=1
    echo '${json}' | ssh worker1 'cat > ${file}; ${restart}'
    docker service create -q --name train --replicas 2 --constraint engine.labels.disk==ssd --generic-resource GPU=1 nginx > /dev/null
    docker node inspect worker1 | jq -c '.[0].Description | .Engine.Labels, [.Resources.GenericResources[][] | .Value]'
    lab crash disk=ssd; lab expect 'train.running == 0'`,
    {},
    { invariants: true },
  );
  expect(passed, all).toBe(true);
  expect(out).toBe('{"disk":"ssd","rack":"1"}\n[1,"a","b"]\n');
});

test('a saved session has the file', async () => {
  const { out } = await runWith(
    `${start}; ${labelled}; lab save s.json; rm ${file}; lab load-world s.json; cat ${file}; ${restart}; ${labels}`,
  );
  expect(out).toContain('{"labels": ["a=1"]}\n[a=1]\n');
});

test('the engine does not start until an invalid file is corrected', async () => {
  const { all } = await runWith(
    `lab cluster --managers 1 --workers 1
    ssh worker1 'echo { > ${file}; ${restart} || systemctl is-active docker || true'; sleep 20; lab explain worker1
    ssh worker1 'echo {} > ${file}; systemctl start docker'; lab wait 'node worker1 ready' && echo back`,
  );
  expect(all).toContain('Job for docker.service failed because the control process exited with error code.');
  expect(all).toContain(
    `${file} on worker1: it is not valid JSON; correct the file, and start Docker again\nfailed\n`,
  );
  expect(all).toContain('The engine of worker1 does not start with its daemon.json: it is not valid JSON.');
  expect(all).toContain('back\n');
});

test.each([
  ['[]', 'it is not a JSON object'],
  ['{"labels": {"a": "1"}}', '"labels" is not a list of strings'],
  ['{"labels": ["ssd"]}', 'is not of the form name=value'],
  ['{"labels": ["a=1", "a=2"]}', 'has two values'],
  ['{"labels": ["Com.Docker.a=1"]}', 'that Docker reserves'],
  ['{"node-generic-resources": ["GPU=a,GPU=b"]}', 'incorrect term GPU=a,GPU=b'],
  ['{"node-generic-resources": ["GPU=0", "GPU=1"]}', 'mixed discrete and named resources'],
])('%s is invalid', (text, problem) => {
  expect(parseDaemonJson(text)).toHaveProperty('message', expect.stringContaining(problem));
});

test.each([
  [`${labelled}; ${restart}; systemctl reload docker`, []],
  [
    `${write('{"labels": null, "live-restore": true}')}; ${restart}`,
    [/^"live-restore" in daemon.json has no effect/],
  ],
  [`${labelled}; systemctl reload docker`, [/a reload does not apply the labels/]],
  [`${labelled}; pkill -HUP dockerd`, [/a reload does not apply the labels/]],
  [`${write('{')}; lab crash manager1; lab restart manager1`, [/^Docker did not start/]],
])('the caveats of `%s`', async (script, expected) => {
  const { session } = await sessionAfter(`${start}; ${script}`);
  const found = session.notSimulated.entries.map(({ what }) => what);
  expect(found).toEqual(expected.map((each) => expect.stringMatching(each)));
});
