// Checks the English headline against a world. It reads the sentences, and finds each fact in the machines' memory,
// the links and the managers' stores, so it shares no code with the view model or the headline.

import type { Container } from '../../../src/simulation/agent/container.ts';
import type { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import type { Service, Task } from '../../../src/simulation/model/objects.ts';
import { TaskState } from '../../../src/simulation/model/state.ts';
import { reader } from '../../../src/simulation/store/store.ts';

const numbers = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];
const numberOf = (word = '') => (/^\d/.test(word) ? Number(word) : numbers.indexOf(word.toLowerCase()));
const namesOf = (list = '') => list.split(/, | and /).filter((name) => !/^\d+ more$/.test(name));
const isWanted = ({ desiredState }: Task) => desiredState <= TaskState.Running;
const hasExited = ({ status }: Task) =>
  [TaskState.Complete, TaskState.Failed, TaskState.Rejected].some((state) => state === status.state);
const checkOf = ({ healthCheck }: Container) => healthCheck?.test.slice(1).join(' ');

/** The facts of a world in which a manager runs. With several swarms, those of the newest store. */
function factsOf(swarm: Swarm) {
  const { world } = swarm;
  const machines = swarm.machines.map(({ name }) => name);
  const managers = swarm.managers().toSorted(([, a], [, b]) => b.store.version - a.store.version);
  const newest = managers[0]?.[1];
  if (newest === undefined) return undefined;
  const state = reader(newest.store);
  const linked = (a: string, b: string) => a === b || !(world.isCut(a, b) || world.isCut(b, a));
  const voters = [...newest.members.values()]
    .filter(({ host, nodeId }) => swarm.managerOf(host)?.self.nodeId === nodeId && !world.isPaused(host))
    .map(({ host }) => host);
  const needed = Math.floor(newest.members.size / 2) + 1;
  // Raft sends a response over a connection of its own, so both managers must accept one.
  const listen = (a: string, b: string) =>
    a === b || [a, b].every((host) => !world.isClosed(host, '2377/tcp'));
  const reach = (host: string) => voters.filter((other) => linked(host, other) && listen(host, other)).length;
  const able = voters.filter((host) => reach(host) >= needed);
  const isCutOff = (name: string) => !able.some((host) => linked(name, host));
  const containers = machines.flatMap((machine) => {
    const agent = swarm.memoryOf(machine)?.agent;
    return [...(agent?.containers.values() ?? [])].flatMap((container) => {
      const task = agent?.tasks.get(container.taskId)?.task;
      return task === undefined ? [] : [{ machine, task, container }];
    });
  });
  const live = containers.filter(
    ({ machine, container }) => container.phase === 'running' && !world.isPaused(machine),
  );
  const serving = live.filter(
    ({ container }) => !container.paused && ['none', 'healthy'].includes(container.health.status),
  );
  const services = state.list('service').filter(({ jobStatus }) => jobStatus === undefined);
  const countOf = ({ id, spec: { mode } }: Service) => {
    const tasks = state.tasksOfService(id).filter(isWanted);
    return {
      running: serving.filter(({ task }) => task.serviceId === id).length,
      wanted: mode.kind === 'replicated' ? mode.replicas : new Set(tasks.map(({ nodeId }) => nodeId)).size,
    };
  };
  const nodeOf = (machine: string) => {
    const id = swarm.memoryOf(machine)?.identity?.nodeId;
    return id === undefined ? undefined : state.get('node', id);
  };
  /** With the status that its agent has, if that is newer. */
  const tasksOf = ({ id }: Service) =>
    state.tasksOfService(id).map((task) => {
      const local = machines
        .map((name) => swarm.memoryOf(name)?.agent?.tasks.get(task.id)?.task)
        .find(Boolean);
      return local !== undefined && local.status.state > task.status.state
        ? { ...task, status: local.status }
        : task;
    });
  const roleOf = (host: string) => swarm.managerOf(host)?.raft.role;
  return {
    ...{ swarm, world, machines, managers, state, services, containers, live, serving, able },
    ...{ countOf, tasksOf, nodeOf, roleOf, isCutOff },
    missingVotes: needed - Math.max(0, ...voters.map(reach)),
    isLed: voters.some((host) => roleOf(host) === 'leader'),
    healthyNodes: machines.filter(
      (name) =>
        nodeOf(name) !== undefined &&
        nodeOf(name)?.status.state !== 'down' &&
        !world.isPaused(name) &&
        !isCutOff(name),
    ),
  };
}

