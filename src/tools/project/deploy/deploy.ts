// Deploys a project by typing docker commands into a simulated terminal, and waits until it has settled.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import type { CommandFailure } from '../../../lab/bash/shell.ts';
import { boundDevice, type Storage } from '../../../lab/observe/data/storage.ts';
import { defineProgram } from '../../../lab/operations/setup.ts';
import type { PlanLine } from '../../../lab/session/plan/plan.ts';
import { type ServiceAmendment, Session } from '../../../lab/session/session.ts';
import { type ClusterRequest, namesOf } from '../../../lab/setup/cluster.ts';
import { programLine } from '../../../lab/setup/program.ts';
import type { WorldSetup } from '../../../lab/setup/world-setup.ts';
import { Terminals } from '../../../lab/shell/terminals.ts';
import { hasPath } from '../../../simulation/cluster/daemon/volumes.ts';
import { emitYaml } from '../../../simulation/docker/compose/yaml/emit.ts';
import { second } from '../../../simulation/model/duration.ts';
import { watchForAbandonment } from '../../io/abandon.ts';
import { neededFrom } from '../cluster/externals.ts';
import { StackRejection, searchCause } from '../load/rejection.ts';
import { readSettings } from '../load/settings.ts';
import { ShownValues } from '../load/shown-values.ts';
import { dependents, rejectedStack, withOtherMistakes } from '../load/skipped.ts';
import { type OpenStack, sourcesOf, withTexts } from '../load/stack-file.ts';
import { type OpenProject, openProject, type Project, stackFilesOf } from '../project.ts';
import { routedServices } from '../routes/routes.ts';
import { programOf, standIns } from '../services/behaviour.ts';
import type { StackService } from '../services/services.ts';
import { type Directories, deployLine, directoryLines, ingressLines, pushLine, stackLines } from './lines.ts';
import { type SettledSwarm, settle, startupTimeout } from './settle.ts';

/**
 * The services of a project as the managers store them, before any task runs. The simulated behaviour of each
 * service (its program) is inferred from this description.
 * @throws StackRejection if docker rejects a stack
 */
export function describeServices(project: OpenProject, set: readonly string[] = []): readonly StackService[] {
  const { session, terminals, rejected } = deployStacksOnly(project, project.stacks, set);
  if (rejected !== undefined) throw rejectionOf(project, rejected);
  terminals.advanceSync(session.swarm.world.now + allocationTimeout, () => awaitsPorts(session));
  const services = routedServices(session.swarm, project);
  if (services.length === 0) throw new ScenarioFailure('no service runs in this swarm');
  return services;
}

/**
 * Removes the stacks that a manager rejects, so that the other stacks can still be checked.
 * @throws StackRejection if no stack is left
 */
export async function withoutRejected(project: Project): Promise<Project> {
  const { skipped: skippedEarlier = [] } = project;
  // The check itself reports the error of a single stack.
  if (project.stacks.length + skippedEarlier.length < 2) return project;
  const { engine } = project.options;
  const settings = { ...readSettings(...project.settings), ...(engine !== undefined && { engine }) };
  const open = openProject(stackFilesOf(project), settings, project.cluster);
  const { rejected } = deployStacksOnly(open, open.stacks);
  if (rejected === undefined) return project;
  const rejection = rejectionOf(open, rejected);
  if (open.stacks.length === 1) throw withOtherMistakes(rejection, skippedEarlier);
  const skippedStack = rejectedStack(rejected.stack, rejection);
  const others = open.stacks.filter(({ stack }) => stack !== skippedStack.stack);
  const skipped = [
    skippedStack,
    ...dependents(skippedStack.kind === 'unused' ? [] : [rejected.stack], others),
  ];
  return await withoutRejected({
    ...project,
    stacks: project.stacks.filter(({ stack }) => skipped.every((each) => each.stack !== stack)),
    skipped: [...skippedEarlier, ...skipped],
  });
}

