// A cause can be checked by a program: a setting that a phase names changes that phase, and no other setting shortens
// the outage.

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Lab } from '../../../src/lab/api/lab.ts';
import type { Phase } from '../../../src/lab/observe/outages/phases.ts';
import { ContainerTracker, isServing, type RunningContainer } from '../../../src/lab/observe/running.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { wholeOutage } from '../../../src/tools/diagnosis/outage.ts';
import { followOutages } from '../../../src/tools/export/outages.ts';
import { checkDefinition } from '../../../src/tools/run/check-test.ts';
import { scenarioWorkload } from '../../../src/tools/run/scenario-workload.ts';
import { caseCount, firstSeed, inBothTiers } from '../../support/tiers.ts';
import { cluster, deploy, disturb, flags, type System, systems } from './outage-systems.ts';

const condition = 'web.running >= 1';
/** In seconds. An agent retries after a second, so a setting can move a later step by that much. */
const tolerance = 1.5;
const pollInterval = 0.25;

const sumOf = (phases: readonly Phase[]) => phases.reduce((sum, { seconds }) => sum + seconds, 0);

/** Runs until the service has been down and is back, or for at most 10 minutes. */
function simulate(system: System, poll: (containers: readonly RunningContainer[]) => void = () => {}) {
  const session = new Session({ seed: String(system.seed), cluster, fresh: false });
  const lab = new Lab(session);
  deploy(lab, system);
  const measurement = lab.measure(condition);
  disturb(lab, system);
  for (let i = 0; i < 600 / pollInterval && !measurement.outages[0]?.isOver; i++) {
    poll(ContainerTracker.of(session.swarm).list('web'));
    lab.wait(`${pollInterval}s`);
  }
  // A new leader does not wait for an old task to stop, so an update can have no outage.
  const { seconds = 0, isOver = true, phases = [] } = measurement.outages[0] ?? {};
  expect(isOver).toBe(true);
  return { lab, seconds, phases };
}

const sample = fc.sample(systems, { seed: firstSeed, numRuns: caseCount(1, 60) });

describe.each(sample.map((system, i) => ({ i, system })))('system $i', inBothTiers, ({ system }) => {
  const context = JSON.stringify(system);

  test('has phases that add up, and that name the settings which matter', () => {
    const { seconds, phases } = simulate(system);
    expect(sumOf(phases)).toBeCloseTo(seconds, 6);
    for (const flag of flags) {
      const changed = (factor: number) =>
        simulate({
          ...system,
          settings: { ...system.settings, [flag]: Math.round(factor * system.settings[flag]) },
        });
      const named = (all: readonly Phase[]) => all.filter(({ setting }) => setting === flag);
      const message = `${flag} in ${context}: ${JSON.stringify(phases)}`;
      if (named(phases).length > 0)
        expect(sumOf(named(changed(2).phases)), message).toBeGreaterThan(sumOf(named(phases)));
      else expect(changed(0.5).seconds, message).toBeGreaterThan(seconds - tolerance);
    }
  });

  test('has the same outage in a measurement, an explanation, a report, an export and a loop that polls', async () => {
    const polled = { notRunning: 0, notServing: 0 };
    const { lab, seconds } = simulate(system, (containers) => {
      if (!containers.some(({ isHealthy }) => isHealthy)) polled.notRunning += pollInterval;
      if (!containers.some(isServing)) polled.notServing += pollInterval;
    });
    if (polled.notRunning + seconds === 0) return;
    const script = (each: Lab): void => {
      deploy(each, system);
      each.property(`${condition} within 10ms`);
      disturb(each, system);
    };
    const subject = {
      workload: scenarioWorkload({ title: 'a', cluster, script }, { locate: () => 'a' }),
      properties: [],
    };
    const seed = String(system.seed);
    const checked = await checkDefinition(subject, { seed });
    const reported = await wholeOutage(subject, checked, checked.broken ?? expect.unreachable());
    const request = { test: { ...subject, seed }, schedule: undefined, skipsRepair: false };
    const [exported] = (await followOutages(request, checked.run.session)).values();
    for (const length of [seconds, reported?.length.seconds, Number(exported) / 1e6])
      expect(Math.abs(Number(length) - polled.notRunning), context).toBeLessThanOrEqual(pollInterval);
    expect(sumOf(reported?.length.phases ?? []), context).toBeCloseTo(seconds, 3);
    // An explanation leaves out an outage of under 3 s.
    const explained = lab.explain('web').outage?.seconds ?? Math.min(3, polled.notServing);
    expect(Math.abs(explained - polled.notServing), context).toBeLessThanOrEqual(pollInterval);
  });
});
