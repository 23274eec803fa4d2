// Records the events of a run for chapters, and for the page's timeline and story: commands, faults, elections,
// and changes of services and nodes. The entries are data, which a catalogue turns into text.
// `#swarm` is the whole simulation. Its managers can form several swarms (`raftGroups`), each with a store.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { SwarmTypes } from '../../../simulation/cluster/types.ts';
import { compareNatural } from '../../../simulation/docker/output/format.ts';
import { shortImage } from '../../../simulation/docker/output/tasks.ts';
import { capitalizedFaultText } from '../../../simulation/faults/records.ts';
import { isUnusable } from '../../../simulation/manager/orchestrator/placement.ts';
import { second } from '../../../simulation/model/duration.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { countTasks } from '../../../simulation/model/service-counts.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import type { SimEvent } from '../../../simulation/sim/event.ts';
import type { Fault } from '../../../simulation/sim/fault.ts';
import type { Watcher } from '../../../simulation/sim/world.ts';
import type { StoreEvent } from '../../../simulation/store/event.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { reader } from '../../../simulation/store/store.ts';
import { ChangeFeed } from '../events/change-feed.ts';
import { PlainContainerChanges } from '../plain-containers.ts';
import { specChangeOf } from '../raft/entry-command.ts';
import { summarizeDiscarded } from '../raft/entry-summary.ts';
import { majorityOf, quorumOf, raftGroups, reachableFrom } from '../raft/groups.ts';
import { SplitVotes } from '../raft/split-vote.ts';
import { ContainerTracker } from '../running.ts';
import { isMadeUp } from '../view-model/outside-view.ts';
import { restoredBy } from '../view-model/restored.ts';
import { stackOf } from '../view-model/service-view.ts';
import { isUnschedulable } from '../view-model/shortage.ts';
import { cardName } from '../view-model/task-view.ts';
import { hasQuorum } from '../view-model/view-model.ts';
import { Downtimes } from './downtimes.ts';
import { Spans } from './spans.ts';
import { nodeChanges, objectChanges, type UntimedEvent } from './store-events.ts';
import type { SwarmEvent, SwarmMarks } from './swarm-event.ts';

interface Term {
  readonly from: number;
  to?: number;
  readonly term: number;
  readonly leader: string;
}

/** A failing service gets another entry after this time. */
const failureInterval = 20 * second;
/** Tasks that move from one machine within this time share an entry. */
const moveWindow = 3 * second;

