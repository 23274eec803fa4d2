// The command lines that flags.test.ts adds each flag to, and the values that it gives the flags.

type Table = Readonly<Record<string, string>>;

const certificate = '-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n';

export const files: Table = {
  'vars.env': 'B=2\n',
  'ca.pem': certificate,
  './Dockerfile': 'FROM alpine\n',
  other: 'FROM redis\n',
  'stack.yml': 'services:\n  web:\n    image: nginx\n    labels: [home=$HOME]\n',
  'more.yml': 'services:\n  db:\n    image: redis\n',
};

/** A service that has something for each flag that removes. */
const full =
  `--cap-add NET_ADMIN --config motd --constraint node.role==manager --container-label a=b --dns 192.0.2.1
  --dns-option a --dns-search a.example --env a=b --generic-resource a=1 --group a --host a:192.0.2.1 --label a=b
  --mount type=tmpfs,target=/a --network shared --placement-pref spread=node.id --publish 80:80 --secret key
  --sysctl a=b --ulimit nofile=1`.replace(/\s+/g, ' ');

/** In addition to the objects of samples.ts. */
export const setup: readonly string[] = [
  `service create -d --name full ${full} nginx`,
  'service update -d --replicas 2 talker',
  'stack deploy -d -c stack.yml -c more.yml shop',
  'swarm update --autolock',
  'tag alpine ada/own',
  'node update --label-add a=b manager1',
];

/** The arguments of each command that has flags. */
export const commandLines: Table = {
  '': 'ps',
  run: 'alpine true',
  exec: 'running true',
  build: '.',
  pull: 'alpine',
  push: 'ada/own',
  login: '-u ada -p word',
  inspect: 'running',
  'container create': 'alpine',
  'container cp': 'vars.env running:/tmp',
  'container stats': '--no-stream',
  'container update': '--cpu-shares 2 idle',
  ...same('running', 'container', 'inspect commit kill logs restart'),
  ...same('idle', 'container', 'rm start'),
  'context create': 'new',
  ...same('other', 'context', 'inspect rm update'),
  ...same('redis', 'image', 'inspect rm'),
  'image load': '--input image.tar',
  'image save': 'alpine',
  'network connect': 'side running',
  'network disconnect': 'bridge running',
  'network create': 'new',
  ...same('side', 'network', 'inspect rm'),
  'system events': '--since 1 --until 2',
  'volume create': '--driver csi --group disks new',
  ...same('disk', 'volume', 'inspect rm update'),
  'config create': 'new -',
  'config inspect': 'motd',
  'secret create': 'new -',
  'secret inspect': 'key',
  ...same('manager1', 'node', 'inspect rm update'),
  'service create': '--detach nginx',
  'service update': '--detach full',
  'service scale': 'talker=3',
  ...same('talker', 'service', 'inspect logs ps rollback'),
  'stack config': '-c stack.yml',
  'stack deploy': '-c stack.yml shop',
  ...same('shop', 'stack', 'ps rm services'),
  'swarm ca': '--rotate',
  'swarm join': 'manager1',
  'swarm join-token': 'worker',
  ...Object.assign(
    {},
    ...['container', 'image', 'network', 'system', 'volume'].map((group) => same('--force', group, 'prune')),
  ),
  ...Object.assign(
    {},
    ...['context', 'network', 'volume', 'config', 'node', 'secret', 'service', 'stack'].map((group) =>
      same('', group, 'ls'),
    ),
  ),
  ...same('', '', 'ps images version info'),
  ...same('', 'swarm', 'init leave unlock-key update'),
  'system df': '',
  'node ps': '',
};

function same(args: string, group: string, names: string): Table {
  return Object.fromEntries(names.split(' ').map((name) => [`${group} ${name}`.trim(), args]));
}

