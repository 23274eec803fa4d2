// Writes down what the time line and the story show of a run, as facts: lines, faults, elections, what became of services.

import type { Swarm } from '../../cluster/swarm.ts';
import type { SwarmTypes } from '../../cluster/types.ts';
import { shortImage } from '../../docker/tasks.ts';
import { second } from '../../model/duration.ts';
import type { Service, Task } from '../../model/objects.ts';
import { countTasks } from '../../model/service-counts.ts';
import { TaskState } from '../../model/state.ts';
import { beginning, faultText } from '../../observe/fault-text.ts';
import { runsOn } from '../../observe/running.ts';
import type { SimEvent } from '../../sim/event.ts';
import type { Fault } from '../../sim/fault.ts';
import type { Watcher } from '../../sim/world.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Reader } from '../../store/reader.ts';
import type { Happening, Marks, Span } from '../protocol.ts';

type News = Happening extends infer H ? (H extends Happening ? Omit<H, 'at'> : never) : never;

interface Reign {
  readonly from: number;
  to?: number;
  readonly term: number;
  readonly leader: string;
}

/** A failing service is news again after this time. */
const failureNews = 20 * second;

export class Chronicle implements Watcher<SwarmTypes> {
  readonly #swarm: Swarm;
  readonly #happenings: Happening[] = [];
  readonly #terms: Reign[] = [];
  readonly #busy = new Spans();
  readonly #missing = new Spans();
  /** Services that have changed since they were last looked at. */
  readonly #touched = new Set<string>();
  /** Services that were whole once since they were created or asked for more, by ID. */
  readonly #whole = new Set<string>();
  readonly #failures = new Map<string, number>();
  /** How often a manager has asked for votes. */
  campaigns = 0;
  #now = 0;
  #marks: Marks | undefined;

  constructor(swarm: Swarm) {
    this.#swarm = swarm;
    this.#now = swarm.world.now;
    const leader = swarm.leader();
    const term = leader === undefined ? 0 : (swarm.managerOf(leader)?.raft.term ?? 0);
    if (leader !== undefined) this.#terms.push({ from: this.#now, term, leader });
    this.#touchAll();
    this.#look();
    // What was there already is no news.
    this.#happenings.length = 0;
  }

  /** Takes over what happened up to `until`, where this run has parted from another. */
  recall({ terms, happenings, busy, missing }: Marks, until: number): void {
    const isEarlier = ({ from }: { readonly from: number }): boolean => from < until;
    const before = terms.filter(isEarlier).map((reign) => ({ ...reign }));
    const last = before.at(-1);
    const [now] = this.#terms;
    if (last !== undefined && now?.term === last.term) this.#terms.splice(0, 1, { ...last });
    else if (last !== undefined) this.#terms.unshift(last);
    this.#terms.unshift(...before.slice(0, -1));
    this.#happenings.unshift(...happenings.filter(({ at }) => at <= until));
    this.#busy.recall(busy.filter(isEarlier), until);
    this.#missing.recall(missing.filter(isEarlier), until);
    this.#marks = undefined;
  }

  /** The same object while nothing has changed. */
  get marks(): Marks {
    this.#marks ??= {
      terms: this.#terms.map((reign) => ({ ...reign })),
      happenings: [...this.#happenings],
      busy: this.#busy.list(),
      missing: this.#missing.list(),
    };
    return this.#marks;
  }

  /** How many things have happened. */
  get happened(): number {
    return this.#happenings.length;
  }

  get isLed(): boolean {
    const reign = this.#terms.at(-1);
    return reign !== undefined && reign.to === undefined;
  }

  typed(machine: string, line: string, clicked: boolean): void {
    this.#now = this.#swarm.world.now;
    this.#tell({ what: 'line', machine, line, clicked });
  }

