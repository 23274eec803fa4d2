// Counts the changes to which managers run, which one leads, and what their stores hold. Code that reads the managers
// compares the count to find out whether it has to read them again.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { SwarmTypes } from '../../simulation/cluster/types.ts';
import type { SimEvent } from '../../simulation/sim/event.ts';

const counters = new WeakMap<Swarm, ManagerChanges>();

export class ManagerChanges {
  readonly #swarm: Swarm;
  #managers = 0;
  #leader: string | undefined;
  #startsAndStops = 0;
  #isStale = true;

  static of(swarm: Swarm): ManagerChanges {
    const counter = counters.get(swarm) ?? new ManagerChanges(swarm);
    counters.set(swarm, counter);
    return counter;
  }

  private constructor(swarm: Swarm) {
    this.#swarm = swarm;
    swarm.watch({
      event: ({ body }) => {
        this.#isStale ||= !isDataPlane(body);
      },
    });
  }

  /** Increases with each change. Do not read it while an event is being handled. */
  get version(): number {
    if (this.#isStale) this.#refresh();
    return this.#swarm.changes + this.#startsAndStops;
  }

  /** Counts what `swarm.changes` shows only later: a manager that stops with its daemon, or a leader stepping down. */
  #refresh(): void {
    const managers = this.#swarm.managers().length;
    const leader = this.#swarm.leader();
    if (managers !== this.#managers || leader !== this.#leader) this.#startsAndStops += 1;
    this.#managers = managers;
    this.#leader = leader;
    this.#isStale = false;
  }
}

/** Whether an event is one of the frequent gossip and request events, in which no manager takes part. */
function isDataPlane(body: SimEvent<SwarmTypes>['body']): boolean {
  switch (body.kind) {
    case 'agent.network':
    case 'gossip.ping':
    case 'gossip.pong':
    case 'gossip.news':
    case 'request':
    case 'request.answered':
    case 'overlay.request':
    case 'overlay.answered':
    case 'requests.start':
    case 'requests.alarm':
    case 'requests.next':
    case 'requests.timeout':
      return true;
    default:
      return false;
  }
}
