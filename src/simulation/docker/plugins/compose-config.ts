// `docker compose config`: prints the merged compose files, or lists their services, images, volumes or networks.

import { absolute } from '../../text/path.ts';
import type { Command, Invocation } from '../command-line/command.ts';
import { bool, string } from '../command-line/flag.ts';
import { printProject } from '../compose/project/print.ts';
import { imageOf, type Project, withEnvFiles } from '../compose/project/project.ts';
import { CommandFailure } from '../failure.ts';
import { immediate } from '../immediate.ts';
import { type DockerHost, omit } from '../process.ts';
import { hiddenFlags, refuseFlags } from './limits.ts';

const refusedFlags = [
  ...hiddenFlags(string, 'hash'),
  ...hiddenFlags(bool, 'environment lock-image-digests models profiles resolve-image-digests variables'),
  ...hiddenFlags(bool, 'no-consistency no-env-resolution no-interpolate no-normalize no-path-resolution'),
];

export function composeConfig(load: (invocation: Invocation) => Project): Command {
  return {
    name: 'config',
    usage: '[OPTIONS] [SERVICE...]',
    short: 'Print the merged files, with their variables replaced',
    flags: [
      ...['images', 'networks', 'services', 'volumes'].map((name) => ({
        name,
        kind: bool,
        usage: `List the ${name}`,
      })),
      { name: 'format', kind: string, usage: 'Only yaml is simulated', defaultValue: 'yaml' },
      { name: 'output', shorthand: 'o', kind: string, usage: 'Write to this file' },
      { name: 'quiet', shorthand: 'q', kind: bool, usage: 'Print only errors' },
      ...refusedFlags,
    ],
    run: immediate((invocation) => {
      const { flags, host, path } = invocation;
      refuseFlags(refusedFlags, flags, invocation);
      if (flags.text('format') !== 'yaml')
        throw new CommandFailure(omit(host, `${path} --format ${flags.text('format')} is not simulated`));
      print(load(invocation), invocation);
      return 0;
    }),
  };
}

function print(project: Project, invocation: Invocation): void {
  const { flags, host } = invocation;
  const names = listedNames(project, invocation);
  if (names !== undefined) {
    for (const name of names) host.out(`${name}\n`);
    return;
  }
  const text = printProject(withEnvFiles(project, host));
  // With `--quiet`, the exit code is the only result, so report that the real Compose may reject more files.
  if (flags.on('quiet'))
    omit(
      host,
      'the schema of Compose is checked only in part',
      '`docker stack config` checks a stack file in full',
    );
  else if (flags.changed('output')) writeFile(flags.text('output'), text, host);
  else host.out(text);
}

/** The names that `--services`, `--images`, `--volumes` or `--networks` lists; undefined without these flags. */
function listedNames(project: Project, { flags }: Invocation): Iterable<string> | undefined {
  const services = [...project.services.keys()];
  if (flags.on('services')) return services;
  if (flags.on('images')) return services.map((service) => imageOf(project, service));
  const section = ['volumes', 'networks'].find(flags.on);
  return section && project.resources.get(section)?.keys();
}

function writeFile(name: string, content: string, { trees, cwd, now }: DockerHost): void {
  const path = absolute(name, cwd);
  if (trees?.kindOf(absolute('..', path)) === undefined)
    throw new CommandFailure(`open ${name}: no such file or directory`);
  trees.put(path, { name, kind: 'file', content, mode: 0o644, uid: 0, gid: 0, time: now() });
}
