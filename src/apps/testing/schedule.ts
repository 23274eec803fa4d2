// Fault schedules as users write them in TypeScript.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { list, options, text } from '../../lab/base/validate.ts';
import type { FaultSchedule, ScheduledFault } from '../../lab/session/faults/schedule.ts';
import { parseFaultKind, parseSchedule, parseTime } from '../../lab/session/faults/schedule.ts';
import { registryHost } from '../../simulation/cluster/shape.ts';
import { lasts } from '../../simulation/faults/inject.ts';
import type { FaultName } from '../../simulation/faults/kinds.ts';
import { choices } from '../../tools/campaign/fault-options.ts';

/** One fault of a schedule. Its time counts from the end of the script, or from `lab.faults.begin()`. */
export interface FaultEntry {
  readonly kind: FaultName;
  /** Machine names, `leader`, `managers`, `workers`, or labels as `KEY=VALUE`. Optional for `kill`; none for `registry`. */
  readonly targets?: readonly string[];
  /** The service of a `kill`. */
  readonly service?: string;
  /** Default: `0s`. */
  readonly at?: string;
  /** How long until it is repaired. Default: it stays. */
  readonly for?: string;
}

/** The faults of one run. A string has the form of `swarmlab run --faults`: `crash worker1 at 10s for 2m`. */
export type Schedule = string | readonly FaultEntry[];

const checkEntries = list(
  options<FaultEntry>({
    kind: parseFaultKind,
    targets: choices(text),
    service: text,
    at: parseTime,
    for: parseTime,
  }),
);

/** @throws ScenarioFailure if it is malformed */
export function readSchedule(what: string, schedule: Schedule): FaultSchedule {
  if (typeof schedule === 'string') return parseSchedule(what, schedule);
  checkEntries(what, schedule);
  return { faults: schedule.map((entry, i) => faultOf(`${what}[${i}]`, entry)) };
}

function faultOf(
  what: string,
  { kind: name, targets, service, at = '0s', for: length }: FaultEntry,
): ScheduledFault {
  const kind = parseFaultKind(`${what}.kind`, name);
  const misfit = (key: string, isGiven: boolean): ScenarioFailure =>
    new ScenarioFailure(`${what}: the kind ${name} ${isGiven ? 'takes no' : 'needs'} \`${key}\``);
  if ((kind === 'kill') === (service === undefined)) throw misfit('service', service !== undefined);
  if (kind !== 'kill' && (kind === 'registry') !== (targets === undefined))
    throw misfit('targets', targets !== undefined);
  if (length !== undefined && !lasts(kind)) throw misfit('for', true);
  return {
    kind,
    targets: kind === 'registry' ? [registryHost] : (targets ?? []),
    ...(service !== undefined && { service }),
    start: parseTime(what, at),
    ...(length !== undefined && { duration: parseTime(what, length) }),
  };
}
