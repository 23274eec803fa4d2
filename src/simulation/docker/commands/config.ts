// docker config

import { config as configType } from '../../engine/api/file.ts';
import { decodeBase64, encodeBase64 } from '../../model/encoding/base64.ts';
import { quote } from '../../model/encoding/quote.ts';
import { exactly } from '../command-line/command.ts';
import { readContent } from '../content.ts';
import { CommandFailure, withErrorPrefixSync } from '../failure.ts';
import { capitalise } from '../output/format.ts';
import type { DockerHost } from '../process.ts';
import { createFile, creationFlags, fileCommand, labelLines, type SwarmFile } from '../swarm/files.ts';
import { printTime } from '../template/time.ts';

export const config = fileCommand({
  noun: 'config',
  version: '1.30',
  create: {
    name: 'create',
    usage: '[OPTIONS] CONFIG file|-',
    short: 'Create a config from a file or STDIN',
    arity: exactly(2),
    flags: creationFlags('config', '1.30'),
    run: (invocation) => {
      const [, path = ''] = invocation.args;
      return createFile('config', invocation, { Data: encodeBase64(readConfig(path, invocation.host)) });
    },
  },
  // The typo is in docker 28.2.2.
  inspectLabel: 'contig',
  columns: [],
  type: configType,
  pretty,
});

/** @throws CommandFailure */
function readConfig(path: string, host: DockerHost): string {
  return withErrorPrefixSync(`Error reading content from ${quote(path)}`, () => {
    if (path === '') throw new CommandFailure('config file is required');
    return readContent(path, host);
  });
}

function pretty({ ID, CreatedAt, UpdatedAt, Spec }: SwarmFile): string {
  const lines = [
    `ID:\t\t\t${ID}`,
    `Name:\t\t\t${Spec.Name ?? ''}`,
    ...labelLines(Spec.Labels),
    `Created at:            \t${capitalise(printTime(CreatedAt))}`,
    `Updated at:            \t${capitalise(printTime(UpdatedAt))}`,
    'Data:',
    decodeBase64(Spec.Data ?? ''),
  ];
  return `${lines.join('\n')}\n`;
}
