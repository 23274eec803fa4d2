// The `--health-*` flags, and `--no-healthcheck`.

import type { HealthConfig } from '../../engine/api.ts';
import type { Flags } from '../command-line/flags.ts';
import { CommandFailure } from '../failure.ts';
import { changedAny } from './flag-groups.ts';

/** Disables the image's health check. */
const none: HealthConfig = { Test: ['NONE'] };

/**
 * Returns undefined to inherit the image's health check.
 * @throws CommandFailure if the check is both configured and disabled
 */
export function newHealthcheck(flags: Flags): HealthConfig | undefined {
  const test = flags.text('health-cmd');
  const retries = flags.integer('health-retries');
  const periods = ['interval', 'timeout', 'start-period', 'start-interval'];
  const given = test !== '' || retries !== 0 || periods.some((name) => flags.changed(`health-${name}`));
  if (flags.on('no-healthcheck')) {
    if (given) throw conflict();
    return none;
  }
  if (!given) return undefined;
  return {
    Test: test === '' ? [] : ['CMD-SHELL', test],
    Interval: flags.nanoseconds('health-interval'),
    Timeout: flags.nanoseconds('health-timeout'),
    StartPeriod: flags.nanoseconds('health-start-period'),
    StartInterval: flags.nanoseconds('health-start-interval'),
    Retries: retries,
  };
}

/**
 * `--health-start-interval` is accepted and ignored, as in docker.
 * @throws CommandFailure if the check is both configured and disabled
 */
export function updateHealthcheck(flags: Flags, current: HealthConfig | undefined): HealthConfig | undefined {
  const settings = ['cmd', 'interval', 'retries', 'timeout', 'start-period'].map((name) => `health-${name}`);
  const isSet = changedAny(flags, settings);
  if (flags.on('no-healthcheck')) {
    if (isSet) throw conflict();
    return none;
  }
  if (!isSet && !flags.changed('no-healthcheck')) return current;
  const command = flags.text('health-cmd');
  const given = command === '' ? [] : ['CMD-SHELL', command];
  const before = current?.Test?.[0] === 'NONE' ? [] : current?.Test;
  return {
    ...current,
    Test: flags.changed('health-cmd') ? given : before,
    Interval: flags.ifGiven('health-interval', flags.nanoseconds) ?? current?.Interval,
    Timeout: flags.ifGiven('health-timeout', flags.nanoseconds) ?? current?.Timeout,
    StartPeriod: flags.ifGiven('health-start-period', flags.nanoseconds) ?? current?.StartPeriod,
    Retries: flags.ifGiven('health-retries', flags.integer) ?? current?.Retries,
  };
}

function conflict(): CommandFailure {
  return new CommandFailure('--no-healthcheck conflicts with --health-* options');
}
