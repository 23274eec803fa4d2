// The remedies for findings about proxies: changes to the networks and the routing labels of a service.

import type { Change } from '../../../lab/fixes/change.ts';
import { isExternal } from '../../../simulation/docker/compose/convert/namespace.ts';
import { mappingAt, stringAt } from '../../../simulation/docker/compose/read.ts';
import { isMapping, isSequence, type Value } from '../../../simulation/docker/compose/value.ts';
import { splitPair } from '../../../simulation/model/labels.ts';
import { virtualIpLabel } from '../../../simulation/model/proxy/traefik-1.ts';
import type { OpenStack } from '../../project/load/stack-file.ts';
import { definitionsOf } from '../../project/load/written.ts';
import type { ProxyLink } from '../../project/routes/proxies.ts';
import { msg } from '../catalogue/message.ts';
import { inFile, type Option, offerFor, type RemedyContext } from './file-remedies.ts';
import { fileRemedy, type StackRemedy } from './fixed-result.ts';

export function networkRemedies(context: RemedyContext): readonly StackRemedy[] {
  const { name, routing: { link } = {} } = context.service;
  if (link === undefined) return [];
  if (link.sharedNetworks.length > 0)
    return link.sharedNetworks.map((network) => fileRemedy(networkLabel(context, link, network)));
  return link.proxyNetworks.map((network) =>
    fileRemedy(
      [...attach(context, network), ...networkLabel(context, link, network)],
      msg('reachableOn', network, name),
    ),
  );
}

function networkLabel(context: RemedyContext, link: ProxyLink, network: string): readonly Change[] {
  if (link.labels === undefined || link.labels.exposure.networks.includes(network)) return [];
  const isCaddy = link.labels.product === 'caddy-docker-proxy';
  return setLabel(
    context,
    isCaddy ? 'caddy_ingress_network' : `${traefikPrefix(context, link)}.network`,
    network,
  );
}

/** Chooses between `traefik.docker` and `traefik.swarm`, because Traefik refuses a service that has both prefixes. */
function traefikPrefix({ service: { spec } }: RemedyContext, { labels }: ProxyLink): string {
  const hasOld = [...spec.labels, ...spec.task.container.labels].some(([key]) =>
    /^traefik\.docker\./i.test(key),
  );
  return labels?.product === 'traefik-3' && !hasOld ? 'traefik.swarm' : 'traefik.docker';
}

export function virtualIpRemedies(context: RemedyContext): readonly Option[] {
  const { spec, routing: { link } = {} } = context.service;
  const fix = inFile(context, offerFor(context)('virtualIp'));
  if (link === undefined) return [fix];
  // Sticky sessions need the addresses of the tasks.
  if (spec.endpoint?.mode === 'dnsrr' || spec.labels.some(([key]) => /\.sticky|lb_policy/.test(key)))
    return [];
  const changes =
    link.labels?.product === 'caddy-docker-proxy'
      ? spec.labels.flatMap(([key, value]) => {
          const byName = value.replace(
            /\{\{\s*upstreams\s*(\d*)\s*\}\}/,
            (_, port: string) => `{{.Spec.Name}}:${port || 80}`,
          );
          return byName === value ? [] : setLabel(context, key, byName);
        })
      : setLabel(
          context,
          link.labels?.product === 'traefik-1' ? virtualIpLabel : `${traefikPrefix(context, link)}.lbswarm`,
          'true',
        );
  return [fix && { ...fix, changes }];
}

/** Repeats the labels of the containers under `deploy`, corrects them, and adds the port if the image has only one. */
export function labelRemedies(context: RemedyContext): readonly StackRemedy[] {
  const { service, stack } = context;
  if (service.routing?.link === undefined) return [];
  const { labels, isSeenLocally } = service.routing.link;
  const { isOnContainers = isSeenLocally, mistake, pools = [], corrections = [] } = labels?.exposure ?? {};
  const own = stack === undefined ? service.spec.task.container.labels : pairsIn(written(context, 'labels'));
  const [port, another] = service.profile.build?.ports ?? [];
  const portLabel = (pool: string): string =>
    labels?.product === 'traefik-1'
      ? 'traefik.port'
      : `traefik.http.services.${pool}.loadbalancer.server.port`;
  const lacking = mistake === 'no port' && port !== undefined && another === undefined ? pools : [];
  const changes = [
    ...own.flatMap(([key, value]) =>
      isOnContainers && /^(?:traefik|caddy)/i.test(key) && corrections.every((each) => each.key !== key)
        ? setLabel(context, key, value)
        : [],
    ),
    ...corrections.flatMap(({ key, value }) => setLabel(context, key, value)),
    ...lacking.flatMap(({ name }) => setLabel(context, portLabel(name), String(port))),
  ];
  return [fileRemedy(changes)];
}

/** Sets a label under `deploy`, in the form that the file uses: a list or a mapping. */
function setLabel(context: RemedyContext, key: string, value: string): readonly Change[] {
  const at = ['services', context.service.name, 'deploy', 'labels'];
  const labels = written(context, 'labels', 'deploy');
  if (isMapping(labels)) return [{ at: [...at, key], value }];
  const old = pairsIn(labels).filter(([each]) => each === key);
  return [
    ...old.map((pair): Change => ({ at, value: pair.join('='), removes: true })),
    { at, value: `${key}=${value}`, adds: true },
  ];
}

/** @param network its name in the swarm */
function attach(context: RemedyContext, network: string): readonly Change[] {
  const { service, stack } = context;
  const at = ['services', service.name, 'networks'];
  if (stack === undefined) return [{ at, value: network, adds: true }];
  const key = keyOfNetwork(stack, network);
  const declared = key === undefined ? [{ at: ['networks', network, 'external'], value: true }] : [];
  const own = written(context, 'networks');
  if (isMapping(own)) return [{ at: [...at, key ?? network], value: {} }, ...declared];
  const names = [...(own === undefined ? ['default'] : []), key ?? network];
  return [...names.map((value): Change => ({ at, value, adds: true })), ...declared];
}

function keyOfNetwork({ stack, config: { networks } }: OpenStack, name: string): string | undefined {
  return [...networks.keys(), 'default'].find((key) => {
    const network = networks.get(key) ?? new Map();
    return name === (stringAt(network, 'name') || (isExternal(network) ? key : `${stack}_${key}`));
  });
}

/** A value of the service, in the last file that has it. */
function written({ service, stack }: RemedyContext, key: string, parent?: string): Value | undefined {
  return definitionsOf(stack?.contents ?? [], service.key)
    .map((definition) => (parent === undefined ? definition : mappingAt(definition, parent))?.get(key))
    .find((value) => value !== undefined);
}

function pairsIn(labels: Value | undefined): readonly (readonly [string, string])[] {
  if (isMapping(labels)) return [...labels].map(([key, value]) => [key, String(value ?? '')]);
  return (isSequence(labels) ? labels : []).map((label) => splitPair(String(label)));
}
