// Mistakes that operators often make. Each report must name the cause, and its fix must work as it is printed.

import { expect, test } from 'vitest';
import { fixesIn, withFix } from '../../pairs/apply-fix.ts';
import { libraryWith } from '../../support/brief-library.ts';
import { inFullRun } from '../../support/tiers.ts';
import { unwrapped } from '../report/unwrapped.ts';
import { commandsOnScripts } from '../sweep/commands.ts';

const { run, campaign } = commandsOnScripts('fix');
const { assertScenario } = libraryWith('fix');
const create = 'docker service create -q --name';
const lives = (service: string, n = 1) => `lab property '${service}.running >= ${n} within 40s'`;
const drain = 'docker node update --availability drain manager1';

const fullMachine = (flags = '') => [
  'lab cluster --managers 1 --workers 1 --memory manager1=4g --memory worker1=4g',
  'lab image db:1 --memory 3g; lab image app:1 --memory 2g; lab image tiny:1 --memory 10m',
  `${create} db --constraint node.hostname==manager1 ${flags} db:1`,
  `${create} app app:1`,
  `${create} tiny --constraint node.hostname==manager1 tiny:1`,
  lives('db'),
  'lab crash worker1',
];
const bound = (options: string) => [
  'lab cluster --managers 1 --workers 1',
  'mkdir -p /srv/site; echo hello >/srv/site/site.conf',
  `${create} web --mount type=bind,source=/srv/site,${options} web:1`,
  lives('web'),
  drain,
];
const privateImage = [
  'lab cluster --managers 1 --workers 1',
  'lab image registry.example.com/api:1 --private',
  'docker login -u deploy -p secret registry.example.com; docker pull -q registry.example.com/api:1',
  `${create} api registry.example.com/api:1`,
  lives('api'),
  drain,
];

test.each([
  [
    'a full machine',
    fullMachine('--limit-memory 3500m'),
    /manager1 ran out of memory, and the kernel killed db\.1\..* need 5\.01GiB, and manager1 has 4GiB\. The task app\.1 has moved there from worker1\./,
    /^Reserve the memory that db uses \(--set db.reserve-memory=3072m\), and reserve the memory that app uses \(--set app.reserve-memory=2048m\), which leaves a task pending/,
  ],
  [
    'a limit of its own',
    fullMachine('--limit-memory 2g --detach').slice(0, -1).concat('sleep 60'),
    /db\.1 runs out of memory at its own limit of 2GiB/,
    /^Raise the memory limit of db \(--set db.limit-memory=4096m\)\. /,
  ],
  [
    'a bind source on one machine',
    bound('target=/etc/nginx/conf.d,readonly'),
    /worker1 lacks the bind source \/srv\/site of web\.1\..* Only manager1 has \/srv\/site\./,
    /^Copy \/srv\/site to worker1, which /,
  ],
  [
    'a login that is not sent',
    privateImage,
    /worker1 has no credentials to pull registry\.example\.com\/api:1\..* Only manager1 has registry/,
    /^Send the registry login with api \(--with-registry-auth\), which /,
  ],
  [
    'a node that is left paused',
    [
      'lab cluster --managers 1 --workers 1',
      'docker node update --availability pause worker1',
      `${create} web nginx`,
      lives('web'),
      drain,
    ],
    /worker1 is paused/,
    /^Activate worker1 \(docker node update --availability active worker1\)\. /,
  ],
  [
    'a reservation that needs another machine',
    [
      'lab cluster --managers 1 --workers 0',
      `${create} web -d --replicas 2 --reserve-memory 5g nginx`,
      `lab property 'eventually web.running >= 2 within 1m'`,
    ],
    /insufficient resources/,
    /^Use 1 worker \(--set workers=1\)\. /,
  ],
  [
    'a reservation that is too high for any machine',
    [
      'lab cluster --managers 1 --workers 1',
      `${create} web -d --replicas 2 --reserve-memory 9g nginx`,
      `lab property 'eventually web.running >= 2 within 1m'`,
    ],
    /insufficient resources/,
    /^Lower the reservation of web \(--set web.reserve-memory=8192m\), which /,
  ],
  [
    'hardware that only one machine has',
    [
      'lab cluster --managers 1 --workers 2 --label worker1:gpu=yes',
      `${create} web --constraint node.labels.gpu==yes web:1`,
      lives('web'),
      'lab crash worker1',
    ],
    /allows only worker1/,
    /^Use 3 workers, with the label gpu=yes on worker3\. /,
  ],
  [
    'a label that was lost',
    [
      'lab cluster --managers 1 --workers 3 --label worker1:tier=app --label worker2:tier=app',
      'ssh worker2 docker swarm leave; sleep 30; docker node rm worker2',
      'ssh worker2 docker swarm join --token "$(docker swarm join-token -q worker)" manager1:2377',
      `${create} web --constraint node.labels.tier==app nginx`,
      lives('web'),
      'lab crash worker1',
    ],
    /allows only worker1/,
    /^Label worker2 again after it has rejoined the swarm \(docker node update --label-add tier=app worker2\)\. /,
  ],
  [
    'a long start interval',
    [
      'lab cluster --managers 1 --workers 0',
      `${create} web --health-cmd true --health-start-period 5m --health-start-interval 2m web:1`,
      lives('web'),
      'docker ps -q | xargs docker kill',
    ],
    /--health-start-interval 2m/,
    /\(--set web.health-start-interval=5s\)\. /,
  ],
])('%s', async (_, lines, cause, expected) => {
  const { text } = await run(lines);
  const [fix = ''] = fixesIn(text);
  expect(unwrapped(text)).toMatch(cause);
  expect(fix).toMatch(expected);
  expect(fix).toMatch(/Tested in this run only\.$/);
  expect((await run([withFix(lines.join('\n'), fix)])).code).toBe(0);
});

