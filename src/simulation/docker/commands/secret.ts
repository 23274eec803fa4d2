// docker secret

import { secret as secretType } from '../../engine/api/file.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { encodeBase64 } from '../../model/encoding/base64.ts';
import { between, type Invocation } from '../command-line/command.ts';
import { string } from '../command-line/flag.ts';
import { readContent } from '../content.ts';
import { CommandFailure } from '../failure.ts';
import { capitalise } from '../output/format.ts';
import {
  createFile,
  creationFlags,
  driverNamed,
  fileCommand,
  labelLines,
  type SwarmFile,
} from '../swarm/files.ts';
import { printTime } from '../template/time.ts';

export const secret = fileCommand({
  noun: 'secret',
  version: '1.25',
  create: {
    name: 'create',
    usage: '[OPTIONS] SECRET [file|-]',
    short: 'Create a secret from a file or STDIN as content',
    arity: between(1, 2),
    flags: [
      { name: 'driver', shorthand: 'd', kind: string, usage: 'Secret driver', version: '1.31' },
      ...creationFlags('secret', '1.25'),
    ],
    run: create,
  },
  inspectLabel: 'secret',
  columns: [['Driver', 'DRIVER', ({ file }) => file.Spec.Driver?.Name ?? '']],
  type: secretType,
  pretty,
});

/** Requires either a driver, which provides the content, or a file. */
function create(invocation: Invocation): Fiber<number> {
  const { args, flags, host } = invocation;
  const [, path = ''] = args;
  const driver = flags.text('driver');
  if (driver === '' && path === '') throw new CommandFailure('secret file is required');
  if (driver !== '' && path !== '') {
    throw new CommandFailure('When using secret driver secret data must be empty');
  }
  return createFile('secret', invocation, {
    Data: path === '' ? undefined : encodeBase64(readContent(path, host)),
    Driver: driverNamed(driver),
  });
}

function pretty({ ID, CreatedAt, UpdatedAt, Spec }: SwarmFile): string {
  const lines = [
    `ID:              ${ID}`,
    `Name:              ${Spec.Name ?? ''}`,
    ...labelLines(Spec.Labels),
    `Driver:            ${Spec.Driver?.Name ?? ''}`,
    `Created at:        ${capitalise(printTime(CreatedAt))}`,
    `Updated at:        ${capitalise(printTime(UpdatedAt))}`,
  ];
  return `${lines.join('\n')}\n`;
}
