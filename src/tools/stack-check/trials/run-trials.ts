// Runs each trial in a copy of a deployed swarm, and judges them all.

import { ContainerTracker } from '../../../lab/observe/running.ts';
import { layoutOf } from '../../../lab/session/faults/layout.ts';
import type { SettledSwarm } from '../../project/deploy/settle.ts';
import { eachSetting, type Settings } from '../../project/load/settings.ts';
import { baselineTrial, checkBaseline, unmetProperties, userProperties } from '../../project/properties.ts';
import { isLongRunning } from '../../project/services/services.ts';
import { supplyPaths } from '../host-paths.ts';
import { factsOf, sizeFacts } from '../judge/facts.ts';
import { type Evaluation, judge } from '../judge/judge.ts';
import type { StackResult, TrialGroup } from '../result.ts';
import { runTrial, type TrialBase, type TrialResult } from './run-trial.ts';
import { survivalTrials } from './survive.ts';
import { lostAfterwards, rebooted, type Topology, trialsOf } from './trials.ts';

export interface TrialOptions {
  /** Runs only the trials of these groups, and the deployment. Default: all. */
  readonly groups?: ReadonlySet<TrialGroup>;
  /** Called before each trial. `number` starts at 1. */
  readonly onTrial?: (name: string, number: number, of: number) => void;
}

/** The findings have no place yet, and none is accepted. */
export type Trials = Evaluation &
  Pick<StackResult, 'managers' | 'workers' | 'tried' | 'comesUp' | 'services' | 'facts'>;

/** @param isReal whether the swarm is a copy of the user's */
export async function runTrials(
  settled: SettledSwarm,
  settings: Settings & TrialOptions,
  isReal: boolean,
): Promise<Trials> {
  const { services, failed, starved, deployment } = settled;
  const up = services.filter(({ name }) => !failed.has(name));
  const observed = up.filter((service) => isLongRunning(service) && !starved.has(service.name));
  const {
    session,
    byMachine: suppliedPaths,
    without,
  } = await supplyPaths({ session: settled.session, services: observed });
  const { machines } = session.swarm;
  const base: TrialBase = { session, services: observed };
  const topology: Topology = {
    machines: machines.map(({ name }) => name),
    managers: machines.filter(({ role }) => role === 'manager').map(({ name }) => name),
    leader: session.swarm.leader() ?? '',
    services: base.services,
  };
  const isWanted = (group: TrialGroup): boolean => settings.groups?.has(group) ?? true;
  const trials = [
    ...trialsOf(topology),
    ...eachSetting(settings.survive, (line) => survivalTrials(line, layoutOf(session.swarm))),
  ].filter(({ group }) => isWanted(group));
  const properties = eachSetting(settings.properties, (line) => userProperties([line], up));
  const baseline = properties.length > 0 ? [(await runTrial(baselineTrial, base, properties)).result] : [];
  baseline.forEach(checkBaseline);
  const results: TrialResult[] = [];
  for (const [i, trial] of (base.services.length === 0 ? [] : trials).entries()) {
    settings.onTrial?.(trial.name, i + 1, trials.length);
    results.push((await runTrial(trial, base, properties)).result);
  }
  if (isWanted('rebooted')) results.push(...(await afterReboots(topology, base)));
  // A part of the trials, as in the search for a fix, says nothing about `sometimes`.
  const failures = settings.groups ? [] : unmetProperties(properties, [...baseline, ...results]);
  const managers = topology.managers.length;
  const workers = machines.length - managers;
  const swarm = { managers, workers, isReal, settings, suppliedPaths };
  const { cells, findings } = judge(settled, [{ ...deployment, failures }, ...results], swarm);
  const down = findings.find(({ service }) => failed.has(service));
  const { took } = deployment.observed;
  return {
    managers,
    workers,
    tried: results.length,
    comesUp: down === undefined ? { after: took } : { not: `${down.breaks}: ${down.why}`, waited: took },
    services,
    cells,
    findings: findings.map((finding) =>
      finding.name === 'machine-tied' ? { ...finding, plan: without(finding.plan) } : finding,
    ),
    facts: [...sizeFacts(swarm), ...factsOf(observed, cells, results)],
  };
}

/** Rolling reboots may leave all replicas on one machine. If so, this also tests the loss of that machine. */
async function afterReboots(topology: Topology, base: TrialBase): Promise<readonly TrialResult[]> {
  const spread = topology.services.filter(
    ({ spec, hosts, probe }) =>
      spec.mode.kind === 'replicated' && probe !== undefined && new Set(hosts).size > 1,
  );
  if (spread.length === 0) return [];
  const { session } = await runTrial(rebooted(topology), base);
  const running = ContainerTracker.of(session.swarm);
  const together = spread.flatMap(({ fullName }) => {
    const hosts = running.list(fullName).map(({ machine }) => machine);
    return new Set(hosts).size === 1 ? hosts.slice(0, 1) : [];
  });
  const results: TrialResult[] = [];
  for (const machine of new Set(together))
    results.push((await runTrial(lostAfterwards(machine, topology), { ...base, session })).result);
  return results;
}
