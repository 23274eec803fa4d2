// How each simulated reverse proxy behaves. `products` lists the proxies that poll the swarm and build their
// routes from labels, such as Traefik. `servers` lists the proxies that take their routes from files, such as
// nginx. docs/reference/addresses.md names the sources of these values.

import { second } from '../duration.ts';
import type { Labels } from '../spec.ts';
import { caddyExposure, caddySettings } from './caddy.ts';
import { type TraefikVersion, traefikSettings } from './traefik.ts';
import { traefik1Corrections, traefik1Exposure, traefik1Settings } from './traefik-1.ts';
import { traefikCorrections } from './traefik-corrections.ts';
import { traefikExposure } from './traefik-labels.ts';
import { otherVersionExposure } from './traefik-versions.ts';
import type { Correction, Exposure, ProductName, ProxyInput, ProxySettings, ServerName } from './types.ts';

/** How a proxy forwards requests to its backends. */
export interface Forwarding {
  readonly balancing: 'in turn' | 'random';
  /** The connect timeout in microseconds, and the HTTP status that the proxy returns when it expires. */
  readonly dial: { readonly timeout: number; readonly status: number };
  /** How long the proxy avoids a failed address if the upstream has other addresses, in microseconds. */
  readonly failTimeout?: number;
  /** Each connection resolves the name, and tries the next address if one refuses (Go: net.Dialer). */
  readonly triesEachAddress?: true;
}

const caddyDial = { timeout: 3 * second, status: 502 };

/** Measured with nginx 1.31 and Caddy 2.11, and a backend that drops every SYN. */
export const servers: Readonly<Record<ServerName, Forwarding>> = {
  nginx: { balancing: 'in turn', dial: { timeout: 60 * second, status: 504 }, failTimeout: 10 * second },
  caddy: { balancing: 'in turn', dial: caddyDial, triesEachAddress: true },
};

/** A proxy that reads labels. */
export interface Product extends Forwarding {
  readonly settings: (input: ProxyInput) => ProxySettings;
  /** Parses a service's labels into the routes that they ask for; undefined if they ask for none. */
  readonly exposure: (settings: ProxySettings, service: string, labels: Labels) => Exposure | undefined;
  readonly corrections?: (settings: ProxySettings, labels: Labels) => readonly Correction[];
  /** Whether the proxy also reads the labels of the containers on its own machine. */
  readonly readsContainers: boolean;
  /** Whether the proxy also polls when a service, or a container on its machine, changes. */
  readonly watchesEvents: boolean;
  /** If true, a failed poll keeps the routes and is retried with a backoff. If false, it removes them. */
  readonly keepsRoutes: boolean;
  /** Which networks of a task the proxy uses if none is named: one at random, or all that it is on too. */
  readonly defaultNetwork: 'random' | 'shared';
  /** The status for a service without a running task. Absent: such a service has no route. */
  readonly noBackend?: number;
  /** The status if no route matches. Absent: the connection is closed, as in a failed TLS handshake. */
  readonly noRoute?: number;
  /** The first health check comes after a whole interval, and a change of the routes discards all results. */
  readonly checksLate?: true;
  /** How long its requests fail is an estimate, because no recording of the real proxy shows it. */
  readonly hasEstimatedTimes?: true;
}

function traefik(version: TraefikVersion): Product {
  return {
    settings: (input) => traefikSettings(version, input),
    exposure: (settings, service, labels) =>
      otherVersionExposure(version.major, settings, service, labels) ??
      traefikExposure(version, settings, service, labels),
    corrections: traefikCorrections,
    readsContainers: false,
    watchesEvents: false,
    keepsRoutes: true,
    defaultNetwork: 'random',
    balancing: 'in turn',
    noRoute: 404,
    dial: { timeout: 30 * second, status: 504 },
    ...(version.major === 3 && { checksLate: true }),
  };
}

export const products: Readonly<Record<ProductName, Product>> = {
  'traefik-1': {
    ...traefik({ major: 2, prefixes: ['docker'] }),
    settings: traefik1Settings,
    exposure: (settings, service, labels) =>
      otherVersionExposure(1, settings, service, labels) ?? traefik1Exposure(settings, service, labels),
    corrections: traefik1Corrections,
    hasEstimatedTimes: true,
  },
  'traefik-2': traefik({ major: 2, prefixes: ['docker'] }),
  'traefik-3.0': traefik({ major: 3, prefixes: ['docker'] }),
  'traefik-3': traefik({ major: 3, prefixes: ['swarm', 'docker'] }),
  'caddy-docker-proxy': {
    settings: caddySettings,
    exposure: caddyExposure,
    readsContainers: true,
    watchesEvents: true,
    keepsRoutes: false,
    defaultNetwork: 'shared',
    balancing: 'random',
    noBackend: 503,
    dial: caddyDial,
  },
};
