// The options of local volumes: validation, shares on file servers, tmpfs and bind volumes.

import { expect, test } from 'vitest';
import { backingOf, createVolumeError } from '../../../src/simulation/model/volume-options.ts';
import { runWith } from './run.ts';

async function linesOf(script: string): Promise<readonly string[]> {
  const { all } = await runWith(`
    lab cluster --managers 1 --workers 2
    create() { docker service create -d "$@" >/dev/null; sleep 10; }
    ${script}`);
  return all.trimEnd().split('\n');
}

const nfs = 'src=data,dst=/v,volume-opt=type=nfs,volume-opt=device=:/files,volume-opt=o=addr=192.0.2.1';

test.each([
  [{ colour: 'red' }, 'invalid option: "colour"'],
  [{ type: 'nfs' }, 'missing required option: "device"'],
  [{ device: ':/x' }, 'missing required option: "type"'],
  [{ o: 'bind' }, 'missing required option: "device"'],
  [{ size: '1g' }, 'quota size requested but no quota support'],
  [{ size: 'big' }, "invalid size: 'big'"],
  [{ type: 'cifs', device: '//host:445/x' }, "port not allowed in CIFS device URL, include 'port' in 'o='"],
])('the local driver rejects %j', (options, reason) => {
  expect(createVolumeError('data', Object.entries(options))).toBe(`create data: ${reason}`);
});

test.each([
  [{ type: 'nfs', o: 'rw,addr=NAS', device: ':/files/' }, 'nfs://nas/files'],
  [{ type: 'nfs4', o: 'addr=nas,soft', device: 'nas://files' }, 'nfs://nas/files'],
  [{ type: 'nfs', o: 'addr=nas', device: ':/' }, 'nfs://nas'],
  [{ type: 'cifs', o: 'username=u', device: '//nas/files' }, 'cifs://nas/files'],
])('%j names the share %s', (options, url) => {
  expect(backingOf({ driver: 'local', options: Object.entries(options) })).toMatchObject({ url });
});

test('a volume keeps its first options and labels, and invalid ones reject the task', async () => {
  const lines = await linesOf(`
    m=src=data,dst=/v,volume-opt=type=tmpfs,volume-opt=device=tmpfs,volume-label=a=b
    create --mode global --mount $m,volume-opt=o=size=1m web
    create --mode global --mount $m,volume-opt=o=size=2m web
    docker volume create -o colour=red data
    docker volume inspect data --format '{{json .Options}} {{json .Labels}}'
    docker volume create -o colour=red other
    create --name c --restart-condition none --mount src=other,dst=/w,volume-opt=colour=red web
    docker service ps c --no-trunc --format '{{.CurrentState}} {{.Error}}' | sed 's/ .* ago//'`);
  expect(lines).toEqual([
    'data',
    '{"device":"tmpfs","o":"size=1m","type":"tmpfs"} {"a":"b"}',
    'Error response from daemon: create other: invalid option: "colour"',
    'Rejected "create other: invalid option: "colour""',
  ]);
});

test('machines that name the same export share it, and it outlives their disks and a saved session', async () => {
  const lines = await linesOf(`
    share() { docker --context $1 volume create -o type=nfs -o o=addr=$3 -o device=:$4 $2 >/dev/null; }
    share worker1 one 192.0.2.1 /files; share worker2 two 192.0.2.1 /files/
    share worker2 inner 192.0.2.1 /files/a; share worker2 elsewhere 192.0.2.2 /files
    lab volume worker1 one a/k first
    lab crash worker1; lab wipe worker1
    lab save /tmp/session.json &>/dev/null; lab volume worker2 two a/k later; lab load-world /tmp/session.json >/dev/null
    lab volume worker2 two a/k
    lab volume worker2 inner k second; docker --context worker2 volume rm inner
    lab volume worker2 two a/k
    lab volume worker2 elsewhere a/k 2>/dev/null || echo separate`);
  expect(lines).toEqual(['first', 'inner', 'second', 'separate']);
});

test.each([
  ['keeps', nfs, '', 0],
  ['loses', 'src=data,dst=/v', '', 1],
  ['loses', nfs, 'docker --context worker2 volume create data', 1],
])('a task that moves %s its data with %s %s', async (_verb, mount, setup, code) => {
  const script = (before: string, after: string) => `
    lab cluster --managers 1 --workers 2
    ${setup}
    docker service create -q --name db --constraint node.hostname==worker1 --mount ${mount} db
    ${before}
    docker service update -q --constraint-rm node.hostname==worker1 --constraint-add node.hostname==worker2 db
    ${after}`;
  const watched = await runWith(script('lab property db keeps its data', ''));
  const afterwards = await runWith(script('', 'lab expect db keeps its data'));
  expect([watched.exitCode, afterwards.exitCode], watched.all + afterwards.all).toEqual([code, code]);
});

test('a tmpfs volume holds its data only while it is mounted', async () => {
  const lines = await linesOf(`
    m=src=data,dst=/v,volume-opt=type=tmpfs,volume-opt=device=tmpfs
    create --name a --mode global --mount $m web; lab volume worker1 data k one
    create --name b --mode global --mount $m web; lab volume worker1 data k
    docker service rm a b >/dev/null; sleep 10; lab volume worker1 data k 2>/dev/null || echo gone
    create --mode global --mount $m web; lab volume worker1 data k 2>/dev/null || echo empty`);
  expect(lines).toEqual(['one', 'gone', 'empty']);
});

test('a bind volume needs its directory, and keeps its data there; an NFS volume needs an address', async () => {
  const lines = await linesOf(`
    lab volume worker1 /srv/data k one
    create --name a --mode global --restart-condition none --mount src=data,dst=/v,volume-opt=type=none,volume-opt=o=bind,volume-opt=device=/srv/data web
    docker service ps a --no-trunc --format '{{.Node}} {{.Error}}' | grep worker | sort
    lab volume worker1 data k; lab volume worker1 data k two; lab volume worker1 /srv data/k
    create --name b --restart-condition none --mount src=far,dst=/v,volume-opt=type=nfs,volume-opt=device=:/x web
    docker service ps b --no-trunc --format '{{.Error}}' | sed 's/.*local volume: //'`);
  const directory = '/var/lib/docker/volumes/data/_data';
  expect(lines).toEqual([
    'worker1 ',
    `worker2 "starting container failed: error while mounting volume '${directory}': failed to mount local volume: mount /srv/data:${directory}, flags: 0x1000: no such file or directory"`,
    'one',
    'two',
    'mount :/x:/var/lib/docker/volumes/far/_data: invalid argument"',
  ]);
});
