// The life cycle of a daemon and its machine. Expected values follow moby 28.2.2 and its systemd unit.

import { describe, expect, test } from 'vitest';
import { runScenario } from '../../../src/tools/run/scenario.ts';
import { runWith } from './run.ts';

const pair = 'lab cluster --managers 1 --workers 1';
const single = 'lab cluster --managers 1 --workers 0';

async function linesOf(script: string, invariants = false) {
  return (await runWith(script, {}, { invariants })).all.trimEnd().split('\n');
}

// Recorded on real engines: both ends on an overlay, and only the first without one.
test.each([
  ['--network back', ['0/1 Complete', '1/1 Failed "No such container:']],
  ['', ['1/1 Failed "No such container:']],
])(
  'after a restart of the daemon, an on-failure task with the flags [%s] ends as %j',
  async (flags, ends) => {
    const lines = await linesOf(
      `${single}
    docker network create -d overlay back >/dev/null
    for name in a b c d e f; do
      docker service create -q --name $name --restart-condition on-failure ${flags} nginx >/dev/null
      systemctl restart docker; sleep 15
      echo $(docker service ls --format '{{.Replicas}}') $(docker service ps $name --no-trunc -f desired-state=shutdown --format '{{.CurrentState}} {{.Error}}' | sed -E 's/ [^"]* ago//; s/: .*/:/')
      docker service rm $name >/dev/null; sleep 5
    done`,
      true,
    );
    expect([...new Set(lines)].sort()).toEqual(ends);
  },
);

describe('a machine that shuts down', () => {
  // The only manager is down too, so the task is still meant to run when the machine is back (moby 34190).
  const shutDown = (command: string) =>
    linesOf(`${single}
      docker service create -q --name agent nginx >/dev/null
      ssh manager1 '${command}' 2>/dev/null; echo "ssh $?"
      sleep 35; docker-machine status manager1
      lab repair; sleep 15
      docker service ps agent --no-trunc -f desired-state=shutdown --format '{{.Error}}' | sed 's/agent.*//'`);

  test.each([
    ['reboot', 'Running'],
    ['systemctl reboot', 'Running'],
    ['shutdown -r now', 'Running'],
    ['systemctl stop docker; reboot', 'Running'],
    ['poweroff', 'Stopped'],
    ['halt', 'Stopped'],
    ['shutdown -h now', 'Stopped'],
  ])('%s removes the containers of its tasks first', async (command, state) => {
    expect(await shutDown(command)).toEqual(['ssh 255', state, '"No such container:']);
  });

  test('reboot -f does not', async () => {
    expect(await shutDown('reboot -f')).toEqual(['ssh 255', 'Running', '"task: non-zero exit (255)"']);
  });

  test('a task that the managers have given up meanwhile ends without an error', async () => {
    expect(
      await linesOf(`${pair}
        docker service create -q --name agent --mode global nginx >/dev/null
        ssh worker1 reboot 2>/dev/null; sleep 50
        docker service ps agent -f desired-state=shutdown --format '[{{.Error}}] {{.CurrentState}}'`),
    ).toEqual([expect.stringMatching(/^\[\] Shutdown /)]);
  });

  test('a saved world finishes its reboot, and a power cut calls it off', async () => {
    expect(
      await linesOf(`${pair}
        ssh worker1 reboot 2>/dev/null; lab fork booting
        lab crash worker1; sleep 40; docker-machine status worker1
        lab load-world booting; sleep 40; docker-machine status worker1`),
    ).toEqual(['Stopped', 'Running']);
  });

  test('shutdown waits for a minute by default, and can be cancelled', async () => {
    const lines = await linesOf(`${pair}
      ssh worker1 shutdown; sleep 50; docker-machine status worker1
      ssh worker1 shutdown -c; sleep 50; docker-machine status worker1
      ssh worker1 shutdown -h +2 2>/dev/null; sleep 125; docker-machine status worker1
      shutdown soon`);
    expect(lines[0]).toMatch(
      /^Shutdown scheduled for Thu 2026-01-01 00:01:\d\d UTC, use 'shutdown -c' to cancel\.$/,
    );
    expect(lines.slice(1)).toEqual([
      'Running',
      'Running',
      'Stopped',
      'shutdown: Failed to parse time specification: soon',
    ]);
  });
});

