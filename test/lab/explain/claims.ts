// Checks the claims of an explanation against the world and the run record: counts, names, states, times and
// predictions. Returns a message for each false claim.

import { formatTime } from '../../../src/lab/base/time.ts';
import type { Explanation, ExplanationLink } from '../../../src/lab/explain/explanation.ts';
import {
  type Change,
  leaderOf,
  managerOn,
  type RunRecord,
  stateOf,
} from '../../../src/lab/explain/record.ts';
import { runningContainersOn } from '../../../src/lab/observe/running.ts';
import type { SwarmWorld } from '../../../src/simulation/cluster/types.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import type { Node, Service, Task } from '../../../src/simulation/model/objects.ts';
import { isTerminal, TaskState, taskStateName } from '../../../src/simulation/model/state.ts';

type Claim = readonly [pattern: RegExp, isTrue: (record: RunRecord, ...words: string[]) => boolean];

/** If a machine has rejoined, its newest node is used. */
function nodeOf({ world }: RunRecord, host: string): Node | undefined {
  const nodes = (stateOf(world)?.list('node') ?? []).filter((node) => node.description?.hostname === host);
  return nodes.sort((a, b) => b.meta.createdAt - a.meta.createdAt)[0];
}

function serviceOf({ world }: RunRecord, name: string): Service | undefined {
  return stateOf(world)?.findByName('service', name);
}

/** All current tasks of a slot such as `web.1`. */
function tasksOf(record: RunRecord, slotName: string): readonly Task[] {
  return (stateOf(record.world)?.list('task') ?? lastTasks(record)).filter(
    (task) => record.taskName(task) === slotName,
  );
}

/** The tasks as they were when the last manager stopped. */
function lastTasks(record: RunRecord): readonly Task[] {
  const tasks = new Map<string, Task>();
  for (const { event } of record.changesOf('task')) {
    if (event.action === 'remove') tasks.delete(event.before.id);
    else tasks.set(event.after.id, event.after);
  }
  return [...tasks.values()];
}

function isWanted({ desiredState }: Task): boolean {
  return desiredState <= TaskState.Running;
}

/** The machines that run a container for the slot. */
function hostsThatRun(record: RunRecord, slotName: string): readonly string[] {
  const { world } = record;
  return world.hostNames().filter((host) => {
    const memory = world.stateOf(host);
    if (memory?.role !== 'node' || world.isPaused(host)) return false;
    return [...(memory.agent?.containers.values() ?? [])].some(({ phase, taskId }) => {
      const task = memory.agent?.tasks.get(taskId)?.task;
      return phase === 'running' && task !== undefined && record.taskName(task) === slotName;
    });
  });
}

/** The tasks of a service that are meant to run and whose containers are running. */
function runningTasks({ world }: RunRecord, name: string): readonly Task[] {
  const state = stateOf(world);
  const service = state?.findByName('service', name);
  return (state?.tasksOfService(service?.id ?? '') ?? []).filter((task) => {
    const host = state?.get('node', task.nodeId)?.description?.hostname;
    if (!isWanted(task) || task.status.state !== TaskState.Running) return false;
    if (host === undefined || world.isPaused(host)) return false;
    const memory = world.stateOf(host);
    return memory?.role === 'node' && memory.agent?.containers.get(task.id)?.phase === 'running';
  });
}

function runsCount(record: RunRecord, name: string, count: string, wanted: string): boolean {
  const mode = serviceOf(record, name)?.spec.mode;
  const isAsked = mode?.kind !== 'replicated' || mode.replicas === Number(wanted);
  const { world } = record;
  const containers = world
    .hostNames()
    .flatMap((machine) => runningContainersOn(world, machine))
    .filter(({ task }) => task.serviceAnnotations.name === name);
  const healthy = containers.filter(({ isHealthy }) => isHealthy).length;
  return isAsked && Number(count) >= healthy && Number(count) <= containers.length;
}

/** Whether a node has been in one state continuously since `time`. */
function isSince(record: RunRecord, host: string, time: string, read: (node: Node) => string): boolean {
  const id = nodeOf(record, host)?.id;
  const changed = record
    .changesOf('node')
    .findLast(
      ({ event }) =>
        event.id === id &&
        (event.action === 'create' ||
          (event.action === 'update' && read(event.before) !== read(event.after))),
    );
  return changed !== undefined && formatTime(changed.at) === time;
}

