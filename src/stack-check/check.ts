// Checks a stack: deploys it once, then runs each trial in a copy of that world.

import { ScenarioFailure } from '../base/failure.ts';
import type { ClusterRequest } from '../lab/cluster.ts';
import { generateSetup, setupInSwarm } from './cluster/cluster.ts';
import { runningOn } from './containers.ts';
import { deploy } from './deploy.ts';
import { imageLine } from './deploy-lines.ts';
import { type ImageProfile, ImageProfiles, untagged } from './images.ts';
import { judge } from './judge/judge.ts';
import { neverUp } from './judge/start.ts';
import type { TrialResult } from './judge/trial-result.ts';
import type { Assumption, Fact, Finding, StackResult } from './result.ts';
import { runTrial, type TrialRun } from './run-trial.ts';
import { importSwarm } from './running-services.ts';
import { noSettings, type Settings } from './settings.ts';
import type { SettledSwarm } from './settle.ts';
import { openStack, type StackFile } from './stack-file.ts';
import { survivalTrials } from './survive.ts';
import { lostAfterwards, rebooted, type Topology, type Trial, trialsOf } from './trials.ts';
import { baselineTrial, UserProperties } from './user-properties.ts';

export interface CheckSettings extends Partial<Settings> {
  readonly seed?: string;
  /** The nodes and objects of an existing swarm. Default: a swarm generated for the stack. */
  readonly cluster?: ClusterRequest;
  /** Called before each trial. `number` starts at 1. */
  readonly onTrial?: (name: string, number: number, of: number) => void;
}

const defaults = { ...noSettings, managers: 3, workers: 3, seed: '1' };

/** @throws ScenarioFailure with docker's message, if docker rejects the file */
export async function checkStack(file: StackFile, settings: CheckSettings = {}): Promise<StackResult> {
  const { seed, images, cluster, managers, workers } = { ...defaults, ...settings };
  const stack = openStack(file);
  if (stack.config.services.size === 0)
    throw new ScenarioFailure('it has no services, so there is nothing to check: name a stack file');
  const profiles = new ImageProfiles(images);
  const setup =
    cluster === undefined
      ? generateSetup(stack, { managers, workers }, profiles.of)
      : setupInSwarm(stack, cluster);
  const base = await deploy(stack, setup, seed, profiles.of);
  const made = [...unsetVariableNotes(stack.unset), ...setup.made];
  return await runTrials(base, { ...defaults, ...settings, name: file.stack, made, profiles });
}

/**
 * Checks the services of an existing swarm.
 * @param lines commands to run before the first trial
 * @throws ScenarioFailure if the swarm has no services
 */
export async function checkSwarm(
  cluster: ClusterRequest,
  settings: CheckSettings = {},
  lines: readonly string[] = [],
): Promise<StackResult> {
  const { seed, images } = { ...defaults, ...settings };
  const profiles = new ImageProfiles(images);
  const base = await importSwarm(cluster, seed, profiles.of, lines);
  return await runTrials(base, { ...defaults, ...settings, name: 'the swarm', made: [], profiles });
}

interface CheckContext extends Settings, Pick<CheckSettings, 'onTrial'> {
  /** The name of the stack in the report. */
  readonly name: string;
  readonly made: readonly string[];
  readonly profiles: ImageProfiles;
}

