// What containers of well-known images show: their command, their log, a registry's catalog, and their interfaces.

import { expect, test } from 'vitest';
import { runWith } from '../../lab/shell/run.ts';

const run = (script: string, workers = 0) =>
  runWith(`lab cluster --managers 1 --workers ${workers} > /dev/null\n${script}`);

test('docker shows the command and the ports of a server, and never an empty command', async () => {
  const { out } = await run(`mkdir app; printf 'FROM nginx\\nCMD ["nginx-debug"]\\n' > app/Dockerfile
    docker build -qt own app > /dev/null
    for each in nginx 'redis redis-server --save 60' own example/app; do
      docker run -d $each > /dev/null; docker ps -l --no-trunc --format '{{.Command}} {{.Ports}}'
    done
    docker run -d --name db postgres > /dev/null
    docker inspect -f '{{.Path}} {{.Args}} {{.Config.Entrypoint}} {{.Config.Cmd}}' db`);
  expect(out.split('\n')).toEqual([
    `"/docker-entrypoint.sh nginx -g 'daemon off;'" 80/tcp`,
    '"docker-entrypoint.sh redis-server --save 60" 6379/tcp',
    '"/docker-entrypoint.sh nginx-debug" 80/tcp',
    '"[app]" ',
    'docker-entrypoint.sh [postgres] [docker-entrypoint.sh] [postgres]',
    '',
  ]);
});

test('a web server logs HTTP requests from machines and containers, and no other connections', async () => {
  const { out } = await run(
    `docker network create -d overlay --attachable inner > /dev/null
    docker service create -q --name site --network inner --constraint node.role==worker -p 80:80 nginx:alpine > /dev/null
    docker run -d --name apache -p 81:80 httpd > /dev/null
    sleep 5
    timeout 20 docker service logs -f --raw site > followed 2> /dev/null &
    curl -s 'manager1/a?b=1' > /dev/null; curl -sI -A probe worker1 > /dev/null; nc -z worker1 80
    docker run --network inner alpine sh -c 'wget -qO /dev/null site/x; nc -z site 80' 2> /dev/null
    wait; cat followed
    curl -s localhost:81 > /dev/null; docker logs apache`,
    1,
  );
  expect(out.replace(/\[\d\d\/[A-Z][a-z]{2}\/\d{4}(?::\d\d){3} \+0000\]/g, '[T]').split('\n')).toEqual([
    expect.stringMatching(/^10\.0\.0\.\d+ - - \[T\] "GET \/a\?b=1 HTTP\/1.1" 200 18 "-" "curl\/7.88.1" "-"$/),
    expect.stringMatching(/^10\.0\.0\.\d+ - - \[T\] "HEAD \/ HTTP\/1.1" 200 0 "-" "probe" "-"$/),
    expect.stringMatching(/^10\.0\.1\.\d+ - - \[T\] "GET \/x HTTP\/1.1" 200 18 "-" "Wget" "-"$/),
    expect.stringMatching(/^[\d.]+ - - \[T\] "GET \/ HTTP\/1.1" 200 \d+$/),
    '',
  ]);
});

test('an empty log says once that the program is not simulated, and only then', async () => {
  const { out, all } = await run(`lab image talker --log hello > /dev/null
    docker service create -q --name cache --replicas 2 redis > /dev/null
    for each in 'quiet alpine true' 'idle alpine sleep 1d' 'talker talker' 'app example/app'; do
      docker run -d --name $each > /dev/null
    done
    sleep 2
    docker service logs cache; docker service logs cache
    for name in quiet idle talker app; do docker logs $name; done`);
  expect(out).toBe('hello\n');
  expect(all.match(/the output of \S+ is not simulated/g)).toEqual([
    'the output of redis:latest is not simulated',
    'the output of example/app:latest is not simulated',
  ]);
});

test('a registry lists what was pushed to it, for as long as it has its data', async () => {
  const { out } =
    await run(`start() { docker run -d --name registry -p 5000:5000 "$@" registry:2 > /dev/null; }
    start -v images:/var/lib/registry
    docker run -d -p 5001:5000 registry:2 > /dev/null
    docker pull -q busybox > /dev/null
    for name in localhost:5000/tool:2 manager1:5000/tool:1 127.0.0.1:5000/a/b localhost:5001/other; do
      docker tag busybox $name; docker push -q $name > /dev/null
    done
    for path in _catalog tool/tags/list other/tags/list; do curl -s localhost:5000/v2/$path; done
    docker run alpine sh -c 'wget -qO- 172.17.0.3:5000/v2/_catalog | grep -c tool'
    docker rm -f registry > /dev/null; start -v images:/var/lib/registry; curl -s localhost:5000/v2/_catalog
    docker rm -f registry > /dev/null; start; curl -s localhost:5000/v2/_catalog`);
  expect(out.split('\n')).toEqual([
    '{"repositories":["a/b","tool"]}',
    '{"name":"tool","tags":["1","2"]}',
    '{"errors":[{"code":"NAME_UNKNOWN","message":"repository name not known to registry","detail":{"name":"other"}}]}',
    '0',
    '{"repositories":["a/b","tool"]}',
    '{"repositories":[]}',
    '',
  ]);
});

