import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { fixesIn, partsOf, type Sources, withFix, withParts } from './apply-fix.ts';

const cluster = 'lab cluster --managers 1';
const create = 'docker service create --name web';
const tested = (sentence: string) => `${sentence}, which costs something. Tested in the same test.`;
const fixed = (sources: Sources, sentence: string) => withParts(sources, partsOf(tested(sentence)));

test('a row is read to its end, also if its label is the longest', () => {
  const report = '  why  It is off.\n  fix  Give web\n       2 replicas.\n\nFAILED';
  expect(fixesIn(report)).toEqual(['Give web 2 replicas.']);
});

describe('in a script', () => {
  test.each([
    [
      'Change web (--update-monitor 5s), also in the update of web',
      `${create} web:1\ndocker service update --update-monitor 1m web\ndocker service update --force db`,
      `${create} --update-monitor 5s web:1\ndocker service update --update-monitor 5s web\ndocker service update --force db`,
    ],
    [
      "Give web a health check (--health-cmd 'curl --fail localhost' --health-interval 2s)",
      `${create} alpine sleep 1d`,
      `${create} --health-cmd 'curl --fail localhost' --health-interval 2s alpine sleep 1d`,
    ],
    [
      'Pin web to one machine (--constraint node.hostname==worker1)',
      `${create} --constraint node.role==worker web:1`,
      `${create} --constraint node.hostname==worker1 --constraint node.role==worker web:1`,
    ],
    [
      'Run web on every machine (--mode global instead of --replicas 5)',
      `${create} --replicas 5 web:1`,
      `${create} --mode global web:1`,
    ],
    [
      'Send the registry login with web (--with-registry-auth)',
      `${create} web:1`,
      `${create} --with-registry-auth web:1`,
    ],
    [
      'Send the registry login with shop_web (docker stack deploy --with-registry-auth)',
      'docker stack deploy -c shop.yml shop',
      'docker stack deploy --with-registry-auth -c shop.yml shop',
    ],
    [
      'Shorten the heartbeat period (docker swarm update --dispatcher-heartbeat 5s), which costs more, and shorten the restart delay of web (--restart-delay 5s)',
      `docker swarm update --dispatcher-heartbeat 2m\n${create} --restart-delay=1m web:1`,
      `docker swarm update --dispatcher-heartbeat 5s\n${create} --restart-delay 5s web:1`,
    ],
    [
      'Activate worker2 (docker node update --availability active worker2)',
      'docker node update --availability pause worker1\ndocker node update --availability pause worker2',
      'docker node update --availability pause worker1\ndocker node update --availability active worker2',
    ],
    [
      'Let the load balancer check more often (lab balancer --health-interval 2s)',
      'lab balancer lb worker1:80 --health-interval 1m',
      'lab balancer lb worker1:80 --health-interval 2s',
    ],
    [
      'Run web on every machine instead of 5 replicas (--mode global)',
      `${create} --replicas 5 web:1`,
      `${create} --mode global web:1`,
    ],
    [
      'Create /srv on worker1 and worker2 (mkdir -p /srv)',
      `${cluster}\n${create} web:1`,
      `${cluster}\nfor machine in worker1 worker2; do ssh $machine mkdir -p /srv; done\n${create} web:1`,
    ],
    [
      'Use 3 managers, with manager2 in zone=b and manager3 in zone=c',
      `${cluster} --label manager1:zone=a,manager2:zone=a`,
      'lab cluster --managers 3 --label manager1:zone=a,manager2:zone=b --label manager3:zone=c',
    ],
    [
      "Wait before the check (lab wait 'web.running = 3'): its condition became true at 00:25.100, 15s later",
      "lab expect web.running = 30\nsleep 10; lab expect 'web.running = 3'",
      "lab expect web.running = 30\nsleep 10; lab wait 'web.running = 3'\nlab expect 'web.running = 3'",
    ],
  ])('%s', (sentence, before, after) => {
    expect(withFix(before, tested(sentence))).toBe(after);
  });

  test.each([
    ['Try harder', /cannot follow/],
    ["Wait before the check (lab wait 'has quorum')", /does not check/],
    ['Give db 2 replicas (--replicas 2)', /no line like/],
    ['Let web run elsewhere too (remove --constraint node.role==worker)', /has no --constraint/],
  ])('"%s" cannot be made', (sentence, error) => {
    expect(() => withFix(`${cluster}\n${create} web:1`, tested(sentence))).toThrow(error);
  });
});

test('keys are merged into the service of a stack file', () => {
  const yml =
    'services:\n  web: {}\n  db:\n    deploy:\n      replicas: 2\n      placement: { constraints: [a==b] }';
  const keys =
    'deploy: { mode: global, placement: { constraints: [..., c==d] } } instead of deploy: { replicas: 2 }';
  expect(parse(fixed({ yml }, `Change shop_db (${keys})`).yml ?? '').services).toEqual({
    web: {},
    db: { deploy: { mode: 'global', placement: { constraints: ['a==b', 'c==d'] } } },
  });
});

describe('in a scenario', () => {
  const scenario = (machines: string, ...lines: string[]) =>
    [
      `export const cluster = { ${machines} };`,
      'export function setup(lab: Lab): void {',
      ...lines,
      '}',
    ].join('\n');

  test('options are merged into the call that creates the service', () => {
    const call = (options: string) => scenario('managers: 1', `lab.service.create('web', ${options});`);
    const ts = call("{ image: 'web:1', replicas: 5, restart: { delay: '1m' } }");
    expect(
      fixed({ ts }, "Change web (mode: 'global', restart: { condition: 'any' } instead of replicas: 5)").ts,
    ).toBe(call("{image: 'web:1', restart: {delay: '1m', condition: 'any'}, mode: 'global'}"));
  });

  test('machines are added with their zones', () => {
    expect(fixed({ ts: scenario('managers: 4') }, 'Use 5 managers, with manager5 in zone=third').ts).toBe(
      scenario("managers: 5, nodes: { manager5: { labels: { zone: 'third' } } }"),
    );
  });

  test('a wait comes before the check', () => {
    const [wait, check] = ["lab.until('web.running = 3')", "lab.expect('web.running = 3');"];
    const fix = `Wait before the check (${wait}): its condition became true at 00:25.100, 15s later. Tested in this run only.`;
    expect(withParts({ ts: scenario('managers: 1', check) }, partsOf(fix)).ts).toBe(
      scenario('managers: 1', wait, check),
    );
  });

  test('a command runs first', () => {
    const command = 'swarm update --dispatcher-heartbeat 5s';
    expect(fixed({ ts: scenario('managers: 1', 'lab.wait();') }, `Shorten it (docker ${command})`).ts).toBe(
      scenario('managers: 1', `lab.docker("${command}");`, 'lab.wait();'),
    );
  });
});
