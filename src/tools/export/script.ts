// Writes a test as one bash script for a real swarm: its declarations, its workload, and the runner.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { serviceNames } from '../../lab/observe/views.ts';
import type { Condition } from '../../lab/properties/conditions/condition.ts';
import { withFullNames } from '../../lab/properties/conditions/full-names.ts';
import { parseProperty } from '../../lab/properties/conditions/parse.ts';
import { emptySchedule, type FaultSchedule } from '../../lab/session/faults/schedule.ts';
import { outcomeOf, type RunOutcome } from '../sweep/outcome.ts';
import { waitingForBoots, withRealCrashes } from './crashes.ts';
import { declarations, neededFunctions, type Spreads, type TranslatedTest } from './declarations.ts';
import { differences, doubts } from './differences.ts';
import { functionsOf } from './fault-functions.ts';
import { headerOf } from './header.ts';
import { labStep } from './lab-steps.ts';
import { doubtAbout, runsOfOtherSeeds, type Variation } from './other-seeds.ts';
import { followOutages } from './outages.ts';
import { type Prediction, placementAt, predict } from './prediction.ts';
import { focusOf, predictionText, propertiesOf } from './properties.ts';
import { runnerText } from './runner.ts';
import { scriptWithSettings, stacksWithSettings } from './settings.ts';
import { hitsOf } from './targets.ts';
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
  /** The lines that `allowsUnsafe` has let through, each with its place. */
  readonly unsafeLines: readonly string[];
  /** Each property with its verdict and the range of its outages. */
  readonly predictions: readonly string[];
  /** The outcome that the script states as swarmlab's prediction. */
  readonly outcome: RunOutcome;
}

/** @throws ScenarioFailure if the test cannot be carried over */
export async function exportTest(original: ExportRequest): Promise<ExportedTest> {
  const request = forRealMachines(original);
  requireRealFaults(request.schedule ?? emptySchedule);
  const prediction = await predict(request);
  const test = translate(request, prediction);
  requireSoundRun(prediction);
  const spreads = await spreadsOf(request, test);

  const notes = differences(test, request.schedule !== original.schedule);
  const origin = `${request.name}, seed ${prediction.checked.run.session.beginning.seed}`;
  const { workload, outcome } = test;
  const { unsafeLines } = workload;
  const text = [
    '#!/usr/bin/env bash',
    '# shellcheck disable=SC2016,SC2317,SC2329',
    ...headerOf(origin, test, neededFunctions(test), { notes, unsafeLines }),
    '',
    'the_test() {',
    ...declarations(test, spreads).map((line) => line && `  ${line}`),
    '}',
    '',
    'the_workload() {',
    hereDocument('  cat', workload.text, 'WORKLOAD'),
    '}',
    '',
    runnerText(),
    'main "$@"\n',
  ].join('\n');
  const predictions = test.properties.map(
    (each) => `${each.text}: ${predictionText(each, spreads.of(each))}`,
  );
  return { text, notes, doubts: doubts(test, spreads), unsafeLines, predictions, outcome };
}

/** A real machine has to boot after a crash, so the prediction lets the simulated one take as long. */
function forRealMachines(request: ExportRequest): ExportRequest {
  return {
    ...request,
    test: { ...request.test, workload: waitingForBoots(request.test.workload) },
    schedule: request.schedule && withRealCrashes(request.schedule),
  };
}

/** @throws ScenarioFailure if a fault is placed at a request, or no function can cause it */
function requireRealFaults({ faults, requestFaults }: FaultSchedule): void {
  if (requestFaults !== undefined || faults.some(({ request }) => request !== undefined))
    throw new ScenarioFailure(
      'the script cannot place a fault at a request, because it sees none: give a time, as in "crash leader at 10s"',
    );
  for (const { kind } of faults) functionsOf(kind);
}

/** @throws ScenarioFailure if the workload has a line that the script cannot run, or cannot run safely */
function translate(request: ExportRequest, prediction: Prediction): TranslatedTest {
  const { name, source, test, schedule = emptySchedule, skipsRepair = false } = request;
  const { session } = prediction.checked.run;
  const { swarm, faults } = session;
  const outcome = outcomeOf(name, prediction.checked);
  const properties = propertiesOf(prediction.checked, outcome, schedule.faults.length > 0);
  const texts = properties.map(({ text }) => text);
  const machines = swarm.machines.map((machine) => machine.name);
  const workload =
    source.kind === 'stack'
      ? stackWorkload(stacksWithSettings(source.stacks, session), texts)
      : scriptWithSettings(scriptWorkload(source, machines, request), session);

  const inFull = (condition: Condition): Condition => withFullNames(condition, swarm);
  const context = { properties, outlastingTime: faults.outlastingTime, machines, inFull };
  const labCalls = [...workload.labCalls, ...prediction.labCalls];
  const steps = new Map(labCalls.map((args) => [args.join(' '), labStep(args, context)]));
  const kinds = [...new Set([...schedule.faults, ...steps.values()].flatMap(({ kind }) => kind ?? []))];
  const services = serviceNames(swarm);
  const propertyTexts = (test.properties ?? []).filter((property) => typeof property === 'string');
  return {
    prediction,
    outcome,
    schedule,
    skipsRepair,
    workload,
    steps,
    kinds,
    properties,
    statedFromTheStart: propertyTexts.map((property) => texts.indexOf(parseProperty(property).text)),
    services,
    focus: focusOf(properties, services),
  };
}

async function spreadsOf(request: ExportRequest, test: TranslatedTest): Promise<Spreads> {
  const { prediction, schedule, focus, outcome } = test;
  const others = await runsOfOtherSeeds(request, prediction, (each) =>
    hitsOf(schedule.faults, (start) => placementAt(each, start), focus),
  );
  const outages = await followOutages(request, prediction.checked.run.session);
  const workloads = others.map((run) => run.workload);
  return {
    of: ({ text, verdict }) => {
      const verdicts = others.flatMap((run) => run.properties.filter(({ property }) => property === text));
      return {
        outage: outages.get(text),
        otherOutages: others.flatMap((run) => run.outages.get(text) ?? []),
        doubt: doubtAbout(verdict, verdicts),
      };
    },
    workloadDoubt: doubtAbout(outcome.workload.verdict, workloads),
  };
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
