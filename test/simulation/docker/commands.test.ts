// The command tree, and command-line parsing.

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Command } from '../../../src/simulation/docker/command-line/command.ts';
import { bool, list, string } from '../../../src/simulation/docker/command-line/flag.ts';
import { readFlags } from '../../../src/simulation/docker/command-line/flags.ts';
import { helpText } from '../../../src/simulation/docker/command-line/help.ts';
import { type ParsedArgs, parseCommandLine } from '../../../src/simulation/docker/command-line/parse.ts';
import { root } from '../../../src/simulation/docker/root.ts';
import { inBothTiers } from '../../support/tiers.ts';
import { runDocker } from './process.ts';

interface CommandWithPath {
  readonly path: string;
  readonly command: Command;
}

function all(path: string, command: Command): CommandWithPath[] {
  const inner = (command.commands ?? []).flatMap((each) => all(`${path} ${each.name}`, each));
  return [{ path, command }, ...inner];
}

const commands = all('docker', root);
const abilities = { version: '1.50', experimental: true, swarm: undefined, osType: 'linux' };

describe('the command tree', () => {
  test('has more than 180 commands', () => {
    expect(commands.length).toBeGreaterThan(180);
  });

  test.each(commands)('$path', ({ path, command }) => {
    const names = (command.commands ?? []).flatMap(({ name, aliases = [] }) => [name, ...aliases]);
    expect(new Set(names).size).toBe(names.length);
    const flags = command.flags ?? [];
    expect(new Set(flags.map(({ name }) => name)).size).toBe(flags.length);
    const letters = flags.flatMap(({ shorthand }) => (shorthand === undefined ? [] : [shorthand]));
    expect(new Set(letters).size).toBe(letters.length);
    // A command is either a group with subcommands or has a handler.
    expect(path === 'docker' || (command.run === undefined) === (command.commands !== undefined)).toBe(true);
    const help = helpText(path, command, abilities);
    expect(help).toMatch(/^Usage: {2}docker/);
    expect(help.endsWith('\n') && !help.endsWith('\n\n')).toBe(true);
    for (const { name, kind, defaultValue } of flags) {
      // The default shown in help is a valid value.
      if (defaultValue !== undefined && !['map', 'ipNetSlice', 'stringToString'].includes(kind.name)) {
        expect(() => readFlags(flags, new Map([[name, [defaultValue]]])).text(name)).not.toThrow();
      }
    }
  });
});

const flags = [
  { name: 'all', shorthand: 'a', kind: bool, usage: '' },
  { name: 'name', shorthand: 'n', kind: string, usage: '' },
  { name: 'label', shorthand: 'l', kind: list, usage: '' },
];

function parse(words: readonly string[], interspersed = true): ParsedArgs {
  const { host } = hostOf();
  return parseCommandLine(words, flags, interspersed, host);
}

/** A stub host; none of these flags uses it. */
function hostOf(): { readonly host: Parameters<typeof parseCommandLine>[3] } {
  const never = (): never => {
    throw new Error('nobody needs this');
  };
  return {
    host: {
      endpoint: { request: never },
      ...{ connect: never, now: never, sleep: never, stdin: never, readFile: never, out: never, err: never },
      ...{ env: new Map<string, string>(), cwd: '/', interrupted: never },
      config: { currentContext: '', contexts: new Map(), formats: new Map(), logins: new Map() },
    },
  };
}

const value = fc.string({ unit: fc.constantFrom('a', '=', ',', ' ', 'é'), maxLength: 5 });

describe('command-line parsing', () => {
  test('every flag syntax gives the same value', inBothTiers, () => {
    fc.assert(
      fc.property(value, (given) => {
        const ways = [
          ['--name', given],
          [`--name=${given}`],
          ['-n', given],
          [`-n=${given}`],
          [`-an=${given}`],
        ];
        for (const way of ways) {
          // A bare `-n=` has the value `=`.
          if (given === '' && way.length === 1 && !way[0]?.startsWith('--')) continue;
          expect(readFlags(flags, parse(way).given).text('name')).toBe(given);
        }
      }),
    );
  });

  test('flags and arguments may be mixed, and nothing after -- is a flag', inBothTiers, () => {
    fc.assert(
      fc.property(
        fc.array(value),
        fc.array(fc.constantFrom('x', '-a', '--name', '--', '-')),
        (labels, rest) => {
          const words = labels.flatMap((label, index) => [`--label=${label}`, `argument${index}`]);
          const { given, args, failure } = parse([...words, '--', ...rest]);
          expect(failure).toBeUndefined();
          expect(readFlags(flags, given).list('label')).toEqual(labels);
          expect(args).toEqual([...labels.map((_, index) => `argument${index}`), ...rest]);
        },
      ),
    );
  });

  test('without interspersed flags, the first argument ends flag parsing', () => {
    expect(parse(['-a', 'image', '-n', 'x', '--', '-z'], false)).toMatchObject({
      args: ['image', '-n', 'x', '--', '-z'],
      failure: undefined,
    });
  });

  test('any command line ends with an exit code', inBothTiers, () => {
    const word = fc.constantFrom(
      ...[
        'node',
        'ls',
        'swarm',
        'init',
        'config',
        'create',
        'inspect',
        'network',
        'volume',
        'context',
        'info',
      ],
      ...[
        '-q',
        '-f',
        '--format',
        '{{.ID}}',
        '{{',
        'x=y',
        '--help',
        '-h',
        '--',
        '-',
        '',
        'nope',
        '-H',
        '--bogus',
      ],
    );
    fc.assert(
      fc.property(fc.array(word, { maxLength: 5 }), (args) => {
        expect([0, 1, 64, 125]).toContain(runDocker(args).exitCode);
      }),
      { numRuns: 1_000 },
    );
  });
});
