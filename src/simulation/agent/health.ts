// The daemon's health check logic: when the next probe is due, its result, and when a container is healthy.

import { second } from '../model/duration.ts';
import { mistakeIn } from '../model/health-test.ts';
import type { ImageBehaviour } from '../model/images/image-behaviour.ts';
import type { HealthCheck } from '../model/spec.ts';

const defaultInterval = 30 * second;
const defaultTimeout = 30 * second;
const defaultStartInterval = 5 * second;
const defaultRetries = 3;

export interface Health {
  /** `none`: there is no check. A check that is never run stays `starting`, because its task waits for it. */
  status: 'none' | 'starting' | 'healthy' | 'unhealthy';
  /** Consecutive failed probes, not counting those in the start period. */
  failures: number;
  /** When a user made the program hang, by this host's clock. */
  hungAt?: number;
}

/** The daemon's record of a container's probes. */
export interface Probes {
  /** How many probes have started. */
  count: number;
  /** When the probe in progress started, by this host's clock; undefined between probes. */
  begunAt: number | undefined;
  /** The results of the last five, the oldest first. */
  log: readonly ProbeResult[];
  /** Set where the check's command is not run, because the container was started by an earlier program. */
  isScripted?: true;
  /** Set once the check's command has needed something that is not simulated. */
  hasFallenBack?: true;
  /**
   * Set from `docker pause` until a probe passes. The daemon calls the container unhealthy in that time, but sends no
   * event, so `Health.status` stays what the agent has last heard (moby, container/health.go).
   */
  isInterrupted?: true;
}

interface ProbedContainer {
  readonly health: Health;
  readonly probes: Probes;
}

export interface ProbeResult {
  /** This host's clock. */
  readonly start: number;
  readonly end: number;
  readonly result: 'passed' | 'failed' | 'timed-out';
  /** Absent unless the check's command was run, or could not be started. */
  readonly command?: { readonly exitCode: number; readonly output: string };
}

/** How many results the daemon keeps. */
const logLimit = 5;

/**
 * Records the result of a probe.
 * @returns when the probe started
 */
export function recordProbe(
  probes: Probes,
  result: ProbeResult['result'],
  now: number,
  command?: ProbeResult['command'],
): number {
  const start = probes.begunAt ?? now;
  probes.log = [...probes.log, { start, end: now, result, ...(command && { command }) }].slice(-logLimit);
  probes.begunAt = undefined;
  return start;
}

/**
 * The effective health check: the service's, with unset fields taken from the image's and then from the
 * defaults (moby, daemon/commit.go). Undefined if there is none or it is disabled.
 */
export function effectiveHealthCheck(
  ofService: HealthCheck | undefined,
  ofImage: HealthCheck | undefined,
): HealthCheck | undefined {
  const test = ofService?.test.length ? ofService.test : (ofImage?.test ?? []);
  if (test.length === 0 || test[0] === 'NONE') return undefined;
  const setting = (field: Exclude<keyof HealthCheck, 'test'>): number =>
    ofService?.[field] || ofImage?.[field] || 0;
  return {
    test,
    interval: setting('interval') || defaultInterval,
    timeout: setting('timeout') || defaultTimeout,
    retries: setting('retries') || defaultRetries,
    startPeriod: setting('startPeriod'),
    startInterval: setting('startInterval') || defaultStartInterval,
  };
}

/** Whether the daemon runs a check. It only logs a warning about a test of an unknown type. */
export function isProbed(check: HealthCheck | undefined): boolean {
  return check !== undefined && mistakeIn(check.test) !== 'no type';
}

/**
 * The check that the script of an image adds, with a start period if it would give up before the program is healthy.
 * A service's own settings get no such help, because they are under test.
 */
export function scriptedHealthCheck(
  { healthCheck, health }: ImageBehaviour,
  ofService: HealthCheck | undefined,
): HealthCheck | undefined {
  if (healthCheck === undefined || health?.kind !== 'passes' || ofService !== undefined) return healthCheck;
  const { startPeriod, interval, retries } = healthCheck;
  return startPeriod === 0 && health.after > interval * retries
    ? { ...healthCheck, startPeriod: health.after }
    : healthCheck;
}

/**
 * Microseconds until the next probe. Probes are more frequent in the start period, until the first one
 * passes.
 */
export function nextProbeDelay(
  check: HealthCheck,
  { health, probes }: ProbedContainer,
  uptime: number,
): number {
  return !probes.isInterrupted && inStartPeriod(check, health, uptime) ? check.startInterval : check.interval;
}

/** The result of a probe whose command cannot be run. A probe that hangs fails after the check's timeout. */
export function probeResult(
  { health: script, serves }: ImageBehaviour,
  health: Health,
  startedAt: number,
  now: number,
): 'passes' | 'fails' | 'hangs' {
  if (health.hungAt !== undefined && now >= health.hungAt) return 'hangs';
  const uptime = now - startedAt;
  if (script === undefined) return uptime < (serves?.after ?? 0) ? 'fails' : 'passes';
  if (script.kind === 'never' || uptime < script.after) return 'fails';
  return script.until !== undefined && uptime >= script.until ? 'hangs' : 'passes';
}

/**
 * Applies a probe's result. Until the first probe has passed, failures of probes that started in the start
 * period do not count.
 * @param uptime the container's uptime when the probe started
 */
export function applyProbeResult(
  check: HealthCheck,
  { health, probes }: ProbedContainer,
  passed: boolean,
  uptime: number,
): void {
  if (passed) {
    health.status = 'healthy';
    health.failures = 0;
    if (probes.isInterrupted) delete probes.isInterrupted;
  } else if (probes.isInterrupted) health.failures += 1;
  else if (!inStartPeriod(check, health, uptime)) {
    health.failures += 1;
    if (health.failures >= check.retries) health.status = 'unhealthy';
  }
}

function inStartPeriod(check: HealthCheck, health: Health, uptime: number): boolean {
  return health.status === 'starting' && uptime < check.startPeriod;
}
