// docker save and docker load, also below docker image

import { absolute } from '../../text/path.ts';
import { call, fetchText, parseResponse, RawBody } from '../client.ts';
import { atLeast, type Command, noArguments } from '../command-line/command.ts';
import { bool, type Flag, string } from '../command-line/flag.ts';
import { platformParameter } from '../command-line/platform.ts';
import { CommandFailure } from '../failure.ts';
import { eachLine } from '../lines.ts';
import type { DockerHost } from '../process.ts';

function platformFlag(verb: string): Flag {
  return {
    name: 'platform',
    kind: string,
    usage: `${verb} only the given platform variant. Formatted as "os[/arch[/variant]]" (e.g., "linux/amd64")`,
    version: '1.48',
  };
}

export const imageSave: Command = {
  name: 'save',
  usage: '[OPTIONS] IMAGE [IMAGE...]',
  short: 'Save one or more images to a tar archive (streamed to STDOUT by default)',
  aliasesHelp: 'docker image save, docker save',
  arity: atLeast(1),
  flags: [
    { name: 'output', shorthand: 'o', kind: string, usage: 'Write to a file, instead of STDOUT' },
    platformFlag('Save'),
  ],
  *run({ args, flags, client, host }) {
    const write = writerOf(host, flags.text('output'));
    const query = { names: args, platform: platformParameter(flags.text('platform')) };
    write(yield* fetchText(client, '/images/get', query));
    return 0;
  },
};

/** @throws CommandFailure if the archive has nowhere to go */
function writerOf({ columns, out, trees, cwd, now }: DockerHost, output: string): (archive: string) => void {
  if (output === '') {
    if (columns === undefined) return out;
    throw new CommandFailure('cowardly refusing to save to a terminal. Use the -o flag or redirect');
  }
  if (trees === undefined) throw new CommandFailure('there are no local files here: leave out --output');
  const path = absolute(output, cwd);
  const folder = absolute('..', path);
  if (trees.kindOf(folder) === undefined)
    throw new CommandFailure(
      `failed to save image: invalid output path: directory ${JSON.stringify(folder)} does not exist`,
    );
  return (content) =>
    trees.put(path, { name: output, kind: 'file', content, mode: 0o600, uid: 0, gid: 0, time: now() });
}

export const imageLoad: Command = {
  name: 'load',
  usage: '[OPTIONS]',
  short: 'Load an image from a tar archive or STDIN',
  aliasesHelp: 'docker image load, docker load',
  arity: noArguments,
  flags: [
    { name: 'input', shorthand: 'i', kind: string, usage: 'Read from tar archive file, instead of STDIN' },
    platformFlag('Load'),
    { name: 'quiet', shorthand: 'q', kind: bool, usage: 'Suppress the load output' },
  ],
  *run({ flags, client, host }) {
    const input = flags.text('input');
    if (input === '' && host.input?.isTerminal)
      throw new CommandFailure('requested load from stdin, but stdin is empty');
    const body = new RawBody(input === '' ? host.stdin() : host.readFile(input));
    // Only the progress of layers is ever suppressed, and there are none.
    const query = { platform: platformParameter(flags.text('platform')), quiet: '1' };
    const response = yield* call(client, { method: 'POST', path: '/images/load', query, body });
    yield* eachLine(response, (line) => host.out(parseResponse<{ readonly stream: string }>(line).stream));
    return 0;
  },
};
