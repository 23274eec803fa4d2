// docker push, docker image push

import type { Fiber } from '../../engine/fiber.ts';
import { canonicalImage, parseImage, withDefaultTag } from '../../model/images/image.ts';
import { call, parseResponse } from '../client.ts';
import { type Command, exactly, type Invocation } from '../command-line/command.ts';
import { bool, string } from '../command-line/flag.ts';
import { platformParameter } from '../command-line/platform.ts';
import { CommandFailure } from '../failure.ts';
import { eachLine } from '../lines.ts';
import { registryAuth } from '../service/auth.ts';
import { printProgress } from './pull.ts';

/** docker image push */
export const imagePush: Command = {
  name: 'push',
  usage: '[OPTIONS] NAME[:TAG]',
  short: 'Upload an image to a registry',
  aliasesHelp: 'docker image push, docker push',
  arity: exactly(1),
  flags: [
    { name: 'all-tags', shorthand: 'a', kind: bool, usage: 'Push all tags of an image to the repository' },
    { name: 'disable-content-trust', kind: bool, usage: 'Skip image signing', defaultValue: 'true' },
    {
      name: 'platform',
      kind: string,
      usage: `Push a platform-specific manifest as a single-platform image to the registry.
Image index won't be pushed, meaning that other manifests, including attestations won't be preserved.
'os[/arch[/variant]]': Explicit platform (eg. linux/amd64)`,
      version: '1.46',
    },
    { name: 'quiet', shorthand: 'q', kind: bool, usage: 'Suppress verbose output' },
  ],
  run,
};

export const push: Command = { ...imagePush, section: 'common' };

function* run({ args: [name = ''], flags, client, host }: Invocation): Fiber<number> {
  const image = parseImage(name);
  const all = flags.on('all-tags');
  const quiet = flags.on('quiet');
  const isBare = image.tag === undefined && image.digest === undefined;
  if (all && !isBare) throw new CommandFailure("tag can't be used with --all-tags/-a");
  if (image.digest !== undefined) throw new CommandFailure('cannot push a digest reference');
  const wanted = all ? image : withDefaultTag(image);
  if (!all && isBare && !quiet) host.out('Using default tag: latest\n');
  const path = `/images/${canonicalImage({ domain: image.domain, path: image.path })}/push`;
  const headers = new Map([['x-registry-auth', registryAuth(name, host)]]);
  const response = yield* call(client, {
    method: 'POST',
    path,
    query: { platform: platformParameter(flags.text('platform')), tag: wanted.tag },
    headers,
  });
  yield* eachLine(response, (line) => printProgress(parseResponse(line), quiet ? () => {} : host.out));
  if (quiet) host.out(`${canonicalImage(wanted)}\n`);
  return 0;
}
