// Measures how long the swarm had no quorum before an election, and finds the cause. Short leaderships may divide that
// time into several outages, which are then reported together.

import { second } from '../../../simulation/model/duration.ts';
import { OutageRecorder } from '../../observe/outages/recorder.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { ChainLink } from '../draft.ts';
import { lastDisruption, lastRecovery } from '../origins/disruptions.ts';
import { duration } from '../phrases.ts';
import type { RunRecord } from '../record.ts';
import { replayQuorum } from '../replay.ts';
import type { RaftNote } from './raft-facts.ts';

/** Outages do not belong together if a leadership of this length separates them. */
const stableLeadership = 30 * second;

interface QuorumGap {
  /** When the first of the outages began. */
  readonly from: number;
  /** Microseconds without a quorum. */
  readonly length: number;
  /** A sentence that states the length. */
  readonly text: Message;
}

/** The outage recorders by `RunRecord.edition`. They are cached, because creating one replays the run. */
const recorders = new WeakMap<object, OutageRecorder>();

/** The time without a quorum that the election `won` has ended; undefined if it has ended no outage. */
export function quorumGapBefore(record: RunRecord, won: RaftNote): QuorumGap | undefined {
  const recorder = recorders.get(record.edition) ?? replayQuorum(record.run);
  recorders.set(record.edition, recorder);
  const earlier = recorder.outages.filter(({ from }) => from <= won.at);
  const first = earlier.findLastIndex(
    ({ from }, i) => from - (earlier[i - 1]?.to ?? -stableLeadership) >= stableLeadership,
  );
  const outages = earlier.slice(first);
  const [start] = outages;
  if (start === undefined || (outages.at(-1)?.to ?? won.at) < won.at) return undefined;
  const lengths = new OutageRecorder(outages).lengths(record.world.now);
  const length = lengths.reduce((sum, each) => sum + each, 0);
  const text =
    lengths.length === 1
      ? msg('unavailableFor', duration(length))
      : msg('unavailableRepeatedly', duration(Math.max(...lengths)), lengths.length, duration(length));
  return { from: start.from, length, text };
}

/** The faults and commands that disconnected the managers, oldest first, and the last repair. Empty without a cause. */
export function gapLinks(
  record: RunRecord,
  { from }: QuorumGap,
  won: RaftNote,
  managers: readonly string[],
): readonly ChainLink[] {
  const begun = record.lastEvent(won.seq, ({ at }) => at <= from)?.seq ?? won.seq;
  const byTime = (a: ChainLink, b: ChainLink) => a.at - b.at;
  const causes = managers.flatMap((host) => lastDisruption(record, host, begun)?.link ?? []).sort(byTime);
  if (causes.length === 0) return [];
  const repairs = managers
    .flatMap((host) => lastRecovery(record, host, won.seq)?.link ?? [])
    .filter(({ at }) => at > from);
  return [...causes, ...repairs.sort(byTime).slice(-1)];
}
