// `GET /system/df`: the machine's objects and which are in use. Only containers have a size.

import type * as api from '../api.ts';
import { listLocalContainers } from '../containers/local-containers.ts';
import { sizesOf, toContainerSummary } from '../containers/summary.ts';
import { unescapePart } from '../encoding/query.ts';
import { RequestFailure } from '../failure.ts';
import { listLocalImages, toImageSummary } from '../images.ts';
import { containersUsingVolume, plainVolumes } from '../local-volumes.ts';
import { type Engine, volatileStateOf } from '../node.ts';
import { json, type Reply, type Route, type RouteCall } from '../route.ts';
import { isOlder } from '../version.ts';

export const diskUsageRoutes: readonly Route[] = [{ method: 'GET', path: '/system/df', handle: diskUsage }];

const types = ['container', 'image', 'volume', 'build-cache'];

function diskUsage(engine: Engine, { request, version }: RouteCall): Reply {
  const given = [...request.target.matchAll(/[?&]type=([^&]*)/g)].map(([, type = '']) => unescapePart(type));
  const requested = given.length === 0 || isOlder(version, '1.42') ? types : given;
  const unknown = requested.find((type) => !types.includes(type));
  if (unknown !== undefined) throw new RequestFailure(400, `unknown object type: ${unknown}`);
  const only = <T>(type: string, list: () => readonly T[]): readonly T[] | null =>
    requested.includes(type) ? list() : null;
  const containers = [...volatileStateOf(engine).daemon.containers.values()];
  const usage: api.DiskUsage = {
    LayersSize: 0,
    Images: only('image', () =>
      listLocalImages(engine).map((image) => {
        const summary = toImageSummary(engine, image);
        const users = containers.filter(({ imageId }) => imageId === summary.Id);
        const size = isOlder(version, '1.44') ? { VirtualSize: summary.Size } : {};
        return { ...summary, ...size, Containers: users.length, SharedSize: 0 };
      }),
    ),
    Containers: only('container', () =>
      listLocalContainers(engine).map((local) => ({
        ...toContainerSummary(engine, local),
        SizeRw: sizesOf(local.container).SizeRw || undefined,
      })),
    ),
    Volumes: only('volume', () =>
      plainVolumes(engine).map((volume) => ({
        ...volume,
        UsageData: { RefCount: containersUsingVolume(engine, volume.Name).length, Size: 0 },
      })),
    ),
    BuildCache: only('build-cache', () => []),
  };
  return json(usage);
}
