// Resolves the engine that a command connects to. In order of precedence: `-H`, `--context`, DOCKER_HOST,
// DOCKER_CONTEXT, the current context, the local engine.

import type { Endpoint } from '../engine/http.ts';
import { quote } from '../model/encoding/quote.ts';
import { sha256 } from '../model/encoding/sha256.ts';
import { attempt } from '../model/failure.ts';
import type { Flags } from './command-line/flags.ts';
import { CommandFailure } from './failure.ts';
import { type DockerHost, FileError, omit } from './process.ts';

/** The address used when no flag, variable or context selects another. */
export const defaultAddress = 'unix:///var/run/docker.sock';

export interface Address {
  readonly address: string;
  /** Undefined if nothing listens at the address. */
  readonly endpoint: Endpoint | undefined;
  /** Why the address could not be resolved. Reported once a command needs the engine. */
  readonly failure: string | undefined;
}

/**
 * @param flags the global flags
 * @throws CommandFailure for conflicting flags
 * @internal
 */
export function resolveAddress(flags: Flags, host: DockerHost): Address {
  const hosts = flags.list('host');
  if (hosts.length > 0 && flags.changed('context')) {
    throw new CommandFailure('conflicting options: cannot specify both --host and --context');
  }
  const unreachable = (reason: string): Address => ({
    address: '',
    endpoint: undefined,
    failure: `Failed to initialize: unable to resolve docker endpoint: ${reason}`,
  });
  if (hosts.length > 1) return unreachable('Specify only one -H');
  if (flags.on('tls') || flags.on('tlsverify')) {
    const folder = configFolder(host.env);
    const certificate = flags.changed('tlscacert') ? flags.text('tlscacert') : `${folder}/ca.pem`;
    const exists = attempt(FileError, () => host.readFile(certificate)) !== undefined;
    return unreachable(
      exists
        ? omit(host, 'TLS is not simulated', 'connect without it')
        : `open ${certificate}: no such file or directory`,
    );
  }
  const context = hosts.length > 0 ? defaultContext : currentContext(flags.text('context'), host);
  const record = host.config.contexts.get(context);
  if (context !== defaultContext && record === undefined) return unreachable(contextNotFound(context, host));
  const target = record?.host ?? hosts[0] ?? host.env.get('DOCKER_HOST') ?? '';
  if (target === '' || target === defaultAddress) {
    return { address: defaultAddress, endpoint: host.endpoint, failure: undefined };
  }
  const address = target.includes('://') ? target : `tcp://${target}`;
  return { address, endpoint: host.connect(address), failure: undefined };
}

/** The built-in context: DOCKER_HOST if set, otherwise the local engine. */
export const defaultContext = 'default';

/**
 * The name of the context that commands use.
 * @param requested the value of `--context`; empty if not given
 */
export function currentContext(requested: string, host: DockerHost): string {
  if (requested !== '') return requested;
  if ((host.env.get('DOCKER_HOST') ?? '') !== '') return defaultContext;
  return host.env.get('DOCKER_CONTEXT') || host.config.currentContext || defaultContext;
}

/** The client's configuration directory. */
export function configFolder(env: DockerHost['env']): string {
  return env.get('DOCKER_CONFIG') || `${env.get('HOME') ?? '/root'}/.docker`;
}

/** Docker's error for an unknown context, which names the missing metadata file. */
export function contextNotFound(name: string, { env }: DockerHost): string {
  const file = `${configFolder(env)}/contexts/meta/${sha256(name)}/meta.json`;
  return `context ${quote(name)}: context not found: open ${file}: no such file or directory`;
}
