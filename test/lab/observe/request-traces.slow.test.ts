// The path that the network view draws for a request, against the messages that really arrived.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { layOut } from '../../../src/apps/web/page/diagram/network/layout.ts';
import { placeKey, routeOf } from '../../../src/apps/web/page/diagram/network/route.ts';
import { Run } from '../../../src/apps/web/worker/run.ts';
import { networkMap } from '../../../src/lab/observe/view-model/network/network-map.ts';
import type { RequestTrace } from '../../../src/lab/observe/view-model/network/network-view.ts';
import { RequestTraces } from '../../../src/lab/observe/view-model/network/request-traces.ts';
import type { SwarmTypes } from '../../../src/simulation/cluster/types.ts';
import { hour } from '../../../src/simulation/model/duration.ts';
import type { SimEvent } from '../../../src/simulation/sim/event.ts';
import { caseCount, inBothTiers } from '../../support/tiers.ts';

const create = 'docker service create -d --name';
const onManager = '--constraint node.role==manager';
const site = `docker network create -d overlay front; docker network create -d overlay back
lab program edge --route http://shop.test=web; lab program app --needs web --starts-alone
${create} web --network front -p 8080:80 --replicas 2 --constraint node.role==worker nginx
${create} db --network back --endpoint-mode dnsrr nginx
${create} app --network front --network back nginx
${create} edge --network front -p published=80,target=80,mode=host ${onManager} nginx
${create} sh --network front ${onManager} alpine sleep infinity
lab balancer lb manager1:8080 worker1:8080 worker2:8080; lab wait 15s`;

/** @returns what the lines have printed */
async function type(run: Run, lines: string): Promise<string> {
  let output = '';
  run.onOutput = (text) => {
    output += text;
  };
  for (const line of lines.split('\n')) {
    run.type('manager1', line, false);
    await run.advance(run.now + hour, () => run.terminals.isBusy);
  }
  return output;
}

async function start(seed = 1, setup = site): Promise<Run> {
  const cluster = { managers: 1, workers: 2 };
  const run = new Run({ kind: 'cluster', beginning: { seed: String(seed), cluster, fresh: false } });
  await type(run, setup);
  return run;
}

async function tracesOf(run: Run, lines: string): Promise<readonly RequestTrace[]> {
  const from = run.now;
  await type(run, `lab wait 1ms; ${lines}`);
  return RequestTraces.of(run.swarm).between(from + 1, run.now);
}

/** Each step with the name of the place where it ends. */
function outline({ steps }: RequestTrace): string {
  return steps
    .map((step) => {
      const place = step.to.kind === 'container' ? step.to.name.replace(/\.\d$/, '') : step.to.host;
      return `${step.kind === 'failure' ? step.failure.why.toUpperCase() : step.kind} ${place}`;
    })
    .join(', ');
}

const inShell = 'docker exec $(docker ps -q -f name=sh.1)';
/** One request, which ends before TCP would retransmit it. */
const once = 'lab load --for 1ms --timeout 900ms';

/** The messages of new requests that arrive at another host before the client's request ends. */
function watchArrivals(run: Run) {
  const { world } = run.swarm;
  const [known, wanted] = [new Set<string>(), new Set<string>()];
  const real = { isOn: false, arrived: [] as SimEvent<SwarmTypes>[], status: 0, task: '' };
  const keyOf = (body: SimEvent<SwarmTypes>['body'], to: string) =>
    'route' in body && 'id' in body && !body.kind.endsWith('connected')
      ? `${body.route[0] ?? to}/${body.id}`
      : '';
  world.watch({
    sent: (from, to, body) => {
      const key = keyOf(body, to);
      const isCheck = from === 'lb' && body.kind === 'request' && !body.confirm;
      if (key !== '' && real.isOn && !known.has(key) && !isCheck) wanted.add(key);
      known.add(key);
    },
    event: (event) => {
      const isWanted = event.from !== event.to && wanted.has(keyOf(event.body, event.to));
      if (real.isOn && isWanted) real.arrived.push(event);
    },
    note: (_host, note) => {
      if (note.kind === 'request.sent') {
        wanted.clear();
        Object.assign(real, { isOn: true, arrived: [], status: 0, task: '' });
      }
      if (note.kind !== 'request.ended') return;
      real.isOn = false;
      if (note.ending.kind === 'response')
        Object.assign(real, { status: note.ending.status, task: note.ending.by.taskId });
    },
  });
  return real;
}

