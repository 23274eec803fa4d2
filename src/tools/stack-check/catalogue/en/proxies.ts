// English messages for findings about proxies and addresses.

import { hopText } from '../../../../lab/observe/hops.ts';
import type { Hop } from '../../../../simulation/model/networking/traffic.ts';
import { seconds } from '../../report/format.ts';

export const proxies = {
  noRoute: (proxy: string, name: string) => `${proxy} has no route to ${name}`,
  labelsSeenLocally: () => 'the labels are on its containers, which the proxy sees only on its own machine',
  labelsOnContainers: () =>
    'the labels are on its containers, and in a swarm the proxy reads those under deploy',
  unknownLabel: (label: string) => `Traefik skips a service with a label that it does not know: ${label}`,
  notEnabled: (label: string) =>
    `exposedByDefault is off, so Traefik skips a service without the label ${label}`,
  proxyConstraint: (label: string) => `the constraints of Traefik skip a service without the label ${label}`,
  noEntryPoint: (key: string) => `${key} names no entry point that Traefik has`,
  listInRule: (key: string) => `Traefik 3 rejects ${key}, which has several hosts or paths in one matcher`,
  noPortLabel: (key: string) => `in a swarm, Traefik skips a service without the label ${key}`,
  labelsOfOtherVersion: (proxy: string, isVersion1: boolean) =>
    isVersion1
      ? `its labels are for Traefik 2 or 3, and ${proxy} is Traefik 1`
      : `its labels are for Traefik 1, and ${proxy} is a later version`,
  sharedPool: (name: string) =>
    `a service with another site also defines the backend ${name}. Traefik merges the two, so some requests reach the wrong service`,
  bothPrefixes: () => 'Traefik skips a service that has both traefik.docker.* and traefik.swarm.* labels',
  noProvider: () =>
    'Traefik reads the labels of services only with --providers.swarm, in version 2 with --providers.docker.swarmMode, and in version 1 with --docker.swarmMode. Version 3, which the tag latest is, does not start with those',
  noSocket: (proxy: string) =>
    `${proxy} cannot read labels: it mounts no Docker socket, and names no other endpoint`,
  oldApi: (proxy: string, api: string, engine: string) =>
    `${proxy} asks for API ${api}, which Docker Engine ${engine} refuses. Traefik negotiates the version since 2.11.31 and 3.6.1`,
  invalidTemplate: (label: string) =>
    `the template in ${label} calls a function that does not exist: write upstreams`,
  invalidRule: (router: string) =>
    `Traefik cannot parse the rule of the router ${router}: write it as in Host(\`a.example\`) && PathPrefix(\`/api\`)`,
  severalPools: (router: string) =>
    `its labels define several services, and the router ${router} names none of them`,
  noMiddleware: (name: string) =>
    `Traefik disables its router, because no labels that it reads define a valid middleware ${name}`,
  noPool: (name: string) =>
    `Traefik disables its router, because no labels that it reads define traefik.http.services.${name}`,
  providerIsOff: (name: string, provider: string) =>
    `its router refers to ${name}, and Traefik has no provider ${provider}. What labels define needs no suffix`,
  middlewareConflict: (name: string) =>
    `two services define the middleware ${name} differently, so Traefik drops it`,
  definedNowhereElse: (name: string) => `no stack outside this project defines ${name}`,
  downAfterUpdate: (address: string, name: string) => `${address} stays down after an update of ${name}`,
  resolvedOnce: (proxy: string, name: string) =>
    `${proxy} looks ${name} up only at its start, and keeps the addresses of the old tasks until it is reloaded`,
  noSharedNetwork: () => 'the two share no network',
  toldOtherNetwork: (networks: string) =>
    `it is told to use the network ${networks}, which the two do not share`,
  wrongNetwork: (proxy: string, name: string) => `${proxy} may pick the wrong network for ${name}`,
  randomNetwork: (name: string, networks: string, named: string, wrong: string) =>
    `${name} is on ${networks}, and ${named === '' ? 'no label that it reads names one' : `none of them is called ${named}`}. Each poll picks one at random, and requests over ${wrong} time out`,
  failsInUpdate: (address: string, time: number, name: string, stale: number) =>
    `${address} fails requests for ${seconds(time)} during an update of ${name}${seconds(stale) === seconds(time) ? '' : `, for ${seconds(stale)} of which they go to stopped tasks`}`,
  staleAddresses: (proxy: string, interval: number) =>
    `${proxy} sends requests to the addresses of tasks, which it polls every ${seconds(interval)}, so it still uses those of stopped tasks`,
  failsWithoutFault: (address: string) => `${address} fails without a fault`,
  silentPort: (entry: string, port: number) => `${entry} does not answer on port ${port}`,
  brokenHop: (hop: Hop) => hopText(hop),
  nothingListens: (name: string, port: number) =>
    `requests for ${name} go to port ${port}, on which nothing listens`,
};
