// What the settings of a container do. The values are from the sources and integration tests of moby 28.2.2, and
// from docker-py's. test/simulation/engine/fields/ checks that no setting is forgotten.

import { describe, expect, test } from 'vitest';
import { runWith } from './run.ts';

async function linesOf(script: string): Promise<readonly string[]> {
  const { all } = await runWith(
    `lab cluster --managers 1 --workers 0 > /dev/null
    docker pull -q alpine > /dev/null; docker pull -q nginx > /dev/null
    quiet() { "$@" > /dev/null; }
    fails() { "$@" 2>&1 | grep -vE '^$|^Run |^[0-9a-f]{64}$' | sed -E 's/.*from daemon: //; s/[0-9a-f]{64}/ID/'; }
    endpoint() { docker inspect -f "{{json .NetworkSettings.Networks.$2}}" $1 | jq -c "$3"; }
    api() { curl -s -H 'Content-Type: application/json' "manager1:2375$1" "\${@:2}"; }
    ${script}`,
  );
  return all.trimEnd().split('\n');
}

describe('an endpoint', () => {
  test('gets new settings on an overlay until its container runs, and keeps its own on a local network', async () => {
    expect(
      await linesOf(`
        quiet docker network create -d overlay --attachable shared; quiet docker network create side
        quiet docker create --name cache --network shared --network name=side,alias=first nginx
        docker network connect --alias store shared cache; docker network connect --alias second side cache
        quiet docker start cache; endpoint cache shared .Aliases; endpoint cache side .Aliases
        docker run --rm --network shared alpine wget -qO- store
        api /v1.44/containers/cache/json | jq -c '.NetworkSettings.Networks.shared.Aliases | [.[0], length]'
        fails docker network connect shared cache; fails docker network connect side cache
        fails docker network disconnect bridge cache; fails docker network disconnect gone cache
        fails docker network disconnect -f gone cache`),
    ).toEqual([
      '["store"]',
      '["first"]',
      'cache on manager1',
      '["store",2]',
      'cache is already attached to network shared',
      'endpoint with name cache already exists in network side',
      'container ID is not connected to network bridge',
      'network gone not found',
      'container ID is not connected to the network gone',
    ]);
  });

  test('has the MAC address and the options that it was given, in every state', async () => {
    expect(
      await linesOf(`
        quiet docker network create side; quiet docker network create -d overlay --attachable shared
        quiet docker run -d --name one --mac-address 02:42:0A:00:00:77 nginx
        docker network connect --driver-opt colour=green --gw-priority 3 side one
        docker inspect -f '{{.NetworkSettings.MacAddress}}' one; endpoint one side '[.DriverOpts, .GwPriority]'
        quiet docker stop one; endpoint one bridge .MacAddress; endpoint one side .DriverOpts
        quiet docker start one; endpoint one bridge .MacAddress
        DOCKER_API_VERSION=1.43 quiet docker run -d --name two --network shared --mac-address 02:00:00:00:00:02 nginx
        docker network inspect shared | jq -r '.[0].Containers[] | select(.Name == "two") | .MacAddress'
        fails docker run --mac-address 02:00 nginx; fails docker network connect --ip6 2001:db8::1 side two`),
    ).toEqual([
      '02:42:0a:00:00:77',
      '[{"colour":"green"},3]',
      '""',
      '{"colour":"green"}',
      '"02:42:0a:00:00:77"',
      '02:00:00:00:00:02',
      'docker: 02:00 is not a valid mac address',
      '--ip6 (IPAMConfig.IPv6Address) is not simulated: leave the option out',
    ]);
  });

  test('has a fixed address, if its network has a subnet of the user and the address is free', async () => {
    expect(
      await linesOf(`
        quiet docker network create --subnet 10.9.0.0/24 side; quiet docker network create plain
        quiet docker network create -d overlay --attachable --subnet 10.10.9.0/24 shared
        quiet docker run -d --name one --network side --ip 10.9.0.33 nginx
        docker network connect --ip 10.10.9.33 shared one; quiet docker restart one
        docker run --rm --network side alpine wget -qO- 10.9.0.33
        docker run --rm --network shared alpine wget -qO- 10.10.9.33
        fails docker run -d --network side --ip 10.9.0.33 nginx
        fails docker run -d --network shared --ip 10.10.9.33 nginx
        for network in side plain bridge; do fails docker run -d --network $network --ip 10.8.0.1 nginx | tail -1; done
        quiet docker rm -f one; sleep 5; docker network rm shared`),
    ).toEqual([
      'one on manager1',
      'one on manager1',
      'failed to set up container networking: Address already in use',
      expect.stringContaining('attaching to network failed'),
      'no configured subnet or ip-range contain the IP address 10.8.0.1',
      'user specified IP address is supported only when connecting to networks with user configured subnets',
      'user specified IP address is supported on user defined networks only',
      'shared',
    ]);
  });
});

