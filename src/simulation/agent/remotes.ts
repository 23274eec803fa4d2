// Weighted choice of the manager that an agent connects to (R-R187).

import type { ManagerPeer } from '../model/messages.ts';
import type { AgentContext } from './context.ts';
import type { AgentState, Remote } from './state.ts';

/**
 * The weight observed for a manager: positive when it is listed, negative when a session with it ends or
 * cannot be opened.
 */
const observation = 10;
const maxWeight = 256;
/** Chances are counted in thousandths of a weight; every candidate has at least one. */
const chancesPerWeight = 1_000;

/** The host of the manager to talk to; undefined when none is known. */
export function chooseManager(context: AgentContext, state: AgentState): string | undefined {
  if (context.runsManager() && !context.isManagerStarting()) return context.host;
  let total = 0;
  for (const remote of state.remotes.values()) total += chancesOf(remote);
  if (total === 0) return undefined;
  let drawn = context.random(`manager-choice/${context.host}`, total);
  for (const [host, remote] of state.remotes) {
    drawn -= chancesOf(remote);
    if (drawn < 0) return host;
  }
  return undefined;
}

function chancesOf({ peer, weight }: Remote): number {
  if (peer.loopback) return 0;
  return Math.max(0, weight) * chancesPerWeight + 1;
}

/** Replaces the known managers with the current list. */
export function updateManagers(state: AgentState, managers: readonly ManagerPeer[]): void {
  const old = new Map(state.remotes);
  state.remotes.clear();
  for (const peer of managers) {
    const weight = observe(old.get(peer.host)?.weight ?? 0, observation);
    state.remotes.set(peer.host, { peer, weight });
  }
}

/** The list of managers as it is kept on the disk: by node ID. */
export function knownManagers(state: AgentState): readonly ManagerPeer[] {
  return [...state.remotes.values()].map(({ peer }) => peer).sort((a, b) => (a.nodeId < b.nodeId ? -1 : 1));
}

/** Lowers the weight of a manager whose session has ended or could not be opened. */
export function penalizeManager(state: AgentState, host: string): void {
  const remote = state.remotes.get(host);
  if (remote !== undefined) {
    state.remotes.set(host, { peer: remote.peer, weight: observe(remote.weight, -observation) });
  }
}

function observe(old: number, observed: number): number {
  return Math.min(maxWeight, Math.max(-maxWeight, Math.ceil((observed + old) / 2)));
}
