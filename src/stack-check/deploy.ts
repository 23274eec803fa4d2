// Deploys a stack, as its operator would, and waits until it is at rest. Part of the rim: waits for the terminals.

import { ScenarioFailure } from '../base/failure.ts';
import { mappingsAt, stringAt } from '../docker/compose/read.ts';
import type { Beginning } from '../lab/world-setup.ts';
import type { PlanLine } from '../session/plan/plan.ts';
import { Session } from '../session/session.ts';
import { Terminals } from '../shell/terminals.ts';
import type { Stage } from './cluster/cluster.ts';
import { runningOn } from './containers.ts';
import { type Directories, deployLine, setUpLines } from './deploy-lines.ts';
import type { ImageNature } from './images.ts';
import { isOwnDirectory, membersOf } from './services.ts';
import { longest, type Settled, settled } from './settle.ts';
import type { OpenStack } from './stack-file.ts';

/** @throws ScenarioFailure in docker's words, when it refuses the stack */
export async function deploy(
  stack: OpenStack,
  stage: Stage,
  seed: string,
  natureOf: (image: string) => ImageNature,
): Promise<Settled> {
  const beginning: Beginning = { seed, cluster: stage.cluster, fresh: false };
  const session = new Session(beginning);
  const machines = session.swarm.machines.map(({ name }) => name);
  const mounted = mountedBy(stack);
  const paths = [...new Set([...mounted.values()].flat())];
  const everywhere = new Map(machines.map((machine) => [machine, paths] as const));
  const first = await deployWith(stack, stage, session, everywhere, natureOf);
  if (paths.length === 0) return first;
  // Somebody has made them where they are needed, and nowhere else.
  const running = runningOn(first.session.swarm);
  const needed = machines.map((machine) => {
    const here = first.members.filter(({ id }) =>
      running.some((each) => each.serviceId === id && each.machine === machine),
    );
    return [machine, [...new Set(here.flatMap(({ name }) => mounted.get(name) ?? []))]] as const;
  });
  return await deployWith(stack, stage, new Session(beginning), new Map(needed), natureOf);
}

/** The directories that each service mounts and no machine has by itself. */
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
  stage: Stage,
  session: Session,
  directories: Directories,
  natureOf: (image: string) => ImageNature,
): Promise<Settled> {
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
    await terminals.advance(world.now + longest, () => terminals.isBusy);
  };
  for (const line of setUpLines(stack, stage, directories, natureOf)) await type(line);
  await type({ type: deployLine(stack) });
  const members = () => membersOf(session.swarm, natureOf, stack);
  if (members().length < stack.config.services.size) throw new ScenarioFailure(refusalIn(printed));
  return await settled(session, terminals, members);
}

/** What docker says beside its progress. */
function refusalIn(printed: string): string {
  const lines = printed
    .split('\n')
    .filter((line) => !/^(?:Creating|Updating) |^Since --detach|^In a future/.test(line));
  return lines.join('\n').trim();
}
