// The semantics of docs/reference/properties.md, example by example.

import { describe, expect, test } from 'vitest';
import { type Line, runLines, verdict } from './run.ts';

const create = 'docker service create -d --name web -p 80:80 --replicas 3 nginx';
const web: Line = ['5s', create];
const db: Line = ['5s', 'docker service create -d --name db --mount source=data,target=/data example/db'];
const moveDb: Line = [
  '30s',
  "docker node update --availability drain $(docker service ps db --format '{{.Node}}')",
];
const blackout: Line = ['30s', 'lab crash manager1 manager2 manager3 worker1 worker2 worker3'];
const small = { managers: 1, workers: 1 };

describe('every kind of condition holds without its fault and is violated with it', () => {
  const update = 'docker service update -d --image nginx:2 web';
  test.each<[property: string, setup: Line[], fault: string, found: string]>([
    ['web.running >= 3', [web], 'lab crash manager2', '2 of web run'],
    ['web.running > 2', [web], 'lab pause manager2', '2 of web run'],
    ['web.running <= 3', [web], 'docker service scale -d web=4', '4 of web run'],
    ['web.running < 4', [web], 'docker service scale -d web=4', '4 of web run'],
    ['web.running = 3', [web], 'docker service scale -d web=4', '4 of web run'],
    ['web responds', [web], 'docker service scale -d web=0', 'curl: (7)'],
    ['db keeps its data', [db], moveDb[1], 'does not have the data that was written to /data'],
    ['has quorum', [], 'lab crash manager2 manager3', '1 of 3 managers runs, and 2 are needed'],
    ['converged web', [web], update, 'web has not converged'],
    ['eventually converged', [web], `${update} --constraint-add node.id==x`, 'no suitable node'],
    ['all converged', [web], `${update} --constraint-add node.id==x`, 'no suitable node'],
    ['all settled within 1s', [web], 'docker service scale -d web=12', 'is preparing, not running'],
    ['leader', [], 'lab crash manager1', 'there is no leader'],
    ['leader manager1 within 30s', [], 'lab crash manager1', 'the leader is manager'],
    ['managers 3', [], 'lab crash manager3', '2 managers run'],
    ['node worker1 ready', [], 'lab crash worker1', 'worker1 is down'],
    ['tasks web 3', [web], 'docker service scale -d web=2', 'the managers count 2 running tasks'],
    ['tasks web 1 manager2', [web], 'lab crash manager2', 'count 0 running tasks on manager2'],
    ['update web completed', [web, ['9s', update]], `${update} --force`, 'web has no update'],
    [
      'failed web',
      [web, ['20s', 'ssh manager2 "docker ps -q | xargs docker kill"']],
      'docker service rm web',
      'no service web',
    ],
    ['image web nginx:latest', [web], update, 'the tasks run nginx:'],
  ])('%s', async (property, setup, fault, found) => {
    const end = property.startsWith('all settled') ? {} : { until: '90s' };
    expect(await verdict(property, [...setup, ['50s', 'true']], end)).toBe('held');
    const failure = await verdict(property, [...setup, ['50s', fault]], end);
    expect(failure).toContain(`the property "${property}" is violated: `);
    expect(failure).toContain(found);
  });
});

describe('always', () => {
  const crash: Line = ['30s', 'lab crash manager2'];

  test('is violated at the moment of the fault, or when `within` has passed since then', async () => {
    expect(await verdict('web.running >= 3', [web, crash])).toBe(
      'at 00:30.000: the property "web.running >= 3" is violated: 2 of web run',
    );
    expect(await verdict('web.running >= 3 within 5s', [web, crash])).toMatch(/^at 00:35\.000: /);
    expect(await verdict('always web.running >= 3 within 1m', [web, crash])).toBe('held');
  });

  test('may be false for exactly `within`', async () => {
    const frozen: Line[] = [web, ['30s', 'lab pause manager2; sleep 5; lab resume manager2']];
    expect(await verdict('web.running >= 3 within 5s', frozen)).toBe('held');
    expect(await verdict('web.running >= 3 within 4999ms', frozen)).toContain('violated');
  });

  test('counts time in which every machine is off', async () => {
    const lines: Line[] = [web, blackout, ['10m', 'lab repair; lab wait converged']];
    expect(await verdict('web.running >= 1 within 30s', lines)).toMatch(
      /^at 01:00\.000: .* violated: no container/,
    );
    expect(await verdict('web responds within 30s', lines)).toMatch(/^at 01:0\d\.\d+: .* violated/);
    expect(await verdict('has quorum within 30s', lines)).toMatch(/^at 01:00\.000: .* violated/);
  });

  test.each(['web.running >= 1 within 30s', 'web responds', 'has quorum'])(
    '%s is violated by a fault in the last line, even though the final repair would end it',
    async (property) => {
      expect(await verdict(property, [web, blackout])).toContain('violated');
      expect(await verdict([property, 'all converged'], [web, blackout])).toContain(
        `"${property}" is violated`,
      );
    },
  );

  test('is violated if it is never true, also if the final repair makes it true', async () => {
    expect(await verdict('web.running > 3', [web], { until: '30s' })).toContain('never true: 3 of web run');
    const lines: Line[] = [
      ['4s', 'lab crash worker1'],
      ['5s', `${create.replace('-d', '-d --constraint node.role==worker')}`],
    ];
    expect(await verdict(['web.running >= 1', 'all converged'], lines, { ...small, until: '1m' })).toContain(
      'never true: no container of web runs',
    );
  });

  test('may first become true while the last command takes effect', async () => {
    expect(await verdict('web.running >= 3', [web])).toBe('held');
    expect(await verdict('web.running >= 4 within 2m', [web])).toMatch(/^at 02:0\d.* never true/);
  });

  test('does not see lines that `until` has cut off', async () => {
    const lines: Line[] = [['10s', 'lab crash manager2 manager3; sleep 20; lab repair']];
    expect(await verdict('has quorum', lines, { until: '15s' })).toContain('violated');
  });
});

