// Audits what is said about a condition: the report of a failed run, which `run`, `campaign` and `holds` share, the
// error of `createLab`, and a measurement.

import { outageSoFar } from '../../../src/apps/library/report.ts';
import type { OutagePhases } from '../../../src/lab/observe/outages/phases.ts';
import { endOf } from '../../../src/lab/session/faults/schedule.ts';
import { parseDuration, second } from '../../../src/simulation/model/duration.ts';
import { causeInRun, type RunFailure, withOrigins } from '../../../src/tools/diagnosis/diagnose.ts';
import type { OutageLength } from '../../../src/tools/diagnosis/outage.ts';
import { failureEntry } from '../../../src/tools/report/failure-entry.ts';
import { outageRows } from '../../../src/tools/report/outage-rows.ts';
import { entryText } from '../../../src/tools/report/text.ts';
import { checkCause } from '../checks/causes.ts';
import { checkListedFaults, checkStatedRepair, withoutRepairs } from '../checks/completeness.ts';
import { type Audit, checkOutage, checkPrintedPhases } from '../checks/phases.ts';
import { definitionOf, outagesOf, runIncident, type Symptom } from '../experiments.ts';
import type { Unchecked } from '../findings.ts';
import { type Incident, lastSecond, stepsBegin } from '../incident.ts';
import { between, type Period, pollSeconds, type Snapshot } from '../polling.ts';

interface Subject extends Audit {
  readonly found: RunFailure;
}

const rows: Readonly<Record<keyof RunFailure, ((subject: Subject) => Promise<void>) | Unchecked>> = {
  failure: checkTitle,
  outage: checkOutageRow,
  faults: checkFaultRow,
  commands: { unchecked: 'they are roots of lab explain, which has a front end of its own' },
  checked: { unchecked: 'it is the run itself, whose faults are inputs' },
  odds: { unchecked: 'it counts reruns, and so is an experiment itself' },
  races: { unchecked: 'each is confirmed by a rerun with its other side' },
  culprit: { unchecked: 'it is found by reruns in which the command fails or succeeds' },
  fix: { unchecked: 'fixes.ts checks it, as a command prints it' },
  explanation: { unchecked: 'it is the line of lab explain, which has a front end of its own' },
  advice: { unchecked: 'fixes.ts runs its commands, as a command prints them' },
  noFix: { unchecked: 'it counts machines and zones' },
  note: { unchecked: 'it names a command, and says nothing about the run' },
  page: { unchecked: 'it is an address' },
  stepErrors: { unchecked: 'they are errors of swarmlab, and no claims about the run' },
};

/** An outage that is said not to end is polled until this second. */
const horizon = 2 * lastSecond;

/** A run ends at its violation, and has none of the later steps. */
function upTo(incident: Incident, at: number): Incident {
  const steps = incident.steps.filter(
    (step) => !('fault' in step) || stepsBegin * second + step.fault.start <= at + 10_000,
  );
  return { ...incident, steps };
}

async function checkTitle({ incident, experiments, findings, found }: Subject): Promise<void> {
  const cause = causeInRun(found);
  if (cause === undefined || cause.kind === 'unknown') {
    findings.silence = 'the report names no cause';
    return;
  }
  const from = (found.outage?.from ?? found.failure.at) / second;
  const states = await experiments.snapshotsOf(incident, horizon);
  // The polls do not show requests, so the length of their outage is taken as claimed.
  const { seconds: claimed = 0 } = found.outage?.length.withRepairs ?? found.outage?.length ?? {};
  const to = Math.max(
    ownOutage(incident, states, from)?.to ?? 0,
    found.failure.at / second + 1,
    incident.condition === 'responds' ? from + claimed : 0,
  );
  checkCause(findings, cause, between(states, from - pollSeconds, to));
}

async function checkFaultRow(subject: Subject): Promise<void> {
  const { incident, found } = subject;
  if (found.outage === undefined) return;
  const { faults = found.checked?.run.session.faults.schedule.faults ?? [] } = found;
  // The run has recorded each fault at the moment of its injection, for which a torn write waits.
  const listed = incident.steps.filter(
    (step) =>
      'fault' in step &&
      faults.some(
        ({ kind, targets, start }) =>
          kind === step.fault.kind &&
          targets.every((name) => step.fault.targets.includes(name)) &&
          (kind === 'torn-write' || Math.abs(start - step.fault.start) < second / 2),
      ),
  );
  await checkListedFaults(subject, listed, found.outage.from / second);
}

/** The polled outage that begins at `from`, in the run whose faults end as the report lists them. */
function ownOutage(incident: Incident, states: readonly Snapshot[], from: number): Period | undefined {
  const outages = outagesOf(incident, { condition: incident.condition, rules: 'verdict' }, states);
  return outages.find((each) => each.to > from + 1 && each.from <= from + 1);
}