const worker = fc.constantFrom('worker1', 'worker2');
const change = fc.oneof(
  fc.constantFrom(
    'true',
    'lab repair',
    'docker service update -d --force web',
    'docker service scale -d web=0',
    'docker service scale -d web=3',
  ),
  fc
    .tuple(
      fc.constantFrom(
        'lab crash NODE',
        'lab pause NODE',
        'lab cut manager1 NODE',
        'lab close-port NODE 4789/udp',
        'lab close-port manager1 4789/udp',
        'lab close-port NODE 8080/tcp',
        'lab link manager1 NODE --loss 40',
        'ssh NODE systemctl stop docker',
      ),
      worker,
    )
    .map(([line, node]) => line.replace('NODE', node)),
);
const target = fc.constantFrom(
  ...['manager1:8080', 'worker1:8080', 'worker2:8080', 'worker1:81', 'lb:80', 'http://shop.test'],
  ...['web', 'tasks.web', 'app', 'db', '10.0.1.99'].map((name) => `--from sh ${name}`),
);
const losses = ['closed port', 'off', 'frozen', 'cut', 'dropped'];

test("the drawn path of a request is the request's real path", inBothTiers, async () => {
  const seen = new Set<string>();
  const rounds = fc.array(fc.tuple(change, fc.constantFrom('1ms', '300ms', '20s'), target), {
    minLength: 4,
    maxLength: 6,
  });
  await fc.assert(
    fc.asyncProperty(fc.nat(999), rounds, async (seed, all) => {
      const run = await start(seed);
      const real = watchArrivals(run);
      for (const [line, wait, to] of all) {
        await type(run, `lab wait 10s; ${line}; lab wait ${wait}`);
        const [trace, ...others] = await tracesOf(run, `${once} ${to}`);
        expect(others).toEqual([]);
        const steps = trace?.steps ?? [];
        for (const step of steps) seen.add(step.kind === 'failure' ? step.failure.why : step.kind);

        const crossed = steps.flatMap((step, i) => {
          const [next, crossing] = [steps[i + 1], routeOf(steps, i)?.crossing];
          const isLost = next?.kind === 'failure' && losses.includes(next.failure.why);
          if (crossing === undefined || step.kind === 'failure' || isLost) return [];
          const packet = step.kind === 'tunnel' && !step.isReply ? step.packet.inner : undefined;
          return [{ crossing, isTunnel: step.kind === 'tunnel', packet }];
        });
        expect(crossed).toEqual(
          real.arrived.map(({ from, to, body }) => ({
            crossing: [from, to],
            isTunnel: body.kind.startsWith('overlay.'),
            packet:
              body.kind === 'overlay.request'
                ? { from: body.client, to: body.address, port: body.port }
                : undefined,
          })),
        );

        const accepted = steps.flatMap(({ kind, to }) => (kind === 'accept' && 'id' in to ? [to.id] : []));
        expect(typeof trace?.outcome === 'number' ? trace.outcome : 0).toBe(real.status);
        if (real.task !== '') expect(accepted).toContain(real.task);
        if (real.status !== 200) expect(steps.map(({ kind }) => kind)).toContain('failure');

        // However little room there is for other things, the map has each place of a step.
        for (const i of steps.keys()) {
          const room = { machines: 2, overlays: 1, containers: 1 };
          const { outside, machines, rows } = layOut(networkMap(run.swarm), steps, i, room);
          const members = rows.flatMap(({ cells }) =>
            cells.flatMap(({ balancer, containers }) => [balancer ?? [], containers].flat()),
          );
          const drawn = [...outside, ...machines, ...members].map(placeKey);
          expect(drawn).toEqual(expect.arrayContaining([...(routeOf(steps, i)?.places ?? [])]));
        }
      }
    }),
    {
      numRuns: caseCount(3, 30),
      seed: 65,
      examples: [
        [
          1,
          [
            ['true', '1ms', '--from sh db'],
            ['true', '1ms', 'lb:80'],
            ['lab close-port manager1 4789/udp', '1ms', 'http://shop.test'],
            ['lab crash worker1; lab crash worker2', '1ms', '--from sh web'],
            ['true', '20s', 'lb:80'],
          ],
        ],
      ],
      endOnFailure: true,
    },
  );
  const kinds = ['dns', 'virtual-ip', 'mesh', 'tunnel', 'closed port', 'off', 'no shared network'];
  expect([...seen]).toEqual(expect.arrayContaining(kinds));
});

