// Operations that answer a question about a world, and change nothing.

import type { UpdateState } from '../../simulation/model/state.ts';
import { failureWith } from '../base/failure.ts';
import { forgetReads } from '../observe/cause/reads.ts';
import { runsOn } from '../observe/running.ts';
import type { NodeView } from '../observe/views.ts';
import type { Session } from '../session/session.ts';

export interface Status {
  /** Undefined if there is none. Nodes and services are then as last recorded. */
  readonly leader: string | undefined;
  readonly machines: readonly MachineStatus[];
  readonly services: readonly ServiceStatus[];
}

export interface MachineStatus {
  readonly name: string;
  readonly power: 'on' | 'off' | 'frozen';
  /** Whether Docker is stopped on a machine that is on. */
  readonly isEngineStopped: boolean;
  /** Undefined if it is not in the swarm, or no manager runs. */
  readonly node: NodeView | undefined;
  /** The names of the tasks whose containers run on it. */
  readonly containers: readonly string[];
}

export interface ServiceStatus {
  readonly name: string;
  /** The tasks whose containers really run. */
  readonly running: number;
  readonly converged: boolean;
  readonly update: UpdateState | undefined;
}

export function statusOf(session: Session): Status {
  session.secrets.requireExplanations();
  const { inspector, swarm } = session;
  const { world } = swarm;
  const nodes = swarm.state() === undefined ? [] : inspector.nodes();
  const status: Status = {
    leader: inspector.leader(),
    machines: swarm.machines.map(({ name }) => ({
      name,
      power: world.isPaused(name) ? 'frozen' : world.isUp(name) || world.hasExited(name) ? 'on' : 'off',
      isEngineStopped: world.hasExited(name),
      node: nodes.find((node) => node.name === name),
      containers: world.isUp(name) ? inspector.containers(name) : [],
    })),
    services: (swarm.state()?.list('service') ?? []).map(({ spec: { name }, updateStatus }) => ({
      name,
      running: inspector.running(name).filter(({ id, node }) => runsOn(world, node, id)).length,
      converged: inspector.converged(name),
      update: updateStatus?.state,
    })),
  };
  // Forget these reads, because a status overview does not show which service a failed check is about.
  forgetReads(world);
  return status;
}

/** The `lab explain` subject for why a task or service is not on one node, or not on any node. */
export function whyNotSubject(session: Session, first: string, second: string | undefined): string {
  if (second !== undefined) return `why-not ${session.machine(first)} for ${second}`;
  if (session.swarm.machines.some(({ name }) => name === first))
    throw failureWith(
      { kind: 'why-not without task', name: first },
      `say what is not on ${first}: \`lab why-not ${first} web.1\``,
    );
  return `placement ${first}`;
}
