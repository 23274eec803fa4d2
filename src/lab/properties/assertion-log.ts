// The assertions of a workload. Each sees one moment, so it shows something about faults only if one came before it.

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
  /** The length of the journal then. */
  readonly position: number;
}

/** As plain data. */
export interface AssertionLogState {
  /** Those that held before `lab faults begin`, by their text. */
  readonly early: Map<string, Assertion>;
  /** The services of the later ones, each with whether a fault had hit it before one of them. */
  readonly exposed: Map<string, boolean>;
  /** Those of a scenario that have failed, and not held since. */
  readonly unmet: Set<string>;
  /** For each service, how often a dead task was read as running (api/task-reads.ts). */
  readonly unqualifiedReads: Map<string, number>;
  /** What they and the workload's own faults leave out, by its text. */
  readonly caveats: Map<string, PropertyCaveat>;
}

/** A loop can make any number of different assertions. */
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
  /** Called for each single request to a host after that line. The workload may check its reply. */
  onLateRequest: (host: string) => void = () => {};
  /** The last one before faults began. */
  lastRead: Read | undefined;

  constructor(host: PropertyHost) {
    this.#host = host;
    host.onWorldReplaced(() => {
      this.#spared = undefined;
      this.lastRead = undefined;
    });
  }

  /** Those that were not meant for a setup, as `lab faults begin` after them would show. */
  get early(): readonly Assertion[] {
    return this.#host.faults.isRequested ? [] : [...this.state.early.values()];
  }

  /** Call it for each one that holds. */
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
   * Reads where the services run, which a fault may hide.
   * @returns the function to call with the hosts that an injected fault has hit
   */
  beforeFault(): (hosts: readonly string[]) => void {
    const { swarm, faults } = this.#host;
    if (!faults.isRequested || faults.isWorkloadOver) return () => {};
    const placed = serviceDependencies(swarm);
    const machines = swarm.machines.map(({ name }) => name);
    return (hit) => {
      // Any service may need the registry.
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
