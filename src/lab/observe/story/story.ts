// The story: a readable log of a run, built from the world's events and notes. Each line names its actor
// first. The story only observes the world and does no I/O.

import { replacedBy } from '../../../simulation/cluster/daemon/daemon-json.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { SwarmTypes, SwarmWorld } from '../../../simulation/cluster/types.ts';
import { shortImage } from '../../../simulation/docker/output/tasks.ts';
import { faultText } from '../../../simulation/faults/records.ts';
import type { ManagerNote } from '../../../simulation/manager/context.ts';
import { minute, second } from '../../../simulation/model/duration.ts';
import type { Node, Service, Task } from '../../../simulation/model/objects.ts';
import { isTerminal } from '../../../simulation/model/state.ts';
import { taskName } from '../../../simulation/model/task-name.ts';
import type { SimEvent } from '../../../simulation/sim/event.ts';
import type { Watcher } from '../../../simulation/sim/world.ts';
import type { StoreEvent } from '../../../simulation/store/event.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { groupsOf } from '../../base/groups.ts';
import { compareStrings } from '../../base/wording.ts';
import { ChangeFeed, type FeedNote, isFeedNote } from '../events/change-feed.ts';
import { type ContainerChange, PlainContainerChanges } from '../plain-containers.ts';
import { specChangeOf } from '../raft/entry-command.ts';
import { summarizeDiscarded } from '../raft/entry-summary.ts';
import { SplitVotes } from '../raft/split-vote.ts';
import { discardText, refusalText, votesText } from '../raft/text.ts';
import { nodeName } from '../views.ts';
import { isNotable, type TaskChange, taskChanges } from './task-changes.ts';
import { volumeChanges } from './volume-changes.ts';

/** The category of a line, used for colours and filters. */
export type StoryKind =
  | 'command'
  | 'fault'
  | 'raft'
  | 'node'
  | 'service'
  | 'task'
  | 'request'
  | 'trouble'
  | 'say'
  | 'kept';

export interface StoryLine {
  /** Virtual time, microseconds. */
  readonly at: number;
  readonly kind: StoryKind;
  /** The actor: a machine, a leader component or the operator. */
  readonly who: string;
  readonly text: string;
  /** The command line, if the operator has run one. */
  readonly command?: string;
}

function commandLine(at: number, host: string, command: string): StoryLine {
  return { at, kind: 'command', who: 'operator', text: `on ${host}: ${command}`, command };
}

/** The number of consecutive election attempts of a manager that are reported individually. */
const maxReportedCampaigns = 5;

/** Watches a world and calls `onLine` for each line of its story. */
export class Story implements Watcher<SwarmTypes> {
  readonly #onLine: (line: StoryLine) => void;
  /** Selects the changes of the store that get lines. */
  isShown: (event: StoreEvent) => boolean = () => true;
  #now = 0;
  /** Whether a script has run its first command. */
  #hasRunCommand = false;
  /** Host names of nodes, as they become known. */
  readonly #names = new Map<string, string>();
  /** The names of ended tasks by ID, because status messages contain only IDs. */
  readonly #taskNames = new Map<string, string>();
  /** When each manager last heard from a leader, or was the leader. */
  readonly #lastLeaderContact = new Map<string, number>();
  /** Why a manager will campaign next, if the cause is not the silence of the leader. */
  readonly #campaignCauses = new Map<string, string>();
  /** Election attempts of each manager since it last heard from a leader or won. */
  readonly #campaigns = new Map<string, number>();
  /** When each node was last reported unreachable. Its peers detect that within seconds of each other. */
  readonly #lastUnreachable = new Map<string, number>();
  /** The term in which each manager was last elected. */
  readonly #terms = new Map<string, number>();
  /** The limitations that have been reported, so that each is reported once for all tasks of a service. */
  readonly #unsimulated = new Set<string>();
  readonly #containers = new PlainContainerChanges();
  readonly #splitVotes = new SplitVotes();
  #world: SwarmWorld | undefined;
  #feed: ChangeFeed | undefined;