async function runTrials(base: SettledSwarm, context: CheckContext): Promise<StackResult> {
  const { properties, survive, onTrial, name, made, profiles } = context;
  const { session, services, failedServices, after } = base;
  const { machines } = session.swarm;
  const topology: Topology = {
    machines: machines.map((machine) => machine.name),
    managers: machines.filter(({ role }) => role === 'manager').map((machine) => machine.name),
    leader: session.swarm.leader() ?? '',
    services,
  };
  const { nodes } = session.beginning.cluster;
  const trials = [...trialsOf(topology), ...survive.flatMap((line) => survivalTrials(line, topology, nodes))];
  const userProperties = new UserProperties(properties, services);
  if (properties.length > 0)
    userProperties.checkBaseline(await runTrial(baselineTrial, base, userProperties.properties));
  const results: TrialResult[] = [];
  for (const [i, trial] of (services.length === 0 ? [] : trials).entries()) {
    onTrial?.(trial.name, i + 1, trials.length);
    const run = await runTrial(trial, base, userProperties.properties);
    userProperties.record(trial, run);
    results.push(resultOf(trial, run));
  }
  results.push(...(await afterReboots(topology, base)));
  const { findings, facts, held } = judge(services, results, topology.managers.length);
  const smallest: Finding[] = [];
  for (const finding of findings) smallest.push(await minimized(finding, topology, base));
  const never = failedServices.map((one) => neverUp(one, base));
  const [first] = never;
  return {
    stack: name,
    managers: topology.managers.length,
    workers: topology.machines.length - topology.managers.length,
    tried: results.length,
    comesUp: first === undefined ? { after } : { not: `${first.breaks}: ${first.why}`, waited: after },
    weaknesses: [...never, ...userProperties.findings, ...smallest],
    facts: topology.machines.length === 1 ? [singleMachineNote, ...facts] : facts,
    held,
    assumed: profiles.assumed.map(([image, profile]) => assumptionOf(image, profile, base)),
    made,
    untried: failedServices.map(({ service }) => ({
      what: `failures of ${service.name}`,
      why: 'it never comes up',
    })),
  };
}

const singleMachineNote: Fact = {
  name: 'one-machine-swarm',
  services: [],
  text: 'everything runs on one machine: while that is off, nothing answers',
};

/** Drops the session, so that its world can be garbage collected. */
function resultOf(trial: Trial, { observed, plan }: TrialRun): TrialResult {
  return { trial, observed, plan };
}

/** Rolling reboots may leave all replicas on one machine. If so, this also tests the loss of that machine. */
async function afterReboots(topology: Topology, base: SettledSwarm): Promise<readonly TrialResult[]> {
  const several = topology.services.filter(
    ({ spec, hosts }) => spec.mode.kind === 'replicated' && new Set(hosts).size > 1,
  );
  if (several.length === 0) return [];
  const { session } = await runTrial(rebooted(topology), base);
  const running = runningOn(session.swarm);
  const together = several.flatMap(({ id }) => {
    const hosts = running.filter(({ serviceId }) => serviceId === id).map(({ machine }) => machine);
    return new Set(hosts).size === 1 ? hosts.slice(0, 1) : [];
  });
  const results: TrialResult[] = [];
  for (const machine of new Set(together)) {
    const trial = lostAfterwards(machine, topology);
    results.push(resultOf(trial, await runTrial(trial, { ...base, session })));
  }
  return results;
}

/** An update trial updates all services. Prefers a trial of one service alone, if it has the same finding. */
async function minimized(finding: Finding, topology: Topology, base: SettledSwarm): Promise<Finding> {
  const service = topology.services.find(({ name }) => name === finding.service);
  if (service === undefined || topology.services.length === 1) return finding;
  const trial = trialsOf({ ...topology, services: [service] }).find(({ name }) => name === finding.try);
  if (trial === undefined || trial.touched.length > 1 || !trial.group.endsWith('image')) return finding;
  const { findings } = judge(
    [service],
    [resultOf(trial, await runTrial(trial, base))],
    topology.managers.length,
  );
  const same = findings.find(({ name }) => name === finding.name);
  return same === undefined ? finding : { ...same, also: finding.also };
}

function assumptionOf(image: string, profile: ImageProfile, { services }: SettledSwarm): Assumption {
  const users = services.filter((service) => service.image === image);
  return {
    image,
    services: users.map(({ name }) => name),
    what: `answers after ${profile.respondsAfter}`,
    entry: `${untagged(image)}: { responds_after: ${profile.respondsAfter} }`,
    setting: imageLine(image, profile),
  };
}

function unsetVariableNotes(unset: ReadonlyMap<string, string>): readonly string[] {
  return [...unset].map(([name, value]) =>
    value === ''
      ? `${name} is not set, and docker takes nothing for it`
      : `${name} is not set: ${value} stands for it`,
  );
}
