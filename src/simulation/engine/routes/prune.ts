// The prune routes for containers, networks, volumes and images. Only containers report reclaimed space.

import { isUp } from '../../agent/container.ts';
import { imageIdOf } from '../../agent/local-images.ts';
import { isOlder } from '../../model/engine-versions.ts';
import { attempt } from '../../model/failure.ts';
import { imageConfig } from '../../model/images/image-config.ts';
import { anonymousLabel } from '../../model/volume-options.ts';
import type * as api from '../api.ts';
import { isGone, isRunning, labelsOf, listLocalContainers } from '../containers/local-containers.ts';
import { sizesOf } from '../containers/summary.ts';
import {
  booleanFilter,
  checkFilterKeys,
  type Filters,
  isPrunedByLabels,
  parseFilters,
  untilFilter,
  valuesFor,
} from '../encoding/filters.ts';
import { parseBool } from '../encoding/query.ts';
import { parseInstant } from '../encoding/time.ts';
import { invalid, RequestFailure } from '../failure.ts';
import { attemptFiber, type Fiber } from '../fiber.ts';
import { ImageRemoval } from '../image-removal.ts';
import { builtAt, listLocalImages, referencesOf } from '../images.ts';
import { containersUsingVolume, plainVolumes } from '../local-volumes.ts';
import {
  containersUsingNetwork,
  gateway,
  localNetworks,
  removeLocalNetwork,
} from '../networks/local-networks.ts';
import { type Engine, instantOf, mutate, sendCommand, volatileStateOf, waitFor } from '../node.ts';
import { json, type Reply, type Route, type RouteCall } from '../route.ts';
import { toMap } from '../wire/common.ts';
import { swarmNetworks, swarmTables } from './networks.ts';

export const pruneRoutes: readonly Route[] = [
  { method: 'POST', path: '/containers/prune', handle: pruneContainers },
  { method: 'POST', path: '/images/prune', handle: pruneImages },
  { method: 'POST', path: '/networks/prune', handle: pruneNetworks },
  { method: 'POST', path: '/volumes/prune', handle: pruneVolumes },
  { method: 'POST', path: '/build/prune', handle: pruneBuilds },
];

const commonFilters = ['label', 'label!', 'until'];

function nowOf(engine: Engine): number {
  return instantOf(engine, engine.swarm.world.now);
}

function orNull<T>(list: readonly T[]): readonly T[] | null {
  return list.length === 0 ? null : list;
}

function emitPruneEvent(engine: Engine, what: 'container' | 'image' | 'network' | 'volume'): void {
  sendCommand(engine, { kind: 'node.pruned', what });
}

/** Removes containers that have exited or have not been started yet. */
function* pruneContainers(engine: Engine, { query }: RouteCall): Fiber<Reply> {
  const filters = parseFilters(query);
  checkFilterKeys(filters, commonFilters);
  const until = untilFilter(filters, nowOf(engine));
  const idle = listLocalContainers(engine)
    .filter((local) => isPrunedByLabels(filters, labelsOf(local)))
    .map(({ container }) => container)
    .filter(
      (container) =>
        !isUp(container) && !isRunning(container) && instantOf(engine, container.createdAt) <= until,
    );
  for (const { key } of idle) sendCommand(engine, { kind: 'node.remove-container', taskId: key });
  // One may have been started meanwhile.
  yield* waitFor(engine, () => idle.every((container) => isGone(engine, container) || isUp(container)));
  emitPruneEvent(engine, 'container');
  const deleted = idle.filter((container) => isGone(engine, container));
  const report: api.ContainersPruneReport = {
    ContainersDeleted: orNull(deleted.map(({ id }) => id)),
    SpaceReclaimed: deleted.reduce((sum, container) => sum + sizesOf(container).SizeRw, 0),
  };
  return json(report);
}