describe('a signal to dockerd', () => {
  const signal = (command: string) =>
    linesOf(
      `${single}
      docker service create -q --name idle busybox tail -f /dev/null >/dev/null
      before=$(pidof dockerd)
      ${command}
      sleep 45; systemctl is-active docker
      [ $(pgrep dockerd) = $before ] && echo same || echo new
      docker service ps idle --no-trunc --format '{{.DesiredState}} {{.Error}}' | sed 's/: idle.*//; s/ $//'`,
      true,
    );

  test.each([
    'systemctl kill -s KILL docker',
    'systemctl kill --signal=9 docker.service',
    'pkill -9 dockerd',
    'killall -s SIGKILL dockerd',
    'sudo kill -9 $(pidof dockerd)',
    'kill -KILL $(systemctl show -p MainPID --value docker)',
  ])('%s: the next daemon stops the containers', async (command) => {
    expect(await signal(command)).toEqual([
      'active',
      'new',
      'Running',
      'Shutdown "task: non-zero exit (137)"',
    ]);
  });

  test.each(['systemctl kill docker', 'pkill -f bin/dockerd', 'kill $(pidof dockerd)'])(
    '%s: it shuts down in good order, and systemd restarts it',
    async (command) => {
      expect(await signal(command)).toEqual(['active', 'new', 'Running', 'Shutdown "No such container']);
    },
  );

  test('SIGHUP does not end it', async () => {
    expect(await signal('pkill -HUP dockerd')).toEqual(['active', 'same', 'Running']);
  });

  test('containers serve until the successor of a killed daemon stops them', async () => {
    expect(
      await linesOf(`${pair}
        docker service create -q --name web -p 8080:80 --constraint node.role==worker nginx >/dev/null; sleep 5
        ssh worker1 'pkill -9 dockerd; pidof dockerd || docker -c worker1 ps 2>&1 | cut -c1-35; systemctl is-active docker'
        sleep 1; curl -s manager1:8080 | cut -d. -f1,2
        sleep 30; docker service ps web -f desired-state=shutdown --format '{{.CurrentState}}' | cut -d' ' -f1`),
    ).toEqual([
      'Cannot connect to the Docker daemon',
      'activating',
      expect.stringMatching(/^web\.1/),
      'Complete',
    ]);
  });

  test('the machine of a killed daemon keeps routing to other nodes', async () => {
    const lines = await linesOf(
      `${pair}
      lab image slow --stop 30s
      docker service create -q --name web -p 8080:80 --constraint node.role==worker nginx >/dev/null; sleep 5
      docker run -qd --stop-timeout 40 slow >/dev/null; pkill -9 dockerd; sleep 20; curl -s manager1:8080; sleep 30`,
      true,
    );
    expect(lines).toEqual([expect.stringMatching(/^web\.1\S* on worker1$/)]);
  });

  test('systemctl stop calls the restart off', async () => {
    expect(
      await linesOf(`${single}
        killall -w dockerd; systemctl is-active docker; systemctl stop docker
        sleep 10; systemctl is-active docker; killall dockerd; echo $?`),
    ).toEqual(['activating', 'inactive', 'dockerd: no process found', '1']);
  });

  test('what is not simulated says so', async () => {
    const lines = await linesOf(`${single}
      pkill -STOP dockerd; pkill nginx; systemctl freeze docker; systemctl kill -s FOO docker; systemctl is-active docker`);
    expect(lines).toEqual([
      ...Array(3).fill(expect.stringContaining('simulated in swarmlab')),
      "systemctl: unknown signal 'FOO'",
      'active',
    ]);
  });
});

describe('commands return when those of Docker do', () => {
  test.each(['systemctl restart docker', 'lab crash manager1; lab restart manager1'])(
    'after %s, the engine answers once its containers and its node are up',
    async (restart) => {
      expect(
        await linesOf(`${single}
          docker network create -d overlay --attachable shared >/dev/null
          docker run -qd --restart always --network shared --name attached nginx >/dev/null
          docker run -qd --restart always --name plain nginx >/dev/null
          ${restart}
          docker inspect -f '{{.State.Status}}' attached plain; docker info -f '{{.Swarm.LocalNodeState}}'`),
      ).toEqual(['running', 'running', 'active']);
    },
  );

  test('an engine waits 20 seconds for a swarm that does not answer', async () => {
    expect(
      await linesOf(`${pair}
        ssh worker1 systemctl stop docker; lab isolate worker1; SECONDS=0
        ssh worker1 "systemctl start docker; docker info -f '{{.Swarm.LocalNodeState}}'"; echo $SECONDS`),
    ).toEqual(['pending', '20']);
  });

  test('swarm unlock waits for a quorum', async () => {
    expect(
      await linesOf(`lab cluster --managers 2 --workers 0
        docker swarm update --autolock | grep -o 'SWMKEY.*' > key; sleep 2
        lab crash manager1 manager2; lab restart manager1 manager2
        timeout 1m docker swarm unlock < key; echo $?
        ssh manager2 "docker swarm unlock < key; docker info -f '{{.Swarm.LocalNodeState}}'"`),
    ).toEqual(['124', 'active']);
  });

  test('a scenario can unlock all managers one after the other', () => {
    const { passed, failure } = runScenario(
      {
        title: 'unlock',
        cluster: { managers: 2, workers: 0 },
        script(lab) {
          lab.docker('swarm update --autolock');
          const key = lab.swarm.unlockKey();
          lab.wait('2s');
          lab.crash('manager1', 'manager2');
          lab.restart('manager1', 'manager2');
          expect(() => lab.at('manager1').swarm.unlock('wrong')).toThrow('invalid key');
          for (const host of ['manager1', 'manager2']) lab.at(host).swarm.unlock(key);
          expect(lab.leader()).toBeDefined();
        },
      },
      { seed: '1' },
    );
    expect({ passed, failure }).toEqual({ passed: true });
  });

  test('swarm leave has disconnected the running containers from its networks', async () => {
    expect(
      await linesOf(`${single}
        docker network create -d overlay --attachable shared >/dev/null
        docker run -qd --network shared --name guest nginx >/dev/null; docker network connect bridge guest
        docker swarm leave --force >/dev/null
        docker inspect -f '{{.State.Status}}{{range $name, $_ := .NetworkSettings.Networks}} {{$name}}{{end}}' guest`),
    ).toEqual(['running bridge']);
  });
});