describe('eventually', () => {
  test('repairs all faults first, and keeps what the operator did', async () => {
    const faults: Line[] = [
      web,
      ['20s', 'lab crash manager1 manager2'],
      ['21s', 'lab pause worker1'],
      ['22s', 'lab partition manager3 worker1,worker2'],
      ['23s', 'lab registry down'],
      ['24s', 'lab close-port manager3 2377'],
      ['25s', 'lab clock worker3 --percent 50'],
      ['26s', 'lab link worker2 worker3 --loss 100'],
    ];
    expect(await verdict('all converged', faults, { until: '40s' })).toBe('held');
    expect(await verdict('eventually web.running = 3 within 1s', faults, { until: '40s' })).toMatch(
      /^at 00:41\.000: /,
    );
    const drained: Line[] = [
      ['5s', create.replace('nginx', '--constraint node.hostname==worker1 nginx')],
      ['20s', 'docker node update --availability drain worker1'],
    ];
    expect(await verdict('all converged within 1m', drained)).toContain('is pending: no suitable node');
  });

  test.each([
    ['eventually web.running = 3', 'docker service scale -d web=1'],
    ['eventually web.running >= 1', 'docker service rm web'],
    ['eventually image web nginx:latest', 'docker service update -d --image nginx:2 web'],
    ['eventually node worker1 ready', 'ssh worker1 docker swarm leave'],
    ['eventually web responds', 'docker service update -d --publish-rm 80 web'],
  ])('%s waits for the effect of `%s`', async (property, last) => {
    expect(await verdict(`${property} within 10s`, [web, ['30s', last]])).toContain('violated');
  });

  test.each(['--exit 1 --after 2s', '--exit 0 --after 50s', '--exit 1 --after 10m'])(
    'a service whose image has `%s` has not converged',
    async (behaviour) => {
      const lines: Line[] = [['4s', `lab image nginx ${behaviour}`], web, ['1m', 'true']];
      expect(await verdict('all converged', lines, small)).toContain('violated');
    },
  );

  test('holds for a healthy service next to one in a crash loop', async () => {
    const lines: Line[] = [web, ['6s', 'lab image bad --exit 1 --after 1m; docker service create -d bad']];
    expect(await verdict('eventually converged web', lines, small)).toBe('held');
  });

  test('does not report the time that confirmed an `always` property before the repair', async () => {
    const stated: Line = ['0s', "lab property 'all converged'; lab property has quorum"];
    const session = await runLines([stated, ['30s', 'lab crash worker1']]);
    expect(session.properties.endOfRun.time).toBe(30_000_000);
  });

  test('does not report the time that confirmed it', async () => {
    const session = await runLines([['0s', "lab property 'all converged'"], web], { until: '30s' });
    expect(session.swarm.world.now).toBeGreaterThanOrEqual(60_000_000);
    expect(session.properties.endOfRun.time).toBe(30_000_000);
  });
});

test.each([
  ['lab cut worker1 manager1', 'lab heal worker1 manager1'],
  ['lab link worker1 manager1 --loss 100', 'lab link worker1 manager1 --loss 0'],
])('a link that was restored by hand gives `eventually` no extra time: %s', async (fault, repair) => {
  const properties = ['has quorum', 'eventually node worker1 ready within 1ms'];
  const lines: Line[] = [
    ['5s', fault],
    ['60s', repair],
  ];
  expect(await verdict(properties, lines, { ...small, until: '60s' })).toContain('within 1ms" is violated');
});

test('the order of properties does not change a verdict', async () => {
  const properties = [
    'all converged',
    'eventually web.running = 3 within 1s',
    'eventually tasks web 9 within 1s',
  ];
  const lines: Line[] = [web, ['20s', 'lab crash manager1 worker1; sleep 30']];
  const forward = await verdict(properties, lines, small);
  expect(forward).toMatch(/tasks web 9 within 1s" is violated.*\n.*= 3 within 1s" is violated/);
  expect(await verdict(properties.toReversed(), lines, small)).toBe(forward);
});

