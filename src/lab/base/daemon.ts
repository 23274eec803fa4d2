// Controls the Docker daemon and the power of a machine, for `systemctl`, `reboot`, `pkill` and the like.

import { bootTimeOf, isKilled } from '../../simulation/cluster/daemon/shutdown.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import { second } from '../../simulation/model/duration.ts';
import { parseSignal } from '../../simulation/model/signal.ts';
import { refusal } from '../../simulation/text/failure.ts';
import { daemonJsonProblem, exceedsStartLimit, stoppedUnit } from './docker-unit.ts';

/** The `ActiveState` of docker.service. */
export type UnitState = 'active' | 'activating' | 'deactivating' | 'inactive' | 'failed';

export function unitState(swarm: Swarm, host: string): UnitState {
  const memory = swarm.memoryOf(host);
  if (memory === undefined) {
    if (swarm.world.willRestart(host)) return 'activating';
    const hasFailed =
      stoppedUnit(swarm.world, host) === 'start limit' || daemonJsonProblem(swarm.world, host) !== undefined;
    return hasFailed ? 'failed' : 'inactive';
  }
  if (memory.shutdown === undefined) return memory.startup === undefined ? 'active' : 'activating';
  return isKilled(memory) && memory.shutdown.restart ? 'activating' : 'deactivating';
}

/** The range of dockerd's process IDs. It lies below the IDs of the shell's processes. */
const daemonPids = { first: 600, count: 300 };

/** The process ID of dockerd, which changes with every start; undefined if it does not run. */
export function daemonPid(swarm: Swarm, host: string): number | undefined {
  const memory = swarm.memoryOf(host);
  if (memory === undefined || isKilled(memory)) return undefined;
  return daemonPids.first + (swarm.world.bootsOf(host) % daemonPids.count);
}

function* waitUntil(until: () => boolean): Fiber<void> {
  if (!until()) yield { until, deadline: Number.POSITIVE_INFINITY };
}

/** Waits until the daemon is ready or has stopped for good. Interrupting the wait does not affect the machine. */
export function waitForUnit(swarm: Swarm, host: string): Fiber<void> {
  return waitUntil(() => ['active', 'inactive', 'failed'].includes(unitState(swarm, host)));
}

/** The approximate time from a request to stop a running daemon to the start of the next daemon. */
const restartTime = 4 * second;

const refusedStart = { kind: 'node.stop-daemon', restart: false, leaves: 'start limit' } as const;

/** Begins `systemctl start docker` or `restart`. If systemd refuses the start, the unit becomes `failed`. */
export function startDaemon(swarm: Swarm, host: string, action: 'start' | 'restart'): void {
  const memory = swarm.memoryOf(host);
  if (action === 'start' && memory !== undefined && memory.shutdown === undefined) return;
  const isCounted = memory === undefined && swarm.world.willRestart(host);
  if (!isCounted && exceedsStartLimit(swarm.world, host, memory === undefined ? 0 : restartTime))
    swarm.postCommand(host, refusedStart);
  else if (memory === undefined) swarm.fault({ kind: 'restart', host });
  else swarm.postCommand(host, { kind: 'node.stop-daemon', restart: true });
}

/** Begins `systemctl stop docker`. @param withSocket whether to stop `docker.socket` too */
export function stopDaemon(swarm: Swarm, host: string, withSocket: boolean): void {
  const { world } = swarm;
  const isStopped = !world.isUp(host) && !world.willRestart(host);
  if (isStopped && !(withSocket && stoppedUnit(world, host) === 'socket')) return;
  swarm.postCommand(host, {
    kind: 'node.stop-daemon',
    restart: false,
    ...(!withSocket && { leaves: 'socket' }),
  });
  if (world.willRestart(host)) swarm.fault({ kind: 'stop', host, exited: true });
}

/** Simulates socket activation: `docker.socket` holds a connection, and starts Docker if it is stopped. */
export function* activateBySocket(swarm: Swarm, host: string): Fiber<void> {
  if (isBetweenDaemons(swarm, host)) yield* waitForUnit(swarm, host);
  if (stoppedUnit(swarm.world, host) !== 'socket') return;
  startDaemon(swarm, host, 'start');
  yield* waitForUnit(swarm, host);
}

/** Whether the machine stays on while its daemon is shutting down or waiting to be restarted. */
function isBetweenDaemons(swarm: Swarm, host: string): boolean {
  const memory = swarm.memoryOf(host);
  if (memory === undefined) return swarm.world.hasExited(host) && swarm.world.willRestart(host);
  return memory.shutdown !== undefined && !memory.shutdown.machine;
}

/**
 * Shuts a machine down, and waits until it is off. That ends the caller's ssh session.
 * @param isForced whether to power off without stopping the machine's services first
 */
export function* shutDownMachine(
  swarm: Swarm,
  host: string,
  restart: boolean,
  isForced = false,
): Fiber<void> {
  const memory = swarm.memoryOf(host);
  if (memory === undefined || isForced) {
    swarm.fault({
      kind: 'stop',
      host,
      ...(restart && { restartAfter: bootTimeOf(swarm.world.configOf(host)) }),
    });
    return;
  }
  swarm.postCommand(host, { kind: 'node.stop-daemon', restart, machine: true });
  yield* waitUntil(() => swarm.memoryOf(host) !== memory);
}

const signalNumbers = (names: string): readonly number[] => names.split(' ').map(parseSignal);
/** The signals that dockerd traps (moby: cmd/dockerd/trap), and those that end or stop a Go program. */
const trappedSignals = signalNumbers('INT TERM');
const fatalSignals = signalNumbers('KILL QUIT ILL TRAP ABRT BUS FPE SEGV STKFLT SYS');
const stopSignals = signalNumbers('STOP TSTP TTIN TTOU');

/**
 * Sends dockerd a signal. If the signal ends dockerd, systemd restarts it, unless the start limit is reached.
 * @throws ToolFailure for a signal that is not simulated
 */
export function signalDaemon(swarm: Swarm, host: string, number: number): void {
  if (stopSignals.includes(number)) {
    throw refusal('freezing only dockerd is not simulated in swarmlab', '`lab pause` freezes its machine');
  }
  const signal = trappedSignals.includes(number)
    ? 'TERM'
    : fatalSignals.includes(number)
      ? 'KILL'
      : undefined;
  if (signal === undefined) return;
  if (exceedsStartLimit(swarm.world, host, restartTime)) swarm.postCommand(host, { ...refusedStart, signal });
  else swarm.postCommand(host, { kind: 'node.stop-daemon', restart: true, signal });
}
