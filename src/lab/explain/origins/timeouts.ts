// Finds the fault that caused a timeout. A fault that disconnected the awaited machine is blamed directly. Any other
// fault, such as packet loss or the crash of a third machine, is blamed only if a replay without it avoids the timeout.

import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import { isFault } from '../../../simulation/faults/records.ts';
import { second } from '../../../simulation/model/duration.ts';
import { attempt } from '../../../simulation/model/failure.ts';
import { WorldError } from '../../../simulation/sim/world.ts';
import { groupsOf } from '../../base/groups.ts';
import type { RaftNote } from '../raft/raft-facts.ts';
import { type Event, leaderOf, type RunRecord, stateOf } from '../record.ts';
import { replayWithout } from '../replay.ts';
import { lastDisruption } from './disruptions.ts';

/** Each candidate costs a replay, so only this many of the latest faults are tried. */
const maxTried = 3;
/** A replay continues this long after the original timeout, so that the timeout's effect has time to show. */
const margin = 2 * second;

/** The fault or command before `timeout` that ended the leadership which began with the election `won`. */
export function faultThatDeposed(record: RunRecord, won: RaftNote, timeout: Event): Event | undefined {
  return (
    lastDisruption(record, won.host, timeout.seq)?.event ??
    testedFault(
      record,
      timeout,
      `term ${won.term}`,
      (world) => (leaderOf(world)?.[1].leadership?.term ?? Number.POSITIVE_INFINITY) <= won.term,
    )
  );
}

/** The fault without which the dispatcher's timer `expired` would not have marked a connected node down. */
export function faultThatSilenced(record: RunRecord, host: string, expired: Event): Event | undefined {
  return testedFault(
    record,
    expired,
    host,
    (world) => stateOf(world)?.get('node', record.nodeId(host) ?? '')?.status.state === 'ready',
  );
}

/** Caches the results of `testedFault`, because many chains of causes contain the same timeout. */
const faultCache = new WeakMap<object, Map<string, Event | undefined>>();

/** @param loss names what the timeout ended: a term or a host. It is used only in the cache key. */
function testedFault(
  record: RunRecord,
  timeout: Event,
  loss: string,
  isAvoidedIn: (world: SwarmWorld) => boolean,
): Event | undefined {
  const known = faultCache.get(record.edition) ?? new Map<string, Event | undefined>();
  const key = `${timeout.seq} ${loss}`;
  if (known.has(key)) return known.get(key);
  const faults = record.faults.flatMap((event) =>
    isFault(event.body) && record.hits.has(event.seq) && record.isBefore(event.seq, timeout.seq)
      ? { event, fault: event.body }
      : [],
  );
  // Omit simultaneous faults together, because one command may inject several. A replay can throw if a later input
  // needs an omitted fault, as a disk wipe needs a crash.
  const found = groupsOf(faults, ({ event }) => event.at)
    .slice(-maxTried)
    .findLast((omitted) => {
      const without = () =>
        replayWithout(
          record.run,
          (input) => input.kind === 'fault' && omitted.some(({ fault }) => fault === input.fault),
          timeout.at + margin,
        );
      return attempt(WorldError, () => isAvoidedIn(without()));
    });
  faultCache.set(record.edition, known.set(key, found?.[0].event));
  return found?.[0].event;
}
