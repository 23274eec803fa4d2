// Starts the program of a node from its disk.

import { keepContainer } from '../agent/container.ts';
import { restartStandalone } from '../agent/standalone.ts';
import { createAgentState } from '../agent/state.ts';
import { replaceManager, restartManager } from '../manager/manager.ts';
import type { ManagerRecord } from '../manager/peer.ts';
import { readStorage } from '../manager/storage.ts';
import { ParseFailure } from '../model/failure.ts';
import { ticksToElection } from '../raft/index.ts';
import { describeDaemon, readDaemonJson, refuseToStart } from './daemon/daemon-json.ts';
import { readImages } from './daemon/images.ts';
import { readLocalNetworks } from './daemon/local-networks.ts';
import { beginManagerStartup, beginStartup } from './daemon/startup.ts';
import { readVolumeInfo, readVolumes } from './daemon/volumes.ts';
import { advertisedAddress } from './membership/address.ts';
import { checkExpiry } from './membership/certificate.ts';
import {
  daemonContext,
  managerOptions,
  type NodeContext,
  readIdentity,
  resumeAgent,
  resumeDaemon,
} from './membership/identity.ts';
import { listenError } from './membership/listen.ts';
import { readLock } from './membership/lock.ts';
import { failSwarmNode } from './membership/restart.ts';
import { becomeManager } from './membership/role.ts';
import type { KeptNode, NodeConfig, NodeMemory, SwarmTypes } from './types.ts';

/**
 * Boots the machine and resumes its swarm membership from disk.
 * @param kept the previous program's state, if this one replaces it while the machine stays up
 */
export function bootNode(context: NodeContext, config: NodeConfig, kept?: KeptNode): NodeMemory {
  const lock = readLock(context);
  const daemonJson = readDaemonJson(context);
  const settings = daemonJson === undefined || daemonJson instanceof ParseFailure ? {} : { daemonJson };
  const memory: NodeMemory = {
    role: 'node',
    ...settings,
    identity: undefined,
    manager: undefined,
    daemon: createAgentState(describeDaemon(config, settings)),
    agent: undefined,
    shutdown: undefined,
    joining: undefined,
    renewal: undefined,
    expiredAt: undefined,
    leaving: undefined,
    locked: kept?.unlocked ? undefined : lock,
    lockKey: lock ?? '',
    calls: new Map(),
    requests: undefined,
    logs: new Map(),
    pulls: new Map(),
    lookUps: new Map(),
    // IDs start at a random value, so that a late reply from before a crash matches no new call.
    lastCall: context.random(`calls/${context.host}`, 2 ** 30),
    images: readImages(context),
    volumes: readVolumes(context),
    volumeInfo: readVolumeInfo(context),
    localNetworks: readLocalNetworks(context),
    saving: 'no',
    lives: 0,
    agentLife: 0,
    startup: undefined,
    managerStarting: undefined,
    failure: undefined,
    awaitsFirstManager: undefined,
    joinedThrough: undefined,
  };
  if (daemonJson instanceof ParseFailure && kept === undefined) {
    refuseToStart(context, memory, daemonJson);
    return memory;
  }
  resumeDaemon(context, config, memory, kept?.containers ?? []);
  if (memory.locked === undefined) resume(context, config, memory, kept);
  // A replacement program takes over a daemon that has long started.
  if (kept === undefined) beginStartup(context, config, memory);
  else restartStandalone(daemonContext(context, config, memory), memory.daemon);
  return memory;
}

export function keepNode({ locked, manager, daemon }: NodeMemory): KeptNode {
  const containers = [...daemon.containers.values()].map(keepContainer);
  return {
    unlocked: locked === undefined,
    election: manager && ticksToElection(manager.raft),
    containers: containers.filter((container) => container !== undefined),
  };
}

/** Restarts the manager and the agent from disk, if the node is in a swarm. */
export function resume(context: NodeContext, config: NodeConfig, memory: NodeMemory, kept?: KeptNode): void {
  const identity = readIdentity(context);
  if (identity === undefined) return;
  memory.identity = identity;
  if (checkExpiry(context, memory)) return;
  const saved = readStorage((file) => context.read(file).records.filter(isManagerRecord));
  const addr = advertisedAddress(config, identity);
  const error = saved && listenError(config, memory, identity);
  if (saved !== undefined && error === undefined) {
    const stored = { ...saved, member: { ...saved.member, addr } };
    const options = managerOptions(config, memory);
    memory.manager =
      kept?.election === undefined
        ? restartManager(context, stored, options)
        : replaceManager(context, stored, options, kept.election);
    if (kept === undefined) beginManagerStartup(context, memory);
  }
  resumeAgent(context, config, memory, identity, kept?.containers ?? []);
  if (kept === undefined) memory.daemon.network.newName = {};
  else memory.daemon.network.hasKeptKeys = true;
  if (error !== undefined) {
    memory.awaitsFirstManager = true;
    failSwarmNode(context, config, memory, error);
  }
  // The node went down while it joined or left the Raft group.
  if (saved !== undefined || identity.role !== 'manager') return;
  if (kept === undefined) memory.awaitsFirstManager = true;
  becomeManager(context, config, memory, identity);
}

export function isManagerRecord(record: SwarmTypes['record']): record is ManagerRecord {
  return record.kind.startsWith('raft.');
}
