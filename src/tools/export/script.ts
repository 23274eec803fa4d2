// Writes a test as one bash script for a real swarm: its declarations, its workload, and the runner.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { parseProperty } from '../../lab/properties/conditions/parse.ts';
import { emptySchedule, type FaultSchedule, timeText } from '../../lab/session/faults/schedule.ts';
import { bootTime } from '../../simulation/cluster/daemon/shutdown.ts';
import type { FaultKind } from '../../simulation/faults/kinds.ts';
import { minute, second } from '../../simulation/model/duration.ts';
import type { CheckedRun } from '../run/check-test.ts';
import { outcomeOf, type RunOutcome } from '../sweep/outcome.ts';
import { kindLine, neededFor } from './fault-functions.ts';
import { headerOf } from './header.ts';
import { type LabStep, labStep, noHandOver } from './lab-steps.ts';
import { machineLines, sizeNotes } from './machines.ts';
import { doubtAbout, type Variation, verdictsOfOtherSeeds } from './other-seeds.ts';
import { type Prediction, placementAt, predict } from './prediction.ts';
import { focusOf, type PredictedProperty, propertiesOf, propertyLine, whyUnmeasured } from './properties.ts';
import { runnerText } from './runner.ts';
import { type Focus, faultLines, hitsOf } from './targets.ts';
import { conditionWords, declaration, secondsWord } from './words.ts';
import {
  type Exportable,
  hereDocument,
  machineCommands,
  scriptWorkload,
  stackWorkload,
} from './workloads.ts';

export interface ExportRequest extends Variation {
  /** The name of the user's file. */
  readonly name: string;
  readonly source: Exportable;
}

export interface ExportedTest {
  readonly text: string;
  /** What is not carried over. The top of the script says the same. */
  readonly notes: readonly string[];
  /** The predictions that depend on the seed, one sentence each. */
  readonly doubts: readonly string[];
  /** What the script gives as swarmlab's prediction. */
  readonly outcome: RunOutcome;
}

/** A real swarm may be this much later with a violation than the simulated one. */
const lateness = 30 * second;

const restartingKinds: readonly FaultKind[] = ['reboot', 'daemon-restart', 'restart'];
const startTimeNote = `swarmlab's machines reboot in ${timeText(bootTime)} and its engines start at once: the real ones take their own time`;

