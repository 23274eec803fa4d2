// Compares the outages of a service with and without its fixes.

import { usualValues } from '../../../lab/fixes/values.ts';
import { second } from '../../../simulation/model/duration.ts';
import { hasHealthCheck, type StackService } from '../../project/services/services.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type Cell, type StackResult, type TrialGroup, wasJudged } from '../result.ts';

export interface LongerOutage {
  readonly group: TrialGroup;
  /** In seconds. */
  readonly before: number;
  /** Infinity if the service stays down. */
  readonly after: number;
  /** Without the fix, the update never ended. */
  readonly wasStuck: boolean;
}

/** Requests are samples, so two runs of one stack differ by up to this many seconds. */
const samplingError = 2;

function outageIn({ staysSilent, requests, downtime = 0 }: Cell): number {
  return staysSilent ? Number.POSITIVE_INFINITY : (requests?.silence ?? downtime);
}

export function longerOutages(
  service: string,
  before: StackResult,
  after: StackResult,
): readonly LongerOutage[] {
  const cellsOf = ({ cells }: StackResult) =>
    cells.filter(
      (cell) =>
        cell.service === service && cell.group !== 'deploy' && cell.downtime !== undefined && wasJudged(cell),
    );
  return cellsOf(before).flatMap((old) => {
    const now = cellsOf(after).find(({ group }) => group === old.group);
    if (now === undefined || outageIn(now) <= outageIn(old) + samplingError) return [];
    return [
      {
        group: old.group,
        before: outageIn(old),
        after: outageIn(now),
        wasStuck: old.update === 'never ended',
      },
    ];
  });
}

/** The trials with repeatable outages. In the others, the time also depends on placement and on elections. */
const repeatable: readonly TrialGroup[] = ['new image', 'bad image', 'machine drained'];

/** Whether the outage is longer because of the fix, and not by chance or by the wait for a new probe. */
export function prohibitsFix(
  { group, before, after, wasStuck }: LongerOutage,
  old: StackService,
  fixed: StackService,
): boolean {
  // Each replica that a stuck update never replaced may now cost a request.
  const replaced = wasStuck ? old.replicas : 0;
  const wait = hasHealthCheck(fixed) && !hasHealthCheck(old) ? usualValues.healthInterval / second : 0;
  return repeatable.includes(group)
    ? after > before + samplingError + wait + replaced
    : after === Number.POSITIVE_INFINITY;
}

/** A sentence without a full stop; undefined if no outage is longer. */
export function outageTradeOff(outages: readonly LongerOutage[], protectsData: boolean): Message | undefined {
  if (outages.length === 0) return undefined;
  const trials = outages.map(({ group, before, after }) => msg('longerIn', group, before, after));
  return msg('longerOutages', protectsData, trials);
}
