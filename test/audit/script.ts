// Writes an incident as a scenario or as a bash script. The auditor runs that same text, so the script that it prints
// repeats the run.

import { compileFunction } from 'node:vm';
import { type FaultSchedule, scheduleText } from '../../src/lab/session/faults/schedule.ts';
import { lineOfImage } from '../../src/lab/session/plan/lab-lines.ts';
import {
  conditions,
  type Incident,
  images,
  type Moment,
  machinesOf,
  replicasOf,
  stepsBegin,
} from './incident.ts';

/** What the script does besides the steps, and when it ends, in seconds since `stepsBegin`. */
export interface Ending {
  readonly observer?: 'property' | 'measure';
  readonly until: number;
}

export function scheduleOf({ steps }: Incident): FaultSchedule {
  const faults = steps.flatMap((step) => ('fault' in step ? step.fault : []));
  return { faults: faults.toSorted((a, b) => a.start - b.start) };
}

function observerLine(incident: Incident, observer: Ending['observer']): readonly string[] {
  const { condition, limit } = incident;
  const source = conditions[condition]
    .replace('REPLICAS', String(replicasOf(incident)))
    .replace('MACHINES', String(machinesOf(incident)));
  if (observer !== 'property') return observer === undefined ? [] : [`lab.measure(${source});`];
  if (condition === 'invariant') return [`lab.invariant('enough', ${source});`];
  return source.startsWith("'")
    ? [`lab.property(${source.slice(0, -1)} within ${limit}s');`]
    : [`lab.property({ name: 'enough', when: 'always', within: '${limit}s', holds: ${source} });`];
}

function conditionOf(incident: Incident, { expects }: Moment): string {
  return expects === 'responds' ? 'web responds' : `web.running ${expects} ${replicasOf(incident)}`;
}

/** What both forms of an incident have. The docker commands lack the word `docker`. */
function partsOf(incident: Incident, until: number) {
  const { managers, image, steps, labelled = [], inactive = {} } = incident;
  const { '--dispatcher-heartbeat': heartbeat, ...flags } = incident.flags;
  const commands = steps
    .flatMap((step) => ('commands' in step ? step.commands : []))
    .filter(([at]) => at < until)
    .toSorted(([a], [b]) => a - b);
  const used = `${image} ${commands.join()}`;
  // Two services on an overlay can compete in joining it.
  const beside = flags['--network']
    ? '--mode global --network back'
    : `--constraint node.hostname==manager${managers}`;
  const setup = [
    ...(heartbeat ? [`swarm update --dispatcher-heartbeat ${heartbeat}`] : []),
    ...labelled.map((name) => `node update --label-add disk=ssd ${name}`),
    ...Object.entries(inactive).map(([name, state]) => `node update --availability ${state} ${name}`),
    ...(flags['--network'] ? ['network create -d overlay back'] : []),
    `service create -d --name other ${beside} other:1`,
    `service create -d --name web -p 80:80 ${Object.entries(flags).flat().join(' ')} ${image}`,
  ];
  return { usedImages: Object.entries(images).filter(([name]) => used.includes(name)), setup, commands };
}

/** @param moment a check that follows the ending */
export function scenarioSource(incident: Incident, { observer, until }: Ending, moment?: Moment): string {
  const { managers, workers } = incident;
  const { usedImages, setup, commands } = partsOf(incident, until);
  const lines = [
    "const until = (second) => lab.wait(Math.max(0, Math.round((second - lab.seconds) * 1000)) + 'ms');",
    ...usedImages.map(([name, script]) => `lab.image('${name}', ${JSON.stringify(script)});`),
    ...(incident.race ? [`lab.race('${incident.race}', 'always');`] : []),
    // The flags of a fix may have single quotes.
    ...setup.map((line) => `lab.docker("${line}");`),
    `until(${stepsBegin});`,
    ...observerLine(incident, observer),
    'lab.faults.begin();',
    ...commands.map(
      ([at, line]) =>
        `until(${stepsBegin + at}); lab.rejection(() => lab.at('manager${managers}').docker("${line}"));`,
    ),
    `until(${stepsBegin + until});`,
    ...(moment ? [`lab.expect('${conditionOf(incident, moment)}');`] : []),
  ];
  return `{
  title: 'An incident',
  cluster: { managers: ${managers}, workers: ${workers} },
  script(lab) {
    ${lines.join('\n    ')}
  },
}`;
}

/** The same as a bash script, without an observer. */
export function shellSource(incident: Incident, until: number, moment?: Moment): string {
  const { managers, workers } = incident;
  const { usedImages, setup, commands } = partsOf(incident, until);
  return [
    `lab cluster --managers ${managers} --workers ${workers}`,
    ...usedImages.map(([name, script]) => lineOfImage(name, script, undefined)),
    ...(incident.race ? [`lab race ${incident.race} always`] : []),
    ...setup.map((line) => `docker ${line}`),
    waitLine(0),
    'lab faults begin',
    ...commands.flatMap(([at, line]) => [waitLine(at), `ssh manager${managers} docker ${line}`]),
    waitLine(until),
    ...(moment?.waits ? ['lab wait converged web'] : []),
    ...(moment ? [`lab expect '${conditionOf(incident, moment)}'`] : []),
  ].join('\n');
}

/** @param until in seconds since `stepsBegin` */
export function waitLine(until: number): string {
  return `lab wait to ${Math.round((stepsBegin + until) * 1000)}ms`;
}

export function scenarioOf(incident: Incident, ending: Ending) {
  return compileFunction(`return ${scenarioSource(incident, ending)};`)();
}

/** A file for `swarmlab run`, with its command line in the first comment. */
export function repeatScript(incident: Incident, ending: Ending): string {
  const faults = scheduleText(scheduleOf(incident));
  const explain = ending.observer === undefined ? ' --explain web' : '';
  return `// swarmlab run incident.mjs --seed ${incident.seed} --faults '${faults}'${explain}
export default ${scenarioSource(incident, ending)};`;
}
