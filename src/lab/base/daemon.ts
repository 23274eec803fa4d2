// Controls the Docker daemon and the power of a machine, for `systemctl`, `reboot`, `pkill` and the like.

import { bootTimeOf, isKilled } from '../../simulation/cluster/daemon/shutdown.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import { parseSignal } from '../../simulation/model/signal.ts';
import { refusal } from '../../simulation/text/failure.ts';

/** The `ActiveState` of docker.service. */
export type UnitState = 'active' | 'activating' | 'deactivating' | 'inactive';

export function unitState(swarm: Swarm, host: string): UnitState {
  const memory = swarm.memoryOf(host);
  if (memory === undefined) return swarm.world.willRestart(host) ? 'activating' : 'inactive';
  if (memory.shutdown === undefined) return memory.startup === undefined ? 'active' : 'activating';
  return isKilled(memory) && memory.shutdown.restart ? 'activating' : 'deactivating';
}

/** Below the IDs of the shell's processes. */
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

/** Waits until the daemon is ready, or has stopped for good. The machine goes on even if the caller is interrupted. */
export function waitForUnit(swarm: Swarm, host: string): Fiber<void> {
  return waitUntil(() => ['active', 'inactive'].includes(unitState(swarm, host)));
}

/** Begins `systemctl start docker`, `stop` or `restart`. */
export function controlDaemon(swarm: Swarm, host: string, action: 'start' | 'stop' | 'restart'): void {
  const memory = swarm.memoryOf(host);
  if (memory !== undefined) {
    if (action === 'start' && memory.shutdown === undefined) return;
    swarm.postCommand(host, { kind: 'node.stop-daemon', restart: action !== 'stop' });
  } else if (action !== 'stop') swarm.fault({ kind: 'restart', host });
  else if (swarm.world.willRestart(host)) swarm.fault({ kind: 'stop', host, exited: true });
}

/**
 * Shuts a machine down, and waits until it is off. That ends the caller's ssh session.
 * @param isForced its services are not stopped first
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

const numbersOf = (names: string): readonly number[] => names.split(' ').map(parseSignal);
/** The signals that dockerd traps (moby: cmd/dockerd/trap), and those that end or stop a Go program. */
const trapped = numbersOf('INT TERM');
const fatal = numbersOf('KILL QUIT ILL TRAP ABRT BUS FPE SEGV STKFLT SYS');
const stopping = numbersOf('STOP TSTP TTIN TTOU');

/**
 * Sends dockerd a signal. If that ends it, systemd starts it again.
 * @throws ToolFailure for a signal that is not simulated
 */
export function signalDaemon(swarm: Swarm, host: string, number: number): void {
  if (stopping.includes(number)) {
    throw refusal('freezing only dockerd is not simulated in swarmlab', '`lab pause` freezes its machine');
  }
  const signal = trapped.includes(number) ? 'TERM' : fatal.includes(number) ? 'KILL' : undefined;
  if (signal !== undefined) swarm.postCommand(host, { kind: 'node.stop-daemon', restart: true, signal });
}
