// The effect of each Dockerfile instruction on an image's configuration. An instruction is checked when it is
// read, before the build starts, and its variables are substituted when it is applied.

import { millisecond, parseDuration } from '../../model/duration.ts';
import { ParseFailure } from '../../model/failure.ts';
import type { ImageConfig } from '../../model/images/image-config.ts';
import { makeLabels, splitPair } from '../../model/labels.ts';
import { parseSignal } from '../../model/signal.ts';
import type { HealthCheck } from '../../model/spec.ts';
import { absolute } from '../../text/path.ts';
import { type Instruction, jsonArray, splitFirstWord } from './dockerfile.ts';
import { splitWords } from './words.ts';

/** What an instruction sees of the stage that it is applied to. */
interface StageView {
  readonly config: ImageConfig;
  /** Whether this stage has had a `CMD`. */
  readonly hasCmd: boolean;
  readonly expand: (word: string) => string;
}

/** Returns the changes to the configuration. */
export type Step = (stage: StageView) => Partial<ImageConfig>;

/** Instructions that are accepted but not run. */
export const skippedKeywords: readonly string[] = ['RUN', 'COPY', 'ADD', 'ONBUILD'];

/**
 * Reads any instruction except `FROM` and `ARG`.
 * @throws ParseFailure
 */
export function readStep(instruction: Instruction, escapeCharacter: string): Step {
  const { keyword, argument } = instruction;
  if (argument === '' && !['CMD', 'ENTRYPOINT', 'RUN'].includes(keyword)) {
    const exactlyOne = ['MAINTAINER', 'STOPSIGNAL', 'USER', 'WORKDIR'].includes(keyword);
    throw new ParseFailure(`${keyword} requires ${exactlyOne ? 'exactly' : 'at least'} one argument`);
  }
  switch (keyword) {
    case 'ENV': {
      const pairs = readPairs(instruction, escapeCharacter);
      return ({ config, expand }) => {
        const env = new Map([...variablesOf(config), ...expandPairs(pairs, expand)]);
        return { env: [...env].map(([name, value]) => `${name}=${value}`) };
      };
    }
    case 'LABEL': {
      const pairs = readPairs(instruction, escapeCharacter);
      return ({ config, expand }) => ({
        labels: makeLabels([...config.labels, ...expandPairs(pairs, expand)]),
      });
    }
    case 'CMD': {
      const command = readCommand(argument);
      return ({ config }) => ({ cmd: command(config) });
    }
    case 'ENTRYPOINT': {
      const command = readCommand(argument);
      // An entrypoint drops the inherited command, so nothing unknown is left of the base image's.
      return ({ config, hasCmd }) => ({
        entrypoint: command(config),
        cmd: hasCmd ? config.cmd : [],
        commandKnown: true,
      });
    }
    case 'SHELL': {
      const shell = readStrings(argument);
      if (shell === undefined) throw new ParseFailure('SHELL requires the arguments to be in JSON form');
      if (shell.length === 0) throw new ParseFailure('SHELL requires at least one argument');
      return () => ({ shell });
    }
    case 'HEALTHCHECK': {
      const healthCheck = readHealthCheck(instruction);
      return () => ({ healthCheck });
    }
    case 'EXPOSE':
      return ({ config, expand }) => {
        const ports = expand(argument)
          .split(/\s+/)
          .filter((port) => port !== '');
        return { exposedPorts: union(config.exposedPorts, ports.flatMap(readPorts)) };
      };
    case 'VOLUME': {
      const words = readStrings(argument) ?? argument.split(/\s+/);
      return ({ config, expand }) => {
        const paths = words.map((word) => expand(word).trim());
        if (paths.includes('')) throw new ParseFailure('VOLUME specified can not be an empty string');
        return { volumes: union(config.volumes, paths) };
      };
    }
    case 'STOPSIGNAL':
      return ({ expand }) => {
        const stopSignal = expand(argument);
        parseSignal(stopSignal);
        return { stopSignal };
      };
    case 'USER':
      return ({ expand }) => ({ user: expand(argument) });
    case 'WORKDIR':
      return ({ config, expand }) => ({ workingDir: resolvePath(config.workingDir, expand(argument)) });
    case 'COPY':
    case 'ADD':
      if ((readStrings(argument) ?? argument.split(/\s+/)).length < 2) {
        const reason = 'but only one was provided. Destination could not be determined';
        throw new ParseFailure(`${keyword} requires at least two arguments, ${reason}`);
      }
      return () => ({ contents: 'unknown' });
    case 'RUN':
      return () => ({ contents: 'unknown' });
    default:
      return () => ({});
  }
}

