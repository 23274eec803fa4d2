// A counterexample as preformatted text: its faults or script, its last events, and the command that repeats
// it.

import { formatTime } from '../../../lab/base/time.ts';
import type { PropertyFailure } from '../../../lab/properties/failure.ts';
import { scriptText } from '../../../lab/session/export/script-text.ts';
import { stepLines } from '../../../lab/session/faults/schedule.ts';
import type { Plan } from '../../../lab/session/plan/plan.ts';
import { raceLine } from '../../../lab/session/races.ts';
import type { Session } from '../../../lab/session/session.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { WholeOutage } from '../../diagnosis/outage.ts';
import { eventLog, section } from '../../report/event-log.ts';
import { failureLine } from '../../report/failure-entry.ts';
import type { Counterexample } from '../counterexample.ts';

/** Describes a plan whose faults are among its lines. `session` is the run of that plan. */
export function planReport(failure: PropertyFailure, plan: Plan, session: Session, replay: string): string {
  const heading = failure.verdict === 'not tested' ? 'The script' : 'This script reproduces it';
  return report(failure, section(heading, scriptText(plan)), session, replay);
}

/** Describes a workload under a fault schedule. */
export function scheduleReport(counterexample: Counterexample, replay: string, outage?: WholeOutage): string {
  const { failure, checked } = counterexample;
  const { session, requests, output } = checked.run;
  const { isDuringWorkload, beganAt = 0 } = session.faults;
  const lines = faultLinesOf(counterexample);
  const marker = requests === undefined ? '`lab faults begin`' : 'the start of the client';
  const start = isDuringWorkload ? `from ${marker}` : 'after the last line of the workload';
  const cause =
    lines.length === 0
      ? 'It needs no fault.'
      : section(`The faults, ${start} (${formatTime(beganAt)})`, lines.join('\n'));
  const initial = (counterexample.schedule.races ?? []).filter((race) => race.start === undefined);
  const races =
    initial.length === 0 ? [] : [section('Before the workload', initial.map(raceLine).join('\n'))];
  const sent =
    requests === undefined ? [] : [section("The client's requests", requests.join('\n') || 'none')];
  const printed = output === undefined ? [] : [section('The end of its output', output.join('\n') || 'none')];
  return report(failure, [...races, cause, ...sent, ...printed].join('\n\n'), session, replay, outage);
}

/** Returns the part of the schedule that the run has reached, as `lab` command lines. */
export function faultLinesOf({ schedule, checked: { run } }: Counterexample): readonly string[] {
  const { steps, isRunning, elapsed } = run.session.faults;
  const last = steps.at(-1)?.at ?? 0;
  return stepLines(
    steps,
    isRunning ? last + Math.ceil((elapsed - last) / second) * second : (schedule.until ?? 0),
  );
}

/** Describes a run that cannot be repeated here, and therefore was not shrunk. */
export function unshrunkReport(failure: PropertyFailure, lines: readonly string[], replay: string): string {
  return report(
    failure,
    lines.length === 0 ? 'It needs no fault.' : section('The faults, not shrunk', lines.join('\n')),
    undefined,
    replay,
  );
}

function report(
  failure: PropertyFailure,
  cause: string,
  session: Session | undefined,
  replay: string,
  outage?: WholeOutage,
): string {
  const { verdict, subject, location } = failure;
  const again = section('Run it again', replay);
  if (verdict === 'not tested') return [failureLine(failure), cause, again].join('\n\n');
  // The failure of a script's line has its own message, and needs no explanation.
  const events = session && eventLog(session, location === undefined ? subject : undefined, outage);
  return [failureLine(failure), cause, ...(events === undefined ? [] : [events]), again].join('\n\n');
}
