// Records the events of a run for chapters (the narrated parts of a run), and for the web page's timeline and story:
// commands, faults, elections, and changes of services, data and nodes. A catalogue turns the entries into text.
// `#swarm` is the whole simulation. Its managers can form several swarms (`raftGroups`), each with a store.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { SwarmTypes } from '../../../simulation/cluster/types.ts';
import { capitalizedFaultText } from '../../../simulation/faults/records.ts';
import type { SimEvent } from '../../../simulation/sim/event.ts';
import type { Fault } from '../../../simulation/sim/fault.ts';
import type { Watcher } from '../../../simulation/sim/world.ts';
import type { StoreEvent } from '../../../simulation/store/event.ts';
import { ChangeFeed } from '../events/change-feed.ts';
import { PlainContainerChanges } from '../plain-containers.ts';
import { type DiscardedEntries, summarizeDiscarded } from '../raft/entry-summary.ts';
import { DataTimeline } from './data-timeline.ts';
import { ElectionTimeline } from './election-timeline.ts';
import { ServiceTimeline, storesOf } from './service-timeline.ts';
import { nodeChanges, objectChanges, type UntimedEvent } from './store-events.ts';
import type { SwarmEvent, SwarmMarks } from './swarm-event.ts';
import type { ExtraEvent, TimelineLog } from './timeline-log.ts';

export class SwarmTimeline<Extra extends ExtraEvent = never> implements Watcher<SwarmTypes> {
  readonly #swarm: Swarm;
  readonly #feed: ChangeFeed;
  readonly #log: TimelineLog<Extra>;
  readonly #elections: ElectionTimeline<Extra>;
  readonly #services: ServiceTimeline<Extra>;
  readonly #data: DataTimeline<Extra>;
  readonly #containers = new PlainContainerChanges();
  /** The entry to record when a `docker swarm init` succeeds, by command ID. */
  readonly #inits = new Map<number, UntimedEvent>();
  /** How often a node was marked down. */
  losses = 0;
  #marks: SwarmMarks<Extra> | undefined;

  /** Called with each new entry. */
  onEvent: (event: SwarmEvent) => void = () => {};

