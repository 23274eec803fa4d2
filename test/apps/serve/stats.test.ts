// The stats of containers: the route as an autoscaler reads it, and `docker stats`.

import { createInterface } from 'node:readline';
import Docker from 'dockerode';
import { expect, test } from 'vitest';
import { serve } from './served.ts';

const cpu = "docker stats --no-stream --format '{{.CPUPerc}}'";

/** The formula of the Engine API's reference. */
function cpuPercent({ cpu_stats: now, precpu_stats: before }: Docker.ContainerStats): number {
  const used = now.cpu_usage.total_usage - before.cpu_usage.total_usage;
  return (used / (now.system_cpu_usage - before.system_cpu_usage)) * now.online_cpus * 100;
}

async function loaded(flags = '') {
  const served = await serve();
  await served.run(`lab image web:1 --cpu-percent 5 --cpu-per-request 10ms --memory 200m
    docker service create --name web --constraint node.role==manager -p 8080:80 ${flags} web:1`);
  const percents = async () => (await served.run(cpu)).trim().split('\n').map(Number.parseFloat);
  return { ...served, percents };
}

test('CPU follows the rate of requests, and falls with more replicas', async () => {
  const { run, percents } = await loaded();
  expect(await percents()).toEqual([5]);
  await run('lab load manager1:8080 --rate 50 --for 40s & sleep 2');
  expect(await percents()).toEqual([expect.closeTo(55, -0.5)]);
  await run('docker service scale web=2');
  expect(await percents()).toEqual([expect.closeTo(30, -0.5), expect.closeTo(30, -0.5)]);
  await run('sleep 40');
  expect(await percents()).toEqual([5, 5]);
});

test('limits cap CPU and memory, and CPU recovers after the load', async () => {
  const { run, percents } = await loaded('--limit-cpu 0.25 --limit-memory 200m');
  await run('lab load manager1:8080 --rate 100 --for 10s & sleep 2');
  expect(await run("docker stats --no-stream --format '{{.CPUPerc}} {{.MemUsage}} {{.MemPerc}}'")).toBe(
    '25.00% 200MiB / 200MiB 100.00%\n',
  );
  await run('sleep 9');
  expect(await percents()).toEqual([5]);
  expect(await run("docker stats --no-stream --format '{{.NetIO}}'")).toBe('300kB / 300kB\n');
});

test('a standalone container follows its limit, a pause and a restart', async () => {
  const { run, get } = await serve();
  await run('lab image busy --cpu-percent 150; docker run -d --name box --cpus 0.5 busy; sleep 10');
  const total = async () =>
    (await get('/containers/box/stats?stream=0&one-shot=1')).cpu_stats.cpu_usage.total_usage;
  expect(await run(cpu)).toBe('50.00%\n');
  const before = await total();
  expect(await run(`docker update --cpus 0.1 box > /dev/null; ${cpu}`)).toBe('10.00%\n');
  expect(await total()).toBeGreaterThan(before);
  expect(await run(`docker pause box > /dev/null; ${cpu}`)).toBe('0.00%\n');
  expect(await run(`docker unpause box > /dev/null; ${cpu}`)).toBe('10.00%\n');
  await run('docker restart box');
  expect(await total()).toBeLessThan(before / 10);
});

test('the route compares two samples, unless it is one-shot or the container has stopped', async () => {
  const { swarm, run, get, request } = await serve();
  await run('lab image app --cpu-percent 12.5; docker run -d --name box app');
  const start = swarm.now();
  const stats = await get('/containers/box/stats?stream=false');
  expect([cpuPercent(stats), stats.name, stats.memory_stats.usage]).toEqual([12.5, '/box', 4 * 2 ** 20]);
  expect(Date.parse(stats.read) - Date.parse(stats.preread)).toBe(1_000);
  expect((await get('/containers/box/stats?stream=false&one-shot=true')).preread).toBe(
    '0001-01-01T00:00:00Z',
  );
  expect(swarm.now() - start).toBe(1_000);
  expect((await request('GET', '/containers/box/stats?one-shot=true')).status).toBe(400);
  await run('docker stop box');
  const { read, memory_stats } = await get('/containers/box/stats?stream=false');
  expect([read, memory_stats]).toEqual(['0001-01-01T00:00:00Z', {}]);
});

test.each([10, 'max'] as const)(
  'at speed %s, CPU time agrees with the dates of the samples',
  async (speed) => {
    const { run, get } = await serve(speed);
    await run('lab image app --cpu-percent 20; docker run -d --name box app');
    const stats = await get('/containers/box/stats?stream=false');
    const nanoseconds = (date: string): bigint =>
      BigInt(Date.parse(`${date.slice(0, 19)}Z`)) * 1_000_000n + BigInt(date.slice(20, -1).padEnd(9, '0'));
    const used = stats.cpu_stats.cpu_usage.total_usage - stats.precpu_stats.cpu_usage.total_usage;
    expect((100 * used) / Number(nanoseconds(stats.read) - nanoseconds(stats.preread))).toBeCloseTo(20);
    expect(cpuPercent(stats)).toBeCloseTo(20);
  },
);

test('a stream has a sample each second, lets no time pass, and ends with its container', async () => {
  const { swarm, run } = await serve();
  await run('lab image app --cpu-percent 20; docker run -d --name box app');
  const start = swarm.now();
  const input = await new Docker(swarm.address()).getContainer('box').stats({ stream: true });
  const lines = createInterface({ input })[Symbol.asyncIterator]();
  expect(JSON.parse((await lines.next()).value).precpu_stats.cpu_usage.total_usage).toBe(0);
  expect(swarm.now()).toBe(start);
  await swarm.sleep('1s');
  expect(cpuPercent(JSON.parse((await lines.next()).value))).toBeCloseTo(20);
  await run('docker rm -f box');
  expect((await lines.next()).done).toBe(true);
});

test('docker stats samples all containers at once, and redraws until it is stopped', async () => {
  const { swarm, run } = await serve();
  await run('for i in 1 2 3 4; do docker run -d --name box$i nginx; done');
  const start = swarm.now();
  expect((await run('docker stats --no-stream')).split('\n')).toHaveLength(6);
  expect(swarm.now() - start).toBeLessThan(2_000);
  expect(await run("timeout 4 docker stats --format '{{.Name}}' box1")).toBe(
    '\u001b[Hbox1 \u001b[K\n\u001b[J'.repeat(2),
  );
});

test.each([
  ['--cpu-percent -1', 'must be a percentage of one CPU'],
  ['--memory lots', 'must be a size like'],
])('lab image %s is refused', async (flags, message) => {
  expect(await (await serve()).run(`lab image app ${flags}`)).toContain(message);
});
