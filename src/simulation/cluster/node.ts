// The program of a node: a Docker Engine in swarm mode. It runs a manager and an agent, joins and leaves
// swarms, and handles operators' commands. Its swarm membership is on disk; the rest is volatile.

import { handleAgent, isStandaloneTimer } from '../agent/agent.ts';
import { serveOnHostPort } from '../agent/network/forward.ts';
import { handleNetworkMessage, type NodeTraffic } from '../agent/network/network.ts';
import { requestFrom } from '../agent/network/outgoing.ts';
import { isQuery } from '../agent/network/queries.ts';
import { backendConnected } from '../agent/proxy/requests.ts';
import { resumeReports } from '../agent/reports.ts';
import { expireElectionTimeout, handOverTo } from '../manager/experiments.ts';
import { callManager, handleManager } from '../manager/manager.ts';
import { passReply } from '../manager/reply.ts';
import type { GossipMessage } from '../model/networking/traffic.ts';
import { unreachable } from '../sim/assert.ts';
import { resume } from './boot.ts';
import { callTimedOut, handleReply, sendCall } from './calls.ts';
import { answerForContainer, handleContainer, handleCreateContainer } from './daemon/containers.ts';
import { imageLookedUp, lookUpImage, lookUpTimedOut } from './daemon/distribution.ts';
import { changeImage } from './daemon/images.ts';
import { createLocalNetwork, removeLocalNetwork } from './daemon/local-networks.ts';
import {
  commandPullTimedOut,
  commandTransferEnded,
  commandTransferStarted,
  pullImage,
} from './daemon/pull-command.ts';
import { beginShutdown, continueShutdown, refuseMessage } from './daemon/shutdown.ts';
import { stopAwaitingSwarm } from './daemon/startup.ts';
import { ensureVolume, removeVolume, writeVolume } from './daemon/volumes.ts';
import { breakStaleStreams, closeLogs, logsTimedOut, openLogs } from './logs.ts';
import { answerError, daemonContext, type NodeContext, withAgent } from './membership/identity.ts';
import { handleInit, notManagerError } from './membership/init.ts';
import {
  beginJoin,
  joinRetry,
  joinTimedOut,
  refuseConnection,
  withPresentedCertificate,
} from './membership/join.ts';
import { finishLeaving, leaveSwarm } from './membership/leave.ts';
import { syncLock, tryUnlock } from './membership/lock.ts';
import { handleRemoval, handleRemovalTimer, renew, restartSwarmNode } from './membership/role.ts';
import { handleRequests, type RequestsContext, refuse, requestsContext } from './traffic/requests.ts';
import type { NodeCommand, NodeConfig, NodeMemory, SwarmTypes } from './types.ts';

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
      if (memory.agent?.stuckReport !== undefined) withAgent(context, config, memory, resumeReports);
      breakStaleStreams(context, memory);
      syncLock(context, memory);
      handleRemoval(context, config, memory);
      return;
    case 'raft.probe':
      context.send(context.from, { ...body, kind: 'raft.probed', listening: memory.manager !== undefined });
      return;
    case 'raft.check':
      // A joining manager answers health checks before it runs (R-R121).
      if (memory.manager !== undefined || memory.joining !== undefined) {
        context.send(context.from, { ...body, kind: 'raft.healthy' });
      } else refuseMessage(context, config, body);
      return;
    case 'call':
      if (memory.manager === undefined) refuseConnection(context, config, body);
      else if (memory.agent?.ownSocket === 'join address' && context.from === context.host) {
        callManager(context, memory.manager, { ...body, isFirstSession: true });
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
      handleAgent(daemonContext(context, config, memory), memory.daemon, body);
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
      memory.managerStarting = undefined;
      return;
    case 'node.join-retry':
      joinRetry(context, config, memory);
      return;
    case 'node.join-limit':
      joinTimedOut(context, memory, body.command);
      return;
    case 'node.restart-swarm':
      restartSwarmNode(context, config, memory);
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
      else if (!serveOnHostPort(daemonContext(context, config, memory), memory.daemon, body))
        refuse(context, body);
      return;
    case 'overlay.request':
    case 'overlay.connected':
    case 'overlay.answered':
    case 'gossip.news':
    case 'gossip.sync':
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
    case 'requests.alarm':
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
  handleNetworkMessage(daemonContext(context, config, memory), memory.daemon, context.from, message);
}

/** The context for clients on this machine and in its containers. */
function nodeRequests(context: NodeContext, config: NodeConfig, memory: NodeMemory): RequestsContext {
  return requestsContext(context, config.addr, (numbers, target) =>
    requestFrom(
      daemonContext(context, config, memory),
      memory.daemon,
      { ...numbers, http: target.http },
      target,
    ),
  );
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
      // The engine has validated the options.
      ensureVolume(context, memory, command.name, { ...command, driver: 'local' });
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
    case 'node.reset-unit':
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
      handleContainer(daemonContext(context, config, memory), memory.daemon, command);
      return;
    default:
      unreachable(command);
  }
}
