// Command templates, from which `generate.ts` builds plans. A placeholder such as `{service}` is replaced by
// a random entry of the table `service`. No line depends on another: docker rejects what is impossible, so
// shrinking may remove any line.

/** A template with its weight. A plain string has weight 1. */
export type Template = string | readonly [weight: number, text: string];

/** A command template with its weight, and the table of machines on which it may run. */
export type LineTemplate = readonly [
  weight: number,
  on: 'first' | 'manager' | 'worker' | 'machine',
  text: string,
  /** In a workload: the seconds after it in which no other command starts. Default: 0. */
  quiet?: number,
];

/** The ways in which the first manager initialises a swarm. */
export const initCommands: readonly Template[] = [
  [3, 'docker swarm init'],
  'docker swarm init --autolock',
  'docker swarm init --availability drain',
  'docker swarm init --task-history-limit 1 --dispatcher-heartbeat 2s',
  'docker swarm init --default-addr-pool 10.30.0.0/24 --default-addr-pool-mask-length 28',
  'docker swarm init --snapshot-interval 20',
];

/** Optional setup before the first service. */
export const setupCommands: readonly LineTemplate[] = [
  [3, 'manager', 'docker network create -d overlay {net}'],
  [1, 'manager', 'docker network create -d overlay --subnet {subnet} {net}'],
  [2, 'manager', 'echo one | docker secret create {secret} -'],
  [2, 'manager', 'echo one | docker config create {config} -'],
  [2, 'manager', 'docker volume create -d disks --sharing all {disk}'],
  [4, 'machine', 'lab image {image} {behaviour}'],
  [4, 'manager', 'docker swarm update {setting}'],
  [1, 'manager', 'docker node update --label-add zone={zone} {machine}'],
];

/** The first services. Later ones may ask for a name that is taken. */
export const services: readonly LineTemplate[] = [
  [1, 'manager', 'docker service create -d --name {new} {mode} {image}'],
  [2, 'manager', 'docker service create -d --name {new} {mode} {option} {image}'],
  [2, 'manager', 'docker service create -d --name {new} {mode} {option} {option} {image}'],
  [1, 'manager', 'docker service create -d --name {new} {mode} {option} {option} {option} {option} {image}'],
  [1, 'manager', 'docker service create -d --name {new} {job} {image}'],
];

/** Operator commands and faults. */
export const actions: readonly LineTemplate[] = [
  [4, 'manager', 'docker service create -d --name {service} {mode} {option} {image}'],
  [6, 'manager', 'docker service update -d {change} {service}'],
  [2, 'manager', 'docker service update -d {change} {change} {service}'],
  [4, 'manager', 'docker service scale -d {service}={few}'],
  [2, 'manager', 'docker service rollback -d {service}'],
  [2, 'manager', 'docker service rm {service}'],
  [4, 'manager', 'docker node update --availability {availability} {machine}'],
  [2, 'manager', 'docker node update --label-add zone={zone} {machine}'],
  [3, 'manager', 'docker node promote {machine}'],
  [3, 'manager', 'docker node demote {manager}'],
  [2, 'manager', 'docker node rm {machine}'],
  [1, 'manager', 'docker node rm --force {worker}'],
  [3, 'manager', 'docker swarm update {setting}'],
  [1, 'manager', 'docker swarm join-token --rotate {role}'],
  [1, 'manager', 'docker swarm unlock-key --rotate'],
  [1, 'manager', 'docker swarm ca --rotate -d'],
  [1, 'manager', 'docker {thing} rm {net} {secret} {config}'],
  [1, 'manager', 'docker volume update --availability {availability} {disk}'],
  [2, 'worker', 'docker swarm leave'],
  [1, 'manager', 'docker swarm leave --force'],
  [
    4,
    'machine',
    'docker swarm join --token $(ssh {manager} docker swarm join-token -q {role}) {manager}:2377',
  ],
  [2, 'manager', 'ssh {manager} docker swarm unlock-key -q | docker swarm unlock'],
  [1, 'machine', '{forceNewCluster}'],
  [2, 'machine', 'lab fork here; lab load-world here'],
  [3, 'machine', 'docker kill $(docker ps -q | head -n 1)'],
  [1, 'machine', 'systemctl restart docker'],
  [1, 'machine', 'systemctl stop docker'],
  [1, 'machine', 'reboot'],
  [2, 'machine', 'lab load {machine}:{port} --rate 2 --for 3s {connection}'],
  [3, 'machine', 'lab image {image} {behaviour}'],
  [20, 'machine', 'lab {fault}'],
  [8, 'machine', 'lab {repair}'],
];

