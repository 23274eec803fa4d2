// Writes a test as one bash script for a real swarm: its declarations, its workload, and the runner.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { parseProperty } from '../../lab/properties/conditions/parse.ts';
import {
  emptySchedule,
  type FaultSchedule,
  scheduleText,
  timeText,
} from '../../lab/session/faults/schedule.ts';
import { bootTime } from '../../simulation/cluster/daemon/shutdown.ts';
import { type FaultKind, usualName } from '../../simulation/faults/kinds.ts';
import { minute, second } from '../../simulation/model/duration.ts';
import { workloadSucceeds } from '../run/check-test.ts';
import { outcomeOf, type RunOutcome } from '../sweep/outcome.ts';
import { allowedPrograms } from './audit/commands.ts';
import { waitingForBoots, withRealCrashes } from './crashes.ts';
import { kindLine, neededFor } from './fault-functions.ts';
import { headerOf } from './header.ts';
import { type LabStep, labStep, noHandOver } from './lab-steps.ts';
import { machineLines, sizeNotes } from './machines.ts';
import { doubtAbout, runsOfOtherSeeds, type Variation } from './other-seeds.ts';
import { followOutages } from './outages.ts';
import { type Prediction, placementAt, predict } from './prediction.ts';
import {
  focusOf,
  type PredictedProperty,
  predictionText,
  propertiesOf,
  propertyLines,
  type Spread,
  startupNotes,
  whyUnmeasured,
} from './properties.ts';
import { runnerText } from './runner.ts';
import { type Focus, faultLines, hitsOf } from './targets.ts';
import { conditionWords, declaration, secondsWord } from './words.ts';
import { type Exportable, hereDocument, scriptWorkload, stackWorkload } from './workloads.ts';

export interface ExportRequest extends Variation {
  /** The name of the user's file. */
  readonly name: string;
  readonly source: Exportable;
  /** Whether to export lines that are not known to be safe. Default: false. */
  readonly allowsUnsafe?: boolean;
}

export interface ExportedTest {
  readonly text: string;
  /** What is not carried over. The top of the script says the same. */
  readonly notes: readonly string[];
  /** Why a real swarm may not confirm the predictions, one sentence each. */
  readonly doubts: readonly string[];
  /** Those that `allowsUnsafe` has let through, each with its place. */
  readonly unsafeLines: readonly string[];
  /** Each property with its verdict and the range of its outages. */
  readonly predictions: readonly string[];
  /** What the script gives as swarmlab's prediction. */
  readonly outcome: RunOutcome;
}

/** A real swarm may be this much later with a violation than the simulated one. */
const lateness = 30 * second;

const restartingKinds: readonly FaultKind[] = ['reboot', 'daemon-restart'];
const startTimeNote = `swarmlab's machines boot in ${timeText(bootTime)} by default, and its engines start within 3s: the real ones take their own time`;
const ownCrashNote = `a real machine has to boot, so in the script and its prediction, \`lab restart\` and \`lab repair\` wait until ${timeText(bootTime)} after \`lab crash\``;
const failsAloneWarning =
  'the workload fails without any fault, so the script can confirm nothing: make it pass in swarmlab first';