type Facts = NonNullable<ReturnType<typeof factsOf>>;

/** @param about the services that the headline is about */
type Test = (facts: Facts, about: readonly Service[], ...captures: string[]) => boolean;

const short = (facts: Facts, about: readonly Service[]) =>
  about.filter((each) => facts.countOf(each).running < facts.countOf(each).wanted);
/** The tasks of the services that run too few. */
const tasksOfShort = (facts: Facts, about: readonly Service[]) => short(facts, about).flatMap(facts.tasksOf);
const absent = (facts: Facts, about: readonly Service[]) =>
  tasksOfShort(facts, about).filter(
    (task) => isWanted(task) && !facts.serving.some((each) => each.task.id === task.id),
  );
const isUnplaceable = (task: Task) => isWanted(task) && task.status.err.startsWith('no suitable node');
const containersOf = (all: Facts['containers'], about: readonly Service[]) =>
  all.filter(({ task }) => about.some(({ id }) => id === task.serviceId)).map(({ container }) => container);
const hasSuccessor = (task: Task, all: readonly Task[]) =>
  all.some(
    (other) =>
      other.serviceId === task.serviceId &&
      (task.slot === 0 ? other.nodeId === task.nodeId : other.slot === task.slot) &&
      other.meta.createdAt > task.meta.createdAt,
  );
const every =
  (test: (facts: Facts, machine: string) => boolean): Test =>
  (facts, _, list) =>
    namesOf(list).every((name) => test(facts, name));

function isCount(facts: Facts, about: readonly Service[], running: number, wanted: number): boolean {
  const counts = about.map(facts.countOf);
  const sum = (of: (count: (typeof counts)[number]) => number) =>
    counts.reduce((all, each) => all + of(each), 0);
  // Only the headline of one service counts surplus tasks, which would otherwise hide those that another one lacks.
  const hasSurplus = about.length === 1 && running > wanted;
  return (
    sum((each) => (hasSurplus ? each.running : Math.min(each.running, each.wanted))) === running &&
    sum((each) => each.wanted) === wanted
  );
}

const isCheckFailing: Test = (facts, about, command) =>
  containersOf(facts.containers, about).some(
    (each) => each.health.failures > 0 && (!command || checkOf(each) === command),
  );

/** The running container of a postgres task, and the volume that has its data directory. */
interface Database {
  readonly slot: string;
  readonly machine: string;
  readonly taskId: string;
  readonly volume: string;
  readonly volumeCreatedAt: unknown;
}

function databasesOf(swarm: Swarm): readonly Database[] {
  return swarm.machines.flatMap(({ name: machine }) => {
    const { agent, volumeInfo } = swarm.memoryOf(machine) ?? {};
    return [...(agent?.containers.values() ?? [])].flatMap(({ taskId, phase, mounts }) => {
      const task = agent?.tasks.get(taskId)?.task;
      const volume = mounts.find(({ target }) => target.startsWith('/var/lib/postgresql'))?.source;
      if (task === undefined || volume === undefined || phase !== 'running' || swarm.world.isPaused(machine))
        return [];
      const slot = `${task.serviceAnnotations.name}.${task.slot}`;
      return { slot, machine, taskId, volume, volumeCreatedAt: volumeInfo?.get(volume)?.createdAt };
    });
  });
}

/** By slot, the first database that `checkHeadline` has seen. Its volume has the data. */
const firstDatabases = new WeakMap<Swarm, Map<string, Database>>();

function isAway(swarm: Swarm, { slot, machine, volume, volumeCreatedAt }: Database): boolean {
  const first = firstDatabases.get(swarm)?.get(slot);
  return first?.machine !== machine || first.volume !== volume || first.volumeCreatedAt !== volumeCreatedAt;
}

const hasVolume = (swarm: Swarm, { machine, volume, volumeCreatedAt }: Database) =>
  swarm.memoryOf(machine)?.volumeInfo.get(volume)?.createdAt === volumeCreatedAt;