/** The placeholder tables. `generate.ts` adds those of the machines, and `new` for the first services. */
export const tables: { readonly [name: string]: readonly Template[] } = {
  // Services.
  service: [[3, 'web'], [2, 'db'], 'log'],
  image: [[3, 'nginx'], 'redis', 'app:1', 'app:2'],
  few: ['0', '1', '2', [2, '3'], '4', '5'],
  mode: [
    [5, '--replicas {few}'],
    [2, '--mode global'],
  ],
  job: ['--mode replicated-job --replicas {few} --max-concurrent 2', '--mode global-job'],
  option: [
    [3, '--constraint {constraint}'],
    '--placement-pref spread=node.labels.zone',
    '--replicas-max-per-node 1',
    '--reserve-cpu 3',
    '--reserve-memory 5g',
    '--generic-resource gpu=1',
    [2, '--publish {port}:80'],
    '--publish 80',
    [2, '--publish mode=host,target=80,published={port}'],
    '--endpoint-mode dnsrr',
    [2, '--network {net}'],
    '--secret {secret}',
    '--config {config}',
    '--mount {mount}',
    [2, '--health-cmd true --health-interval 2s --health-retries 1'],
    [2, '--update-order start-first'],
    '--update-parallelism {parallelism}',
    '--update-delay 4s',
    [2, '--update-failure-action {action}'],
    '--update-monitor 1s',
    '--update-max-failure-ratio 0.4',
    '--rollback-order start-first',
    '--rollback-parallelism {parallelism}',
    '--rollback-failure-action {stop}',
    '--restart-condition {condition}',
    '--restart-delay {delay}',
    '--restart-max-attempts 2',
    '--stop-grace-period 2s',
  ],
  change: [
    [5, '--image {image}'],
    '--force',
    '--replicas {few}',
    '--env-add A={few}',
    '--label-add a={few}',
    '--constraint-add {constraint}',
    '--constraint-rm {constraint}',
    '--publish-add {port}:80',
    '--publish-rm 80',
    '--network-add {net}',
    '--network-rm {net}',
    '--secret-add {secret}',
    '--secret-rm {secret}',
    '--config-add {config}',
    '--config-rm {config}',
    '--reserve-cpu {few}',
    '--replicas-max-per-node {few}',
    '--update-order {order}',
    '--update-parallelism {parallelism}',
    '--update-failure-action {action}',
    '--endpoint-mode {endpoint}',
    '--rollback',
  ],
  constraint: [
    [2, 'node.role==worker'],
    'node.role==manager',
    'node.role!=manager',
    'node.labels.zone==a',
    'node.labels.zone!=a',
    'node.hostname!={machine}',
  ],
  mount: [
    'type=volume,source=data,target=/data',
    'type=cluster,source={disk},target=/data',
    'type=tmpfs,target=/tmp',
  ],
  port: ['8080', '8081'],
  parallelism: ['0', '2'],
  order: ['start-first', 'stop-first'],
  endpoint: ['vip', 'dnsrr'],
  action: ['continue', [2, 'rollback'], 'pause'],
  stop: ['continue', 'pause'],
  condition: ['none', 'on-failure', 'any'],
  delay: ['0s', '1s', '20s'],

  // Image behaviours. Without a flag, the image works.
  behaviour: [
    [3, ''],
    [2, '--exit 1 --after 3s'],
    '--exit 1 --after 20s',
    '--exit 0 --after 5s',
    '--out-of-memory --after 2s',
    '--start-error broken',
    '--unhealthy',
    '--healthy-after 5s',
    '--unhealthy-after 30s',
    '--pull 20s --start 5s',
    '--missing',
    '--denied --on {machine}',
    '--stop ignores',
    '--stop 4s',
    '--error-percent 20',
    '--listens-after 5s',
  ],

  // Objects that services use, and settings of nodes and the swarm.
  net: [[2, 'back'], 'front'],
  subnet: ['10.20.0.0/29', '10.0.1.0/24'],
  secret: ['key'],
  config: ['conf'],
  disk: ['disk'],
  thing: ['network', 'secret', 'config'],
  zone: ['a', 'b'],
  role: ['worker', 'manager'],
  availability: [[2, 'active'], 'pause', [2, 'drain']],
  setting: [
    [4, '--snapshot-interval {entries}'],
    [2, '--autolock=true'],
    '--snapshot-interval 0',
    '--autolock=false',
    '--task-history-limit {few}',
    '--dispatcher-heartbeat 2s',
  ],
  entries: ['5', '20', '60'],

  // Requests.
  connection: ['', '--keep-alive'],

  // Faults and their repairs.
  fault: [
    [5, 'crash {machine}'],
    [2, 'crash {some}'],
    [3, 'pause {machine}'],
    [2, 'isolate {machine}'],
    [2, 'partition {some} {others}'],
    'cut {some} {others}',
    'link {some} {others} {quality}',
    'clock {machine} --percent {speed}',
    'clock {machine} --offset {jump}',
    'close-port {machine} {firewall}',
    'slow-disk {machine} --latency {sync}',
    'tear-write {machine} --timeout 10s',
    'registry down',
    'wipe {machine}',
    'node remove {worker}',
    'node add worker9',
  ],
  quality: ['--latency 700ms --jitter 300ms', '--loss 30', '--duplicate 30 --reorder 30', '--mtu 1400'],
  sync: ['0s', '100ms', '3s'],
  speed: ['50', '90', '110', '200'],
  jump: ['30s', '-30s', '2h'],
  firewall: ['2377/tcp', '7946', '4789/udp'],
  repair: [
    [4, 'restart {machine}'],
    [2, 'resume {machine}'],
    [2, 'heal'],
    'heal {some} {machine}',
    [2, 'repair'],
    'open-port {machine} {firewall}',
    'registry up',
  ],
};
