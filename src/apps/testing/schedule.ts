// Fault schedules as users write them in TypeScript.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { list, options, text } from '../../lab/base/validate.ts';
import type { FaultSchedule, ScheduledFault } from '../../lab/session/faults/schedule.ts';
import { parseFaultKind, parseSchedule, parseTime } from '../../lab/session/faults/schedule.ts';
import { registryHost } from '../../simulation/cluster/shape.ts';
import { lasts } from '../../simulation/faults/inject.ts';
import type { FaultKind, FaultName } from '../../simulation/faults/kinds.ts';
import { choices } from '../../tools/search/fault-options.ts';

/** One fault of a schedule. Its time counts from the end of the script, or from `lab.faults.begin()`. */
export interface FaultEntry {
  readonly kind: FaultName;
  /**
   * Machine names, `leader`, `managers`, `workers`, or labels as `KEY=VALUE`. Optional for `kill`; none for
   * `registry`.
   */
  readonly targets?: readonly string[];
  /** The service of a `kill`. */
  readonly service?: string;
  /** Default: `0s`. */
  readonly at?: string;
  /** How long until the fault is repaired. Default: the fault stays. */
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

function faultOf(what: string, entry: FaultEntry): ScheduledFault {
  const { targets, service, at = '0s', for: length } = entry;
  const kind = parseFaultKind(`${what}.kind`, entry.kind);
  checkKeys(what, kind, entry);
  return {
    kind,
    targets: kind === 'registry' ? [registryHost] : (targets ?? []),
    ...(service !== undefined && { service }),
    start: parseTime(what, at),
    ...(length !== undefined && { duration: parseTime(what, length) }),
  };
}

function checkKeys(what: string, kind: FaultKind, entry: FaultEntry): void {
  const need = (key: keyof FaultEntry): void => {
    if (entry[key] === undefined)
      throw new ScenarioFailure(`${what}: the kind ${entry.kind} needs \`${key}\``);
  };
  const forbid = (key: keyof FaultEntry): void => {
    if (entry[key] !== undefined)
      throw new ScenarioFailure(`${what}: the kind ${entry.kind} takes no \`${key}\``);
  };
  switch (kind) {
    case 'kill':
      need('service');
      break;
    case 'registry':
      forbid('service');
      forbid('targets');
      break;
    default:
      forbid('service');
      need('targets');
  }
  if (!lasts(kind)) forbid('for');
}
