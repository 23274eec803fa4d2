// Finds the last external input that made a machine unreachable or restored it: a fault, `docker swarm
// leave`, or a forced new cluster on another manager.

import { managerPortOf } from '../../../simulation/cluster/ports.ts';
import { minute } from '../../../simulation/model/duration.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { Fault } from '../../../simulation/sim/fault.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { ChainLink } from '../draft.ts';
import type { Event, RunRecord } from '../record.ts';
import { rootLink } from './links.ts';

/** An external input that disconnected or restored a machine. */
export interface Disruption {
  readonly event: Event;
  readonly link: ChainLink;
  /** Its name in a sentence, such as `the crash`. */
  readonly what: Message;
}

/**
 * The last input up to event `seq` that made `host` unreachable and has not been undone.
 * @param kinds the kinds of input to consider; default: all
 */
export function lastDisruption(
  record: RunRecord,
  host: string,
  seq: number,
  kinds?: readonly Event['body']['kind'][],
): Disruption | undefined {
  const isInForce = (event: Event): boolean => !isUndone(record, event, host, seq);
  const counts = (event: Event): boolean => isInForce(event) && !repeatsCut(record, event, host, isInForce);
  return (
    findDisruption(record, host, seq, kinds, counts) ??
    (kinds === undefined ? expulsion(record, host, seq) : undefined)
  );
}

/**
 * Whether an earlier cut that is still in force has already cut all links of `host` that `cut` does. For
 * example, isolating manager1 also separates it from worker1, which changes nothing if worker1 is already isolated.
 */
function repeatsCut(
  record: RunRecord,
  cut: Event,
  host: string,
  isInForce: (cut: Event) => boolean,
): boolean {
  const links = linksOf(cut.body, host);
  if (links.length === 0) return false;
  return record.faults.some((earlier) => {
    if (earlier.body.kind !== 'cut' && earlier.body.kind !== 'partition') return false;
    if (!record.isBefore(earlier.seq, cut.seq) || record.isNoOpFault(earlier)) return false;
    const known = linksOf(earlier.body, host);
    const isLargerOrSame = known.length > links.length || equalData(earlier.body, cut.body);
    return isLargerOrSame && links.every((link) => known.includes(link)) && isInForce(earlier);
  });
}

/** An expelled manager may register once more before it learns of its expulsion and restarts. */
const expulsionTime = minute;

/** The forced new cluster that has expelled `host` from Raft, unless the machine has registered again since. */
function expulsion(record: RunRecord, host: string, seq: number): Disruption | undefined {
  const forced = record.foundings.findLast(
    (event) =>
      event.body.kind === 'node.init' && event.body.forceNewCluster && !record.isBefore(seq, event.seq),
  );
  if (forced === undefined || forced.to === host) return undefined;
  const changes = record.changesOf('node').filter(({ event }) => record.nodeName(event.id) === host);
  const wasManager = changes.some(({ event }) => record.nodeBefore(event.id, forced.seq)?.role === 'manager');
  const isBack = changes.some(
    ({ event, seq: at }) =>
      record.isBefore(forced.seq, at) &&
      record.isBefore(at, seq) &&
      event.action === 'update' &&
      event.before.status.state !== 'ready' &&
      event.after.status.state === 'ready',
  );
  const isRecent = record.eventOf(seq).at - forced.at < expulsionTime;
  return wasManager && (isRecent || !isBack)
    ? toDisruption(record, forced, () => msg('theNewCluster'))
    : undefined;
}

/** The last input between time `since` and event `seq` that made `host` unreachable, even if it was undone. */
export function disruptionSince(
  record: RunRecord,
  host: string,
  seq: number,
  since: number,
  kinds?: readonly Event['body']['kind'][],
): Disruption | undefined {
  return findDisruption(record, host, seq, kinds, ({ at }) => at >= since);
}

