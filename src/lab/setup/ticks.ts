// The options for the Raft ticks of a cluster and of a machine.

import type { MachineShape } from '../../simulation/cluster/shape.ts';
import { areDefaultTicks, daemonTicks, maxTick } from '../../simulation/model/raft-ticks.ts';
import { ScenarioFailure } from '../base/failure.ts';

/**
 * Raft's timers, in ticks of one second. Each option of a machine replaces that option of the cluster. They are for
 * experiments, because Docker's daemon rejects both settings in `daemon.json`.
 */
export interface TickOptions {
  /**
   * The daemon's `swarm-raft-election-tick`. A follower asks for votes after one to two times as many seconds
   * without a leader. Must be greater than `heartbeatTick`. Default, also for 0: ten times `heartbeatTick`.
   */
  readonly electionTick?: number;
  /** The daemon's `swarm-raft-heartbeat-tick`: the seconds between a leader's heartbeats. Default, also for 0: 1. */
  readonly heartbeatTick?: number;
}

/** @internal */
export const tickChecks = { electionTick: checkTick, heartbeatTick: checkTick };

function checkTick(what: string, value: unknown): void {
  if (typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= maxTick) return;
  const given = typeof value === 'number' ? value : JSON.stringify(value);
  throw new ScenarioFailure(`${what} must be a whole number of seconds from 0 to ${maxTick}, not ${given}`);
}

/**
 * The ticks of a machine. The defaults are left out, so that stating them changes no run.
 * @throws ScenarioFailure for ticks with which Docker's daemon panics when it becomes a manager (R-R2)
 */
export function tickShape(
  machine: string,
  cluster: TickOptions,
  own: TickOptions,
): Pick<MachineShape, 'ticks'> {
  const ticks = daemonTicks(
    own.electionTick ?? cluster.electionTick,
    own.heartbeatTick ?? cluster.heartbeatTick,
  );
  if (ticks.electionTick <= ticks.heartbeatTick) {
    throw new ScenarioFailure(
      `election tick must be greater than heartbeat tick, but ${machine} has ${ticks.electionTick} and ${ticks.heartbeatTick}, with which Docker crashes as a manager: raise the election tick`,
    );
  }
  return areDefaultTicks(ticks) ? {} : { ticks };
}

/** The flags of `lab cluster` and `lab node add`. With `machine`, those of `lab cluster` for that machine. */
export function tickFlags({ electionTick, heartbeatTick }: TickOptions, machine?: string): readonly string[] {
  const prefix = machine === undefined ? '' : `${machine}=`;
  return [
    ...(electionTick === undefined ? [] : ['--election-tick', `${prefix}${electionTick}`]),
    ...(heartbeatTick === undefined ? [] : ['--heartbeat-tick', `${prefix}${heartbeatTick}`]),
  ];
}
