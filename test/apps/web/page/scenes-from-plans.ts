// Plans that end in the situations that the diagram must show truthfully.

import type { Plan } from '../../../../src/lab/session/plan/plan.ts';

type Line = readonly [at: string, type: string, on?: string];

function plan(until: string, lines: readonly Line[], fresh = false): Plan {
  return {
    swarmlab: 'plan',
    version: 1,
    seed: 'diagram',
    cluster: { managers: 3, workers: 3 },
    fresh,
    lines: lines.map(([at, type, on = 'manager1']) => ({ at, on, type })),
    until,
  };
}

const shopFile = `cat > shop.yml <<'EOF'
services:
  frontend:
    image: nginx:1.27
    ports: ["80:80"]
    deploy: {replicas: 4}
  backend:
    image: myorg/api:1.0
    deploy: {replicas: 3, resources: {reservations: {memory: 512M}}}
  database:
    image: postgres:16
    environment: [POSTGRES_PASSWORD=example]
    volumes: ["data:/var/lib/postgresql/data"]
    deploy: {placement: {constraints: [node.labels.disk==ssd]}}
  cache:
    image: redis:7
  monitor:
    image: prom/node-exporter
    deploy: {mode: global}
volumes:
  data:
EOF`;

const shop: readonly Line[] = [
  ['1s', 'docker node update --label-add disk=ssd worker2'],
  ...shopFile.split('\n').map((line): Line => ['2s', line]),
  ['3s', 'dokcer stack ls'],
  ['3s', ''],
  ['3s', 'docker service rm missing'],
  ['4s', 'docker stack deploy -d -c shop.yml myshop'],
  ['15s', 'lab volume worker2 myshop_data orders 42'],
];

const web: Line = ['1s', 'docker service create -d --name web --replicas 5 --publish 80:80 nginx:1.28'];

export const plans = {
  sick: plan('20s', [
    [
      '4s',
      'docker service create -d --name sick --health-cmd false --health-interval 10s --replicas 2 nginx',
    ],
    ['4s', 'docker run -d --name mine nginx'],
  ]),
  partition: plan('70s', [
    ['4s', 'docker service create -d --name web --replicas 6 -p 80:80 nginx'],
    ['15s', 'lab partition manager1,worker1 manager2,manager3,worker2,worker3'],
  ]),
  surroundings: plan('60s', [
    ['4s', 'docker network create -d overlay shop; mkdir app; echo FROM nginx > app/Dockerfile'],
    ['4s', 'docker build -q -t example.com/app app; docker push -q example.com/app'],
    ['5s', 'docker service create -d --name web --network shop -p 80:80 example.com/app'],
    ['5s', 'lab balancer lb manager1:80 manager2:80'],
    ['20s', 'docker swarm leave', 'worker3'],
    ['20s', 'systemctl stop docker'],
  ]),
  stack: plan('20s', shop),
  pending: plan('20s', [
    web,
    ['8s', 'docker service create -d --name east --replicas 3 --constraint node.labels.region==east nginx'],
  ]),
  'dead-node': plan('50s', [...shop, ['20s', 'lab crash worker2']]),
  election: plan('15s', [web, ['10s', 'lab crash manager1']]),
  'lost-quorum': plan('70s', [web, ['10s', 'lab crash manager1 manager2', 'manager3']]),
  'paused-update': plan('85s', [
    web,
    ['10s', 'lab crash manager1'],
    [
      '60s',
      'lab image nginx:1.29 --exit 1 --after 2s && docker service update -d --image nginx:1.29 web',
      'manager2',
    ],
  ]),
  'two-swarms': plan('65s', [
    web,
    ['10s', 'docker swarm leave --force'],
    ['15s', 'docker swarm init'],
    ['18s', 'docker service create -d --name solo --replicas 3 nginx'],
  ]),
  fresh: plan('1s', [], true),
  outside: plan('5s', [['1s', 'docker swarm init']], true),
} satisfies Record<string, Plan>;