  event(event: SimEvent<SwarmTypes>): void {
    this.#now = event.at;
    if (event.kind !== 'fault') return;
    const { body } = event;
    if (body.kind === 'add' || body.kind === 'configure') return;
    if (body.kind === 'crash') this.#tell({ what: 'power-lost', machine: body.host });
    else if (body.kind === 'restart') this.#tell({ what: 'power-back', machine: body.host });
    else if (body.kind === 'heal') this.#tell({ what: 'mended' });
    else this.#tell(cutOff(body) ?? { what: 'fault', text: beginning(faultText(body)) });
    this.#touchAll();
  }

  handled(): void {
    const reign = this.#terms.at(-1);
    if (reign !== undefined && reign.to === undefined && !this.#swarm.world.isUp(reign.leader))
      this.#depose();
    if (this.#touched.size > 0) this.#look();
  }

  note(host: string, note: SwarmTypes['note']): void {
    switch (note.kind) {
      case 'raft.campaign':
        this.campaigns += 1;
        this.#tell({ what: 'asks', machine: host, term: note.term });
        return;
      case 'raft.announced':
        this.#depose();
        this.#terms.push({ from: this.#now, term: note.term, leader: host });
        this.#tell({ what: 'leads', machine: host, term: note.term });
        return;
      case 'raft.deposed':
        if (this.#terms.at(-1)?.leader === host) this.#depose();
        return;
      case 'store.changed':
        for (const event of note.events) this.#change(event);
        return;
      default:
    }
  }

  #depose(): void {
    const reign = this.#terms.at(-1);
    if (reign === undefined || reign.to !== undefined) return;
    reign.to = this.#now;
    this.#tell({ what: 'no-leader' });
  }

  #tell(news: News): void {
    this.#happenings.push({ at: this.#now, ...news });
    this.#marks = undefined;
  }

  #change(event: StoreEvent): void {
    if (event.kind === 'service') this.#changeOfService(event);
    else if (event.kind === 'task') this.#changeOfTask(event);
    else if (event.kind === 'node' && event.action === 'update') {
      const { before, after } = event;
      const { state } = after.status;
      const machine = after.description?.hostname ?? after.id;
      // After every election all nodes are unknown for some seconds.
      const isNews = state === 'down' || (state === 'ready' && before.status.state === 'down');
      if (before.status.state !== state && isNews) this.#tell({ what: 'believed', machine, belief: state });
    }
  }

