import { expect, test } from 'vitest';
import { Streams } from '../../../src/simulation/sim/random.ts';
import { type RoundTrip, roundTripPlan } from '../../../src/tools/self-test/round-trips/round-trip.ts';
import { runAndCheck } from '../../../src/tools/self-test/run-plan.ts';
import { roundTrips } from '../../../src/tools/self-test/self-test.ts';

async function failureOf(trip: RoundTrip): Promise<string | undefined> {
  const { broken } = await runAndCheck(roundTripPlan('1', [trip], new Streams('1', () => {}).stream('plan')));
  return broken?.found;
}

test.each(Object.entries(roundTrips))('the round trip "%s" passes', async (_, trip) => {
  expect(await failureOf(trip)).toBeUndefined();
});

test.each([
  ['@echo one; echo two => one', /expected one from echo one; echo two on worker\d, not: one two/],
  ['docker service rm web', /expected success from docker service rm web on manager1, .*\(exit code 1\)/],
  ['sleep 1d', /expected success from sleep 1d .*\(exit code 124\)/],
])('the step %s fails the run', async (step, message) => {
  expect(await failureOf([step])).toMatch(message);
});
