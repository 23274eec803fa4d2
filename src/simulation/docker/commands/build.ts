// docker build, docker image build, docker builder build

import type { BuildMessage, BuildRequest } from '../../engine/api/image.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { parseImage } from '../../model/images/image.ts';
import { readBuildContext } from '../build-context.ts';
import { call, parseResponse } from '../client.ts';
import { type Command, exactly, type Invocation } from '../command-line/command.ts';
import { platformFlag } from '../command-line/common-flags.ts';
import { asProgress, delegate } from '../command-line/delegate.ts';
import { bool, type Flag, int, labels, list, string, strings, text } from '../command-line/flag.ts';
import { CommandFailure } from '../failure.ts';
import { eachLine } from '../lines.ts';
import { hiddenFlags, refuseFlags } from '../plugins/limits.ts';
import { credentialsOf, type DockerHost, omit } from '../process.ts';
import { registryAuth } from '../service/auth.ts';
import { imagePush } from './push.ts';

/** These only affect caching and the containers of `RUN`, so they are accepted and have no effect. */
const runFlags: readonly Flag[] = [
  { name: 'add-host', kind: list, usage: 'Add a custom host-to-IP mapping ("host:ip")' },
  { name: 'cache-from', kind: strings, usage: 'Images to consider as cache sources' },
  {
    name: 'cgroup-parent',
    kind: string,
    usage: 'Set the parent cgroup for the "RUN" instructions during build',
  },
  { name: 'compress', kind: bool, usage: 'Compress the build context using gzip' },
  { name: 'cpu-period', kind: int, usage: 'Limit the CPU CFS (Completely Fair Scheduler) period' },
  { name: 'cpu-quota', kind: int, usage: 'Limit the CPU CFS (Completely Fair Scheduler) quota' },
  { name: 'cpu-shares', shorthand: 'c', kind: int, usage: 'CPU shares (relative weight)' },
  { name: 'cpuset-cpus', kind: string, usage: 'CPUs in which to allow execution (0-3, 0,1)' },
  { name: 'cpuset-mems', kind: string, usage: 'MEMs in which to allow execution (0-3, 0,1)' },
  { name: 'disable-content-trust', kind: bool, usage: 'Skip image verification', defaultValue: 'true' },
  { name: 'force-rm', kind: bool, usage: 'Always remove intermediate containers' },
  { name: 'isolation', kind: string, usage: 'Container isolation technology' },
  { name: 'memory', shorthand: 'm', kind: text('bytes'), usage: 'Memory limit' },
  {
    name: 'memory-swap',
    kind: text('bytes'),
    usage: 'Swap limit equal to memory plus swap: -1 to enable unlimited swap',
  },
  {
    name: 'network',
    kind: string,
    usage: 'Set the networking mode for the RUN instructions during build',
    defaultValue: 'default',
    version: '1.25',
  },
  { name: 'no-cache', kind: bool, usage: 'Do not use cache when building the image' },
  {
    name: 'rm',
    kind: bool,
    usage: 'Remove intermediate containers after a successful build',
    defaultValue: 'true',
  },
  { name: 'security-opt', kind: strings, usage: 'Security options' },
  { name: 'shm-size', kind: text('bytes'), usage: 'Size of "/dev/shm"' },
  { name: 'ulimit', kind: text('ulimit'), usage: 'Ulimit options', defaultValue: '[]' },
];

const refusedFlags = [
  ...hiddenFlags(list, 'build-context call metadata-file'),
  ...hiddenFlags(bool, 'check'),
];

/** Where Buildx is installed, `docker build` has these too. Only `--push` and `--output` have an effect. */
const buildxFlags: readonly Flag[] = [
  ...hiddenFlags(bool, 'load push squash'),
  ...hiddenFlags(
    list,
    'allow annotation attest builder cache-to no-cache-filter policy progress provenance resource sbom secret ssh',
  ),
  { name: 'output', shorthand: 'o', kind: strings, usage: '', hidden: true },
  ...refusedFlags,
];

