// The requests that the network view offers to send.

import type { NetworkMap } from '../../../../../lab/observe/view-model/network/network-view.ts';
import type { Action } from '../../panels/actions.ts';
import { machines } from '../../state/world.ts';
import { texts } from '../../texts/texts.ts';
import { services } from '../swarms.ts';

/** Of each kind. */
const maxOffers = 3;

/** One request each: to a published port, and from a task to a service by its name. */
export function testRequests({ containers, overlays }: NetworkMap): readonly Action[] {
  const t = texts.value.network;
  const once = 'lab load --for 50ms';
  const fromOutside = services.value.flatMap(({ id, ports: [port] }) => {
    const able = machines.value.filter(({ truth }) => truth === 'on');
    const hasTask = (name: string) =>
      containers.some(({ host, serviceId }) => host === name && serviceId === id);
    const isOpen = able.filter(({ ports = [] }) => ports.some((each) => each.port === port));
    // The mesh shows best on a machine that has no task of the service.
    const machine = isOpen.find(({ name }) => !hasTask(name)) ?? isOpen[0];
    if (machine === undefined) return [];
    const target = `${machine.name}:${port}`;
    return [{ what: t.fromOutside(target), line: `${once} ${target}` }];
  });
  const named = overlays.flatMap((overlay) =>
    overlay.isIngress ? [] : overlay.services.map(({ name }) => name),
  );
  const fromInside = services.value.flatMap(({ id, name, mode }) => {
    const task = containers.find(({ serviceId }) => serviceId === id);
    if (task === undefined) return [];
    // A machine may have the name of a service, but not that of a task.
    const from = mode === 'replicated' ? task.name : name;
    return [...new Set(named)]
      .filter((other) => other !== name)
      .map((other) => ({ what: t.fromTask(from, other), line: `${once} --from ${from} ${other}` }));
  });
  return [...fromOutside.slice(0, maxOffers), ...fromInside.slice(0, maxOffers)];
}
