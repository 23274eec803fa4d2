// Checks a stack or a running swarm: runs the trials, applies the user's `accept:`, and builds the result.
// A trial is one failure or operation, such as a drain, on a copy of the deployed swarm. A finding is a
// problem that trials show, and a cell is the verdict on one service in one kind of trial.
//
// Some findings block trials: a service that never starts cannot be tested. The trials then run again on a
// repaired stack. Unlike a fix, such a repair is neither verified nor proposed to the user.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { listOf } from '../../lab/base/wording.ts';
import type { ClusterRequest } from '../../lab/setup/cluster.ts';
import { unlessAbandoned } from '../io/abandon.ts';
import { hidePastValuesIn } from '../io/hiding/watch.ts';
import { assumptionInEnglish, assumptionsOf, imageAssumptions } from '../project/assumptions.ts';
import { isOneMachine, smallestSwarm } from '../project/cluster/size.ts';
import { deploy, describeServices } from '../project/deploy/deploy.ts';
import { guessesOf } from '../project/guesses.ts';
import { findingNames, findingRecords } from '../project/load/finding-records.ts';
import { locator } from '../project/load/locate.ts';
import { withRepository } from '../project/load/repository.ts';
import { noSettings, type Settings } from '../project/load/settings.ts';
import type { SkippedStack } from '../project/load/skipped.ts';
import { type OpenStack, openStack, type StackFile, sourcesOf } from '../project/load/stack-file.ts';
import { type OpenProject, openProject } from '../project/project.ts';
import { withAssumedProxy } from '../project/routes/assumed-proxy.ts';
import { serviceCalled, serviceNamesIn } from '../project/services/names.ts';
import type { StackService } from '../project/services/services.ts';
import { review } from '../sweep/review.ts';
import { withAcceptances } from './acceptance.ts';
import { inEnglish, list, msg } from './catalogue/message.ts';
import { byCause, type Locate } from './causes.ts';
import { absentFileCaveats, stackCaveats, upperBoundCaveats } from './caveats.ts';
import type { Finding } from './finding.ts';
import { note, placeholderNote } from './judge/facts.ts';
import { needsSeveralMachines, withOneMachine } from './one-machine.ts';
import { remediesOfFinding, withFixesApplied } from './remedies/apply.ts';
import { largerSwarm, needsLargerSwarm, withMissingCells, withRepaired, workingImages } from './repairs.ts';
import type { FailOn, StackResult } from './result.ts';
import { asDeployed, skippedCaveats, skippedCells, skippedFindings } from './skipped.ts';
import { runTrials, type TrialOptions, type Trials } from './trials/run-trials.ts';

export interface CheckSettings extends Partial<Settings>, TrialOptions {
  readonly seed?: string;
  /** The lowest severity that fails the check. Default: `warning`. */
  readonly failOn?: FailOn;
  /** The nodes and objects of an existing swarm. Default: a swarm generated for the stack. */
  readonly cluster?: ClusterRequest;
  /** Commands that change the services of that swarm before the first trial. */
  readonly lines?: readonly string[];
  /** Runs the trials on one machine too. Default: if nothing shows that there are several. */
  readonly alsoOnOneMachine?: boolean;
  /** The other stacks of the project. */
  readonly skipped?: readonly SkippedStack[] | undefined;
}

const defaults = { ...noSettings, seed: '1', failOn: 'warning' } as const;

/**
 * @param stacks one stack, or several in deployment order; none for the services that run in `cluster`
 * @throws ScenarioFailure with docker's message if docker rejects a file, and if there is no service
 */
export async function checkStack(
  stacks: StackFile | readonly StackFile[],
  overrides: CheckSettings = {},
): Promise<StackResult> {
  const files = [stacks].flat();
  const project = projectOf(files, { ...defaults, ...overrides });
  const { settings, isReal } = project;
  const trials = await trialsOn(project);
  const { managers, workers, services } = trials;
  const repair: Repair = async (findings) => {
    const machines = settings.cluster ?? { managers, workers };
    const fixes = findings.flatMap((finding) =>
      needsLargerSwarm(finding)
        ? []
        : remediesOfFinding(finding, trials, machines, project.stacks).slice(0, 1),
    );
    const [fixedFiles, swarmSettings] = withFixesApplied(files, settings, machines, fixes);
    const larger = isReal
      ? {}
      : largerSwarm(
          { ...machines, workers, ...swarmSettings, labels: settings.labels },
          findings.filter(needsLargerSwarm),
          services,
        );
    const repairedSettings = {
      ...settings,
      ...swarmSettings,
      ...larger,
      images: workingImages(settings, findings, services),
    };
    // Evaluate with the user's original settings, so that a value set by the repair does not count as stated.
    return await trialsOn(projectOf(fixedFiles, repairedSettings), settings);
  };
  const all = rerunBlockedTrials(trials, repair).then((several) =>
    alsoOnOneMachine(several, files, { ...defaults, ...overrides }),
  );
  return {
    stack: files.length === 0 ? 'the swarm' : listOf(files.map(({ stack }) => stack)),
    ...(files.some(({ isNameGuessed }) => isNameGuessed) && { isNameGuessed: true }),
    ...resultOf((await unlessAbandoned(all)) ?? trials, project),
  };
}

