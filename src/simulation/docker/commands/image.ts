// docker image, and its top-level shortcuts

import { imageDetails } from '../../engine/api/image.ts';
import type { ImageDeleteResponse } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { canonicalImage, type ImageReference, parseImage, withDefaultTag } from '../../model/images/image.ts';
import { callJson, fetchText, parseResponse, send } from '../client.ts';
import { atLeast, type Command, exactly, type Invocation } from '../command-line/command.ts';
import { inspectFormatFlag } from '../command-line/common-flags.ts';
import { bool, string, strings } from '../command-line/flag.ts';
import { platformParameter } from '../command-line/platform.ts';
import { CommandFailure, failureText, NotFoundError, withErrorPrefixSync } from '../failure.ts';
import { inspectAll } from '../output/inspect.ts';
import { pruneCommand, pruneFlags, pruneImages } from '../prune.ts';
import { typed } from '../template/typed.ts';
import { unsupportedImageCommands } from '../unsupported.ts';
import { imageBuild } from './build.ts';
import { imageLoad, imageSave } from './image-archive.ts';
import { imageLs } from './images.ts';
import { imagePull } from './pull.ts';
import { imagePush } from './push.ts';

const imageRm: Command = {
  name: 'rm',
  aliases: ['rmi', 'remove'],
  usage: '[OPTIONS] IMAGE [IMAGE...]',
  short: 'Remove one or more images',
  aliasesHelp: 'docker image rm, docker image remove, docker rmi',
  arity: atLeast(1),
  flags: [
    { name: 'force', shorthand: 'f', kind: bool, usage: 'Force removal of the image' },
    { name: 'no-prune', kind: bool, usage: 'Do not delete untagged parents' },
    {
      name: 'platform',
      kind: strings,
      usage:
        'Remove only the given platform variant. Formatted as "os[/arch[/variant]]" (e.g., "linux/amd64")',
      version: '1.50',
    },
  ],
  run: remove,
};

/** Tries every image. With `--force`, a missing image is reported but does not fail the command. */
function* remove({ args, flags, client, host }: Invocation): Fiber<number> {
  const force = flags.on('force');
  const query = {
    force: force ? '1' : undefined,
    noprune: flags.on('no-prune') ? '1' : undefined,
    platforms: platformParameter(flags.slice('platform')[0] ?? ''),
  };
  const failures: string[] = [];
  let fatal = !force;
  for (const image of args) {
    try {
      const request = { method: 'DELETE', path: `/images/${image}`, query } as const;
      const records = yield* callJson<readonly ImageDeleteResponse[]>(client, request);
      for (const { Deleted, Untagged } of records) {
        host.out(Deleted ? `Deleted: ${Deleted}\n` : `Untagged: ${Untagged}\n`);
      }
    } catch (error) {
      failures.push(failureText(error));
      fatal ||= !(error instanceof NotFoundError);
    }
  }
  if (failures.length === 0) return 0;
  const text = failures.join('\n');
  if (fatal) throw new CommandFailure(text);
  host.err(`${text}\n`);
  return 0;
}

const imageTag: Command = {
  name: 'tag',
  usage: 'SOURCE_IMAGE[:TAG] TARGET_IMAGE[:TAG]',
  short: 'Create a tag TARGET_IMAGE that refers to SOURCE_IMAGE',
  aliasesHelp: 'docker image tag, docker tag',
  arity: exactly(2),
  interspersed: false,
  *run({ args: [source = '', target = ''], client }) {
    if (!/^[0-9a-f]{64}$/.test(source)) readReference(source);
    const reference = readReference(target);
    if (reference.digest !== undefined) {
      throw new CommandFailure('refusing to create a tag with a digest reference');
    }
    const { domain, path, tag } = withDefaultTag(reference);
    const query = { repo: canonicalImage({ domain, path }), tag };
    yield* send(client, { method: 'POST', path: `/images/${source}/tag`, query });
    return 0;
  },
};

/** @throws CommandFailure */
function readReference(text: string): ImageReference {
  const what = `Error parsing reference: ${JSON.stringify(text)} is not a valid repository/tag`;
  return withErrorPrefixSync(what, () => parseImage(text));
}

const imageInspect: Command = {
  name: 'inspect',
  usage: '[OPTIONS] IMAGE [IMAGE...]',
  short: 'Display detailed information on one or more images',
  arity: atLeast(1),
  flags: [
    inspectFormatFlag,
    {
      name: 'platform',
      kind: string,
      usage: `Inspect a specific platform of the multi-platform image.
If the image or the server is not multi-platform capable, the command will error out if the platform does not match.
'os[/arch[/variant]]': Explicit platform (eg. linux/amd64)`,
      version: '1.49',
    },
  ],
  *run({ args, flags, client, host }) {
    return yield* inspectAll(args, flags.text('format'), host, function* (reference) {
      const raw = yield* fetchText(client, `/images/${reference}/json`, {
        platform: platformParameter(flags.text('platform')),
      });
      return { value: typed(imageDetails, parseResponse(raw)), raw };
    });
  },
};

const imagePrune = pruneCommand(
  {
    short: 'Remove unused images',
    flags: [
      {
        name: 'all',
        shorthand: 'a',
        kind: bool,
        usage: 'Remove all unused images, not just dangling ones',
      },
      ...pruneFlags('until=<timestamp>'),
    ],
  },
  ({ flags }) =>
    flags.on('all')
      ? 'WARNING! This will remove all images without at least one container associated to them.'
      : 'WARNING! This will remove all dangling images.',
  ({ client, flags }, filters) => pruneImages(client, filters, flags.on('all')),
);

export const image: Command = {
  name: 'image',
  short: 'Manage images',
  section: 'management',
  commands: [
    imageBuild,
    imageInspect,
    imageLoad,
    imageLs,
    imagePrune,
    imagePull,
    imagePush,
    imageRm,
    imageSave,
    imageTag,
    ...unsupportedImageCommands,
  ],
};

/** The top-level shortcuts: `docker tag`, `save`, `load`, `rmi` and the unsupported image commands. */
export const imageCommands: readonly Command[] = [
  imageLoad,
  imageSave,
  imageTag,
  { ...imageRm, name: 'rmi', aliases: [] },
  ...unsupportedImageCommands,
];