type Pair = readonly [name: string, value: string];

export function variablesOf({ env }: ImageConfig): readonly Pair[] {
  return env.map(splitPair);
}

/** `name=value ...`, or the older form `name value`. */
function readPairs({ keyword, argument }: Instruction, escapeCharacter: string): readonly Pair[] {
  const words = splitWords(argument, escapeCharacter);
  if (!words[0]?.includes('=')) {
    const pair = splitFirstWord(argument);
    if (pair[1] === '') throw new ParseFailure(`${keyword} must have two arguments`);
    return [pair];
  }
  return words.map((word) => {
    if (word.startsWith('=')) throw new ParseFailure(`${keyword} names can not be blank`);
    if (word.includes('=')) return splitPair(word);
    throw new ParseFailure(
      `Syntax error - can't find = in ${JSON.stringify(word)}. Must be of the form: name=value`,
    );
  });
}

function expandPairs(pairs: readonly Pair[], expand: StageView['expand']): readonly Pair[] {
  return pairs.map(([name, value]) => [expand(name), expand(value)]);
}

/** The exec form of an argument; undefined for the shell form. */
function readStrings(argument: string): readonly string[] | undefined {
  const items = jsonArray(argument);
  if (items === undefined || items.every((item) => typeof item === 'string')) return items;
  throw new ParseFailure('when using JSON array syntax, arrays must be comprised of strings only');
}

function readCommand(argument: string): (config: ImageConfig) => readonly string[] {
  const words = readStrings(argument);
  return ({ shell = ['/bin/sh', '-c'] }) => words ?? [...shell, argument];
}

function readHealthCheck({ argument, flags }: Instruction): HealthCheck {
  const [word, command] = splitFirstWord(argument);
  const type = word.toUpperCase();
  const duration = (name: string): number => {
    const time = parseDuration(flags.get(name) || '0');
    if (time === 0 || time >= millisecond) return time;
    throw new ParseFailure(`Interval "${name}" cannot be less than 1ms`);
  };
  const retries = flags.get('retries') || '0';
  if (!/^[+-]?\d{1,9}$/.test(retries)) {
    throw new ParseFailure(`strconv.ParseInt: parsing ${JSON.stringify(retries)}: invalid syntax`);
  }
  if (Number(retries) < 0) throw new ParseFailure(`--retries cannot be negative (${retries})`);
  return {
    test: healthTest(type, command),
    interval: duration('interval'),
    timeout: duration('timeout'),
    retries: Math.abs(Number(retries)),
    startPeriod: duration('start-period'),
    startInterval: duration('start-interval'),
  };
}

function healthTest(type: string, command: string): readonly string[] {
  if (type === 'NONE') {
    if (command !== '') throw new ParseFailure('HEALTHCHECK NONE takes no arguments');
    return ['NONE'];
  }
  if (type !== 'CMD') throw new ParseFailure(`Unknown type ${JSON.stringify(type)} in HEALTHCHECK (try CMD)`);
  const words = readStrings(command);
  if ((words ?? command).length === 0) throw new ParseFailure('Missing command after HEALTHCHECK CMD');
  return words === undefined ? ['CMD-SHELL', command] : ['CMD', ...words];
}

/** `80`, `53/udp` or `8000-8010`. A host port before a colon is ignored. */
function readPorts(text: string): readonly string[] {
  const [range = '', protocol = ''] = text
    .slice(text.lastIndexOf(':') + 1)
    .toLowerCase()
    .split('/');
  const [, from, to = from] = /^(\d+)(?:-(\d+))?$/.exec(range) ?? [];
  const [first, last] = [Number(from), Number(to)];
  if (!(first <= last && last <= 65_535)) throw new ParseFailure(`invalid containerPort: ${range}`);
  if (!['', 'tcp', 'udp', 'sctp'].includes(protocol)) throw new ParseFailure(`invalid proto: ${protocol}`);
  return Array.from({ length: last - first + 1 }, (_, offset) => `${first + offset}/${protocol || 'tcp'}`);
}

function union(first: readonly string[], second: readonly string[]): readonly string[] {
  return [...new Set([...first, ...second])].sort((a, b) => (a < b ? -1 : 1));
}

function resolvePath(base: string, path: string): string {
  if (path === '') throw new ParseFailure('cannot normalize nothing');
  return absolute(path, base);
}
