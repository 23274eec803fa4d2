// `tsx compare.ts [SEED]`: lets the `traefik` on the path read a served swarm with generated labels, and compares the routers
// and backends that its API lists with those of the model. Some labels have one planted mistake.
// No request passes through Traefik, and no label gives it a
// health check, so it connects to nothing but the served swarm.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { setTimeout } from 'node:timers/promises';
import fc from 'fast-check';
import { stringify as toml } from 'smol-toml';
import { stringify as yaml } from 'yaml';
import { quoted } from '../../../src/lab/base/shell-words.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { startSwarm } from '../../../src/server.ts';
import { products } from '../../../src/simulation/model/proxy/products.ts';
import { buildRoutes, type ProxyRoute } from '../../../src/simulation/model/proxy/table.ts';
import { wantedDefinitions } from '../../../src/simulation/model/proxy/wanted.ts';
import { readTraefik } from '../../../src/tools/project/proxy-files/traefik.ts';
import { plantedServices } from './planted.ts';

/** One choice from each list. `NAME` stands for the name of the service. */
const router = '-l traefik.http.routers';
const port = 'loadbalancer.server.port';
const choices = [
  ['--network a', '--network a', '--network b', '--network a --network b', ''],
  ['', '', '--replicas 2', '--replicas 0', '--mode global', '--constraint node.hostname==none'],
  ['', '', '-p 80', '--endpoint-mode dnsrr'],
  ['', '-l traefik.enable=true', '-l traefik.enable=True', '-l traefik.enable=false'],
  ['', '-l zone=public', '-l zone=public'],
  ['', '', '-l traefik.docker.network=a', '-l traefik.swarm.network=b', '-l traefik.docker.network=none'],
  ['', '', '', '-l traefik.docker.lbswarm=true', '-l traefik.swarm.lbswarm=true'],
  [
    '',
    `${router}.NAME.rule=Host("NAME.test")`,
    `${router}.NAME.Rule=Host("NAME.test")&&PathPrefix("/x") ${router}.NAME.service=NAME`,
    `${router}.NAME.rule=Path("/NAME") ${router}.NAME.service=shared`,
    `${router}.NAME.rule=Host("NAME.test") ${router}.NAME.entrypoints=unknown`,
    `${router}.NAME.rule=Host("NAME.test") ${router}.same.rule=Host("NAME.same")`,
    `${router}.NAME.rule=Host("NAME.test","NAME.other")`,
    `${router}.NAME.rule=Host("NAME.test")&&PathPrefix("/x","/y") ${router}.NAME.ruleSyntax=v2`,
    `${router}.NAME.rule=Host("NAME.test") ${router}.NAME.entrypoint=web`,
    `${router}.NAME.rule=Host("NAME.test") ${router}.NAME.observability.metrics=false`,
    '--container-label traefik.http.routers.NAME.rule=Host("NAME.test")',
  ],
  [
    '',
    `-l traefik.http.services.NAME.${port}=80`,
    `-l traefik.http.services.NAME.${port}=3000`,
    '-l traefik.http.services.NAME.loadBalancer.server.Port=8080',
    `-l traefik.http.services.shared.${port}=81`,
    `-l traefik.http.services.NAME.${port}=80 -l traefik.http.services.NAME-2.${port}=82`,
  ],
];
const seed = Number(process.argv[2] ?? 1);
const services = [
  ...plantedServices(seed, 150),
  ...fc.sample(fc.tuple(...choices.map((each) => fc.constantFrom(...each))), { seed, numRuns: 100 }),
];

const version = /\d+\.\d+\.\d+/.exec(execFileSync('traefik', ['version'], { encoding: 'utf8' }))?.[0] ?? '';
const [product, provider] = version.startsWith('2.')
  ? [products['traefik-2'], 'docker']
  : [products['traefik-3'], 'swarm'];

interface RawData {
  readonly routers?: Readonly<Record<string, { readonly service: string; readonly status: string }>>;
  readonly services?: Readonly<
    Record<string, { readonly loadBalancer?: { readonly servers?: { url: string }[] } }>
  >;
}

async function freeAddress(): Promise<string> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  server.close();
  return `127.0.0.1:${typeof address === 'object' && address?.port}`;
}

/** The backends of each router that works, once Traefik has polled. */
async function listedBy(
  argv: readonly string[],
  api: string,
): Promise<ReadonlyMap<string, readonly string[]>> {
  const child = spawn('traefik', argv, { stdio: 'ignore' });
  const ownName = (name: string): string => name.replace(`@${provider}`, '');
  try {
    for (let i = 0; i < 240 && child.exitCode === null; i++) {
      await setTimeout(500);
      const response = await fetch(`http://${api}/api/rawdata`).catch(() => undefined);
      const data: RawData = response?.ok ? JSON.parse(await response.text()) : {};
      const routers = Object.entries(data.routers ?? {}).filter(
        ([name, { status }]) => name !== ownName(name) && status === 'enabled',
      );
      const serversOf = (name: string) =>
        data.services?.[`${ownName(name)}@${provider}`]?.loadBalancer?.servers ?? [];
      if (routers.length > 0)
        return new Map(
          routers.map(([name, { service }]) => [
            ownName(name).toLowerCase(),
            serversOf(service).map(({ url }) => url),
          ]),
        );
    }
    throw new Error('Traefik lists no router');
  } finally {
    child.kill('SIGKILL');
  }
}

