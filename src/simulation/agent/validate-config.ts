// What the daemon checks before it creates any container (moby: daemon/container.go and daemon/daemon_unix.go).

import { quote } from '../model/encoding/quote.ts';
import { ParseFailure } from '../model/failure.ts';
import { parseSignal } from '../model/signal.ts';
import type { Settings } from '../model/spec.ts';
import { type ContainerConfig, stringsOf } from './config.ts';

export const minMemoryBytes = 6 * 1024 * 1024;

/** Returns the daemon's error for an invalid working directory, stop signal or variable; otherwise undefined. */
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

/** Returns the daemon's error for a memory limit that is too low. @param memoryBytes 0 for no limit */
export function memoryLimitError(memoryBytes: number): string | undefined {
  return memoryBytes !== 0 && memoryBytes < minMemoryBytes
    ? 'Minimum memory limit allowed is 6MB'
    : undefined;
}

/** The capabilities of Linux 5.9 and later, without the prefix `CAP_`. */
const capabilities = new Set(
  `AUDIT_CONTROL AUDIT_READ AUDIT_WRITE BLOCK_SUSPEND BPF CHECKPOINT_RESTORE CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER
  FSETID IPC_LOCK IPC_OWNER KILL LEASE LINUX_IMMUTABLE MAC_ADMIN MAC_OVERRIDE MKNOD NET_ADMIN NET_BIND_SERVICE
  NET_BROADCAST NET_RAW PERFMON SETFCAP SETGID SETPCAP SETUID SYS_ADMIN SYS_BOOT SYS_CHROOT SYS_MODULE SYS_NICE SYS_PACCT
  SYS_PTRACE SYS_RAWIO SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG SYSLOG WAKE_ALARM`.split(/\s+/),
);

/** Why the daemon rejects these capabilities or this OOM score; undefined if it does not. */
export function privilegesError(
  added: readonly string[],
  dropped: readonly string[],
  oomScoreAdj: number,
): string | undefined {
  for (const [field, names] of Object.entries({ CapAdd: added, CapDrop: dropped })) {
    const unknown = names
      .filter((name) => name.toUpperCase() !== 'ALL')
      .map((name) => name.toUpperCase().replace(/^CAP_/, ''))
      .find((name) => !capabilities.has(name));
    if (unknown !== undefined) return `invalid ${field}: unknown capability: ${quote(`CAP_${unknown}`)}`;
  }
  return Math.abs(oomScoreAdj) > 1_000
    ? `Invalid value ${oomScoreAdj}, range for oom score adj is [-1000, 1000]`
    : undefined;
}

/** Returns the error for a task that sets an isolation mode, which needs Windows, or else its `privilegesError`. */
export function taskSettingsError(settings: Settings = {}): string | undefined {
  const { CapabilityAdd, CapabilityDrop, OomScoreAdj = 0, Isolation } = settings;
  if (Isolation !== undefined) return `invalid isolation '${Isolation}' on linux`;
  return privilegesError(stringsOf(CapabilityAdd), stringsOf(CapabilityDrop), Number(OomScoreAdj));
}
