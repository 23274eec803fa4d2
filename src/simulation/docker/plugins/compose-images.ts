// docker compose build, push and pull. Each runs the docker command of that name for one service after another.

import type { Fiber } from '../../engine/fiber.ts';
import { absolute } from '../../text/path.ts';
import type { Command, Invocation } from '../command-line/command.ts';
import { asProgress, delegate } from '../command-line/delegate.ts';
import { bool, type Flag, list, string } from '../command-line/flag.ts';
import { imageBuild } from '../commands/build.ts';
import { imagePull } from '../commands/pull.ts';
import { imagePush } from '../commands/push.ts';
import type { Section } from '../compose/config.ts';
import { imageOf, type Project, withEnvFiles } from '../compose/project/project.ts';
import { mappingAt, pairsAt, stringAt, stringsAt } from '../compose/read.ts';
import type { Mapping } from '../compose/value.ts';
import { CommandFailure } from '../failure.ts';
import { hiddenFlags, refuseFlags } from './limits.ts';

type Loader = (invocation: Invocation) => Project;

const usage = '[OPTIONS] [SERVICE...]';
const quiet: Flag = { name: 'quiet', shorthand: 'q', kind: bool, usage: 'Print no progress' };
const includeDeps: Flag = {
  name: 'include-deps',
  kind: bool,
  usage: 'Include the dependencies of the services',
};

export function composeBuild(load: Loader): Command {
  const refused = hiddenFlags(bool, 'check dry-run print');
  return {
    name: 'build',
    usage,
    short: 'Build the images of services',
    flags: [
      quiet,
      { ...includeDeps, name: 'with-dependencies' },
      { name: 'build-arg', kind: list, usage: 'Set a variable of the build' },
      { name: 'pull', kind: bool, usage: 'Pull the base images again' },
      { name: 'push', kind: bool, usage: 'Push the images' },
      ...hiddenFlags(bool, 'compress force-rm no-cache no-rm parallel'),
      ...hiddenFlags(string, 'builder memory progress provenance sbom ssh'),
      ...refused,
    ],
    *run(invocation) {
      refuseFlags(refused, invocation.flags, invocation);
      const project = load(invocation);
      for (const [name, service] of chosen(project, invocation, 'with-dependencies'))
        yield* buildService(service, imageOf(project, name), asProgress(invocation));
      return 0;
    },
  };
}

function* buildService(service: Mapping, image: string, invocation: Invocation): Fiber<void> {
  const build = mappingAt(service, 'build');
  if (build === undefined) return;
  const { flags, host } = invocation;
  const context = stringAt(build, 'context');
  const inline = stringAt(build, 'dockerfile_inline');
  const pairs = (key: string) => pairsAt(build, key).map((pair) => pair.join('='));
  yield* delegate({ ...invocation, host: { ...host, stdin: () => inline } }, imageBuild, context, {
    'build-arg': [...pairs('args'), ...flags.list('build-arg')],
    file: [inline === '' ? absolute(stringAt(build, 'dockerfile'), context) : '-'],
    label: pairs('labels'),
    platform: service.has('platform') ? [stringAt(service, 'platform')] : stringsAt(build, 'platforms'),
    pull: flags.list('pull'),
    push: service.has('image') ? flags.list('push') : [],
    tag: [image, ...stringsAt(build, 'tags')],
    target: [stringAt(build, 'target')],
  });
}

export function composePush(load: Loader): Command {
  return {
    name: 'push',
    usage,
    short: 'Push the images of services that have both `build` and `image`',
    flags: [
      quiet,
      includeDeps,
      { name: 'ignore-push-failures', kind: bool, usage: 'Continue after an error' },
    ],
    *run(invocation) {
      // Compose rejects a missing env file here too.
      const project = withEnvFiles(load(invocation), invocation.host);
      for (const service of chosen(project, invocation, includeDeps.name).values()) {
        const build = mappingAt(service, 'build');
        if (build === undefined || !service.has('image')) continue;
        for (const tag of [stringAt(service, 'image'), ...stringsAt(build, 'tags')])
          yield* transfer(imagePush, tag, invocation, invocation.flags.on('ignore-push-failures'));
      }
      return 0;
    },
  };
}

export function composePull(load: Loader): Command {
  const refused = [...hiddenFlags(string, 'policy'), ...hiddenFlags(bool, 'dry-run')];
  return {
    name: 'pull',
    usage,
    short: 'Pull the images of services',
    flags: [
      quiet,
      includeDeps,
      { name: 'ignore-buildable', kind: bool, usage: 'Skip services that have `build`' },
      { name: 'ignore-pull-failures', kind: bool, usage: 'Continue after an error' },
      ...hiddenFlags(bool, 'no-parallel parallel'),
      ...refused,
    ],
    *run(invocation) {
      const { flags } = invocation;
      refuseFlags(refused, flags, invocation);
      for (const service of chosen(load(invocation), invocation, includeDeps.name).values()) {
        const isBuildable = service.has('build');
        const isLocal =
          !service.has('image') || ['never', 'build'].includes(stringAt(service, 'pull_policy'));
        if (isLocal || (isBuildable && flags.on('ignore-buildable'))) continue;
        yield* transfer(imagePull, stringAt(service, 'image'), invocation, flags.on('ignore-pull-failures'));
      }
      return 0;
    },
  };
}

function chosen({ services }: Project, { args, flags }: Invocation, dependenciesFlag: string): Section {
  if (args.length === 0 || flags.on(dependenciesFlag)) return services;
  return new Map([...services].filter(([name]) => args.includes(name)));
}

function* transfer(command: Command, image: string, invocation: Invocation, mayFail: boolean): Fiber<void> {
  try {
    yield* delegate(asProgress(invocation), command, image);
  } catch (error) {
    if (!mayFail || !(error instanceof CommandFailure)) throw error;
    invocation.host.err(`${error.message}\n`);
  }
}
