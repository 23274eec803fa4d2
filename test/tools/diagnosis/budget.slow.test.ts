// All work for the report of a failed run has one budget of events, and the report comes even if that is used up.

import { expect, test } from 'vitest';
import { reportEvents } from '../../../src/lab/base/event-budget.ts';
import { diagnose, withOutage } from '../../../src/tools/diagnosis/diagnose.ts';
import { givenRuns } from '../../../src/tools/diagnosis/user-test.ts';
import { failureEntry } from '../../../src/tools/report/failure-entry.ts';
import { entryText } from '../../../src/tools/report/text.ts';
import { type CheckOptions, checkDefinition } from '../../../src/tools/run/check-test.ts';
import { reportBudgetOf } from '../../../src/tools/run/rerun-limits.ts';
import { scriptWorkload } from '../../../src/tools/run/script-workload.ts';

async function runOf(text: string, options?: CheckOptions) {
  const subject = { workload: scriptWorkload({ file: 'a.sh', text }, () => {}) };
  const checked = await checkDefinition(subject, { seed: '1' }, options);
  return {
    subject,
    checked,
    failure: checked.broken ?? expect.unreachable(),
    budget: reportBudgetOf(checked),
  };
}

/** @param left the events that the budget has left at the start. Default: all */
async function reportOf(text: string, left: number = reportEvents.oneRun) {
  const { subject, checked, failure, budget } = await runOf(text);
  budget.spent = reportEvents.oneRun - left;
  const found = await diagnose(subject, checked, failure, givenRuns(subject, ['1'], undefined, {}));
  const report = entryText(failureEntry(found, undefined)).replace(/\s+/g, ' ');
  return { report, spent: budget.spent - (reportEvents.oneRun - left) };
}

const withoutMachines = `lab cluster --managers 1 --workers 0
  docker service create -q --name web nginx
  lab node remove manager1; sleep 20
  lab property 'eventually web.running = 1 within 30s'`;

test('an outage is followed in a swarm that has no events, because its only machine is gone', async () => {
  const { report, spent } = await reportOf(withoutMachines);
  expect(report).toContain('outage it does not end by itself');
  expect(spent).toBeLessThan(10_000);
});

test('a run without events is stopped at its limit', async () => {
  const { failure } = await runOf(withoutMachines, {
    maxEvents: 1000,
    onSession: ({ properties }) => {
      properties.graceOf = () => Number.POSITIVE_INFINITY;
    },
  });
  expect(failure.property).toBe('the run ends');
});

test('an error between two events ends the run', async () => {
  const { failure } = await runOf(withoutMachines, {
    onSession: ({ properties }) => {
      properties.onTick = () => {
        throw new Error('no tick');
      };
    },
  });
  expect(failure.found).toBe('no tick');
});

const pinned = `lab cluster --managers 1 --workers 2
  docker service create -q --name db --constraint node.hostname==worker1 nginx
  lab property 'db.running = 1 within 60s'
  lab crash worker1; sleep 100`;

test('a small failure gets its whole report for a small part of the budget', async () => {
  const { report, spent } = await reportOf(pinned);
  expect(report).toMatch(/ outage until worker1 is back.* fix Let db run on other machines/);
  expect(report).not.toContain(' note ');
  expect(spent).toBeLessThan(reportEvents.oneRun / 10);
});

test('without a budget, the report has the cause and the fault, and says what it lacks', async () => {
  const { report, spent } = await reportOf(pinned, 0);
  expect(report).toMatch(/db runs 0 of 1 tasks.* fault worker1 loses power/);
  expect(report).toContain('The run is too long to follow its outage here.');
  expect(report).toContain('The search for a fix did not finish');
  expect(spent).toBe(0);
});

test('the steps of a report share the budget, and a fix that is not tested in time is left out', async () => {
  const { subject, checked, failure, budget } = await runOf(pinned);
  await withOutage(subject, { checked, failure });
  const left = budget.spent + 100;
  const { report, spent } = await reportOf(pinned, left);
  expect(report).toMatch(/ outage until worker1 is back.* The search for a fix did not finish/);
  expect(spent).toBeLessThanOrEqual(left);
});

test('copies of the failed world use its budget', async () => {
  const { checked, budget } = await runOf(pinned);
  const copy = checked.run.session.swarm.world.fork();
  expect(budget.spent).toBe(0);
  copy.step();
  expect(budget.spent).toBe(1);
});
