// Deploys a stack with docker commands, and waits until it has settled.

import { ScenarioFailure } from '../base/failure.ts';
import { mappingsAt, stringAt } from '../docker/compose/read.ts';
import type { WorldSetup } from '../lab/world-setup.ts';
import type { PlanLine } from '../session/plan/plan.ts';
import { Session } from '../session/session.ts';
import { Terminals } from '../shell/terminals.ts';
import type { ClusterSetup } from './cluster/cluster.ts';
import { runningOn } from './containers.ts';
import { type Directories, deployLine, setUpLines } from './deploy-lines.ts';
import type { ImageProfile } from './images.ts';
import { isOwnDirectory, servicesOf } from './services.ts';
import { type SettledSwarm, settle, startupTimeout } from './settle.ts';
import type { OpenStack } from './stack-file.ts';

/** @throws ScenarioFailure with docker's message, if docker rejects the stack */
export async function deploy(
  stack: OpenStack,
  setup: ClusterSetup,
  seed: string,
  profileOf: (image: string) => ImageProfile,
): Promise<SettledSwarm> {
  const beginning: WorldSetup = { seed, cluster: setup.cluster, fresh: false };
  const session = new Session(beginning);
  const machines = session.swarm.machines.map(({ name }) => name);
  const mounted = mountedBy(stack);
  const paths = [...new Set([...mounted.values()].flat())];
  const everywhere = new Map(machines.map((machine) => [machine, paths] as const));
  const first = await deployWith(stack, setup, session, everywhere, profileOf);
  if (paths.length === 0) return first;
  // Deploy again, with each bind-mount directory only on the machines that use it, as an operator would have
  // it.
  const running = runningOn(first.session.swarm);
  const needed = machines.map((machine) => {
    const here = first.services.filter(({ id }) =>
      running.some((each) => each.serviceId === id && each.machine === machine),
    );
    return [machine, [...new Set(here.flatMap(({ name }) => mounted.get(name) ?? []))]] as const;
  });
  return await deployWith(stack, setup, new Session(beginning), new Map(needed), profileOf);
}

/** By service, the bind-mount sources that do not exist on a new machine. */
function mountedBy({ config }: OpenStack): ReadonlyMap<string, readonly string[]> {
  return new Map(
    [...config.services].map(([key, service]) => {
      const binds = mappingsAt(service, 'volumes').filter((mount) => stringAt(mount, 'type') === 'bind');
      return [key, binds.map((mount) => stringAt(mount, 'source')).filter(isOwnDirectory)] as const;
    }),
  );
}

async function deployWith(
  stack: OpenStack,
  setup: ClusterSetup,
  session: Session,
  directories: Directories,
  profileOf: (image: string) => ImageProfile,
): Promise<SettledSwarm> {
  const { world } = session.swarm;
  let printed = '';
  const terminals = new Terminals({
    session,
    print: (_machine, text, isTyped) => {
      printed = isTyped ? '' : printed + text;
    },
  });
  const first = session.swarm.machines[0]?.name ?? '';
  const type = async (line: Pick<PlanLine, 'on' | 'type'>): Promise<void> => {
    terminals.type(line.on ?? first, line.type);
    await terminals.advance(world.now + startupTimeout, () => terminals.isBusy);
  };
  for (const line of setUpLines(stack, setup, directories, profileOf)) await type(line);
  await type({ type: deployLine(stack) });
  const services = () => servicesOf(session.swarm, profileOf, stack);
  if (services().length < stack.config.services.size) throw new ScenarioFailure(errorIn(printed));
  return await settle(session, terminals, services);
}

/** The output of `docker stack deploy` without its progress lines. */
function errorIn(printed: string): string {
  const lines = printed
    .split('\n')
    .filter((line) => !/^(?:Creating|Updating) |^Since --detach|^In a future/.test(line));
  return lines.join('\n').trim();
}
