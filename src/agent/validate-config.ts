// What the daemon checks before it creates any container (moby: daemon/container.go and daemon/daemon_unix.go).

import { ParseFailure } from '../model/failure.ts';
import { parseSignal } from '../model/signal.ts';
import type { ContainerConfig } from './config.ts';

export const minMemoryBytes = 6 * 1024 * 1024;

/** Why the daemon does not create a container; undefined if it does. */
export function configError({
  workingDir,
  stopSignal,
  env,
}: Pick<ContainerConfig, 'workingDir' | 'stopSignal' | 'env'>): string | undefined {
  if (workingDir !== '' && !workingDir.startsWith('/')) {
    return `the working directory '${workingDir}' is invalid, it needs to be an absolute path`;
  }
  try {
    if (stopSignal !== '') parseSignal(stopSignal);
  } catch (error) {
    if (error instanceof ParseFailure) return error.message;
    throw error;
  }
  const nameless = env.find((entry) => entry === '' || entry.startsWith('='));
  return nameless === undefined ? undefined : `invalid environment variable: ${nameless}`;
}

/** @param memoryBytes 0 for no limit */
export function memoryLimitError(memoryBytes: number): string | undefined {
  return memoryBytes !== 0 && memoryBytes < minMemoryBytes
    ? 'Minimum memory limit allowed is 6MB'
    : undefined;
}
