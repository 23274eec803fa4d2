// What a workload has done itself to the machines, links and nodes that an injected fault has hit. The repair of
// that fault must not undo it.

import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { TargetedFault } from '../../../simulation/faults/inject.ts';
import { faultKindRecords } from '../../../simulation/faults/kinds.ts';
import { isFault } from '../../../simulation/faults/records.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { NodeSpec } from '../../../simulation/model/spec.ts';
import type { Fault } from '../../../simulation/sim/fault.ts';
import type { Session } from '../session.ts';

type Entry = SwarmWorld['journal'][number];

export class OwnChanges {
  readonly #session: Session;
  /** The entries of the journal that are the injector's. */
  readonly #injected = new WeakSet<Entry>();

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

  /** Calls an action of the injector, whose inputs are not the workload's. */
  inject<R>(action: () => R): R {
    const { journal } = this.#session.swarm.world;
    const { length } = journal;
    const result = action();
    for (const entry of journal.slice(length)) this.#injected.add(entry);
    return result;
  }

  /**
   * The targets of a fault whose state the workload has not set since.
   * @param position the length of the journal before the fault
   */
  unclaimed({ kind, targets }: TargetedFault, position: number): readonly string[] {
    const { swarm } = this.#session;
    const entries = swarm.world.journal.slice(position).filter(({ at }) => at <= swarm.world.now);
    if (kind === 'drain') return targets.filter((host) => !this.#hasSetAvailability(host, entries));
    if (kind === 'registry') return this.#hasSetRegistry(entries) ? [] : targets;
    const { injection, repair } = faultKindRecords[kind];
    const own = this.#faultsIn(entries);
    return targets.filter((host) => {
      const scope = { targets: [host], others: [], hosts: [] };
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
    const changes = own
      .slice(links === 'cuts' ? own.findLastIndex((fault) => fault.kind === 'heal') + 1 : 0)
      .filter(
        (fault) => kinds.includes(fault.kind) && linkedHosts(fault).some((host) => targets.includes(host)),
      );
    return changes.every((fault) => fault.kind === 'mend') ? [] : changes;
  }

  #faultsIn(entries: readonly Entry[]): readonly Fault[] {
    return entries.flatMap((entry) => {
      const { input } = entry;
      return input.kind === 'fault' && isFault(input.fault) && !this.#injected.has(entry) ? input.fault : [];
    });
  }

  /** Other changes to the registry, such as a push, carry its state too. Only a line that names it counts. */
  #hasSetRegistry([first]: readonly Entry[]): boolean {
    const { history, swarm } = this.#session;
    const lines = history?.until(swarm.world.now).slice(history.until(first?.at ?? 0).length) ?? [];
    return lines.some(({ type }) => /^lab registry down\b/.test(type));
  }

  /** An update of a node always carries its availability, so one that changes only labels does not count. */
  #hasSetAvailability(host: string, entries: readonly Entry[]): boolean {
    const { swarm, history } = this.#session;
    let before: NodeSpec | undefined;
    let injectedAt = 0;
    for (const entry of entries) {
      const { at, input } = entry;
      if (input.kind !== 'command' || input.body.kind !== 'node.call') continue;
      const { call } = input.body;
      if (
        call.method !== 'node.update' ||
        swarm.state()?.get('node', call.nodeId)?.description?.hostname !== host
      )
        continue;
      if (this.#injected.has(entry)) injectedAt = at;
      else {
        const lines = history?.until(at) ?? [];
        const isNamed =
          lines.length > (history?.until(injectedAt).length ?? 0) &&
          lines.at(-1)?.type.includes('--availability');
        if (isNamed || call.spec.availability !== before?.availability || equalData(call.spec, before))
          return true;
      }
      before = call.spec;
    }
    return false;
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

function linkedHosts(fault: Fault): readonly string[] {
  if ('groups' in fault) return fault.groups.flat();
  return 'from' in fault ? [...fault.from, ...fault.to] : [];
}
