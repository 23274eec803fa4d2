// Flag groups that map to one section of a spec. If any flag of a group is given, the whole section is sent.

import type { Driver, RestartPolicy, UpdateConfig } from '../../engine/api.ts';
import type { Flags } from '../command-line/flags.ts';
import { parsePairs, sortedMap } from '../maps.ts';
import type { DockerHost } from '../process.ts';
import { expandFromEnv } from './environment.ts';
import { parseRatio } from './numbers.ts';

const second = 1_000_000_000;
const defaultRestart: RestartPolicy = { Condition: 'any', Delay: 5 * second, MaxAttempts: 0 };
const defaultUpdate: UpdateConfig = {
  Parallelism: 1,
  FailureAction: 'pause',
  Monitor: 5 * second,
  MaxFailureRatio: 0,
  Order: 'stop-first',
};

export function changedAny(flags: Flags, names: readonly string[]): boolean {
  return names.some(flags.changed);
}

/** Applies the `--restart-*` flags to the current policy, or to the defaults if there is none. */
export function restartPolicy(flags: Flags, current: RestartPolicy | undefined): RestartPolicy | undefined {
  const names = ['restart-condition', 'restart-delay', 'restart-max-attempts', 'restart-window'];
  if (!changedAny(flags, names)) return current;
  const before = current ?? defaultRestart;
  return {
    Condition: flags.ifGiven('restart-condition', flags.text) ?? before.Condition,
    Delay: flags.ifGiven('restart-delay', flags.nanoseconds) ?? before.Delay,
    MaxAttempts: flags.ifGiven('restart-max-attempts', flags.integer) ?? before.MaxAttempts,
    Window: flags.ifGiven('restart-window', flags.nanoseconds) ?? before.Window,
  };
}

/** Applies the `--update-*` or `--rollback-*` flags to the current config, or else to the defaults. */
export function updateConfig(
  flags: Flags,
  group: 'update' | 'rollback',
  current: UpdateConfig | undefined,
): UpdateConfig | undefined {
  const name = (part: string): string => `${group}-${part}`;
  const parts = ['parallelism', 'delay', 'failure-action', 'monitor', 'max-failure-ratio', 'order'];
  if (!changedAny(flags, parts.map(name))) return current;
  const before = current ?? defaultUpdate;
  const ratio = flags.ifGiven(name('max-failure-ratio'), flags.text);
  return {
    Parallelism: flags.ifGiven(name('parallelism'), flags.integer) ?? before.Parallelism,
    Delay: flags.ifGiven(name('delay'), flags.nanoseconds) ?? before.Delay,
    FailureAction: flags.ifGiven(name('failure-action'), flags.text) ?? before.FailureAction,
    Monitor: flags.ifGiven(name('monitor'), flags.nanoseconds) ?? before.Monitor,
    MaxFailureRatio: ratio === undefined ? before.MaxFailureRatio : parseRatio(ratio),
    Order: flags.ifGiven(name('order'), flags.text) ?? before.Order,
  };
}

/** Undefined without `--log-driver`, in which case `--log-opt` is ignored. */
export function logDriver(flags: Flags, { env }: DockerHost): Driver | undefined {
  const driver = flags.text('log-driver');
  if (driver === '') return undefined;
  const options = flags.list('log-opt').map((text) => expandFromEnv(text, env));
  return { Name: driver, Options: sortedMap(parsePairs(options)) };
}