const wasWiped = ({ world }: Swarm, machine: string) =>
  world.journal.some(
    ({ input }) => input.kind === 'fault' && input.fault.kind === 'wipe' && input.fault.host === machine,
  );

/** A pattern for each sentence that says where the data is, and when it is true of the slot's first database. */
export const dataClaims: Readonly<
  Record<string, readonly [RegExp, (swarm: Swarm, first: Database) => boolean]>
> = {
  'data stays': [
    /^the data in (?<volume>\S+) stays on (?<machine>\S+)$/i,
    (swarm, first) =>
      swarm.world.isUp(first.machine) ? hasVolume(swarm, first) : !wasWiped(swarm, first.machine),
  ],
  'data in container': [
    /^the data in \S+ is still in the old container on (?<machine>\S+)$/i,
    (swarm, { machine, taskId }) =>
      swarm.memoryOf(machine)?.daemon.containers.get(taskId)?.phase === 'running',
  ],
  'data ended': [
    /^the data in \S+ ended with its container on (?<machine>\S+)$/i,
    (swarm, first) =>
      /^[\da-f]{64}$/.test(first.volume) && !databasesOf(swarm).some(({ taskId }) => taskId === first.taskId),
  ],
  'volume removed': [
    /^the volume (?<volume>\S+) was removed from (?<machine>\S+)$/i,
    (swarm, first) => !hasVolume(swarm, first),
  ],
  'disk erased': [
    /^the disk of (?<machine>\S+) was erased, and (?<volume>\S+) with it$/i,
    (swarm, first) => wasWiped(swarm, first.machine),
  ],
};

/** The slots that run without their data, in alphabetical order. It also notes the first database of each slot. */
function slotsWithoutData(swarm: Swarm): readonly string[] {
  const [firsts, running] = [firstDatabases.get(swarm) ?? new Map<string, Database>(), databasesOf(swarm)];
  firstDatabases.set(swarm, firsts);
  for (const each of running) if (!firsts.has(each.slot)) firsts.set(each.slot, each);
  return [...new Set(running.filter((each) => isAway(swarm, each)).map(({ slot }) => slot))].sort();
}

/** The name of the claim that a sentence makes about the data of a slot. @throws if it is false or unknown */
function checkWhereabouts(swarm: Swarm, slot: string, sentence: string): string {
  const first = firstDatabases.get(swarm)?.get(slot);
  const clause = sentence.replace(`For ${slot}, `, '').replace(/\.$/, '');
  for (const [name, [pattern, test]] of Object.entries(dataClaims)) {
    const { machine, volume = first?.volume } = pattern.exec(clause)?.groups ?? {};
    if (first && machine === first.machine && volume === first.volume && test(swarm, first)) return name;
  }
  throw new Error(`"${sentence}" is false or unknown at ${swarm.world.now} µs`);
}

