// A node that joins the gossip later than a real one would (informed-peers.ts) copies the records of a peer at once,
// because the real node would have them already.

import type { AgentContext } from '../context.ts';
import type { AgentState } from '../state.ts';
import { announce } from './gossip.ts';
import { informedNetwork } from './informed-peers.ts';
import { mergeFullState, startProbing } from './members.ts';
import { type NetworkState, recordsOf } from './state.ts';

/** Joins the gossip, unless the node is a member, and copies what a peer knows. */
export function joinGossip(
  context: AgentContext,
  state: AgentState,
  informed = betterInformed(context, state),
): void {
  if (!state.network.members.has(context.host)) announce(context, state, []);
  copyRecords(context, state, informed);
}

/**
 * Gives a restarted or promoted manager the records that were announced before its time. Nodes that join later sync
 * only with the managers, and would otherwise never meet the earlier members.
 */
export function catchUpAsManager(context: AgentContext, state: AgentState): void {
  if (context.runsManager()) copyRecords(context, state, betterInformed(context, state));
}

function betterInformed(context: AgentContext, state: AgentState): NetworkState {
  return informedNetwork(context, state, ({ members }) => members.size > state.network.members.size);
}

function copyRecords(context: AgentContext, state: AgentState, informed: NetworkState): void {
  if (informed === state.network) return;
  mergeFullState(context, state, recordsOf(informed));
  startProbing(context, state);
}
