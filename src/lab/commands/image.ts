// `lab image`: configures the simulated behaviour of an image and of the program in it.

import { exactly } from '../../simulation/docker/command-line/command.ts';
import { bool, string, strings } from '../../simulation/docker/command-line/flag.ts';
import type { Flags } from '../../simulation/docker/command-line/flags.ts';
import { failureWith, ScenarioFailure } from '../base/failure.ts';
import { defineImage } from '../operations/setup.ts';
import { type ImageScript, listenAddresses } from '../setup/image.ts';
import { argument, type LabCall, type LabCommand } from './command.ts';
import { cpuPercent, integerRange, oneOf, percent, stopTime, time } from './flag-types.ts';

export const image = {
  name: 'image',
  usage: 'IMAGE',
  short: 'Configure how an image behaves in containers started from now on',
  long: 'By default the image pulls quickly, and its program starts immediately, runs forever and stops when asked to. A well-known image becomes a stand-in that accepts any settings and any port, unless only its pull or its platforms are described.',
  arity: exactly(1),
  flags: [
    {
      name: 'content',
      kind: string,
      usage: 'Content identifier; changing it points the tag to a different image',
    },
    { name: 'on', kind: string, usage: 'Apply to this machine only' },
    { name: 'missing', kind: bool, usage: 'The registry has no such tag' },
    { name: 'denied', kind: bool, usage: 'The registry denies access to the repository' },
    { name: 'private', kind: bool, usage: 'The registry requires credentials' },
    { name: 'pull', kind: time, usage: 'Time to pull the image' },
    { name: 'pull-error', kind: string, usage: 'Pulls fail with this error message' },
    { name: 'platform', kind: strings, usage: 'Platforms that the registry has it for, such as linux/arm64' },
    { name: 'start', kind: time, usage: 'Time to start a container' },
    { name: 'start-error', kind: string, usage: 'Containers fail to start with this error message' },
    { name: 'exit', kind: integerRange(0, 255), usage: 'The program exits with this code' },
    {
      name: 'one-off-exit',
      kind: integerRange(0, 255),
      usage: 'The exit code of docker run --rm; changes no service',
    },
    { name: 'out-of-memory', kind: bool, usage: 'The program is OOM-killed' },
    { name: 'after', kind: time, usage: 'Run time before --exit or --out-of-memory', defaultValue: '0s' },
    { name: 'unhealthy', kind: bool, usage: 'Add a health check that never passes' },
    { name: 'healthy-after', kind: time, usage: 'Add a health check that passes after this time' },
    { name: 'unhealthy-after', kind: time, usage: 'Add a health check that fails after this time' },
    { name: 'stop', kind: stopTime, usage: 'Time to stop, or "ignores" to keep running until killed' },
    {
      name: 'listens-after',
      kind: time,
      usage: "Startup time before the program responds to requests and to its service's health check",
    },
    {
      name: 'listens-on',
      kind: oneOf(...listenAddresses),
      usage: 'Address that the program listens on; with 127.0.0.1, only its own container can connect',
      defaultValue: '0.0.0.0',
    },
    { name: 'response-time', kind: time, usage: 'Time to respond to a request' },
    {
      name: 'response-size',
      kind: string,
      usage: 'Size of each response, such as 100k',
    },
    { name: 'error-percent', kind: percent, usage: 'Percentage of requests that get an error response' },
    {
      name: 'needs',
      kind: string,
      usage: 'Service that the program depends on, such as db:5432 (repeatable)',
    },
    {
      name: 'if-unavailable',
      kind: oneOf('exits', 'waits'),
      usage: 'What the program does if a dependency is unavailable at startup: exits or waits',
      defaultValue: 'exits',
    },
    {
      name: 'cpu-percent',
      kind: cpuPercent,
      usage: 'CPU that the program uses all the time, in docker stats; 100 is one CPU',
    },
    { name: 'cpu-per-request', kind: time, usage: 'CPU time that each request adds' },
    {
      name: 'memory',
      kind: string,
      usage: 'Memory that the program uses, such as 200m; it is killed if that runs out',
    },
    { name: 'log', kind: string, usage: 'Line that the program logs at startup (repeatable)' },
  ],
  run: (call) => {
    const { flags, session } = call;
    checkConflicts(flags);
    defineImage(session, argument(call, 0), imageScript(call), flags.ifGiven('on', flags.text));
  },
} as const satisfies LabCommand;

