// `GET /images/get` and `POST /images/load`, for `docker save` and `docker load`. A simulated image has no layers, so
// the archive holds only its metadata as JSON, and only a simulated engine can load it.

import { findImage, imageIdOf, storedReference } from '../../agent/local-images.ts';
import { arrayOfBytes } from '../../model/encoding/bytes.ts';
import { sha256 } from '../../model/encoding/sha256.ts';
import { tryParseImage } from '../../model/images/image.ts';
import { type ImageConfig, imageConfig } from '../../model/images/image-config.ts';
import { packTar, type TarMember } from '../../text/tar-format.ts';
import { queryValues } from '../encoding/query.ts';
import { NotSimulatedRequest } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import { referencesOf, requireImage } from '../images.ts';
import { type Engine, requireWritable, sendCommand, volatileStateOf, waitFor } from '../node.ts';
import { checkPlatform } from '../platform.ts';
import { binaryBody, type Reply, type Route, type RouteCall } from '../route.ts';
import { membersOf } from './archive.ts';
import { jsonLines } from './image-push.ts';

export const imageArchiveRoutes: readonly Route[] = [
  { method: 'GET', path: '/images/get', handle: save },
  { method: 'GET', path: '/images/{*}/get', handle: save },
  { method: 'POST', path: '/images/load', handle: load },
];

interface SavedImage {
  readonly digest: string;
  readonly name: string;
  readonly config: ImageConfig;
  readonly tags: readonly string[];
}

/** The name of an image's file in the archive. It has the content's hash, so `load` can reject any other file. */
function memberName(content: string): string {
  return `swarmlab/${sha256(content)}.json`;
}

function save(engine: Engine, { request, query, params }: RouteCall): Reply {
  checkPlatform(engine, query.get('platform'));
  const saved = new Map<string, SavedImage>();
  for (const key of params.length > 0 ? params : queryValues(request.target, 'names')) {
    for (const [name, tags] of selectedBy(engine, key)) {
      const image = requireImage(engine, name);
      const { digest } = image;
      const all = [...new Set([...(saved.get(digest)?.tags ?? []), ...tags])];
      saved.set(digest, { digest, name: image.name, config: imageConfig(image), tags: all });
    }
  }
  const members = [...saved.values()].map((image): TarMember => {
    const content = JSON.stringify(image);
    return { name: memberName(content), kind: 'file', content, mode: 0o644, uid: 0, gid: 0, time: 0 };
  });
  const body = binaryBody([arrayOfBytes(packTar(members))]);
  return { status: 200, type: 'application/x-tar', body };
}

/** The images and tags to save for `key`. A repository selects all its tags, and an ID or a digest selects no tag. */
function selectedBy(engine: Engine, key: string): (readonly [key: string, tags: readonly string[]])[] {
  const wanted = tryParseImage(key);
  const tags = [...volatileStateOf(engine).images.values()]
    .flatMap((image) => referencesOf(image).tags)
    .filter((tag) => {
      if (wanted === undefined || wanted.digest !== undefined) return false;
      return tag === storedReference({ ...wanted, tag: wanted.tag ?? tag.slice(tag.lastIndexOf(':') + 1) });
    });
  return tags.length === 0 ? [[key, []]] : tags.map((tag) => [tag, [tag]]);
}

function* load(engine: Engine, { request, query }: RouteCall): Fiber<Reply> {
  requireWritable(engine);
  checkPlatform(engine, query.get('platform'));
  const members = membersOf(request.body);
  if (members.length === 0 || members.some(({ name, content }) => name !== memberName(content)))
    throw new NotSimulatedRequest(
      'image content is not simulated',
      'load an archive that docker save has written on a simulated machine',
    );
  const { images } = volatileStateOf(engine);
  const lines: string[] = [];
  for (const { content } of members) {
    const { digest, name, config, tags }: SavedImage = JSON.parse(content);
    const id = imageIdOf(digest);
    sendCommand(engine, { kind: 'node.add-image', digest, name, config });
    yield* waitFor(engine, () => images.has(id));
    for (const reference of tags) {
      sendCommand(engine, { kind: 'node.tag-image', id, reference });
      yield* waitFor(engine, () => !images.has(id) || findImage(images, reference) === id);
    }
    lines.push(
      ...(tags.length === 0 ? [`Loaded image ID: ${id}`] : tags.map((tag) => `Loaded image: ${tag}`)),
    );
  }
  return jsonLines(lines.map((line) => ({ stream: `${line}\n` })));
}
