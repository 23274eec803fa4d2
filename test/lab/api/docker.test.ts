// `lab.docker` and its typed shorthands.

import { expect, test } from 'vitest';
import { failureOf, passes } from './play.ts';

const small = { managers: 1, workers: 2 };

test('any docker command runs on a machine and returns its output', () => {
  const { texts } = passes(small, (lab) => {
    const id = lab.docker('service create -d --name web --replicas 2 --label "a=b c" nginx:1.27');
    expect(id).toMatch(/^[0-9a-z]{25}$/);
    expect(lab.inspect('web')).toMatchObject({ id, spec: { labels: [['a', 'b c']], mode: { replicas: 2 } } });
    lab.untilConverged('web');
    expect(lab.docker(['service', 'ls', '--format', '{{.Name}} {{.Replicas}}'])).toBe('web 2/2');
    const here = lab.running('web').filter(({ node }) => node === 'worker1');
    const there = lab.at('worker1').docker("docker ps --format '{{.Names}}'");
    expect(there).toBe(here.map(({ name, id }) => `${name}.${id}`).join('\n'));
    expect(lab.docker('config create motd -', { stdin: 'hello' })).toMatch(/^[0-9a-z]{25}$/);
    expect(lab.rejection(() => lab.at('worker1').docker('node ls'))).toContain('not a swarm manager');
    // Without `-d`, the command waits for the service to converge.
    const before = lab.seconds;
    expect(lab.docker('service update --force web')).toContain('converged');
    expect(lab.seconds - before).toBeGreaterThan(5);
  });
  const typed = texts.filter((text) => text.startsWith('operator'));
  expect(typed.slice(0, 3)).toEqual([
    'operator on manager1: docker service create -d --name web --replicas 2 --label "a=b c" nginx:1.27',
    "operator on manager1: docker service ls --format '{{.Name}} {{.Replicas}}'",
    "operator on worker1: docker ps --format '{{.Names}}'",
  ]);
});

test('running the command that the story shows creates the same service', () => {
  const options = {
    image: 'nginx:1.27',
    replicas: 3,
    labels: { team: 'a b' },
    env: ["QUOTE=it's"],
    mounts: ['data:/data', '/srv:/srv:ro'],
    publish: ['8080:80', '53:53/udp', '81:81/tcp/host'],
    update: { parallelism: 2, failureAction: 'rollback' },
  } as const;
  const { texts } = passes(small, (lab) => {
    lab.service.create('web', options);
    lab.service.update('web', { labels: { team: 'b' }, publish: ['8080:80'], spread: ['node.labels.a'] });
  });
  const lines = texts.flatMap((text) => text.split('operator on manager1: ').slice(1));
  expect(lines).toHaveLength(2);
  const specOf = (act: Parameters<typeof passes>[1]) => {
    let spec: unknown;
    passes(small, (lab) => {
      act(lab);
      spec = lab.inspect('web').spec;
    });
    return spec;
  };
  const typed = specOf((lab) => {
    for (const line of lines) lab.docker(line);
  });
  const written = specOf((lab) => {
    lab.service.create('web', options);
    lab.service.update('web', { labels: { team: 'b' }, publish: ['8080:80'], spread: ['node.labels.a'] });
  });
  expect(typed).toEqual(written);
  expect(typed).toMatchObject({
    labels: [['team', 'b']],
    endpoint: { mode: 'vip', ports: [{ publishedPort: 8080 }] },
  });
});

test('docker events includes events from before its first call', () => {
  passes(small, (lab) => {
    lab.service.create('web', { image: 'nginx:1.27', constraints: ['node.hostname==worker1'] });
    lab.untilConverged('web');
    // Docker asks for whole seconds.
    lab.wait('1s');
    const told = (host: string) =>
      lab.at(host).docker("events --since 1h --until 0s --format '{{.Type}} {{.Action}}'").split('\n');
    expect(told('worker1')).toContain('container start');
    expect(told('manager1')).toEqual(expect.arrayContaining(['node update', 'service create']));
    lab.docker('service update --detach --label-add a=b web');
    lab.wait('1s');
    expect(told('manager1').at(-1)).toBe('service update');
  });
});