function findDisruption(
  record: RunRecord,
  host: string,
  seq: number,
  kinds: readonly Event['body']['kind'][] | undefined,
  counts: (event: Event) => boolean,
): Disruption | undefined {
  const manager = managerBefore(record, host, seq);
  const nameOf = (event: Event) =>
    kinds === undefined || kinds.includes(event.body.kind)
      ? disruptionName(record, event, host, manager)
      : undefined;
  return toDisruption(
    record,
    record.lastEvent(
      seq,
      (event) => nameOf(event) !== undefined && !record.isNoOpFault(event) && counts(event),
    ),
    nameOf,
  );
}

/** The last fault up to event `seq` that restored `host`. */
export function lastRecovery(record: RunRecord, host: string, seq: number): Disruption | undefined {
  const manager = managerBefore(record, host, seq);
  const nameOf = (event: Event) => recoveryName(record, event, host, manager);
  return toDisruption(
    record,
    record.lastEvent(seq, (event) => nameOf(event) !== undefined && !record.isNoOpFault(event)),
    nameOf,
  );
}

function toDisruption(
  record: RunRecord,
  event: Event | undefined,
  nameOf: (event: Event) => Message | undefined,
): Disruption | undefined {
  const what = event && nameOf(event);
  return event === undefined || what === undefined
    ? undefined
    : { event, link: rootLink(record, event), what };
}

/**
 * The manager that the agent of `host` last called up to event `seq`. On a manager node, that is the local
 * manager (R-R187). Closing that manager's port disconnects the agent; on the manager's own machine, it also
 * cuts the manager off from its peers. A worker's own ports do not matter.
 */
export function managerBefore(record: RunRecord, host: string, seq: number): string | undefined {
  return record.lastEvent(
    seq,
    ({ kind, body }) =>
      kind === 'message' &&
      body.kind === 'call' &&
      !body.forwarded &&
      body.call.method.startsWith('dispatcher.') &&
      body.route[0] === host,
  )?.to;
}

function disruptionName(
  record: RunRecord,
  event: Event,
  host: string,
  manager: string | undefined,
): Message | undefined {
  if (event.kind === 'command') {
    if (event.to !== host) return undefined;
    // The stop command counts, not the daemon's exit, because the daemon falls silent long before its containers stop.
    if (event.body.kind === 'node.stop-daemon') return msg('theStop');
    return event.body.kind === 'node.leave' ? msg('theLeave') : undefined;
  }
  if (event.kind !== 'fault') return undefined;
  const { body: fault } = event;
  switch (fault.kind) {
    case 'crash':
      return fault.host === host ? msg('theCrash') : undefined;
    case 'stop':
      return fault.host === host ? msg(fault.exited ? 'theStop' : 'theShutdown') : undefined;
    case 'pause':
      return fault.host === host ? msg('thePause') : undefined;
    case 'cut':
    case 'partition':
      return cutsOff(record, event, host) ? msg(fault.kind === 'cut' ? 'theCut' : 'thePartition') : undefined;
    case 'address':
      return fault.address !== undefined &&
        (fault.host === manager || (fault.host === host && record.swarm.managerOf(host)))
        ? msg('theAddressChange')
        : undefined;
    case 'close':
      return fault.host === manager && isManagerPort(record, fault) ? msg('theClosing') : undefined;
    case 'firewall':
      return fault.host === manager && blocksManagers(record, fault, host) ? msg('theClosing') : undefined;
    default:
      return undefined;
  }
}

/**
 * Whether a cut affects the managers' view of `host`. A cut that only separates another worker from `host` does not.
 */
function cutsOff(record: RunRecord, { body, seq }: Event, host: string): boolean {
  const links = linksOf(body, host);
  if (links.length === 0) return false;
  const isWorker = (name: string) => record.nodeBefore(record.nodeId(name) ?? '', seq)?.role === 'worker';
  return (
    record.hits.get(seq)?.includes(host) === true ||
    record.world
      .hostNames()
      .some(
        (peer) =>
          peer !== host && linksOf(body, peer).some((link) => links.includes(link)) && !isWorker(peer),
      )
  );
}