describe("a machine's clock", () => {
  const join = async (offset: string, token = '--token $(docker swarm join-token -q worker)', before = '') =>
    (
      await linesOf(`${single}
        lab node add --role none late; ${before}
        lab clock --offset ${offset} late
        docker --context late swarm join ${token} manager1:2377`)
    ).at(-1);

  test('shows in dates', async () => {
    expect(
      await linesOf(`${pair}
        lab clock --offset 2400h worker1; date +%F
        ssh worker1 'date +%F; date -d @$EPOCHSECONDS +%F; touch /tmp/new; date -r /tmp/new +%F'
        ssh worker1 docker run -q --rm alpine date +%F`),
    ).toEqual(['2026-01-01', ...Array(4).fill('2026-04-11')]);
  });

  test.each([
    [
      '2400h',
      /^Error response from daemon: rpc error: code = Unavailable desc = connection error: desc = "transport: authentication handshake failed: tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-04-11T\S+ is after 2026-04-01T00:00:00Z"$/,
    ],
    [
      '-10m',
      /^Error response from daemon: error while validating Root CA Certificate: x509: certificate has expired or is not yet valid: current time 2025-12-31T23:50:\S+ is before 2025-12-31T23:55:00Z$/,
    ],
    ['-4m', /^This node joined/],
    ['2000h', /^This node joined/],
  ])('a join with an offset of %s', async (offset, message) => {
    expect(await join(offset)).toMatch(message);
  });

  test('a node rejects a certificate that a manager has issued in its future', async () => {
    expect(await join('0s', undefined, 'lab clock --offset 2h manager1')).toMatch(
      /^Error response from daemon: certificate \(1 - \w{25}\) not valid before Thu, 01 Jan 2026 01:00:\d\d UTC, and it is currently/,
    );
  });

  test('a daemon does not start its node with a certificate that is not yet valid', async () => {
    const lines = await linesOf(`${pair}
      lab clock --offset -2h worker1
      ssh worker1 "systemctl restart docker; docker info -f '{{.Swarm.LocalNodeState}} {{.Swarm.Error}}'"`);
    expect(lines.at(-1)).toMatch(
      /^error error while loading TLS certificate .* not valid before Wed, 31 Dec 2025 23:00/,
    );
  });

  test('a join without a token reaches the manager, and one with a malformed token does not', async () => {
    expect(await join('0s', '')).toMatch(
      /InvalidArgument desc = A valid join token is necessary to join this cluster$/,
    );
    expect(await join('0s', '--token x')).toBe('Error response from daemon: invalid join token');
  });
});

test('a repository that was pushed to has only the pushed and the declared tags', async () => {
  expect(
    await linesOf(`${single}
      app=registry.example.com/app
      docker service create -q --name early $app:v0 >/dev/null
      mkdir app; echo 'FROM nginx' > app/Dockerfile
      docker build -q -t $app:v1 app >/dev/null; docker push -q $app:v1 >/dev/null
      lab image $app:v3
      for image in $app:v1 $app:v2 $app $app:v3 $app-other:v2 $app@sha256:$(printf '0%.0s' {1..64}); do
        docker pull -q $image 2>&1 | grep -q 'manifest unknown' && echo missing || echo found
      done
      lab node add --role worker late
      timeout 1m docker service update -q --constraint-add node.hostname==late early`),
  ).toEqual(['found', 'missing', 'missing', 'found', 'found', 'missing', 'early']);
});

test.each(['save', 'plan'])('lab %s in a script says where the file went', async (command) => {
  const { all, out } = await runWith(
    `${single}\nlab ${command} mine.json; test -s mine.json && echo written`,
  );
  expect(out).toBe('written\n');
  expect(all).toMatch(/^mine\.json is on the simulated machine, not on your disk/);
});
