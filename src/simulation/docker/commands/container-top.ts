// docker top, docker container top

import type { ProcessList } from '../../engine/api/container.ts';
import { fetchJson } from '../client.ts';
import { atLeast, type Command } from '../command-line/command.ts';
import { objectPath } from '../object-path.ts';
import { alignColumns } from '../output/table.ts';

export const containerTop: Command = {
  name: 'top',
  usage: 'CONTAINER [ps OPTIONS]',
  short: 'Display the running processes of a container',
  aliasesHelp: 'docker container top, docker top',
  interspersed: false,
  arity: atLeast(1),
  *run({ args: [container = '', ...options], client, host }) {
    const path = `${objectPath('container', container)}/top`;
    const query = { ps_args: options.join(' ') || undefined };
    const { Titles, Processes } = yield* fetchJson<ProcessList>(client, path, query);
    const lines = [Titles, ...Processes].map((cells) => `${cells.join('\t')}\n`);
    host.out(alignColumns(lines.join(''), { minWidth: 20, padding: 3 }));
    return 0;
  },
};