/** For flags that need other arguments. `@` stands for the flag, and `@VALUE` for the flag with that value. */
export const flagLines: Table = {
  '--host': '@tcp://other:2375 ps',
  '--version': '@',
  '--debug': '@ info',
  '--tlscacert': '@ca.pem --tls ps',
  'container cp --quiet': '@false vars.env running:/tmp',
  'volume create --name': '@',
  ...Object.fromEntries(
    ['run', 'container create'].flatMap((command) => [
      [`${command} --net-alias`, '@ --network side alpine true'],
      [`${command} --network-alias`, '@ --network side alpine true'],
      [`${command} --pull`, '@always alpine true'],
      [`${command} --quiet`, '@ busybox true'],
    ]),
  ),
  ...Object.fromEntries(
    ['container', 'image', 'network', 'system', 'volume'].map((group) => [`${group} prune --force`, '@']),
  ),
  ...Object.fromEntries(
    ['create', 'update'].flatMap((verb) => [
      [`service ${verb} --detach`, `@ ${verb === 'create' ? 'nginx' : 'talker'}`],
      [`service ${verb} --quiet`, `@ ${verb === 'create' ? 'nginx' : 'talker'}`],
      [`service ${verb} --log-opt`, `@ -d --log-driver local ${verb === 'create' ? 'nginx' : 'talker'}`],
    ]),
  ),
  'build --push': '@ -t registry.example.com/own .',
  'build --file': '@other .',
  'login --password': '-u ada -p word @',
  'login --username': '-u ada -p word @',
  'login --password-stdin': '-u ada @',
  'container start --detach-keys': '@ --attach idle',
  'container stats --no-stream': '--no-stream @false',
  'container update --cpu-shares': '@ idle',
  'context rm --force': '@ gone',
  'network create --aux-address': '@a=10.7.0.5 --subnet 10.7.0.0/24 new',
  'network create --gateway': '@10.7.0.5 --subnet 10.7.0.0/24 new',
  'network create --ip-range': '@10.7.0.0/25 --subnet 10.7.0.0/24 new',
  'network rm --force': '@ gone',
  'system events --since': '@1 --until 2',
  'system events --until': '@2',
  'system events --format': '@ --since 1 --until 0s',
  'volume create --driver': '@ new',
  'volume create --group': '@ new',
  'secret create --driver': '@ new',
  'service create --max-concurrent': '@ -d --mode replicated-job nginx',
  'service update --no-resolve-image': '@ -d --image redis full',
  'stack deploy --quiet': '@ --detach=false -c more.yml small',
  'swarm ca --rotate': '@',
  'swarm ca --ca-cert': '@ --rotate --ca-key ca.pem',
  'swarm ca --external-ca': '@ --rotate --ca-cert ca.pem --ca-key ca.pem',
  'image load --input': '@image.tar',
  'inspect --type': '@image alpine',
};

/** By the type that help shows. */
export const valuesByType: Table = {
  ...same('2', '', 'int uint uint16 uint32 decimal'),
  duration: '7s',
  bytes: '64m',
  float: '0.5',
  filter: 'label=a',
  ulimit: 'nproc=2',
  map: 'net.a=1',
  stringToString: 'a=b',
  mount: 'type=tmpfs,target=/b',
  port: '81:81',
  pref: 'spread=node.role',
  network: 'side',
  'pem-file': 'ca.pem',
  'external-ca': 'protocol=cfssl,url=https://ca.example',
  'credential-spec': 'file://a',
};

export const valuesByName: Table = {
  ...same('vars.env', '', 'env-file label-file'),
  ...same('192.0.2.2', '', 'dns dns-add ip'),
  ...same('b:192.0.2.2', '', 'add-host host host-add'),
  ...same('b=2', '', 'env env-add label-add driver-opt generic-resource generic-resource-add sysctl-add'),
  ...same(
    'a',
    '',
    'container-label-rm dns-option-rm env-rm generic-resource-rm group-rm host-rm label-rm sysctl-rm',
  ),
  expose: '81',
  ...same('10m', '', 'since until'),
  format: '{{.}}',
  'mac-address': '02:00:00:00:00:01',
  'detach-keys': 'ctrl-x',
  availability: 'drain',
  'compose-file': 'more.yml',
  ...same('other', '', 'context from'),
  docker: 'host=tcp://new:2375',
  'log-level': 'error',
  attach: 'stderr',
  publish: '81:81',
  mode: 'global',
  'resolve-image': 'never',
  'default-addr-pool': '10.20.0.0/16',
  'build-arg': 'a=b',
  'config-rm': 'motd',
  'constraint-rm': 'node.role==manager',
  'dns-rm': '192.0.2.1',
  'dns-search-rm': 'a.example',
  'mount-rm': '/a',
  'placement-pref-rm': 'spread=node.id',
  'publish-rm': '80',
  'secret-rm': 'key',
  'ulimit-rm': 'nofile',
};

/** Docker's own errors for flags that need another kind of daemon, or certificates that the client does not have. */
export const rejections: readonly string[] = [
  'daemon running on windows',
  'experimental features',
  'ca.pem: no such file',
];

export const exemptions: readonly string[] = [
  // It acts only on Ctrl-C.
  'run --sig-proxy',
  // The real client ignores these too.
  'container update --kernel-memory',
  'service update --health-start-interval',
  'service update --max-concurrent',
];
