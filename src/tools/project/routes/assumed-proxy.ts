// Writes the stack of a proxy that is deployed elsewhere, for a project whose labels name a site. The proxy has
// whatever the labels refer to, such as entry points and middlewares, so that nothing fails for lack of them.

import { tcpPortsOf } from '../../../lab/observe/addresses.ts';
import { isExternal } from '../../../simulation/docker/compose/convert/namespace.ts';
import { stringAt } from '../../../simulation/docker/compose/read.ts';
import { rowOf } from '../../../simulation/model/images/image-profile.ts';
import { listIn } from '../../../simulation/model/proxy/options.ts';
import { soundsSecure } from '../../../simulation/model/proxy/traefik-corrections.ts';
import { openStack } from '../load/stack-file.ts';
import type { OpenProject } from '../project.ts';
import { isLongRunning, labelLines, type StackService } from '../services/services.ts';
import { looksLikeProxy } from './proxies.ts';

interface ProxyPlan {
  readonly image: string;
  readonly command?: readonly string[];
  readonly labels?: readonly string[];
  /** What its settings files define, as `KEY=VALUE`. */
  readonly settings?: readonly string[];
}

/** Each pattern matches a label or variable that names a site. */
const plans: readonly (readonly [RegExp, (labels: string, network: string) => ProxyPlan])[] = [
  [/^traefik\.http\.routers\.[^=]*\.rule=/im, traefik],
  [/^traefik\.[^=]*frontend\.rule=/im, traefik1],
  [/^caddy(?:_\d+)?=[^\s(]/m, () => ({ image: 'lucaslorentz/caddy-docker-proxy' })],
  [/^VIRTUAL_HOST=./m, () => ({ image: 'nginxproxy/nginx-proxy' })],
  [/^com\.df\.service(?:Domain|Path)/m, () => ({ image: 'dockerflow/docker-flow-proxy' })],
];

const key = 'assumed-proxy';

/** Adds the stack of an assumed proxy, unless the project has a proxy, no label names a site, or its swarm is real. */
export function withAssumedProxy<P extends OpenProject>(project: P, all: readonly StackService[]): P {
  const hasProxy = all.some((each) => rowOf(each.profile).routes !== undefined || looksLikeProxy(each, all));
  if (project.isReal || hasProxy) return project;
  const enabled = all.filter(
    (each) =>
      isLongRunning(each) && !each.usesHostNetwork && !/^traefik\.enable=false$/m.test(labelLines(each.spec)),
  );
  const [site, planOf] =
    plans.find(([pattern]) => enabled.some(({ spec }) => pattern.test(labelLines(spec)))) ?? [];
  const routed = enabled.filter(({ spec }) => site?.test(labelLines(spec)));
  const networks = [...new Set(routed.flatMap((service) => proxyNetworks(service, project)))];
  const taken = all.flatMap(({ spec }) => tcpPortsOf(spec)).map(({ publishedPort }) => publishedPort);
  const ports = [80, 443].filter((port) => !taken.includes(port));
  if (planOf === undefined || networks[0] === undefined || ports.length === 0) return project;

  const wanted = enabled.map(({ spec }) => labelLines(spec)).join('\n');
  const { image, command = [], labels = [], settings = [] } = planOf(wanted, networks[0]);
  const exists = (name: string): boolean => all.some((each) => each.networks.includes(name));
  const service = {
    image,
    command,
    ports: ports.map((port) => `${port}:${port}`),
    networks,
    volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro'],
    deploy: { mode: 'global', labels, placement: { constraints: ['node.role == manager'] } },
  };
  const content = {
    services: { [key]: service },
    networks: Object.fromEntries(
      networks.map((name) => [name, exists(name) ? { external: true } : { name }]),
    ),
  };
  const stack = openStack({
    stack: 'swarmlab',
    isAssumed: true,
    text: JSON.stringify(content).replaceAll('$', '$$$$'),
    env: new Map(),
    ...(settings.length > 0 && { proxyFiles: [[key, { settings }]] }),
  });
  const images = new Map([...project.settings.images, [image, { respondsAfter: '1s' }]]);
  return { ...project, stacks: [...project.stacks, stack], settings: { ...project.settings, images } };
}

/** The networks that a service's labels name, or else its external networks, or else all of its networks. */
function proxyNetworks({ networks, spec }: StackService, { stacks }: OpenProject): readonly string[] {
  const named = valuesOf(
    labelLines(spec),
    /^(?:traefik\.(?:docker|swarm)\.network|caddy_ingress_network)=(.*)/gim,
  );
  const external = stacks.flatMap(({ config }) =>
    [...config.networks].flatMap(([key, network]) =>
      isExternal(network) ? stringAt(network, 'name') || key : [],
    ),
  );
  // The label counts even if the service has been left off that network.
  const labelled = named.filter((name) => networks.includes(name) || external.includes(name));
  return (
    [labelled, networks.filter((name) => external.includes(name))].find(({ length }) => length > 0) ??
    networks
  );
}

/** The distinct items in the comma-separated lists that the pattern's group matches. */
function valuesOf(labels: string, pattern: RegExp): readonly string[] {
  return [...new Set([...labels.matchAll(pattern)].flatMap(([, value]) => listIn(value)))];
}

function entryPointsOf(labels: string): readonly (readonly [name: string, port: number])[] {
  const named = valuesOf(labels, /^traefik\.(?!tcp|udp)[^=]*\.entrypoints=(.*)/gim);
  const usual = /^traefik\.[^=]*\.tls\b/im.test(labels) ? ['http', 'https'] : ['http'];
  return (named.length > 0 ? named : usual).map((name) => [name, soundsSecure(name) ? 443 : 80]);
}

function traefik(labels: string, network: string): ProxyPlan {
  const isVersion2 =
    /^traefik\..*(?:@docker|\.rule=.*`\s*,\s*`)/m.test(labels) && !/@swarm|^traefik\.swarm\./m.test(labels);
  const provider = isVersion2 ? '--providers.docker' : '--providers.swarm';
  const used = valuesOf(labels, /^traefik\.http\.[^=]*\.middlewares=(.*)/gim);
  const defined = valuesOf(labels.toLowerCase(), /^traefik\.http\.middlewares\.([^.]*)/gm);
  const inLabels = used
    .map((name) => name.replace(/@(?:docker|swarm)$/, ''))
    .filter((name) => !name.includes('@') && !defined.includes(name.toLowerCase()));
  const inFiles = (names: readonly string[]) =>
    names.flatMap((name) => /^(.*)@file$/.exec(name.toLowerCase())?.[1] ?? []);
  return {
    image: isVersion2 ? 'traefik:v2.11' : 'traefik:v3.6',
    command: [
      isVersion2 ? `${provider}.swarmmode` : provider,
      `${provider}.network=${network}`,
      '--providers.file.directory=/rules',
      ...entryPointsOf(labels).flatMap(([name, port]) => [
        `--entrypoints.${name}.address=:${port}`,
        ...(port === 443 ? [`--entrypoints.${name}.http.tls`] : []),
      ]),
    ],
    labels: [
      `traefik.http.services.${key}.loadbalancer.server.port=80`,
      ...new Set(inLabels.map((name) => `traefik.http.middlewares.${name}.compress=true`)),
    ],
    settings: [
      ...inFiles(used).map((name) => `http.middlewares.${name}.compress=true`),
      ...inFiles(valuesOf(labels, /\.tls\.options=(.*)/gi)).map((name) => `tls.options.${name}`),
      ...inFiles(valuesOf(labels, /\.serverstransport=(.*)/gi)).map(
        (name) => `http.serverstransports.${name}`,
      ),
    ],
  };
}

function traefik1(labels: string, network: string): ProxyPlan {
  const entryPoints = entryPointsOf(labels).map(
    ([name, port]) => `--entrypoints=Name:${name} Address::${port}${port === 443 ? ' TLS' : ''}`,
  );
  return {
    image: 'traefik:1.7',
    command: ['--docker', '--docker.swarmmode', `--docker.network=${network}`, ...entryPoints],
  };
}