test('a request goes by name, DNS, virtual IP and tunnel, with the addresses that docker shows', async () => {
  const run = await start();
  const [trace] = await tracesOf(run, `${inShell} wget -qO- web`);
  expect(trace && outline(trace)).toMatch(
    /^connect sh, dns sh, virtual-ip manager1, choice manager1, tunnel worker\d, accept web, tunnel manager1, reply sh$/,
  );
  const [, dns, , choice, tunnel] = trace?.steps ?? [];
  if (dns?.kind !== 'dns' || choice?.kind !== 'choice' || tunnel?.kind !== 'tunnel')
    throw new Error('other steps');
  const { outer, inner } = tunnel.packet;
  expect(await type(run, 'docker service inspect web')).toContain(`"Addr": "${dns.address}/24"`);
  expect(await type(run, `docker inspect ${choice.task.id}`)).toContain(`"${inner.to}/24"`);
  expect(await type(run, `docker node inspect -f '{{.Status.Addr}}' ${choice.task.host}`)).toBe(
    `${outer.to}\n`,
  );
  expect(outer.port).toBe('4789/udp');
});

test('a closed port, a missing network and a stale endpoint each show where the request dies', async () => {
  const run = await start();
  const outlines = async (lines: string) => (await tracesOf(run, lines)).map(outline);
  expect(await outlines(`${inShell} wget -qO- db`)).toEqual(['connect sh, NO SHARED NETWORK sh']);
  // The retransmissions go the same way.
  expect(
    await outlines(`lab close-port manager1 4789/udp; ${inShell} wget -T 5 -qO- web; lab repair`),
  ).toEqual([expect.stringMatching(/accept web, tunnel manager1, CLOSED PORT manager1, timeout sh$/)]);
  const traces = await tracesOf(run, 'lab crash worker2; lab load --for 1s http://shop.test');
  expect(traces.map(outline).sort((a, b) => a.length - b.length)).toEqual([
    'connect client, packet manager1, accept edge, connect edge, dns edge, virtual-ip manager1, choice manager1, ' +
      'tunnel worker2, OFF worker2, timeout client',
    expect.stringMatching(/accept web, tunnel manager1, reply edge, reply client$/),
  ]);
  const steps = traces.find(({ outcome }) => outcome === 'timeout')?.steps ?? [];
  expect(steps.find(({ kind }) => kind === 'choice')).toMatchObject({
    isStale: true,
    task: { host: 'worker2' },
  });
  const { gone } = layOut(networkMap(run.swarm), steps, 0, { machines: 3, overlays: 3, containers: 3 });
  expect([...gone]).toEqual([expect.stringMatching(/^container worker2/)]);

  const [retried] = await outlines('curl -s -m 60 manager1:8080 manager1:8080').then((all) =>
    all.filter((each) => each.includes('OFF')),
  );
  expect(retried).toMatch(/OFF worker2, resend manager1, .* tunnel worker1, accept web/);
});

test('a proxy that reads labels shows a stale address, and an address on another network', async () => {
  const labels =
    "-l 'traefik.http.routers.a.rule=Host(`a.test`)' -l traefik.http.services.a.loadbalancer.server.port=80";
  const run = await start(
    1,
    `docker network create -d overlay front; docker network create -d overlay back; lab program edge --proxy traefik-3
${create} web --network front ${labels} nginx; lab wait 5s
${create} edge --network front -p 80:80 ${onManager} edge --providers.swarm; lab wait 5s`,
  );
  const failureAfter = async (line: string) =>
    (await tracesOf(run, `${line}; ${once} http://a.test`)).map(outline).join();
  expect(await failureAfter('docker service update -d --force web; lab wait 5s')).toContain(
    'STALE ADDRESS edge',
  );
  expect(
    await failureAfter('docker service update -d --network-rm front --network-add back web; lab wait 40s'),
  ).toContain('NO MACHINE edge');
});

test('the requests of health checks and properties are not followed', async () => {
  const run = await start(
    1,
    `${create} web -p 80:80 --health-cmd 'wget -qO- localhost' --health-interval 1s nginx`,
  );
  expect(await tracesOf(run, 'lab wait 10s; lab property web responds; lab wait 3s')).toEqual([]);
});

test("in the diagram of the machines, a container's request starts and ends at its task", async () => {
  const run = await start();
  const sh = networkMap(run.swarm).containers.find(({ name }) => name === 'sh.1');
  for (const to of ['web', 'edge']) {
    run.requests.take();
    await type(run, `${once} --from sh ${to}`);
    const legs = run.requests.take();
    expect(legs.map(({ kind }) => kind)).toEqual(['request', 'answer']);
    const client = { machine: 'manager1', task: sh?.id };
    expect([legs[0]?.from, legs[1]?.to]).toEqual([client, client]);
  }
});
