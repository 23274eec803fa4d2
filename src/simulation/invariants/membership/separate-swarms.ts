// No state crosses between swarms (R-R260). A machine either ignores a message from another swarm or refuses the
// connection. All members of a Raft group have certificates of the same swarm. A node knows only the networks and
// endpoints of its own swarm.

import { swarmIdOf } from '../../cluster/membership/identity.ts';
import type { SwarmTypes } from '../../cluster/types.ts';
import { isRefusal } from '../harness/event-scope.ts';
import { type Invariant, memoryOf } from '../harness/invariant.ts';

/** Whether a response only refuses the connection. An error other than `Unavailable` comes from a call's handler. */
function refusesConnection(body: SwarmTypes['body']): boolean {
  if (body.kind !== 'reply') return isRefusal(body);
  return 'error' in body.reply && body.reply.error.code === 'Unavailable';
}

export const separateSwarms: Invariant = {
  id: 'membership/separate-swarms',
  name: 'no state crosses between swarms',
  watch(assert, { history, world }) {
    /** By network ID, the swarm of the first node that had the network. */
    const owners = new Map<string, string | undefined>();
    const isOwn = (networkId: string, swarmId: string | undefined): boolean =>
      (owners.get(networkId) ?? swarmId) === swarmId;
    return {
      stranger({ to, from, body }, { agent }, sent, hasChanged) {
        const what = `${body.kind === 'call' ? body.call.method : body.kind} from ${from}, which is in another swarm`;
        assert(!hasChanged, () => `${to} changes its Raft state after ${what}`);
        assert(sent.every(refusesConnection), () => `${to} responds to ${what}`);
        for (const record of 'records' in body ? body.records : [])
          assert(agent?.network.records[record.index] !== record, () => `${to} keeps a record of ${what}`);
      },
      committed({ index, entry }) {
        if (entry?.kind !== 'configuration') return;
        const swarmIds = [...history.members.values()].flatMap(({ host, nodeId }) => {
          const { identity, joining } = memoryOf(world, host) ?? {};
          const certificate = identity ?? joining?.certificate;
          return certificate?.nodeId === nodeId ? certificate.swarmId : [];
        });
        assert(
          new Set(swarmIds).size < 2,
          () => `after entry ${index}, the Raft group has members of two swarms`,
        );
      },
      node(memory, host, body) {
        if (body.kind !== 'reply' || body.reply.method !== 'dispatcher.session') return;
        for (const id of memory.daemon.network.known.keys()) {
          assert(isOwn(id, swarmIdOf(memory)), () => `${host} has the network ${id} of another swarm`);
          owners.set(id, swarmIdOf(memory));
        }
      },
      network(memory, host, body) {
        // A machine that has left must not bring its routes into its next swarm.
        if (body.kind !== 'gossip.sync') return;
        for (const { networkId, serviceName } of memory.daemon.network.balancers.values())
          assert(
            isOwn(networkId, swarmIdOf(memory)),
            () => `${host} has a route to ${serviceName} of another swarm`,
          );
      },
    };
  },
};