/** Whether a fault hit the machine `ago` seconds ago. */
function wasAgo(record: RunRecord, host: string, ago: string): boolean {
  return record.events.some(
    (event) =>
      !record.isNoOpFault(event) &&
      Math.abs(record.world.now - event.at - Number(ago) * second) <= 0.06 * second &&
      ((event.kind === 'fault' && JSON.stringify(event.body).includes(`"${host}"`)) ||
        (event.kind === 'command' && event.to === host)),
  );
}

/** Whether clocks, disks and links are normal. Otherwise a predicted event may come late. */
function hasNormalTiming({ events }: RunRecord): boolean {
  return events.every(
    ({ kind, body }) =>
      kind !== 'fault' || !['clock', 'slow-disk', 'link', 'cut', 'partition'].includes(body.kind),
  );
}

/** The world after `seconds` more, with no further inputs. */
function later({ world }: RunRecord, seconds: number): SwarmWorld {
  const copy = world.fork();
  copy.runUntil(copy.now + Math.ceil(seconds * second));
  return copy;
}

const host = String.raw`(\w+\d)`;
const time = String.raw`(\d[\d:.]*\d)`;
const slotName = String.raw`([\w-]+\.[\w-]+)`;
const claim = (text: string, isTrue: Claim[1]): Claim => [new RegExp(text), isTrue];