function projectOf(files: readonly StackFile[], given: CheckedProject['settings']): CheckedProject {
  const { setup, ...open } = openProject(files, given, given.cluster);
  const withLines = { ...open, setup: { ...setup, lines: [...setup.lines, ...(given.lines ?? [])] } };
  // Describe the services without the user's addresses first, because those may need a proxy that is not assumed yet.
  const { addresses, ...settings } = withLines.settings;
  const described = describeServices({ ...withLines, settings });
  const project = withAssumedProxy(withLines, described);
  const isDescribed = project === withLines && addresses === undefined;
  return { ...project, described: isDescribed ? described : describeServices(project) };
}

async function alsoOnOneMachine(
  several: Trials,
  files: readonly StackFile[],
  settings: CheckedProject['settings'],
): Promise<Trials> {
  const { cluster, survive, alsoOnOneMachine: isAsked } = settings;
  const smallest = smallestSwarm(several.services, withRepository(settings, files.map(openStack)));
  const mayBeOneMachine = cluster === undefined && survive.length === 0 && isOneMachine(smallest);
  if (isOneMachine(several) || !(isAsked ?? mayBeOneMachine)) return several;
  const single = await trialsOn(projectOf(files, { ...settings, managers: 1, workers: 0, properties: [] }));
  return !isAsked && needsSeveralMachines(several, single)
    ? several
    : withOneMachine(several, single, settings);
}

type CheckedProject = OpenProject<
  Settings & CheckSettings & Required<Pick<CheckSettings, 'seed' | 'failOn'>>
> & { readonly described: readonly StackService[] };

async function trialsOn(project: CheckedProject, settings = project.settings): Promise<Trials> {
  const deployed = deploy(project, project.described, { seed: settings.seed });
  // The plans of the findings contain the stack files.
  hidePastValuesIn(deployed.session);
  return await runTrials(deployed, settings, project.setup);
}

/**
 * Runs the trials again, with the causes of these findings repaired as far as that is possible.
 * @throws ScenarioFailure if a repair cannot be applied
 */
type Repair = (findings: readonly Finding[]) => Promise<Trials>;

function locatorOf(stacks: readonly OpenStack[]): Locate {
  const locators = new Map(stacks.map((stack) => [stack, locator(sourcesOf(stack))]));
  const services = serviceNamesIn(stacks);
  return (name, keys) => {
    const service = serviceCalled(name, services);
    return service?.stack && locators.get(service.stack)?.(['services', service.key, ...keys]);
  };
}

function resultOf(all: Trials, project: CheckedProject): Omit<StackResult, 'stack'> {
  const { settings, setup, stacks } = project;
  const { skipped = [] } = settings;
  const locate = locatorOf(stacks);
  const { cells, findings, services, notSimulated = [], ...trials } = all;
  const located = findings.map((finding) => ({
    ...asDeployed(finding, stacks, services),
    ...locate(finding.service, finding.cause)?.place,
  }));
  const judged = withAcceptances(
    {
      cells: [...cells, ...skippedCells(skipped)],
      findings: [...skippedFindings(skipped, setup.cluster), ...located],
    },
    services,
    settings.accept,
  );
  const assumptions = assumptionsOf(project, services);
  const caveats = [
    ...absentFileCaveats(stacks),
    ...skippedCaveats(skipped),
    ...stackCaveats(assumptions, services, guessesOf(project, services), { notSimulated }),
    ...upperBoundCaveats(settings.properties, services),
  ];
  return {
    failOn: settings.failOn,
    ...trials,
    ...(setup.machineSize && {
      machineSize: { cpus: setup.machineSize.cpus, memory: setup.machineSize.memory },
    }),
    services,
    facts: [...trials.facts, ...placeholderNote(stacks)],
    ...judged,
    findings: byCause(judged.findings, services, locate),
    assumptions: assumptions.map(assumptionInEnglish),
    assumed: imageAssumptions(services),
    caveats: review(caveats, { accept: settings.acceptedCaveats }, false).caveats,
    made: setup.made.map(inEnglish),
    madeMessages: setup.made,
  };
}

/** If a finding has blocked some trials, runs them again on a repaired stack and adds their verdicts. */
async function rerunBlockedTrials(trials: Trials, repair: Repair): Promise<Trials> {
  const blocking = trials.findings.filter(({ name }) => findingRecords[name].blocksTrials);
  const isPrevented = trials.tried === 0 || trials.cells.some(({ isBlocked }) => isBlocked);
  if (blocking.length === 0 || !isPrevented) return trials;
  let repaired: Trials;
  try {
    repaired = await repair(blocking);
  } catch (error) {
    if (error instanceof ScenarioFailure) return trials;
    throw error;
  }
  const before = withMissingCells(trials.cells, repaired.cells);
  const { cells, findings } = withRepaired({ ...trials, cells: before }, repaired);
  const unblockedServices = [
    ...new Set(
      before.flatMap(({ service, isBlocked }, i) => (isBlocked && !cells[i]?.isBlocked ? service : [])),
    ),
  ];
  const causes = list([...new Set(blocking.map(({ name }) => name))]);
  return {
    ...trials,
    tried: trials.tried || repaired.tried,
    cells,
    findings: findings.toSorted((a, b) => findingNames.indexOf(a.name) - findingNames.indexOf(b.name)),
    facts: [...trials.facts, ...note('repaired', unblockedServices, msg('asIfRepaired', causes))],
  };
}
