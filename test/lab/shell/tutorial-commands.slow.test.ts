// What tutorials use besides docker: logins, editors, pagers, docker-machine, commands that are out of scope, and hints.

import { describe, expect, test } from 'vitest';
import type { Editor, EditRequest } from '../../../src/lab/shell/programs/editors.ts';
import { runRealEditor } from '../../../src/tools/io/real-editor.ts';
import { needs } from '../../support/installed.ts';
import { runWith } from './run.ts';
import { atTerminal } from './student.ts';

describe('docker login', () => {
  const login = 'docker login registry.example.com';

  test('asks for a name and a hidden password, which is not saved', async () => {
    const { exchanges, session, replayed } = await atTerminal([login, 2, 'me', 3, 'hunter2', login]);
    expect(exchanges.map(({ isSecret }) => isSecret)).toEqual([false, false, true, false]);
    expect(exchanges.map(({ output }) => output)).toEqual([
      'Username: ',
      'Password: ',
      expect.stringMatching(/^\n\nWARNING! Your credentials .*\nLogin Succeeded\n$/s),
      expect.stringContaining('Authenticating with existing credentials... [Username: me]'),
    ]);
    expect(session.save()).not.toContain('hunter2');
    expect(replayed).toContain('Login Succeeded');
  });

  test.each([
    [[login, ''], 'Error: Non-null Username Required\n', 1],
    [[`${login} -u me`, ''], '\nError: Password Required\n', 1],
    [[`${login} -u me`, '^C'], '', 130],
    [[`echo me | ${login}`], 'Error: Cannot perform an interactive login from a non TTY device\n', 1],
  ])('%j fails', async (lines, message, status) => {
    const { exchanges } = await atTerminal([...lines, 'echo $?']);
    expect(exchanges.slice(-2)).toMatchObject([
      { output: message },
      { output: `${status}\n`, isSecret: false },
    ]);
  });
});

describe('an editor', () => {
  const stack = 'services:\n  web:\n    image: nginx\n';

  test.each(['vi', 'nano -w', 'sudo vim +3', '$EDITOR'])(
    '%s saves the file, also in a replay',
    async (editor) => {
      const requests: EditRequest[] = [];
      const edit: Editor = (request) => {
        requests.push(request);
        return { kind: 'save', text: request.text?.replace('web', 'api') ?? stack };
      };
      const deploy = `${editor} s.yml && docker stack deploy -d -c s.yml shop`;
      const { outputs } = await atTerminal([deploy, 1, `read answer; ${deploy}`, 'yes'], { edit });
      expect(requests).toMatchObject([{ path: '/lab/s.yml', text: undefined }, { text: stack }]);
      expect(outputs[2]).toBe('Creating service shop_api\n');
    },
  );

  test('edits the file of the machine that the user is on', async () => {
    const edit: Editor = () => ({ kind: 'save', text: "^C\nEND\n'$x" });
    const lines = ['ssh worker1', 'vi /etc/a', 'cat /etc/a', 'exit', 'test -e /etc/a || echo missing'];
    const { outputs, replayed } = await atTerminal(lines, { edit });
    expect([outputs[2], outputs[4]]).toEqual(["^C\nEND\n'$x", 'missing\n']);
    expect(replayed).toContain("^C\nEND\n'$x");
  });

  test('that quits or fails leaves the file alone, also in a replay', async () => {
    const edit: Editor = ({ path }) =>
      path === '/lab/a' ? { kind: 'quit' } : { kind: 'fail', problem: 'vi ended with exit code 1' };
    const { outputs, replayed } = await atTerminal(['vi a; echo $?; vi b; echo $?; ls'], { edit });
    expect(outputs).toEqual(['0\nvi: vi ended with exit code 1; b is unchanged\n1\n']);
    expect(replayed).toBe('0\nvi: the editor failed; b is unchanged\n1\n');
  });

  test.each([
    ['vi', 'name the file to edit'],
    ['vi /etc', '/etc: Is a directory'],
    ['vi no/file', 'create its folder'],
    ['vi a < /dev/null', 'only at the terminal'],
    ['vi a > b', 'only at the terminal'],
  ])('does not open for %s', async (line, message) => {
    const { outputs } = await atTerminal([line, 'echo $?'], { edit: () => ({ kind: 'quit' }) });
    expect(outputs).toEqual([expect.stringContaining(message), '1\n']);
  });

  test.each([
    [
      { VISUAL: 'printf new >', EDITOR: 'false' },
      { kind: 'save', text: 'new' },
    ],
    [{ EDITOR: 'true' }, { kind: 'quit' }],
    [{ EDITOR: 'false' }, { kind: 'fail', problem: 'false ended with exit code 1' }],
    [{ PATH: '/nowhere' }, { kind: 'fail', problem: expect.stringContaining('set EDITOR') }],
  ])('is chosen by %j', (env, result) => {
    needs('posix');
    expect(runRealEditor({ editor: 'vi', path: "/lab/it's $a file", text: 'old' }, env)).toEqual(result);
  });
});

