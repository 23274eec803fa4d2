// Explains network faults that the managers cannot see: a firewall between machines, or links with a small
// MTU. A fault is diagnosed as an operator would do it: by sending requests in a copy of the world, once with
// the fault and once without.

import { espPort, overlayPortOf, receivesEsp } from '../../../simulation/cluster/ports.ts';
import type { Target } from '../../../simulation/cluster/traffic/requests.ts';
import type { SwarmTypes } from '../../../simulation/cluster/types.ts';
import { isIngress } from '../../../simulation/manager/allocator/ports.ts';
import { millisecond, minute, second } from '../../../simulation/model/duration.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import { defaultMtu, vxlanOverhead } from '../../../simulation/model/networking/traffic.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import type { Input } from '../../../simulation/sim/event.ts';
import { compareStrings } from '../../base/wording.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type CitedRule, type Draft, type PrintedStep, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { testedRemedy } from '../future/trial.ts';
import { rootLink } from '../origins/links.ts';
import { list } from '../phrases.ts';
import type { Event, RunRecord } from '../record.ts';

/** A network fault that is currently in effect. */
export interface NetworkFault {
  /** The events that injected the fault. */
  readonly causes: readonly Event[];
  /** A clause to follow "but", such as `4789/udp is closed on worker1`. */
  readonly text: Message;
  /** `text` in the past tense. */
  readonly pastText: Message;
  readonly undo: readonly Input<SwarmTypes>[];
  /** The description of `undo`. */
  readonly repairs: readonly Message[];
  readonly rule: CitedRule;
  readonly blocksGossip: boolean;
}

const gossipPort = '7946';
const gossipPorts = ['7946/udp', '7946/tcp'];

/**
 * All faults that may keep requests from reaching containers, newest first.
 * @param isLookup return only the faults that block gossip, because nodes learn DNS names only through gossip
 */
function activeNetworkFaults(record: RunRecord, isLookup = false): readonly NetworkFault[] {
  const found = new Map<string, NetworkFault>();
  const closings = new Map<string, Map<string, Event>>();
  for (const event of record.faults.toReversed()) {
    const { body } = event;
    for (const [host, closed] of portsClosedBy(record, body)) {
      const port = gossipPorts.includes(closed) ? gossipPort : closed;
      const hosts = closings.get(port) ?? new Map<string, Event>();
      if (hosts.has(host)) continue;
      closings.set(port, hosts.set(host, event));
      found.set(`${host}:${port}`, closedPort(port, new Map([[host, event]])));
    }
    if (body.kind === 'link' && body.settings.mtu !== undefined) {
      const hosts = [...new Set([...body.from, ...body.to])].sort(compareStrings);
      // The latest setting wins, and applies in both directions.
      if (!found.has(hosts.join())) found.set(hosts.join(), lowMtu(event, hosts, body.settings.mtu));
    }
  }
  // If a port is closed at both ends, opening it on one machine does not help.
  const everywhere = [...closings].flatMap(([port, hosts]) =>
    hosts.size > 1 ? [closedPort(port, hosts)] : [],
  );
  // Opening one port does not help either if gossip and overlay traffic are both blocked.
  const ports = [...closings].map(([port, hosts]) => closedPort(port, hosts));
  if (isLookup) ports.sort((a, b) => Number(b.blocksGossip) - Number(a.blocksGossip));
  return [...found.values(), ...everywhere, ...combinedFault(ports)].filter(
    ({ undo, blocksGossip }) => undo.length > 0 && (blocksGossip || !isLookup),
  );
}

/** What is still in effect of a fault that was diagnosed earlier in the run; undefined if it has been repaired. */
export function remainderOf(
  record: RunRecord,
  fault: NetworkFault,
  isLookup: boolean,
): NetworkFault | undefined {
  const seqs = new Set(fault.causes.map(({ seq }) => seq));
  return activeNetworkFaults(record, isLookup)
    .filter(({ causes, undo }) => causes.every(({ seq }) => seqs.has(seq)) && isPartOf(undo, fault.undo))
    .sort((a, b) => b.undo.length - a.undo.length)[0];
}

function isPartOf(part: NetworkFault['undo'], whole: NetworkFault['undo']): boolean {
  return part.every((input) => whole.some((other) => equalData(input, other)));
}

/** Merges several faults into one. Returns an empty list if there are fewer than two. */
function combinedFault([first, ...others]: readonly NetworkFault[]): readonly NetworkFault[] {
  if (first === undefined || others.length === 0) return [];
  const all = [first, ...others];
  return [
    {
      ...first,
      causes: [...new Set(all.flatMap(({ causes }) => causes))],
      undo: all.flatMap(({ undo }) => undo),
      repairs: all.flatMap(({ repairs }) => repairs),
    },
  ];
}

