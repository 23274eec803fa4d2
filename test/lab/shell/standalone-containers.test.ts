// Containers without a task: their life cycle, ports, restart policies and networks. The messages are those of
// moby 28.2.2.

import { describe, expect, test } from 'vitest';
import { runWith } from './run.ts';

/** Runs a script on a manager and a worker, with the invariants checked, and returns its lines. */
async function linesOf(script: string): Promise<readonly string[]> {
  const { all } = await runWith(
    `lab cluster --managers 1 --workers 1 > /dev/null
    lab image --exit 1 --after 1s crash:1 > /dev/null
    for host in manager1 worker1; do for image in nginx alpine crash:1; do
      docker --context $host pull -q $image > /dev/null
    done; done
    quiet() { "$@" > /dev/null; }
    state() { docker inspect -f '{{.State.Status}} {{.State.ExitCode}} {{.RestartCount}}' "$@"; }
    fails() { "$@" 2>&1 | grep -i error | sed -E 's/.*from daemon: //; s/[0-9a-f]{64}/ID/'; }
    ${script}`,
    {},
    { invariants: true },
  );
  return all.trimEnd().split('\n');
}

// moby: `CloseMonitorChannel` in container/health.go, and `handleProbeResult` in daemon/health.go.
describe('a container that was paused', () => {
  const setup = `quiet docker service create -q --name web --constraint node.role==manager \\
      --health-cmd 'test ! -e /tmp/broken' --health-interval 10s alpine sleep 1d
    id=$(docker ps -q)
    health() { docker inspect -f '{{.State.Health.Status}}' $id; }
    events() { docker events --since 0 --until 0s -f event=health_status --format '{{.Status}}' | wc -l; }
    quiet docker pause $id; sleep 15; quiet docker unpause $id`;

  test('is unhealthy until a probe passes, a whole interval later', async () => {
    expect(await linesOf(`${setup}; sleep 9; health; events; sleep 3; health; events`)).toEqual([
      'unhealthy',
      '1',
      'healthy',
      '2',
    ]);
  });

  test('keeps its task if no probe passes again, because the agent gets no event', async () => {
    expect(
      await linesOf(`${setup}; docker exec $id touch /tmp/broken; sleep 90
        health; events; docker service ps -q web | wc -l
        lab expect web.running '>=' 1 &> /dev/null || echo does not count`),
    ).toEqual(['unhealthy', '1', '1', 'does not count']);
  });

  test('loses its task if it fails after a probe has passed', async () => {
    expect(
      await linesOf(`${setup}; sleep 12; docker exec $id touch /tmp/broken; sleep 90
        docker service ps -q web | wc -l`),
    ).toEqual(['2']);
  });
});

describe('a standalone container', () => {
  test('is created, started, paused, restarted, stopped and removed', async () => {
    expect(
      await linesOf(`
        quiet docker create --name one -p 8080:80 nginx; state one
        quiet docker start one; curl -s manager1:8080; docker port one 80 | head -1
        fails docker create --name one nginx | cut -d' ' -f1-5
        quiet docker pause one; state one; curl -s -m 1 manager1:8080; echo $?; fails docker rm one
        quiet docker unpause one; quiet docker restart one; state one
        quiet docker stop one; state one; curl -s manager1:8080; echo $?
        docker ps -aq -f is-task=true | wc -l; quiet docker rm one; sleep 2
        echo $(docker events --since 0 --until 0s -f type=container --format '{{.Status}}')`),
    ).toEqual([
      'created 0 0',
      'one on manager1',
      '0.0.0.0:8080',
      'Conflict. The container name "/one"',
      'paused 0 0',
      '28',
      'cannot remove container "one": container is paused and must be unpaused first',
      'running 0 0',
      'exited 0 0',
      '7',
      '0',
      'create start pause unpause kill die stop start restart kill die stop destroy',
    ]);
  });

  test('outlives leaving and joining a swarm, and serves meanwhile', async () => {
    expect(
      await linesOf(`
        token=$(docker swarm join-token -q worker); export DOCKER_CONTEXT=worker1
        quiet docker run -d --name one -p 8080:80 nginx; quiet docker run -d --name two alpine sleep 5
        quiet docker swarm leave; curl -s worker1:8080
        quiet docker swarm join --token $token manager1:2377; curl -s worker1:8080; docker wait two`),
    ).toEqual(['one on worker1', 'one on worker1', '0']);
  });

  test('with --rm is removed when it exits or cannot start, but not by a restart', async () => {
    expect(
      await linesOf(`
        quiet docker run -d --rm crash:1; quiet docker run -d --rm -p 2377:80 nginx 2> /dev/null
        quiet docker run -d --rm --name one nginx; quiet docker restart one; sleep 2
        docker ps -a --format '{{.Names}}'`),
    ).toEqual(['one']);
  });

  test('has its extra hosts, and is unhealthy once its checks have stopped', async () => {
    expect(
      await linesOf(`
        docker run --rm --add-host fixed:10.1.2.3 alpine grep fixed /etc/hosts
        quiet docker run -d --name one --health-cmd true --health-interval 1s nginx; sleep 2
        health() { docker inspect -f '{{.State.Health.Status}}' one; }
        health; quiet docker stop one; health`),
    ).toEqual(['10.1.2.3\tfixed', 'healthy', 'unhealthy']);
  });

  test('is refused with invalid options', async () => {
    expect(
      await linesOf(`
        fails docker create -w tmp nginx; fails docker create -m 5m nginx; fails docker create --name x nginx
        fails docker create --entrypoint '' alpine
        fails docker create -v /a:/x -v /b:/x nginx; docker ps -aq | wc -l`),
    ).toEqual([
      "the working directory 'tmp' is invalid, it needs to be an absolute path",
      'Minimum memory limit allowed is 6MB',
      'Invalid container name (x), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed',
      'no command specified',
      'Duplicate mount point: /x',
      '0',
    ]);
  });
});

