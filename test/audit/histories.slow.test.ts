// A fixed history has only true claims, and each check of a history reports a claim that is false by construction.

import { expect, test } from 'vitest';
import { type Message, msg } from '../../src/lab/explain/catalogue/message.ts';
import { checkForecast } from './checks/forecast.ts';
import { checkLine, viewOf } from './checks/subjects.ts';
import { Findings } from './findings.ts';
import { auditFailedScript, checkReport, reportOf } from './front-ends/failed-script.ts';
import { auditSubjects } from './front-ends/subjects.ts';
import type { History } from './history.ts';
import { truthOf } from './truth.ts';

const newSwarm = "lab.crash('manager3'); lab.wipe('manager3'); lab.restart('manager3'); lab.wait('20s');";
const history: History = {
  ...{ seed: '1', managers: 3, workers: 2, replicas: 2, constraint: 'node.role==worker' },
  steps: [
    { code: "lab.crash('manager2');", wait: 2 },
    { code: "lab.crash('worker1');", wait: 60 },
  ],
  asked: 'worker2',
  ending: 'check of db',
};
const truth = truthOf(history);

async function findingsOf(audit: (findings: Findings) => unknown) {
  const findings = new Findings();
  await audit(findings);
  return findings;
}

test.each<[string, History['steps'], string]>([
  ['two lost machines', history.steps, 'line outageMarkedDown'],
  [
    'a new swarm',
    [{ code: `${newSwarm} docker('swarm init', 'manager3');`, wait: 30 }],
    'line leftAndListed',
  ],
])('every claim about %s is true', async (_, steps, kind) => {
  const { falseClaims, checked } = await findingsOf((each) => auditSubjects(each, { ...history, steps }));
  expect([falseClaims, checked.has(kind)]).toEqual([[], true]);
});

test('a machine that still runs its replaced tasks is not called empty', async () => {
  const steps = [
    { code: "lab.partition(['manager1', 'worker1'], ['worker2']);", wait: 2 },
    { code: "docker('service scale -d web=5');", wait: 90 },
    { code: 'lab.repair();', wait: 2 },
  ];
  const returning = {
    ...history,
    seed: '20270510',
    managers: 1,
    replicas: 3,
    constraint: 'node.labels.disk==ssd',
    steps,
    asked: 'worker1',
  };
  const { falseClaims } = await findingsOf((each) => auditSubjects(each, returning));
  expect(falseClaims).toEqual([]);
});

test('a request is not said to succeed now if it needs more time', async () => {
  const codes = ["lab.crash('manager1');", "lab.crash('worker1');", 'lab.repair();'];
  const steps = codes.map((code, i) => ({ code, wait: [10, 2, 0][i] ?? 0 }));
  const returning = {
    ...history,
    seed: '164163',
    managers: 1,
    workers: 3,
    replicas: 1,
    constraint: 'node.platform.os==linux',
    steps,
    asked: 'worker1',
  };
  const { falseClaims, checked } = await findingsOf((each) => auditSubjects(each, returning));
  expect([falseClaims, checked.has('line requestRefused')]).toEqual([[], true]);
});

test.each<[History['ending'], string]>([
  ['check of db', 'listed fault'],
  ['error', 'no reason for error'],
])('the report of "%s" is true', async (ending, kind) => {
  const { falseClaims, checked } = await findingsOf((each) =>
    auditFailedScript(each, { ...history, ending }),
  );
  expect([falseClaims, checked.has(kind)]).toEqual([[], true]);
});

test.each<Message>([
  msg('nodeReady', 'worker1', '', ''),
  msg('nodeReady', 'worker2', msg('duration', 30_000_000, 1), msg('duration', 15_000_000, 1)),
  msg('nodeIs', 'worker2', msg('state', 'drained')),
  msg('nodeStateWithoutLeader', 'worker2', msg('state', 'ready')),
  msg('knownAsOldEntry', 'worker2', 'manager1'),
  msg('quorumLost', 1, 3, 2),
  msg('serviceSummary', 'db', 1, 1),
  msg('serviceSummary', 'mon', 1, 2),
  msg('converged', msg('serviceSummary', 'db', 0, 1)),
  msg('hasNoTaskOn', 'worker2'),
  msg('unknownTo', 'web', ''),
  msg('wouldFailAgain', ''),
  msg('nothingWrong'),
])('a false line is reported: $id', async (line) => {
  const { falseClaims } = await findingsOf((each) => checkLine(each, truth, '', line));
  expect(falseClaims).toEqual([expect.stringContaining(`line ${line.id}`)]);
});

test('a false forecast is reported', async () => {
  const next = msg('inTime', msg('duration', 5_000_000, 1), msg('willLead', 'manager2'));
  const { falseClaims } = await findingsOf((each) =>
    checkForecast(each, next, truth.future(), viewOf('leader')),
  );
  expect(falseClaims).toEqual([expect.stringContaining('forecast inTime')]);
});

test.each<[History['ending'], string, string]>([
  ['error', 'why    db runs 0 of 1 tasks.', 'no reason for error'],
  ['check of db', 'why    web is new.', 'subject of why'],
  ['check of db', 'why    The managers have no quorum.', 'why'],
  ['check of db', 'fault  manager2 loses power at 00:40.000', 'listed fault'],
])('a report of "%s" with the row "%s" is false', async (ending, row, kind) => {
  const report = `  ${row}\n\n${await reportOf({ ...history, ending })}`;
  const { falseClaims } = await findingsOf((each) => checkReport(each, { ...history, ending }, report));
  expect(falseClaims).toContainEqual(expect.stringMatching(`^${kind}:`));
});
