// Runs each trial (one failure or operation) in a copy of a deployed swarm, and evaluates the results.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { verdictText } from '../../../lab/properties/failure.ts';
import type { Plan } from '../../../lab/session/plan/plan.ts';
import { layoutOf } from '../../../lab/setup/layout.ts';
import { unlessAbandoned } from '../../io/abandon.ts';
import type { ClusterSetup } from '../../project/cluster/cluster.ts';
import type { SettledSwarm } from '../../project/deploy/settle.ts';
import { eachSetting, type Settings } from '../../project/load/settings.ts';
import { userProperties } from '../../project/properties.ts';
import { addressesOf, isPlainPort } from '../../project/routes/addresses.ts';
import { isLongRunning, ownServices } from '../../project/services/services.ts';
import { notSimulatedIn, type WithNotSimulated } from '../../run/not-simulated.ts';
import { judge } from '../../sweep/judge.ts';
import { isFailure, type PropertyOutcome } from '../../sweep/outcome.ts';
import { Sweep } from '../../sweep/sweep.ts';
import { supplyPaths } from '../host-paths.ts';
import { addressAnswers } from '../judge/addresses.ts';
import { withConditions } from '../judge/conditions.ts';
import { factsOf, sizeFacts } from '../judge/facts.ts';
import type { Evaluation } from '../judge/judge.ts';
import { evaluate } from '../judge/judge.ts';
import type { Surroundings } from '../judge/violation.ts';
import { dataByTrial, type StackResult, type TrialGroup } from '../result.ts';
import { EveryTrial, type TrialResult } from './strategy.ts';
import { survivalTrials } from './survive.ts';
import { deployTrial, releases, type Topology, type Trial, trialsOf } from './trials.ts';
import type { TrialBase } from './workload.ts';
import { worstLosses } from './worst-loss.ts';

export interface TrialOptions {
  /** Runs only the trials of these groups, and the deployment. Default: all. */
  readonly groups?: ReadonlySet<TrialGroup>;
  /** Called before each trial. `number` starts at 1. */
  readonly onTrial?: (name: string, number: number, of: number) => void;
  /** Awaited after each trial. False leaves out the rest, so only the findings of the result mean anything. */
  readonly mayContinue?: () => Promise<boolean>;
  /** Called after each trial. `setting` changes if trials run again on a repaired swarm (check.ts). */
  readonly onResult?: (result: TrialResult, setting: TrialSetting) => void;
}

/** What the trials of one deployment have in common. */
export interface TrialSetting {
  readonly settled: SettledSwarm;
  readonly swarm: Surroundings;
  /** The trials that are known at the start. Their results may add more. */
  readonly planned: readonly Trial[];
  /**
   * For the trials, every machine gets the sources of all bind mounts. This rewrites a trial's plan (its
   * recorded commands) so that the machines lack those added paths.
   */
  readonly without: (plan: Plan) => Plan;
}

/** The raw result: findings have no file and line yet, and `accept:` has not been applied. */
export type Trials = Evaluation &
  WithNotSimulated &
  Pick<
    StackResult,
    | typeof dataByTrial
    | 'managers'
    | 'workers'
    | 'tried'
    | 'comesUp'
    | 'services'
    | 'facts'
    | 'addresses'
    | 'alsoOnOneMachine'
  >;

