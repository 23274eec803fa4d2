// The program of every host in a swarm's world. Dispatches by role: node, registry, external client or load
// balancer.

import { electionStream, raftEnvironment } from '../manager/raft-environment.ts';
import { ticksToElection } from '../raft/index.ts';
import { redrawElectionTimeout } from '../raft/role.ts';
import { assert } from '../sim/assert.ts';
import type { Context, Program } from '../sim/context.ts';
import { bootNode, keepNode } from './boot.ts';
import { isKilled, needsDaemon, refuseMessage } from './daemon/shutdown.ts';
import { continueStartup } from './daemon/startup.ts';
import { isAdmitted, refuseStranger } from './membership/admission.ts';
import { isLockedOut, needsCertificate } from './membership/certificate.ts';
import { advertisedBy, type NodeContext, storedSwarmId, swarmIdOf } from './membership/identity.ts';
import { checkCertificate } from './membership/role.ts';
import { handleNode } from './node.ts';
import { drawPhases } from './phases.ts';
import { bypassesFirewall, missesSocket, outerPortOf, packetOf, portOf } from './ports.ts';
import { handleRegistry } from './registry-host.ts';
import { bootLoadBalancer, handleLoadBalancer } from './traffic/load-balancer.ts';
import { handleRequests, type Requests, refuse, requestsContext } from './traffic/requests.ts';
import type { ClientConfig, NodeConfig, NodeMemory, SwarmTypes } from './types.ts';

export const swarmProgram: Program<SwarmTypes> = {
  boot(context, kept) {
    const { config } = context;
    switch (config.role) {
      case 'node':
        return bootNode(context, config, kept);
      case 'registry':
        return { role: 'registry' };
      case 'client':
        return { role: 'client', requests: undefined };
      case 'load-balancer':
        return bootLoadBalancer(context, config);
    }
  },

  keep: (state) => (state.role === 'node' ? keepNode(state) : undefined),

  handle(context, state, body) {
    const { config } = context;
    switch (config.role) {
      case 'node':
        assert(state.role === 'node', 'a node has node state');
        if (missesSocket(context, state, body)) refuseMessage(context, config, body);
        else handleOnNode(context, config, state, body);
        return;
      case 'registry':
        assert(state.role === 'registry', 'a registry has registry state');
        handleRegistry(context, config, state, body);
        return;
      case 'client':
        assert(state.role === 'client', 'a client has client state');
        handleClient(context, config, state, body);
        return;
      case 'load-balancer':
        assert(state.role === 'load-balancer', 'a load balancer has load balancer state');
        switch (body.kind) {
          case 'balancer.check':
          case 'balancer.retry':
          case 'balancer.again':
          case 'balancer.timeout':
          case 'request':
          case 'request.connected':
          case 'request.answered':
            handleLoadBalancer(context, config, state, body);
        }
        return;
    }
  },

  redraw(context, state, rewind) {
    const raft = state.role === 'node' ? state.manager?.raft : undefined;
    if (raft === undefined || ticksToElection(raft) <= 0) return;
    // The manager gets the timeout that it would have in a run that began with the new seed.
    rewind(electionStream(context));
    redrawElectionTimeout(raft, raftEnvironment(context));
  },

  drawPhases,

  refuse(context, body) {
    if (context.config.role === 'node') refuseMessage(context, context.config, body);
  },

  credentialOf(state, disk) {
    if (state === undefined) return storedSwarmId(disk);
    return state.role === 'node' ? swarmIdOf(state) : undefined;
  },

  portOf,
  outerPortOf,
  packetOf,
  // A watcher adds the client sooner than the workload would, and that must make no difference.
  sharesIsolations: ({ role }) => role === 'client',
  // This runs for every message, and reading a property is faster than `in`.
  isProbe: ({ probe }: { readonly kind: string; readonly probe?: unknown }) => probe !== undefined,
  bypassesFirewall,
  addressOf: (config) => (config.role === 'registry' ? '' : config.addr),
  advertisedBy,
  withAddress: (config, addr) => (config.role === 'registry' ? config : { ...config, addr }),
};

/** Passes an event to a node, unless it is a message that the node cannot receive in its state. */
function handleOnNode(
  context: Context<SwarmTypes>,
  config: NodeConfig,
  memory: NodeMemory,
  body: SwarmTypes['body'],
): void {
  if (body.kind === 'agent.heartbeat' || body.kind === 'agent.connect') checkCertificate(context, memory);
  if (!isAdmitted(context, memory, body)) refuseStranger(context, config, memory, body);
  else if (isKilled(memory)) {
    const muted = mutedContext(context, (_, sent) => needsDaemon(sent));
    if (needsDaemon(body)) refuseMessage(context, config, body);
    else handleNode(muted, config, memory, body);
  } else if (!isLockedOut(memory)) handleNode(context, config, memory, body);
  else if (context.from === '' || context.from === context.host || !needsCertificate(body)) {
    const muted = mutedContext(context, (to, sent) => to !== context.host && needsCertificate(sent));
    handleNode(muted, config, memory, body);
  }
  continueStartup(context, config, memory);
}

function handleClient(
  context: Context<SwarmTypes>,
  { addr }: ClientConfig,
  memory: { requests: Requests | undefined },
  body: SwarmTypes['body'],
): void {
  switch (body.kind) {
    case 'requests.start':
    case 'requests.stop':
    case 'requests.alarm':
    case 'requests.next':
    case 'requests.again':
    case 'requests.timeout':
    case 'request.answered':
      handleRequests(
        requestsContext(context, addr, () => undefined),
        memory,
        body,
      );
      return;
    case 'request':
      refuse(context, body);
  }
}

/** The context of a node that cannot send some kinds of messages. */
function mutedContext(
  context: NodeContext,
  isDropped: (to: string, body: SwarmTypes['body']) => boolean,
): NodeContext {
  return {
    host: context.host,
    config: context.config,
    from: context.from,
    credential: context.credential,
    watched: context.watched,
    shared: context.shared,
    send(to, body) {
      if (!isDropped(to, body)) context.send(to, body);
    },
    addresses: context.addresses,
    hosts: () => context.hosts(),
    hostIndex: () => context.hostIndex(),
    hasDevice: (name) => context.hasDevice(name),
    peek: (host, port) => context.peek(host, port),
    now: () => context.now(),
    later: (delay, body) => context.later(delay, body),
    cancel: (timerId) => context.cancel(timerId),
    random: (stream, bound) => context.random(stream, bound),
    randomNow: (name, bound) => context.randomNow(name, bound),
    race: (race, subject) => context.race(race, subject),
    append: (file, record) => context.append(file, record),
    replace: (file, records) => context.replace(file, records),
    sync: (body) => context.sync(body),
    read: (file) => context.read(file),
    files: () => context.files(),
    note: (note) => context.note(note),
    exit: (exit) => context.exit(exit),
    mix: (value) => context.mix(value),
  };
}