test('warnings on stderr appear in the story', () => {
  const { texts } = passes(small, (lab) => {
    lab.image('gone:1', { pull: 'missing' });
    lab.service.create('web', { image: 'gone:1' });
  });
  expect(texts.join('\n')).toContain('image gone:1 could not be accessed on a registry');
});

test('lists in an update replace the existing ones, in order', () => {
  passes(small, (lab) => {
    lab.service.create('web', {
      image: 'a:1',
      replicas: 0,
      spread: ['node.labels.a', 'node.labels.b'],
      genericResources: ['gpu=2', 'fpga=1'],
      env: ['A=1', 'B=2'],
      labels: { a: '1', b: '2' },
    });
    lab.service.update('web', {
      spread: ['node.labels.b', 'node.labels.a'],
      genericResources: ['gpu=4'],
      env: ['A=3'],
      labels: { b: '3' },
    });
    const { labels, task } = lab.inspect('web').spec;
    expect(labels).toEqual([['b', '3']]);
    expect(task.placement.spread).toEqual(['node.labels.b', 'node.labels.a']);
    expect(task.reservations.generic).toEqual([{ kind: 'gpu', value: 4 }]);
    expect(task.container.env).toEqual(['A=3']);
  });
});

test('a command on a frozen machine times out', () => {
  passes({ managers: 3 }, (lab) => {
    lab.pause('manager2');
    const before = lab.seconds;
    const answer = lab.rejection(() => lab.at('manager2').service.ls());
    expect(answer).toContain('Cannot connect to the Docker daemon');
    expect(lab.seconds - before).toBeCloseTo(21, 0);
  });
});

test('a read-only command in a condition takes no time and is not in the story', () => {
  const { texts } = passes(small, (lab) => {
    lab.service.create('web', { image: 'nginx:1.27', replicas: 2 });
    let looked = 0;
    lab.until('two tasks, as docker tells it', () => {
      const before = lab.seconds;
      const nodes = lab.node.ls();
      const tasks = lab.service.ps('web').filter(({ state }) => state === 'running');
      const [service] = lab.service.ls();
      const printed = lab.docker('service ls --format {{.Replicas}}');
      expect([service?.replicas, nodes.length, lab.seconds]).toEqual([printed, 3, before]);
      looked++;
      return tasks.length === 2;
    });
    expect(looked).toBeGreaterThan(10);
    expect(lab.service.ps('web').map(({ node }) => node)).toEqual(lab.tasks('web').map(({ node }) => node));
  });
  expect(texts.filter((text) => text.startsWith('operator'))).toHaveLength(2);
});

test('read-only commands in a condition do not change the run', () => {
  const digest = (look: boolean) =>
    passes(small, (lab) => {
      lab.service.create('web', { image: 'nginx:1.27', replicas: 2 });
      lab.until('two', () => (!look || lab.service.ls().length === 1) && lab.running('web').length === 2);
    }).outcome.digest;
  expect(digest(true)).toBe(digest(false));
});

test.each([
  ['service scale --detach web=3', 'scale', 3],
  ['service create --detach --name b a:1', 'create', { image: 'a:1' }],
] as const)('a condition does nothing: `docker %s` is refused there', (line, method, value) => {
  const failure = failureOf(small, (lab) => {
    lab.service.create('web', { image: 'nginx:1.27', replicas: 2 });
    lab.until('it', () => {
      if (method === 'scale') lab.service.scale('web', value);
      else lab.service.create('b', value);
      return true;
    });
  });
  expect(failure).toContain(`a condition must be read-only, and \`docker ${line}\` is not`);
});

test('a condition cannot fetch logs, which takes time', () => {
  const failure = failureOf(small, (lab) => {
    lab.service.create('web', { image: 'nginx:1.27' });
    lab.until('it', () => lab.service.logs('web').length > 0);
  });
  expect(failure).toContain('a condition must be read-only, and `docker service logs web` is not');
});

test("the client has the version of its machine's engine, as in a script", () => {
  passes({ managers: 1, engine: '29' }, (lab) => {
    expect(lab.docker('--version')).toMatch(/^Docker version 29\./);
  });
});