/** Each backend of the model is listed, on one of the networks that the model may choose for it. */
function agrees(listed: readonly string[] | undefined, draws: readonly (ProxyRoute | undefined)[]): boolean {
  const urls = draws.map((route) => route?.backends?.map(({ to, port }) => `http://${to}:${port}`));
  return (
    listed?.length === urls[0]?.length &&
    (urls[0] ?? []).every((_, i) => urls.some((each) => listed?.includes(each?.[i] ?? '')))
  );
}

const swarm = await startSwarm({ managers: 1, workers: 1, speed: 10 });
await swarm.run(
  'docker network create -d overlay --subnet 10.8.0.0/20 a; docker network create -d overlay --subnet 10.9.0.0/20 b',
);
for (const [i, flags] of services.entries()) {
  const words = flags.join(' ').replaceAll('NAME', `s${i}`).split(' ').filter(Boolean);
  await swarm.run(`docker service create -d --name x_s${i} ${words.map(quoted).join(' ')} nginx`);
}
await swarm.run('sleep 30');
const copy = new Session({ seed: '1', cluster: { managers: 1 }, fresh: true });
copy.load(swarm.save());
const state = copy.swarm.state();
const tables = state
  ? { service: state.list('service'), task: state.list('task'), network: state.list('network') }
  : {};

const folder = mkdtempSync(`${tmpdir()}/traefik-`);
const definitions = {
  http: { middlewares: { Zip: { compress: {} }, both: { chain: { middlewares: ['Zip'] } } } },
};

/** The arguments of Traefik, and its files. */
async function setUp(format: string, options: object, api: string): Promise<[string[], Map<string, string>]> {
  const own = { endpoint: swarm.host(), ...(provider === 'docker' && { swarmMode: true }), ...options };
  const [main, dynamic] = [`${folder}/main.${format}`, `${folder}/dynamic.${format}`];
  const settings = {
    global: { checkNewVersion: false, sendAnonymousUsage: false },
    api: { insecure: true },
    entryPoints: { traefik: { address: api }, web: { address: await freeAddress() } },
    providers: { [provider]: own, ...(format !== 'flags' && { file: { filename: dynamic } }) },
  };
  if (format === 'flags') return [flagsOf(settings, '--'), new Map()];
  const textOf = (content: object): string => (format === 'toml' ? toml(content) : yaml(content));
  const files = new Map([
    [main, textOf(settings)],
    [dynamic, textOf(definitions)],
  ]);
  for (const [path, text] of files) writeFileSync(path, text);
  // With a file, Traefik ignores its other flags.
  return [[`--configFile=${main}`, '--entrypoints.unknown.address=127.0.0.1:0'], files];
}

function flagsOf(settings: object, prefix: string): string[] {
  return Object.entries(settings).flatMap(([key, value]) =>
    typeof value === 'object' ? flagsOf(value, `${prefix}${key}.`) : `${prefix}${key}=${value}`,
  );
}

let [passed, failed, unknown, mixed] = [0, 0, 0, 0];
for (const [format, options] of Object.entries({
  flags: {},
  yml: { exposedByDefault: false, network: 'b' },
  toml: { constraints: 'Label(`zone`,`public`)' },
})) {
  const api = await freeAddress();
  const [argv, files] = await setUp(format, options, api);
  const listed = await listedBy(argv, api);
  const settings = product.settings({ argv, env: [], ...readTraefik(files, { argv, env: [] }) });
  const poller = { product, settings, nodeId: '', networkIds: [] };
  const specs = tables.service?.map(({ spec }) => spec) ?? [];
  const defined = specs[0] && wantedDefinitions(product, settings, specs, specs[0]);
  const routers = specs.flatMap(
    ({ name, labels }) => product.exposure(settings, name, labels)?.routers ?? [],
  );
  const draws = [0, 1, 2].map((draw) =>
    buildRoutes({ ...poller, random: () => draw }, tables).filter(({ ports }) => ports?.length),
  );
  for (const name of new Set([...listed.keys(), ...routers.map((each) => each.name)])) {
    const ours = draws.map((routes) => routes.find((route) => route.name === name));
    const resolved = routers.filter((each) => each.name === name).map((each) => defined?.resolve(each));
    if (agrees(listed.get(name), ours)) passed += 1;
    else if (ours[0] && resolved.some((each) => each?.unread)) unknown += 1;
    // Traefik sends some of its requests to another site. The model reports that, and fails them all.
    else if (!ours[0] && resolved.some((each) => each?.mistake?.kind === 'shared service')) mixed += 1;
    else {
      failed += 1;
      process.stdout.write(
        `${name} with ${format} [${services[Number(/\d+/.exec(name)?.[0])]?.join(' ') ?? ''}]: real ${listed.get(name)}, ours ${JSON.stringify(ours[0]?.backends)}\n`,
      );
    }
  }
}
await swarm.close();
rmSync(folder, { recursive: true });
process.stdout.write(
  `Routers of Traefik ${version}, for ${services.length} services, without ${unknown} that are reported as unknown and ${mixed} that mix two sites:\n${passed} passed, ${failed} failed\n`,
);
process.exitCode = Number(failed > 0);