/** @throws ScenarioFailure if the test cannot be carried over */
export async function exportTest(request: ExportRequest): Promise<ExportedTest> {
  const { name, source, test, schedule = emptySchedule, skipsRepair } = request;
  if (schedule.requestFaults !== undefined || schedule.faults.some(({ request }) => request !== undefined))
    throw new ScenarioFailure(
      'the script cannot place a fault at a request, because it sees none: give a time, as in "crash leader at 10s"',
    );
  const prediction = await predict(test, request.schedule, { skipsRepair });
  const { checked, labCalls } = prediction;
  const { session, workloadEnd } = checked.run;
  const { machines } = session.swarm;
  const outcome = outcomeOf(name, checked);
  const properties = propertiesOf(checked, outcome, schedule.faults.length > 0);
  const texts = properties.map(({ text }) => text);
  const workload =
    source.kind === 'stack' ? stackWorkload(source.stacks, texts) : scriptWorkload(source.text);
  const context = { properties, outlastingTime: session.faults.outlastingTime };
  const steps = new Map(
    [...workload.labCalls, ...labCalls].map((args) => [args.join(' '), labStep(args, context)]),
  );
  const kinds = [...new Set([...schedule.faults, ...steps.values()].flatMap(({ kind }) => kind ?? []))];
  const needed = [
    ...neededFor(kinds),
    ...(workload.usesSsh ? ['run_on'] : []),
    ...(sendsRequests(properties, [...steps.values()]) ? ['request'] : []),
  ];
  requireSoundRun(prediction);
  const notes = [
    ...workload.notes,
    ...[...steps.values()].flatMap(({ note }) => note ?? []),
    ...properties.flatMap((property) => {
      const reason = whyUnmeasured(property);
      return reason === undefined ? [] : `the property "${property.text}" will be "not tested": ${reason}`;
    }),
    ...(schedule.leaders ?? []).map(({ manager }) => `"lead ${manager}" is left out: ${noHandOver}`),
    ...(kinds.some((kind) => restartingKinds.includes(kind)) ? [startTimeNote] : []),
    ...sizeNotes(machines),
  ];
  const services =
    session.swarm
      .state()
      ?.list('service')
      .map(({ spec }) => spec.name) ?? [];
  const focus = focusOf(properties, services);
  const others = await verdictsOfOtherSeeds(request, prediction, (each) =>
    hitsOf(schedule.faults, (start) => placementAt(each, start), focus),
  );
  const given = (test.properties ?? []).flatMap((each) =>
    typeof each === 'string' ? String(texts.indexOf(parseProperty(each).text)) : [],
  );
  const declarations = [
    ...machineLines(
      machines,
      [workload.text, ...texts, ...[...steps.keys()].map((line) => `lab ${line}`)],
      services,
    ),
    '',
    ...scheduleLines(schedule, prediction, focus),
    ...(skipsRepair ? ['no_repair'] : []),
    '',
    '# kind KIND INJECTION REPAIR: the functions of each kind of fault.',
    ...kinds.map(kindLine),
    declaration('needs', ...needed),
    '',
    '# property TEXT PREDICTION OPERATOR LIMIT CONDITION...',
    ...properties.map((property) => propertyLine(property, doubtAbout(property, others))),
    ...(given.length > 0 ? [declaration('stated_from_the_start', ...given)] : []),
    declaration('expect_workload', outcome.workload.verdict, secondsWord(2 * workloadEnd + 15 * minute)),
    '',
    '# step COMMAND ACTION...: what a `lab` command of the workload does here.',
    ...[...steps].flatMap(([line, { action }]) =>
      action === undefined ? [] : declaration('step', line, ...action),
    ),
    declaration('forbid', ...machineCommands),
  ];
  const text = [
    '#!/usr/bin/env bash',
    '# shellcheck disable=SC2016,SC2317,SC2329',
    ...headerOf(`${name}, seed ${session.beginning.seed}`, schedule, needed, notes),
    '',
    'the_test() {',
    ...declarations.map((line) => line && `  ${line}`),
    '}',
    '',
    'the_workload() {',
    hereDocument('  cat', workload.text, 'WORKLOAD'),
    '}',
    '',
    runnerText(),
    'main "$@"\n',
  ].join('\n');
  const doubts = properties.flatMap((property) => {
    const doubt = doubtAbout(property, others);
    return doubt === undefined
      ? []
      : `"${property.text}" is ${doubt}, so a real swarm may give either verdict`;
  });
  return { text, notes, doubts, outcome };
}

function sendsRequests(properties: readonly PredictedProperty[], steps: readonly LabStep[]): boolean {
  return (
    properties.some(({ condition }) => conditionWords(condition)?.[0] === 'responds') ||
    steps.some(({ action }) => action?.[2] === 'responds')
  );
}

function scheduleLines(
  { faults, until = 0 }: FaultSchedule,
  prediction: Prediction,
  focus: Focus,
): readonly string[] {
  const first = placementAt(prediction, Math.min(...faults.map(({ start }) => start)));
  return [
    '# target NAME TRAIT...: how to find the real machine. The most important trait comes first.',
    '# fault KIND TARGETS START DURATION FACT...: the facts say what the fault hit in swarmlab.',
    declaration('leads', first.leader ?? first.machines[0]?.name ?? ''),
    ...faultLines(faults, (start) => placementAt(prediction, start), focus),
    declaration('watch_for', secondsWord(Math.max(until, horizonOf(prediction.checked)))),
  ];
}

/** @throws ScenarioFailure unless the run has made a prediction for one swarm */
function requireSoundRun({ checked: { run, workloadFailure }, labCalls }: Prediction): void {
  const { faults } = run.session;
  if (labCalls.filter(([command]) => command === 'cluster').length > 1)
    throw new ScenarioFailure(
      'it calls `lab cluster` more than once, and the script has one swarm: split the file',
    );
  const isBeforeFaults = run.failure !== undefined && faults.hasSource && !faults.isDuringWorkload;
  if (
    workloadFailure !== undefined &&
    (isBeforeFaults || run.error !== undefined || workloadFailure.verdict === 'not tested')
  )
    throw new ScenarioFailure(`there is no prediction to confirm: ${workloadFailure.found}`);
}

/** For how long the simulation went on after faults began, before the repair for `eventually` properties. */
function horizonOf({ run }: CheckedRun): number {
  const { faults, properties, swarm } = run.session;
  const repairedAt = properties.results.find(({ operator }) => operator === 'eventually')?.outages[0]?.from;
  const end = repairedAt ?? swarm.world.now + (properties.endsRun ? lateness : 0);
  return Math.max(0, end - (faults.beganAt ?? run.workloadEnd));
}
