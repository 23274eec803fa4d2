// The function `the_test` of an exported script: the lines that describe one test to the runner.

import type { FaultSchedule } from '../../lab/session/faults/schedule.ts';
import type { Session } from '../../lab/session/session.ts';
import { bootTime } from '../../simulation/cluster/daemon/shutdown.ts';
import type { FaultKind } from '../../simulation/faults/kinds.ts';
import { minute, second } from '../../simulation/model/duration.ts';
import type { RunOutcome } from '../sweep/outcome.ts';
import { allowedPrograms } from './audit/commands.ts';
import { kindLine, neededFor } from './fault-functions.ts';
import type { LabStep } from './lab-steps.ts';
import { machineLines } from './machines.ts';
import { type Prediction, placementAt } from './prediction.ts';
import { type PredictedProperty, predictionText, propertyLines, type Spread } from './properties.ts';
import { type Focus, faultLines } from './targets.ts';
import { conditionWords, declaration, secondsWord } from './words.ts';
import type { ExportedWorkload } from './workloads.ts';

/** A test in the terms of the script, with the simulated run that predicts its result. */
export interface TranslatedTest {
  readonly prediction: Prediction;
  readonly outcome: RunOutcome;
  readonly schedule: FaultSchedule;
  readonly skipsRepair: boolean;
  readonly workload: ExportedWorkload;
  /** The step that replaces each `lab` command of the workload in the script, by the command's arguments. */
  readonly steps: ReadonlyMap<string, LabStep>;
  /** The kinds of fault that the schedule or the workload injects. */
  readonly kinds: readonly FaultKind[];
  readonly properties: readonly PredictedProperty[];
  /** The indexes of the properties that apply from the start, because no line of the workload states them. */
  readonly statedFromTheStart: readonly number[];
  /** The names of all services at the end of the run. */
  readonly services: readonly string[];
  readonly focus: Focus;
}

/** How the predictions vary with the seed. */
export interface Spreads {
  of(property: PredictedProperty): Spread;
  readonly workloadDoubt: string | undefined;
}

/** A real swarm may be this much later with a violation than the simulated one. */
const lateness = 30 * second;

export function declarations(test: TranslatedTest, spreads: Spreads): readonly string[] {
  const { prediction, schedule, workload, steps, kinds, properties, services, focus } = test;
  const mayNameMachines = [
    workload.text,
    ...properties.map(({ text }) => text),
    ...[...steps.keys()].map((line) => `lab ${line}`),
  ];
  return [
    ...machineLines(prediction.checked.run.session.swarm.machines, mayNameMachines, services),
    '',
    ...scheduleLines(schedule, prediction, focus),
    ...(test.skipsRepair ? ['no_repair'] : []),
    ...(handlesTimeouts(test.prediction.checked.run.session) ? ['waits_may_fail'] : []),
    '',
    '# kind KIND INJECTION REPAIR: the functions of each kind of fault.',
    ...kinds.map(kindLine),
    declaration('boots_in', secondsWord(bootTime)),
    declaration('needs', ...neededFunctions(test)),
    '',
    '# property TEXT PREDICTION OPERATOR LIMIT CONDITION...',
    ...expectationLines(test, spreads),
    '',
    '# step COMMAND ACTION...: what a `lab` command of the workload does here.',
    ...[...steps].flatMap(([line, { action }]) => (action ? declaration('step', line, ...action) : [])),
    '',
    ...workload.guards,
    declaration('allow', ...allowedPrograms),
  ];
}

/** The functions that the user's swarm file must define for this test. */
export function neededFunctions({ kinds, workload, properties, steps }: TranslatedTest): readonly string[] {
  const needed = [...neededFor(kinds)];
  if (workload.usesSsh) needed.push('run_on');
  const sendsRequests =
    properties.some(({ condition }) => conditionWords(condition)?.[0] === 'responds') ||
    [...steps.values()].some(({ action }) => action?.[2] === 'responds');
  if (sendsRequests) needed.push('request');
  return needed;
}

function expectationLines(test: TranslatedTest, spreads: Spreads): readonly string[] {
  const { prediction, outcome, properties, statedFromTheStart, services } = test;
  const lines = properties.flatMap((property) => propertyLines(property, spreads.of(property)));
  if (statedFromTheStart.length > 0)
    lines.push(declaration('stated_from_the_start', ...statedFromTheStart.map(String)));
  const verdict = predictionText(outcome.workload, { doubt: spreads.workloadDoubt });
  const timeLimit = 2 * prediction.checked.run.workloadEnd + 15 * minute;
  return [
    ...lines,
    declaration('expect_workload', verdict, secondsWord(timeLimit)),
    declaration('expect_services', String(services.length)),
  ];
}

function scheduleLines(
  { faults, until = 0 }: FaultSchedule,
  prediction: Prediction,
  focus: Focus,
): readonly string[] {
  const { firstLeader = prediction.checked.run.session.swarm.machines[0]?.name ?? '' } = prediction;
  return [
    '# target NAME TRAIT...: how to find the real machine. The most important trait comes first.',
    '# fault KIND TARGETS START DURATION FACT...: the facts say what the fault hit in swarmlab.',
    declaration('leads', firstLeader),
    ...faultLines(faults, (start) => placementAt(prediction, start), focus),
    declaration('watch_for', secondsWord(Math.max(until, horizonOf(prediction)))),
  ];
}

/** The time from the start of the faults to the last change, ending at the repair for `eventually` properties. */
function horizonOf({ checked: { run }, lastChange }: Prediction): number {
  const { faults, properties } = run.session;
  const repairedAt = properties.results.find(({ operator }) => operator === 'eventually')?.outages[0]?.from;
  const outages = properties.results.flatMap((result) => result.outages.map(({ from, to = from }) => to));
  const lastEvent = Math.max(lastChange, ...outages, ...properties.failures.map(({ at }) => at));
  const end = Math.min(repairedAt ?? Number.POSITIVE_INFINITY, lastEvent + lateness);
  return Math.max(0, end - (faults.beganAt ?? run.workloadEnd));
}

function handlesTimeouts({ checks }: Session): boolean {
  return [...checks.open].some(({ kind, isTested }) => kind === 'wait' && isTested);
}
