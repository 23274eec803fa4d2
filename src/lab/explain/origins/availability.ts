// Determines whether a machine is actually available to the swarm right now. The managers notice an outage
// only later.

import { hasFailedToListen, listenAddress } from '../../../simulation/cluster/membership/listen.ts';
import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { Node, Task } from '../../../simulation/model/objects.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { machineOutage } from '../../observe/cause/outages.ts';
import { isServing, type RunningContainer, runningContainersOn, runsOn } from '../../observe/running.ts';
import { argumentsOf, type Message, msg } from '../catalogue/message.ts';
import type { Draft } from '../draft.ts';
import { duration, list } from '../phrases.ts';
import type { Event, RunRecord } from '../record.ts';
import { type Disruption, disruptionSince, lastDisruption } from './disruptions.ts';

/** Why a machine is unavailable. */
export interface Unavailability {
  readonly state: 'off' | 'frozen' | 'locked' | 'failing' | 'cut off';
  /** A clause to follow the host name, such as `has lost power`. */
  readonly text: Message;
  /** Like `text`, with the duration: `has been frozen for 2.0 s`. */
  readonly textWithDuration: Message;
  readonly cause: Disruption | undefined;
}

const stops = ['crash', 'stop', 'node.stop-daemon'] as const;

const faultKinds: {
  readonly [State in Exclude<
    Unavailability['state'],
    'locked' | 'failing'
  >]: readonly Event['body']['kind'][];
} = {
  off: stops,
  frozen: ['pause'],
  'cut off': ['cut', 'partition', 'close', 'firewall'],
};

/** Returns undefined if the machine is running and can reach the leader. */
export function currentOutage(record: RunRecord, host: string): Unavailability | undefined {
  const { world } = record;
  const found = machineOutage(record.swarm, host);
  const hasNoDaemon = found === 'stopped';
  const state = hasNoDaemon ? 'off' : found;
  if (state === undefined) return undefined;
  if (state === 'locked') {
    const text = msg('isLocked');
    return {
      state,
      text,
      textWithDuration: text,
      cause: disruptionSince(record, host, record.last.seq, 0, stops),
    };
  }
  if (state === 'failing') {
    const memory = record.swarm.memoryOf(host);
    if (memory !== undefined && hasFailedToListen(memory)) {
      const text = msg('managerCannotListen', listenAddress(memory.identity));
      return { state, text, textWithDuration: text, cause: undefined };
    }
    const text = msg('managerFails');
    const cause = lastDisruption(record, host, record.last.seq, faultKinds['cut off']);
    return { state, text, textWithDuration: text, cause };
  }
  const cause = lastDisruption(record, host, record.last.seq, faultKinds[state]);
  const time = duration(world.now - (cause?.event.at ?? world.now));
  const [text, withDuration] =
    state !== 'off'
      ? [
          msg(state === 'frozen' ? 'isFrozen' : 'reachesNoLeader'),
          msg(state === 'frozen' ? 'frozenFor' : 'cutOffFor', time),
        ]
      : hasNoDaemon
        ? [msg('hasNoEngine'), msg('noEngineFor', time)]
        : cause?.event.body.kind === 'stop' && world.willRestart(host)
          ? [msg('isRebooting'), msg('isRebooting')]
          : cause?.event.body.kind === 'stop'
            ? [msg('isShutDown'), msg('shutDownAgo', time)]
            : [msg('hasLostPower'), msg('lostPowerAgo', time)];
  return { state, text, textWithDuration: cause === undefined ? text : withDuration, cause };
}

/** The virtual time at which a machine that is off starts by itself. Undefined if it does not. */
export function bootEnd({ world }: RunRecord, host: string): number | undefined {
  const start = world.journal.find(
    ({ at, input }) =>
      at > world.now && input.kind === 'fault' && input.fault.kind === 'restart' && input.fault.host === host,
  );
  return world.isUp(host) ? undefined : (world.hostOf(host).restartAt ?? start?.at);
}

/** If the summary line or its details name machines that are restarting, adds when they will be back. */
export function withReturns(record: RunRecord, draft: Draft): Draft {
  const { world } = record;
  const named = new Set([draft.line, ...(draft.details ?? [])].flatMap(argumentsOf));
  const returning = world
    .hostNames()
    .filter((host) => named.has(host) && bootEnd(record, host) !== undefined);
  if (returning.length === 0) return draft;
  const last = Math.max(...returning.map((host) => bootEnd(record, host) ?? 0));
  const sentence = msg('comingBack', list(returning, 3), returning.length, duration(last - world.now));
  return { ...draft, details: [sentence, ...(draft.details ?? [])] };
}

/** Whether a node is down for good, because its machine has joined again as a new node. */
export function isOldEntry(state: Reader, { description, meta, status }: Node): boolean {
  const isNewer = (other: Node) =>
    other.description?.hostname === description?.hostname && other.meta.createdAt > meta.createdAt;
  return status.state === 'down' && description !== undefined && state.list('node').some(isNewer);
}

/** Whether the task's container is actually running, whatever the managers believe. */
export function isContainerRunning(record: RunRecord, { id, nodeId }: Task): boolean {
  const host = record.nodeName(nodeId);
  return record.world.hostNames().includes(host) && runsOn(record.world, host, id);
}

/** How many containers of a service the load balancers use at this moment. */
export function servingCount(record: RunRecord, serviceId: string): number {
  return runningContainers(record.world).filter(
    (each) => each.task.serviceId === serviceId && isServing(each),
  ).length;
}

/** The containers of tasks that run at this moment, whatever the managers believe. */
export function runningContainers(world: SwarmWorld): readonly RunningContainer[] {
  return world.hostNames().flatMap((host) => runningContainersOn(world, host));
}