/** A pattern for each clause that a headline may have, and when it is true. */
export const claims: Readonly<Record<string, readonly [RegExp, Test]>> = {
  'quorum lost': [/^The quorum is lost$/, ({ able }) => able.length === 0],
  'votes missing': [
    /^No leader can be elected until (\w+) (?:more )?managers? (?:is|are) back$/,
    ({ missingVotes }, _, count) => missingVotes === numberOf(count),
  ],
  'no leader': [
    /^(?:There is no leader yet|No leader for .*|There has been no leader for .*)$/,
    ({ isLed }) => !isLed,
  ],
  asks: [/^(\S+) asks for votes$/, every(({ roleOf }, name) => roleOf(name) === 'candidate')],
  split: [
    /^The vote of term (\d+) is split$/,
    ({ managers }, _, term) => {
      const own = managers.map(([, { raft }]) => raft).filter((raft) => raft.term === Number(term));
      return (
        own.filter(({ id, vote }) => vote === id).length > 1 && own.every(({ role }) => role !== 'leader')
      );
    },
  ],
  votes: [
    /^(.+ has \d) of the (\d) votes needed$/,
    ({ swarm, managers }, _, shares, needed) =>
      [...shares.matchAll(/(\S+) has (\d)/g)].every(([, name = '', votes]) => {
        const { id, term } = swarm.managerOf(name)?.raft ?? {};
        const voters = managers.filter(([, { raft }]) => raft.term === term && raft.vote === id);
        return voters.length === Number(votes) && voters.length < Number(needed);
      }),
  ],
  discarded: [
    /^(\S+) has discarded (?:entry|entries) (\d+)(?: to \d+)?$/,
    // What took its place is of a later term than the first leader's.
    ({ swarm }, _, name, index) =>
      swarm.managerOf(name)?.raft.log.entries.find((entry) => entry.index === Number(index))?.term !== 2,
  ],
  'command lost': [/^“docker .+” never takes effect$/, ({ state }) => !state.findByName('network', 'lost')],
  'nothing lost': [
    /^Nothing that was committed is lost$/,
    ({ managers }) => managers.every(([, { raft, store }]) => store.version <= raft.log.committed),
  ],
  elected: [
    /^(\S+) has won the election$/,
    every(({ roleOf, able }, name) => roleOf(name) === 'leader' && able.includes(name)),
  ],
  'leader lost': [
    /^The leader (\S+) is (?:cut off|frozen)$/,
    every(({ roleOf, able }, name) => roleOf(name) === 'leader' && !able.includes(name)),
  ],
  newLeader: [
    /^(\S+) is the new leader$/,
    every(({ roleOf, able }, name) => roleOf(name) === 'leader' && able.includes(name)),
  ],
  oldLeader: [
    /^(\S+) still thinks it leads, but cannot commit$/,
    every(({ roleOf, able }, name) => roleOf(name) === 'leader' && !able.includes(name)),
  ],
  unchangeable: [
    /^(?:Nothing can be changed|It takes over once a quorum has confirmed that).*$/,
    ({ able, swarm }) => able.every((host) => swarm.managerOf(host)?.leadership === undefined),
  ],
  advice: [/^Running tasks keep running$/, () => true],
  count: [
    /^(\d+) of (\d+) tasks? runs?$/,
    (facts, about, running, wanted) => isCount(facts, about, Number(running), Number(wanted)),
  ],
  'all run': [
    /^(?:(The) task runs|(Both) tasks run|All (\d+) tasks run)$/,
    (facts, about, one, two, many) => {
      const count = one ? 1 : two ? 2 : Number(many);
      const isLed = facts.able.some((host) => facts.roleOf(host) === 'leader');
      return (
        isLed &&
        isCount(facts, about, count, count) &&
        !about.some((each) => each.updateStatus?.state.endsWith('paused'))
      );
    },
  ],
  'data back': [
    /^(\S+) has its data again, on (\S+)$/,
    ({ swarm }, _, slot, machine) =>
      databasesOf(swarm).some(
        (each) => each.slot === slot && each.machine === machine && !isAway(swarm, each),
      ),
  ],
  'nodes up': [
    /^(\w+) nodes? (?:is|are) up, with (\w+) managers?$/,
    ({ healthyNodes, nodeOf }, _, all, managers) =>
      healthyNodes.length === numberOf(all) &&
      healthyNodes.filter((name) => nodeOf(name)?.role === 'manager').length === numberOf(managers),
  ],
  ready: [
    /^The swarm is ready$/,
    ({ healthyNodes, state }) => healthyNodes.length === state.list('node').length,
  ],
  'no tasks': [
    /^There are no tasks$/,
    (facts, about) => facts.live.length === 0 && isCount(facts, about, 0, 0),
  ],
  'last tasks': [
    /^The remaining tasks are to stop$/,
    (facts, about) => facts.live.length > 0 && isCount(facts, about, 0, 0),
  ],
  members: [
    /^The swarm has (\w+) nodes?$/,
    ({ machines, nodeOf, world }, _, count) =>
      machines.filter(nodeOf).length <= numberOf(count) &&
      machines.filter((name) => nodeOf(name) || !world.isUp(name)).length >= numberOf(count),
  ],
  outsiders: [
    /^(\w+) machines? (?:is|are) not in it$/,
    ({ machines, swarm }, _, count) =>
      machines.filter((name) => swarm.memoryOf(name)?.identity === undefined).length >= numberOf(count),
  ],
  jobs: [
    /^(.+): (\d+) of \d+ completed$/,
    ({ state }, _, list, done) =>
      namesOf(list)
        .flatMap((name) => state.tasksOfService(state.findByName('service', name)?.id ?? ''))
        .filter(({ status }) => status.state === TaskState.Complete).length === Number(done),
  ],
  off: [
    /^(.+) (?:has|have) no power$/,
    every(({ world }, name) => !world.isUp(name) && !world.hasExited(name)),
  ],
  stopped: [/^Docker is stopped on (.+)$/, every(({ world }, name) => world.hasExited(name))],
  frozen: [/^(.+) (?:is|are) frozen$/, every(({ world }, name) => world.isPaused(name))],
  cut: [/^(.+) (?:is|are) cut off(?: and keep.*)?$/, every(({ isCutOff }, name) => isCutOff(name))],
  'marked down': [
    /^(.+) (?:is|are) marked as down$/,
    every(({ nodeOf }, name) => nodeOf(name)?.status.state === 'down'),
  ],
  'old entry': [
    /^(?:An old entry|Old entries) of (.+) (?:is|are) still listed$/,
    every(({ state, nodeOf }, name) =>
      state.list('node').some((node) => node.description?.hostname === name && node !== nodeOf(name)),
    ),
  ],
  paused: [
    /^The (update|rollback) of (\S+) is paused$/,
    (_, [service], what) =>
      service?.updateStatus?.state === (what === 'update' ? 'paused' : 'rollback_paused'),
  ],
  updating: [
    /^\S+ is being (updated|rolled back)$/,
    (_, [service], what) =>
      service?.updateStatus?.state === (what === 'updated' ? 'updating' : 'rollback_started'),
  ],
  progress: [
    /^(\d+) of (\d+) (?:done|on the earlier version)$/,
    (facts, [service], done, wanted) =>
      service !== undefined &&
      facts.countOf(service).running >= Number(done) &&
      facts.countOf(service).wanted === Number(wanted),
  ],
  down: [
    /^.+ (?:is|are) down$/,
    (facts, about) => about.length > 0 && containersOf(facts.serving, about).length === 0,
  ],
  containers: [
    /^(\d+) containers? runs? for \d+ tasks?$/,
    ({ serving }, _, count) => serving.length === Number(count),
  ],
  twice: [
    /^(.+) runs? twice$/,
    every(
      ({ serving }, name) =>
        serving.filter(({ task }) => `${task.serviceAnnotations.name}.${task.slot}` === name).length > 1,
    ),
  ],
  'no node': [/^no node fits$/, (facts, about) => tasksOfShort(facts, about).some(isUnplaceable)],
  pending: [
    /^(\w+) tasks? (?:is|are) pending$/,
    (facts, about, count) => tasksOfShort(facts, about).filter(isUnplaceable).length === numberOf(count),
  ],
  stranded: [
    /^(?:its node has left|Tasks are assigned to a node that has left)$/,
    (facts, about) =>
      absent(facts, about).some(
        ({ nodeId }) => nodeId !== '' && !facts.machines.some((name) => facts.nodeOf(name)?.id === nodeId),
      ),
  ],
  'container paused': [
    /^(?:it is paused|A container is paused)$/,
    (facts, about) => containersOf(facts.live, about).some(({ paused }) => paused),
  ],
  'check fails': [/^(?:its health check fails|The health check “(.*)” fails)$/, isCheckFailing],
  'check is': [/^The check is “(.*)”$/, isCheckFailing],
  rejected: [
    /^(?:its tasks|Tasks) were rejected$/,
    (facts, about) => tasksOfShort(facts, about).some(({ status }) => status.state === TaskState.Rejected),
  ],
  'no image': [
    /^No such image: (.*)$/,
    (facts, about, image) =>
      tasksOfShort(facts, about).some(({ status }) => status.err.startsWith(`No such image: ${image}`)),
  ],
  'not restarted': [
    /^(?:it is not restarted|Tasks have exited, and their restart policy allows no replacement)$/,
    (facts, about) =>
      tasksOfShort(facts, about).some((task, _, all) => {
        const { condition = 'any', maxAttempts = 0 } = task.spec.restart ?? {};
        const attempts =
          all.filter((each) => each.serviceId === task.serviceId && each.slot === task.slot).length - 1;
        const isForbidden = condition !== 'any' || (maxAttempts > 0 && attempts >= maxAttempts);
        return hasExited(task) && isForbidden && !hasSuccessor(task, all);
      }),
  ],
  replaced: [
    /^(?:its tasks exit|Tasks have exited and are being replaced)$/,
    (facts, about) =>
      tasksOfShort(facts, about).some(
        (task, _, all) =>
          hasExited(task) && (hasSuccessor(task, all) || task.spec.restart?.condition !== 'none'),
      ),
  ],
  'tasks stopped': [
    /^(?:its tasks|Tasks) have stopped$/,
    (facts, about) =>
      tasksOfShort(facts, about).some(
        ({ id, status }) =>
          status.state >= TaskState.Running && !facts.live.some(({ task }) => task.id === id),
      ),
  ],
  unallocated: [
    /^(?:it has no network address|Tasks wait for a network address)$/,
    (facts, about) =>
      absent(facts, about).some(
        ({ status, spec }) => status.state === TaskState.New && spec.networks.length > 0,
      ),
  ],
  checking: [
    /^A task counts as running once its health check passes$/,
    (facts, about) => containersOf(facts.live, about).some(({ health }) => health.status === 'starting'),
  ],
  starting: [
    /^(?:Tasks|The others) are starting$/,
    (facts, about) =>
      short(facts, about).length > 0 &&
      absent(facts, about).every(({ status }) => status.state < TaskState.Running && status.err === ''),
  ],
};