/** The overlay and gossip ports that a fault has closed and that are still closed, as pairs of host and port. */
function portsClosedBy({ world }: RunRecord, input: Event['body']): readonly (readonly [string, string])[] {
  if (input.kind !== 'close' && input.kind !== 'firewall') return [];
  const { host } = input;
  const peers = world.hostNames().filter((name) => name !== host && world.configOf(name).role === 'node');
  const closes = (port: string, peer: string): boolean =>
    world.isClosed(host, port, peer) &&
    (input.kind === 'close' ? input.port === port : !world.admits(input.firewall, host, port, peer));
  const state = world.stateOf(host);
  return [overlayPortOf(state), ...(receivesEsp(state) ? [espPort] : []), ...gossipPorts]
    .filter((port) => peers.some((peer) => closes(port, peer)))
    .map((port) => [host, port]);
}

/** @param closings by host, the fault that closed the port there */
function closedPort(port: string, closings: ReadonlyMap<string, Event>): NetworkFault {
  const isGossip = port === gossipPort;
  const hosts = [...closings.keys()].sort(compareStrings);
  return {
    causes: [...closings.values()].reverse(),
    text: msg('portClosed', port, list(hosts, 3)),
    pastText: msg('portWasClosed', port, list(hosts, 3)),
    undo: hosts.flatMap((host) =>
      (isGossip ? gossipPorts : [port]).map(
        (each): Input<SwarmTypes> => ({ kind: 'fault', fault: { kind: 'open', host, port: each } }),
      ),
    ),
    repairs: [msg('openPort', port, list(hosts))],
    blocksGossip: isGossip,
    rule: isGossip ? sourceRule('R-N1', msg('ruleGossipPort')) : sourceRule('R-N17', msg('ruleVxlanPort')),
    ...(port === espPort && {
      text: msg('espDropped', list(hosts, 3)),
      pastText: msg('espWasDropped', list(hosts, 3)),
      repairs: [msg('allowEsp', list(hosts))],
      rule: sourceRule('R-N29', msg('ruleEsp')),
    }),
  };
}

function lowMtu(cause: Event, hosts: readonly string[], mtu: number): NetworkFault {
  const settings = { mtu: defaultMtu };
  return {
    causes: [cause],
    blocksGossip: false,
    text: msg('largeResponsesLost', mtu - vxlanOverhead, list(hosts, 3)),
    pastText: msg('largeResponsesWereLost', mtu - vxlanOverhead, list(hosts, 3)),
    undo:
      mtu < defaultMtu ? [{ kind: 'fault', fault: { kind: 'link', from: hosts, to: hosts, settings } }] : [],
    repairs: [msg('raiseMtu', defaultMtu, list(hosts, 3))],
    rule: sourceRule('R-N18', msg('ruleMtu')),
  };
}

export function isSuccess(ending: { readonly kind: string; readonly status?: number }): boolean {
  return ending.kind === 'response' && (ending.status ?? 0) < 500;
}

/** A source of test requests: the sending machine and the target. */
export interface RequestSource {
  readonly host: string;
  readonly target: Target;
}

/** The outcome of the test requests. */
interface RequestTally {
  /** Requests without a response. */
  readonly failed: number;
  /** Responses with an error status. */
  readonly errors: number;
  /**
   * One key per client, responding task and sample window. Windows are needed because nodes that declare each
   * other failed may later reconnect.
   */
  readonly reached: ReadonlySet<string>;
}

/** A sample window, long enough for every task to get a request. */
const sampleWindow = 5 * second;
const windowCount = 6;
/** How long nodes may take to rediscover each other. */
const recoveryTime = minute;
const requestTimeout = 5 * second;
/** Test requests are numbered from here, above any real request stream. */
export const firstTestStream = Number.MAX_SAFE_INTEGER - 1_000;

interface ProbeOptions {
  /** Inputs to inject first. */
  readonly undo?: readonly Input<SwarmTypes>[];
  /** Microseconds until the requests begin. Default: the time in which the network recovers. */
  readonly delay?: number;
  /** Microseconds from one request to the next. */
  readonly every?: number;
  /** Send all requests over one connection. */
  readonly keepAlive?: boolean;
}

