// Container mounts: validates them as the engine does, and creates named volumes on first use. Anonymous
// volumes and tmpfs mounts are private to the container and cannot be inspected.

import type { Mount } from '../model/spec.ts';
import type { AgentContext } from './context.ts';

/** The error for mounts that are invalid on any machine; undefined if they are valid. */
export function invalidMountError(mounts: readonly Mount[]): string | undefined {
  for (const { type, source, target } of mounts) {
    if (!target.startsWith('/')) return `invalid mount target, must be an absolute path: ${target}`;
    if (type === 'bind' && !source.startsWith('/')) {
      return `invalid bind mount source, must be an absolute path: ${source}`;
    }
    if (type === 'volume' && source.startsWith('/')) {
      return `invalid volume mount source, must not be an absolute path: ${source}`;
    }
    if (type === 'tmpfs' && source !== '') return 'invalid tmpfs source, source must be empty';
  }
  return undefined;
}

/** Creates the named volumes that do not exist. */
export function ensureVolumes(context: AgentContext, mounts: readonly Mount[]): void {
  for (const { type, source } of mounts) if (type === 'volume' && source !== '') context.ensureVolume(source);
}

/** The error for a bind source that does not exist on this machine; undefined if all exist. */
export function missingSourceError(context: AgentContext, mounts: readonly Mount[]): string | undefined {
  const missing = mounts.find(({ type, source }) => type === 'bind' && !context.hasPath(source));
  return (
    missing && `invalid mount config for type "bind": bind source path does not exist: ${missing.source}`
  );
}
