// A node that joins an overlay syncs with each peer on it, and waits up to 30 s for the reply. Its tasks on
// that overlay wait too (moby: libnetwork/networkdb/cluster.go, `bulkSyncNode`). Two races can lose a reply:
// - `new name`: a restarted engine has a new gossip name, and a peer that has not heard it yet does not reply
//   (R-N26).
// - `collision`: the node joins two overlays at once, and one sync with a common peer overwrites the other
//   (R-N27). The overlays of the competing joins are called *rivals* here.
//
// The node's view of its peers decides whether there is a race, and measured odds decide whether the reply is
// lost. The syncs are not sent as messages, so an answered sync takes no time.

import { second } from '../../model/duration.ts';
import { hasChange } from '../../model/engine-versions.ts';
import { newNameTime, syncCollisionOdds, unheardNameOdds } from '../../model/measured.ts';
import type { Task } from '../../model/objects.ts';
import { races as raceTable } from '../../model/races.ts';
import { isTerminal } from '../../model/state.ts';
import type { Ratio } from '../../sim/fault.ts';
import type { AgentContext } from '../context.ts';
import type { AgentState, LocalTask } from '../state.ts';
import { joinGossip } from './initial-sync.ts';
import { type JoinRace, recordOf } from './state.ts';

const slowJoins = raceTable['slow-joins'];
export const bulkSyncTimeout = 30 * second;
/** No peer has a container on an overlay that is younger than this. */
const newOverlayAge = second;

/**
 * Joins the task's overlays that no other task on the node uses. Call it whenever the task is prepared.
 * @returns how long the task has to wait before the next call, in microseconds; 0 if it can continue
 */
export function joinOverlays(context: AgentContext, state: AgentState, local: LocalTask): number {
  const overlays = overlaysOf(state, local.task);
  if (overlays.length === 0) return 0;
  local.join ??= {
    at: context.now(),
    overlays: overlays.filter((id) => !isJoined(state, id)),
    isSent: false,
  };
  const { join } = local;
  if (!join.isSent && join.overlays.length > 0) {
    const { network } = state;
    const rivals = rivalsOf(context, state, local);
    const announcedAt = network.newName?.announcedAt;
    const hasNewName = announcedAt !== undefined && join.at - announcedAt < newNameTime;
    const isOld = (id: string) =>
      context.now() - (network.known.get(id)?.meta.createdAt ?? 0) > newOverlayAge;
    // Learn the peers first, because a real node has known them since its engine started.
    if ((hasNewName || rivals.length > 0) && network.members.size === 0 && join.overlays.some(isOld))
      joinGossip(context, state);
    for (const id of join.overlays) {
      const races = racesOf(context, state, id, hasNewName, rivals);
      const race = worstOf(races, rivals.length);
      if (race !== undefined) network.joinRaces = new Map(network.joinRaces).set(id, race);
    }
  }
  join.isSent = true;
  return Math.max(0, ...overlays.map((id) => waitFor(state.network.joinRaces?.get(id), context.now())));
}

/** How much longer a join waits for the reply that it has lost. */
export function waitFor(race: JoinRace | undefined, now: number): number {
  return race === undefined ? 0 : Math.max(0, race.at + delayOf(race) - now);
}

/** How long a join takes in all. */
export function delayOf({ isLost, isLostAgain }: JoinRace): number {
  return isLost ? (isLostAgain ? 2 : 1) * bulkSyncTimeout : 0;
}

/**
 * Picks the race that delays a join most. With several rivals a join can lose twice: two joins that a third
 * has overwritten time out together, and can collide again at their next peer.
 */
function worstOf(races: readonly JoinRace[], rivals: number): JoinRace | undefined {
  const [first, ...others] = races.filter(({ isLost }) => isLost);
  if (first === undefined) return races[0];
  const isLostAgain = rivals > 1 && others.some(({ peer }) => peer !== first.peer);
  return isLostAgain ? { ...first, isLostAgain } : first;
}

/** The IDs of a task's overlays, except ingress, which a node joins when it joins the swarm. */
function overlaysOf({ network }: AgentState, { networks }: Task): readonly string[] {
  return networks.flatMap(({ networkId, addresses }) =>
    addresses.length > 0 && network.known.get(networkId)?.spec.ingress !== true ? networkId : [],
  );
}

function isJoined(state: AgentState, id: string): boolean {
  for (const { task, join } of state.tasks.values()) {
    const { state: at } = task.status;
    // After a restart, a task counts as running for a moment although its container is gone.
    const hasJoined =
      join === undefined ? state.containers.get(task.id)?.phase === 'running' : !isTerminal(at);
    if (hasJoined && task.networks.some(({ networkId }) => networkId === id)) return true;
  }
  return false;
}

/** The overlays that earlier tasks join at the same moment. A task joins its own overlays one at a time. */
function rivalsOf(context: AgentContext, state: AgentState, local: LocalTask): readonly string[] {
  if (hasChange(context.description().engineVersion, 'syncCollision')) return [];
  const tasks = [...state.tasks.values()];
  return tasks
    .slice(0, tasks.indexOf(local))
    .flatMap(({ join }) => (join !== undefined && join.at === local.join?.at ? join.overlays : []));
}

function racesOf(
  context: AgentContext,
  state: AgentState,
  id: string,
  hasNewName: boolean,
  rivals: readonly string[],
): readonly JoinRace[] {
  if (!hasNewName && rivals.length === 0) return [];
  const { network, remotes } = state;
  const isOn = (host: string, overlay: string): boolean =>
    recordOf(network, host)?.endpoints.some(({ networkId }) => networkId === overlay) === true;
  const loses = (odds: Ratio): boolean =>
    context.race({ ...slowJoins, odds, stream: `bulk-sync/${context.host}` }, context.host);
  const peers = network.liveMembers.filter((host) => isOn(host, id));
  const common = { at: context.now(), overlay: network.known.get(id)?.spec.name ?? id };
  const races: JoinRace[] = [];
  // Only a worker can miss the new name, because the engine sends it to the managers directly.
  const worker = peers.find((host) => !remotes.has(host));
  if (hasNewName && worker !== undefined && network.newName !== undefined) {
    network.newName.isUnheard ??= loses(unheardNameOdds);
    races.push({ ...common, cause: 'new name', peer: worker, isLost: network.newName.isUnheard });
  }
  for (const rival of rivals) {
    for (const peer of peers.filter((host) => isOn(host, rival)))
      races.push({ ...common, cause: 'collision', peer, isLost: loses(syncCollisionOdds) });
  }
  return races;
}
