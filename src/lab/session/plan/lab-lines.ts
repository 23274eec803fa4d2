// Converts faults and image settings to the equivalent `lab` command lines.

import type { SwarmTypes } from '../../../simulation/cluster/types.ts';
import { isFault, recordOf } from '../../../simulation/faults/records.ts';
import { formatDuration } from '../../../simulation/model/duration.ts';
import type { Intervention } from '../../../simulation/sim/event.ts';
import type { ImageScript } from '../../setup/image.ts';
import { quotedForTerminal } from './input.ts';

/**
 * @param isKnown whether a machine exists in the plan
 * @returns undefined if the fault has no `lab` command of its own
 */
export function lineOfFault(
  fault: Intervention<SwarmTypes>,
  isKnown: (host: string) => boolean,
): string | undefined {
  if (fault.kind === 'add') return lineOfMachine(fault.host, fault.config);
  return isFault(fault) ? recordOf(fault).line?.(fault, (hosts) => hosts.filter(isKnown).join()) : undefined;
}

function lineOfMachine(name: string, config: SwarmTypes['config']): string | undefined {
  if (config.role === 'node') return `lab node add --role none ${name}`;
  if (config.role !== 'load-balancer') return undefined;
  const {
    backends,
    port,
    checkEvery,
    timeout,
    connectTimeout = timeout,
    rise,
    fall,
    retries = 'none',
  } = config;
  const given = flags({
    port: String(port),
    'health-interval': formatDuration(checkEvery),
    timeout: formatDuration(timeout),
    'connect-timeout': formatDuration(connectTimeout),
    rise: String(rise),
    fall: String(fall),
    retries,
  });
  return `lab balancer ${name} ${backends.map((backend) => `${backend.host}:${backend.port}`).join(' ')}${given}`;
}

/** Omits log lines that are written later than at startup. */
export function lineOfImage(name: string, script: ImageScript, on: string | undefined): string {
  const { content, pull, start, startError, exits, health, stop, serves = {}, logs = [] } = script;
  const { needs = [], without, usage = {} } = script;
  const pullErrors = ['missing', 'denied', 'private'];
  const pullFails = pull !== undefined && pullErrors.includes(pull);
  const healthy = health === 'never' ? undefined : health;
  return `lab image ${quotedForTerminal(name)}${flags({
    on,
    content,
    ...(pullFails ? { [pull]: true } : { [/^\d/.test(pull ?? '') ? 'pull' : 'pull-error']: pull }),
    platform: script.platforms?.join(),
    start,
    'start-error': startError,
    'one-off-exit': script.oneOffExit?.toString(),
    ...(exits && 'code' in exits ? { exit: String(exits.code) } : { 'out-of-memory': exits !== undefined }),
    after: exits?.after,
    unhealthy: health === 'never',
    'healthy-after': healthy?.after,
    'unhealthy-after': healthy?.until,
    stop,
    'listens-after': serves.after,
    'listens-on': serves.on,
    'response-time': serves.in,
    'response-size': serves.bytes,
    'error-percent': serves.errorPercent?.toString(),
    'if-unavailable': without,
    'cpu-percent': usage.cpuPercent?.toFixed(1).replace(/\.0$/, ''),
    'cpu-per-request': usage.cpuPerRequest,
    memory: usage.memory,
  })}${needs.map((service) => ` --needs ${quotedForTerminal(service)}`).join('')}${logs
    .filter((each) => 'after' in each && each.after === '0s')
    .map(({ line }) => ` --log ${quotedForTerminal(line)}`)
    .join('')}`;
}

/** Formats the flags that are set, each with a leading space. */
function flags(values: Readonly<Record<string, string | boolean | undefined>>): string {
  return Object.entries(values)
    .map(([name, value]) => {
      if (value === undefined || value === false) return '';
      return value === true ? ` --${name}` : ` --${name} ${quotedForTerminal(value)}`;
    })
    .join('');
}