  constructor(swarm: Swarm) {
    this.#swarm = swarm;
    this.#feed = new ChangeFeed(swarm.world, {
      onFault: (fault) => this.#fault(fault),
      onLeader: (host, term) => this.#elections.announce(host, term),
      onCommit: ({ host, events }) => {
        for (const event of events) this.#change(host, event);
      },
    });
    this.#log = {
      now: swarm.world.now,
      entries: [],
      record: (entry) => this.#record(entry),
      changed: () => {
        this.#marks = undefined;
      },
    };
    this.#elections = new ElectionTimeline(swarm, this.#log);
    this.#services = new ServiceTimeline(swarm, this.#log);
    this.#data = new DataTimeline(swarm.world, this.#log);
    this.#containers.resume(swarm.world);
    this.#elections.check();
    // The initial state gets no entries.
    this.#log.entries.length = 0;
  }

  /** Copies the parent run's entries up to `until`, the time at which this run branched from it. */
  recall(marks: SwarmMarks<Extra>, until: number): void {
    this.#log.entries.unshift(...marks.timelineEvents.filter(({ at }) => at <= until));
    this.#elections.recall(marks, until);
    this.#services.recall(marks, until);
    this.#marks = undefined;
  }

  /** Everything that the page's timeline draws. Returns the same object while nothing has changed. */
  get marks(): SwarmMarks<Extra> {
    this.#marks ??= {
      terms: this.#elections.terms,
      timelineEvents: [...this.#log.entries],
      ...this.#services.marks,
    };
    return this.#marks;
  }

  /** The number of entries. */
  get happened(): number {
    return this.#log.entries.length;
  }

  /** The number of Raft election campaigns. Of several that cannot win, only the first is counted. */
  get campaigns(): number {
    return this.#elections.campaigns;
  }

  /** Whether the leader can commit. */
  get hasWorkingLeader(): boolean {
    return this.#elections.hasWorkingLeader;
  }

  protected add(events: readonly Extra[]): void {
    this.#log.entries.push(...events);
    this.#marks = undefined;
  }

  typed(machine: string, line: string, clicked: boolean): void {
    this.#log.now = this.#swarm.world.now;
    this.#record({ what: 'line', machine, line, clicked });
  }

  event(event: SimEvent<SwarmTypes>): void {
    this.#log.now = event.at;
    if (event.kind === 'command' && event.body.kind === 'node.init')
      this.#inits.set(event.body.command, this.#initOf(event.to, event.body.forceNewCluster));
    if (event.body.kind === 'node.election-timeout') this.#elections.timedOut(event.to);
    this.#feed.event(event);
  }

  #initOf(machine: string, isForced: boolean): UntimedEvent {
    const log = isForced ? this.#swarm.managerOf(machine)?.raft.log : undefined;
    if (log === undefined) return { what: 'initialized', machine };
    // A forced cluster starts from the committed state (R-R150).
    const open = log.entries.filter(({ index }) => index > log.committed);
    return { what: 'forced', machine, ...(open.length > 0 && { discarded: this.#summaryOf(open) }) };
  }

  #summaryOf(entries: Parameters<typeof summarizeDiscarded>[0]): DiscardedEntries {
    const [state] = storesOf(this.#swarm);
    return summarizeDiscarded(entries, (id) => state?.get('node', id)?.description?.hostname ?? id);
  }

  #fault(body: Fault): void {
    const { world } = this.#swarm;
    // Skip a restart of a running machine, or a resume of one that is not frozen, because it changes nothing.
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
    this.#elections.recheckQuorum();
    this.#services.touchAll();
  }

  handled(event: SimEvent<SwarmTypes>, state: SwarmTypes['state'] | undefined): void {
    this.#feed.handled(event, state);
    for (const change of this.#containers.after(event, state)) {
      this.#record({ what: 'container', ...change });
      if (change.change === 'started') this.#services.useImage(change.image);
    }
    this.#elections.check();
    this.#services.handled();
    this.#data.handled(event);
  }

  note(host: string, note: SwarmTypes['note']): void {
    this.#feed.note(host, note);
    this.#elections.note(host, note);
    switch (note.kind) {
      case 'raft.discarded':
        this.#record({
          what: 'discarded',
          machine: host,
          leader: note.leader,
          ...this.#summaryOf(note.entries),
        });
        return;
      case 'answer':
        if ('joined' in note)
          this.#record(this.#inits.get(note.command) ?? { what: 'joined', machine: host });
        else if ('done' in note && note.done === 'left') this.#record({ what: 'left', machine: host });
        else return;
        this.#elections.recheckQuorum();
        this.#services.touchAll();
        return;
      default:
    }
  }

  #crash(machine: string): void {
    this.#record({ what: 'power-lost', machine });
    this.#services.loseTasksOf(machine);
  }

  #restart(machine: string): void {
    this.#record({ what: this.#swarm.world.hasExited(machine) ? 'daemon-started' : 'power-back', machine });
  }

  #record(entry: UntimedEvent): void {
    if (entry.what === 'believed' && entry.belief === 'down') {
      this.losses += 1;
      this.#services.loseNode();
    }
    const event = { at: this.#log.now, ...entry };
    this.#log.entries.push(event);
    this.onEvent(event);
    this.#marks = undefined;
  }

  #change(host: string, event: StoreEvent): void {
    if (event.kind === 'service') this.#services.changeOfService(event);
    else if (event.kind === 'task') this.#services.changeOfTask(host, event);
    else if (event.kind === 'node') for (const change of nodeChanges(event)) this.#record(change);
    else if (event.kind !== 'cluster') for (const change of objectChanges(event)) this.#record(change);
  }
}

/** A partition that isolates one machine. */
function cutOff(fault: Fault): UntimedEvent | undefined {
  if (fault.kind !== 'partition' || fault.groups.length !== 2) return undefined;
  const alone = fault.groups.find(({ length }) => length === 1)?.[0];
  return alone === undefined ? undefined : { what: 'cut-off', machine: alone };
}