test('pagers print', async () => {
  const { all } = await runWith('less -R a; more a; echo b | less; less c; echo $?', { a: 'a\n' });
  expect(all).toBe('a\na\nb\nless: c: No such file or directory\n1\n');
});

test.each([
  ['git clone https://example.com/app', 'clone the repository in another terminal', 127],
  ['docker compose -f a.yml up -d', 'docker stack deploy', 1],
  ['docker --context worker1 compose ps', 'docker stack deploy', 1],
  ['sudo docker-compose up', 'docker stack deploy', 1],
  ['pip install flask', 'skip this step', 127],
  ['nano a.yml', "cat > a.yml <<'EOF'", 1],
  ['$EDITOR a.yml', 'sed -i', 1],
  ['apt-get install -y jq', 'skip this step', 0],
])('in a script, `%s` says in one line what to do', async (line, remedy, status) => {
  const { all } = await runWith(`lab cluster --managers 1 --workers 1 --fresh; ${line}; echo $?`);
  expect(all.split('\n')).toEqual([expect.stringContaining(remedy), String(status), '']);
});

test('at a prompt a package manager fails, and git is not installed', async () => {
  const { outputs } = await atTerminal(['sudo yum install -y docker; echo $?', 'command -v git; echo $?']);
  expect(outputs).toEqual([expect.stringMatching(/^yum: .*skip this step.*\n1\n$/), '1\n']);
});

test.each(['bash', 'sudo -i', 'sudo su -', 'su root'])('%s opens a shell until exit', async (line) => {
  const { outputs } = await atTerminal(['a=outer', line, 'echo "[$a]"', 'exit 3', 'echo $? $a']);
  expect(outputs.slice(2)).toEqual(['[]\n', '', '3 outer\n']);
});

describe('a hint', () => {
  const token = `SWMTKN-1-${'1'.repeat(50)}-${'2'.repeat(25)}`;

  test.each([
    ['docker swarm init', 'lab cluster --fresh'],
    ['docker swarm init --advertise-addr <MANAGER-IP>', 'placeholder'],
    ['docker node update <NODE> --availability drain', 'placeholder'],
    ['$ docker node ls', 'leave out everything up to its $ or #'],
    ['[root@host ~]# docker node ls', 'leave out everything up to its $ or #'],
    ['me@host:~/app$ docker node ls', 'leave out everything up to its $ or #'],
    ['docker service create --replicas 3 \\ # three of them', 'only at the very end of a line'],
    ['  --name web', 'belong to the command above'],
    ['docker service update --public-rm 80 web', '`--publish-rm`'],
    ['docker service create --rollback nginx', '`--update-failure-action rollback`'],
    ['docker service logs -tail 5 web', '`--tail`'],
    [
      'docker swarm leave -f; docker swarm init; docker node update --availability drain worker1',
      'worker1 is still in another swarm',
    ],
    ['docker swarm leave -f; docker swarm init --advertise-addr eth1', 'on manager1 is 192.168.99.100'],
    [`ssh worker1 'docker swarm leave; docker swarm join --token ${token} manager1'`, 'join-token worker'],
    [
      `ssh worker1 'docker swarm leave; docker swarm join --token ${token} 10.9.9.9:2377'`,
      'join-token worker',
    ],
    ['curl -fsSL https://get.docker.com | sh', 'no internet'],
    ['ssh root@192.168.1.11', 'worker1 (192.168.99.101)'],
    ['docker node promote node2', 'docker-machine create NAME'],
    ['docker-machine stop manager1; docker ps', 'manager1, which is off'],
    ['systemctl stop firewalld', 'skip this step'],
    ['echo 10.0.0.1 a >> /etc/hosts', 'do not read /etc/hosts'],
    ['docker exec e71 ls', '`docker ps`'],
    ['docker search nginx', 'skip this step'],
  ])('follows %s, once', async (line, hint) => {
    const { outputs } = await atTerminal([line, 'true']);
    expect(/^hint: .*/ms.exec(outputs[0] ?? '')?.[0]).toContain(hint);
    expect(outputs[1]).toBe('');
  });

  test('says once that every tag exists', async () => {
    const update = 'docker service update -d --image nginx:does-not-exist web';
    const { outputs } = await atTerminal([
      update,
      'docker service create -d --name web nginx',
      update,
      update,
    ]);
    expect(outputs.map((output) => /^hint: .*--missing/m.test(output))).toEqual([false, false, true, false]);
  });

  test('follows the locale', async () => {
    const { outputs } = await atTerminal(['export LANG=zh_CN.UTF-8', '$ docker node ls']);
    expect(outputs[1]).toContain('提示：这一行以文中的提示符开头');
  });

  test("and lab explain follow the session's language, until the shell sets another", async () => {
    const explain = 'lab explain overlay';
    const lines = ['$ ls', explain, 'export LANG=en_US.UTF-8', explain];
    const { outputs } = await atTerminal(lines, { language: 'zh' });
    expect(outputs.map((output) => /\p{Script=Han}/u.test(output))).toEqual([true, true, false, false]);
  });

  test('does not follow other errors, or output that only looks like one', async () => {
    const { outputs } = await atTerminal([
      'docker service ps web',
      'echo x: command not found',
      'cat /etc/hosts',
      'kubectl get nodes',
      'docker service ls --zzzzzz',
    ]);
    expect(outputs.join('')).not.toContain('hint');
  });
});

