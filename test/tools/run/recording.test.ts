// Recording a plan from terminals, the shell, a script, a scenario or the server. The plan repeats the run,
// and so does its exported script.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type { Lab } from '../../../src/lab/api/lab.ts';
import { scriptText } from '../../../src/lab/session/export/script-text.ts';
import type { Plan } from '../../../src/lab/session/plan/plan.ts';
import { planText, readPlan } from '../../../src/lab/session/plan/read.ts';
import { recordedEngine } from '../../../src/lab/session/plan/request-line.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { dockerHost } from '../../../src/lab/session/terminal.ts';
import { InteractiveShell } from '../../../src/lab/shell/shell-loop.ts';
import { docker } from '../../../src/simulation/docker/docker.ts';
import { runScenario } from '../../../src/tools/run/scenario.ts';
import type { ScriptOutcome } from '../../../src/tools/run/session-run.ts';
import { quietTerminal } from '../../lab/api/terminal.ts';
import { FakeConsole } from '../../lab/shell/fake-console.ts';
import { runPlan, runScript } from '../../support/run-script.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-taking-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

interface Done extends ScriptOutcome {
  readonly plan: Plan;
  readonly out: string;
}

type Options = Parameters<typeof runPlan>[1];

async function done(run: (options: Options) => Promise<ScriptOutcome>, seed = '1'): Promise<Done> {
  const plans: Plan[] = [];
  let out = '';
  const print = (text: string) => {
    out += text;
  };
  const outcome = await run({ seed, out: print, err: print, onPlan: (plan) => plans.push(plan) });
  const [plan] = plans;
  if (plan === undefined) throw new Error(`no plan was taken: ${out}`);
  return { ...outcome, plan, out };
}

const play = (plan: Plan) => done((options) => runPlan(plan, options), plan.seed);

function playScript(text: string): Promise<Done> {
  const file = join(folder, 'script.sh');
  writeFileSync(file, text);
  return done((options) => runScript(file, options));
}

function planOf(lines: readonly (readonly [at: string, on: string, type: string])[]): Plan {
  return readPlan(
    JSON.stringify({
      swarmlab: 'plan',
      seed: '5',
      cluster: { managers: 3, workers: 2, nodes: { worker1: { labels: { zone: 'a b' }, generic: 'gpu=2' } } },
      lines: lines.map(([at, on, type]) => ({ at, on, type })),
    }),
  );
}

const busy = planOf([
  ['8s', 'manager1', 'docker service create -d --name web --replicas 4 nginx'],
  ['8s', 'worker1', 'n=0; while sleep 0.7; do n=$((n + 1)); docker ps -q | wc -l; done'],
  ['9.5s', 'manager3', 'for i in 1 2 3; do'],
  ['9.6s', 'manager3', 'docker service scale -d web=$i & lab wait 400ms; done; wait'],
  ['10.123457s', 'manager1', 'lab wait converged && lab crash worker2'],
  ['12s', 'worker1', '^C'],
  ['12.5s', 'worker1', 'echo $n; docker pull redis'],
  ['14s', 'manager1', 'docker service update --image nginx:2 web'],
  ['15s', 'manager1', '^C'],
  ['16s', 'manager1', 'cat > notes'],
  ['16s', 'manager1', "it's a note"],
  ['17s', 'manager1', '^D'],
  ['18s', 'manager1', 'cat notes; docker service ls'],
]);

describe('terminals', () => {
  test('a plan of them gives the same run, and so does its script', async () => {
    const first = await play(busy);
    const { plan } = first;
    expect(plan.lines.filter(({ on }) => on === 'manager3')).toEqual([
      {
        at: '9.6s',
        on: 'manager3',
        type: 'for i in 1 2 3; do\ndocker service scale -d web=$i & lab wait 400ms; done; wait',
      },
    ]);
    const again = await play(readPlan(planText(plan)));
    // The first line of a command is typed when its last one is.
    const shown = first.out.replace('00:09.500 manager3', '00:09.600 manager3');
    expect([again.digest, again.out, again.plan]).toEqual([first.digest, shown, plan]);
    const script = await playScript(scriptText(plan));
    expect([script.digest, script.time]).toEqual([first.digest, first.time]);
  });

  test('what began another world begins the plan', async () => {
    const { plan } = await play(
      planOf([
        ['5s', 'manager1', 'docker service create -d --name old nginx'],
        ['6s', 'manager1', 'lab cluster --managers 1 --workers 1'],
        ['7s', 'manager1', 'docker service create -d --name web nginx'],
        ['8s', 'manager1', 'lab fork before; lab crash worker1'],
        ['9s', 'manager1', 'lab load-world before'],
        ['10s', 'worker1', 'docker ps'],
      ]),
    );
    expect(plan.cluster).toMatchObject({ managers: 1, workers: 1 });
    expect(plan.lines.map(({ type }) => type)).toEqual([
      'docker service create -d --name web nginx',
      'lab fork before; lab crash worker1',
      'docker ps',
    ]);
  });
});