test('a machine that is off still counts as having the image', async () => {
  const lines = [
    'lab cluster --managers 1 --workers 2',
    'lab image registry.example.com/api:1 --private',
    'ssh worker1 "docker login -u deploy -p secret registry.example.com; docker pull -q registry.example.com/api:1"',
    `${create} api --constraint node.role==worker registry.example.com/api:1`,
    lives('api'),
    'lab crash worker1',
  ];
  expect(unwrapped((await run(lines)).text)).toContain('Only worker1 has registry.example.com/api:1.');
});

test('data is not copied, and the advice returns the task to it', async () => {
  const text = unwrapped((await run(bound('target=/var/lib/uploads'))).text);
  expect(text).toContain('advice Activate the node (docker node update --availability active manager1)');
  expect(text).not.toContain(' fix ');
});

test('a reservation is not lowered below what the program uses', async () => {
  const { text } = await run([
    'lab cluster --managers 1 --workers 0; lab image web:1 --memory 4500m',
    `${create} web -d --replicas 2 --reserve-memory 5g --constraint node.role==manager web:1`,
    "lab property 'eventually web.running >= 2 within 1m'",
  ]);
  expect(fixesIn(text)).toEqual([]);
  expect(text).toContain('insufficient resources');
});

test('an image that was never pushed gets advice, because no run can test it', async () => {
  const { text } = await run([
    'lab cluster --managers 1 --workers 1',
    "echo 'FROM nginx' | docker build -q -t shop/web:1 -",
    `${create} web shop/web:1`,
    lives('web'),
    drain,
  ]);
  expect(fixesIn(text)).toEqual([]);
  expect(unwrapped(text)).toMatch(/never pushed.* advice Push shop\/web:1 to a registry/);
});