/** Without a running manager there is no store to compare counts with. */
function isTrueWithoutManagers(swarm: Swarm, head: string): boolean {
  const hasMembers = swarm.machines.some(({ name }) => swarm.memoryOf(name)?.identity !== undefined);
  if (head === 'There is no swarm yet.') return !hasMembers;
  return head === 'No manager is available.' || head === 'The quorum is lost.';
}

/**
 * The names of the claims that a headline makes, for a world with at most one swarm.
 * @throws if a clause is false or unknown
 */
export function checkHeadline(swarm: Swarm, [head, more]: readonly [string, string]): readonly string[] {
  // A database that runs without its data has to be the first thing that the headline says.
  const slots = slotsWithoutData(swarm);
  const list = /^(.+) runs? without (?:its|their) data\.$/.exec(head)?.[1];
  const named = list === undefined ? [] : namesOf(list);
  if (named.toSorted().join() !== slots.join())
    throw new Error(
      `[${slots}] run without their data at ${swarm.world.now} µs, but the headline is: ${head}`,
    );
  if (named[0] === undefined) return checkSwarmHeadline(swarm, head, more);
  const [whereabouts = '', ...rest] = more.split(/(?<=\.) /);
  return [
    checkWhereabouts(swarm, named[0], whereabouts),
    ...(rest.length === 0 ? [] : checkSwarmHeadline(swarm, rest.join(' '), '')),
  ];
}

