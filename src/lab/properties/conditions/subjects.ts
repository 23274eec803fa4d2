// Checks that the service or node that a condition names exists, so that a condition with a typo cannot pass.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { ServiceSpec } from '../../../simulation/model/spec.ts';
import type { UnknownName } from '../../base/error-fact.ts';
import { nearestWord } from '../../base/validate.ts';
import { listOf } from '../../base/wording.ts';
import { unknownAddressText } from '../../observe/addresses.ts';
import { type Commit, watchCommits } from '../../observe/events/change-feed.ts';
import { entranceOf } from '../../observe/request-routes.ts';
import { stackOf } from '../../observe/view-model/service-view.ts';
import { followRedeploy } from '../tested-swarm.ts';
import { addressIn, type Condition, nodeOf, serviceOf } from './condition.ts';

/** The most names that a message lists. */
const maxListed = 10;

export interface SubjectsState {
  /** The services that a client has tried to create, even if the managers never stored them. */
  readonly attempted: Set<string>;
  readonly removed: Set<string>;
  /** The last spec of each service, which is still known when it is removed or no manager runs. */
  readonly specs: Map<string, ServiceSpec>;
  /** The services whose dependencies and data a project has inferred. */
  readonly described: Set<string>;
  /** The services to which an assertion or a wait has sent requests. */
  readonly requested: Set<string>;
  /** The `depends_on` of the services of stacks, which their specs lack. */
  readonly dependsOn: Map<string, readonly string[]>;
}

/** Remembers the names of all services of a world, including removed ones. */
export class Subjects {
  readonly #swarm: Swarm;
  state: SubjectsState = {
    attempted: new Set(),
    removed: new Set(),
    specs: new Map(),
    described: new Set(),
    requested: new Set(),
    dependsOn: new Map(),
  };

  constructor(swarm: Swarm) {
    this.#swarm = swarm;
    this.#noteStored();
    watchCommits(swarm.world, (commit) => this.#onCommit(commit));
  }

  /** Records the stored services, because no commit reports those of a loaded world. It needs a running manager. */
  #noteStored(): void {
    for (const { spec } of this.#swarm.state()?.list('service') ?? []) this.state.specs.set(spec.name, spec);
  }

  #onCommit({ host, events }: Commit): void {
    for (const event of events) {
      if (event.kind !== 'service') continue;
      const { spec } = event.action === 'remove' ? event.before : event.after;
      this.state.specs.set(spec.name, spec);
      if (event.action === 'create') followRedeploy(this.#swarm, host, spec.name);
      if (event.action === 'remove') this.state.removed.add(spec.name);
    }
  }

  /** The specs of the current and the removed services. */
  get specs(): readonly ServiceSpec[] {
    this.#noteStored();
    return [...this.state.specs.values()];
  }

  /** Whether a service was removed, and no other has taken its name. */
  isRemoved(service: string): boolean {
    return (
      this.state.removed.has(service) && this.#swarm.state()?.findByName('service', service) === undefined
    );
  }

  /** Whether a service was removed without the rest of its stack, as by `docker stack deploy --prune`. */
  hasLeftItsStack(service: string): boolean {
    const spec = this.state.removed.has(service) ? this.state.specs.get(service) : undefined;
    const stack = spec && stackOf(spec);
    const remaining = this.#swarm.state()?.list('service') ?? [];
    return stack !== undefined && remaining.some((each) => stackOf(each.spec) === stack);
  }

  /** Whether a condition has a name that has never existed, and that no client has tried to create. */
  isMisspelt(condition: Condition): boolean {
    const { attempted, specs } = this.state;
    const service = serviceOf(condition) ?? '';
    return this.unknownIn(condition) !== undefined && (specs.has(service) || !attempted.has(service));
  }

  /** Says which name of a condition has never existed, and suggests the nearest one. */
  unknownIn(condition: Condition): string | undefined {
    const address = addressIn(condition);
    // A missing route may not be a typo: its service may have been removed, or no manager may be running.
    const isCertain = this.state.removed.size === 0 && this.#swarm.state() !== undefined;
    if (address !== undefined && isCertain && entranceOf({ service: address }, this.#swarm) === undefined)
      return unknownAddressText(this.#swarm, address);
    const unknown = this.unknownNameIn(condition);
    return unknown && unknownText(unknown);
  }

  /** The first service, load balancer or machine of a condition that has never existed. */
  unknownNameIn(condition: Condition): UnknownName | undefined {
    const service = serviceOf(condition);
    this.#noteStored();
    const names = [service, 'from' in condition ? condition.from : undefined];
    const unknown = names.find((name) => name !== undefined && !this.state.specs.has(name));
    if (unknown !== undefined)
      return { kind: 'no service', name: unknown, known: [...this.state.specs.keys()] };
    const { world } = this.#swarm;
    const balancers = world.hostNames().filter((name) => world.configOf(name).role === 'load-balancer');
    if ('via' in condition && condition.via !== undefined && !balancers.includes(condition.via))
      return { kind: 'no load balancer', name: condition.via, known: balancers };
    const node = nodeOf(condition);
    const machines = this.#swarm.machines.map(({ name }) => name);
    if (node === undefined || machines.includes(node)) return undefined;
    return { kind: 'no machine', name: node, known: machines };
  }
}

function unknownText({ kind, name, known }: UnknownName): string {
  // The services of a stack are named STACK_SERVICE.
  const meant = known.find((each) => each.endsWith(`_${name}`)) ?? nearestWord(name, known);
  if (meant !== undefined) return `there is ${kind} ${name}; did you mean ${meant}?`;
  if (known.length === 0) return `there is ${kind} ${name}; ${kind} was created`;
  return `there is ${kind} ${name}; there ${known.length === 1 ? 'is' : 'are'} ${listOf(known, maxListed)}`;
}