const claims: readonly Claim[] = [
  // Services.
  claim(String.raw`^(\S+) runs (\d+) of (\d+) tasks`, runsCount),
  claim(`${slotName} waits for a node`, (record, name) =>
    tasksOf(record, name).some(({ status }) => status.state === TaskState.Pending),
  ),
  claim(String.raw`^(\S+) runs .*: it has converged\.`, (record, name) => {
    const mode = serviceOf(record, name)?.spec.mode;
    return mode?.kind !== 'replicated' || runningTasks(record, name).length === mode.replicas;
  }),
  claim(String.raw`^(\S+) no longer exists`, (record, name) => serviceOf(record, name) === undefined),
  claim(
    String.raw`^The updater pauses (\S+):`,
    (record, name) => serviceOf(record, name)?.updateStatus?.state === 'paused',
  ),
  claim(String.raw`^The updater rolls (\S+) back`, (record, name) =>
    /^rollback_/.test(serviceOf(record, name)?.updateStatus?.state ?? ''),
  ),
  claim(
    String.raw`^The updater of (\S+) has finished (\d+) of (\d+) slots, (\d+) in progress`,
    (record, name, done, all, now) =>
      serviceOf(record, name)?.updateStatus?.state === 'updating' &&
      Number(done) + Number(now) <= Number(all),
  ),
  claim(
    String.raw`^The update of (\S+) waits for ${slotName}`,
    (record, name, task) =>
      serviceOf(record, name)?.updateStatus?.state === 'updating' &&
      tasksOf(record, task).some(({ status }) => status.state === TaskState.Pending),
  ),
  // Tasks.
  claim(`^${slotName} is pending: `, (record, name) =>
    tasksOf(record, name).some(({ status }) => status.state === TaskState.Pending),
  ),
  claim(`^${slotName} is new: `, (record, name) =>
    tasksOf(record, name).some(({ status }) => status.state === TaskState.New),
  ),
  claim(`^${slotName} is gone: `, (record, name) =>
    tasksOf(record, name).every((task) => !isWanted(task) || task.status.state !== TaskState.Running),
  ),
  claim(
    `^${slotName} does not run: ${host}`,
    (record, name, node) => !hostsThatRun(record, name).includes(node),
  ),
  claim(`^${slotName} (?:still runs|runs for)`, (record, name) => hostsThatRun(record, name).length > 0),
  claim(`^${slotName} runs twice: `, (record, name) => hostsThatRun(record, name).length > 1),
  claim(String.raw`^${slotName} is (\w+) on ${host}`, (record, name, state, node) => {
    const told = record
      .changesOf('task')
      .map(({ event }) => (event.action === 'remove' ? event.before : event.after));
    // A change that a leader proposed but never applied is only in the store.
    return [...told, ...tasksOf(record, name)].some(
      (task) =>
        record.taskName(task) === name &&
        taskStateName(task.status.state) === state &&
        record.nodeName(task.nodeId) === node,
    );
  }),
  claim(`^The scheduler (?:puts|confirms) ${slotName} on ${host}`, (record, name, node) =>
    record
      .changesOf('task')
      .some(
        ({ event }) =>
          event.action === 'update' &&
          record.taskName(event.after) === name &&
          record.nodeName(event.after.nodeId) === node,
      ),
  ),
  claim(String.raw`^${slotName} .*; it restarts in (\d+\.\d) s`, (record, name, left) => {
    if (!hasNormalTiming(record)) return true;
    const then = later(record, Number(left) + 0.5);
    const waits = (record.state()?.list('task') ?? []).filter(
      (task) => record.taskName(task) === name && task.desiredState === TaskState.Ready,
    );
    // It may have failed again since, which ends it.
    return waits.some(({ id }) => (stateOf(then)?.get('task', id)?.desiredState ?? 0) >= TaskState.Running);
  }),
  // Machines.
  claim(`${host}(?:, which)? (?:has )?lost power`, ({ world }, name) => !world.isUp(name)),
  claim(`${host}(?:, which)? (?:is|has been) frozen`, ({ world }, name) => world.isPaused(name)),
  claim(
    String.raw`${host} (?:lost power|has had no engine for|has been frozen for|has been cut off for) (\d+\.\d) s`,
    wasAgo,
  ),
  claim(
    `^${host} (?:is|.* lists it as) down since ${time}`,
    (record, name, since) =>
      nodeOf(record, name)?.status.state === 'down' &&
      isSince(record, name, since, ({ status }) => status.state),
  ),
  claim(
    `^${host} is drained since ${time}`,
    (record, name, since) =>
      nodeOf(record, name)?.spec.availability === 'drain' &&
      isSince(record, name, since, ({ spec }) => spec.availability),
  ),
  claim(
    `^${host} is paused since ${time}`,
    (record, name, since) =>
      nodeOf(record, name)?.spec.availability === 'pause' &&
      isSince(record, name, since, ({ spec }) => spec.availability),
  ),
  claim(
    String.raw`^${host} is (?:drained|paused) .* and has (\d+)`,
    (record, name, count) => meantFor(record, name).length === Number(count),
  ),
  claim(
    `^${host} is ready`,
    (record, name) => record.world.isUp(name) && nodeOf(record, name)?.status.state === 'ready',
  ),
  claim(`^${host} is ready and (?:stays )?empty`, (record, name) => meantFor(record, name).length === 0),
  claim(`^${host} is (?:not|no longer) in the swarm`, (record, name) => nodeOf(record, name) === undefined),
  claim(String.raw`the swarm still lists it as (\w+)`, (record, state) =>
    (stateOf(record.world)?.list('node') ?? []).some(({ status }) => status.state === state),
  ),
  // Managers.
  claim(
    String.raw`^${host} leads with (\d+) of (\d+) managers`,
    ({ world }, name, followers, members) =>
      leaderOf(world)?.[0] === name &&
      2 * Number(followers) > Number(members) &&
      managerOn(world, name)?.members.size === Number(members),
  ),
  claim(
    `^${host} is the leader: it is the only`,
    ({ world }, name) => managerOn(world, name)?.members.size === 1,
  ),
  claim(
    `^${host} still acts as the leader`,
    ({ world }, name) => managerOn(world, name)?.leadership !== undefined,
  ),
  claim('[Tt]here is no leader', ({ world }) => leaderOf(world) === undefined),
  claim(
    String.raw`(\d+) of (\d+) managers.*; a quorum needs (\d+)`,
    (_, there, members, needed) =>
      Number(needed) === Math.floor(Number(members) / 2) + 1 && Number(there) < Number(needed),
  ),
  claim(String.raw`^${host} wins term (\d+)`, wonTerm),
  claim(String.raw`; ${host} wins term (\d+)`, wonTerm),
  claim('it qualifies now', ({ world }) => leaderOf(world) !== undefined),
];

function wonTerm({ notes }: RunRecord, name: string, term: string): boolean {
  return notes.some(
    ({ host: on, note }) => note.kind === 'raft.elected' && on === name && note.term === Number(term),
  );
}

