// Coverage points: rare states of a run. A coverage point that no seed of a campaign reaches is untested.

import { watchCommits } from '../../lab/observe/events/change-feed.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { inSwarm, swarmOfMachine, swarmsOf } from '../../simulation/cluster/swarm-under-test.ts';
import type { SwarmTypes } from '../../simulation/cluster/types.ts';
import type { Node, Service, Task } from '../../simulation/model/objects.ts';
import { TaskState } from '../../simulation/model/state.ts';
import type { SimEvent } from '../../simulation/sim/event.ts';
import type { Watcher } from '../../simulation/sim/world.ts';
import type { StoreEvent } from '../../simulation/store/event.ts';

/** These names are the `marks` of a campaign's JSON, so they never change. */
export const coveragePoints = [
  'two managers lead, in different terms',
  'a leader has lost its majority',
  'a snapshot is sent to a manager',
  'an update goes on under another leader',
  'a rollback goes on under another leader',
  'an update is paused',
  'a rollback ends',
  'a rollback is paused',
  'a node is marked down',
  'a node comes back after it was down',
  'a manager is demoted',
  'a worker is promoted',
  'a node leaves',
  'a task finds no node',
  'a task is rejected by its node',
  'a task is given up with its node',
  'a swarm is begun anew by force',
  'a world is loaded',
  'two swarms exist',
] as const;

export type CoveragePoint = (typeof coveragePoints)[number];

const reworded: Partial<Record<CoveragePoint, string>> = {
  'an update goes on under another leader': 'an update continues under another leader',
  'a rollback goes on under another leader': 'a rollback continues under another leader',
  'a task is given up with its node': 'a task is orphaned',
  'a swarm is begun anew by force': 'a swarm is recovered with --force-new-cluster',
};

/** How reports describe a coverage point. */
export function coveragePointText(point: CoveragePoint): string {
  return reworded[point] ?? point;
}

/** At most one seed in fifty reaches these. */
const rarest: ReadonlySet<CoveragePoint> = new Set([
  'two managers lead, in different terms',
  'a snapshot is sent to a manager',
  'an update goes on under another leader',
  'a rollback goes on under another leader',
  'a rollback is paused',
]);

export class CoverageTracker implements Watcher<SwarmTypes> {
  readonly reached = new Set<CoveragePoint>();
  /** When the run first reached one of the rarest points, in microseconds. */
  rarest: number | undefined;
  #swarm: Swarm;

  constructor(swarm: Swarm) {
    this.#swarm = swarm;
    this.#watch();
  }

  /** Continues in a world that was loaded. */
  enter(swarm: Swarm): void {
    this.#swarm = swarm;
    this.#watch();
    this.#reach('a world is loaded');
  }

  #watch(): void {
    this.#swarm.watch(this);
    watchCommits(this.#swarm.world, ({ events }) => {
      for (const event of events) this.#change(event);
    });
  }

  #reach(point: CoveragePoint): void {
    this.reached.add(point);
    if (rarest.has(point)) this.rarest ??= this.#swarm.world.now;
  }

  event({ body }: SimEvent<SwarmTypes>): void {
    if (body.kind === 'node.init' && body.forceNewCluster) this.#reach('a swarm is begun anew by force');
  }

  sent(_from: string, _to: string, body: SwarmTypes['body']): void {
    if (body.kind === 'raft' && body.message.kind === 'snapshot')
      this.#reach('a snapshot is sent to a manager');
  }

  note(host: string, note: SwarmTypes['note']): void {
    if (note.kind === 'raft.deposed') this.#reach('a leader has lost its majority');
    else if (note.kind === 'raft.announced')
      inSwarm(this.#swarm.world, swarmOfMachine(this.#swarm.world, host), () => this.#lead(host));
    else if (note.kind === 'answer' && 'joined' in note && swarmsOf(this.#swarm.world).length > 1)
      this.#reach('two swarms exist');
  }

  #lead(host: string): void {
    const others = this.#swarm.managers().filter(([other]) => other !== host);
    if (others.some(([, { raft }]) => raft.role === 'leader'))
      this.#reach('two managers lead, in different terms');
    for (const { updateStatus } of this.#swarm.state()?.list('service') ?? []) {
      if (updateStatus?.state === 'updating') this.#reach('an update goes on under another leader');
      if (updateStatus?.state === 'rollback_started') this.#reach('a rollback goes on under another leader');
    }
  }

  #change(event: StoreEvent): void {
    if (event.kind === 'node' && event.action === 'remove') this.#reach('a node leaves');
    if (event.action !== 'update') return;
    const point =
      event.kind === 'task'
        ? taskPoint(event.before, event.after)
        : event.kind === 'node'
          ? nodePoint(event.before, event.after)
          : event.kind === 'service'
            ? servicePoint(event.before, event.after)
            : undefined;
    if (point !== undefined) this.#reach(point);
  }
}

function taskPoint({ status: before }: Task, { status: { state, err } }: Task): CoveragePoint | undefined {
  if (state === TaskState.Pending && err !== '') return 'a task finds no node';
  if (state === before.state) return undefined;
  if (state === TaskState.Rejected) return 'a task is rejected by its node';
  return state === TaskState.Orphaned ? 'a task is given up with its node' : undefined;
}

function nodePoint(before: Node, after: Node): CoveragePoint | undefined {
  if (before.role !== after.role)
    return after.role === 'worker' ? 'a manager is demoted' : 'a worker is promoted';
  if (before.status.state === after.status.state) return undefined;
  if (after.status.state === 'down') return 'a node is marked down';
  return before.status.state === 'down' ? 'a node comes back after it was down' : undefined;
}

function servicePoint(
  { updateStatus: before }: Service,
  { updateStatus: after }: Service,
): CoveragePoint | undefined {
  if (after === undefined || before?.state === after.state) return undefined;
  if (after.state === 'paused') return 'an update is paused';
  if (after.state === 'rollback_paused') return 'a rollback is paused';
  return after.state === 'rollback_completed' ? 'a rollback ends' : undefined;
}
