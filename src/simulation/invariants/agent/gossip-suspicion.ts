// Gossip failure detection (R-N2, R-N3): a node that does not respond is first suspected. It refutes the
// suspicion when it learns of it, other nodes confirm the suspicion, and the node is declared failed when the
// suspicion times out, after at least four seconds.

import { type NetworkState, recordOf, type Suspected } from '../../agent/network/state.ts';
import { second } from '../../model/duration.ts';
import type { Suspicion } from '../../model/networking/traffic.ts';
import { Clocks } from '../harness/clocks.ts';
import type { Invariant } from '../harness/invariant.ts';

const minSuspicionTimeout = 4 * second;

export const gossipSuspicion: Invariant = {
  id: 'agent/gossip-suspicion',
  name: 'a suspected node has at least four seconds to refute the suspicion, and is declared failed if it does not',
  watch(assert, { world }) {
    const clocks = new Clocks(world);
    /** By node: its latest suspicion of each peer, and when that began. */
    const known = new WeakMap<
      NetworkState,
      Map<string, { readonly suspected: Suspected; readonly since: number }>
    >();

    function recordSuspicions(network: NetworkState, since: number): void {
      for (const [host, suspected] of network.watch?.suspected ?? []) {
        const own = known.get(network);
        if (own?.get(host)?.suspected !== suspected)
          known.set(network, new Map(own).set(host, { suspected, since }));
      }
    }

    function checkSuspicion(network: NetworkState, self: string, { host, version, from }: Suspicion): void {
      const record = recordOf(network, host);
      assert(
        host !== self || (record?.version ?? 0) > version,
        () => `${self} is suspected, but does not refute it`,
      );
      const suspected = network.watch?.suspected.get(host);
      if (suspected === undefined || record?.state !== 'alive' || record.version > version) return;
      assert(
        suspected.by.has(from) || suspected.by.size > suspected.wanted,
        () => `${self} does not count the confirmation from ${from} that ${host} is suspect`,
      );
    }

    function checkTimeout(network: NetworkState, self: string, host: string): void {
      const { suspected, since = 0 } = known.get(network)?.get(host) ?? {};
      const record = recordOf(network, host);
      if (suspected === undefined || record === undefined || record.version > suspected.version) return;
      assert(
        record.state === 'failed',
        () => `${self} does not declare ${host} failed, although the suspicion timed out unrefuted`,
      );
      assert(
        clocks.haveJumpedSince(since) || world.now - since >= clocks.minDuration(minSuspicionTimeout, since),
        () => `${self} declares ${host} failed after only ${world.now - since} us`,
      );
    }

    return {
      fault: (fault) => clocks.recordFault(fault),
      existingNode: ({ agent }) => agent && recordSuspicions(agent.network, Number.NEGATIVE_INFINITY),
      network({ agent, agentLife }, host, body) {
        if (agent === undefined) return;
        if (body.kind === 'gossip.news')
          for (const suspicion of body.suspicions) checkSuspicion(agent.network, host, suspicion);
        // The timer of an earlier agent, from before the machine left its swarm, has no effect.
        if (body.kind === 'agent.network' && body.what === 'given-up' && body.life === agentLife)
          checkTimeout(agent.network, host, body.host);
        recordSuspicions(agent.network, world.now);
      },
    };
  },
};
