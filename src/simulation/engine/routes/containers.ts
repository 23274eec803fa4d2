// The container routes. List, inspect and logs are handled here.

import { isOlder } from '../../model/engine-versions.ts';
import { container as containerType } from '../api/container.ts';
import { typeAsOf } from '../api/versions.ts';
import type * as api from '../api.ts';
import { detailsOf } from '../containers/details.ts';
import { filterContainers } from '../containers/filters.ts';
import { findContainer, type LocalContainer, listLocalContainers } from '../containers/local-containers.ts';
import { sizesOf, toContainerSummary } from '../containers/summary.ts';
import { parseFilters } from '../encoding/filters.ts';
import { boolParameter } from '../encoding/query.ts';
import { RequestFailure } from '../failure.ts';
import { predefinedNetworks } from '../networks/local-networks.ts';
import type { Engine } from '../node.ts';
import { json, type Reply, type Route, type RouteCall, typedJson } from '../route.ts';
import { archiveRoutes } from './archive.ts';
import { containerActionRoutes } from './container-actions.ts';
import { containerCreateRoutes } from './container-create.ts';
import { stats } from './container-stats.ts';
import { top } from './container-top.ts';
import { containerUpdateRoutes } from './container-update.ts';
import { pendingExecs } from './exec.ts';
import { checkStreams, containerLogs } from './logs.ts';

export const containerRoutes: readonly Route[] = [
  { method: 'GET', path: '/containers/json', handle: listContainers },
  { method: 'GET', path: '/containers/{}/json', handle: inspect },
  { method: 'GET', path: '/containers/{}/logs', handle: logs },
  { method: 'GET', path: '/containers/{}/top', handle: top },
  { method: 'GET', path: '/containers/{}/stats', handle: stats },
  ...archiveRoutes,
  ...containerCreateRoutes,
  ...containerUpdateRoutes,
  ...containerActionRoutes,
];

/**
 * From this API version, a container's short ID is in `DNSNames`; before, it was in `Aliases` (moby:
 * api/server/router/container/inspect.go).
 */
const namesVersion = '1.45';

function inspect(engine: Engine, { query, params: [key = ''], version }: RouteCall): Reply {
  const local = findContainer(engine, key);
  const details = detailsOf(engine, local);
  const { NetworkSettings: settings } = details;
  const execs = pendingExecs(local.container);
  return typedJson(typeAsOf(containerType, version), {
    ...details,
    ExecIDs: execs.length === 0 ? null : execs,
    ...(boolParameter(query, 'size') && sizesOf(local.container)),
    NetworkSettings:
      settings === null || !isOlder(version, namesVersion)
        ? settings
        : { ...settings, Networks: withAliases(settings.Networks ?? {}, local) },
  });
}

function withAliases(
  networks: Readonly<Record<string, api.ContainerEndpoint>>,
  { container: { id, hostname } }: LocalContainer,
): Readonly<Record<string, api.ContainerEndpoint>> {
  return Object.fromEntries(
    Object.entries(networks).map(([name, endpoint]) => [
      name,
      predefinedNetworks.includes(name)
        ? endpoint
        : { ...endpoint, Aliases: [...new Set([...(endpoint.Aliases ?? []), id.slice(0, 12), hostname])] },
    ]),
  );
}

/** Returns a container's logs so far and, with `follow`, until it exits. */
function logs(engine: Engine, call: RouteCall): Reply {
  const [key = ''] = call.params;
  checkStreams(call.query, 400);
  return containerLogs(engine, findContainer(engine, key), call);
}

function listContainers(engine: Engine, { query, version }: RouteCall): Reply {
  const limit = query.get('limit') ?? '';
  if (!/^([+-]?[0-9]+)?$/.test(limit)) {
    throw new RequestFailure(500, `strconv.Atoi: parsing ${JSON.stringify(limit)}: invalid syntax`);
  }
  const listed = listLocalContainers(engine).map((local) => ({
    ...local,
    summary: toContainerSummary(engine, local, version),
  }));
  const found = filterContainers(
    engine,
    listed,
    parseFilters(query),
    boolParameter(query, 'all'),
    Number(limit),
  );
  const withSizes = boolParameter(query, 'size');
  return json(
    found.map(
      ({ summary, container }): api.ContainerSummary => ({
        ...summary,
        ...(withSizes && sizesOf(container)),
      }),
    ),
  );
}
