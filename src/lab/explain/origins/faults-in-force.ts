// Adds to an explanation the active faults that affect its machines but are missing from its chain of causes. The
// `focus` is the object that the user asked about, such as a service or the leader.

import { managerPortOf, overlayPortOf } from '../../../simulation/cluster/ports.ts';
import { registryHost } from '../../../simulation/cluster/shape.ts';
import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import { isFault, isReverse, recordOf } from '../../../simulation/faults/records.ts';
import type { Fault } from '../../../simulation/sim/fault.ts';
import { argumentsOf } from '../catalogue/message.ts';
import type { Draft } from '../draft.ts';
import type { Focus } from '../focus.ts';
import { hasQuorumLeader } from '../raft/manager-reach.ts';
import type { Event, RunRecord } from '../record.ts';
import { rootLink } from './links.ts';

/** @param focus undefined for a subject in the past. Faults after the end of the chain are then left out. */
export function withFaultsInForce(record: RunRecord, focus: Focus | undefined, draft: Draft): Draft {
  const isBeforeChainEnds = ({ at, seq }: Event) =>
    draft.chain.some((link) => at < link.at || (at === link.at && !record.isBefore(link.event, seq)));
  const all = faultsInForce(record).filter((event) => focus !== undefined || isBeforeChainEnds(event));
  const registry = registryOutageOf(record, focus, draft);
  if (all.length === 0 && registry.length === 0) return draft;
  const hosts = machinesOf(record, focus, draft);
  // Skip the faults that the chain already covers with one link for several managers.
  const merged = draft.chain.filter(({ sentence }) => sentence.id === 'managersUnreachable');
  const faults = all
    .filter(({ seq }) => record.hits.get(seq)?.some((host) => hosts.has(host)))
    .filter(
      ({ at, seq }) =>
        !merged.some(
          (link) =>
            link.at === at &&
            record.hits.get(seq)?.every((host) => argumentsOf(link.sentence).includes(host)),
        ),
    )
    .concat(registry)
    .map((event) => rootLink(record, event))
    .filter(({ event, sentence }) =>
      draft.chain.every((link) => link.event !== event || link.sentence.id !== sentence.id),
    );
  return faults.length === 0 ? draft : { ...draft, faults };
}

/** The fault that has taken the registry down, if the subject is a service whose unfinished update may need to pull. */
function registryOutageOf(record: RunRecord, focus: Focus | undefined, { chain }: Draft): readonly Event[] {
  const service = focus?.kind === 'service' ? record.state()?.findByName('service', focus.name) : undefined;
  const config = record.world.configOf(registryHost);
  const isUnfinished = service?.updateStatus?.state.endsWith('completed') === false;
  if (!isUnfinished || config.role !== 'registry' || !config.state.down) return [];
  const latest = [...record.registryOutages].slice(-1);
  return latest.flatMap((seq) =>
    chain.some(({ event, root }) => event === seq && root === 'fault') ? [] : record.eventOf(seq),
  );
}

/**
 * The machines whose faults matter: the hosts of the focus, the machines in the summary and the chain, all
 * candidates for an unplaced task, and the managers if the focus is the leader or waits for a quorum.
 */
function machinesOf(
  record: RunRecord,
  focus: Focus | undefined,
  { line, chain, nodes = [], isWell }: Draft,
): ReadonlySet<string> {
  const sentences = [line, ...chain.map(({ sentence }) => sentence)];
  const needsManagers = focus !== undefined && focus.kind !== 'container' && !hasQuorumLeader(record);
  // The only manager keeps its quorum when it is cut off, but it cannot start a task on a worker.
  const needsOnlyManager = focus?.kind === 'service' && !isWell && managersOf(record).length === 1;
  return new Set([
    ...(focus?.hosts ?? []),
    ...sentences.flatMap(argumentsOf),
    ...chain.flatMap(({ event }) => record.hits.get(event) ?? []),
    ...chain.map(({ actor }) => actor),
    ...chain.flatMap(({ event }) => record.lastEvent(event, () => true)?.to ?? []),
    ...(nodes.some(({ chosen }) => chosen) ? [] : nodes.map(({ node }) => node)),
    ...(needsManagers || needsOnlyManager || focus?.kind === 'leader' ? managersOf(record) : []),
  ]);
}

/** The machines whose node has the manager role, including machines that are off. */
function managersOf(record: RunRecord): readonly string[] {
  const roles = new Map<string, string | undefined>();
  for (const { event } of record.changesOf('node'))
    roles.set(event.id, event.action === 'remove' ? undefined : event.after.role);
  return [...roles].flatMap(([id, role]) => (role === 'manager' ? record.nodeName(id) : []));
}

/** The events of the injected faults that are still active, oldest first. */
export function faultsInForce({ faults, hits, world }: RunRecord): readonly Event[] {
  const entries = faults.flatMap((event) =>
    isFault(event.body) ? { event, fault: event.body, isHit: hits.has(event.seq) } : [],
  );
  return stillInForce(entries, world)
    .map(({ event }) => event)
    .sort((one, other) => one.seq - other.seq);
}

/**
 * Returns the faults that are still active. Of several faults on one resource, such as a clock, only the last counts.
 * @param faults all faults and repairs of a world, oldest first. `isHit` is false for an entry that did no harm
 */
export function stillInForce<Entry extends { readonly fault: Fault; readonly isHit: boolean }>(
  faults: readonly Entry[],
  world: SwarmWorld,
): readonly Entry[] {
  const latest = new Map<string, Entry>();
  let previous: Fault | undefined;
  for (const [i, entry] of faults.entries()) {
    const { fault, isHit } = entry;
    const [resource = `${fault.kind}/${'host' in fault && fault.host}`] =
      recordOf(fault).repair?.(fault) ?? [];
    if (fault.kind === 'heal')
      for (const key of latest.keys()) if (key.startsWith('cuts')) latest.delete(key);
    // Give each cut its own key, because a cut does not replace earlier cuts.
    const key = resource === 'cuts' ? `cuts/${i}` : resource;
    if (isHit && !isReverse(fault, previous)) latest.set(key, entry);
    previous = fault;
  }
  return [...latest.values()].filter(({ fault }) => isInForce(fault, world));
}

function isInForce(fault: Fault, world: SwarmWorld): boolean {
  const hasCut = (from: readonly string[], to: readonly string[]): boolean =>
    from.some((one) => to.some((other) => one !== other && world.isCut(one, other)));
  switch (fault.kind) {
    case 'crash':
    case 'stop':
      return !world.isUp(fault.host);
    case 'pause':
      return world.isPaused(fault.host);
    case 'cut':
      return hasCut(fault.from, fault.to);
    case 'partition':
      return fault.groups.some((one) => fault.groups.some((other) => one !== other && hasCut(one, other)));
    case 'firewall':
      return [
        managerPortOf(world.stateOf(fault.host)),
        '7946/tcp',
        '7946/udp',
        overlayPortOf(world.stateOf(fault.host)),
      ].some((port) => world.isClosed(fault.host, port));
    default:
      return recordOf(fault).setting?.disturbs(fault, world) === true;
  }
}
