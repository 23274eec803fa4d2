// Generates the workloads whose verdicts are compared. Their faults hit machines without regard to where the tasks run,
// so a run that takes another course often gets another verdict.

import fc from 'fast-check';
import { scheduleText } from '../../src/lab/session/faults/schedule.ts';
import { generatePlan } from '../../src/tools/self-test/generate.ts';
import { generateIncident, lastSecond } from '../audit/incident.ts';
import { scenarioSource, scheduleOf } from '../audit/script.ts';
import { Dice } from '../conformance/real-swarm/generator/dice.ts';
import { flaws } from '../tools/sweep/hunt/flaws.ts';
import { filesOf, onWorkers, soundSystems } from '../tools/sweep/hunt/system.ts';

export interface Workload {
  readonly files: Readonly<Record<string, string>>;
  /** The arguments of `swarmlab run`, apart from the seed. */
  readonly args: readonly string[];
}

const propertyFlags = (properties: readonly string[]): readonly string[] =>
  properties.flatMap((property) => ['--property', property]);

/** A flawed system of the hunt, with two more services. The properties show which services a crash has hit. */
function stack(seed: number): Workload {
  const dice = new Dice(`stack ${seed}`);
  const [sound] = fc.sample(soundSystems, { seed, numRuns: 1 });
  if (sound === undefined) throw new Error('fast-check has generated no system');
  const flawed = dice.pick(flaws).plant(sound);
  const single = { image: 'nginx', deploy: { placement: onWorkers } };
  const system = { ...flawed, services: { ...flawed.services, api: single, queue: single } };
  const properties = Object.keys(system.services).map((name) => `app_${name}.running >= 1 within 10s`);
  const faults = `crash worker${dice.between(1, system.workers)} at ${dice.between(0, 20)}s for 1m`;
  return {
    files: filesOf(system),
    args: ['deploy.sh', '--project', '.', '--faults', faults, ...propertyFlags(properties)],
  };
}

/** An incident of the auditor. */
async function incident(seed: number): Promise<Workload> {
  const dice = new Dice(`incident ${seed}`);
  const generated = await generateIncident(seed, async () => `worker${dice.between(1, 2)}`);
  // A plan cannot record a condition that is a function.
  const condition = dice.pick(['one', 'all', 'responds'] as const);
  const source = scenarioSource({ ...generated, condition }, { observer: 'property', until: lastSecond });
  return {
    files: { 'incident.mjs': `export default ${source};` },
    args: ['incident.mjs', '--faults', scheduleText(scheduleOf(generated))],
  };
}

/** A plan of the self-test, which has commands and faults on all machines. */
function selfTest(seed: number): Workload {
  const properties = ['has quorum within 20s', 'web.running >= 1 within 20s', 'eventually all converged'];
  // The old release may not know all of the races. With seed 1 in the file, `--seed` decides the races that it knows.
  const { races: _, ...plan } = generatePlan(String(seed));
  return {
    files: { 'self-test.json': JSON.stringify({ ...plan, seed: '1' }) },
    args: ['self-test.json', ...propertyFlags(properties)],
  };
}

export const generators: Readonly<Record<string, (seed: number) => Workload | Promise<Workload>>> = {
  stack,
  incident,
  'self-test': selfTest,
};