  #changeOfService(event: StoreEvent<'service'>): void {
    const record = event.action === 'remove' ? event.before : event.after;
    const service = record.spec.name;
    if (event.action !== 'update') {
      const what = event.action === 'create' ? 'created' : 'removed';
      this.#tell({ what, service, wanted: wantedOf(record) });
      if (event.action === 'remove') this.#whole.delete(record.id);
      this.#touched.add(record.id);
      return;
    }
    const { before, after } = event;
    this.#touched.add(after.id);
    const [from, to] = [wantedOf(before), wantedOf(after)];
    if (from !== to) this.#tell({ what: 'scaled', service, from, to });
    if (from < to) this.#whole.delete(after.id);
    const image = shortImage(after.spec.task.container.image);
    if (image !== shortImage(before.spec.task.container.image))
      this.#tell({ what: 'updated', service, image });
    const how = after.updateStatus?.state;
    if (how === undefined || how === before.updateStatus?.state) return;
    if (how !== 'updating' && how !== 'rollback_started') this.#tell({ what: 'update-ended', service, how });
  }

  #changeOfTask(event: StoreEvent<'task'>): void {
    const task = event.action === 'remove' ? event.before : event.after;
    this.#touched.add(task.serviceId);
    const { state, err } = task.status;
    if (event.action !== 'update' || event.before.status.state === state) return;
    if (state !== TaskState.Failed && state !== TaskState.Rejected) return;
    if (this.#now - (this.#failures.get(task.serviceId) ?? Number.NEGATIVE_INFINITY) < failureNews) return;
    this.#failures.set(task.serviceId, this.#now);
    const name = `${task.serviceAnnotations.name}${task.slot === 0 ? '' : `.${task.slot}`}`;
    this.#tell({ what: 'task-failed', task: name, machine: this.#hostOf(task) ?? '', error: err });
  }

  #hostOf({ nodeId }: Task): string | undefined {
    return this.#swarm.state()?.get('node', nodeId)?.description?.hostname;
  }

  #touchAll(): void {
    for (const { id } of this.#swarm.state()?.list('service') ?? []) this.#touched.add(id);
  }

  /** Looks at the services that have changed. */
  #look(): void {
    const state = this.#swarm.state();
    if (state === undefined) return;
    for (const id of this.#touched) {
      const service = state.get('service', id);
      if (service === undefined) {
        this.#mark(id, false, false);
        continue;
      }
      const tasks = state.tasksOfService(id);
      const wanted = countTasks(service, tasks).desired;
      const reported = tasks.filter(isReported);
      // Of thousands of tasks that start one by one it is enough to know that some are missing.
      const running =
        reported.length < wanted
          ? reported.length
          : reported.filter((task) => this.#runs(state, task)).length;
      const update = service.updateStatus?.state;
      const isUpdating = update === 'updating' || update === 'rollback_started';
      const isWhole = running >= wanted;
      const was = this.#whole.has(id);
      if (isWhole && !isUpdating) {
        this.#whole.add(id);
        if (!was && wanted > 0) {
          this.#tell({ what: 'whole', service: service.spec.name, running, wanted });
        }
      }
      // Until it is whole after a change it starts; when tasks fail afterwards they are missing.
      const starts = !was && !isWhole;
      this.#mark(id, isUpdating || starts, !(isWhole || isUpdating || starts));
    }
    this.#touched.clear();
  }

  /** The managers may not know yet that a machine has lost its power. */
  #runs(state: Reader, { id, nodeId }: Task): boolean {
    const host = state.get('node', nodeId)?.description?.hostname;
    return host !== undefined && runsOn(this.#swarm.world, host, id);
  }

  #mark(id: string, isBusy: boolean, isMissing: boolean): void {
    const changed = this.#busy.set(id, isBusy, this.#now);
    if (this.#missing.set(id, isMissing, this.#now) || changed) this.#marks = undefined;
  }
}

function isReported({ status, desiredState }: Task): boolean {
  return status.state === TaskState.Running && desiredState <= TaskState.Running;
}

/** One machine on its own, and all others together. */
function cutOff(fault: Fault): News | undefined {
  if (fault.kind !== 'partition' || fault.groups.length !== 2) return undefined;
  const alone = fault.groups.find(({ length }) => length === 1)?.[0];
  return alone === undefined ? undefined : { what: 'cut-off', machine: alone };
}

function wantedOf({ spec: { mode } }: Service): number {
  if (mode.kind === 'replicated') return mode.replicas;
  return mode.kind === 'replicated-job' ? mode.totalCompletions : 0;
}

/** Times during which something holds of at least one service. */
class Spans {
  readonly #services = new Set<string>();
  readonly #spans: { readonly from: number; to?: number }[] = [];

  has(service: string): boolean {
    return this.#services.has(service);
  }

  /** @returns whether a span has begun or ended */
  set(service: string, holds: boolean, now: number): boolean {
    const held = this.#services.size > 0;
    if (holds) this.#services.add(service);
    else this.#services.delete(service);
    const isHeld = this.#services.size > 0;
    if (held === isHeld) return false;
    const last = this.#spans.at(-1);
    if (isHeld) this.#spans.push({ from: now });
    else if (last !== undefined) last.to = now;
    return true;
  }

  /** Spans before those that are known; one that goes on ends where they begin. */
  recall(spans: readonly Span[], until: number): void {
    this.#spans.unshift(...spans.map(({ from, to = until }) => ({ from, to: Math.min(to, until) })));
  }

  list(): readonly Span[] {
    return this.#spans.map((span) => ({ ...span }));
  }
}