/** Sends `count` requests from each source in a copy of the world. */
export function sendTestRequests(
  { world }: Pick<RunRecord, 'world'>,
  sources: readonly RequestSource[],
  count: number,
  { undo = [], delay = recoveryTime, every = 100 * millisecond, keepAlive = false }: ProbeOptions = {},
): RequestTally {
  const copy = world.fork();
  const reached = new Set<string>();
  let [failed, errors, ended] = [0, 0, 0];
  copy.watch({
    note: (_host, note) => {
      if (note.kind !== 'request.ended' || note.stream < firstTestStream) return;
      ended += 1;
      if (note.ending.kind !== 'response') {
        failed += 1;
        return;
      }
      reached.add(`${note.stream}/${note.ending.by.taskId}/${Math.floor(copy.now / sampleWindow)}`);
      if (!isSuccess(note.ending)) errors += 1;
    },
  });
  const send = (first: number, requests: number): void =>
    sources.forEach(({ host, target }, i) => {
      const stream = {
        stream: first + i,
        target,
        every,
        timeout: requestTimeout,
        keepAlive,
        count: requests,
      };
      if (copy.isUp(host))
        copy.inject({ kind: 'command', host, body: { kind: 'requests.start', ...stream } });
    });
  for (const input of undo) copy.inject(input);
  // Nodes start monitoring each other only after the first request.
  send(firstTestStream - sources.length, 1);
  copy.runUntil(copy.now + delay);
  send(firstTestStream, count);
  const end = copy.now + 2 * requestTimeout + count * every;
  while (ended < sources.length * count && copy.step(end)) {}
  return { failed, errors, reached };
}

/**
 * Finds the fault whose removal lets more requests succeed or reach more tasks.
 * @param tasks how many tasks share the requests
 * @param world the world to try it in
 * @param isLookup whether the requests have failed on name resolution
 */
export function diagnoseNetworkFault(
  record: RunRecord,
  sources: readonly RequestSource[],
  tasks: number,
  world = record.world,
  isLookup = false,
): NetworkFault | undefined {
  const all = activeNetworkFaults(record, isLookup);
  if (all.length === 0 || sources.length === 0) return undefined;
  const perWindow = 2 * Math.min(Math.max(1, tasks), maxTasks);
  const every = Math.floor(sampleWindow / perWindow);
  const now = sendTestRequests({ world }, sources, windowCount * perWindow, { every });
  return all.find(({ undo }) => {
    const fixed = sendTestRequests({ world }, sources, windowCount * perWindow, { every, undo });
    return fixed.failed < now.failed || fixed.reached.size > now.reached.size + sources.length;
  });
}

/** Suggests repairing a diagnosed fault or, if requests would still fail, a wider fault that includes it. */
export function networkAdvice(
  record: RunRecord,
  fault: NetworkFault,
  sources: readonly RequestSource[],
): readonly PrintedStep[] | undefined {
  const wider = activeNetworkFaults(record).filter(({ undo }) => isPartOf(fault.undo, undo));
  const candidates = [fault, ...wider].map(({ repairs, undo }) =>
    repairs.map((text, i) => ({ text, inputs: i === 0 ? undo : [] })),
  );
  return testedRemedy(record, candidates, {
    remainder: (world) =>
      sendTestRequests({ world }, sources, 2 * maxTasks).failed > 0 ? msg('requestsStillFail') : undefined,
  });
}

/**
 * Explains why a service whose tasks are all running is not reachable from everywhere.
 * @param summary the start of the line, which says how many tasks are running
 */
export function explainUnreachable(record: RunRecord, service: Service, summary: Message): Draft | undefined {
  if (activeNetworkFaults(record).length === 0) return undefined;
  const tasks = (record.state()?.tasksOfService(service.id) ?? []).filter(isRunning);
  const clients = clientsOf(record, service);
  const found = diagnoseNetworkFault(record, clients, tasks.length);
  if (found === undefined) return undefined;
  const { causes, text, rule } = found;
  const youCan = networkAdvice(record, found, clients);
  return {
    subject: service.spec.name,
    line: msg('but', summary, text),
    chain: chainOf(causes.map((cause) => rootLink(record, cause))),
    rule,
    ...(youCan && { youCan }),
  };
}

/** Limits for test requests. A sample of the tasks and clients is enough for a diagnosis. */
const maxTasks = 10;
const maxClients = 5;

function isRunning({ desiredState, status }: Task): boolean {
  return desiredState <= TaskState.Running && status.state === TaskState.Running;
}

/**
 * The clients of a service: its published port on each machine, or the containers that share a network with
 * it.
 */
function clientsOf(record: RunRecord, service: Service): readonly RequestSource[] {
  const state = record.state();
  const port = service.endpoint?.ports.find(isIngress);
  if (port !== undefined) {
    const nodes = (state?.list('node') ?? []).map(({ id }) => record.nodeName(id));
    return nodes.slice(0, maxClients).map((host) => ({
      host,
      target: { kind: 'port', host, port: port.publishedPort, protocol: port.protocol },
    }));
  }
  const networks = new Set(service.spec.task.networks.map(({ target }) => target));
  return (state?.list('task') ?? [])
    .filter((task) => isRunning(task) && task.networks.some(({ networkId }) => networks.has(networkId)))
    .slice(0, maxClients)
    .map(({ id, nodeId }) => ({
      host: record.nodeName(nodeId),
      target: { kind: 'container', taskId: id, to: service.spec.name, port: 80 },
    }));
}