function checkSwarmHeadline(swarm: Swarm, head: string, more: string): readonly string[] {
  const facts = factsOf(swarm);
  if (facts === undefined) {
    if (isTrueWithoutManagers(swarm, head)) return [];
    throw new Error(`no manager runs at ${swarm.world.now} µs, but the headline is: ${head}`);
  }
  const named = (list: string | undefined) =>
    list === undefined
      ? facts.services
      : facts.services.filter(({ spec }) => namesOf(list).includes(spec.name));
  const [, updated, paused] = /^(\S+) is being|of (\S+) is paused/.exec(head) ?? [];
  const down = /^(.+?) (?:is|are) down/.exec(head)?.[1];
  const clauses = `${head} ${more}`
    .split(/\.(?: |$)|(?<!exited), and |(?<=down|pending): /)
    .filter((clause) => clause !== '');
  return clauses.map((clause) => {
    const found = Object.entries(claims).find(([, [pattern]]) => pattern.test(clause));
    if (found === undefined) throw new Error(`no claim for "${clause}" in: ${head} ${more}`);
    const [name, [pattern, test]] = found;
    // Under "web is down", the count is still that of all services.
    const about = named(updated ?? paused ?? (name === 'count' ? undefined : down));
    if (test(facts, about, ...(pattern.exec(clause)?.slice(1) ?? []))) return name;
    throw new Error(`"${clause}" is false at ${swarm.world.now} µs, in: ${head} ${more}`);
  });
}