describe('not tested', () => {
  test.each([
    ['wbe.running <= 1', 'there is no service wbe; did you mean web?'],
    ['eventually wbe.running = 0', 'there is no service wbe; did you mean web?'],
    ['converged database', 'there is no service database; there is web'],
    ['tasks web 0 worker9', 'there is no machine worker9; did you mean worker1?'],
    ['node wroker1 ready', 'there is no machine wroker1; did you mean worker1?'],
    ['web is nice', '"web is nice" is not a condition'],
    ['all converged within soon', 'within DURATION, such as 30s'],
  ])('%s', async (property, reason) => {
    expect(await verdict(property, [web], small)).toContain(`"${property}" was not tested: ${reason}`);
  });

  test('suggests the name that a service has in its stack', async () => {
    expect(await verdict('web.running <= 3', [['5s', create.replace('web', 'shop_web')]], small)).toContain(
      'did you mean shop_web?',
    );
  });

  test('does not apply to a service that was removed', async () => {
    const lines: Line[] = [web, ['20s', "docker service rm web; lab property 'eventually web.running = 0'"]];
    expect(await verdict([], lines, small)).toBe('held');
  });

  test('applies to a `lab property` with a wrong flag', async () => {
    expect(await verdict([], [['5s', 'lab property --always leader']], small)).toContain(
      'not tested: unknown flag',
    );
  });
});

describe('when the world is replaced', () => {
  const replace = 'lab cluster --managers 1 --workers 0';

  test('a property stated just before applies to the new world', async () => {
    expect(await verdict('managers 3', [['0s', replace]])).toContain('never true: 1 manager runs');
  });

  test('an older property ends with its world, unless it is persistent', async () => {
    expect(await verdict('managers 3', [['9s', replace]])).toBe('held');
    expect(
      await verdict(
        [],
        [
          ['0s', 'lab property --persistent managers 3'],
          ['9s', replace],
        ],
      ),
    ).toContain('violated');
  });

  test('an undecided property is not tested, unless it is stated again', async () => {
    expect(await verdict('all converged', [['9s', replace]])).toContain('not tested: its world was replaced');
    expect(await verdict('wbe.running <= 1', [['9s', replace]])).toContain('not tested: there is no service');
    expect(await verdict('all converged', [['9s', `${replace}; lab property all converged`]])).toBe('held');
  });

  test('a violation stays', async () => {
    expect(await verdict('managers 3', [['9s', `lab crash manager2; ${replace}`]])).toContain('violated');
  });
});

describe('has quorum', () => {
  test.each([
    ['isolate manager1', 'manager1 leads and reaches 1 of 3 managers, and 2 are needed'],
    ['cut manager1 manager2,manager3', 'manager1 leads and reaches 1 of 3 managers, and 2 are needed'],
    ['cut manager2,manager3 manager1', 'manager1 leads and reaches 1 of 3 managers, and 2 are needed'],
    ['close-port manager1 2377', 'manager1 leads and reaches 1 of 3 managers, and 2 are needed'],
    ['pause manager1', 'manager1 leads and is frozen'],
  ])('is false from `lab %s` on, whatever the leader believes', async (fault, reason) => {
    expect(await verdict('has quorum within 2s', [['10s', `lab ${fault}`]])).toBe(
      `at 00:12.000: the property "has quorum within 2s" is violated: ${reason}`,
    );
  });

  test('holds through an election, and while a follower is cut off', async () => {
    expect(await verdict('has quorum', [['10s', 'lab crash manager1']])).toBe('held');
    expect(await verdict('has quorum within 2s', [['10s', 'lab isolate manager3']], { until: '1m' })).toBe(
      'held',
    );
  });
});

describe('responds', () => {
  test('tolerates an outage that is shorter than `within`', async () => {
    const lines: Line[] = [
      web,
      ['30s', 'docker service scale -d web=0'],
      ['50s', 'docker service scale -d web=3'],
    ];
    expect(await verdict('web responds', lines)).toMatch(
      /^at 00:4\d\.\d+: .* is violated: 101 of 101 requests failed: curl: \(7\)/,
    );
    expect(await verdict('web responds within 30s', lines)).toBe('held');
  });

  test('needs a published port, but no manager', async () => {
    expect(await verdict('db responds', [db])).toContain('db publishes no TCP port');
    const lines: Line[] = [
      ['5s', create.replace('nginx', '--constraint node.role==worker nginx')],
      ['30s', 'lab crash manager1 manager2 manager3'],
    ];
    expect(await verdict('web responds', lines, { until: '90s' })).toBe('held');
  });
});

test('`keeps its data` holds through a restart on the same node, and needs a volume', async () => {
  const pinned: Line = [db[0], db[1].replace('--name', '--constraint node.hostname==worker1 --name')];
  const until = { until: '1m' };
  expect(
    await verdict('db keeps its data', [pinned, ['30s', 'docker service update -d --force db']], until),
  ).toBe('held');
  expect(await verdict('web keeps its data', [web], until)).toContain(
    'no container of web with a local volume has run',
  );
});