  constructor(onLine: (line: StoryLine) => void) {
    this.#onLine = onLine;
  }

  /** Sets the world to watch. */
  follow(world: SwarmWorld): void {
    this.#world = world;
    this.#feed = new ChangeFeed(world, {
      onFault: (fault) => this.#line('fault', 'fault', faultText(fault)),
      onLeader: (host, term) =>
        this.#line('raft', host, `leads: everything committed before term ${term} is applied`),
      onCommit: ({ events }) => {
        for (const group of groupEvents(events.filter(this.isShown))) this.#changes(group);
      },
    });
  }

  /** Continues with a loaded world: reads its node names and its leader. */
  resume(swarm: Swarm): void {
    this.#hasRunCommand = true;
    this.follow(swarm.world);
    this.#containers.resume(swarm.world);
    for (const [host, { leadership, store }] of swarm.allManagers()) {
      for (const node of store.tables.node.values()) this.#names.set(node.id, nodeName(node));
      if (leadership !== undefined) this.#terms.set(host, leadership.term);
    }
  }

  /** Adds a line that does not come from the world, such as a script's command or comment. */
  addLine(at: number, kind: StoryKind, who: string, text: string): void {
    this.add({ at, kind, who, text });
  }

  /** Adds a command line that the operator runs on a machine. */
  addCommand(at: number, host: string, command: string): void {
    this.add(commandLine(at, host, command));
  }

  add(line: StoryLine): void {
    this.#hasRunCommand ||= line.command !== undefined;
    this.#onLine(line);
  }

  /** Reads the names of the nodes and tasks that existed before this story started. */
  loadNames(state: Reader): void {
    for (const node of state.list('node')) this.#names.set(node.id, nodeName(node));
    for (const task of state.list('task')) this.#taskNames.set(task.id, taskName(task, this.#nodeOf(task)));
  }

  event(event: SimEvent<SwarmTypes>): void {
    this.#now = event.at;
    this.#feed?.event(event);
    if (event.kind === 'fault') {
      const { body } = event;
      if (body.kind === 'write-files') {
        if (replacedBy(body) === 'daemon.json')
          this.#line('command', 'operator', `daemon.json of ${body.host} is changed`);
        else this.#line('fault', 'fault', `the swarm folder of ${body.host} is changed`);
      }
    } else if (event.body.kind === 'node.election-timeout')
      this.#line('fault', 'fault', `the election timeout of ${event.to} expires early`);
    else if (event.body.kind === 'node.hand-over')
      this.#line('command', 'operator', `${event.to} hands its leadership to ${event.body.successor}`);
    else if (event.kind === 'command') this.#setupCommand(event.to, event.body);
    else if (event.kind === 'message' && event.body.kind === 'raft') {
      const { kind, term } = event.body.message;
      if (kind === 'timeout-now') this.#campaignCauses.set(event.to, 'the leader hands over to it');
      if (kind !== 'append' && kind !== 'heartbeat') return;
      const state = this.#world?.stateOf(event.to);
      if (state?.role === 'node' && term < (state.manager?.raft.term ?? 0))
        this.#campaignCauses.set(event.to, `it does not follow the leader of the older term ${term}`);
      else this.#campaignCauses.delete(event.to);
      this.#lastLeaderContact.set(event.to, event.at);
      this.#campaigns.delete(event.to);
    }
  }

  handled(event: SimEvent<SwarmTypes>, state: SwarmTypes['state'] | undefined): void {
    this.#feed?.handled(event, state);
    for (const change of this.#containers.after(event, state))
      this.#line('task', change.machine, containerText(change));
    const split = this.#world && this.#splitVotes.take(this.#world);
    if (split) this.#line('raft', 'election', `of term ${split.term} is a split vote: ${votesText(split)}`);
  }

  /** Adds a line about a limitation of the simulation, unless it has been reported before. */
  #limitation(host: string, text: string): void {
    if (!this.#unsimulated.has(text)) this.#line('node', host, text);
    this.#unsimulated.add(text);
  }

  note(host: string, note: SwarmTypes['note']): void {
    if (isFeedNote(note)) {
      this.#feed?.note(host, note);
      return;
    }
    switch (note.kind) {
      case 'answer':
        if (!('joined' in note)) return;
        this.#names.set(note.joined.nodeId, host);
        this.#line('node', host, `is part of the swarm as a ${note.joined.role}`);
        return;
      case 'network.gave-up':
        if (this.#now - (this.#lastUnreachable.get(note.node) ?? Number.NEGATIVE_INFINITY) > minute) {
          this.#line('node', host, `gets no answer from ${note.node}, and stops routing requests to it`);
        }
        this.#lastUnreachable.set(note.node, this.#now);
        return;
      case 'image.not-pulled':
        this.#line('node', host, `cannot pull ${note.image}: ${note.reason}`);
        return;
      case 'container.not-simulated': {
        const { name, role, what } = note;
        const instead = role === 'command' ? 'the container keeps running' : 'the check passes';
        this.#limitation(
          host,
          `does not run the ${role} of ${name}: ${what} is not simulated, so ${instead}`,
        );
        return;
      }
      case 'container.internet':
        this.#limitation(host, `answers pings to ${note.address} itself: the internet is not simulated`);
        return;
      case 'not-simulated':
      case 'container.omission':
      case 'container.output':
      case 'container.exec-ended':
      case 'container.command-ended':
      case 'container.connection':
      case 'container.refused':
      case 'container.files':
      case 'image':
      case 'pruned':
      case 'request.sent':
      case 'request.hop':
      case 'request.path':
      case 'request.ended':
      case 'lines':
        return;
      default:
        this.#raft(host, note);
    }
  }

  #line(kind: StoryKind, who: string, text: string): void {
    this.#onLine({ at: this.#now, kind, who, text });
  }

  /** Shows the initial `swarm init` and `swarm join`, which happen before a script runs, as commands. */
  #setupCommand(host: string, body: SwarmTypes['body']): void {
    if (this.#hasRunCommand) return;
    if (body.kind === 'node.init') this.#onLine(commandLine(this.#now, host, 'docker swarm init'));
    if (body.kind !== 'node.join') return;
    this.#onLine(commandLine(this.#now, host, `docker swarm join ${body.manager}:2377`));
  }

  #raft(host: string, note: Exclude<ManagerNote, FeedNote>): void {
    this.#splitVotes.note(host, note);
    switch (note.kind) {
      case 'raft.campaign': {
        const campaigns = (this.#campaigns.get(host) ?? 0) + 1;
        this.#campaigns.set(host, campaigns);
        const cause = this.#campaignCauses.get(host);
        this.#campaignCauses.delete(host);
        if (campaigns > maxReportedCampaigns) {
          if (campaigns === maxReportedCampaigns + 1)
            this.#line('raft', host, 'keeps requesting votes (further attempts are not shown)');
          return;
        }
        const heard = this.#lastLeaderContact.get(host);
        const why = cause ?? (heard === undefined ? '' : `no leader heard for ${seconds(this.#now - heard)}`);
        const asks = note.preVote ? 'asks whether it could win' : 'asks for votes in';
        this.#line('raft', host, `${asks} term ${note.term}${why && `: ${why}`}`);
        return;
      }
      case 'raft.elected':
        this.#campaigns.delete(host);
        this.#campaignCauses.delete(host);
        this.#terms.set(host, note.term);
        this.#line('raft', host, `wins the election of term ${note.term}`);
        return;
      case 'raft.deposed': {
        this.#lastLeaderContact.set(host, this.#now);
        const why =
          note.term === this.#terms.get(host)
            ? 'it has lost the quorum'
            : `another manager is in term ${note.term}`;
        this.#line('raft', host, `steps down: ${why}`);
        return;
      }
      case 'raft.refused':
        if ((this.#campaigns.get(note.candidate) ?? 0) <= maxReportedCampaigns)
          this.#line('raft', host, refusalText(host, note.candidate, note.term, note.refusal));
        return;
      case 'raft.discarded': {
        const entries = summarizeDiscarded(note.entries, (id) => this.#names.get(id) ?? id);
        this.#line('raft', host, discardText(entries, note.leader));
        return;
      }
      case 'raft.member':
        this.#line('raft', note.host, `is ${note.change} as a member of the Raft group`);
    }
  }

  /** Reports one transaction's changes to objects of one kind. */
  #changes(events: readonly StoreEvent[]): void {
    const [first] = events;
    switch (first?.kind) {
      case 'node':
        this.#nodes(events.filter((event) => event.kind === 'node'));
        return;
      case 'service':
        for (const event of events) if (event.kind === 'service') this.#service(event);
        return;
      case 'task':
        this.#tasks(events.filter((event) => event.kind === 'task'));
        return;
      case 'volume':
        for (const event of events) if (event.kind === 'volume') this.#volume(event);
        return;
      default:
    }
  }

  #nodes(events: readonly StoreEvent<'node'>[]): void {
    const states = new Map<string, Node[]>();
    for (const event of events) {
      if (event.action === 'remove') {
        this.#names.delete(event.id);
        this.#line('node', nodeName(event.before), 'is removed from the swarm');
        continue;
      }
      const { after } = event;
      this.#names.set(after.id, nodeName(after));
      if (event.action === 'create') continue;
      const { before } = event;
      for (const text of specChanges(before, after)) this.#line('node', nodeName(after), text);
      if (before.status.state === after.status.state) continue;
      const { state, message } = after.status;
      const text = message === '' ? state : `${state}: ${message}`;
      states.set(text, [...(states.get(text) ?? []), after]);
    }
    for (const [text, nodes] of states) {
      const down = nodes.some(({ status }) => status.state === 'down');
      const all = nodes.length > 2 && nodes.length === this.#names.size;
      const who = all ? `all ${nodes.length} nodes` : listOf(nodes.map(nodeName).sort(compareStrings));
      this.#line(down ? 'trouble' : 'node', 'dispatcher', `marks ${who} ${text}`);
    }
  }

  #service(event: StoreEvent<'service'>): void {
    if (event.action === 'remove') {
      this.#line('service', event.before.spec.name, 'is removed');
      return;
    }
    const { after } = event;
    const { name } = after.spec;
    if (event.action === 'create') {
      this.#line('service', name, 'is created');
      return;
    }
    const { before } = event;
    if (specChangeOf(before, after) === 'automatic rollback')
      this.#line('service', 'updater', `rolls ${name} back, because its update has failed`);
    const texts = serviceChanges(before, after);
    if (texts.length === 0 && before.specVersion !== after.specVersion) texts.push('is updated');
    for (const text of texts) this.#line('service', name, text);
    const status = after.updateStatus;
    if (status === undefined || before.updateStatus?.state === status.state) return;
    const trouble = status.state === 'paused' || status.message.startsWith('update rolled back');
    const kind = trouble || status.state === 'rollback_paused' ? 'trouble' : 'service';
    const message = status.message.replace(/\btask (\w+)/, (all, id) => this.#taskNames.get(id) ?? all);
    this.#line(kind, name, `update status is ${status.state}: ${message}`);
  }

  #volume(event: StoreEvent<'volume'>): void {
    const { name } = (event.action === 'remove' ? event.before : event.after).spec;
    for (const text of volumeChanges(event, (id) => this.#names.get(id) ?? id)) {
      this.#line('service', `volume ${name}`, text);
    }
  }

  #tasks(events: readonly StoreEvent<'task'>[]): void {
    const changes: TaskChange[] = [];
    for (const event of events) {
      if (event.action === 'remove') {
        this.#taskNames.delete(event.id);
        continue;
      }
      // A network attachment runs nothing.
      if (event.after.spec.attachment !== undefined) continue;
      const { after } = event;
      const before = event.action === 'create' ? undefined : event.before;
      if (!isNotable(before, after)) continue;
      const node = this.#nodeOf(after);
      if (isTerminal(after.status.state)) this.#taskNames.set(after.id, taskName(after, node));
      changes.push(...taskChanges(before, after, node));
    }
    for (const group of groupsOf(changes, ({ who, text }) => `${who}/${text}`)) {
      const [change] = group;
      const subjects = group
        .toSorted((a, b) => a.slot - b.slot || compareStrings(a.subject, b.subject))
        .map(({ subject }) => subject);
      const text = change.text.replace('%', () => listOf(subjects));
      this.#line(change.trouble ? 'trouble' : 'task', change.who, text);
    }
  }

  #nodeOf({ nodeId }: Task): string {
    return this.#names.get(nodeId) ?? nodeId;
  }
}

