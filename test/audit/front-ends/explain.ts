// Audits `lab explain web`, once during the incident and once at its end.

import { english } from '../../../src/lab/explain/catalogue/english.ts';
import { localize } from '../../../src/lab/explain/draft.ts';
import { draftExplanation } from '../../../src/lab/explain/explain.ts';
import type { Explanation } from '../../../src/lab/explain/explanation.ts';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { explanationText } from '../../../src/lab/explain/text.ts';
import { SwarmView } from '../../../src/simulation/cluster/swarm-view.ts';
import type { SwarmWorld } from '../../../src/simulation/cluster/types.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { blamedSteps, checkBlame } from '../checks/blame.ts';
import { checkNamedRepairs } from '../checks/completeness.ts';
import { checkForecast, futureOf, messagesIn } from '../checks/forecast.ts';
import { type Audit, checkOutage, checkPrintedPhases } from '../checks/phases.ts';
import { outagesOf, runIncident } from '../experiments.ts';
import type { Unchecked } from '../findings.ts';
import { stepsBegin } from '../incident.ts';
import { type Snapshot, snapshotOf } from '../polling.ts';

const symptom = { condition: 'serves', rules: 'verdict' } as const;
/** An outage of this many seconds needs its length and a cause. */
const notableSeconds = 10;

interface Subject extends Audit {
  readonly world: SwarmWorld;
  readonly draft: ReturnType<typeof draftExplanation>;
  readonly snapshots: readonly Snapshot[];
  /** The polls of the next three minutes. */
  readonly future: readonly Snapshot[];
}

const ofPlacement = {
  unchecked: "the scheduler's own record, which the conformance suite placement compares",
};

const parts: Readonly<Record<keyof Explanation, ((subject: Subject) => void | Promise<void>) | Unchecked>> = {
  line: checkLine,
  chain: checkChain,
  outage: checkLastOutage,
  next: ({ findings, draft: { next }, future }) => next && checkForecast(findings, next, future),
  data: { unchecked: 'the check of empty starts reads the whole text' },
  subject: { unchecked: 'it is the question' },
  details: { unchecked: 'further-obstacles.test.ts stages each of its sentences' },
  waits: { unchecked: 'it lists the running commands, and an incident asks between its commands' },
  faults: { unchecked: 'it lists inputs, and says that they may not have contributed' },
  since: { unchecked: 'it only sets the origin of relative times' },
  picture: { unchecked: 'only a request has one' },
  requestOutage: { unchecked: 'only a request has one' },
  rule: { unchecked: 'it is about Swarm, and not about the run; the conformance suite rules follows it' },
  others: { unchecked: 'only a stack has them' },
  nodes: ofPlacement,
  decidedBy: ofPlacement,
  ifOnly: { unchecked: 'a copy of the world has shown it' },
  youCan: { unchecked: 'it repeats the suggestions' },
  suggestions: { unchecked: 'advice.ts runs them in a shell' },
};

function checkLine({ findings, draft, world }: Subject): void {
  const now = snapshotOf(SwarmView.of(world));
  const all = messagesIn([draft.line, draft.chain.map(({ sentence }) => sentence)]);
  const healthy = now.containers.filter(({ isHealthy }) => isHealthy).length;
  for (const { id, args } of messagesIn(draft.line)) {
    if (id === 'serviceSummary')
      findings.check('count', args[1] === healthy, `${args[1]} tasks, but ${healthy} run`);
    if (id === 'noQuorum') findings.check('no quorum', !now.hasMajority, 'a majority is connected');
    if (id === 'serviceWithoutLeader') findings.check('no leader', !now.hasQuorum, 'there is a leader');
    if (id === 'converged')
      findings.check(
        'converged',
        now.containers.some(({ serves }) => serves) || healthy === 0,
        'no task serves',
      );
  }
  for (const { id, args } of all) {
    const claimed =
      id === 'updateHasStopped' ? args[0] : id === 'lastUpdateRolledBack' && 'rollback_completed';
    if (claimed && !String(claimed).endsWith('paused'))
      findings.check('rolled back', now.update === claimed, `the update is ${now.update}`);
  }
}

async function checkChain(subject: Subject): Promise<void> {
  const { incident, findings, draft, snapshots } = subject;
  const blamed = blamedSteps(incident.steps, localize(draft, english).chain);
  const last = outagesOf(incident, symptom, snapshots).at(-1);
  const isNotable = last !== undefined && last.to - last.from >= notableSeconds;
  const namesCause = messagesIn(draft.line).some(({ id }) => id === 'recovered');
  await checkBlame(subject, blamed, snapshots, isNotable && namesCause ? last.from : undefined);
  if (isNotable && (blamed.length === 0 || draft.outage === undefined))
    findings.silence = `an outage of ${last.to - last.from} s lacks its ${draft.outage ? 'cause' : 'length'}`;
  // Swarm has not begun a rollback that the operator has typed.
  const isManual = incident.steps.some(
    (step) => 'commands' in step && step.commands.some(([, line]) => line.includes('rollback -d')),
  );
  if (
    isManual &&
    messagesIn([draft.line]).some(({ id }) => id === 'lastUpdateRolledBack' || id === 'rollsBack')
  )
    findings.check(
      'who rolled back',
      draft.chain.some(({ facts }) => String(facts.command).includes('rollback -d')),
      'the chain lacks the command',
    );
}

async function checkLastOutage(subject: Subject): Promise<void> {
  const { incident, findings, draft, snapshots, world } = subject;
  if (draft.outage === undefined) return;
  const { seconds, isOver, phases } = draft.outage;
  const real = outagesOf(incident, symptom, snapshots).findLast(({ from, to }) => to - from >= 2.99);
  // The first start comes before the polls.
  if (isOver && real === undefined) return;
  const from = (isOver && real?.isOver ? real.to : world.now / second) - seconds;
  if (from < stepsBegin) return;
  await checkOutage(subject, { symptom, from, seconds, end: isOver ? 'over' : 'so far', phases }, snapshots);
  const [heading = '', ...lines] = explanationText({ subject: '', line: '', chain: [], outage: draft.outage })
    .split('\n')
    .slice(1);
  const printed = /\d\w*(?=[:.]$)/.exec(heading)?.[0] ?? '';
  checkPrintedPhases(findings, printed, lines, phases);
  const inLine = /down for ([\d.]+ ?\w+)/.exec(localize(draft, english).line)?.[1];
  if (inLine && isOver) findings.check('one length', inLine === printed, `"${inLine}" and "${printed}"`);
}

/** @returns the text of the explanation */
export async function auditExplanation(audit: Audit, until: number): Promise<string> {
  const { checked, snapshots } = await runIncident(audit.incident, { until });
  audit.experiments.add(audit.incident, until, snapshots);
  const { world } = checked.run.session.swarm;
  const draft = draftExplanation(RunRecord.of(world), 'web');
  const [explanation, future] = [localize(draft, english), futureOf(world)];
  for (const check of Object.values(parts))
    if (typeof check === 'function') await check({ ...audit, world, draft, snapshots, future });
  const text = explanationText(explanation);
  // The sentences above the chain state the obstacles.
  const [line = ''] = text.split(/^(?: |Rule:|Next:|You can:|Also in force:|Ongoing outage|Last outage)/m);
  await checkNamedRepairs(audit, { ...explanation, line }, until, future);
  return text;
}