export class SwarmTimeline<Extra extends { readonly what: 'property'; readonly at: number } = never>
  implements Watcher<SwarmTypes>
{
  readonly #swarm: Swarm;
  readonly #feed: ChangeFeed;
  readonly #tracker: ContainerTracker;
  readonly #downtimes: Downtimes;
  readonly #containers = new PlainContainerChanges();
  readonly #splitVotes = new SplitVotes();
  /** The images that have been looked at for an `unknown-image` entry. */
  readonly #images = new Set<string>();
  readonly #timelineEvents: (SwarmEvent | Extra)[] = [];
  readonly #terms: Term[] = [];
  /** The term in which each machine leads or last led. */
  readonly #wonTerms = new Map<string, number>();
  /** The periods in which some service is starting or updating. */
  readonly #busy = new Spans();
  /** The periods in which some service lacks tasks, and is neither starting nor updating. */
  readonly #missing = new Spans();
  /** The IDs of services that may have changed since they were last checked. */
  readonly #touched = new Set<string>();
  /** The IDs of services that have run all their tasks since they were created or scaled up. */
  readonly #complete = new Set<string>();
  /** The time of each service's last `task-failed` entry, by service ID. */
  readonly #lastFailureAt = new Map<string, number>();
  /** The IDs of services with tasks for which no node fits. */
  readonly #pending = new Set<string>();
  /** The services whose last entry says that a task is pending. */
  readonly #wasPending = new Set<string>();
  /** What each `docker swarm init` will have done, by the ID of the command. */
  readonly #inits = new Map<number, 'initialized' | 'forced'>();
  #isQuorumLost = false;
  /** Whether a fault or a change of membership may have changed the quorum. */
  #needsQuorumCheck = true;
  /** Whether a hopeless campaign, one that reaches no majority, was seen since the quorum or the leader last changed. */
  #sawHopelessCampaign = false;
  /** The number of Raft election campaigns. Of several that cannot win, only the first is counted. */
  campaigns = 0;
  /** How often a node was marked down. */
  losses = 0;
  #now = 0;
  #marks: SwarmMarks<Extra> | undefined;

  /** Called with each new entry. */
  onEvent: (event: SwarmEvent) => void = () => {};

  constructor(swarm: Swarm) {
    this.#swarm = swarm;
    this.#feed = new ChangeFeed(swarm.world, {
      onFault: (fault) => this.#fault(fault),
      onLeader: (host, term) => this.#announce(host, term),
      onCommit: ({ host, events }) => {
        for (const event of events) this.#change(host, event);
      },
    });
    this.#tracker = ContainerTracker.of(swarm);
    this.#downtimes = new Downtimes(this.#tracker);
    for (const service of this.#swarmStores().flatMap((state) => state.list('service')))
      this.#downtimes.set(service.spec.name, shouldBeUp(service));
    this.#containers.resume(swarm.world);
    this.#now = swarm.world.now;
    for (const { name } of swarm.machines) this.#wonTerms.set(name, swarm.managerOf(name)?.raft.term ?? 0);
    const leader = swarm.leader();
    const term = leader === undefined ? 0 : (swarm.managerOf(leader)?.raft.term ?? 0);
    if (leader !== undefined) this.#terms.push({ from: this.#now, term, leader });
    this.#touchAll();
    this.#check();
    // The initial state gets no entries.
    this.#timelineEvents.length = 0;
  }

  /** Copies the parent run's entries up to `until`, the time at which this run branched from it. */
  recall({ terms, timelineEvents, busy, missing, downtimes = [] }: SwarmMarks<Extra>, until: number): void {
    const isEarlier = ({ from }: { readonly from: number }): boolean => from < until;
    const before = terms.filter(isEarlier).map((term) => ({ ...term }));
    const last = before.at(-1);
    const [first] = this.#terms;
    if (last !== undefined && first?.term === last.term) this.#terms.splice(0, 1, { ...last });
    else if (last !== undefined) this.#terms.unshift(last);
    this.#terms.unshift(...before.slice(0, -1));
    this.#timelineEvents.unshift(...timelineEvents.filter(({ at }) => at <= until));
    this.#busy.recall(busy.filter(isEarlier), until);
    this.#missing.recall(missing.filter(isEarlier), until);
    this.#downtimes.recall(downtimes.filter(({ to }) => to <= until));
    this.#marks = undefined;
  }

  /** Everything that the page's timeline draws. Returns the same object while nothing has changed. */
  get marks(): SwarmMarks<Extra> {
    this.#marks ??= {
      terms: this.#terms.map((term) => ({ ...term })),
      timelineEvents: [...this.#timelineEvents],
      busy: this.#busy.list(),
      missing: this.#missing.list(),
      downtimes: this.#downtimes.list(),
    };
    return this.#marks;
  }

  /** The number of entries. */
  get happened(): number {
    return this.#timelineEvents.length;
  }

  /** Whether there is a leader now. */
  get isLed(): boolean {
    const current = this.#terms.at(-1);
    return current !== undefined && current.to === undefined;
  }

  /** Whether the leader can commit. One that is cut off still leads for some seconds. */
  get hasWorkingLeader(): boolean {
    return this.isLed && !this.#isStranded(this.#terms.at(-1)?.leader ?? '');
  }

  #isStranded(host: string): boolean {
    const manager = this.#swarm.managerOf(host);
    return manager !== undefined && reachableFrom(this.#swarm, host, manager) < majorityOf(manager);
  }

  protected add(events: readonly Extra[]): void {
    this.#timelineEvents.push(...events);
    this.#marks = undefined;
  }

  typed(machine: string, line: string, clicked: boolean): void {
    this.#now = this.#swarm.world.now;
    this.#record({ what: 'line', machine, line, clicked });
  }

  event(event: SimEvent<SwarmTypes>): void {
    this.#now = event.at;
    if (event.kind === 'command' && event.body.kind === 'node.init')
      this.#inits.set(
        event.body.command,
        event.body.forceNewCluster && this.#swarm.managerOf(event.to) ? 'forced' : 'initialized',
      );
    if (event.body.kind === 'node.election-timeout') {
      this.#record({ what: 'timed-out', machine: event.to });
      this.#sawHopelessCampaign = false;
    }
    this.#feed.event(event);
  }

  #fault(body: Fault): void {
    const { world } = this.#swarm;
    // A repair of a machine that needs none changes nothing.
    if (
      body.kind === 'restart' ? world.isUp(body.host) : body.kind === 'resume' && !world.isPaused(body.host)
    )
      return;
    if (body.kind === 'crash') this.#crash(body.host);
    else if (body.kind === 'stop' && body.exited)
      this.#record({ what: 'daemon-stopped', machine: body.host });
    else if (body.kind === 'restart') this.#restart(body.host);
    else if (body.kind === 'heal') this.#record({ what: 'healed' });
    else this.#record(cutOff(body) ?? { what: 'fault', text: capitalizedFaultText(body), fault: body });
    this.#needsQuorumCheck = true;
    this.#touchAll();
  }

  handled(event: SimEvent<SwarmTypes>, state: SwarmTypes['state'] | undefined): void {
    this.#feed.handled(event, state);
    for (const change of this.#containers.after(event, state)) {
      this.#record({ what: 'container', ...change });
      if (change.change === 'started') this.#useImage(change.image);
    }
    const split = this.#splitVotes.take(this.#swarm.world);
    if (split !== undefined) this.#record({ what: 'split', ...split });
    this.#check();
  }

  #check(): void {
    const current = this.#terms.at(-1);
    if (
      current !== undefined &&
      current.to === undefined &&
      this.#swarm.managerOf(current.leader) === undefined
    )
      this.#depose();
    if (this.#needsQuorumCheck) this.#checkQuorum();
    if (this.#touched.size > 0) this.#checkServices();
    if (this.#downtimes.update(this.#now)) this.#marks = undefined;
  }

  note(host: string, note: SwarmTypes['note']): void {
    this.#splitVotes.note(host, note);
    this.#feed.note(host, note);
    switch (note.kind) {
      case 'raft.refused': {
        const { candidate, term, refusal } = note;
        // Record a refused vote only if its campaign was recorded, which a hopeless one may not be.
        const asked = this.#timelineEvents.findLast(
          (each) => each.what === 'asks' && each.machine === candidate,
        );
        if (asked?.what === 'asks' && asked.term === term)
          this.#record({ what: 'refused', machine: host, candidate, term, refusal });
        return;
      }
      case 'raft.discarded': {
        const [state] = this.#swarmStores();
        const entries = summarizeDiscarded(
          note.entries,
          (id) => state?.get('node', id)?.description?.hostname ?? id,
        );
        this.#record({ what: 'discarded', machine: host, leader: note.leader, ...entries });
        return;
      }
      case 'raft.campaign':
        this.#campaign(host, note.term, note.preVote);
        return;
      case 'answer':
        if ('joined' in note)
          this.#record({ what: this.#inits.get(note.command) ?? 'joined', machine: host });
        else if ('done' in note && note.done === 'left') this.#record({ what: 'left', machine: host });
        else return;
        this.#needsQuorumCheck = true;
        this.#touchAll();
        return;
      case 'raft.elected':
        this.#wonTerms.set(host, note.term);
        return;
      case 'raft.deposed': {
        const isOutdated = note.term !== this.#wonTerms.get(host);
        this.#record({ what: 'steps-down', machine: host, ...(isOutdated && { higherTerm: note.term }) });
        if (this.#terms.at(-1)?.leader === host) this.#depose();
        return;
      }
      default:
    }
  }

  #crash(machine: string): void {
    this.#record({ what: 'power-lost', machine });
    const tasks = this.#swarmStores().flatMap((state) => {
      const node = state
        .list('node')
        .findLast(({ description, status }) => description?.hostname === machine && status.state !== 'down');
      return node === undefined ? [] : state.tasksOfNode(node.id).filter(isReportedRunning).map(cardName);
    });
    if (tasks.length > 0) this.#record({ what: 'tasks-lost', machine, tasks: tasks.sort(compareNatural) });
  }

  #restart(machine: string): void {
    this.#record({ what: this.#swarm.world.hasExited(machine) ? 'daemon-started' : 'power-back', machine });
  }

  #useImage(image: string): void {
    if (this.#images.has(image)) return;
    this.#images.add(image);
    if (isMadeUp(this.#swarm.world, image)) this.#record({ what: 'unknown-image', image });
  }

  #campaign(host: string, term: number, isPreVote: boolean): void {
    const manager = this.#swarm.managerOf(host);
    if (this.#isStranded(host)) {
      if (this.#sawHopelessCampaign) return;
      this.#sawHopelessCampaign = true;
    }
    // A manager that is alone in its swarm holds no election worth watching.
    if (manager !== undefined && manager.members.size <= 1) return;
    this.campaigns += 1;
    this.#record({ what: 'asks', machine: host, term, ...(isPreVote && { isPreVote }) });
  }

  /** Records that `host` has become a leader. */
  #announce(host: string, term: number): void {
    this.#sawHopelessCampaign = false;
    this.#needsQuorumCheck = true;
    const nodeCountAt = (machine: string) => this.#swarm.managerOf(machine)?.store.tables.node.size ?? 0;
    const current = this.isLed ? this.#terms.at(-1)?.leader : undefined;
    const isOtherSwarm = raftGroups(this.#swarm).some(({ leader }) => leader === current && leader !== host);
    // Start a new term, unless the current one belongs to another swarm with at least as many nodes. That
    // gives no `no-leader` entry, because the old leader has led until now.
    if (current === undefined || !isOtherSwarm || nodeCountAt(host) > nodeCountAt(current)) {
      if (this.isLed) this.#endTerm();
      this.#terms.push({ from: this.#now, term, leader: host });
    }
    const leader = this.#swarm.managerOf(host);
    const members = [...(leader?.members ?? [])];
    const voters = members
      .flatMap(([id, member]) => {
        const raft = this.#swarm.managerOf(member.host)?.raft;
        return raft?.id === id && raft.term === term && raft.vote === leader?.raft.id ? member.host : [];
      })
      .sort(compareNatural);
    this.#record({
      what: 'leads',
      machine: host,
      term,
      ...(members.length > 1 && { votes: { voters, of: members.length } }),
    });
  }

  #checkQuorum(): void {
    this.#needsQuorumCheck = false;
    const groups = raftGroups(this.#swarm);
    // If no manager runs at all, the quorum counts as lost only if a former leader's machine is down.
    const isLost =
      groups.length === 0
        ? this.#terms.some(({ leader }) => !this.#swarm.world.isUp(leader))
        : groups.some((group) => !hasQuorum({ quorum: quorumOf(this.#swarm, group) }));
    if (isLost === this.#isQuorumLost) return;
    this.#isQuorumLost = isLost;
    this.#sawHopelessCampaign = false;
    this.#record({ what: isLost ? 'quorum-lost' : 'quorum-back' });
  }

  #swarmStores(): readonly Reader[] {
    return raftGroups(this.#swarm).map(({ state }) => state);
  }

  #depose(): void {
    if (!this.isLed) return;
    this.#endTerm();
    this.#record({ what: 'no-leader' });
  }

  #endTerm(): void {
    const current = this.#terms.at(-1);
    if (current !== undefined) current.to ??= this.#now;
  }

  #record(entry: UntimedEvent): void {
    if (entry.what === 'believed' && entry.belief === 'down') this.losses += 1;
    const event = { at: this.#now, ...entry };
    this.#timelineEvents.push(event);
    this.onEvent(event);
    this.#marks = undefined;
  }

  #change(host: string, event: StoreEvent): void {
    if (event.kind === 'service') this.#changeOfService(event);
    else if (event.kind === 'task') this.#changeOfTask(host, event);
    else if (event.kind === 'node') for (const change of nodeChanges(event)) this.#record(change);
    else if (event.kind !== 'cluster') for (const change of objectChanges(event)) this.#record(change);
  }

  #changeOfService(event: StoreEvent<'service'>): void {
    const record = event.action === 'remove' ? event.before : event.after;
    const service = record.spec.name;
    this.#downtimes.set(service, event.action !== 'remove' && shouldBeUp(record));
    if (event.action !== 'update') {
      const what = event.action === 'create' ? 'created' : 'removed';
      const stack = stackOf(record.spec);
      this.#record({ what, service, wanted: wantedOf(record), ...(stack !== undefined && { stack }) });
      if (event.action === 'remove') this.#complete.delete(record.id);
      else this.#useImage(shortImage(record.spec.task.container.image));
      this.#touched.add(record.id);
      return;
    }
    const { before, after } = event;
    this.#touched.add(after.id);
    const [from, to] = [wantedOf(before), wantedOf(after)];
    if (from < to) this.#complete.delete(after.id);
    const image = shortImage(after.spec.task.container.image);
    const change = specChangeOf(before, after);
    if (change === 'update') {
      if (from !== to) this.#record({ what: 'scaled', service, from, to });
      if (image !== shortImage(before.spec.task.container.image))
        this.#record({ what: 'updated', service, image });
      else if (from === to && !equalData(before.spec, after.spec))
        this.#record({ what: 'reconfigured', service });
    } else if (change !== undefined)
      this.#record({
        what: 'rolled-back',
        service,
        restored: restoredBy(before.spec, after.spec),
        by: change === 'manual rollback' ? 'user' : 'updater',
      });
    this.#useImage(image);
    const how = after.updateStatus?.state;
    if (how === undefined || how === before.updateStatus?.state) return;
    if (how !== 'updating' && how !== 'rollback_started')
      this.#record({ what: 'update-ended', service, how });
  }

  #changeOfTask(host: string, event: StoreEvent<'task'>): void {
    const task = event.action === 'remove' ? event.before : event.after;
    this.#touched.add(task.serviceId);
    const { state, err } = task.status;
    const manager = this.#swarm.managerOf(host);
    if (event.action !== 'update' || event.before.status.state === state || manager === undefined) return;
    const store = reader(manager.store);
    if (state === TaskState.Running) this.#recordMove(store, task);
    if (state !== TaskState.Failed && state !== TaskState.Rejected) return;
    if (this.#now - (this.#lastFailureAt.get(task.serviceId) ?? Number.NEGATIVE_INFINITY) < failureInterval)
      return;
    this.#lastFailureAt.set(task.serviceId, this.#now);
    this.#record({ what: 'task-failed', task: cardName(task), machine: hostOf(store, task), error: err });
  }

  /** Records a task that replaces one on a node that is down or drained. Global tasks (slot 0) never move. */
  #recordMove(state: Reader, task: Task): void {
    if (task.slot === 0) return;
    const [previous] = state
      .tasksOfSlot(task.serviceId, task.slot)
      .filter(({ id }) => id !== task.id)
      .sort((a, b) => b.meta.createdAt - a.meta.createdAt);
    if (previous === undefined || previous.nodeId === '' || !isUnusable(state.get('node', previous.nodeId)))
      return;
    const [from, to, name] = [hostOf(state, previous), hostOf(state, task), cardName(task)];
    for (let i = this.#timelineEvents.length - 1; i >= 0; i -= 1) {
      const entry = this.#timelineEvents[i];
      if (entry === undefined || this.#now - entry.at > moveWindow) break;
      if (entry.what !== 'moved' || entry.from !== from) continue;
      this.#timelineEvents[i] = {
        ...entry,
        tasks: [...entry.tasks, name],
        to: [...new Set([...entry.to, to])],
      };
      this.#marks = undefined;
      return;
    }
    this.#record({ what: 'moved', from, to: [to], tasks: [name] });
  }

  #touchAll(): void {
    for (const { id } of this.#swarmStores().flatMap((state) => state.list('service'))) this.#touched.add(id);
  }

  /** Checks the services that have changed. */
  #checkServices(): void {
    const states = this.#swarmStores();
    if (states.length === 0) return;
    for (const id of this.#touched) {
      const state = states.find((each) => each.get('service', id) !== undefined);
      const service = state?.get('service', id);
      if (state === undefined || service === undefined) {
        this.#updateSpans(id, /* isBusy */ false, /* isMissing */ false);
        continue;
      }
      const tasks = state.tasksOfService(id);
      const wanted = countTasks(service, tasks).desired;
      if (!tasks.some((task) => isUnschedulable(state, task))) this.#pending.delete(id);
      else if (!this.#pending.has(id)) {
        this.#pending.add(id);
        this.#wasPending.add(id);
        this.#record({ what: 'pending', service: service.spec.name });
      }
      const reported = tasks.filter(isReportedRunning);
      // Count containers only once enough tasks are reported, to save work while thousands of tasks start.
      const running = reported.length < wanted ? reported.length : this.#countRunning(service, reported);
      const update = service.updateStatus?.state;
      const isUpdating = update === 'updating' || update === 'rollback_started';
      const isComplete = running >= wanted;
      const wasComplete = this.#complete.has(id);
      // Require `wanted > 0`, or a new global service would be complete before its first task is created.
      if (isComplete && !isUpdating && wanted > 0) {
        this.#complete.add(id);
        if (this.#wasPending.delete(id) || !wasComplete) {
          this.#record({ what: 'whole', service: service.spec.name, running, wanted });
        }
      }
      // A service is starting until all its tasks have run once. After that, tasks that do not run are missing.
      const isStarting = !wasComplete && !isComplete && !this.#pending.has(id);
      this.#updateSpans(id, isUpdating || isStarting, !(isComplete || isUpdating || isStarting));
    }
    this.#touched.clear();
  }

  /** Counts the tasks with a healthy container. The managers may not know of a power loss yet. */
  #countRunning({ spec }: Service, reported: readonly Task[]): number {
    const healthy = new Set(
      this.#tracker.list(spec.name).flatMap(({ task, isHealthy }) => (isHealthy ? task.id : [])),
    );
    return reported.filter(({ id }) => healthy.has(id)).length;
  }

  #updateSpans(id: string, isBusy: boolean, isMissing: boolean): void {
    const changed = this.#busy.set(id, isBusy, this.#now);
    if (this.#missing.set(id, isMissing, this.#now) || changed) this.#marks = undefined;
  }
}

function hostOf(state: Reader, { nodeId }: Task): string {
  return state.get('node', nodeId)?.description?.hostname ?? nodeId;
}

function isReportedRunning({ status, desiredState }: Task): boolean {
  return status.state === TaskState.Running && desiredState <= TaskState.Running;
}

/** A partition that isolates one machine. */
function cutOff(fault: Fault): UntimedEvent | undefined {
  if (fault.kind !== 'partition' || fault.groups.length !== 2) return undefined;
  const alone = fault.groups.find(({ length }) => length === 1)?.[0];
  return alone === undefined ? undefined : { what: 'cut-off', machine: alone };
}

function shouldBeUp({ spec: { mode } }: Service): boolean {
  return mode.kind === 'global' || (mode.kind === 'replicated' && mode.replicas > 0);
}

function wantedOf({ spec: { mode } }: Service): number {
  if (mode.kind === 'replicated') return mode.replicas;
  return mode.kind === 'replicated-job' ? mode.totalCompletions : 0;
}