/** @throws ScenarioFailure if the test cannot be carried over */
export async function exportTest(original: ExportRequest): Promise<ExportedTest> {
  const request = {
    ...original,
    test: { ...original.test, workload: waitingForBoots(original.test.workload) },
    schedule: original.schedule && withRealCrashes(original.schedule),
  };
  const { name, source, test, schedule = emptySchedule, skipsRepair } = request;
  if (schedule.requestFaults !== undefined || schedule.faults.some(({ request }) => request !== undefined))
    throw new ScenarioFailure(
      'the script cannot place a fault at a request, because it sees none: give a time, as in "crash leader at 10s"',
    );
  const prediction = await predict(request);
  const { checked, labCalls } = prediction;
  const { session, workloadEnd } = checked.run;
  const { machines } = session.swarm;
  const outcome = outcomeOf(name, checked);
  const properties = propertiesOf(checked, outcome, schedule.faults.length > 0);
  const texts = properties.map(({ text }) => text);
  const workload =
    source.kind === 'stack'
      ? stackWorkload(source.stacks, texts)
      : scriptWorkload(
          source,
          machines.map((each) => each.name),
          request,
        );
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
    ...(request.schedule === original.schedule
      ? []
      : [
          `a real machine has to boot, so each crash lasts at least ${timeText(bootTime)}: the script and its prediction have "${scheduleText(schedule, usualName)}"`,
        ]),
    ...(labCalls.some(([command]) => command === 'crash') ? [ownCrashNote] : []),
    ...workload.notes,
    ...[...steps.values()].flatMap(({ note }) => note ?? []),
    ...properties.flatMap((property) => {
      const reason = whyUnmeasured(property);
      return reason === undefined ? [] : `the property "${property.text}" will be "not tested": ${reason}`;
    }),
    ...startupNotes(properties, session.swarm),
    ...(schedule.leaders ?? []).map(({ manager }) => `"lead ${manager}" is left out: ${noHandOver}`),
    ...(schedule.slowJoinsAt === undefined
      ? []
      : ['"slow-joins" is left out: real nodes wait to join an overlay only in some runs']),
    ...(kinds.some((kind) => restartingKinds.includes(kind)) ? [startTimeNote] : []),
    ...sizeNotes(machines),
  ];
  const services =
    session.swarm
      .state()
      ?.list('service')
      .map(({ spec }) => spec.name) ?? [];
  const focus = focusOf(properties, services);
  const others = await runsOfOtherSeeds(request, prediction, (each) =>
    hitsOf(schedule.faults, (start) => placementAt(each, start), focus),
  );
  const outages = await followOutages(request, session);
  const spreadOf = ({ text, verdict }: PredictedProperty): Spread => ({
    outage: outages.get(text),
    otherOutages: others.flatMap((run) => run.outages.get(text) ?? []),
    doubt: doubtAbout(
      verdict,
      others.flatMap((run) => run.properties.filter(({ property }) => property === text)),
    ),
  });
  const workloadDoubt = doubtAbout(
    outcome.workload.verdict,
    others.map((run) => run.workload),
  );
  const { unsafeLines } = workload;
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
    declaration('boots_in', secondsWord(bootTime)),
    declaration('needs', ...needed),
    '',
    '# property TEXT PREDICTION OPERATOR LIMIT CONDITION...',
    ...properties.flatMap((property) => propertyLines(property, spreadOf(property))),
    ...(given.length > 0 ? [declaration('stated_from_the_start', ...given)] : []),
    declaration(
      'expect_workload',
      predictionText(outcome.workload, { doubt: workloadDoubt }),
      secondsWord(2 * workloadEnd + 15 * minute),
    ),
    declaration('expect_services', String(services.length)),
    '',
    '# step COMMAND ACTION...: what a `lab` command of the workload does here.',
    ...[...steps].flatMap(([line, { action }]) =>
      action === undefined ? [] : declaration('step', line, ...action),
    ),
    '',
    ...workload.guards,
    declaration('allow', ...allowedPrograms),
  ];
  const text = [
    '#!/usr/bin/env bash',
    '# shellcheck disable=SC2016,SC2317,SC2329',
    ...headerOf(`${name}, seed ${session.beginning.seed}`, schedule, needed, { notes, unsafeLines }),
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
  const doubts = [
    ...properties.map((each) => [each.text, spreadOf(each).doubt]),
    [workloadSucceeds, workloadDoubt],
  ].flatMap(([what, doubt]) =>
    doubt === undefined ? [] : `"${what}" is ${doubt}, so a real swarm may give either verdict`,
  );
  if (checked.run.failure !== undefined && kinds.length === 0) doubts.push(failsAloneWarning);
  const predictions = properties.map((each) => `${each.text}: ${predictionText(each, spreadOf(each))}`);
  return { text, notes, doubts, unsafeLines, predictions, outcome };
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
    declaration('watch_for', secondsWord(Math.max(until, horizonOf(prediction)))),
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

/** For how long something happened after faults began, before the repair for `eventually` properties. */
function horizonOf({ checked: { run }, lastChange }: Prediction): number {
  const { faults, properties } = run.session;
  const repairedAt = properties.results.find(({ operator }) => operator === 'eventually')?.outages[0]?.from;
  const outages = properties.results.flatMap((result) => result.outages.map(({ from, to = from }) => to));
  const lastEvent = Math.max(lastChange, ...outages, ...properties.failures.map(({ at }) => at));
  const end = Math.min(repairedAt ?? Number.POSITIVE_INFINITY, lastEvent + lateness);
  return Math.max(0, end - (faults.beganAt ?? run.workloadEnd));
}
