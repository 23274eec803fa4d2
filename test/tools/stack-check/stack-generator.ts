// Generates stack files with varied roles, modes, placements, volumes, update settings and YAML styles.

import fc from 'fast-check';
import { stringify } from 'yaml';

export interface GeneratedStack {
  readonly text: string;
  /** The services that must never get a second container on their data. */
  readonly writers: readonly string[];
}

const images: readonly { readonly image: string; readonly port: number; readonly data?: string }[] = [
  { image: 'nginx:1.27', port: 80 },
  { image: 'tomcat:10', port: 8080 },
  { image: 'example/api:2-alpine', port: 8080 },
  { image: 'example/worker:1', port: 25 },
  { image: 'traefik:v3', port: 80 },
  { image: 'postgres:16', port: 5432, data: '/var/lib/postgresql/data' },
  { image: 'mysql:8.4', port: 3306, data: '/var/lib/mysql' },
  { image: 'redis:7', port: 6379, data: '/data' },
  { image: 'bitnami/etcd:3.5', port: 2379, data: '/bitnami/etcd' },
];

const maybe = <T>(...values: T[]) => fc.constantFrom<T | undefined>(undefined, ...values);

const service = fc.record({
  kind: fc.constantFrom(...images),
  replicas: maybe<number | 'global'>(1, 1, 2, 3, 'global'),
  publish: maybe('ingress', 'ingress', 'host'),
  mount: maybe('volume', 'volume', 'nfs', 'directory', 'settings'),
  constraint: maybe(undefined, 'node.role == worker', 'node.hostname == worker1', 'node.labels.disk == ssd'),
  update: fc.record({
    parallelism: maybe(0, 2),
    order: maybe('start-first', 'stop-first'),
    failure_action: maybe('continue', 'rollback'),
    delay: maybe('2s', '30s'),
    monitor: maybe('1s', '40s'),
  }),
  healthcheck: maybe(
    undefined,
    { test: ['CMD', '/ready'], interval: '5s' },
    { test: '/ready', interval: '1s', retries: 2 },
  ),
  /** How the `deploy` section is written. */
  sharing: fc.constantFrom('own', 'own', 'alias', 'merge', 'anchor', 'merged service'),
  isFlow: fc.boolean(),
});

const file = fc.record({
  services: fc.array(service, { minLength: 1, maxLength: 3 }),
  version: maybe('3.4', '3.8'),
  indent: fc.constantFrom(2, 4),
  indentSeq: fc.boolean(),
  newline: fc.constantFrom('\n', '\r\n'),
  endsInNewline: fc.boolean(),
});

type Value<A> = A extends fc.Arbitrary<infer T> ? T : never;

export const stackFiles: fc.Arbitrary<GeneratedStack> = file.map(render);

function render({ services, version, indent, indentSeq, newline, endsInNewline }: Value<typeof file>) {
  const step = ' '.repeat(indent);
  const indented = (lines: readonly string[]) => lines.map((line) => line && step + line);
  const anchors: string[] = [];
  const volumes: string[] = [];
  const bodies = services.flatMap((each, i) => {
    const { kind, replicas, publish, mount, constraint, update, healthcheck, sharing, isFlow } = each;
    const name = `s${i}`;
    const yaml = (value: unknown) => stringify(value, { indent, indentSeq }).trimEnd().split('\n');
    const entry = (head: string, value: unknown) =>
      isFlow ? [`${head} ${JSON.stringify(value)} # flow`] : [head, ...indented(yaml(value))];
    const deploy = {
      ...(replicas === 'global' ? { mode: replicas } : { replicas }),
      placement: constraint && { constraints: [constraint] },
      update_config: update,
    };
    const target = kind.data ?? '/files';
    if (mount === 'volume') volumes.push(`${name}:`);
    if (mount === 'nfs')
      volumes.push(`${name}: {driver_opts: {type: nfs, o: addr=nas.test, device: ":/${name}"}}`);
    const mounts = {
      volume: `${name}:${target}`,
      nfs: `${name}:${target}`,
      directory: `/srv/${name}:${target}`,
      settings: `./${name}.conf:/etc/app.conf:ro`,
    };
    const own = [
      `image: '${kind.image}'   # pinned`,
      ...(publish ? entry('ports:', [{ target: kind.port, published: 8000 + i, mode: publish }]) : []),
      ...Object.entries(mounts).flatMap(([key, value]) => (key === mount ? entry('volumes:', [value]) : [])),
      ...(healthcheck ? entry('healthcheck:', healthcheck) : []),
      '',
      `environment: {CHANNEL: 987654321987654321, ZONE: "\${ZONE:-a}"}`,
      'secrets: [{source: token, mode: 0440}]',
    ];
    if (sharing === 'alias' || sharing === 'merge') anchors.push(...entry(`x-${name}: &${name}`, deploy));
    if (sharing === 'merged service') anchors.push(...entry(`x-${name}: &${name}`, { deploy }));
    const section = {
      own: entry('deploy:', deploy),
      alias: [`deploy: *${name}`],
      merge: ['deploy:', `${step}<<: *${name}`],
      anchor: entry(`deploy: &${name}`, deploy),
      'merged service': [`<<: *${name}`],
    }[sharing];
    // A second user of the anchor, which a fix for the first must not change.
    const twin =
      sharing === 'own'
        ? []
        : [
            `${name}-twin:`,
            ...indented(['image: nginx', ...(sharing === 'anchor' ? [`deploy: *${name}`] : section)]),
          ];
    return [`# about ${name}`, `${name}:`, ...indented([...own, ...section]), ...twin, ''];
  });
  const lines = [
    ...(version === undefined ? [] : [`version: "${version}"`]),
    ...anchors,
    'secrets: {token: {external: true}}',
    'services:',
    ...indented(bodies),
    ...(volumes.length === 0 ? [] : ['volumes:', ...indented(volumes)]),
  ];
  return {
    text: lines.join(newline) + (endsInNewline ? newline : ''),
    writers: services.flatMap(({ kind, mount }, i) =>
      kind.data !== undefined || (mount !== undefined && mount !== 'settings') ? [`s${i}`] : [],
    ),
  };
}
