// Checks a stack or a running swarm: runs the trials, applies the user's acceptances, and assembles the result.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { listOf } from '../../lab/base/wording.ts';
import type { ClusterRequest } from '../../lab/setup/cluster.ts';
import {
  imageAssumptions,
  labelAssumptions,
  serviceAssumptions,
  variableAssumptions,
} from '../project/assumptions.ts';
import { generateSetup, setupInSwarm } from '../project/cluster/cluster.ts';
import { deploy } from '../project/deploy/deploy.ts';
import { importSwarm } from '../project/deploy/running-services.ts';
import { locator } from '../project/load/locate.ts';
import { withRepository } from '../project/load/repository.ts';
import { noSettings, type Settings } from '../project/load/settings.ts';
import { openStack, type StackFile, sourcesOf, withTexts } from '../project/load/stack-file.ts';
import { withAcceptances } from './acceptance.ts';
import { byCause, type Locate } from './causes.ts';
import { type Finding, findingNames, type Severity } from './finding.ts';
import {
  fixedSwarm,
  fixedTexts,
  fixLines,
  promoted,
  stackCandidates,
  swarmCandidates,
} from './fixes/apply.ts';
import {
  blockingFindings,
  largerSwarm,
  needsLargerSwarm,
  withMissingCells,
  withRepaired,
} from './repairs.ts';
import type { Fact, StackResult } from './result.ts';
import { runTrials, type TrialOptions, type Trials } from './trials/run-trials.ts';

export interface CheckSettings extends Partial<Settings>, TrialOptions {
  readonly seed?: string;
  /** The lowest severity that fails the check. Default: `warning`. */
  readonly failOn?: Severity;
  /** The nodes and objects of an existing swarm. Default: a swarm generated for the stack. */
  readonly cluster?: ClusterRequest;
}

const defaults = { ...noSettings, seed: '1', failOn: 'warning' } as const;

/** @throws ScenarioFailure with docker's message, if docker rejects the file */
export async function checkStack(file: StackFile, given: CheckSettings = {}): Promise<StackResult> {
  const stack = openStack(file);
  const settings = withRepository({ ...defaults, ...given }, stack);
  const { cluster, seed } = settings;
  const isReal = cluster !== undefined;
  if (stack.config.services.size === 0)
    throw new ScenarioFailure('it has no services, so there is nothing to check: name a stack file');
  const setup = isReal ? setupInSwarm(stack, cluster) : generateSetup(stack, settings);
  const trials = await runTrials(await deploy(stack, setup, seed, settings), settings, isReal);
  const { managers, workers, services } = trials;
  const repair: Repair = async (findings) => {
    const machines = cluster ?? { managers, workers };
    const fixes = findings.flatMap((finding) =>
      needsLargerSwarm(finding) ? [] : stackCandidates(finding, trials, machines, stack).slice(0, 1),
    );
    const repaired = openStack(withTexts(file, fixedTexts(file, fixes)));
    const fixed = fixedSwarm(machines, fixes, isReal);
    const swarm =
      'cluster' in fixed
        ? settings
        : {
            ...settings,
            ...largerSwarm(
              { ...fixed, labels: settings.labels },
              findings.filter(needsLargerSwarm),
              services,
            ),
          };
    const own = 'cluster' in fixed ? setupInSwarm(repaired, fixed.cluster) : generateSetup(repaired, swarm);
    // The judges get the user's settings, so that a repair confirms no guess.
    return await runTrials(await deploy(repaired, own, seed, swarm), settings, isReal);
  };
  const result = await resultOf(trials, settings, locator(sourcesOf(file)), repair);
  const assumptions = [
    ...(isReal ? [] : labelAssumptions(services, setup.cluster, settings)),
    ...result.assumptions,
    ...variableAssumptions(stack.unset),
  ];
  return {
    stack: file.stack,
    ...(file.isNameGuessed && { isNameGuessed: true }),
    ...result,
    assumptions,
    made: setup.made,
  };
}

