// The health of a container as `docker inspect` shows it.

import type { Container } from '../../agent/container.ts';
import { type Health, isProbed } from '../../agent/health.ts';
import { formatDuration } from '../../model/duration.ts';
import { formatInstant } from '../encoding/time.ts';
import { type Engine, instantOf } from '../node.ts';

/** When the daemon stops probing a paused or exited container, it calls it unhealthy, without an event. */
export function healthStatusOf({
  health: { status },
  healthCheck,
  paused,
  phase,
  probes,
}: Container): Health['status'] {
  if (!isProbed(healthCheck)) return 'none';
  return paused !== undefined || probes.isInterrupted || phase === 'exited' ? 'unhealthy' : status;
}

/** Undefined if the container has no health check. */
export function healthOf(engine: Engine, container: Container) {
  const { health, healthCheck, probes } = container;
  if (!isProbed(healthCheck)) return undefined;
  const Log = probes.log.map(({ start, end, result, command }) => ({
    Start: formatInstant(instantOf(engine, start)),
    End: formatInstant(instantOf(engine, end)),
    ExitCode: result === 'timed-out' ? -1 : (command?.exitCode ?? Number(result === 'failed')),
    Output:
      result === 'timed-out'
        ? `Health check exceeded timeout (${formatDuration(healthCheck?.timeout ?? 0)})${command ? `: ${command.output}` : ''}`
        : (command?.output ?? ''),
  }));
  return { Status: healthStatusOf(container), FailingStreak: health.failures, Log };
}