test('the volume that an image declares hides a mount of its parent', async () => {
  const { out } = await run(`for version in 16 18; do
      docker service create -q --name db$version --mount src=rows$version,dst=/var/lib/postgresql -e POSTGRES_PASSWORD=x postgres:$version > /dev/null
      docker exec $(docker ps -q -f name=db$version) sh -c 'mkdir -p /var/lib/postgresql/data; touch /var/lib/postgresql/data/row'
      docker service update -q --force db$version > /dev/null
      echo $version: $(docker exec $(docker ps -q -f name=db$version) ls /var/lib/postgresql/data)
    done
    docker inspect -f '{{json .Config.Volumes}}' $(docker ps -q -f name=db16)`);
  expect(out).toBe('16:\n18: row\n{"/var/lib/postgresql/data":{}}\n');
});

test('only the declared volumes that hold data count for `keeps its data`', async () => {
  const { out } = await run(`for each in 'docs /data/db mongo' 'rows /var/lib/postgresql postgres:16'; do
      set -- $each
      docker service create -q --name $1 --mount src=$1,dst=$2 -e POSTGRES_PASSWORD=x $3 > /dev/null
      docker service update -q --force $1 > /dev/null
      if lab expect "$1 keeps its data" > /dev/null; then echo kept; else echo lost; fi
    done`);
  expect(out).toBe('kept\nlost\n');
});

test.each([
  ['/data bitnami/postgresql:16', '/bitnami/postgresql/data'],
  ['/data grafana/grafana', '/var/lib/grafana'],
  ['/data -e POSTGRES_PASSWORD=x timescale/timescaledb:2.17.2-pg16', '/var/lib/postgresql/data'],
  ['/bitnami bitnami/postgresql:16', undefined],
  ['/data -e GF_PATHS_DATA=/data grafana/grafana', undefined],
  ['/data -e GF_DATABASE_HOST=db grafana/grafana', undefined],
])('with a volume at %s, `keeps its data` misses the data in %s', async (rest, path) => {
  for (const lines of [
    'lab property "db keeps its data"; $update',
    '$update; lab expect "db keeps its data"',
  ]) {
    const { all } = await run(`docker service create -q --name db --mount src=rows,dst=${rest}
      update='docker service update -q --force db'; ${lines}; lab property`);
    expect(/the data that was written to ([\w/]+)/.exec(all)?.[1]).toBe(path);
  }
});

test('a task waits for the health check of its image, which passes without running', async () => {
  const { out, all } = await run(`docker service create -d --name viewer dockersamples/visualizer > /dev/null
    docker service create -d --name metrics --no-healthcheck gcr.io/cadvisor/cadvisor:v0.49.1 > /dev/null
    for pause in 20 20; do sleep $pause; echo $(docker service ls --format '{{.Replicas}}'); done
    docker pull -q gcr.io/cadvisor/cadvisor:v0.49.1 > /dev/null
    docker image inspect -f '{{.Config.Healthcheck.Interval}}' gcr.io/cadvisor/cadvisor:v0.49.1
    lab story --all >&2`);
  expect(out).toBe('1/1 0/1\n1/1 1/1\n30s\n');
  expect(all).not.toContain('not simulated');
});

test('ip and ifconfig show the addresses that docker inspect shows', async () => {
  const { out } = await run(`docker network create -d overlay inner > /dev/null
    docker service create -q --name box --network inner busybox sleep 1d > /dev/null
    box=$(docker ps -q)
    docker inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}} {{.MacAddress}}{{end}}' $box
    docker network inspect docker_gwbridge | grep -o '172.18.0.3/16'
    docker exec $box sh -c 'ip addr show dev eth0; ip -o -4 a s eth1; ip route; ifconfig eth1 | grep inet; ip a s eth2' 2>&1
    docker run alpine ip route 2> /dev/null; docker run --network none alpine ip -o link
    docker exec $box ip link set eth0 down 2>&1`);
  // The formats are those of BusyBox 1.35.
  expect(out.replace(/\d+: (eth\d)(@if)?\d*/g, 'N: $1$2').split('\n')).toEqual([
    '10.0.1.3 02:42:0a:00:01:03',
    '172.18.0.3/16',
    'N: eth0@if: <BROADCAST,MULTICAST,UP,LOWER_UP,M-DOWN> mtu 1450 qdisc noqueue ',
    '    link/ether 02:42:0a:00:01:03 brd ff:ff:ff:ff:ff:ff',
    '    inet 10.0.1.3/24 brd 10.0.1.255 scope global eth0',
    '       valid_lft forever preferred_lft forever',
    'N: eth1    inet 172.18.0.3/16 brd 172.18.255.255 scope global eth1\\       valid_lft forever preferred_lft forever',
    'default via 172.18.0.1 dev eth1 ',
    '10.0.1.0/24 dev eth0 scope link  src 10.0.1.3 ',
    '172.18.0.0/16 dev eth1 scope link  src 172.18.0.3 ',
    '          inet addr:172.18.0.3  Bcast:172.18.255.255  Mask:255.255.0.0',
    "ip: can't find device 'eth2'",
    'default via 172.17.0.1 dev eth0 ',
    '172.17.0.0/16 dev eth0 scope link  src 172.17.0.2 ',
    '1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00',
    'swarmlab: ip link set eth0 down is not simulated',
    '',
  ]);
});