describe('a published port', () => {
  test('conflicts with other containers, the routing mesh and the daemon', async () => {
    const reason = `sed 's/.*(ID): //'`;
    expect(
      await linesOf(`
        quiet docker service create -q -p 80:80 nginx; quiet docker run -d -p 8080:80 nginx
        for port in 8080 80 7946 10.9.9.9:81; do fails docker run -d -p $port:80 nginx | ${reason}; done
        quiet docker run -d --name range -p 8080-8082:80 -p 53/udp nginx; docker port range | grep 0.0.0.0`),
    ).toEqual([
      'Bind for 0.0.0.0:8080 failed: port is already allocated',
      'failed to bind host port for 0.0.0.0:80:172.17.0.3:80/tcp: address already in use',
      'failed to bind host port for 0.0.0.0:7946:172.17.0.3:80/tcp: address already in use',
      'failed to bind host port for 10.9.9.9:81:172.17.0.3:80/tcp: cannot assign requested address',
      '53/udp -> 0.0.0.0:32768',
      '80/tcp -> 0.0.0.0:8081',
    ]);
  });

  test('on a loopback address serves only its own machine', async () => {
    expect(
      await linesOf(`
        quiet docker run -d --name one -p 127.0.0.1:8080:80 nginx
        curl -s localhost:8080; ssh worker1 curl -s manager1:8080; echo $?`),
    ).toEqual(['one on manager1', '7']);
  });
});

describe('a restart policy', () => {
  test('doubles its delay from 100 ms, and gives up after its retries', async () => {
    // Ten runs take 10 s and 1 to 5 s to start, and nine delays 51.1 s. The tenth delay is 51.2 s.
    expect(
      await linesOf(`
        quiet docker run -d --name ever --restart always crash:1
        quiet docker run -d --name twice --restart on-failure:2 crash:1
        sleep 70; state ever twice; quiet docker stop ever; sleep 70; state ever`),
    ).toEqual(['restarting 1 10', 'exited 1 2', 'exited 1 10']);
  });

  test.each([
    ['systemctl restart docker', 'exited 0 0', 'exited 0 0'],
    [
      'sleep 1; ssh worker1 "lab crash manager1; lab restart manager1" > /dev/null',
      'exited 255 0',
      'running 0 0',
    ],
  ])('applies again after %s', async (outage, never, onFailure) => {
    expect(
      await linesOf(`
        for policy in no on-failure always unless-stopped; do
          quiet docker run -d --name up-$policy --restart $policy nginx
        done
        for policy in always unless-stopped; do
          quiet docker run -d --name stopped-$policy --restart $policy nginx; quiet docker stop stopped-$policy
        done
        ${outage}; sleep 5
        state up-{no,on-failure,always,unless-stopped} stopped-{always,unless-stopped}`),
    ).toEqual([never, onFailure, 'running 0 0', 'running 0 0', 'running 0 0', 'exited 0 0']);
  });
});