/** docker image build */
export const imageBuild: Command = {
  name: 'build',
  usage: '[OPTIONS] PATH | URL | -',
  short: 'Build an image from a Dockerfile',
  aliasesHelp: 'docker image build, docker build, docker builder build',
  arity: exactly(1),
  flags: [
    ...runFlags,
    ...buildxFlags,
    { name: 'build-arg', kind: list, usage: 'Set build-time variables' },
    {
      name: 'file',
      shorthand: 'f',
      kind: string,
      usage: 'Name of the Dockerfile (Default is "PATH/Dockerfile")',
    },
    { name: 'iidfile', kind: string, usage: 'Write the image ID to the file' },
    { name: 'label', kind: labels, usage: 'Set metadata for an image' },
    { ...platformFlag, version: '1.38' },
    { name: 'pull', kind: bool, usage: 'Always attempt to pull a newer version of the image' },
    {
      name: 'quiet',
      shorthand: 'q',
      kind: bool,
      usage: 'Suppress the build output and print image ID on success',
    },
    {
      name: 'tag',
      shorthand: 't',
      kind: { name: 'list', check: parseImage },
      usage: 'Name and optionally a tag in the "name:tag" format',
    },
    { name: 'target', kind: string, usage: 'Set the target build stage to build.' },
  ],
  run: runBuild,
};

export const build: Command = { ...imageBuild, section: 'common' };

export function* runBuild(invocation: Invocation): Fiber<number> {
  const { flags, host } = invocation;
  refuseFlags(refusedFlags, flags, invocation);
  const output = flags.slice('output');
  const other = output.find((field) => !/^(type=(docker|image|registry)|push=(true|false))$/.test(field));
  if (other !== undefined)
    throw new CommandFailure(
      omit(host, `--output ${other} is not simulated`, 'use --tag with --load or --push'),
    );
  const pushes = flags.on('push') || output.includes('type=registry') || output.includes('push=true');
  if (pushes && !flags.changed('tag'))
    throw new CommandFailure('ERROR: tag is needed when pushing to registry');
  yield* buildImage(invocation);
  if (pushes) for (const tag of flags.list('tag')) yield* delegate(asProgress(invocation), imagePush, tag);
  return 0;
}

function* buildImage({ args: [context = ''], flags, client, host }: Invocation): Fiber<void> {
  if (flags.changed('iidfile')) {
    throw new CommandFailure(
      omit(host, 'docker build --iidfile is not simulated', 'use --quiet, which prints the image ID'),
    );
  }
  const platforms = flags.ifGiven('platform', flags.list) ?? [host.env.get('DOCKER_DEFAULT_PLATFORM') ?? ''];
  const { dockerfile, hash } = readBuildContext(host, context, flags.text('file'));
  const body: BuildRequest = {
    Dockerfile: dockerfile,
    ContextHash: hash,
    Tags: flags.list('tag'),
    BuildArgs: readPairs(flags.list('build-arg'), (name) => host.env.get(name)),
    Labels: readPairs(flags.list('label'), () => ''),
    Target: flags.text('target'),
    Platforms: platforms.flatMap((each) => each.split(',')).filter((each) => each !== ''),
    Pull: flags.on('pull'),
    RegistryAuth: authByDomain(host),
  };
  const quiet = flags.on('quiet');
  const response = yield* call(client, { method: 'POST', path: '/build', body });
  yield* eachLine(response, (line) => {
    const { stream, warning, aux, error } = parseResponse<BuildMessage>(line);
    if (error !== undefined) throw new CommandFailure(error);
    if (warning !== undefined) host.err(`WARNING: ${warning}\n`);
    if (stream !== undefined && !quiet) host.out(stream);
    if (aux !== undefined && quiet) host.out(`${aux.ID}\n`);
  });
}

/** @param valueOfName gives the value of a name without `=`; undefined leaves it out */
function readPairs(
  pairs: readonly string[],
  valueOfName: (name: string) => string | undefined,
): Readonly<Record<string, string>> {
  return Object.fromEntries(
    pairs.flatMap((pair) => {
      const [name = '', ...rest] = pair.split('=');
      const value = rest.length > 0 ? rest.join('=') : valueOfName(name);
      return value === undefined ? [] : [[name, value]];
    }),
  );
}

/** The base images are not known yet, so the engine gets the credentials of every registry. */
function authByDomain(host: DockerHost): Readonly<Record<string, string>> {
  const domains = [...credentialsOf(host).keys()].filter((key) =>
    /^[a-z0-9]+([.-]+[a-z0-9]+)*(:\d+)?$/.test(key),
  );
  return Object.fromEntries(
    ['docker.io', ...domains].map((domain) => [domain, registryAuth(`${domain}/image`, host)]),
  );
}