/** Sets of mutually exclusive flags. */
const exclusiveFlags: readonly (readonly string[])[] = [
  ['missing', 'denied', 'private', 'pull', 'pull-error'],
  ['exit', 'out-of-memory'],
  ['start', 'start-error'],
  ['on', 'one-off-exit'],
  ['unhealthy', 'healthy-after'],
  ['unhealthy', 'unhealthy-after'],
];

/** @throws ScenarioFailure for conflicting or incomplete flags */
function checkConflicts(flags: Flags): void {
  for (const names of exclusiveFlags) {
    const [one, other] = names.filter((name) => flags.changed(name));
    if (other !== undefined)
      throw failureWith(
        { kind: 'flags conflict', flag: `--${one}`, other: `--${other}` },
        `--${one} and --${other} cannot be combined: use only one`,
      );
  }
  if (/^\d/.test(flags.text('pull-error')))
    throw new ScenarioFailure('--pull-error must start with a word, as in "error 503"');
  if (flags.changed('after') && !flags.changed('exit') && !flags.on('out-of-memory')) {
    throw failureWith(
      { kind: 'flag requires', flag: '--after', other: '--exit' },
      '--after requires --exit or --out-of-memory',
    );
  }
  if (flags.changed('if-unavailable') && !flags.changed('needs')) {
    throw failureWith(
      { kind: 'flag requires', flag: '--if-unavailable', other: '--needs' },
      '--if-unavailable requires --needs',
    );
  }
  if (flags.changed('healthy-after') && flags.changed('unhealthy-after')) {
    if (flags.duration('healthy-after') >= flags.duration('unhealthy-after')) {
      throw new ScenarioFailure(
        '--unhealthy-after must be later than --healthy-after, or the container would never be healthy',
      );
    }
  }
}

function imageScript({ flags }: LabCall): ImageScript {
  const pullError = ['missing', 'denied', 'private'].find((name) => flags.on(name));
  const pull = pullError ?? flags.ifGiven('pull-error', flags.text) ?? flags.ifGiven('pull', flags.text);
  const start = flags.ifGiven('start', flags.text);
  const after = flags.text('after');
  const from = flags.ifGiven('healthy-after', flags.text);
  const until = flags.ifGiven('unhealthy-after', flags.text);
  const stop = flags.text('stop');
  return {
    ...(flags.changed('content') && { content: flags.text('content') }),
    ...(pull !== undefined && { pull }),
    ...(flags.changed('platform') && { platforms: flags.slice('platform') }),
    ...(start !== undefined && { start }),
    ...(flags.changed('start-error') && { startError: flags.text('start-error') }),
    ...(flags.changed('one-off-exit') && { oneOffExit: flags.number('one-off-exit') }),
    ...(flags.changed('exit') && { exits: { after, code: flags.number('exit') } }),
    ...(flags.on('out-of-memory') && { exits: { after, outOfMemory: true as const } }),
    ...(flags.on('unhealthy') && { health: 'never' as const }),
    ...((from !== undefined || until !== undefined) && {
      health: {
        after: from ?? flags.ifGiven('listens-after', flags.text) ?? '0s',
        ...(until !== undefined && { until }),
      },
    }),
    ...(stop !== '' && { stop }),
    ...servesScript(flags),
    ...usageScript(flags),
    ...(flags.changed('needs') && {
      needs: flags.list('needs'),
      without: flags.text('if-unavailable') === 'waits' ? 'waits' : 'exits',
    }),
    ...(flags.changed('log') && { logs: flags.list('log').map((line) => ({ after: '0s', line })) }),
  };
}

function servesScript(flags: Flags): Pick<ImageScript, 'serves'> {
  const on = listenAddresses.find((address) => address === flags.ifGiven('listens-on', flags.text));
  const serves = {
    ...(flags.changed('listens-after') && { after: flags.text('listens-after') }),
    ...(flags.changed('response-time') && { in: flags.text('response-time') }),
    ...(flags.changed('response-size') && { bytes: flags.text('response-size') }),
    ...(on !== undefined && { on }),
    ...(flags.changed('error-percent') && { errorPercent: flags.number('error-percent') }),
  };
  return Object.keys(serves).length > 0 ? { serves } : {};
}

function usageScript(flags: Flags): Pick<ImageScript, 'usage'> {
  const usage = {
    ...(flags.changed('cpu-percent') && { cpuPercent: flags.number('cpu-percent') }),
    ...(flags.changed('cpu-per-request') && { cpuPerRequest: flags.text('cpu-per-request') }),
    ...(flags.changed('memory') && { memory: flags.text('memory') }),
  };
  return Object.keys(usage).length > 0 ? { usage } : {};
}