/** Runs only the deployment commands: sets no programs or host paths, and does not wait for any task. */
function deployStacksOnly(
  project: OpenProject,
  stacks: readonly OpenStack[],
  set: readonly string[] = [],
): Deployment {
  return typeDeployment(
    { ...project, stacks: stacks.map(({ realFiles, ...stack }) => stack) },
    /* services */ [],
    { seed: '1', set },
    /* pathsOn */ () => [],
  );
}

/** Finds the place in a rejected stack that causes docker's error, by deploying edited versions of it. */
function rejectionOf(
  project: OpenProject,
  { stack, before, error }: NonNullable<Deployment['rejected']>,
): StackRejection {
  // Each step of the search for the cause deploys again, so omit the earlier stacks where possible.
  const needed = before.filter((other) => neededFrom(stack, other) !== undefined);
  const failsWithoutOthers = deployStacksOnly(project, [...needed, stack]).rejected?.error === error;
  const search = searchCause(sourcesOf(stack), stack.contents, error);
  let step = search.next();
  while (!step.done) {
    const changed = { ...withTexts(stack, step.value.map(emitYaml)), contents: step.value };
    step = search.next(
      deployStacksOnly(project, [...(failsWithoutOthers ? needed : before), changed]).rejected?.error,
    );
  }
  return new StackRejection(step.value, error, stack.unset);
}

/** Limits the wait for published ports, because a service gets none while the ingress network is full. */
const allocationTimeout = second;

/** `docker stack deploy` returns before the leader has published the ports of its last service. */
function awaitsPorts({ swarm }: Session): boolean {
  return (swarm.state()?.list('service') ?? []).some(
    ({ spec, endpoint }) => (endpoint?.ports.length ?? 0) < (spec.endpoint?.ports.length ?? 0),
  );
}

/**
 * Deploys the project and waits until it has settled. A local bind-mount source is created only on the
 * machines where its service first runs, as an operator would do. A first deployment, with every source on
 * every machine, shows which machines those are.
 * @param described the services from `describeServices`, which determine the programs and the host paths
 */
export function deploy(
  project: OpenProject,
  described: readonly StackService[],
  start: Start,
  amendService?: ServiceAmendment,
): SettledSwarm {
  const deployWith = (pathsOn: PathsOn): SettledSwarm => {
    const { session, terminals, rejected } = typeDeployment(project, described, start, pathsOn, amendService);
    if (rejected !== undefined) throw new ScenarioFailure(rejected.error);
    return settle(session, terminals, () => routedServices(session.swarm, project));
  };
  const paths = hostPaths(described);
  const first = deployWith(() => paths);
  const isLocal = ({ type, scope }: Storage): boolean => type === 'bind' && scope === 'local';
  const users = (path: string): readonly StackService[] =>
    first.services.filter(({ storage }) => storage.some((each) => isLocal(each) && each.source === path));
  if (paths.every((path) => users(path).length === 0)) return first;
  // Nothing shows where a job, or a service without a running task, is meant to run.
  const runsOn = ({ hosts, role }: StackService, machine: string): boolean =>
    hosts.includes(machine) || hosts.length === 0 || role === 'job';
  return deployWith((machine) =>
    paths.filter((path) => users(path).length === 0 || users(path).some((user) => runsOn(user, machine))),
  );
}

/** What decides the chances of a deployment. */
type Start = Pick<WorldSetup, 'seed' | 'races' | 'set'>;

/** The host paths to create on a machine. */
type PathsOn = (machine: string) => readonly string[];

/** The host paths that the services mount, and that a new machine does not have. */
function hostPaths(services: readonly StackService[]): readonly string[] {
  const paths = services
    .flatMap(({ spec }) => spec.task.container.mounts)
    .flatMap(({ type, source, options }) =>
      type === 'bind' ? source : (boundDevice(new Map(options)) ?? []),
    );
  return [...new Set(paths)].filter((path) => !hasPath({ volumes: new Map() }, path));
}

/**
 * A project with services but no stacks is an export of a real swarm (`--swarm`). Its services start while
 * the swarm is formed, so their programs and paths must be part of the cluster.
 */