describe('networks', () => {
  test('on an attachable overlay, containers and services reach each other by name', async () => {
    expect(
      await linesOf(`
        quiet docker network create -d overlay --attachable open
        quiet docker service create -q --name web --network open --constraint node.role==manager nginx
        quiet docker --context worker1 run -d --name one --network open --network-alias uno --restart always nginx
        docker --context worker1 run --rm --network open alpine wget -qO- web
        docker run --rm --network open alpine wget -qO- uno
        ssh worker1 systemctl restart docker; sleep 5; docker run --rm --network open alpine wget -qO- one
        docker node ps -q worker1 | wc -l; quiet docker service rm web; sleep 5
        fails docker network rm open | grep -o 'in use by task'
        quiet docker --context worker1 stop one; sleep 1; docker network rm open`),
    ).toEqual(['web.1 on manager1', 'one on worker1', 'one on worker1', '0', 'in use by task', 'open']);
  });

  test('an attachment fails without the flag, the network or an active node', async () => {
    const reason = `sed 's/failed to set up container networking: //'`;
    expect(
      await linesOf(`
        quiet docker network create -d overlay closed; quiet docker network create -d overlay --attachable open
        quiet docker node update --availability drain manager1
        for network in closed nope open; do fails docker run -d --network $network nginx | ${reason}; done
        sleep 1; docker network rm open`),
    ).toEqual([
      'Could not attach to network closed: rpc error: code = PermissionDenied desc = network closed not manually attachable',
      'Could not attach to network nope: rpc error: code = NotFound desc = network nope not found',
      'attaching to network failed, make sure your network options are correct and check manager logs: context deadline exceeded',
      'open',
    ]);
  });

  test.each(['bridge', 'overlay --attachable'])(
    'a running container is connected to a %s network and disconnected',
    async (driver) => {
      expect(
        await linesOf(`
        quiet docker network create -d ${driver} --subnet 10.5.0.0/24 net; quiet docker run -d --name one nginx
        ask() { sleep 1; docker run --rm --network net alpine wget -qO- one 2>&1; }
        docker network connect net one; ask; docker inspect -f '{{.NetworkSettings.Networks.net.IPAddress}}' one
        docker network disconnect net one; ask`),
      ).toEqual(['one on manager1', '10.5.0.2', "wget: bad address 'one'"]);
    },
  );
});

describe('a daemon that is stopped', () => {
  test('does not drain its tasks, refuses connections, and keeps its shell', async () => {
    expect(
      await linesOf(`
        quiet docker service create -q --name web --replicas 2 -p 80:80 nginx; sleep 5
        # Real daemons were gone after about 2 s (conformance/real-swarm/overlays/stop.1.txt).
        start=$(date +%s); ssh worker1 systemctl stop docker; echo $(($(date +%s) - start)) | grep -c '^[23]$'; sleep 1
        for i in $(seq 10); do curl -s -m 1 manager1 > /dev/null || echo lost; done
        curl -s -m 1 worker1; echo $?; ssh worker1 curl -s manager1 | cut -d' ' -f2-
        quiet lab repair; sleep 5; docker service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' web | grep -oE '^Complete|No such container'`),
    ).toEqual(['1', '7', 'on manager1', expect.stringMatching(/^(Complete|No such container)$/)]);
  });

  test('completes its restart in a session that was saved in the middle', async () => {
    expect(
      await linesOf(`
        lab image --stop ignores deaf:1 > /dev/null; export DOCKER_CONTEXT=worker1
        quiet docker run -d --name one --restart always deaf:1 2> /dev/null
        ssh worker1 systemctl restart docker & sleep 3
        docker ps > /dev/null 2>&1; echo $?
        lab save saved.json &>/dev/null; quiet lab load-world saved.json; sleep 12; state one`),
    ).toEqual(['1', 'running 0 0']);
  });
});

test('an attached run of a command that is not simulated fails, and its container keeps running', async () => {
  const message = (program: string) =>
    `swarmlab: the program ${program} is not simulated; the container runs until it is stopped`;
  expect(
    await linesOf(`
      docker run --rm --name one nginx nginx -t; echo $?; state one
      docker run alpine sh -c 'sync && echo synced; sleep 1; awk 1; echo never'; echo $?
      quiet docker run -d --name two nginx nginx; timeout 5 docker wait two; echo $?`),
  ).toEqual([message('nginx'), '126', 'running 0 0', 'synced', message('awk'), '126', '124']);
});

test('a write survives a crash right after sync', async () => {
  expect(
    await linesOf(`
      quiet docker --context worker1 run -d --name one -v data:/data alpine sleep infinity; sleep 1
      docker --context worker1 exec one sh -c 'echo kept > /data/file; sync'
      lab crash worker1; lab restart worker1; sleep 1; lab volume worker1 data file`),
  ).toEqual(['kept']);
});
