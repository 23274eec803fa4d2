// Filters the network map down to the machines, networks and containers that a lesson step is about.
// A "stop" is a place that a request can pass: a machine, or a container or load balancer on one network.

import type {
  ContainerStop,
  NetworkMap,
  OverlayService,
  OverlayViewModel,
  TraceStep,
} from '../../../../../lab/observe/view-model/network/network-view.ts';
import type { DiagramSubject, SubjectKind } from '../../../../../lab/observe/view-model/subject.ts';
import { isTaskOf } from '../../../../../tools/lessons/subject-state.ts';
import { placeKey, stopsOf } from './route.ts';

export interface Focus {
  readonly showsRequests: boolean;
  readonly showsPacket: boolean;
  /** The named networks. Like `owners` and `machines`, they are drawn even if no request passes them. */
  readonly networks: readonly string[];
  /** The services (`web`) and slots (`web.1`) whose containers are drawn. */
  readonly owners: readonly string[];
  readonly machines: readonly string[];
}

export function focusOf(subjects: readonly DiagramSubject[]): Focus {
  const namesOf = (wanted: SubjectKind) =>
    subjects.filter(({ kind }) => kind === wanted).map(({ name }) => name);
  const showsPacket = namesOf('packet').length > 0;
  return {
    showsRequests: showsPacket || namesOf('request').length > 0,
    showsPacket,
    networks: namesOf('network'),
    owners: [...namesOf('service'), ...namesOf('task')],
    machines: namesOf('node'),
  };
}

/** @param steps the trace steps of all requests that are drawn */
export function focusedMap(map: NetworkMap, steps: readonly TraceStep[], focus: Focus): NetworkMap {
  const passed = steps.flatMap(stopsOf);
  const passedKeys = new Set(passed.map(placeKey));
  const usedNetworks = new Set([
    ...focus.networks,
    ...passed.flatMap((stop) => (stop.kind === 'host' ? [] : (stop.network?.name ?? []))),
  ]);
  const isOnUsedNetwork = ({ network }: ContainerStop) =>
    network !== undefined && usedNetworks.has(network.name);
  // Draw a named container only on `usedNetworks`, or on all its networks if it is on none of them.
  const isAtBestPlace = (stop: ContainerStop) =>
    isOnUsedNetwork(stop) || !map.containers.some((other) => other.id === stop.id && isOnUsedNetwork(other));
  const isNamed = (stop: ContainerStop) => focus.owners.some((owner) => isTaskOf(owner, stop));
  const chosen = map.containers.filter(
    (stop) =>
      passedKeys.has(placeKey(stop)) ||
      focus.networks.includes(stop.network?.name ?? '') ||
      (isNamed(stop) && isAtBestPlace(stop)),
  );
  // A chosen container that is attached to two of the drawn networks is drawn on both.
  const containers = map.containers.filter(
    ({ id, network }) =>
      chosen.some((stop) => stop.id === id) && chosen.some((stop) => stop.network?.id === network?.id),
  );
  const hosts = new Set([...focus.machines, ...[...passed, ...containers].map(({ host }) => host)]);
  const showsAllMachines = steps.length === 0 || focus.networks.length > 0;
  return {
    machines: map.machines.filter(({ host }) => showsAllMachines || hosts.has(host)),
    overlays: map.overlays
      .filter(
        ({ id, name }) => usedNetworks.has(name) || containers.some(({ network }) => network?.id === id),
      )
      .map((overlay) => ({
        ...overlay,
        services: overlay.services.filter((service) => steps.some((step) => isAbout(step, overlay, service))),
      })),
    containers,
    balancers: map.balancers.filter((stop) => passedKeys.has(placeKey(stop))),
  };
}

/** Whether a step uses the virtual IP of a service, or its port in the routing mesh. */
export function isAbout(step: TraceStep, { isIngress }: OverlayViewModel, service: OverlayService): boolean {
  if (step.kind === 'mesh') return isIngress && step.service === service.name;
  return (step.kind === 'dns' || step.kind === 'virtual-ip') && step.address === service.virtualIp;
}
