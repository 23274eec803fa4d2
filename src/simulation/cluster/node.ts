// The program of a node: a Docker Engine in swarm mode. It runs a manager and an agent, joins and leaves
// swarms, and handles operators' commands. Its swarm membership is on disk; the rest is volatile.

import { handleAgent, isStandaloneTimer } from '../agent/agent.ts';
import { keepContainer } from '../agent/container.ts';
import { serveOnHostPort } from '../agent/network/forward.ts';
import { handleNetworkMessage, type NodeTraffic } from '../agent/network/network.ts';
import { requestFrom } from '../agent/network/outgoing.ts';
import { isQuery } from '../agent/network/queries.ts';
import { findPoller, pollAnswered } from '../agent/proxy/poll.ts';
import { backendConnected } from '../agent/proxy/requests.ts';
import { restartStandalone } from '../agent/standalone.ts';
import { createAgentState } from '../agent/state.ts';
import { expireElectionTimeout, handOverTo } from '../manager/experiments.ts';
import { callManager, handleManager, replaceManager, restartManager } from '../manager/manager.ts';
import type { ManagerRecord } from '../manager/peer.ts';
import { passReply } from '../manager/reply.ts';
import { readStorage } from '../manager/storage.ts';
import type { ManagerReply } from '../model/calls.ts';
import { second } from '../model/duration.ts';
import type { GossipMessage } from '../model/networking/traffic.ts';
import { ticksToElection } from '../raft/index.ts';
import { unreachable } from '../sim/assert.ts';
import {
  answerForContainer,
  attachmentAnswered,
  handleContainer,
  handleCreateContainer,
} from './daemon/containers.ts';
import { imageLookedUp, lookUpImage, lookUpTimedOut } from './daemon/distribution.ts';
import { changeImage, readImages } from './daemon/images.ts';
import { createLocalNetwork, readLocalNetworks, removeLocalNetwork } from './daemon/local-networks.ts';
import {
  commandPullTimedOut,
  commandTransferEnded,
  commandTransferStarted,
  pullImage,
} from './daemon/pull-command.ts';
import { beginShutdown, continueShutdown } from './daemon/shutdown.ts';
import { beginManagerStartup, beginStartup, stopAwaitingSwarm } from './daemon/startup.ts';
import { createVolume, readVolumeInfo, readVolumes, removeVolume, writeVolume } from './daemon/volumes.ts';
import { breakStaleStreams, closeLogs, logsAnswered, logsTimedOut, openLogs, relayLines } from './logs.ts';
import { advertisedAddress } from './membership/address.ts';
import { checkExpiry } from './membership/certificate.ts';
import {
  answerError,
  managerOptions,
  type NodeContext,
  nextCallId,
  readIdentity,
  resumeAgent,
  resumeDaemon,
  withAgent,
  withDaemon,
} from './membership/identity.ts';
import { handleInit, notManagerError } from './membership/init.ts';
import {
  beginJoin,
  joinAnswered,
  joinRetry,
  joinTimedOut,
  refuseConnection,
  withPresentedCertificate,
} from './membership/join.ts';
import { finishLeaving, leaveSwarm, refuseLeave } from './membership/leave.ts';
import { readLock, syncLock, tryUnlock } from './membership/lock.ts';
import {
  becomeManager,
  handleDesiredRole,
  handleRemoval,
  handleRemovalTimer,
  renew,
  renewalAnswered,
} from './membership/role.ts';
import { handleRequests, type RequestsContext, refuse, requestsContext } from './traffic/requests.ts';
import type { KeptNode, NodeCommand, NodeConfig, NodeMemory, SwarmTypes } from './types.ts';

/** The daemon's timeout for every request that needs a manager (R-R207). */
const requestTimeout = 20 * second;

/**
 * Boots the machine and resumes its swarm membership from disk.
 * @param kept the previous program's state, if this one replaces it while the machine stays up
 */
