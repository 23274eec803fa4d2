// The ports on which a well-known server listens.

import type { Build } from './known-images.ts';
import { mountsSettings, programPath } from './refusals.ts';
import type { Settings } from './service-program.ts';

/**
 * The ports of a server. Undefined for an unknown image, or if its settings may change the ports.
 * @param settings `argv` includes an entrypoint, and `mounts` all paths at which the container differs from the image
 */
export function openPorts(
  build: Build | undefined,
  { argv, env, mounts }: Settings,
): readonly number[] | undefined {
  if (build?.ports === undefined || argv.length > 0) return undefined;
  if (mayConfigurePorts(mounts, env) || mountsSettings(build, mounts)) return undefined;
  return [...build.ports, ...(build.otherPorts ?? [])];
}

const settingsPath =
  /conf|\/etc(?!\/(?:localtime|timezone)$)(?:\/|$)|entrypoint\.d|^\/(?:opt|usr\/local)(?:\/[^/]+)?\/?$|\.(?:cfg|cnf|ini|ya?ml|toml|properties)$/;
/** `PGPORT` may move a port, but `SUPPORT_EMAIL` does not. */
const portVariable =
  /^(?:TRAEFIK_|[^=]*(?:(?<!SUP|RE|IM|EX|PASS)PORT|ADDR|LISTEN|BIND|CONF|PLUGIN|OPTS|OPTIONS|ARGS))/;

/** @param paths the files and folders that the image does not have, or has with other contents */
export function mayConfigurePorts(paths: readonly string[], env: readonly string[]): boolean {
  return (
    paths.some((path) => settingsPath.test(path) || programPath.test(path)) ||
    env.some((entry) => portVariable.test(entry))
  );
}
