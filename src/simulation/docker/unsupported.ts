// Docker commands that are not simulated. They are listed in help, and fail with a message when run.

import type { Command } from './command-line/command.ts';
import { imageBuild } from './commands/build.ts';
import { CommandFailure } from './failure.ts';
import { immediate } from './immediate.ts';
import { omit } from './process.ts';

const failUnsupported = immediate(({ path, host }) => {
  throw new CommandFailure(omit(host, `${path}: not simulated in swarmlab`));
});

/** A command that accepts any arguments and always fails as unsupported. */
export function unsupportedCommand(name: string, short: string, overrides: Partial<Command> = {}): Command {
  return { name, short, disableFlagParsing: true, run: failUnsupported, ...overrides };
}

function group(
  name: string,
  short: string,
  commands: readonly Command[],
  overrides: Partial<Command> = {},
): Command {
  return { name, short, section: 'management', commands, ...overrides };
}

/** Unsupported subcommands of both `docker` and `docker container`. */
export const unsupportedContainerCommands: readonly Command[] = [
  unsupportedCommand(
    'attach',
    'Attach local standard input, output, and error streams to a running container',
  ),
  unsupportedCommand('diff', "Inspect changes to files or directories on a container's filesystem"),
  unsupportedCommand('export', "Export a container's filesystem as a tar archive"),
];

/** Unsupported subcommands of both `docker` and `docker image`. */
export const unsupportedImageCommands: readonly Command[] = [
  unsupportedCommand('history', 'Show the history of an image'),
  unsupportedCommand('import', 'Import the contents from a tarball to create a filesystem image'),
];

export const search = unsupportedCommand('search', 'Search Docker Hub for images', { section: 'common' });

const manifestHelp = `The **docker manifest** command has subcommands for managing image manifests and
manifest lists. A manifest list allows you to use one name to refer to the same image
built for multiple architectures.

To see help for a subcommand, use:

    docker manifest CMD --help

For full details on using docker manifest lists, see the registry v2 specification.

EXPERIMENTAL:
  docker manifest is an experimental feature.
  Experimental features provide early access to product functionality. These
  features may change between releases without warning, or can be removed from a
  future release. Learn more about experimental features in our documentation:
  https://docs.docker.com/go/experimental/`;

export const unsupportedGroups: readonly Command[] = [
  group(
    'builder',
    'Manage builds',
    [imageBuild, unsupportedCommand('prune', 'Remove build cache', { version: '1.39' })],
    {
      version: '1.31',
    },
  ),
  group(
    'checkpoint',
    'Manage checkpoints',
    [
      unsupportedCommand('create', 'Create a checkpoint from a running container'),
      unsupportedCommand('ls', 'List checkpoints for a container'),
      unsupportedCommand('rm', 'Remove a checkpoint'),
    ],
    { experimental: true },
  ),
  group(
    'manifest',
    'Manage Docker image manifests and manifest lists',
    [
      unsupportedCommand('annotate', 'Add additional information to a local image manifest'),
      unsupportedCommand('create', 'Create a local manifest list for annotating and pushing to a registry'),
      unsupportedCommand('inspect', 'Display an image manifest, or manifest list'),
      unsupportedCommand('push', 'Push a manifest list to a repository'),
      unsupportedCommand('rm', 'Delete one or more manifest lists from local storage'),
    ],
    { usage: 'COMMAND', long: manifestHelp },
  ),
  group(
    'plugin',
    'Manage plugins',
    [
      unsupportedCommand(
        'create',
        'Create a plugin from a rootfs and configuration. Plugin data directory must contain config.json and rootfs directory.',
      ),
      unsupportedCommand('disable', 'Disable a plugin'),
      unsupportedCommand('enable', 'Enable a plugin'),
      unsupportedCommand('inspect', 'Display detailed information on one or more plugins'),
      unsupportedCommand('install', 'Install a plugin'),
      unsupportedCommand('ls', 'List plugins'),
      unsupportedCommand('push', 'Push a plugin to a registry'),
      unsupportedCommand('rm', 'Remove one or more plugins'),
      unsupportedCommand('set', 'Change settings for a plugin'),
      unsupportedCommand('upgrade', 'Upgrade an existing plugin', { version: '1.26' }),
    ],
    { version: '1.25' },
  ),
  group('trust', 'Manage trust on Docker images', [
    group('key', 'Manage keys for signing Docker images', [
      unsupportedCommand('generate', 'Generate and load a signing key-pair'),
      unsupportedCommand('load', 'Load a private key file for signing'),
    ]),
    group('signer', 'Manage entities who can sign Docker images', [
      unsupportedCommand('add', 'Add a signer'),
      unsupportedCommand('remove', 'Remove a signer'),
    ]),
    unsupportedCommand('inspect', 'Return low-level information about keys and signatures'),
    unsupportedCommand('revoke', 'Remove trust for an image'),
    unsupportedCommand('sign', 'Sign an image'),
  ]),
];