/** Splits a transaction's events into consecutive groups of the same object kind. */
function groupEvents(events: readonly StoreEvent[]): StoreEvent[][] {
  const groups: StoreEvent[][] = [];
  for (const event of events) {
    const last = groups.at(-1);
    if (last?.[0]?.kind === event.kind) last.push(event);
    else groups.push([event]);
  }
  return groups;
}

function containerText(change: ContainerChange): string {
  switch (change.change) {
    case 'started':
      return `runs the container ${change.container} (${change.image}), which belongs to no service`;
    case 'exited':
      return `has finished the container ${change.container} (exit ${change.exitCode})`;
    case 'removed':
      return `removes the container ${change.container}`;
  }
}

function seconds(duration: number): string {
  return `${(duration / second).toFixed(1)} s`;
}

function listOf(names: readonly string[]): string {
  if (names.length <= 7) return names.join(', ');
  return `${names.slice(0, 6).join(', ')} and ${names.length - 6} more`;
}

function specChanges(before: Node, after: Node): string[] {
  const texts: string[] = [];
  if (before.spec.availability !== after.spec.availability) {
    texts.push(`has availability ${after.spec.availability} (was ${before.spec.availability})`);
  }
  if (before.spec.role !== after.spec.role) {
    texts.push(`has desired role ${after.spec.role} (was ${before.spec.role})`);
  }
  const labels = (node: Node) => node.spec.labels.map(([key, value]) => `${key}=${value}`).join(', ');
  if (labels(before) !== labels(after)) {
    const were = labels(before) === '' ? '' : ` (had ${labels(before)})`;
    texts.push(`has ${labels(after) === '' ? 'no labels' : `the labels ${labels(after)}`}${were}`);
  }
  return texts;
}

function serviceChanges(before: Service, after: Service): string[] {
  const texts: string[] = [];
  const compare = (what: string, read: (service: Service) => string) => {
    if (read(before) !== read(after)) texts.push(`has ${what} ${read(after)} (was ${read(before)})`);
  };
  compare('image', ({ spec }) => shortImage(spec.task.container.image));
  // The same tag may now point to another digest.
  if (texts.length === 0)
    compare('digest', ({ spec }) => spec.task.container.image.split('@')[1] ?? '(none)');
  compare('replicas', ({ spec: { mode } }) => {
    if (mode.kind === 'replicated') return String(mode.replicas);
    return mode.kind === 'replicated-job' ? `${mode.totalCompletions} to complete` : mode.kind;
  });
  compare('constraints', ({ spec }) => spec.task.placement.constraints.join(', ') || '(none)');
  return texts;
}