/**
 * Checks the services of an existing swarm.
 * @param lines commands to run before the first trial
 * @throws ScenarioFailure if the swarm has no services
 */
export async function checkSwarm(
  cluster: ClusterRequest,
  given: CheckSettings = {},
  lines: readonly string[] = [],
): Promise<StackResult> {
  const settings = { ...defaults, ...given };
  const run = async (swarm: ClusterRequest, commands: readonly string[]): Promise<Trials> =>
    await runTrials(await importSwarm(swarm, settings.seed, settings, commands), settings, true);
  const trials = await run(cluster, lines);
  const repair: Repair = (findings) => {
    const fixes = findings.flatMap((finding) => swarmCandidates(finding, trials, cluster).slice(0, 1));
    return run(promoted(cluster, fixes), [...lines, ...fixLines(fixes)]);
  };
  return { stack: 'the swarm', ...(await resultOf(trials, settings, () => undefined, repair)), made: [] };
}

/**
 * Runs the trials again, with the causes of these findings repaired as far as that is possible.
 * @throws ScenarioFailure if a repair cannot be applied
 */
type Repair = (findings: readonly Finding[]) => Promise<Trials>;

type Grading = Settings & { readonly failOn: Severity };

async function resultOf(
  first: Trials,
  settings: Grading,
  locate: Locate,
  repair: Repair,
): Promise<Omit<StackResult, 'stack' | 'made'>> {
  const { cells, findings, services, ...trials } = await behindToleratedFindings(first, settings, repair);
  const located = findings.map((finding) =>
    finding.service === ''
      ? finding
      : { ...finding, ...locate(['services', finding.service, ...finding.cause])?.place },
  );
  const judged = withAcceptances({ cells, findings: located }, services, settings.accept);
  return {
    failOn: settings.failOn,
    ...trials,
    services,
    ...judged,
    weaknesses: byCause(judged.weaknesses, services, locate),
    assumptions: serviceAssumptions(services, settings),
    assumed: imageAssumptions(services),
  };
}

/** Adds the verdicts that are prevented by accepted findings, and by warnings, whose guesses may be wrong. */
async function behindToleratedFindings(
  trials: Trials,
  { accept }: Settings,
  repair: Repair,
): Promise<Trials> {
  const { accepted, weaknesses } = withAcceptances(trials, trials.services, accept);
  const tolerated = [
    ...accepted.map(({ weakness }) => weakness),
    ...weaknesses.filter(({ severity }) => severity === 'warning'),
  ].filter(({ name }) => blockingFindings.includes(name));
  const isPrevented = trials.tried === 0 || trials.cells.some(({ isBlocked }) => isBlocked);
  if (tolerated.length === 0 || !isPrevented) return trials;
  let repaired: Trials;
  try {
    repaired = await repair(tolerated);
  } catch (error) {
    if (error instanceof ScenarioFailure) return trials;
    throw error;
  }
  const before = withMissingCells(trials.cells, repaired.cells);
  const { cells, findings } = withRepaired({ ...trials, cells: before }, repaired);
  const judged = [
    ...new Set(
      before.flatMap(({ service, isBlocked }, i) => (isBlocked && !cells[i]?.isBlocked ? service : [])),
    ),
  ];
  const causes = listOf([...new Set(tolerated.map(({ name }) => name))]);
  const note: Fact = {
    name: 'repaired',
    services: judged,
    text: `${listOf(judged, 6)}: the trials that ${causes} prevents were judged as if it were repaired`,
  };
  return {
    ...trials,
    tried: trials.tried || repaired.tried,
    cells,
    findings: findings.toSorted((a, b) => findingNames.indexOf(a.name) - findingNames.indexOf(b.name)),
    facts: [...trials.facts, ...(judged.length === 0 ? [] : [note])],
  };
}
