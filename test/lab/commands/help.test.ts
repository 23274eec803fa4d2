// The list of `lab` commands, and the help of each.

import { describe, expect, test } from 'vitest';
import type { LabCommand } from '../../../src/lab/commands/command.ts';
import { labCommands } from '../../../src/lab/commands/lab.ts';
import { CommandHarness } from './harness.ts';

const stage = new CommandHarness(1, 0);

function paths(commands: readonly LabCommand[], before = ''): readonly (readonly [string, LabCommand])[] {
  return commands.flatMap((command) => {
    const path = `${before}${command.name}`;
    return [[path, command] as const, ...paths(command.commands ?? [], `${path} `)];
  });
}

test('lists all commands', () => {
  expect(paths(labCommands).map(([path]) => path)).toEqual([
    ...[
      'balancer',
      'change-address',
      'clock',
      'close-port',
      'cluster',
      'crash',
      'cut',
      'daemon-restart',
      'delay',
      'drop',
      'expect',
      'explain',
      'faults',
      'faults begin',
      'faults outlast',
      'fork',
      'heal',
      'image',
    ],
    ...[
      'isolate',
      'kill',
      'lead',
      'leave-vxlan',
      'link',
      'load',
      'load-world',
      'log',
      'measure',
      'messages',
      'node',
      'node add',
      'node remove',
      'open-port',
      'outages',
      'partition',
      'pause',
      'plan',
      'program',
      'property',
    ],
    ...[
      'race',
      'random',
      'reboot',
      'record',
      'registry',
      'repair',
      'restart',
      'resume',
      'save',
      'say',
      'seed',
      'slow-disk',
      'slow-joins',
      'status',
      'step',
      'story',
      'tear-write',
      'timeout',
      'verdicts',
      'volume',
      'wait',
      'why-not',
      'wipe',
    ],
  ]);
});

describe.each(paths(labCommands))('%s', (path, { short, flags = [], run }) => {
  test('prints its help and flags without changing the world', () => {
    const { digest } = stage;
    const asked = stage.lab(`${path} --help`);
    expect([asked.exitCode, asked.err]).toEqual([0, '']);
    expect(asked.out).toContain(`Usage:  lab ${path}`);
    expect(asked.out).toContain(short);
    for (const { name } of flags) expect(asked.out).toContain(`--${name}`);
    expect(stage.lab(`help ${path}`)).toEqual(asked);
    expect(stage.lab(`${path} -h`)).toEqual(asked);
    expect(stage.digest).toBe(digest);
  });

  test('rejects an unknown flag', () => {
    if (run === undefined) return;
    const { exitCode, err } = stage.lab(`${path} --nonsense`);
    expect(exitCode).toBe(2);
    expect(err).toMatch(new RegExp(`^lab ${path}: unknown flag: --nonsense\nUsage:  lab ${path}`));
  });
});

test.each(['', '--help', '-h', 'help'])('lab %s lists the commands', (line) => {
  const { exitCode, out, err } = stage.lab(line);
  expect([exitCode, err]).toEqual([0, '']);
  for (const { name, short } of labCommands)
    expect(out).toMatch(new RegExp(`^  ${name} +${short.slice(0, 10)}`, 'm'));
});