/** Removes untagged images or, with `dangling=false`, all unused images. */
function* pruneImages(engine: Engine, { query }: RouteCall): Fiber<Reply> {
  const filters = parseFilters(query);
  checkFilterKeys(filters, ['dangling', ...commonFilters]);
  const danglingOnly = booleanFilter(filters, 'dangling', true);
  const until = untilFilter(filters, nowOf(engine), 500);
  const removal = new ImageRemoval(engine);
  const deleted = listLocalImages(engine).flatMap((image) => {
    const { all, tags } = referencesOf(image);
    if (
      builtAt(engine, image) > until ||
      !isPrunedByLabels(filters, toMap(imageConfig(image).labels)) ||
      (danglingOnly && tags.length > 0)
    )
      return [];
    const keys = all.length > 0 ? all : [imageIdOf(image.digest)];
    // Images in use are skipped.
    return keys.flatMap((key) => attempt(RequestFailure, () => removal.remove(key, false)) ?? []);
  });
  yield* removal.apply();
  emitPruneEvent(engine, 'image');
  const report: api.ImagesPruneReport = { ImagesDeleted: orNull(deleted), SpaceReclaimed: 0 };
  return json(report);
}

/** Removes unused swarm networks if this node is a manager, then unused local networks. */
function* pruneNetworks(engine: Engine, { query }: RouteCall): Fiber<Reply> {
  const filters = parseFilters(query);
  checkFilterKeys(filters, commonFilters);
  const until = untilFilter(filters, nowOf(engine));
  const matches = ({ Created, Labels }: api.Network): boolean =>
    (parseInstant(Created) ?? 0) <= until && isPrunedByLabels(filters, Labels ?? {});
  const deleted: string[] = [];
  const swarmScoped = swarmNetworks(engine, yield* swarmTables(engine));
  for (const network of swarmScoped.filter((each) => !each.Ingress && matches(each))) {
    const removal = mutate(engine, { method: 'network.remove', networkId: network.Id });
    // Networks that a service uses are skipped.
    if ((yield* attemptFiber(RequestFailure, removal)) !== undefined) deleted.push(network.Name);
  }
  const { localNetworks: userNetworks, identity } = volatileStateOf(engine);
  const unused = localNetworks(engine).filter(
    (network) =>
      userNetworks.has(network.Name) &&
      !network.ConfigOnly &&
      (network.Name !== gateway.name || identity === undefined) &&
      matches(network) &&
      containersUsingNetwork(engine, network.Id).length === 0,
  );
  for (const network of unused) {
    yield* removeLocalNetwork(engine, network);
    deleted.push(network.Name);
  }
  emitPruneEvent(engine, 'network');
  const report: api.NetworksPruneReport = { NetworksDeleted: orNull(deleted) };
  return json(report);
}

/** Removes unused anonymous volumes or, with `all`, all unused volumes. */
function* pruneVolumes(engine: Engine, { query, version }: RouteCall): Fiber<Reply> {
  const filters = new Map(parseFilters(query));
  if (isOlder(version, '1.42')) filters.set('all', [...new Set([...valuesFor(filters, 'all'), 'true'])]);
  const all = allFilterOf(filters);
  checkFilterKeys(filters, ['all', 'label', 'label!']);
  const deleted = plainVolumes(engine).filter(
    ({ Name, Labels }) =>
      containersUsingVolume(engine, Name).length === 0 &&
      (all || Object.hasOwn(Labels ?? {}, anonymousLabel)) &&
      isPrunedByLabels(filters, Labels ?? {}),
  );
  for (const { Name: name } of deleted) sendCommand(engine, { kind: 'node.drop-volume', name });
  yield* waitFor(engine, () => deleted.every(({ Name }) => !volatileStateOf(engine).volumes.has(Name)));
  emitPruneEvent(engine, 'volume');
  const report: api.VolumesPruneReport = {
    VolumesDeleted: deleted.map(({ Name }) => Name),
    SpaceReclaimed: 0,
  };
  return json(report);
}

function allFilterOf(filters: Filters): boolean {
  const [value, ...others] = valuesFor(filters, 'all');
  if (value === undefined) return false;
  if (others.length > 0) {
    const values = [value, ...others].join(' ');
    throw invalid(`invalid filter 'all=[${values}]': only one value is expected`);
  }
  const all = parseBool(value);
  if (all !== undefined) return all;
  const reason = `strconv.ParseBool: parsing ${JSON.stringify(value)}: invalid syntax`;
  throw invalid(`invalid filter 'all': ${reason}`);
}

/** Builds are not simulated, so the build cache is empty. */
function pruneBuilds(): Reply {
  const report: api.BuildCachePruneReport = { CachesDeleted: null, SpaceReclaimed: 0 };
  return json(report);
}
