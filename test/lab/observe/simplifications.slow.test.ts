// A run names each simplification that can turn a violation into a pass, and only when it applies. Each case has a
// script in which it does, and the smallest change with which it does not.

import { expect, test } from 'vitest';
import { runWith } from '../shell/run.ts';

const cluster = (flags: string) => `lab cluster ${flags} > /dev/null\n`;
const one = cluster('--managers 1 --workers 0');
const three = cluster('--managers 1 --workers 2');
const create = 'docker service create -q --name web';
const onWorker = `${create} --constraint node.hostname==worker1`;
const overlay = 'docker network create -d overlay';
const nfs = `--mount 'src=files,dst=/files,volume-opt=type=nfs,volume-opt=o=addr=nas.test,volume-opt=device=:/files'`;

/** `{A|B}` is A in the script that reaches the simplification, and B in the one that does not. */
const cases: readonly (readonly [what: string, script: string])[] = [
  [
    'runs on linux/arm64',
    `${cluster('--managers 1 --workers 1 --platform worker1=linux/arm64')}${onWorker} {example/web|nginx}`,
  ],
  ['log driver fluentd', `${one}${create} --log-driver fluentd {|--log-opt fluentd-async=true} nginx`],
  [
    'after its address has changed',
    `${three}${onWorker} -p 80:80 nginx; lab change-address {worker1|worker2} 192.168.99.200; sleep 1`,
  ],
  ['NFS or CIFS', `${three}${onWorker} ${nfs} nginx; lab isolate {worker1|worker2}; sleep 1`],
  [
    'still a Raft member',
    `${cluster('--managers 3 --workers 0')}docker node demote manager3; sleep {0.2|30}; lab crash manager3; sleep 10
    lab restart manager3; sleep 30; docker node promote manager3; sleep 30`,
  ],
  ['MTU drops only', `${three}lab link manager1 worker1 --mtu {1400|1500}`],
  [
    'can need 120 s',
    `${cluster('--managers 3 --workers 0')}ssh manager3 'ufw allow 22; ufw --force enable'; sleep {60|30}; ssh manager3 ufw disable; sleep 1`,
  ],
  [
    'through NAT',
    `${three}ssh worker1 docker swarm leave
    ssh worker1 "$(docker swarm join-token worker | grep 'swarm join') --advertise-addr {10.9.9.9|eth0}"`,
  ],
  [
    'needs that subpath',
    `${one}docker run --rm -v files:/files alpine mkdir /files/{other|logs}
    ${create} --mount src=files,dst=/logs,volume-subpath=logs nginx`,
  ],
  [
    'external CA',
    `${one}docker swarm update {--external-ca protocol=cfssl,url=https://ca.test|--task-history-limit 3}`,
  ],
  [
    'hangs at the placement preferences of web',
    `${cluster('--managers 1 --workers 3')}node() { docker node update "$@"; }
    node --label-add zone=a --label-add rack=1 --availability pause worker1
    node --label-add zone=a --label-add rack=2 worker2; node --label-add zone=b --label-add rack=3 worker3
    ${create} --replicas 8 --constraint node.role==worker --placement-pref spread=node.labels.zone --placement-pref spread=node.labels.rack nginx
    node --availability active worker1; node --availability pause worker3; docker service scale -d web={12|9}; sleep 5`,
  ],
  [
    'is consistent although Docker runs',
    `${one}{:|systemctl stop docker}; tar czf backup.tgz /var/lib/docker/swarm`,
  ],
];

async function simplificationsOf(script: string, side: '$1' | '$2'): Promise<readonly string[]> {
  const { notSimulated = [] } = await runWith(script.replace(/\{([^{|}]*)\|([^{|}]*)\}/g, side));
  return notSimulated.filter(({ kind }) => kind === 'simplification').map(({ what }) => what);
}

test.each(cases)('%s', async (what, script) => {
  expect(await simplificationsOf(script, '$1')).toEqual([expect.stringContaining(what)]);
  expect(await simplificationsOf(script, '$2')).toEqual([]);
});

test('an ordinary run with faults has none', async () => {
  const script = `${cluster('--managers 3 --workers 2')}${overlay} back; ${create} --replicas 3 --network back -p 80:80 nginx
    docker service update -q --image nginx:1.28 web
    for node in worker1 worker2 manager2; do lab crash $node; sleep 40; lab restart $node; sleep 40; done
    lab isolate manager3; sleep 90; lab heal; docker node update --availability drain worker1; sleep 30; ls -l /var/lib/docker/swarm/raft/*`;
  expect(await simplificationsOf(script, '$1')).toEqual([]);
});

test('names do not resolve while the daemon is killed', async () => {
  const { out } =
    await runWith(`${three}${overlay} back > /dev/null; ${create} --constraint node.role==manager --network back nginx > /dev/null
    docker service create -q --name client --constraint node.hostname==worker1 --network back --restart-condition none --mount src=log,dst=/log \\
      alpine sh -c 'while sleep 0.5; do nslookup web > /dev/null 2>&1; echo $? >> /log/status; done' > /dev/null
    ssh worker1 'systemctl kill -s KILL docker'; sleep 30
    ssh worker1 'docker run --rm -v log:/log alpine cat /log/status' | uniq`);
  expect(out).toBe('0\n1\n');
});

test('a container of an image that is named by the bare digits of its ID is checked too', async () => {
  const script = `${cluster('--managers 1 --workers 0 --platform manager1=linux/arm64')}docker pull -q example/web
    docker run -d "$(docker images -q --no-trunc example/web | cut -d : -f 2)"; sleep 1`;
  expect(await simplificationsOf(script, '$1')).toEqual([expect.stringContaining('runs on linux/arm64')]);
});