export function bootNode(context: NodeContext, config: NodeConfig, kept?: KeptNode): NodeMemory {
  const lock = readLock(context);
  const memory: NodeMemory = {
    role: 'node',
    identity: undefined,
    manager: undefined,
    daemon: createAgentState(config.description),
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
  };
  resumeDaemon(context, config, memory, kept?.containers ?? []);
  if (memory.locked === undefined) resume(context, config, memory, kept);
  // A replacement program takes over a daemon that has long started.
  if (kept === undefined) beginStartup(context, config, memory);
  else withDaemon(context, config, memory, restartStandalone);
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
function resume(context: NodeContext, config: NodeConfig, memory: NodeMemory, kept?: KeptNode): void {
  const identity = readIdentity(context);
  if (identity === undefined) return;
  memory.identity = identity;
  if (checkExpiry(context, memory)) return;
  const saved = readStorage((file) => context.read(file).records.filter(isManagerRecord));
  const addr = advertisedAddress(config, identity);
  if (saved !== undefined) {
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
  // The node went down while it joined or left the Raft group.
  if (saved === undefined && identity.role === 'manager') becomeManager(context, config, memory, identity);
}

function isManagerRecord(record: SwarmTypes['record']): record is ManagerRecord {
  return record.kind.startsWith('raft.');
}

export function handleNode(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  body: SwarmTypes['body'],
): void {
  switch (body.kind) {
    case 'manager.tick':
    case 'manager.saved':
    case 'manager.retry':
    case 'manager.join-limit':
    case 'manager.reactor':
    case 'raft':
    case 'raft.removed':
    case 'raft.delivered':
    case 'raft.resolve':
    case 'raft.resolved':
    case 'raft.probed':
    case 'raft.closed':
    case 'raft.healthy':
      if (memory.manager === undefined) return;
      handleManager(context, memory.manager, body, context.from);
      breakStaleStreams(context, memory);
      syncLock(context, memory);
      handleRemoval(context, memory);
      return;
    case 'raft.probe':
      context.send(context.from, { ...body, kind: 'raft.probed', listening: memory.manager !== undefined });
      return;
    case 'raft.check':
      // A joining manager answers health checks before it runs (R-R121).
      if (memory.manager !== undefined || memory.joining !== undefined) {
        context.send(context.from, { ...body, kind: 'raft.healthy' });
      }
      return;
    case 'call':
      if (memory.manager === undefined) refuseConnection(context, config, body);
      else if (body.call.method === 'swarm.root' && body.call.port !== undefined) {
        refuseConnection(context, config, body);
      } else callManager(context, memory.manager, withPresentedCertificate(memory, body));
      return;
    case 'reply':
      if (body.route.length > 0) passReply(context, body.route, body.reply);
      else handleReply(context, config, memory, body.reply);
      return;
    case 'agent.connect':
    case 'agent.limit':
    case 'agent.heartbeat':
    case 'agent.description':
    case 'agent.retry':
    case 'agent.volume':
    case 'agent.container':
    case 'agent.pull-limit':
    case 'agent.network': {
      const isCurrent = memory.agent !== undefined && body.life === memory.agentLife;
      if (!isCurrent && !isStandaloneTimer(memory.daemon, body)) return;
      withDaemon(context, config, memory, (agentContext, daemon) => handleAgent(agentContext, daemon, body));
      return;
    }
    case 'node.pull-limit':
      commandPullTimedOut(context, config, memory, body.pull);
      return;
    case 'registry.pulling':
    case 'registry.pulled':
      if (
        body.kind === 'registry.pulling'
          ? commandTransferStarted(context, config, memory, body)
          : commandTransferEnded(context, memory, body)
      ) {
        return;
      }
      withAgent(context, config, memory, (agentContext, agent) => handleAgent(agentContext, agent, body));
      return;
    case 'node.saved':
      if (memory.saving === 'again') context.sync({ kind: 'node.saved' });
      memory.saving = memory.saving === 'again' ? 'once' : 'no';
      return;
    case 'node.call-limit':
      callTimedOut(context, memory, body.call);
      return;
    case 'node.look-up-limit':
      lookUpTimedOut(context, memory, body.call);
      return;
    case 'registry.looked-up':
      imageLookedUp(context, memory, body);
      return;
    case 'node.logs-limit':
      logsTimedOut(context, memory, body.call);
      return;
    case 'node.shutdown':
      continueShutdown(context, config, memory);
      return;
    case 'node.startup-limit':
      stopAwaitingSwarm(context, config, memory);
      return;
    case 'node.manager-ready':
      delete memory.managerStarting;
      return;
    case 'node.join-retry':
      joinRetry(context, config, memory);
      return;
    case 'node.join-limit':
      joinTimedOut(context, memory, body.command);
      return;
    case 'node.renew':
      renew(context, memory);
      return;
    case 'node.expelled':
      handleRemovalTimer(context, config, memory, body.nodeId, body.again);
      return;
    case 'node.leave-limit':
      finishLeaving(context, config, memory, body.command);
      return;
    case 'request':
      if (memory.agent !== undefined) handleNetwork(context, config, memory, body);
      else {
        withDaemon(context, config, memory, (agentContext, daemon) => {
          if (!serveOnHostPort(agentContext, daemon, body)) refuse(context, body);
        });
      }
      return;
    case 'overlay.request':
    case 'overlay.connected':
    case 'overlay.answered':
    case 'gossip.news':
    case 'gossip.sync':
    case 'gossip.recall':
    case 'gossip.synced':
    case 'gossip.ping':
    case 'gossip.pong':
    case 'gossip.ask':
    case 'gossip.alive':
    case 'gossip.dial':
    case 'gossip.dialed':
      if (memory.agent !== undefined) handleNetwork(context, config, memory, body);
      return;
    case 'request.connected':
      backendConnected(memory.daemon, body.id);
      return;
    case 'request.answered':
      if (isQuery(body)) handleNetwork(context, config, memory, body);
      else handleRequests(nodeRequests(context, config, memory), memory, body);
      return;
    case 'requests.start':
    case 'requests.stop':
    case 'requests.next':
    case 'requests.again':
    case 'requests.timeout':
      handleRequests(nodeRequests(context, config, memory), memory, body);
      return;
    case 'registry.look-up':
    case 'registry.pull':
    case 'registry.done':
    case 'balancer.check':
    case 'balancer.retry':
    case 'balancer.again':
    case 'balancer.timeout':
      return;
    default:
      handleCommand(context, config, memory, body);
  }
}

function handleNetwork(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  message: GossipMessage | NodeTraffic,
): void {
  withDaemon(context, config, memory, (agentContext, daemon) =>
    handleNetworkMessage(agentContext, daemon, context.from, message),
  );
}

/** The context for clients on this machine and in its containers. */
function nodeRequests(context: NodeContext, config: NodeConfig, memory: NodeMemory): RequestsContext {
  return requestsContext(context, config.addr, (numbers, target) => {
    let address: string | undefined;
    withDaemon(context, config, memory, (agentContext, daemon) => {
      address = requestFrom(agentContext, daemon, { ...numbers, http: target.http }, target);
    });
    return address;
  });
}

function handleCommand(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  command: NodeCommand,
): void {
  switch (command.kind) {
    case 'node.init':
      handleInit(context, config, memory, command);
      return;
    case 'node.join':
      beginJoin(context, config, memory, command);
      return;
    case 'node.leave':
      leaveSwarm(context, config, memory, command);
      return;
    case 'node.unlock':
      if (!tryUnlock(context, memory, command)) return;
      resume(context, config, memory);
      context.note({ kind: 'answer', command: command.command, done: 'unlocked' });
      return;
    case 'node.call':
      sendCall(context, memory, command);
      return;
    case 'node.logs':
      if (memory.manager === undefined) answerError(context, command.command, notManagerError(memory));
      else openLogs(context, memory, command);
      return;
    case 'node.look-up':
      lookUpImage(context, config, memory, command);
      return;
    case 'node.close-logs':
      closeLogs(context, memory, command.stream);
      return;
    case 'node.pull':
      pullImage(context, config, memory, command);
      return;
    case 'node.add-image':
    case 'node.pushed-image':
    case 'node.tag-image':
    case 'node.untag-image':
    case 'node.drop-image':
      changeImage(context, memory, command);
      return;
    case 'node.make-volume':
      createVolume(context, memory, command);
      return;
    case 'node.drop-volume':
      removeVolume(context, memory, command.name);
      return;
    case 'node.make-network':
      createLocalNetwork(context, memory, command);
      return;
    case 'node.drop-network':
      removeLocalNetwork(context, memory, command.name);
      return;
    case 'node.election-timeout':
      if (memory.manager !== undefined) expireElectionTimeout(context, memory.manager);
      return;
    case 'node.hand-over':
      if (memory.manager !== undefined) handOverTo(context, memory.manager, command.successor);
      return;
    case 'node.pruned':
      context.note({ kind: 'pruned', what: command.what });
      return;
    case 'node.write':
      writeVolume(context, memory, command.volume, command.key, command.value);
      return;
    case 'node.stop-daemon':
      beginShutdown(context, config, memory, command);
      return;
    case 'node.create-container':
      handleCreateContainer(context, config, memory, command);
      return;
    case 'node.change-container':
    case 'node.copy':
      answerForContainer(context, config, memory, command);
      return;
    case 'node.start-container':
    case 'node.pause-container':
    case 'node.connect-container':
    case 'node.disconnect-container':
    case 'node.kill':
    case 'node.signal':
    case 'node.stop':
    case 'node.remove-container':
    case 'node.exec':
    case 'node.input':
    case 'node.hang':
      withDaemon(context, config, memory, (agentContext, daemon) =>
        handleContainer(agentContext, daemon, command),
      );
      return;
    default:
      unreachable(command);
  }
}

/** Assigns an ID to a control call and passes it to this node's manager (R-R208). */
function sendCall(
  context: NodeContext,
  memory: NodeMemory,
  { command, call }: Extract<NodeCommand, { readonly kind: 'node.call' }>,
): void {
  if (memory.manager === undefined) {
    answerError(context, command, notManagerError(memory));
    return;
  }
  const id = nextCallId(memory);
  const limit = context.later(requestTimeout, { kind: 'node.call-limit', call: id });
  memory.calls.set(id, { purpose: 'command', command, limit });
  callManager(context, memory.manager, {
    kind: 'call',
    route: [context.host],
    forwarded: false,
    call: { ...call, id },
  });
}

function handleReply(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  reply: ManagerReply,
): void {
  if (reply.method === 'control.lines') {
    relayLines(context, memory, reply);
    return;
  }
  if (reply.method !== 'control.done' && reply.method !== 'control.failed') {
    withAgent(
      context,
      config,
      memory,
      (agentContext, agent) => handleAgent(agentContext, agent, { kind: 'agent.reply', reply }),
      handleDesiredRole,
    );
    return;
  }
  if (logsAnswered(context, memory, reply) || attachmentAnswered(context, config, memory, reply)) return;
  const waiting = memory.calls.get(reply.id);
  if (waiting === undefined) {
    const poller = findPoller(memory.daemon, reply.id);
    if (poller !== undefined)
      withDaemon(context, config, memory, (agent) => pollAnswered(agent, poller, reply));
    else if (!renewalAnswered(context, config, memory, reply)) joinAnswered(context, config, memory, reply);
    return;
  }
  memory.calls.delete(reply.id);
  context.cancel(waiting.limit);
  if (waiting.purpose === 'leave') refuseLeave(context, waiting.command, reply);
  else context.note({ kind: 'answer', command: waiting.command, reply });
}

function callTimedOut(context: NodeContext, memory: NodeMemory, call: number): void {
  const waiting = memory.calls.get(call);
  if (waiting === undefined) return;
  memory.calls.delete(call);
  if (waiting.purpose === 'leave') refuseLeave(context, waiting.command, undefined);
  else
    answerError(context, waiting.command, { code: 'DeadlineExceeded', message: 'context deadline exceeded' });
}
