// Lays out the network map as a grid, with a column for each machine and a row for each overlay network. If there is no
// room for everything, the places that the shown request passes come first.

import type {
  BalancerStop,
  ContainerStop,
  HostStop,
  MachineAddress,
  NetworkMap,
  OverlayViewModel,
  PathStop,
  TraceStep,
} from '../../../../../lab/observe/view-model/network/network-view.ts';
import { placeKey, stopsOf } from './route.ts';

export interface Room {
  readonly machines: number;
  readonly overlays: number;
  /** The most containers in one cell, that is, on one machine and one network. */
  readonly containers: number;
}

export interface MapLayout {
  /** The clients and load balancers of the request. */
  readonly outside: readonly HostStop[];
  readonly machines: readonly MachineAddress[];
  readonly rows: readonly Row[];
  /** Whether there was no room for some machines, networks or containers. */
  readonly isPartial: boolean;
  /** The keys of the places that the request has passed, and that no longer exist. */
  readonly gone: ReadonlySet<string>;
}

export interface Row {
  /** Absent for the containers that are on no overlay network. */
  readonly overlay?: OverlayViewModel;
  /** One for each machine. */
  readonly cells: readonly Cell[];
}

export interface Cell {
  readonly host: string;
  readonly balancer: BalancerStop | undefined;
  readonly containers: readonly ContainerStop[];
  /** The number of containers that are left out for lack of room. */
  readonly more: number;
  /** Whether a closed port keeps the packets of other machines from the cell's containers. */
  readonly isCutOff: boolean;
}

export function layOut(map: NetworkMap, steps: readonly TraceStep[], current: number, room: Room): MapLayout {
  const passed = [...new Map(steps.flatMap(stopsOf).map((stop) => [placeKey(stop), stop])).values()];
  const present = new Set([...map.containers, ...map.balancers].map(placeKey));
  const running = new Set(map.containers.map(({ id }) => id));
  const missing = passed.filter((stop) => stop.kind !== 'host' && !present.has(placeKey(stop)));
  const containers = [...map.containers, ...missing.filter((stop) => stop.kind === 'container')];
  const balancers = [...map.balancers, ...missing.filter((stop) => stop.kind === 'balancer')];

  const step = steps[current];
  const isAt = (stops: readonly PathStop[], host: string) => stops.some((stop) => stop.host === host);
  const machines = best(map.machines, room.machines, ({ host }) =>
    rank(step !== undefined && isAt(stopsOf(step), host), isAt(passed, host), isAt(containers, host)),
  );

  const named = steps.flatMap((each) =>
    each.kind === 'failure' && each.failure.why === 'no shared network'
      ? [...each.failure.own, ...each.failure.theirs]
      : [],
  );
  const isOn = (stops: readonly PathStop[], overlay: OverlayViewModel | undefined) =>
    stops.some((stop) => stop.kind !== 'host' && stop.network?.id === overlay?.id);
  const removed = missing.flatMap((stop) => (stop.kind === 'host' ? [] : (stop.network ?? [])));
  const overlays: (OverlayViewModel | undefined)[] = [...map.overlays];
  for (const each of removed)
    if (!overlays.some((overlay) => overlay?.id === each.id))
      overlays.push({
        ...each,
        isIngress: false,
        index: map.overlays.length + overlays.length,
        hosts: [],
        services: [],
      });
  if (isOn(containers, undefined)) overlays.push(undefined);
  const isNeeded = (overlay: OverlayViewModel | undefined) =>
    isOn(passed, overlay) || named.includes(overlay?.name ?? '');
  const shown = best(overlays, Math.max(room.overlays, overlays.filter(isNeeded).length), (overlay) =>
    rank(isNeeded(overlay), isOn(containers, overlay)),
  );

  const keys = new Set(passed.map(placeKey));
  const cellOf = ({ host, closedPort }: MachineAddress, overlay: OverlayViewModel | undefined): Cell => {
    const isHere = (stop: ContainerStop | BalancerStop) =>
      stop.host === host && stop.network?.id === overlay?.id;
    const all = containers.filter(isHere);
    const isPassed = (stop: ContainerStop) => keys.has(placeKey(stop));
    const own = best(all, Math.max(room.containers, all.filter(isPassed).length), (stop) =>
      rank(isPassed(stop)),
    );
    const isCutOff = overlay !== undefined && closedPort !== undefined;
    return {
      host,
      balancer: balancers.find(isHere),
      containers: own,
      more: all.length - own.length,
      isCutOff,
    };
  };
  const rows = shown.map((overlay) => ({
    ...(overlay && { overlay }),
    cells: machines.map((machine) => cellOf(machine, overlay)),
  }));
  return {
    outside: passed.filter((stop) => stop.kind === 'host').filter(({ isNode }) => !isNode),
    machines,
    rows,
    isPartial:
      machines.length < map.machines.length ||
      shown.length < overlays.length ||
      rows.some(({ cells }) => cells.some(({ more }) => more > 0)),
    gone: new Set(missing.filter((stop) => stop.kind !== 'container' || !running.has(stop.id)).map(placeKey)),
  };
}

/** The runs of neighbouring machines that have the network of a row. `first` is the index of a cell. */
export function bandsOf({
  overlay,
  cells,
}: Row): readonly { readonly first: number; readonly length: number }[] {
  const isSetUp = cells.map(({ host }) => overlay?.hosts.includes(host) === true);
  return isSetUp.flatMap((has, first) =>
    has && !isSetUp[first - 1] ? [{ first, length: [...isSetUp, false].indexOf(false, first) - first }] : [],
  );
}

/** The index of the first reason that is true, or the number of reasons if none is. */
function rank(...reasons: readonly boolean[]): number {
  return [...reasons, true].indexOf(true);
}

/** The `count` items with the lowest ranks, in their original order. */
function best<T>(all: readonly T[], count: number, rankOf: (each: T) => number): readonly T[] {
  const chosen = new Set(all.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, count));
  return all.filter((each) => chosen.has(each));
}