function clusterFor(
  { setup: { cluster }, stacks }: OpenProject,
  services: readonly StackService[],
  pathsOn: PathsOn,
): ClusterRequest {
  if (stacks.length > 0 || services.length === 0) return cluster;
  const programs = Object.fromEntries(services.map((each) => [each.fullName, programOf(each, services)]));
  const paths = Object.fromEntries(namesOf(cluster).map(({ name }) => [name, pathsOn(name)]));
  return { ...cluster, content: { ...cluster.content, programs, paths } };
}

interface Deployment {
  readonly session: Session;
  readonly terminals: Terminals;
  /** The first stack that docker has rejected. */
  readonly rejected?: {
    readonly stack: OpenStack;
    readonly before: readonly OpenStack[];
    readonly error: string;
  };
}

function typeDeployment(
  project: OpenProject,
  services: readonly StackService[],
  start: Start,
  pathsOn: PathsOn,
  amendService?: ServiceAmendment,
): Deployment {
  const { stacks, settings, setup } = project;
  const session = new Session(
    { ...start, cluster: clusterFor(project, services, pathsOn), fresh: false },
    { amendService, onStart: watchForAbandonment },
  );
  const { world, machines } = session.swarm;
  const failures: CommandFailure[] = [];
  const terminals = new Terminals({
    session,
    print: () => {},
    onFailure: (_machine, failure) => failures.push(failure),
    fill: (files) => {
      for (const [path, text] of stacks.flatMap(({ realFiles = [] }) => realFiles)) {
        files.makeFolder(path.slice(0, path.lastIndexOf('/')), true);
        files.write(path, text);
      }
    },
  });
  const enter = (line: Pick<PlanLine, 'on' | 'type'>): void => {
    failures.length = 0;
    terminals.type(line.on ?? machines[0]?.name ?? '', line.type);
    terminals.advanceSync(world.now + startupTimeout, () => terminals.isBusy);
  };
  const directories: Directories = new Map(machines.map(({ name }) => [name, pathsOn(name)]));
  for (const line of directoryLines(directories)) enter(line);
  for (const image of standIns(services)) enter({ type: pushLine(image) });
  definePrograms(session, services);
  for (const line of stacks.length > 0 ? ingressLines(settings) : []) {
    enter({ type: line });
    if (failures[0] !== undefined)
      throw new ScenarioFailure(`${errorOf(failures[0])}: correct the setting "ingress" in swarmlab.yml`);
  }
  // If an external object cannot be created, docker rejects only the stacks that use it.
  for (const line of setup.lines) enter({ type: line });
  const shown = new ShownValues(stacks);
  for (const [i, stack] of stacks.entries()) {
    for (const line of stackLines(stack, stacks[i - 1], shown.of(stack.stack))) enter({ type: line });
    // Set the real values of the variables without a command: commands are recorded, and may be shared.
    const shell = terminals.shellAt(machines[0]?.name ?? '');
    for (const [name, value] of stack.variables) shell?.variables.set(name, value);
    enter({ type: deployLine(stack) });
    const [failure] = failures;
    if (failure !== undefined)
      return { session, terminals, rejected: { stack, before: stacks.slice(0, i), error: errorOf(failure) } };
  }
  return { session, terminals };
}

/** Sets the simulated program of each service, and adds the equivalent commands to the session's history. */
export function definePrograms(session: Session, services: readonly StackService[]): void {
  const { world, machines } = session.swarm;
  for (const service of services) {
    const program = programOf(service, services);
    defineProgram(session, service.fullName, program);
    session.history?.add(world.now, machines[0]?.name ?? '', programLine(service.fullName, program));
  }
}

/** The error message without the warnings that Docker also writes to standard error. */
function errorOf({ status, message = `exit status ${status}` }: CommandFailure): string {
  const lines = message
    .split('\n')
    .filter((line) => !/^(?:Ignoring |time="|(?:container_name|expose): )/.test(line));
  return lines.join('\n').trim();
}
