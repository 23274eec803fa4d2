// docker pull, docker image pull

import type { PullProgress } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { canonicalImage, type ImageReference, parseImage, withDefaultTag } from '../../model/images/image.ts';
import { call, parseResponse } from '../client.ts';
import { type Command, exactly, type Invocation } from '../command-line/command.ts';
import { platformFlag } from '../command-line/common-flags.ts';
import { bool } from '../command-line/flag.ts';
import { CommandFailure } from '../failure.ts';
import { eachLine } from '../lines.ts';
import { registryAuth } from '../service/auth.ts';

/** docker image pull */
export const imagePull: Command = {
  name: 'pull',
  usage: '[OPTIONS] NAME[:TAG|@DIGEST]',
  short: 'Download an image from a registry',
  aliasesHelp: 'docker image pull, docker pull',
  arity: exactly(1),
  flags: [
    {
      name: 'all-tags',
      shorthand: 'a',
      kind: bool,
      usage: 'Download all tagged images in the repository',
    },
    {
      name: 'disable-content-trust',
      kind: bool,
      usage: 'Skip image verification',
      defaultValue: 'true',
    },
    platformFlag,
    { name: 'quiet', shorthand: 'q', kind: bool, usage: 'Suppress verbose output' },
  ],
  run,
};

export const pull: Command = { ...imagePull, section: 'common' };

function* run(invocation: Invocation): Fiber<number> {
  const { args, flags, host } = invocation;
  const image = parseImage(args[0] ?? '');
  const all = flags.on('all-tags');
  const quiet = flags.on('quiet');
  const isBare = image.tag === undefined && image.digest === undefined;
  if (all && !isBare) throw new CommandFailure("tag can't be used with --all-tags/-a");
  const wanted = all ? image : withDefaultTag(image);
  if (!all && isBare && !quiet) host.out('Using default tag: latest\n');
  yield* pullImage(wanted, invocation, quiet ? () => {} : host.out);
  host.out(`${canonicalImage(wanted)}\n`);
  return 0;
}

/** Pulls an image for the command's `--platform`. Without a tag or digest, it pulls all tags. */
export function* pullImage(
  image: ImageReference,
  { flags, client, host }: Invocation,
  out: (text: string) => void,
): Fiber<void> {
  const repository = canonicalImage({ domain: image.domain, path: image.path });
  const query = {
    fromImage: repository,
    platform: flags.text('platform') || undefined,
    tag: image.digest ?? image.tag,
  };
  const headers = new Map([['x-registry-auth', registryAuth(repository, host)]]);
  const response = yield* call(client, { method: 'POST', path: '/images/create', query, headers });
  yield* eachLine(response, (line) => printProgress(parseResponse(line), out));
}

/** A pull or push message. Transfer progress, which docker shows only on a terminal, is omitted. */
interface Progress extends PullProgress {
  /** A result for programs. */
  readonly aux?: unknown;
  readonly progressDetail?: { readonly current?: number };
}

/** @throws CommandFailure if the message reports an error */
export function printProgress(message: Progress, out: (text: string) => void): void {
  const { status = '', id, errorDetail, error, progressDetail } = message;
  const failure = errorDetail?.message ?? error;
  if (failure !== undefined) throw new CommandFailure(failure);
  if (progressDetail?.current || message.aux !== undefined) return;
  out(`${id ? `${id}: ` : ''}${status}\n`);
}