export async function runTrials(
  settled: SettledSwarm,
  settings: Settings & TrialOptions,
  { machineSize, cluster }: ClusterSetup,
): Promise<Trials> {
  const { services, failed, starved, took } = settled;
  const up = services.filter(({ name }) => !failed.has(name));
  const observed = ownServices(up).filter((service) => isLongRunning(service) && !starved.has(service.name));
  const {
    session,
    byMachine: suppliedPaths,
    without,
  } = await supplyPaths({ session: settled.session, services: observed });
  const { machines } = session.swarm;
  const base: TrialBase = {
    session,
    services: observed,
    addresses: addressesOf(services).filter((each) => !isPlainPort(each)),
  };
  const topology: Topology = {
    machines: machines.map(({ name }) => name),
    managers: machines.filter(({ role }) => role === 'manager').map(({ name }) => name),
    leader: session.swarm.leader() ?? '',
    services: base.services,
  };
  const isWanted = (group: TrialGroup): boolean => settings.groups?.has(group) ?? true;
  const trials = [
    ...trialsOf(topology),
    ...worstLosses(topology, addressesOf(services)),
    ...releases(topology, base.addresses),
    ...eachSetting(settings.survive, (line) => survivalTrials(line, layoutOf(session.swarm))),
  ].filter(({ group }) => isWanted(group) && observed.length > 0);
  const properties = eachSetting(settings.properties, (line) => userProperties([line], up));
  const sweep = new Sweep(
    new EveryTrial({
      base,
      trials: [deployTrial, ...trials],
      properties,
      topology,
      triesReboots: isWanted('rebooted'),
      onTrial: (trial) => {
        if (trials.includes(trial)) settings.onTrial?.(trial.name, trials.indexOf(trial) + 1, trials.length);
      },
    }),
  );
  const managers = topology.managers.length;
  const workers = machines.length - managers;
  const swarm = {
    managers,
    workers,
    machineSize,
    isReal: machineSize === undefined,
    settings,
    suppliedPaths,
  };
  const setting = { settled, swarm, planned: [deployTrial, ...trials], without };
  sweep.onOutcome = (result) => {
    checkBaseline(result);
    if (!result.trial.isPreparation) settings.onResult?.(result, setting);
  };
  const runAll = async (): Promise<void> => {
    for await (const _ of sweep.steps()) if ((await settings.mayContinue?.()) === false) break;
  };
  await unlessAbandoned(runAll());
  const results = sweep.outcomes.filter(({ trial }) => !trial.isPreparation);
  // Evaluate `sometimes` properties only if all trials ran. The search for a fix runs only some groups.
  const { cells, findings } = evaluate(
    settled,
    settings.groups || !sweep.isFinished ? results : withUnmet(results),
    swarm,
  );
  const startupFinding = findings.find(({ service }) => failed.has(service));
  // With fewer than three managers, losing one costs the quorum, so its tasks are not replaced. Chance
  // decides which tasks those are, unless the placement was imported from a real swarm.
  const hasRealPlacement = services.every(({ fullName }) => cluster.content?.placement?.[fullName]);
  const criticalManagers = managers < 3 && !hasRealPlacement ? topology.managers : [];

  return {
    managers,
    workers,
    // The deployment does not count as a trial.
    tried: Math.max(0, results.length - 1),
    comesUp:
      startupFinding === undefined
        ? { after: took }
        : { not: `${startupFinding.breaks}: ${startupFinding.why}`, waited: took },
    addresses: addressAnswers(services, results, cells, swarm, criticalManagers).map((answer) =>
      withConditions(answer, services, { cells, findings }, swarm),
    ),
    services,
    cells,
    [dataByTrial]: new Map(results.map(({ trial, observed }) => [trial.name, observed.data])),
    findings: findings.map((finding) =>
      finding.name === 'machine-tied' ? { ...finding, plan: without(finding.plan) } : finding,
    ),
    facts: [
      ...sizeFacts(swarm),
      ...factsOf(
        observed,
        cells,
        results.filter(({ trial }) => !trial.arrangement),
      ),
    ],
    ...notSimulatedIn(results),
  };
}

/** @throws ScenarioFailure for a property that does not hold in the trial without faults */
function checkBaseline({ trial, properties }: TrialResult): void {
  for (const each of trial === deployTrial ? properties : [])
    if (isFailure(each))
      throw new ScenarioFailure(
        `even without a fault, ${verdictText({ property: each.property, verdict: each.verdict, found: each.cause })}`,
      );
}

/** A `sometimes` property must be true in at least one trial. If not, the deployment gets the violation. */
function withUnmet(results: readonly TrialResult[]): readonly TrialResult[] {
  const { problems } = judge({ runs: results.map(({ run }) => run), isUnderFaults: false }, results);
  const judged = (each: PropertyOutcome): PropertyOutcome =>
    problems.some(({ subject }) => subject === each.property)
      ? { ...each, verdict: 'violated', at: 0, cause: 'it was not true in any trial' }
      : each;
  return results.map((result) =>
    result.trial === deployTrial ? { ...result, properties: result.properties.map(judged) } : result,
  );
}
