// Systems with one known cause of failure each, which a model wrote from the manual before any run. The row
// `outage` of each report must agree with a direct simulation, and the report's first lines must name the cause.

import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { openSystem } from '../../../src/apps/testing/open-system.ts';
import { duration } from '../../../src/lab/base/validate.ts';
import type { Outage } from '../../../src/lab/observe/outages/recorder.ts';
import { runningContainersOn } from '../../../src/lab/observe/running.ts';
import { parseProperty } from '../../../src/lab/properties/conditions/parse.ts';
import { quorumProbe } from '../../../src/lab/properties/conditions/quorum.ts';
import { fromSchedule } from '../../../src/lab/session/faults/injector.ts';
import { endOf, type FaultSchedule, parseSchedule } from '../../../src/lab/session/faults/schedule.ts';
import type { Session } from '../../../src/lab/session/session.ts';
import { minute, second } from '../../../src/simulation/model/duration.ts';
import { runTest } from '../../../src/tools/run/test.ts';
import { inProcessWith } from '../../apps/cli/in-process.ts';
import { inBothTiers, tierItems } from '../../support/tiers.ts';
import { unwrapped } from '../report/unwrapped.ts';

const inProcess = inProcessWith('odds');
const folder = fileURLToPath(new URL('failing-systems/', import.meta.url));
const lateRepair = 10 * minute;

const groupOf = (pattern: RegExp, text: string): string => pattern.exec(text)?.[1] ?? '';

/** The periods in which the condition is false. Only requests are left to the monitor, which sends them. */
async function simulate(file: string, property: string, seed: string, schedule: FaultSchedule) {
  const { condition } = parseProperty(property);
  const [, service, atLeast] = /^(\S+)\.running >= (\d+)/.exec(property) ?? [];
  const seen: Outage[] = [];
  const watch = ({ swarm }: Session) => {
    const { world } = swarm;
    const quorum = quorumProbe(swarm);
    const count = () =>
      swarm.machines
        .flatMap(({ name }) => runningContainersOn(world, name))
        .filter(({ task, isHealthy }) => isHealthy && task.serviceAnnotations.name === service).length;
    swarm.watch({
      handled: () => {
        const isTrue = service === undefined ? quorum.holds() : count() >= Number(atLeast);
        const last = seen.at(-1);
        if (last === undefined || last.to !== undefined) {
          if (!isTrue) seen.push({ from: world.now });
        } else if (isTrue) last.to = world.now;
      },
    });
  };
  const { session } = await runTest(
    {
      ...openSystem(folder + file, {}).source.subject([property.replace(/ within \S+$/, ' within 30m')]),
      seed,
      faults: fromSchedule(schedule, { mayMiss: true }),
    },
    { hasStory: false, keepsGoing: true, onSession: (each) => each.onWorldReplaced(() => watch(each)) },
  );
  const outages = condition.kind === 'responds' ? session.properties.results[0]?.outages : seen;
  return { outages: outages ?? [], beganAt: session.faults.beganAt ?? 0 };
}

async function expectOutage(file: string, property: string, report: string) {
  const whole = groupOf(/ outage (.*?) odds /, report).replace(/ \(\d+ of \d+ requests failed\)/, '');
  // The auditor checks the figure with the repairs, which comes first.
  const row = /^\S+[;,] (?:it would have lasted|without a repair, it|but it) (.*)/.exec(whole)?.[1] ?? whole;
  const seed = /repeat .*?--seed (\S+)/.exec(report)?.[1] ?? '1';
  const schedule = parseSchedule('faults', /--faults '(.*?)'/.exec(report)?.[1] ?? 'none');
  const at = duration('the time', `${groupOf(/violated at (\d+:[\d.]+)/, report).replace(':', 'm')}s`);
  const limit = duration('the limit', groupOf(/ within (\S+)$/, property));
  const reported = await simulate(file, property, seed, schedule);
  const [last, earlier] = reported.outages.filter(({ from }) => from <= at + 1000).toReversed();
  const repairAt = at + lateRepair;
  const withLateRepair = async (outage: Outage | undefined): Promise<Outage | undefined> => {
    if (outage === undefined) return undefined;
    const faults = schedule.faults.map((fault) =>
      fault.duration === undefined || reported.beganAt + endOf(fault) > outage.from
        ? { ...fault, duration: repairAt - reported.beganAt - fault.start }
        : fault,
    );
    const { outages } = await simulate(file, property, seed, { ...schedule, faults });
    return outages.find(({ from, to = repairAt }) => from === outage.from && to - from > limit);
  };
  // A recovery of a few seconds after a repair is no end of the outage.
  const wasBrief = (last?.from ?? 0) - (earlier?.to ?? 0) < 30 * second;
  const interrupted = wasBrief && (earlier?.from ?? 0) >= reported.beganAt ? earlier : undefined;
  const { from = Number.NaN, to = Number.POSITIVE_INFINITY } =
    (await withLateRepair(interrupted)) ?? (await withLateRepair(last)) ?? last ?? {};
  const time = (pattern: RegExp) => duration('the row', groupOf(pattern, row));
  if (row.startsWith('lasts ')) expect(to).toBeGreaterThanOrEqual(repairAt);
  else if (row.startsWith('until')) {
    const more = /^until [^.]*?, and then \S+ more/.test(row) ? time(/and then (\S+) more/) : 0;
    // The repair comes at another moment. Managers then need up to 105 s to reconnect and to elect a leader.
    const tolerance = report.includes('no quorum') ? 105 * second : Math.max(20 * second, more / 4);
    expect(to).toBeGreaterThanOrEqual(repairAt);
    expect(Math.abs(to - repairAt - more)).toBeLessThan(tolerance);
  } else if (row.startsWith('it does not end')) expect(to).toBe(Number.POSITIVE_INFINITY);
  else if (row.startsWith('over')) expect(to - from).toBeGreaterThan(time(/^over (\S+),/));
  else expect(time(/^([^\s,]+)/)).toBe(Math.ceil((to - from) / second) * second);
}

// The seventh has two empty slots, one of them because of an update.
describe.each(
  tierItems(readdirSync(folder), {
    inGate: (file) => file.startsWith('07-'),
  }),
)('%s', inBothTiers, (file) => {
  const script = readFileSync(folder + file, 'utf8');
  const header = (name: string) => groupOf(new RegExp(`^# ${name}:(.*)$`, 'm'), script).trim();
  const property = header('property');
  const args = ['campaign', file, '--property', property, '--seeds', '1..2', '--processes', '1', '--verbose'];
  let campaign: ReturnType<typeof inProcess> | undefined;
  const report = async () => {
    campaign ??= inProcess([...args, ...header('args').split(' ').filter(Boolean)], folder);
    const { out, err } = await campaign;
    return unwrapped(out + err);
  };

  test('has the outage of a direct simulation', async () => {
    await expectOutage(file, property, await report());
  });

  test('names the cause', async () => {
    const [, title, why = ''] =
      /^(.*?) property .*?(?: why (.*?))? (?:fix|no fix|note|repeat) /.exec(await report()) ?? [];
    const outage = groupOf(/ outage (.*?) odds /, await report());
    expect(`${title} ${outage} ${why}`).toMatch(new RegExp(header('expect'), 'i'));
  });
});
