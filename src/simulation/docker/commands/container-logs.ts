// docker logs, docker container logs

import type { Fiber } from '../../engine/fiber.ts';
import { call, fetchJson } from '../client.ts';
import { type Command, exactly, type Invocation } from '../command-line/command.ts';
import { logFlags } from '../command-line/common-flags.ts';
import { bool, string } from '../command-line/flag.ts';
import { flagTimestamp } from '../command-line/timestamp.ts';
import { objectPath } from '../object-path.ts';
import { copyChunks, copyFrames, withChunks } from '../service/log-frames.ts';

export const containerLogs: Command = {
  name: 'logs',
  usage: '[OPTIONS] CONTAINER',
  short: 'Fetch the logs of a container',
  aliasesHelp: 'docker container logs, docker logs',
  arity: exactly(1),
  flags: [
    { name: 'details', kind: bool, usage: 'Show extra details provided to logs' },
    {
      name: 'until',
      kind: string,
      usage:
        'Show logs before a timestamp (e.g. "2013-01-02T13:23:37Z") or relative (e.g. "42m" for 42 minutes)',
      version: '1.35',
    },
    ...logFlags,
  ],
  run,
};

function* run({ args: [reference = ''], flags, client, host }: Invocation): Fiber<number> {
  const { Id, Config } = yield* fetchJson<{
    readonly Id: string;
    readonly Config: { readonly Tty: boolean };
  }>(client, `${objectPath('container', reference)}/json`);
  const queryFlag = (name: string): string | undefined => (flags.on(name) ? '1' : undefined);
  const query = {
    stdout: '1',
    stderr: '1',
    since: flagTimestamp(flags, 'since', host.now()),
    until: flagTimestamp(flags, 'until', host.now()),
    timestamps: queryFlag('timestamps'),
    details: queryFlag('details'),
    follow: queryFlag('follow'),
    tail: flags.text('tail'),
  };
  const response = yield* call(client, { method: 'GET', path: `/containers/${Id}/logs`, query });
  const copy = Config.Tty ? copyChunks : copyFrames;
  yield* withChunks(response, (nextPiece) => copy(nextPiece, host));
  return 0;
}