test('a health check for an unknown image names no program, and a pin names its price', async () => {
  const slow = await run([
    'lab cluster --managers 1 --workers 0; lab image echo:2 --listens-after 10s',
    `${create} web --replicas 2 -p 80:5678 echo:1; sleep 5; lab property 'web responds within 2s'`,
    'docker service update -q --image echo:2 web',
  ]);
  expect(fixesIn(slow.text)[0]).toMatch(
    /\(--set web.health-cmd=CHECK .*, which needs a command CHECK in the image/,
  );
  const cut = await run([
    'lab cluster --managers 1 --workers 2',
    `${create} db --constraint node.role==worker nginx; lab property 'db.running <= 1'`,
    `lab isolate "$(docker service ps db --format '{{.Node}}')"; sleep 60`,
  ]);
  expect(fixesIn(cut.text)[0]).toMatch(/^Pin db .*, which keeps db down while worker\d is\. Tested/);
});

test('an agent with a replica for each machine gets global mode', async () => {
  const reportOf = (options: object) =>
    assertScenario(
      (lab) => {
        lab.service.create('logs', { image: 'agent:1', ...options });
        lab.untilConverged();
        const isEverywhere = () => new Set(lab.alive('logs').map(({ node }) => node)).size === 3;
        lab.property({ name: 'everywhere', when: 'always', holds: isEverywhere, within: '2m' });
      },
      { cluster: { managers: 1, workers: 2 }, faults: 'crash worker1 for 1m', seeds: [1] },
    ).then(
      () => 'passed',
      (error) => unwrapped(error.message),
    );
  expect(await reportOf({ replicas: 3 })).toMatch(
    /replaced the tasks of logs on worker1 elsewhere, and moves no task back.*\(mode: 'global'\)/,
  );
  expect(await reportOf({ mode: 'global' })).toBe('passed');
});

test.each([
  [
    fullMachine(),
    'db',
    /kernel killed db\.1\..*worker1 loses power.*app\.1 has moved there.*--reserve-memory 3072m db/s,
  ],
  [bound('target=/etc/nginx/conf.d,readonly'), 'web', /worker1 lacks the bind source.*Only manager1 has/s],
  [privateImage, 'api', /has no credentials to pull.*docker service update --with-registry-auth api/s],
])('lab explain gives the reason of report %#', async (lines, service, expected) => {
  const { out } = await run([
    ...lines.filter((line) => !line.startsWith('lab property')),
    `sleep 60; lab explain ${service}`,
  ]);
  expect(out).toMatch(expected);
});

test.each([
  ['--healthy-after 45s', true],
  ['--unhealthy', false],
])('with an image that is %s, the start period is blamed: %s', async (behaviour, isBlamed) => {
  const { text } = await run([
    'lab cluster --managers 1 --workers 0',
    `lab image api:1 ${behaviour}`,
    `${create} api -d --health-cmd check --health-interval 10s api:1`,
    "lab property 'api.running >= 1 within 2m'; sleep 130",
  ]);
  expect(unwrapped(text)).toMatch(/fails its health check/);
  expect(/still starting \(--health-start-period 0s\)/.test(unwrapped(text))).toBe(isBlamed);
});

const newBuild = (flags: string) => [
  'lab cluster --managers 1 --workers 0; image=registry.example.com/web:latest',
  'build() { lab image $image --private --content $1; docker pull -q $image; }',
  'docker login -u ci -p secret registry.example.com',
  `build first; ${create} web $image; build second`,
  `docker service update -q ${flags} --image $image web`,
  "lab property 'eventually update web completed within 1m'",
];

test.each([
  [
    'a container that was restarted by hand',
    [
      'lab cluster --managers 1 --workers 0',
      `${create} web web:1; docker restart $(docker ps -q); sleep 30`,
      "lab property 'eventually web.running = 1 within 1m'",
    ],
    /web\.1 was started again, outside the swarm's control.* advice Stop the container \(ssh manager1 docker stop \w+\)\./,
  ],
  [
    'a tag that the client could not look up',
    newBuild(''),
    /why web runs 1 of 1 tasks, but with an older build .* advice .*\(docker login \S+ && docker service update --with-registry-auth --image /,
  ],
  [
    'two values of one label',
    [
      'lab cluster --managers 1 --workers 2 --label worker1:pool=spot --label worker2:pool=fixed',
      `${create} web -d --replicas 2 --constraint node.labels.pool==spot --constraint node.labels.pool==fixed web:1`,
      "lab property 'eventually web.running >= 2 within 1m'",
    ],
    /allows no machine\. advice .*To allow either value, require one label/,
  ],
  [
    'a label that has another value',
    [
      'lab cluster --managers 1 --workers 1 --label worker1:pool=front',
      `${create} web -d --constraint node.labels.pool==public web:1`,
      "lab property 'eventually web.running >= 1 within 1m'",
    ],
    /^(?!.*manager1 the label).*(label-add pool=public|pool==front)/,
  ],
  [
    'a connection that was idle',
    [
      'lab cluster --managers 1 --workers 0; docker network create -d overlay back',
      `${create} db --network back -e POSTGRES_PASSWORD=example postgres:17; ${create} api --network back api:1`,
      'lab load --from api --keep-alive --every 20m --for 25m --max-failed 0 db:5432',
    ],
    /why The request to db:5432 timed out: its connection had been idle.* advice .*keepalive/,
  ],
])('a report has the advice of lab explain for %s', async (_, lines, expected) => {
  expect(unwrapped((await run(lines, { seeds: ['1'] })).text)).toMatch(expected);
});

test('with the login, the update takes the new build', async () => {
  expect((await run(newBuild('--with-registry-auth'))).code).toBe(0);
});

test('the repair of an injected fault is no advice', async () => {
  const { text } = await run([
    'lab cluster --managers 1 --workers 1',
    `${create} web --mode global web:1`,
    lives('web', 3),
    'lab crash worker1; sleep 60',
  ]);
  expect(text).toMatch(/^ +(no )?fix /m);
  expect(text).not.toMatch(/Restart worker1/);
});

test('a task that is rejected for another reason does not lack its image', async () => {
  const { text } = await run([
    'lab cluster --managers 1 --workers 2',
    'docker network create -d overlay --subnet 10.9.0.0/29 small',
    `${create} old --network small --constraint node.role==worker web:1`,
    `${create} web -d --replicas 2 --network small --constraint node.role==worker web:1`,
    'sleep 120; docker service ps --no-trunc web; lab explain web',
  ]);
  expect(text).toMatch(/missing network attachments/);
  expect(text).not.toMatch(/cannot pull/);
});

const behindProxy = (flags: string) => [
  'lab cluster --managers 1 --workers 1; lab program edge --proxy traefik-3',
  'docker network create -d overlay public',
  `${create} shop --network public --update-order start-first --label 'traefik.http.routers.shop.rule=Host(\`shop.example\`)' --label traefik.http.services.shop.loadbalancer.server.port=80 shop:1`,
  `${create} edge --network public -p 80:80 ${flags} --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock traefik:v3.7 --providers.swarm`,
  'sleep 30',
];

test.each([
  [
    'a proxy on a worker',
    [
      ...behindProxy('--constraint node.role==worker'),
      "lab property 'eventually http://shop.example responds within 1m'",
    ],
    /edge cannot read the services from a manager\..* It runs on a worker.* Keep edge on the managers/,
  ],
  [
    'a proxy that polls too seldom for an update',
    [
      ...behindProxy('--constraint node.role==manager'),
      "lab property 'http://shop.example responds within 3s'",
      'for tag in 2 3 4; do sleep 50; docker service update -q --image shop:$tag shop; done; sleep 30',
    ],
    /shop runs 1 of 1 tasks: edge still has the address of a lost task of shop\..* advice Let edge use the virtual IP/,
  ],
  [
    'a manager that has left without a demotion',
    [
      'lab cluster --managers 3 --workers 0; ssh manager3 docker swarm leave --force; sleep 30',
      "lab property 'has quorum within 1m'; lab crash manager2; sleep 90",
    ],
    /manager3 cannot vote.*(docker node demote manager3|Use 5 managers)/,
  ],
  [
    'a manager that has joined as a worker',
    [
      'lab cluster --fresh --managers 3 --workers 0; docker swarm init',
      'for n in 2 3; do ssh manager$n docker swarm join --token "$(docker swarm join-token -q worker)" manager1:2377; done',
      "lab property 'has quorum within 1m'; lab crash manager1; sleep 90",
    ],
    /advice The swarm has fewer than 3 managers/,
  ],
])('a report names %s', async (_, lines, expected) => {
  expect(unwrapped((await run(lines)).text)).toMatch(expected);
});

test('without room for reservations, lab explain proposes to bring the lost machine back', async () => {
  const { text } = await run([
    'lab cluster --managers 1 --workers 2 --memory worker1=2g,worker2=2g',
    'lab image big:1 --memory 1300m',
    `for name in a b; do ${create} $name --constraint node.role==worker big:1; done`,
    'lab crash worker1; sleep 60; lab explain b',
  ]);
  expect(text).toMatch(/ran out of memory.*b\.1 has moved there.*You can: Restart worker1/s);
  expect(text).not.toMatch(/--reserve-memory/);
});

test('a lost quorum gets managers, although a second replica would pass the test too', async () => {
  const { text } = await run([
    'lab cluster --managers 2 --workers 0',
    `${create} web nginx`,
    "lab property 'web.running >= 1 within 1m'",
    "lab crash $(docker service ps web --format '{{.Node}}'); sleep 90",
  ]);
  expect(fixesIn(text)).toEqual([
    'Use 3 managers (--set managers=3), which gives further machines all secrets of the swarm. Tested in this run only.',
  ]);
});

test('replicas alone are no fix for a lost quorum, even if they pass the test', inFullRun, async () => {
  const { text } = await campaign(
    [
      'lab cluster --managers 2 --workers 2',
      `${create} web nginx`,
      "lab property 'web.running >= 1 within 1m'",
    ],
    { seeds: ['1', '2', '3', '4', '5'], concurrent: 1, faultKinds: ['crash'] },
  );
  expect(unwrapped(text)).toMatch(/no quorum.* advice The swarm has fewer than 3 managers/);
  expect(text).not.toMatch(/--replicas|wins term/);
});

test('a fix does not undo a drain that is a fault of the test', async () => {
  const { text } = await run(
    [
      'lab cluster --managers 1 --workers 1',
      'docker service create -q --name web --mode global --constraint node.role==worker nginx',
      "lab property 'web.running >= 1 within 10s'",
      'lab faults begin; sleep 120',
    ],
    { faults: 'drain worker1 at 10s for 1m' },
  );
  expect(text).toMatch(/fix +Use 2 workers/);
});