test('the shell: Ctrl-C ends the same command at the same time', async () => {
  const session = new Session({ seed: '3', cluster: { managers: 1, workers: 2 }, fresh: false });
  const console = new FakeConsole(
    [
      'docker service create --name web --replicas 2 nosuch:1',
      'lab crash worker1',
      'sleep 1000; lab crash worker2',
      'sleep 2',
    ],
    10,
  );
  await new InteractiveShell({ session, console, rate: 60, fill: () => {}, wall: console }).run();
  const { plan } = session;
  expect(plan.lines.filter(({ type }) => type === '^C')).toHaveLength(2);
  expect((await play(plan)).digest).toBe(session.swarm.world.digest);
});

test('the shell: `lab plan` prints what was typed there', async () => {
  const session = new Session({ seed: '3', cluster: { managers: 1, workers: 2 }, fresh: false });
  const typed = [
    'docker service create -d --name web nginx',
    'sleep 3',
    'if true',
    'then lab crash worker1; fi',
  ];
  const console = new FakeConsole([...typed, 'lab plan']);
  const rate = Number.POSITIVE_INFINITY;
  await new InteractiveShell({ session, console, rate, fill: () => {}, wall: console }).run();
  const plan = readPlan(/^\{\n[\s\S]*?^\}$/m.exec(console.seen)?.[0] ?? '');
  expect(plan.lines.map(({ type }) => type)).toEqual([...typed.slice(0, 2), `${typed[2]}\n${typed[3]}`]);
  expect((await play(plan)).digest).toBe(session.swarm.world.digest);
});

test('a script: the commands that changed something, with what they read', async () => {
  const { plan, out } = await playScript(`
export TAG=1.27 OTHER=x
printf secret | docker secret create key -
cat > stack.yml <<STACK
services:
  web:
    image: nginx:\\$TAG
    configs: [site]
configs:
  site:
    file: ./site.conf
STACK
echo 'listen 80;' > site.conf
docker stack deploy -d -c stack.yml shop > /dev/null
docker node ls; lab wait converged
for i in 2 3; do docker service scale -d shop_web=$i; done
ssh worker1 sudo systemctl restart docker & wait
lab crash worker2; lab wait 30s
docker service ls --format '{{.Name}} {{.Replicas}} {{.Image}}'
`);
  expect(plan.lines.map(({ on = '', type }) => `${on}${on && ': '}${type}`)).toEqual([
    'printf %s secret | docker secret create key -',
    expect.stringMatching(/^mkdir -p \/lab; cat > \/lab\/stack.yml <<'END'\nservices:/),
    "mkdir -p /lab; cat > /lab/site.conf <<'END'\nlisten 80;\nEND",
    'cd /lab; TAG=1.27 docker stack deploy -d -c stack.yml shop',
    'docker service scale -d shop_web=2',
    'docker service scale -d shop_web=3',
    'worker1: systemctl restart docker &',
    'lab crash worker2',
  ]);
  const ls = {
    at: plan.until ?? '',
    type: "docker service ls --format '{{.Name}} {{.Replicas}} {{.Image}}'",
  };
  const { until: _, ...rest } = plan;
  const again = await play({ ...rest, lines: [...plan.lines, ls] });
  // The task on the crashed machine still counts as running.
  expect(out).toContain('shop_web 4/3 nginx:1.27');
  expect(again.out).toContain('shop_web 4/3 nginx:1.27');
});

test('a scenario: its docker commands, and what it did to machines, links and images', () => {
  const plans: Plan[] = [];
  const outcome = runScenario(
    {
      title: 'Much',
      cluster: { managers: 1, workers: 2 },
      script: (lab) => {
        lab.image('web:2', {
          pull: '3s',
          exits: { after: '1s', code: 1 },
          logs: [{ after: '0s', line: "it's up" }],
          needs: ['db:5432', 'cache'],
          without: 'waits',
        });
        lab.config.create('site', 'listen 80;');
        lab.service.create('web', { image: 'web', replicas: 2 });
        lab.untilConverged('web');
        lab.docker('service ls');
        lab.link(['worker1'], ['worker2'], { latency: '50ms', lossPercent: 2.5 });
        lab.isolate('worker2');
        lab.wait('20s');
        lab.heal();
        lab.registry('down');
        lab.crash('worker1');
        lab.loadBalancer('front', { backends: ['worker2:80'] });
        lab.traffic({ to: 'worker2:80' });
        lab.addMachine('spare');
        lab.wait('10s');
      },
    },
    { seed: '2', onPlan: (plan) => plans.push(plan) },
  );
  expect(outcome.failure).toBeUndefined();
  const [plan] = plans;
  expect(plan?.lines.map(({ type }) => type)).toEqual([
    "lab image web:2 --pull 3s --exit 1 --after 1s --if-unavailable waits --needs db:5432 --needs cache --log 'it'\\''s up'",
    "printf %s 'listen 80;' | docker config create site -",
    'docker service create --detach --name web --replicas 2 web',
    'lab link worker1 worker2 --latency 50ms --loss 2.5',
    'lab partition worker2 registry,manager1,worker1',
    'lab heal',
    'lab registry down',
    'lab crash worker1',
    'lab balancer front worker2:80 --port 80 --health-interval 2s --timeout 1s --connect-timeout 250ms --rise 2 --fall 3 --retries same',
    'lab node add --role none spare',
  ]);
});

