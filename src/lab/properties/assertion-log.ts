// Records the assertions of a workload (a test's script or scenario). An assertion checks one moment, so it says
// something about faults only if a fault came before it. Assertions before the command `lab faults begin` are *early*,
// and those after it are *late*.

import type { Condition } from './conditions/condition.ts';
import { serviceDependencies, servicesBehind } from './dependencies.ts';
import type { PropertyHost } from './host.ts';
import type { PropertyCaveat } from './result.ts';

export interface Assertion {
  readonly text: string;
  /** Absent for an assertion about a value. */
  readonly condition?: Condition;
}

/** A query of a scenario, whose result an assertion of the test runner may have checked. */
export interface Read extends Assertion {
  /** Virtual time, microseconds. */
  readonly at: number;
  /** The length of the world's journal (its list of inputs) at the time of the query. */
  readonly position: number;
}

/** The state of an `AssertionLog`, as plain data. */
export interface AssertionLogState {
  /** The early assertions that held, by their text. */
  readonly early: Map<string, Assertion>;
  /** The services that late assertions checked, each with whether a fault had hit it before such an assertion. */
  readonly exposed: Map<string, boolean>;
  /** The names of a scenario's assertions that have failed, and have not held since. */
  readonly unmet: Set<string>;
  /** For each service, how often a dead task was read as running (api/task-reads.ts). */
  readonly unqualifiedReads: Map<string, number>;
  /** The caveats about the assertions and about the workload's own faults, by their text. */
  readonly caveats: Map<string, PropertyCaveat>;
}

/** The maximum number of early assertions that are kept. A loop can make any number of different ones. */
const maxEarly = 100;

export class AssertionLog {
  readonly #host: PropertyHost;
  state: AssertionLogState = {
    early: new Map(),
    exposed: new Map(),
    unmet: new Set(),
    unqualifiedReads: new Map(),
    caveats: new Map(),
  };
  /** The services that ran on other machines at every injected fault; undefined before the first. */
  #spared: ReadonlySet<string> | undefined;
  /** Called for each assertion that holds after `lab faults begin`. */
  onLateAssertion: (assertion: Assertion) => void = () => {};
  /** Called for each single request to a host after `lab faults begin`. The workload may check its reply. */
  onLateRequest: (host: string) => void = () => {};
  /** The last query before faults began. */
  lastRead: Read | undefined;

  constructor(host: PropertyHost) {
    this.#host = host;
    host.onWorldReplaced(() => {
      this.#spared = undefined;
      this.lastRead = undefined;
    });
  }

  /** The early assertions. Empty once `lab faults begin` has run, because they then only checked the test's setup. */
  get early(): readonly Assertion[] {
    return this.#host.faults.isRequested ? [] : [...this.state.early.values()];
  }

  /** Records an assertion that has held. */
  add(assertion: Assertion): void {
    const { swarm, faults } = this.#host;
    const { early, exposed } = this.state;
    if (!faults.isRequested) {
      if (early.size < maxEarly) early.set(assertion.text, assertion);
      return;
    }
    const { condition } = assertion;
    const services = (condition && servicesBehind(condition, swarm)) ?? [];
    const wasHit = services.some((service) => this.#spared?.has(service) === false);
    for (const service of services.slice(0, 1)) exposed.set(service, exposed.get(service) === true || wasHit);
    this.onLateAssertion(assertion);
  }

  addRead(read: Assertion): void {
    const { swarm, faults } = this.#host;
    if (faults.beganAt !== undefined) return;
    this.lastRead = { ...read, at: swarm.world.now, position: swarm.world.journal.length };
  }

  addCaveat(caveat: PropertyCaveat): void {
    this.state.caveats.set(caveat.text, caveat);
  }

  /**
   * Reads where the services run. Call it before an injected fault, which may make that unreadable.
   * @returns the function to call with the hosts that the fault has hit
   */
  beforeFault(): (hosts: readonly string[]) => void {
    const { swarm, faults } = this.#host;
    if (!faults.isRequested || faults.isWorkloadOver) return () => {};
    const placed = serviceDependencies(swarm);
    const machines = swarm.machines.map(({ name }) => name);
    return (hit) => {
      // A fault outside the swarm's machines spares no service, because any service may need the registry.
      const isOutside = hit.some((host) => !machines.includes(host));
      const spared = placed.flatMap(({ service = '', hosts }) =>
        isOutside || hosts.some((host) => hit.includes(host)) ? [] : service,
      );
      this.#spared = new Set(spared.filter((service) => this.#spared?.has(service) ?? true));
    };
  }

  save(): AssertionLogState {
    return { ...this.state, early: new Map(this.early.map((each) => [each.text, each])) };
  }
}
