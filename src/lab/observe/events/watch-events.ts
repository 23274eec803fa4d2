// Turns the changes of a swarm into the events of the lab object.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { isInOtherSwarm } from '../../../simulation/cluster/swarm-under-test.ts';
import { faultText } from '../../../simulation/faults/records.ts';
import { second } from '../../../simulation/model/duration.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { Node } from '../../../simulation/model/objects.ts';
import type { Fault } from '../../../simulation/sim/fault.ts';
import type { StoreEvent } from '../../../simulation/store/event.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { reader } from '../../../simulation/store/store.ts';
import { managerStatus } from '../node-views.ts';
import { changesOf } from '../raft/log.ts';
import { nodeView, taskView } from '../views.ts';
import { ChangeFeed, feedNotes } from './change-feed.ts';
import type { LabEvent } from './lab-event.ts';

/**
 * @param onStep receives the events of each step of the world, once all effects of that step are visible, and
 * the machine that has handled it, unless it is a fault
 * @param isWanted while it returns false, no events are built
 */
export function watchEvents(
  swarm: Swarm,
  onStep: (events: readonly LabEvent[], host: string | undefined) => void,
  isWanted = (): boolean => true,
): void {
  const pending: LabEvent[] = [];
  const now = (): number => swarm.world.now / second;
  const isReported = (host: string): boolean => isWanted() && !isInOtherSwarm(swarm.world, host);
  const feed = new ChangeFeed(swarm.world, {
    onFault: (fault) =>
      isWanted() &&
      pending.push({
        kind: 'fault',
        seconds: now(),
        fault: fault.kind,
        machines: machinesOf(fault),
        ...(isEngineOnly(fault, swarm) && { engineOnly: true }),
        text: faultText(fault),
      }),
    onLeader: (name, term) =>
      isReported(name) && pending.push({ kind: 'leader', seconds: now(), name, term }),
    onCommit: ({ manager, host, entry, events }) => {
      if (!isReported(host)) return;
      const { index, term } = entry;
      pending.push({ kind: 'commit', seconds: now(), index, term, changes: changesOf(manager, entry) });
      pending.push(...events.flatMap((event) => eventOf(event, swarm, reader(manager.store)) ?? []));
    },
  });
  // Listeners come before the monitors of properties, so that an invariant sees what a listener has recorded.
  swarm.world.watch({
    isFirst: true,
    event: (event) => feed.event(event),
    noteKinds: feedNotes,
    note: (host, note) => feed.note(host, note),
    handled: (event, state) => {
      feed.handled(event, state);
      if (isWanted()) onStep(pending.splice(0), event.kind === 'fault' ? undefined : event.to);
    },
  });
}

const nodeChanges = { create: 'added', update: 'updated', remove: 'removed' } as const;

function eventOf(event: StoreEvent, swarm: Swarm, state: Reader): LabEvent | undefined {
  const seconds = swarm.world.now / second;
  if (event.kind === 'node') {
    if (event.action === 'update' && equalData(shownFields(event.before), shownFields(event.after)))
      return undefined;
    const record = event.action === 'remove' ? event.before : event.after;
    const node = nodeView(record, managerStatus(swarm, swarm.leader(), record));
    return { kind: 'node', seconds, change: nodeChanges[event.action], node };
  }
  // A network attachment is a task that runs nothing.
  if (event.kind === 'task' && event.action !== 'remove' && event.after.spec.attachment === undefined) {
    const { after } = event;
    if (event.action === 'update' && event.before.status.state === after.status.state) return undefined;
    return {
      kind: 'task',
      seconds,
      service: after.serviceAnnotations.name,
      task: taskView(after, state.get('node', after.nodeId)),
    };
  }
  if (event.kind !== 'service' || event.action !== 'update') return undefined;
  const { spec, updateStatus: status } = event.after;
  if (status === undefined || status.state === event.before.updateStatus?.state) return undefined;
  return { kind: 'update', seconds, service: spec.name, state: status.state, message: status.message };
}

function shownFields({ description, status, spec, role }: Node): unknown {
  return [description?.hostname, status.state, spec.availability, spec.labels, role];
}

function isEngineOnly(fault: Fault, { world }: Swarm): boolean {
  if (fault.kind === 'restart') return world.hostOf(fault.host).exited === true;
  return fault.kind === 'stop' && fault.exited === true;
}

export function machinesOf(fault: Fault): readonly string[] {
  if ('host' in fault) return [fault.host];
  if ('groups' in fault) return fault.groups.flat();
  return 'from' in fault ? [...new Set([fault.from, fault.to].flat())] : [];
}
