// Turns trial results into findings: one for each cause, with the first trial that shows it.

import { majority } from '../../raft/quorum.ts';
import type { Fact, Finding, ServiceSummary } from '../result.ts';
import type { StackService } from '../services.ts';
import { judgeData } from './data.ts';
import { factsOf } from './facts.ts';
import { judgePeers } from './peers.ts';
import { judgeRecovery } from './recovery.ts';
import { summariesOf } from './summary.ts';
import type { ServiceResults, TrialResult } from './trial-result.ts';
import { judgeUpdate } from './update.ts';

export interface Judgement {
  readonly findings: readonly Finding[];
  readonly facts: readonly Fact[];
  readonly held: readonly ServiceSummary[];
}

/** The longest tolerated time without a leader while one machine is off, in seconds. */
const maxLeaderless = 60;

/** @param managers the number of managers */
export function judge(
  services: readonly StackService[],
  results: readonly TrialResult[],
  managers: number,
): Judgement {
  const quorumLoss = quorumLossIn(results, managers);
  // Without a quorum no task is replaced, so those trials say nothing about the services.
  const withQuorum =
    quorumLoss === undefined
      ? results
      : results.filter(({ observed }) => observed.leaderless <= maxLeaderless);
  const subjects = services.map(
    (service): ServiceResults => ({
      service,
      results: withQuorum,
      others: services.filter((other) => other !== service),
    }),
  );
  const found = subjects.flatMap((subject) => [
    ...judgeData(subject),
    ...judgeUpdate(subject),
    ...judgeRecovery(subject),
    ...judgePeers(subject),
  ]);
  const findings = [...(quorumLoss === undefined ? [] : [quorumLoss]), ...found];
  return {
    findings: order.flatMap((promise) => findings.filter((finding) => finding.promise === promise)),
    facts: factsOf(subjects, new Set(found.map(({ service }) => service))),
    held: subjects.flatMap(summariesOf),
  };
}

/** The order of findings in the report: irreversible damage first. */
const order = ['data', 'change', 'back', 'answers', 'commands'] as const;

function quorumLossIn(results: readonly TrialResult[], managers: number): Finding | undefined {
  const match = results.filter(
    ({ trial: { group }, observed }) => group === 'machine lost' && observed.leaderless > maxLeaderless,
  );
  const [first, ...rest] = match;
  if (first === undefined) return undefined;
  const { name } = first.trial;
  return {
    name: 'no-majority',
    service: '',
    promise: 'commands',
    breaks: 'no manager takes commands, and nothing that fails is replaced',
    when: name,
    why:
      managers === 1 ? 'it is the only manager' : `${majority(managers)} of ${managers} managers must be on`,
    try: name,
    plan: first.plan,
    also: rest.map((each) => each.trial.name),
  };
}
