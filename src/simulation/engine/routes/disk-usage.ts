// `GET /system/df`: the machine's objects and which are in use. Only containers have a size.

import { isOlder } from '../../model/engine-versions.ts';
import type * as api from '../api.ts';
import { listLocalContainers } from '../containers/local-containers.ts';
import { sizesOf, toContainerSummary } from '../containers/summary.ts';
import { boolParameter, unescapePart } from '../encoding/query.ts';
import { invalid } from '../failure.ts';
import { countContainers, listLocalImages, toImageSummary } from '../images.ts';
import { containersUsingVolume, plainVolumes } from '../local-volumes.ts';
import type { Engine } from '../node.ts';
import { json, type Reply, type Route, type RouteCall } from '../route.ts';

export const diskUsageRoutes: readonly Route[] = [{ method: 'GET', path: '/system/df', handle: diskUsage }];

const types = ['container', 'image', 'volume', 'build-cache'];

function diskUsage(engine: Engine, { request, query, version }: RouteCall): Reply {
  const given = [...request.target.matchAll(/[?&]type=([^&]*)/g)].map(([, type = '']) => unescapePart(type));
  const requested = given.length === 0 || isOlder(version, '1.42') ? types : given;
  const unknown = requested.find((type) => !types.includes(type));
  if (unknown !== undefined) throw invalid(`unknown object type: ${unknown}`);
  const only = <T>(type: string, list: () => readonly T[]): readonly T[] | null =>
    requested.includes(type) ? list() : null;
  const usage = {
    LayersSize: 0,
    Images: only('image', () =>
      listLocalImages(engine).map((image) => {
        const summary = toImageSummary(engine, image);
        const size = isOlder(version, '1.44') ? { VirtualSize: summary.Size } : {};
        return { ...summary, ...size, Containers: countContainers(engine, summary), SharedSize: 0 };
      }),
    ),
    Containers: only('container', () =>
      listLocalContainers(engine).map((local) => ({
        ...toContainerSummary(engine, local, version),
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
  } satisfies api.DiskUsage;
  if (isOlder(version, '1.52')) return json(usage);
  const { Images, Containers, Volumes, BuildCache } = usage;
  // Contrary to the API's changelog, 29.7.2 still sends the old fields, unless the request is verbose.
  return json({
    ...(!boolParameter(query, 'verbose') &&
      Object.fromEntries(Object.entries(usage).filter(([, value]) => value))),
    ImageUsage: totals(Images, (image) => image.Containers > 0),
    ContainerUsage: totals(
      Containers,
      ({ State }) => State !== 'created' && State !== 'exited',
      ({ SizeRw = 0 }) => SizeRw,
    ),
    VolumeUsage: totals(Volumes, ({ UsageData }) => UsageData.RefCount > 0),
    BuildCacheUsage: totals(BuildCache, () => false),
  });
}

/** The usage of one type of object, without its zeros (moby: daemon/disk_usage.go). */
function totals<T>(
  items: readonly T[] | null,
  isActive: (item: T) => boolean,
  sizeOf: (item: T) => number = () => 0,
): object | undefined {
  if (items === null) return undefined;
  const size = (some: readonly T[]): number => some.reduce((sum, item) => sum + sizeOf(item), 0);
  return {
    ActiveCount: items.filter(isActive).length || undefined,
    Items: items.length > 0 ? items : undefined,
    Reclaimable: size(items.filter((item) => !isActive(item))) || undefined,
    TotalCount: items.length || undefined,
    TotalSize: size(items) || undefined,
  };
}
