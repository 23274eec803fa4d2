// Deploys a stack with docker commands, and waits until it has settled.

import type { PlanLine } from '../../../lab/session/plan/plan.ts';
import { Session } from '../../../lab/session/session.ts';
import { Terminals } from '../../../lab/shell/terminals.ts';
import { hasPath } from '../../../simulation/cluster/daemon/volumes.ts';
import { mappingsAt, pairsAt, stringAt } from '../../../simulation/docker/compose/read.ts';
import { emitYaml } from '../../../simulation/docker/compose/yaml/emit.ts';
import type { ClusterSetup } from '../cluster/cluster.ts';
import { StackRejection, searchCause } from '../load/rejection.ts';
import type { Settings } from '../load/settings.ts';
import { type OpenStack, sourcesOf, withTexts } from '../load/stack-file.ts';
import { namesIn } from '../load/written.ts';
import { type StackService, servicesOf } from '../services/services.ts';
import { boundDevice, type Storage } from '../services/storage.ts';
import { type Directories, deployLine, setUpLines } from './lines.ts';
import { type SettledSwarm, settle, startupTimeout } from './settle.ts';

/**
 * A local bind-mount source is created only on the machines where its service first runs, as an operator
 * would have it. A first deployment, with every source on every machine, shows which ones those are.
 * @throws StackRejection if docker rejects the stack
 */
export async function deploy(
  stack: OpenStack,
  setup: ClusterSetup,
  seed: string,
  settings: Settings,
): Promise<SettledSwarm> {
  const paths = hostPaths(stack);
  const first = await deployWith(stack, setup, seed, settings, () => paths);
  const isLocal = ({ type, scope }: Storage): boolean => type === 'bind' && scope === 'local';
  const users = (path: string): readonly StackService[] =>
    first.services.filter(({ storage }) => storage.some((each) => isLocal(each) && each.source === path));
  if (paths.every((path) => users(path).length === 0)) return first;
  // Nothing shows where a job, or a service without a running task, is meant to run.
  const runsOn = ({ hosts, role }: StackService, machine: string): boolean =>
    hosts.includes(machine) || hosts.length === 0 || role === 'job';
  return await deployWith(stack, setup, seed, settings, (machine) =>
    paths.filter((path) => users(path).length === 0 || users(path).some((user) => runsOn(user, machine))),
  );
}

/** The host paths that the stack mounts, and that a new machine does not have. */
function hostPaths({ config }: OpenStack): readonly string[] {
  const binds = [...config.services.values()]
    .flatMap((service) => mappingsAt(service, 'volumes'))
    .flatMap((mount) => (stringAt(mount, 'type') === 'bind' ? [stringAt(mount, 'source')] : []));
  const devices = [...config.volumes.values()].flatMap(
    (volume) => boundDevice(new Map(pairsAt(volume, 'driver_opts'))) ?? [],
  );
  return [...new Set([...binds, ...devices])].filter((path) => !hasPath({ volumes: new Map() }, path));
}

async function deployWith(
  stack: OpenStack,
  setup: ClusterSetup,
  seed: string,
  settings: Settings,
  pathsOn: (machine: string) => readonly string[],
): Promise<SettledSwarm> {
  const { session, terminals, error } = await typeDeployment(stack, setup, seed, settings, pathsOn);
  if (error === undefined)
    return await settle(session, terminals, () => servicesOf(session.swarm, settings, stack));
  const search = searchCause(sourcesOf(stack), stack.contents, error);
  let step = search.next();
  while (!step.done) {
    const changed = { ...withTexts(stack, step.value.map(emitYaml)), contents: step.value };
    step = search.next((await typeDeployment(changed, setup, seed, settings, () => [])).error);
  }
  throw new StackRejection(step.value, error, stack.unset);
}

/** @returns the session after `docker stack deploy`, and the error if that has failed */
async function typeDeployment(
  stack: OpenStack,
  setup: ClusterSetup,
  seed: string,
  settings: Settings,
  pathsOn: (machine: string) => readonly string[],
): Promise<{ readonly session: Session; readonly terminals: Terminals; readonly error?: string }> {
  const session = new Session({ seed, cluster: setup.cluster, fresh: false });
  const { world, machines } = session.swarm;
  let printed = '';
  const terminals = new Terminals({
    session,
    print: (_machine, text, isTyped) => {
      printed = isTyped ? '' : printed + text;
    },
  });
  const type = async (line: Pick<PlanLine, 'on' | 'type'>): Promise<void> => {
    terminals.type(line.on ?? machines[0]?.name ?? '', line.type);
    await terminals.advance(world.now + startupTimeout, () => terminals.isBusy);
  };
  const directories: Directories = new Map(machines.map(({ name }) => [name, pathsOn(name)]));
  for (const line of setUpLines(stack, setup, directories, settings)) await type(line);
  await type({ type: deployLine(stack) });
  const error = errorIn(printed);
  const wanted = namesIn(stack.contents, 'services').length;
  // The search for the cause of an error also tries files without services.
  const hasFailed = wanted === 0 ? error !== '' : servicesOf(session.swarm, settings, stack).length < wanted;
  return { session, terminals, ...(hasFailed && { error }) };
}

/** The output of `docker stack deploy` without its progress lines and warnings. */
function errorIn(printed: string): string {
  const lines = printed
    .split('\n')
    .filter((line) => !/^(?:Creating|Updating|Ignoring) |^Since --detach|^In a future|^time="/.test(line));
  return lines.join('\n').trim();
}
