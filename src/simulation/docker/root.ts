// The tree of docker's commands.

import type { Command } from './command-line/command.ts';
import { bool, list, string } from './command-line/flag.ts';
import { build } from './commands/build.ts';
import { config } from './commands/config.ts';
import { container, containerCommands } from './commands/container.ts';
import { containerExec } from './commands/container-exec.ts';
import { containerRun } from './commands/container-run.ts';
import { context } from './commands/context.ts';
import { events } from './commands/events.ts';
import { image, imageCommands } from './commands/image.ts';
import { images } from './commands/images.ts';
import { info } from './commands/info.ts';
import { inspect } from './commands/inspect.ts';
import { login, logout } from './commands/login.ts';
import { network } from './commands/network.ts';
import { node } from './commands/node.ts';
import { ps } from './commands/ps.ts';
import { pull } from './commands/pull.ts';
import { push } from './commands/push.ts';
import { secret } from './commands/secret.ts';
import { service } from './commands/service.ts';
import { stack } from './commands/stack.ts';
import { swarm } from './commands/swarm.ts';
import { system } from './commands/system.ts';
import { version } from './commands/version.ts';
import { volume } from './commands/volume.ts';
import { search, unsupportedGroups } from './unsupported.ts';

/** @param folder the client's configuration directory, shown in help */
export function rootCommand(folder: string): Command {
  return {
    name: 'docker',
    usage: '[OPTIONS] COMMAND [ARG...]',
    short: 'A self-sufficient runtime for containers',
    interspersed: false,
    flags: [
      {
        name: 'config',
        kind: string,
        usage: 'Location of client config files',
        defaultValue: folder,
      },
      {
        name: 'context',
        shorthand: 'c',
        kind: string,
        usage:
          'Name of the context to use to connect to the daemon (overrides DOCKER_HOST env var and default context set with "docker context use")',
      },
      { name: 'debug', shorthand: 'D', kind: bool, usage: 'Enable debug mode' },
      { name: 'host', shorthand: 'H', kind: list, usage: 'Daemon socket to connect to' },
      {
        name: 'log-level',
        shorthand: 'l',
        kind: string,
        usage: 'Set the logging level ("debug", "info", "warn", "error", "fatal")',
        defaultValue: 'info',
      },
      { name: 'tls', kind: bool, usage: 'Use TLS; implied by --tlsverify' },
      {
        name: 'tlscacert',
        kind: string,
        usage: 'Trust certs signed only by this CA',
        defaultValue: `${folder}/ca.pem`,
      },
      {
        name: 'tlscert',
        kind: string,
        usage: 'Path to TLS certificate file',
        defaultValue: `${folder}/cert.pem`,
      },
      { name: 'tlskey', kind: string, usage: 'Path to TLS key file', defaultValue: `${folder}/key.pem` },
      { name: 'tlsverify', kind: bool, usage: 'Use TLS and verify the remote' },
      { name: 'version', shorthand: 'v', kind: bool, usage: 'Print version information and quit' },
    ],
    commands: [
      { ...containerRun, section: 'common' },
      { ...containerExec, section: 'common' },
      ps,
      build,
      pull,
      push,
      images,
      login,
      logout,
      search,
      version,
      info,
      ...unsupportedGroups,
      container,
      context,
      image,
      network,
      system,
      volume,
      config,
      node,
      secret,
      service,
      stack,
      swarm,
      events,
      inspect,
      ...containerCommands,
      ...imageCommands,
    ],
  };
}

/** The command tree for callers that only need names and flags. */
export const root: Command = rootCommand('/root/.docker');