/** Whether a firewall keeps `host` from its manager, or a manager from all of its peers. */
function blocksManagers(
  { world }: RunRecord,
  fault: Extract<Fault, { readonly kind: 'firewall' }>,
  host: string,
): boolean {
  return !world.admits(
    fault.firewall,
    fault.host,
    managerPortOf(world.stateOf(fault.host)),
    host === fault.host ? undefined : host,
  );
}

function isManagerPort(
  { world }: RunRecord,
  { host, port }: { readonly host: string; readonly port: string },
): boolean {
  return port === managerPortOf(world.stateOf(host));
}

function recoveryName(
  record: RunRecord,
  event: Event,
  host: string,
  manager: string | undefined,
): Message | undefined {
  if (event.kind !== 'fault') return undefined;
  const { body: fault } = event;
  switch (fault.kind) {
    case 'restart':
      return fault.host === host ? msg('theRestart') : undefined;
    case 'resume':
      return fault.host === host ? msg('theResume') : undefined;
    case 'mend':
      return linksOf(fault, host).length > 0 ? msg('theRepair') : undefined;
    case 'heal':
      return msg('theRepair');
    case 'open':
      return fault.host === manager && isManagerPort(record, fault) ? msg('theOpening') : undefined;
    default:
      return undefined;
  }
}

/** The directed links of a machine that a fault cuts or restores. */
function linksOf(fault: Event['body'], host: string): readonly string[] {
  const sides =
    fault.kind === 'partition'
      ? fault.groups.flatMap((from) => fault.groups.flatMap((to) => (to === from ? [] : [{ from, to }])))
      : fault.kind === 'cut' || fault.kind === 'mend'
        ? [fault]
        : [];
  return sides.flatMap(({ from, to }) =>
    from.flatMap((one) =>
      to.flatMap((other) =>
        one !== other && (one === host || other === host) ? [`${one} to ${other}`] : [],
      ),
    ),
  );
}

/** Whether the input that disconnected `host` has been undone by event `seq`. */
function isUndone(record: RunRecord, disruption: Event, host: string, seq: number): boolean {
  const since = record.events.filter(
    (event) =>
      (event.kind === 'fault' || event.kind === 'command') &&
      record.isBefore(disruption.seq, event.seq) &&
      !record.isBefore(seq, event.seq),
  );
  const cut = linksOf(disruption.body, host);
  // The repair of an overlapping fault mends the shared links too, and then repeats this cut at the same moment.
  const repeats = since.filter(({ body }) => equalData(body, disruption.body));
  const mends = since.filter(
    ({ body, at, seq }) =>
      body.kind === 'mend' && !repeats.some((each) => each.at === at && record.isBefore(seq, each.seq)),
  );
  const restored = new Set(mends.flatMap(({ body }) => linksOf(body, host)));
  return (
    since.some((event) => undoes(record, event, disruption, host)) ||
    (cut.length > 0 && cut.every((link) => restored.has(link)))
  );
}

function undoes(record: RunRecord, event: Event, disruption: Event, host: string): boolean {
  if (disruption.body.kind === 'node.leave') {
    return event.kind === 'command' && event.to === host && event.body.kind === 'node.join';
  }
  if (event.kind !== 'fault') return false;
  const { body: fault } = event;
  switch (disruption.body.kind) {
    case 'crash':
    case 'stop':
    case 'node.stop-daemon':
      return fault.kind === 'restart' && fault.host === host;
    case 'pause':
      // Turning off a paused machine also ends the pause.
      return (
        (fault.kind === 'resume' || fault.kind === 'crash' || fault.kind === 'stop') && fault.host === host
      );
    case 'address':
      return fault.kind === 'address' && fault.host === disruption.body.host;
    case 'cut':
    case 'partition':
      return fault.kind === 'heal';
    case 'close':
    case 'firewall':
      if (fault.kind === 'firewall')
        return disruption.body.kind === 'firewall' && fault.host === disruption.body.host;
      return fault.kind === 'open' && fault.host === disruption.body.host && isManagerPort(record, fault);
    default:
      return false;
  }
}
