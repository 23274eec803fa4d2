// docker commit, docker container commit

import { postJson } from '../client.ts';
import { between, type Command } from '../command-line/command.ts';
import { bool, list, string } from '../command-line/flag.ts';

export const containerCommit: Command = {
  name: 'commit',
  usage: '[OPTIONS] CONTAINER [REPOSITORY[:TAG]]',
  short: "Create a new image from a container's changes",
  aliasesHelp: 'docker container commit, docker commit',
  interspersed: false,
  arity: between(1, 2),
  flags: [
    {
      name: 'author',
      shorthand: 'a',
      kind: string,
      usage: 'Author (e.g., "John Hannibal Smith <hannibal@a-team.com>")',
    },
    {
      name: 'change',
      shorthand: 'c',
      kind: list,
      usage: 'Apply Dockerfile instruction to the created image',
    },
    { name: 'message', shorthand: 'm', kind: string, usage: 'Commit message' },
    {
      name: 'pause',
      shorthand: 'p',
      kind: bool,
      defaultValue: 'true',
      usage: 'Pause container during commit',
    },
  ],
  *run({ args: [container = '', repo], flags, client, host }) {
    const changes = flags.list('change').join('\n') || undefined;
    const query = {
      author: flags.text('author') || undefined,
      changes,
      comment: flags.text('message') || undefined,
      container,
      pause: flags.on('pause') ? undefined : '0',
      repo,
    };
    const { Id } = yield* postJson<{ readonly Id: string }>(client, '/commit', {}, query);
    host.out(`${Id}\n`);
    return 0;
  },
};
