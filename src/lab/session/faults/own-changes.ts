// Tracks a workload's own changes to the machines, links and nodes that an injected fault has hit, so that
// the repair does not undo them. For example, if the injector crashes worker1 and the script then stops it
// too, the repair leaves it off. The changes are read from the journal, the world's list of inputs.

import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { TargetedFault } from '../../../simulation/faults/inject.ts';
import { faultKindRecords } from '../../../simulation/faults/kinds.ts';
import { isFault } from '../../../simulation/faults/records.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { NodeSpec } from '../../../simulation/model/spec.ts';
import type { Fault } from '../../../simulation/sim/fault.ts';
import { machinesOf } from '../../observe/events/watch-events.ts';
import type { Session } from '../session.ts';

type Entry = SwarmWorld['journal'][number];

const repairs: readonly Fault['kind'][] = ['restart', 'resume', 'heal', 'mend', 'open', 'delete-device'];
/** The commands that stop a container, an engine or its part in the swarm. */
const disruption = /^node\.(?:kill|signal|stop|stop-daemon|hang|leave|hand-over|(?:pause|remove)-container)$/;

export class OwnChanges {
  readonly #session: Session;
  /** The entries of the journal that are the injector's. */
  readonly #injected = new WeakSet<Entry>();
  /** The entries in which the workload turned the registry on or off. A push only repeats that state. */
  readonly #registrySwitches = new WeakSet<Entry>();
  /** Whether a `docker node update` has `--availability`, keyed by the last entry before that command. */
  readonly #nodeUpdates = new WeakMap<Entry, boolean>();

  constructor(session: Session) {
    this.#session = session;
  }

  get injectedPositions(): readonly number[] {
    return this.#session.swarm.world.journal.flatMap((entry, i) => (this.#injected.has(entry) ? i : []));
  }

  set injectedPositions(positions: readonly number[]) {
    const { journal } = this.#session.swarm.world;
    for (const entry of positions.flatMap((i) => journal[i] ?? [])) this.#injected.add(entry);
  }

  /** Whether the workload has caused a fault in this world, by any command. */
  get hasFault(): boolean {
    return this.#session.swarm.world.journal.some((entry) => {
      const { input } = entry;
      if (this.#injected.has(entry)) return false;
      if (input.kind === 'fault')
        return isFault(input.fault) ? !repairs.includes(input.fault.kind) : this.#registrySwitches.has(entry);
      if (input.kind !== 'command') return false;
      if (input.body.kind !== 'node.call') return disruption.test(input.body.kind);
      return input.body.call.method === 'node.update' && input.body.call.spec.availability !== 'active';
    });
  }

  /** Calls an action of the injector, whose inputs are not the workload's. */
  inject<R>(action: () => R): R {
    return this.#mark(this.#injected, action);
  }

  setRegistryDown(isDown: boolean): void {
    this.#mark(this.#registrySwitches, () => this.#session.swarm.setRegistryDown(isDown));
  }

  /** Call it before each docker command of the workload. Its requests do not show which flags it had. */
  beforeDocker(args: readonly string[]): void {
    const last = this.#session.swarm.world.journal.at(-1);
    if (last === undefined || !args.includes('node') || !args.includes('update')) return;
    this.#nodeUpdates.set(
      last,
      args.some((word) => word.split('=')[0] === '--availability'),
    );
  }

  #mark<R>(entries: WeakSet<Entry>, action: () => R): R {
    const { journal } = this.#session.swarm.world;
    const { length } = journal;
    const result = action();
    for (const entry of journal.slice(length)) entries.add(entry);
    return result;
  }

  /**
   * The targets of a fault whose state the workload has not set since.
   * @param position the length of the journal before the fault
   */
  unclaimed({ kind, targets, port }: TargetedFault, position: number): readonly string[] {
    const { swarm } = this.#session;
    const entries = swarm.world.journal.slice(position).filter(({ at }) => at <= swarm.world.now);
    if (kind === 'drain') return targets.filter((host) => !this.#hasSetAvailability(host, entries));
    if (kind === 'registry') return entries.some((entry) => this.#registrySwitches.has(entry)) ? [] : targets;
    const { injection, repair } = faultKindRecords[kind];
    const own = this.#faultsIn(entries);
    return targets.filter((host) => {
      const scope = { targets: [host], port, others: [], hosts: [] };
      const changes = [injection, repair].flatMap((step) => step?.effect?.(scope) ?? []);
      return !own.some((fault) => changes.some((change) => isSameSetting(fault, change)));
    });
  }

  /** The workload's changes to the links of a fault's targets, oldest first, to be made again after its repair. */
  linkChanges({ kind, targets }: TargetedFault): readonly Fault[] {
    const { links } = faultKindRecords[kind];
    if (links === undefined) return [];
    const { journal, now } = this.#session.swarm.world;
    const own = this.#faultsIn(journal.filter(({ at }) => at <= now));
    const kinds = links === 'cuts' ? ['cut', 'partition', 'mend'] : ['link'];
    // Skip the cuts before the last `heal`, which restores all links. A `mend` restores only some links.
    const changes = own
      .slice(links === 'cuts' ? own.findLastIndex((fault) => fault.kind === 'heal') + 1 : 0)
      .filter(
        (fault) => kinds.includes(fault.kind) && machinesOf(fault).some((host) => targets.includes(host)),
      );
    return changes.every((fault) => fault.kind === 'mend') ? [] : changes;
  }

  #faultsIn(entries: readonly Entry[]): readonly Fault[] {
    return entries.flatMap((entry) => {
      const { input } = entry;
      return input.kind === 'fault' && isFault(input.fault) && !this.#injected.has(entry) ? input.fault : [];
    });
  }

  /**
   * Whether the workload has set the availability of a node. Every update carries that field, so an update
   * counts only if its command had `--availability`, if it changes the value, or if it changes nothing at all
   * (a repeated drain). An update of labels alone does not count.
   */
  #hasSetAvailability(host: string, entries: readonly Entry[]): boolean {
    let before: NodeSpec | undefined;
    let hasFlag = false;
    for (const entry of entries) {
      const spec = this.#newSpecOf(host, entry);
      const isOwn = spec !== undefined && !this.#injected.has(entry);
      if (isOwn && (hasFlag || spec.availability !== before?.availability || equalData(spec, before)))
        return true;
      before = spec ?? before;
      hasFlag = this.#nodeUpdates.get(entry) ?? hasFlag;
    }
    return false;
  }

  /** Undefined unless the entry updates the node of this machine. */
  #newSpecOf(host: string, { input }: Entry): NodeSpec | undefined {
    if (input.kind !== 'command' || input.body.kind !== 'node.call') return undefined;
    const { call } = input.body;
    if (call.method !== 'node.update') return undefined;
    const node = this.#session.swarm.state()?.get('node', call.nodeId);
    return node?.description?.hostname === host ? call.spec : undefined;
  }
}

/** Whether two faults set the same thing on one machine, such as its power or one of its ports. */
function isSameSetting(one: Fault, other: Fault): boolean {
  const keyOf = (fault: Fault): string =>
    [
      fault.kind === 'stop' ? 'crash' : fault.kind,
      'host' in fault && fault.host,
      'port' in fault && fault.port,
    ].join();
  return 'host' in one && keyOf(one) === keyOf(other);
}
