// Conditions skip the requests whose result is known. The reference is the same run with every request sent.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Outage } from '../../../src/lab/observe/outages/recorder.ts';
import { sendEveryRequest, setForecaster } from '../../../src/lab/observe/service-client.ts';
import type { Session } from '../../../src/lab/session/session.ts';
import type { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { millisecond, second } from '../../../src/simulation/model/duration.ts';
import { checkDefinition } from '../../../src/tools/run/check-test.ts';
import { caseCount, firstSeed, inBothTiers, tierItems } from '../../support/tiers.ts';
import { type PollingCase, pollingCases, subjectOf } from './polling-cases.ts';

const seed = firstSeed;
const cases = fc.sample(fc.noBias(pollingCases), { seed, numRuns: caseCount(4, 25) });

async function observe(given: PollingCase, prepare: (swarm: Swarm) => void) {
  const blamed = new Map<string, string | undefined>();
  const onSession = (session: Session): void => {
    session.properties.onStated = () => prepare(session.swarm);
    session.properties.onFailure = ({ property }, probed) => blamed.set(property, probed?.probe.brokenAt?.());
  };
  const { run, failed, workloadFailure } = await checkDefinition(subjectOf(given), given, { onSession });
  expect({ failed, workloadFailure }).toEqual({ failed: [], workloadFailure: undefined });
  const { properties, swarm, story } = run.session;
  return {
    verdicts: Object.fromEntries(properties.failures.map(({ property, verdict }) => [property, verdict])),
    blamed,
    results: properties.results,
    story: story.filter(({ at, kind }) => at <= run.workloadEnd && kind !== 'trouble'),
    events: swarm.world.handled,
  };
}

type Observation = Awaited<ReturnType<typeof observe>>;

function expectClose(
  actual: readonly Outage[],
  wanted: readonly Outage[],
  interval: number,
  text: string,
): void {
  const near = (time: number) =>
    expect.toSatisfy((other) => Math.abs(other - time) <= interval, `near ${time}`);
  const outages = wanted.map(({ from, to }) => ({
    from: near(from),
    ...(to !== undefined && { to: near(to) }),
  }));
  expect(actual, text).toMatchObject(outages);
}

/** A request takes a few milliseconds itself, and a repeated result none. */
const requestTime = 50 * millisecond;

/** The properties with an outage as long as their limit, whose verdict the time of one request decides. */
function tiesOf({ results }: Observation): readonly string[] {
  return results
    .filter(({ outages, within }) =>
      outages.some(({ from, to }) => to !== undefined && Math.abs(to - from - within) <= requestTime),
    )
    .map(({ text }) => text);
}

function expectSame(actual: Observation, reference: Observation): void {
  expect(actual.story).toEqual(reference.story);
  const ties = [...tiesOf(actual), ...tiesOf(reference)].filter(
    (text) => actual.verdicts[text] !== reference.verdicts[text],
  );
  const judged = ({ verdicts, blamed }: Observation) =>
    Object.entries(verdicts)
      .filter(([text]) => !ties.includes(text))
      .map(([text, verdict]) => ({ text, verdict, blamed: blamed.get(text) }))
      .toSorted((a, b) => (a.text < b.text ? -1 : 1));
  expect(judged(actual)).toEqual(judged(reference));
  const interval = second + requestTime;
  for (const [i, { text, outages }] of reference.results.entries()) {
    if (ties.includes(text)) continue;
    expectClose(actual.results[i]?.outages ?? [], outages, interval, text);
  }
}

test.each(tierItems([...cases.entries()], { inGate: (_, i) => i === 2 }))(
  'case %i has the same results with fewer events',
  inBothTiers,
  async (_, given) => {
    const [quiet, reference] = [await observe(given, () => {}), await observe(given, sendEveryRequest)];
    expectSame(quiet, reference);
    expect(quiet.story).not.toEqual([]);
    expect(quiet.events).toBeLessThan(reference.events);
  },
);

test('the comparison fails if one successful request is trusted until the next fault', async () => {
  const app = 'services: { web: { image: nginx, ports: ["80:80"], deploy: { mode: global } } }';
  const given = {
    seed: '1',
    files: { 'app.yml': app, 'swarmlab.yml': '{ stacks: { app: app.yml }, managers: 1, workers: 2 }' },
    script:
      "lab property 'app_web.success >= 90% over 30s'; sleep 6; lab partition worker1 worker2; sleep 30",
  };
  const reference = await observe(given, sendEveryRequest);
  expectSame(await observe(given, () => {}), reference);
  const trusting = await observe(given, (swarm) => setForecaster(swarm, () => ({ kind: 'served' })));
  expect([Object.values(reference.verdicts), trusting.verdicts]).toEqual([['violated'], {}]);
  expect(() => expectSame(trusting, reference)).toThrow();
});
