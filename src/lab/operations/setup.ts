// Operations that change what a world consists of: its machines, load balancers and images.

import { withPushed } from '../../simulation/agent/registry.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import { parseImage } from '../../simulation/model/images/image.ts';
import { imageName } from '../../simulation/model/images/image-behaviour.ts';
import { makeLabels } from '../../simulation/model/labels.ts';
import type { NodeRole } from '../../simulation/model/state.ts';
import { failureWith, ScenarioFailure } from '../base/failure.ts';
import { mapOf, oneOf, options, parsed, text } from '../base/validate.ts';
import { findUnpushed } from '../observe/unpushed.ts';
import type { Session } from '../session/session.ts';
import type { MachineRequest } from '../setup/cluster.ts';
import type { ImageScript } from '../setup/image.ts';
import { imageBehaviour } from '../setup/image.ts';
import { checkNewMachine } from '../setup/limits.ts';
import type { LoadBalancerOptions } from '../setup/load-balancer.ts';
import { balancerConfig, LoadBalancer } from '../setup/load-balancer.ts';
import { type ProgramScript, serviceProgram } from '../setup/program.ts';
import { type TickOptions, tickChecks, tickShape } from '../setup/ticks.ts';
import { DescribedImages } from './described-images.ts';
import { crash, wipe } from './machine-faults.ts';
import { checkPort } from './network-faults.ts';
import type { Caller } from './wait.ts';

export const joinRoles = ['worker', 'manager', 'none'] as const;

export interface NewMachineOptions extends Pick<MachineRequest, 'engineLabels'>, TickOptions {
  /** The role in which it joins the swarm. Default: `none`, which does not join. */
  readonly role?: (typeof joinRoles)[number];
}

/** @internal */
export const checkMachine = options<NewMachineOptions>({
  role: oneOf(...joinRoles),
  engineLabels: mapOf(text),
  ...tickChecks,
});

export function* addMachine(
  session: Session,
  name: string,
  given: NewMachineOptions,
  caller: Caller,
): Fiber<void> {
  checkMachine('addMachine', given);
  const { role = 'none', engineLabels } = given;
  const { swarm } = session;
  if (swarm.machines.some((machine) => machine.name === name)) {
    const isRemoved = !swarm.world.isUp(name) && swarm.world.diskOf(name).length === 0;
    throw failureWith(
      { kind: 'name taken', name },
      isRemoved
        ? `${name} is the name of a machine that is off and has no data: give the new one another name`
        : `machine ${name} already exists: \`lab restart ${name}\` turns it on if it is off`,
    );
  }
  checkNewMachine(swarm, name);
  const manager = swarm.leader();
  if (role !== 'none' && manager === undefined) {
    throw failureWith(
      { kind: 'cannot join', name },
      `${name} cannot join because the swarm has no leader: \`lab node add --role none ${name}\` adds it without joining`,
    );
  }
  const engineVersion = swarm.machines[0]?.engineVersion;
  swarm.addMachine({
    ...(engineVersion !== undefined && { engineVersion }),
    ...tickShape(name, session.beginning.cluster, given),
    name,
    role: 'worker',
    ...(engineLabels && { engineLabels: makeLabels(Object.entries(engineLabels)) }),
  });
  swarm.advance(0);
  session.machinesChanged();
  if (role !== 'none' && manager !== undefined) yield* join(session, name, role, manager, caller);
}

function* join(
  { swarm }: Session,
  name: string,
  role: NodeRole,
  manager: string,
  caller: Caller,
): Fiber<void> {
  const tokens = swarm.state()?.list('cluster')[0]?.joinTokens;
  if (tokens === undefined) throw new Error('the leader has no cluster object');
  const command = swarm.sendCommand(name, {
    kind: 'node.join',
    manager,
    token: tokens[role],
    availability: 'active',
  });
  let answer = swarm.answerTo(command);
  // Wait for the node's hostname in the store: the managers learn it only when the agent registers.
  const isKnown = (): boolean =>
    swarm.state()?.get('node', swarm.memoryOf(name)?.identity?.nodeId ?? '')?.description?.hostname === name;
  yield {
    until: () => {
      answer ??= swarm.answerTo(command);
      return (
        (answer !== undefined && ('error' in answer || !swarm.world.isUp(name) || isKnown())) ||
        caller.interrupted()
      );
    },
    deadline: Number.POSITIVE_INFINITY,
  };
  if (answer !== undefined && 'error' in answer)
    throw new ScenarioFailure(`${name} was started, but did not join the swarm: ${answer.error.message}`);
}

/** Powers a machine off and erases its disk. */
export function removeMachine(session: Session, name: string): void {
  const { world } = session.swarm;
  if (world.isUp(session.machine(name)) || world.hasExited(name)) crash(session, [name]);
  wipe(session, [name]);
}

/** Adds a load balancer, or replaces the one that has this name. */
export function setLoadBalancer(session: Session, name: string, given: LoadBalancerOptions): LoadBalancer {
  const { swarm } = session;
  if (!swarm.world.hasHost(name) || swarm.world.configOf(name).role !== 'load-balancer')
    checkNewMachine(swarm, name);
  const config = balancerConfig(given);
  for (const backend of given.backends) checkPort(backend);
  session.hosts(config.backends.map(({ host }) => host));
  if (config.backends.some(({ host }) => session.targetName(host) !== host))
    throw new ScenarioFailure('a backend is a fixed machine, so it cannot be `leader`: name the machine');
  swarm.addLoadBalancer(name, config);
  return new LoadBalancer(session, name);
}

/** @param on the machine to which the script applies. Default: every machine */
export function defineImage(
  session: Session,
  name: string,
  script: ImageScript,
  on: string | undefined,
): void {
  text('the name of an image', name);
  if (on !== undefined) session.machine(on);
  parsed(`${JSON.stringify(name)} is not a valid image name, such as nginx:1.27`, name, parseImage);
  const { swarm } = session;
  const behaviour = imageBehaviour(script);
  // An empty script only declares that the registry has the image, so push the locally built image if there is one.
  const built =
    on === undefined && Object.keys(behaviour).length === 0 ? findUnpushed(swarm.world, name) : undefined;
  if (built) swarm.changeRegistry((state) => withPushed(state, name, { ...built.content, isDeclared: true }));
  swarm.scriptImage(name, behaviour, on);
  session.feature(DescribedImages).add(imageName(name), behaviour);
}

export function defineProgram({ swarm }: Session, service: string, script: ProgramScript): void {
  text('the name of a service', service);
  swarm.setProgram(service, serviceProgram(script));
}
