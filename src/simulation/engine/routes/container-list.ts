// `GET /containers/json`: the containers of this machine.

import type * as api from '../api.ts';
import { filterContainers } from '../containers/filters.ts';
import { listLocalContainers } from '../containers/local-containers.ts';
import { sizesOf, toContainerSummary } from '../containers/summary.ts';
import { parseFilters } from '../encoding/filters.ts';
import { boolParameter } from '../encoding/query.ts';
import { RequestFailure } from '../failure.ts';
import type { Engine } from '../node.ts';
import { json, type Reply, type RouteCall } from '../route.ts';

export function listContainers(engine: Engine, { query, version }: RouteCall): Reply {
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
