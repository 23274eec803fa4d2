// The simulated CSI plugin. It can create any volume and publish it on any node, and each operation takes
// time. The volume's driver options script it: `create`, `delete`, `publish`, `unpublish`, `stage` and
// `unstage` set the duration of each operation (`5s`), and `fails` lists the operations that always fail
// (`create,publish`).

import { millisecond, minute, parseDuration, second } from './duration.ts';
import { attempt, ParseFailure } from './failure.ts';
import type { VolumeSpec } from './spec.ts';

/**
 * The operations of a plugin. The leader asks for `create` and `delete`, and for `publish` and `unpublish` on
 * one node. That node then asks for `stage`, before containers can use the volume, and for `unstage`.
 */
export type CsiOperation = 'create' | 'delete' | 'publish' | 'unpublish' | 'stage' | 'unstage';

const defaultDurations: { readonly [O in CsiOperation]: number } = {
  create: 2 * second,
  delete: second,
  publish: second,
  unpublish: second,
  stage: 500 * millisecond,
  unstage: 500 * millisecond,
};

/** How long an operation takes, in microseconds. If the option cannot be parsed, the default applies. */
export function csiTime(
  { driverOptions }: Pick<VolumeSpec, 'driverOptions'>,
  operation: CsiOperation,
): number {
  const scripted = driverOptions.find(([key]) => key === operation)?.[1] ?? '';
  return Math.max(attempt(ParseFailure, () => parseDuration(scripted)) ?? defaultDurations[operation], 0);
}

/** Whether an operation fails after its time has passed. */
export function csiFails(
  { driverOptions }: Pick<VolumeSpec, 'driverOptions'>,
  operation: CsiOperation,
): boolean {
  const failing = driverOptions.find(([key]) => key === 'fails')?.[1] ?? '';
  return failing.split(',').includes(operation);
}

const baseBackoff = 100 * millisecond;
const maxBackoff = 10 * minute;

/**
 * The backoff before a manager or node retries an operation after `failures` consecutive failures, in
 * microseconds (swarmkit, volumequeue/queue.go).
 */
export function csiBackoff(failures: number): number {
  return Math.min(baseBackoff * 2 ** failures, maxBackoff);
}