describe('docker-machine', () => {
  const states = 'docker-machine ls --format "{{.Name}} {{.State}}" --filter name=^vm';
  const nodes = 'docker node ls --format "{{.Hostname}} {{.Status}}"';

  test('builds a swarm on machines with the given names, and stops, starts and removes them', async () => {
    const { outputs } = await atTerminal(
      [
        'docker-machine create -d virtualbox vm1; docker-machine create --engine-label disk=ssd vm2',
        'eval $(docker-machine env vm1); ip=$(docker-machine ip vm1); docker swarm init --advertise-addr $ip',
        'docker-machine ssh vm2 "docker swarm join --token $(docker swarm join-token -q worker) $ip; touch /etc/old"',
        2,
        'docker node inspect -f {{.Description.Engine.Labels.disk}} vm2',
        'docker-machine stop vm2',
        30,
        `${states}; ${nodes}`,
        'docker-machine start vm2',
        20,
        nodes,
        'docker-machine rm vm2',
        'y',
        `${states}; docker-machine ip vm2`,
        'docker-machine create vm2 > log 2>&1; ssh vm2 "test -e /etc/old || docker info -f {{.Swarm.LocalNodeState}}"',
      ],
      { cluster: { managers: 1 } },
    );
    expect(outputs.slice(3)).toEqual([
      'ssd\n',
      'Stopping "vm2"...\nMachine "vm2" was stopped.\n',
      'vm1 Running\nvm2 Stopped\nvm1 Ready\nvm2 Down\n',
      expect.stringContaining('Machine "vm2" was started.\n'),
      'vm1 Ready\nvm2 Ready\n',
      expect.stringMatching(/Are you sure\? \(y\/n\): $/),
      'Successfully removed vm2\n',
      expect.stringMatching(/^vm1 Running\nDocker machine "vm2" does not exist/),
      'inactive\n',
    ]);
  });

  test.each([
    ['create manager1', 1, 'start over with `lab cluster --fresh`'],
    ['create a > log 2>&1; docker-machine create a', 1, 'Docker machine "a" already exists\n'],
    [
      'create --virtualbox-memory 512 a',
      0,
      'a has the address 192.168.99.103\ndocker-machine: --virtualbox-memory: no effect in swarmlab',
    ],
    ['create --swarm a', 1, 'use `docker swarm init`'],
    ['create', 1, 'No machine name specified'],
    ['start worker1', 1, 'Machine "worker1" is already running.'],
    ['kill worker1; docker-machine status worker1', 0, 'was killed.\nStopped\n'],
    ['restart worker1; ssh worker1 systemctl is-active docker', 0, 'command.\nactive\n'],
    [
      'ssh worker1 systemctl stop docker; docker-machine rm -y worker1; ssh worker1 true',
      255,
      'No route to host',
    ],
    ['rm -y a', 1, 'Error removing host "a"'],
    ['rm worker1 <<< n; docker-machine status worker1', 0, 'Running'],
    ['inspect -f {{.Driver.IPAddress}} worker1', 0, '192.168.99.101\n'],
    ['ls --format {{', 1, 'unclosed action'],
  ])('%s', async (line, status, text) => {
    const { outputs } = await atTerminal([`docker-machine ${line}`, 'echo $?']);
    expect(outputs).toEqual([expect.stringContaining(text), `${status}\n`]);
  });

  test('takes over the machines of a fresh world', async () => {
    const { outputs } = await atTerminal(['docker-machine create manager1'], { fresh: true });
    expect(outputs[0]).toContain('Docker is up and running!');
  });
});