async function checkOutageRow(subject: Subject): Promise<void> {
  const { incident, experiments, findings, found } = subject;
  if (found.outage === undefined) return;
  const { length } = found.outage;
  const from = found.outage.from / second;
  await checkLength(subject, length, from);
  const [printed = '', ...lines] = outageRows(found).map(({ text }) => text);
  const [first] = /^\d\w*/.exec(printed) ?? [];
  if (first !== undefined)
    checkPrintedPhases(findings, first, lines, (length.withRepairs ?? length).phases ?? []);
  const own = ownOutage(incident, await experiments.snapshotsOf(incident, horizon), from);
  if (own?.isOver !== true || incident.condition === 'responds' || own.to - own.from < 2) return;
  const [, atLeast] = /^over (\d\w*)/.exec(printed) ?? [];
  if (atLeast !== undefined) {
    const isLonger = own.to - own.from >= parseDuration(atLeast) / second;
    findings.check('outage of this run', isLonger, `"${printed}", but it takes ${own.to - own.from} s`);
    return;
  }
  const repairs = incident.steps.flatMap((step) =>
    'fault' in step && step.fault.duration ? endOf(step.fault) / second + stepsBegin : [],
  );
  const said = first
    ? parseDuration(first) / second
    : Math.max(...repairs) - from + (length.repair?.seconds ?? Infinity);
  findings.check(
    'outage of this run',
    Math.abs(said - (own.to - own.from)) <= (first ? 2 : 5),
    `"${printed}", but it takes ${own.to - own.from} s`,
  );
}

/** If all repairs have come before the outage, the run without them is about the earlier outage that they interrupted. */
async function interruptedStart({ incident, experiments }: Audit, from: number): Promise<number> {
  if (JSON.stringify(withoutRepairs(incident, from)) !== JSON.stringify(incident)) return from;
  const states = await experiments.snapshotsOf(incident, horizon);
  const outages = outagesOf(incident, { condition: incident.condition, rules: 'verdict' }, states);
  return outages.findLast(({ to }) => to < from)?.from ?? from;
}

/** The main figures of JSON are those of the run without the repairs that come during the outage. */
export async function checkLength(audit: Audit, length: OutageLength, start: number): Promise<void> {
  const check = async (
    incident: Incident,
    { seconds, isOver, isEndless, repair, phases = [] }: OutageLength,
    from: number,
  ) => {
    const symptom: Symptom = { condition: incident.condition, rules: 'verdict' };
    const end = isOver ? 'over' : isEndless || repair ? 'never' : 'so far';
    const polled = isOver ? seconds + 40 : Math.min(Math.max(200, seconds + 5), horizon);
    const until = Math.max(lastSecond, Math.ceil(from - stepsBegin + polled));
    const snapshots = await audit.experiments.snapshotsOf(incident, until);
    await checkOutage({ ...audit, incident }, { symptom, from, seconds, end, phases }, snapshots);
    if (repair?.seconds !== undefined)
      await checkStatedRepair(
        { ...audit, incident },
        { ...repair, at: from + seconds, seconds: repair.seconds },
      );
  };
  const unrepairedFrom = length.withRepairs ? await interruptedStart(audit, start) : start;
  const unrepaired = withoutRepairs(audit.incident, unrepairedFrom);
  // A fault that was repaired just before the outage is left in force too.
  const isRepairedEarlier =
    length.withRepairs && JSON.stringify(unrepaired) === JSON.stringify(audit.incident);
  const starts = audit.incident.steps.flatMap((step) =>
    'fault' in step ? stepsBegin + step.fault.start / second : [],
  );
  const lastStart = Math.max(...starts.filter((at) => at <= start));
  await check(
    isRepairedEarlier ? withoutRepairs(audit.incident, lastStart) : unrepaired,
    length,
    unrepairedFrom,
  );
  if (length.withRepairs) await check(audit.incident, length.withRepairs, start);
}

/** @returns the text of the report; empty if the property holds */
export async function auditReport(audit: Audit): Promise<string> {
  const ending = { observer: 'property', until: lastSecond } as const;
  let soFar: (OutagePhases & { from: number }) | undefined;
  const { checked, snapshots } = await runIncident(audit.incident, ending, {
    onSession: (session) => {
      const { onFailure } = session.properties;
      session.properties.onFailure = (failure, probed) => {
        onFailure(failure, probed);
        const outage = probed && outageSoFar(session, failure, probed);
        soFar = outage && { ...outage, from: session.swarm.world.now / second - outage.seconds };
      };
    },
  });
  const [failure] = checked.run.session.properties.failures;
  if (failure?.verdict !== 'violated') return '';
  const incident = upTo(audit.incident, failure.at);
  const { findings } = audit;

  // The error of `createLab` has the cause and the phases up to the violation.
  const [early, at] = [checked.causes.of(failure), failure.at / second];
  const states = await audit.experiments.snapshotsOf(incident, horizon);
  if (early !== undefined && incident.condition !== 'invariant')
    checkCause(findings, early, between(states, at - incident.limit - 0.25, at + 1));
  if (soFar !== undefined) {
    const symptom: Symptom = { condition: incident.condition, rules: 'verdict' };
    await checkOutage(audit, { ...soFar, symptom, end: 'so far' }, snapshots);
  }

  const found = await withOrigins(definitionOf(audit.incident, ending), { checked, failure });
  for (const check of Object.values(rows))
    if (typeof check === 'function') await check({ ...audit, incident, found });
  return entryText(failureEntry(found, undefined));
}

/** @returns the longest outage as JSON; empty if there is none */
export async function auditMeasurement(audit: Audit): Promise<string> {
  const { checked, snapshots } = await runIncident(audit.incident, {
    observer: 'measure',
    until: lastSecond,
  });
  const [meter] = checked.run.session.properties.meters;
  const { outages = [] } = meter?.read() ?? {};
  const outage = outages.find(({ phases }) => phases !== undefined);
  if (outage === undefined) return '';
  const { start, seconds, isOver, phases = [] } = outage;
  const symptom: Symptom = { condition: audit.incident.condition, rules: 'measurement' };
  await checkOutage(
    audit,
    { symptom, from: start, seconds, end: isOver ? 'over' : 'so far', phases },
    snapshots,
  );
  return JSON.stringify(outage);
}