test('DNS settings and the domain name reach the files of a container', async () => {
  expect(
    await linesOf(`
      quiet docker service create --name tool --dns 192.0.2.53 --dns-search corp.example --dns-option timeout:3 alpine sleep 1d
      docker exec $(docker ps -q) grep '^[a-z]' /etc/resolv.conf
      quiet docker network create side
      docker run --network side --dns 192.0.2.53 --dns-option ndots:2 alpine tail -n 7 /etc/resolv.conf
      docker run -h box --domainname corp.example alpine tail -n 1 /etc/hosts`),
  ).toEqual([
    'nameserver 192.0.2.53',
    'search corp.example',
    'options timeout:3',
    'nameserver 127.0.0.11',
    'options ndots:2',
    '',
    "# Based on host file: '/etc/resolv.conf' (internal resolver)",
    '# ExtServers: [192.0.2.53]',
    '# Overrides: [nameservers options]',
    '# Option ndots from: override',
    '172.17.0.3\tbox.corp.example box',
  ]);
});

test('a log holds the bytes that were written, which for a terminal are one stream with CR LF', async () => {
  expect(
    await linesOf(`
      quiet docker run -dt --name one alpine sh -c 'echo out; echo err >&2'; quiet docker wait one
      docker logs one 2> /dev/null
      quiet docker service create -t --name two alpine sh -c 'echo out; echo err >&2; sleep 1d'
      docker service logs --raw two
      quiet docker run --name three alpine printf unfinished; docker logs three; echo '|'`),
  ).toEqual(['out\r', 'err\r', 'out\r', 'err\r', 'unfinished|']);
});

test('an additional group may read the files of that group', async () => {
  expect(
    await linesOf(`
      echo word | quiet docker secret create key -
      for name in in out; do
        quiet docker service create --name $name -u 7 --group 5$([ $name = in ] && echo 0) \\
          --secret source=key,gid=50,mode=0440 alpine sleep 1d
        docker exec $(docker ps -q -f name=^$name) sh -c 'id -G; cat /run/secrets/key'
      done`),
  ).toEqual(['0 50', 'word', '0 5', "cat: can't open '/run/secrets/key': Permission denied"]);
});

test('a container borrows the volumes of another, and has the size of its own files', async () => {
  expect(
    await linesOf(`
      docker run --name one -v /data alpine sh -c 'echo kept > /data/f; echo hello > /own'
      docker run --rm --volumes-from one:ro alpine sh -c 'cat /data/f; touch /data/g'
      fails docker run --volumes-from gone alpine; docker container prune -f | tail -1`),
  ).toEqual([
    'kept',
    'touch: /data/g: Read-only file system',
    'No such container: gone',
    'Total reclaimed space: 6B',
  ]);
});

test('a task with an unknown capability is rejected', async () => {
  expect(
    await linesOf(`
      quiet docker service create -d --name web --cap-add NET_ADMINS --restart-condition none nginx; sleep 10
      docker service ps --no-trunc --format '{{.Error}}' web`),
  ).toEqual([expect.stringContaining('invalid CapAdd: unknown capability: "CAP_NET_ADMINS"')]);
});

test('a response has what Docker stored: no placement, the deprecated networks, the volume as it is inspected', async () => {
  expect(
    await linesOf(`
      quiet docker network create -d overlay one; quiet docker network create -d overlay two
      spec() { echo '{"Name":"old","TaskTemplate":{"ContainerSpec":{"Image":"nginx"}},"Networks":[{"Target":"'$1'"}]}'; }
      quiet api /services/create -d "$(spec one)"; sleep 5
      api /services/old | jq -c '.Spec | [(.TaskTemplate | has("Placement"), has("Networks")), (.Networks | length)]'
      docker inspect $(docker ps -q) | jq -c '.[0].NetworkSettings.Networks | keys'
      api "/services/old/update?version=$(api /services/old | jq .Version.Index)" -d "$(spec two)" | jq -r .message
      quiet docker service update --network-rm one --network-add two old
      api /services/old | jq -c '.Spec | [has("Networks"), (.TaskTemplate.Networks | length)]'
      created=$(api /volumes/create -d '{"Name":"notes"}'); [ "$created" = "$(api /volumes/notes)" ] && echo same
      echo "$created" | jq -r .CreatedAt
      quiet docker run -d --name before nginx; docker rename before after; docker inspect -f '{{.Name}}' after`),
  ).toEqual([
    '[false,false,1]',
    '["one"]',
    'rpc error: code = Unimplemented desc = networks must be migrated to TaskSpec before being changed',
    '[false,1]',
    'same',
    expect.stringMatching(/^[-0-9]+T[0-9:]+Z$/),
    '/after',
  ]);
});

// aports removed the user from alpine-baselayout for 3.11.
test('Alpine has the user postgres up to 3.10', async () => {
  expect(
    await linesOf(`
      for tag in 3.9.6 3.10 3.11; do
        quiet docker pull -q alpine:$tag; fails docker run --rm -u postgres alpine:$tag id -u
      done`),
  ).toEqual(['70', '70', 'unable to find user postgres: no matching entries in passwd file']);
});

test('an empty log is not blamed on the program if the driver keeps none', async () => {
  const lines = await linesOf(`
    for driver in none json-file; do
      quiet docker service create -q --name $driver --log-driver $driver example/$driver
      docker service logs $driver 2>&1 | grep -c 'not simulated'
    done`);
  expect(lines).toEqual(['0', '1']);
});