/** The tasks that are meant to run on a machine. */
function meantFor(record: RunRecord, name: string): readonly Task[] {
  const tasks = stateOf(record.world)?.tasksOfNode(nodeOf(record, name)?.id ?? '') ?? [];
  return tasks.filter((task) => isWanted(task) && !isTerminal(task.status.state));
}

/** What each kind of sentence in a chain claims about its event. */
const eventClaims: readonly (readonly [
  RegExp,
  (record: RunRecord, changes: readonly Change[], ...words: string[]) => boolean,
])[] = [
  [
    /^The dispatcher marks (\S+) (\w+)\.$/,
    (record, changes, name, state) =>
      changes.some(
        ({ event }) =>
          event.kind === 'node' &&
          event.action !== 'remove' &&
          event.after.status.state === state &&
          record.nodeName(event.id) === name,
      ),
  ],
  [
    /^The orchestrator creates (\S+) with/,
    (record, changes, name) =>
      changes.some(
        ({ event }) =>
          event.kind === 'task' && event.action === 'create' && record.taskName(event.after) === name,
      ),
  ],
  [
    /^The orchestrator tells (\S+) on \S+ to stop\.$/,
    (record, changes, name) =>
      changes.some(
        ({ event }) =>
          event.kind === 'task' &&
          event.action === 'update' &&
          !isWanted(event.after) &&
          record.taskName(event.after) === name,
      ),
  ],
  [
    /^The control API (creates|removes) the service (\S+)\.$/,
    (_, changes, verb, name) =>
      changes.some(({ event }) => {
        if (event.kind !== 'service' || event.action === 'update') return false;
        const { spec } = event.action === 'remove' ? event.before : event.after;
        return spec.name === name && (event.action === 'remove') === (verb === 'removes');
      }),
  ],
];

function falseEventClaims(record: RunRecord, { event, sentence }: ExplanationLink): readonly string[] {
  return eventClaims.flatMap(([pattern, isTrue]) => {
    const found = pattern.exec(sentence);
    const changes = record.changesIn(event);
    return found === null || isTrue(record, changes, ...found.slice(1))
      ? []
      : [`it did not happen: ${sentence}`];
  });
}

/** Names in the text of machines and tasks that never existed. */
function unknownNames(record: RunRecord, text: string): readonly string[] {
  const hosts = record.world.hostNames();
  const seats = new Set(
    record
      .changesOf('task')
      .flatMap(({ event }) => (event.action === 'create' ? [record.taskName(event.after)] : [])),
  );
  const named = text.match(/\b(?:manager|worker)\d+\b/g) ?? [];
  const tasks = text.match(/\b(?:web|db|log)\.\d+\b/g) ?? [];
  return [...named.filter((name) => !hosts.includes(name)), ...tasks.filter((name) => !seats.has(name))].map(
    (name) => `there is no ${name}: ${text}`,
  );
}

/** All false claims of an explanation. */
export function falseClaims(record: RunRecord, explanation: Explanation): readonly string[] {
  const { chain, ifOnly = '', line, next = '', youCan = '' } = explanation;
  const wrong = claims.flatMap(([pattern, isTrue]) => {
    const found = pattern.exec(line);
    return found === null || isTrue(record, ...found.slice(1)) ? [] : [`not so: ${line}`];
  });
  const forces = youCan.includes('force-new-cluster');
  return [
    ...new Set(wrong),
    ...chain.flatMap((link) => falseEventClaims(record, link)),
    ...[line, next, ifOnly, youCan, ...chain.map(({ sentence }) => sentence)].flatMap((text) =>
      unknownNames(record, text),
    ),
    ...(forces && hasMajority(record.world) ? [`a majority lives: ${youCan}`] : []),
  ];
}

/** Whether a majority of some manager's member list is running and reachable. */
function hasMajority(world: SwarmWorld): boolean {
  const running = world
    .hostNames()
    .filter((name) => managerOn(world, name) !== undefined && !world.isPaused(name));
  return running.some((name) => {
    const members = [...(managerOn(world, name)?.members.values() ?? [])];
    const near = members.filter(
      (member) =>
        running.includes(member.host) &&
        !world.isCut(name, member.host) &&
        !world.isCut(member.host, name) &&
        !world.isClosed(member.host, '2377/tcp'),
    );
    return !world.isClosed(name, '2377/tcp') && 2 * near.length > members.length;
  });
}
