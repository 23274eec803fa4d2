// Answers `lab explain NAME` for the resources that tasks use: on which nodes an overlay network or a volume
// exists, and where a config or secret (a "file") is mounted.

import { swarmNetworksOnNode } from '../../../simulation/agent/network/network.ts';
import { backingAt, entriesAt } from '../../../simulation/cluster/daemon/volume-files.ts';
import type { Network, Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { backingOf } from '../../../simulation/model/volume-options.ts';
import { diskContent } from '../../../simulation/sim/disk.ts';
import { formatTime } from '../../base/time.ts';
import { isYetToComplete } from '../../observe/converged.ts';
import { isGone } from '../../observe/data/disks.ts';
import { type RunningContainer, runningContainersOn } from '../../observe/running.ts';
import { msg } from '../catalogue/message.ts';
import { fateClause } from '../data-text.ts';
import { type ChainLink, type Draft, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { causesOf } from '../origins/causes.ts';
import { linkAt, rootLink } from '../origins/links.ts';
import { inputBefore } from '../origins/origins.ts';
import { list, quantity } from '../phrases.ts';
import type { Change, RunRecord } from '../record.ts';
import { lastReaching } from './circumstances.ts';
import { oldVolume } from './surprises.ts';

/** Undefined if no overlay network, config, secret or volume has this name. */
export function explainResource(record: RunRecord, name: string): Draft | undefined {
  const state = record.state();
  const network = state?.findByName('network', name);
  if (network !== undefined) return explainNetwork(record, network);
  const file = state?.findByName('config', name) ?? state?.findByName('secret', name);
  return file
    ? explainFile(record, file.id, name)
    : (explainRemovedFile(record, name) ?? explainVolume(record, name));
}

/** Explains a removed config or secret, and names the services whose current or previous spec uses it. */
function explainRemovedFile(record: RunRecord, name: string): Draft | undefined {
  const removed = [...record.changesOf('secret'), ...record.changesOf('config')].findLast(
    ({ event }) => event.action === 'remove' && event.before.spec.name === name,
  );
  if (removed === undefined) return undefined;
  const users = (record.state()?.list('service') ?? []).filter(({ spec, previousSpec = spec }) =>
    [spec, previousSpec].some(({ task: { container } }) =>
      [...container.secrets, ...container.configs].some(({ id }) => id === removed.event.id),
    ),
  );
  return {
    subject: name,
    line: msg(
      'fileRemoved',
      name,
      formatTime(removed.at),
      users.length > 0 ? list(users.map(({ spec }) => spec.name)) : '',
    ),
    chain: [commandLink(record, removed)],
  };
}

interface VolumeCopy {
  readonly host: string;
  readonly users: readonly RunningContainer[];
  /** The number of files in the volume. Undefined while the machine is down. */
  readonly files: number | undefined;
  readonly isShared: boolean;
}

/** Explains on which machines a volume exists, and which of these copies have data or are in use. */
function explainVolume(record: RunRecord, name: string): Draft | undefined {
  const { world, swarm } = record;
  const storedOn = (host: string) =>
    diskContent(world.hostOf(host).disk)
      .flatMap(([, records]) => records)
      .find((each) => each.kind === 'volume' && each.name === name);
  const copies = world.hostNames().flatMap((host): VolumeCopy | [] => {
    const memory = swarm.memoryOf(host);
    if (memory === undefined) {
      const stored = storedOn(host);
      if (stored?.kind !== 'volume') return [];
      return {
        host,
        users: [],
        files: undefined,
        isShared: stored.info !== undefined && backingOf(stored.info).kind === 'share',
      };
    }
    if (!memory.volumes.has(name)) return [];
    const users = runningContainersOn(world, host).filter(({ container }) =>
      container.mounts.some(({ source }) => source === name),
    );
    return {
      host,
      users,
      files: entriesAt(world, memory, name).size,
      isShared: backingAt(memory, name).kind === 'share',
    };
  });
  if (copies.length === 0) {
    const home = record.data.history.homes.findLast(({ source }) => source === name);
    const fate = home && record.data.fateOf(home);
    if (home === undefined || fate === undefined || !isGone(fate)) return undefined;
    return { subject: name, line: msg('volumeIsGone', name, fateClause(home, fate)), chain: [] };
  }
  const tasks = copies.flatMap(({ users }) => users.map(({ task }) => task));
  const started = lastReaching(record, tasks, TaskState.Running);
  const old = oldVolume(record, tasks);
  return {
    subject: name,
    isWell: true,
    ...(old && { isNoteworthy: true }),
    line: old
      ? msg('sentence', old.clause)
      : msg(
          'volumeIsOn',
          name,
          list(
            copies.map(({ host }) => host),
            3,
          ),
          copies.length,
          copies.every(({ isShared }) => isShared),
        ),
    chain: chainOf([
      ...causesOf(record, started),
      ...(old?.links ?? []),
      ...copies
        .slice(0, 3)
        .map(({ host, users, files }) =>
          linkAt(
            record.last,
            host,
            files === undefined
              ? msg('volumeOnStoppedMachine', host, name)
              : msg(
                  'volumeCopy',
                  host,
                  name,
                  files,
                  users.length > 0 ? list(users.map(({ task }) => record.taskName(task))) : '',
                ),
          ),
        ),
    ]),
  };
}

function explainNetwork(record: RunRecord, { id, spec: { name, ingress } }: Network): Draft | undefined {
  const created = record.changes.find(({ event }) => event.id === id);
  if (created === undefined) return undefined;
  const hosts = record.world.hostNames().filter((host) => {
    const memory = record.world.stateOf(host);
    const agent = memory?.role === 'node' ? memory.agent : undefined;
    return agent !== undefined && swarmNetworksOnNode(agent).some((network) => network.id === id);
  });
  const users = ingress
    ? []
    : liveTasks(record, ({ networks }) => networks.some((each) => each.networkId === id));
  const prepared = lastReaching(record, users, TaskState.Preparing);
  const task = users.find((each) => each.id === prepared?.event.id);
  return {
    subject: name,
    line: hosts.length === 0 ? msg('networkUnused', name) : msg('networkSetUpOn', name, list(hosts), ingress),
    chain: chainOf([
      commandLink(record, created),
      ...(prepared === undefined || task === undefined
        ? []
        : [
            ...causesOf(record, prepared),
            linkAt(
              prepared,
              'agent',
              msg('networkSetUpFor', record.nodeName(task.nodeId), name, record.taskName(task)),
            ),
          ]),
    ]),
    rule: sourceRule('R-N21', msg('ruleNetworkOnDemand')),
    isWell: true,
  };
}

function explainFile(record: RunRecord, id: string, name: string): Draft | undefined {
  const created = record.changes.find(({ event }) => event.id === id);
  if (created === undefined) return undefined;
  const time = formatTime(created.at);
  const users = liveTasks(record, ({ spec: { container } }) =>
    [...container.configs, ...container.secrets].some((file) => file.id === id),
  );
  const started = lastReaching(record, users, TaskState.Running);
  const task = users.find((each) => each.id === started?.event.id);
  return {
    subject: name,
    line: msg('fileUnchanged', name, time, quantity(users.length, 'task')),
    chain: chainOf([
      commandLink(record, created),
      linkAt(created, 'control API', msg('fileStored', name)),
      ...(started === undefined || task === undefined
        ? []
        : [
            ...causesOf(record, started).slice(0, 1),
            linkAt(
              started,
              'agent',
              msg('runsWithFile', record.nodeName(task.nodeId), record.taskName(task), name, time),
            ),
          ]),
    ]),
    isWell: true,
  };
}

function liveTasks(record: RunRecord, test: (task: Task) => boolean): readonly Task[] {
  return (record.state()?.list('task') ?? []).filter((task) => isYetToComplete(task) && test(task));
}

function commandLink(record: RunRecord, { origin, seq }: Change): ChainLink {
  return rootLink(record, inputBefore(record, origin?.requested ?? seq));
}
