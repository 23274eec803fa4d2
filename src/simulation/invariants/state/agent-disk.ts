// A node's disk and its memory agree (R-R190): when no sync is in progress, the synced disk has the agent's
// tasks with their statuses, its managers, and its containers' logs, files and states, and nothing else. This
// holds before a restart, so nothing is missing from the disk, and after it, so everything was read back.

import { type Container, diskKey, isStandalone, isUp, standalonePrefix } from '../../agent/container.ts';
import type { AgentState } from '../../agent/state.ts';
import { agentPrefix } from '../../cluster/agent-context.ts';
import type { SwarmTypes } from '../../cluster/types.ts';
import { equalData } from '../../model/equal.ts';
import type { Invariant } from '../harness/invariant.ts';

type DiskRecord = SwarmTypes['record'];

export const agentDisk: Invariant = {
  id: 'state/agent-disk',
  name: "a node's synced disk has exactly its tasks, its managers, and its containers' logs, files and states, before and after a restart",
  watch: (assert, { world }) => ({
    node({ agent, leaving }, host, body) {
      if (body.kind !== 'reply' || body.reply.method !== 'dispatcher.heartbeat') return;
      const { synced, syncs, unsynced } = world.diskStateOf(host);
      if (agent === undefined || leaving !== undefined) return;
      if (syncs.length > 0 && unsynced.some(({ file }) => isAgentFile(file))) return;
      let expectedFiles = 0;
      const expect = (key: string, matches: (record: DiskRecord) => boolean): void => {
        const record = synced.get(key.startsWith(standalonePrefix) ? key : agentPrefix + key)?.records[0];
        expectedFiles += 1;
        assert(record !== undefined, () => `the disk of ${host} lacks ${key}`);
        assert(record === undefined || matches(record), () => `${key} on the disk of ${host} is out of date`);
      };
      expectRecords(agent, expect);
      // A daemon that shuts down leaves exit codes for its successor, and does not keep them in memory.
      const isLeft = (file: string): boolean => agent.shuttingDown && file.startsWith(`${agentPrefix}exit/`);
      const files = [...synced.keys()].filter((file) => isAgentFile(file) && !isLeft(file));
      assert(
        files.length === expectedFiles,
        () => `${host} has ${expectedFiles} records in memory, but on its disk ${files.join(', ')}`,
      );
    },
  }),
};

function isAgentFile(file: string): boolean {
  return file.startsWith(agentPrefix) || file.startsWith(standalonePrefix);
}

type Expect = (key: string, matches: (record: DiskRecord) => boolean) => void;

function expectRecords({ remotes, tasks, containers }: AgentState, expect: Expect): void {
  const peers = [...remotes.values()].map(({ peer }) => peer);
  expect('managers', (record) => {
    if (record.kind !== 'managers') return false;
    // A machine that has left and joined again may be listed twice, but is one remote.
    const saved = new Map(record.managers.map((peer) => [peer.host, peer]));
    return saved.size === remotes.size && peers.every((peer) => equalData(saved.get(peer.host), peer));
  });
  for (const [id, { task }] of tasks)
    expect(`task/${id}`, (record) => record.kind === 'task' && equalData(record.task, task));
  for (const container of containers.values()) {
    const { lines, layer } = container;
    if (lines.length > 0)
      expect(diskKey(container, 'log'), (record) => record.kind === 'log' && equalData(record.lines, lines));
    if (layer !== undefined)
      expect(
        diskKey(container, 'layer'),
        (record) => record.kind === 'layer' && record.layer.size === layer.size,
      );
    if (isStandalone(container))
      expect(diskKey(container, 'state'), (record) => describes(record, container));
  }
}

const savedFields = [
  'config',
  'ports',
  'startedAt',
  'finishedAt',
  'exitCode',
  'restartCount',
  'manuallyStopped',
] as const;

/** A pending call does not survive a restart, so it need not be saved. */
function withoutCall({ call: _, ...network }: Container['networks'][number]): object {
  return network;
}

function describes(record: DiskRecord, container: Container): boolean {
  return (
    record.kind === 'container' &&
    (record.phase === 'running') === isUp(container) &&
    equalData(record.networks.map(withoutCall), container.networks.map(withoutCall)) &&
    savedFields.every((field) => equalData(record[field], container[field]))
  );
}