test('the plan of a scenario leads to the same swarm', async () => {
  const plans: Plan[] = [];
  const tasks: string[] = [];
  const cluster = { managers: 3, workers: 2 };
  const script = (lab: Lab): void => {
    lab.service.create('web', { image: 'nginx', replicas: 4 });
    lab.untilConverged();
    lab.crash('worker1');
    lab.untilNode('worker1', 'down');
    lab.untilConverged();
    tasks.push(...lab.running('web').map(({ name, node }) => `${name} ${node}`));
  };
  runScenario({ title: 'Loss', cluster, script }, { seed: '2', onPlan: (plan) => plans.push(plan) });
  const [plan = planOf([])] = plans;
  const ps = "docker service ps web -f desired-state=running --format '{{.Name}} {{.Node}}'";
  const { until = '', ...rest } = plan;
  const { out } = await play({ ...rest, lines: [...plan.lines, { at: until, type: ps }] });
  expect(tasks).toHaveLength(4);
  for (const task of tasks) expect(out.split('\n')).toContain(task);
});

test('the server: requests of real clients, for objects by name and whatever version they have then', async () => {
  const session = new Session({ seed: '4', cluster: { managers: 1, workers: 2 }, fresh: false });
  const type = (line: string): void => {
    const host = {
      ...dockerHost(session, quietTerminal()),
      endpoint: recordedEngine(session, 'manager1', session.view),
    };
    const task = session.fibers.start(docker(line.split(' '), host));
    while (task.end === undefined) session.fibers.step(Number.MAX_SAFE_INTEGER);
    expect(task.end).toEqual({ result: 0 });
    session.swarm.advance(5_000_000);
  };
  type('service create -d --name web --replicas 2 nginx');
  type('service scale -d web=3');
  type('service ls');
  type('node update --label-add a=b worker1');
  type('service rm web');
  const { plan } = session;
  expect(plan.lines.map((line) => line.type.replace(/ -d '.*?'(?= )/, ' -d ...'))).toEqual([
    "curl -s --unix-socket /var/run/docker.sock -X POST -H 'content-type: application/json' -d ... http://localhost/services/create",
    `curl -s --unix-socket /var/run/docker.sock -X POST -H 'content-type: application/json' -d ... "http://localhost/services/web/update?version=$(docker service inspect -f '{{.Version.Index}}' web)"`,
    `curl -s --unix-socket /var/run/docker.sock -X POST -H 'content-type: application/json' -d ... "http://localhost/nodes/worker1/update?version=$(docker node inspect -f '{{.Version.Index}}' worker1)"`,
    'curl -s --unix-socket /var/run/docker.sock -X DELETE http://localhost/services/web',
  ]);
  const { until: _, ...rest } = plan;
  const looks =
    "docker service ls --format '{{.Name}} {{.Replicas}}'; docker node inspect -f '{{.Spec.Labels}}' worker1";
  const lines = [...plan.lines.slice(0, 3), { at: '1m', type: looks }];
  expect((await play({ ...rest, lines })).out).toContain('web 3/3\nmap[a:b]\n');
});

test('docs/reference/plans.md shows a plan and its script', async () => {
  const page = readFileSync(new URL('../../../docs/reference/plans.md', import.meta.url), 'utf8');
  const [, json = '', script = ''] =
    /^```json \S+\n(.*?)^```$.*^```console\n[^\n]*\n(.*?)^```$/ms.exec(page) ?? [];
  const { plan, digest, exitCode } = await play(readPlan(json));
  expect([planText(readPlan(json)), scriptText(plan), exitCode]).toEqual([json, script, 0]);
  expect((await playScript(script)).digest).toBe(digest);
});

test.each([
  ['LOAD; echo $?', true],
  ['LOAD && echo fine', true],
  ['LOAD & wait $! || echo failed', true],
  ['LOAD', false],
])('the plan of `%s` has the verdict of the script', async (line, passes) => {
  const load = 'lab load --for 1s --max-failed 0 manager1:80';
  const script = await playScript(
    `lab cluster --managers 1 --workers 0\n${line.replace('LOAD', load)}\ntrue\n`,
  );
  expect(script.plan.lines.map(({ type }) => type)).toEqual([
    `${load}${passes ? ' || true' : ''}${line.includes('& wait') ? ' &' : ''}`,
  ]);
  expect([script.passed, (await play(script.plan)).passed]).toEqual([passes, passes]);
});

test('the return to a first address is recorded as a change of that address alone', () => {
  const plans: Plan[] = [];
  const script = (lab: Lab) => {
    lab.changeAddress('manager1', '192.168.99.200');
    lab.changeAddress('manager1', '192.168.99.100');
  };
  runScenario(
    { title: 'move', cluster: { managers: 1 }, script },
    { seed: '1', onPlan: (plan) => plans.push(plan) },
  );
  expect(plans[0]?.lines.map(({ type }) => type)).toEqual([
    'lab change-address manager1 192.168.99.200',
    'lab change-address manager1 192.168.99.100',
  ]);
});
