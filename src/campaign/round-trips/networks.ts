// Round trips through networks: names, requests, published ports and attached containers.

import { interruption, type RoundTrip } from './round-trip.ts';

const create = 'docker service create -q --stop-grace-period 1s --name';
const onNode = '--constraint node.hostname==$node';
const onOther = '--constraint node.hostname==$other';
const client = `${create} client ${onNode} --network net alpine sleep 1d`;
const exec = '@docker exec $(docker ps -qf name=client)';
const get = 'wget -qO- -T 3';
const addresses = 'grep -c "^Address.* 10\\."';
const removeAll = 'docker service rm $(docker service ls -q); sleep 15; docker network rm net';

export const networkTrips: Readonly<Record<string, RoundTrip>> = {
  'service discovery': [
    'docker network create -d overlay net',
    `${create} web --replicas 2 ${onOther} --network name=net,alias=www nginx; ${client}`,
    `${exec} nslookup web | ${addresses} => 1`,
    `${exec} nslookup tasks.www | ${addresses} => 2`,
    `${exec} sh -c '${get} WEB; ${get} www.net' | cut -c 1-5 | sort => web.1 web.2`,
    `${exec} ${get} nothing => *bad address*`,
    `${exec} ping -c 1 web => *1 packets received*`,
    `${exec} nc -z -w 2 web 81; echo $? => 1`,
    interruption,
    'lab load web --from client --for 1s --max-failed 0',
    'lab load tasks.web --from client --for 1s --max-failed 0 --keep-alive',
    'docker service scale web=0; sleep 10; docker service update -q --endpoint-mode dnsrr --replicas 2 web',
    `${exec} nslookup web | ${addresses} => 2`,
    `${exec} ${get} web => web.? on worker?`,
    'docker service scale web=0; sleep 10',
    `${exec} ${get} web => *bad address*`,
    'docker network rm net => *is in use by service*',
    removeAll,
  ],
  dependencies: [
    'docker network create -d overlay net',
    'lab image api --needs db:5432; lab image patient --needs db:5432 --if-unavailable waits',
    'docker service create -d --name api --network net -p 8080:80 api',
    'docker service create -d --name patient --network net -p 8081:80 patient; sleep 20',
    'docker service ps --no-trunc --format {{.Error}} api => *non-zero exit (1)*',
    'docker service ps --format {{.CurrentState}} patient => Running*',
    'docker service logs --raw patient => cannot reach db:5432*',
    'curl -fs -m 3 $node:8081 || echo failed => failed',
    `${create} db --network net postgres; sleep 20`,
    'lab load $node:8080 $other:8081 --for 1s --max-failed 0',
    'docker service scale db=0; sleep 10',
    'curl -s -m 20 -o /dev/null -w %{http_code} $node:8080 => 5??',
    removeAll,
  ],
  'published ports': [
    `${create} web ${onNode} -p 8080:80 -p mode=host,target=80,published=8081 -p 80 nginx`,
    'curl -s $other:8080; curl -s $node:8081; curl -s $other:30000 => web.1 on * web.1 on * web.1 on *',
    'curl -s $other:8081; echo $? => 7',
    "docker service create -d --name two -p 8080:80 nginx => *port '8080' is already in use by service 'web'*as an ingress port",
    'docker service create -d --name two --network ingress nginx => *cannot be explicitly attached to the ingress network*',
    'echo y | docker network rm ingress => *ingress network cannot be removed*',
    interruption,
    'docker service update -q --publish-rm mode=host,target=80,published=8081 --publish-add mode=host,target=80,published=8082 web',
    'curl -s $node:8082 => web.1 on *',
    'curl -s $node:8081; echo $? => 7',
    'docker service rm web; sleep 15',
    'curl -s $other:8080; echo $? => 7',
    'echo y | docker network rm ingress; sleep 2',
    'docker service create -d --name web -p 8080:80 nginx => *no ingress network is present',
    'docker network create -d overlay --ingress --subnet 10.40.0.0/24 ingress; sleep 2',
    'docker network create -d overlay --ingress second => *already present',
    `${create} web ${onNode} -p 8080:80 nginx; curl -s $other:8080 => *web.1 on *`,
    'docker service rm web; sleep 15',
  ],
  'attached containers': [
    'docker network create -d overlay --attachable net; docker network create -d overlay closed',
    `${create} web ${onOther} --network net nginx; ${client}`,
    '@docker run --rm --network closed alpine true => *not manually attachable*',
    `@docker run --rm --network net alpine ${get} web => *web.1 on *`,
    'ssh $other docker run -d --name box --network net --network-alias crate nginx; sleep 3',
    `${exec} sh -c '${get} box; ${get} crate' => box on * box on *`,
    interruption,
    'ssh $other docker network disconnect net box; sleep 5',
    `${exec} ${get} box => *bad address*`,
    'ssh $other docker network connect net box; sleep 5',
    `${exec} ${get} box => box on *`,
    'docker service rm web client; sleep 15; docker network rm net => *is in use by task*',
    'ssh $other docker rm -f box; sleep 5; docker network rm net closed',
  ],
  'local networks': [
    '@docker network create local && docker run -d --name box --network local -p 8090:80 nginx',
    `@docker run --rm --network local alpine ${get} box => *box on *`,
    `@docker run --rm alpine ${get} box => *bad address*`,
    '@docker run -d --name plain -p 127.0.0.1:8091:80 -p 80 nginx; docker port plain | grep -c 80/tcp => * 3',
    `@docker run --rm alpine ${get} $(docker inspect -f {{.NetworkSettings.IPAddress}} plain) => plain on *`,
    '@docker run --rm --network none alpine ping -c 1 8.8.8.8 => *unreachable*',
    '@docker run --rm --network local --add-host db:10.9.9.9 alpine cat /etc/hosts /etc/resolv.conf => *10.9.9.9?db*127.0.0.11*',
    '@curl -s localhost:8091 => plain on *',
    'curl -s $node:8090; curl -s $node:8091; echo $? => box on * 7',
    '@docker run --rm -p 8090:80 nginx => *port is already allocated*',
    '@docker rm -f box plain && docker network rm local',
  ],
};
