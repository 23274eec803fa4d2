// The migration that gives each swarm of a saved session its ID. Before format 20, a node's identity did not say to
// which swarm it belongs, and messages had no credentials. A released migration must never change.

import { isRecord } from '../../simulation/model/is-record.ts';
import { type Fields, fieldsOf, listOf, numberOf, objectsIn, rowsOf, textOf } from './fields.ts';

/** Adds the swarm's ID to every identity and message in flight, and makes the oldest swarm the one under test. */
export function addSwarmIdentities(session: Fields): void {
  const world = fieldsOf(fieldsOf(session, 'swarm'), 'world');
  const lasting = fieldsOf(world, 'lasting');
  // A backup that was restored is in the journal, and may be on no disk any more.
  const backups = [...objectsIn([lasting.journal, lasting.inputs])].filter(
    ({ kind }) => kind === 'write-files',
  );
  const hosts = rowsOf(lasting, 'hosts');
  const disks = [...hosts.map(({ disk }) => disk), ...backups.map(({ files }) => files)].map(readDisk);
  const swarmIds = swarmIdsByNode(disks);

  const memory = isRecord(world.memory) ? world.memory : {};
  const programs = Array.isArray(memory.programs) ? memory.programs.filter(isRecord) : [];
  const states = programs.map(({ state }) => (isRecord(state) ? state : {}));
  const identities = [...disks.flatMap((disk) => disk.identities), ...states.flatMap(identitiesIn)];
  for (const identity of identities) {
    const nodeId = textOf(identity, 'nodeId');
    identity.swarmId = swarmIds.get(nodeId) ?? nodeId;
  }

  const swarmIdOf = (host: unknown): unknown => {
    const index = hosts.findIndex(({ name }) => name === host);
    return (identitiesIn(states[index] ?? {})[0] ?? disks[index]?.identities.at(-1))?.swarmId;
  };
  const queues = [memory.queue, memory.resumed, ...programs.map(({ backlog }) => backlog)];
  const events: readonly Fields[] = queues.flat().filter(isRecord);
  for (const event of events)
    if (event.kind === 'message' && event.from !== event.to) event.credential = swarmIdOf(event.from);

  // Routes that have crossed between swarms are dropped with all volatile state, and the programs restart.
  const hasForeignRoute = (state: Fields, index: number): boolean => {
    const own = swarmIdOf(hosts[index]?.name);
    return gossipRecordsIn(state).some(
      (record) => listOf(record, 'endpoints').length > 0 && (swarmIdOf(record.host) ?? own) !== own,
    );
  };
  if (states.some(hasForeignRoute)) fieldsOf(session, 'swarm').memoryForm = 'crossed swarms';

  const [oldest] = disks
    .slice(0, hosts.length)
    .flatMap(({ cluster }) => cluster ?? [])
    .sort((a, b) => a.createdAt - b.createdAt);
  const focus = oldest?.swarmId ?? hosts.map(({ name }) => swarmIdOf(name)).find((id) => id !== undefined);
  if (focus !== undefined) lasting.focus = focus;
}

/** What the files of a machine say about its swarm. */
interface DiskFacts {
  readonly identities: readonly Fields[];
  /** The node IDs of the managers that its agent knows. */
  readonly managers: readonly string[];
  /** Only for a manager whose log has begun. */
  readonly cluster: Cluster | undefined;
}

interface Cluster {
  readonly id: string;
  readonly createdAt: number;
  /** Includes the IDs of removed nodes. */
  readonly nodeIds: readonly string[];
  /** The ID of the first node, as `docker swarm init` chooses it. The cluster's own, if no log has that node any more. */
  swarmId: string;
}

function readDisk(disk: unknown): DiskFacts {
  const objects = [...objectsIn(disk)];
  const withKind = (kind: string): readonly Fields[] => objects.filter((each) => each.kind === kind);
  const createdAtOf = (record: Fields): number => numberOf(fieldsOf(record, 'meta'), 'createdAt');
  const records = objects.filter(({ meta }) => isRecord(meta));
  const clusters = records.filter((record) => 'joinTokens' in record);
  const nodes = records.filter((record) => 'attachments' in record && 'role' in record);
  const [cluster] = clusters;
  const first = cluster && nodes.find((node) => createdAtOf(node) === createdAtOf(cluster));
  return {
    identities: withKind('node.identity').map((record) => fieldsOf(record, 'identity')),
    managers: withKind('managers')
      .flatMap((record) => rowsOf(record, 'managers').map((peer) => textOf(peer, 'nodeId')))
      .filter((nodeId) => nodeId !== ''),
    cluster: cluster && {
      id: textOf(cluster, 'id'),
      createdAt: createdAtOf(cluster),
      nodeIds: [...nodes.map(({ id }) => id), ...clusters.flatMap((each) => listOf(each, 'blacklist'))].map(
        String,
      ),
      swarmId: textOf(first ?? cluster, 'id'),
    },
  };
}

/** The identity of a running node, and the certificate of one that is joining. */
function identitiesIn({ identity, joining }: Fields): readonly Fields[] {
  return [identity, isRecord(joining) ? joining.certificate : undefined].filter(isRecord);
}

function gossipRecordsIn({ daemon }: Fields): readonly Fields[] {
  const records = isRecord(daemon) && isRecord(daemon.network) ? daemon.network.records : undefined;
  return Array.isArray(records) ? records.filter(isRecord).filter(({ state }) => state === 'alive') : [];
}

function swarmIdsByNode(disks: readonly DiskFacts[]): ReadonlyMap<string, string> {
  const clusters = disks.flatMap(({ cluster }) => cluster ?? []);
  const swarmIds = new Map<string, string>();
  for (const cluster of clusters) {
    const withFirstNode = clusters.find(({ id, swarmId }) => id === cluster.id && swarmId !== id);
    cluster.swarmId = withFirstNode?.swarmId ?? cluster.id;
    for (const nodeId of cluster.nodeIds) swarmIds.set(nodeId, cluster.swarmId);
  }
  for (const { identities, managers, cluster } of disks) {
    const own = identities.at(-1);
    if (own === undefined) continue;
    const nodeId = textOf(own, 'nodeId');
    // A manager is in the swarm whose log it has, even if it was admitted with the certificate of another.
    if (cluster !== undefined) swarmIds.set(nodeId, cluster.swarmId);
    if (swarmIds.has(nodeId)) continue;
    // No log lists this node, so it belongs with the managers that it knows, and with their other workers.
    const swarmId =
      managers.map((id) => swarmIds.get(id)).find((id) => id !== undefined) ?? managers[0] ?? nodeId;
    for (const id of [nodeId, ...managers]) if (!swarmIds.has(id)) swarmIds.set(id, swarmId);
  }
  return swarmIds;
}
