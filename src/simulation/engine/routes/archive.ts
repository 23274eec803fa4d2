// The routes of `docker cp`: a container's files as tar archives (moby: api/server/router/container/copy.go).

import type { CopiedEntry, CopyRequest } from '../../agent/archive.ts';
import type { Container } from '../../agent/container.ts';
import { resolveUser } from '../../container/sessions.ts';
import { encodeBase64 } from '../../model/encoding/base64.ts';
import { arrayOfBytes, bytesOfText } from '../../model/encoding/bytes.ts';
import { assert } from '../../sim/assert.ts';
import { ToolFailure, UnsupportedFeature } from '../../text/failure.ts';
import { gunzip, isGzip } from '../../text/gzip-format.ts';
import { absolute } from '../../text/path.ts';
import { packTar, type TarMember, unpackTar } from '../../text/tar-format.ts';
import { toBytes } from '../../text/text.ts';
import { folderModeBit, type PathStat, pathStatHeader } from '../api/container.ts';
import { findContainer, type LocalContainer } from '../containers/local-containers.ts';
import { encodeJson } from '../encoding/json.ts';
import { boolParameter } from '../encoding/query.ts';
import { formatInstant } from '../encoding/time.ts';
import { addRequestEvent } from '../events/events.ts';
import { containerEvent } from '../events/exec-events.ts';
import { engineFailure, invalid, NotSimulatedRequest, RequestFailure } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import { type Engine, instantOf, requestFromNode } from '../node.ts';
import { binaryBody, empty, type Reply, type Route, type RouteCall } from '../route.ts';

export const archiveRoutes: readonly Route[] = [
  { method: 'HEAD', path: '/containers/{}/archive', handle: stat },
  { method: 'GET', path: '/containers/{}/archive', handle: read },
  { method: 'PUT', path: '/containers/{}/archive', handle: extract },
];

/** The container and the path that a request names. */
interface Target extends LocalContainer {
  readonly key: string;
  readonly path: string;
}

/** What ext4 reports for a small folder. */
const folderSize = 4_096;

function targetOf(engine: Engine, { query, params: [key = ''] }: RouteCall): Target {
  const path = query.get('path') ?? '';
  // The space is missing in Docker too.
  if (path === '') throw invalid('bad parameter: pathcannot be empty');
  return { ...findContainer(engine, key), key, path };
}

function* copy(engine: Engine, target: Target, request: CopyRequest): Fiber<readonly CopiedEntry[]> {
  const { container, key, path } = target;
  const answer = yield* requestFromNode(engine, { kind: 'node.copy', taskId: container.key, request });
  if ('entries' in answer) return answer.entries;
  assert('error' in answer, 'a copy is answered with entries or an error');
  if (answer.error.code !== 'NotFound') throw engineFailure(answer.error);
  throw new RequestFailure(404, `Could not find the file ${path} in container ${key}`);
}

function* stat(engine: Engine, call: RouteCall): Fiber<Reply> {
  const target = targetOf(engine, call);
  return statReply(engine, target, yield* copy(engine, target, { kind: 'stat', path: target.path }));
}

function* read(engine: Engine, call: RouteCall): Fiber<Reply> {
  const target = targetOf(engine, call);
  const entries = yield* copy(engine, target, { kind: 'read', path: target.path });
  const time = timeOfFiles(engine, target.container);
  const members = entries.map((entry): TarMember => {
    const name = entry.path === '' ? baseName(target) : `${baseName(target)}/${entry.path}`;
    return entry.kind === 'file'
      ? { ...entry, name, time }
      : { ...entry, name: `${name}/`, content: '', time };
  });
  addRequestEvent(engine, containerEvent(engine, target, 'archive-path'));
  const body = binaryBody([arrayOfBytes(packTar(members))]);
  return { ...statReply(engine, target, entries), type: 'application/x-tar', body };
}

/** A path that ends in `/.` stands for the content of a folder, without its name. */
function baseName({ path }: Target): string {
  return /(?:^|\/)\.\/*$/.test(path) ? '.' : absolute(path, '/').replace(/.*\/(?=.)/s, '');
}

/** Files have no times of their own. */
function timeOfFiles(engine: Engine, { startedAt, createdAt }: Container): number {
  return instantOf(engine, startedAt || createdAt);
}

function statReply(engine: Engine, target: Target, [entry]: readonly CopiedEntry[]): Reply {
  assert(entry !== undefined, 'the first entry is the path itself');
  const found: PathStat = {
    name: baseName(target),
    size: entry.kind === 'file' ? bytesOfText(entry.content).length : folderSize,
    mode: entry.mode + (entry.kind === 'file' ? 0 : folderModeBit),
    mtime: formatInstant(timeOfFiles(engine, target.container)),
    linkTarget: '',
  };
  return { ...empty(), headers: [[pathStatHeader, encodeBase64(encodeJson(found))]] };
}

function* extract(engine: Engine, call: RouteCall): Fiber<Reply> {
  const target = targetOf(engine, call);
  const owner = boolParameter(call.query, 'copyUIDGID') ? ownerOf(target.container) : undefined;
  const entries = membersOf(call.request.body).map((member) => toEntry({ ...member, ...owner }));
  const replacesKind = !boolParameter(call.query, 'noOverwriteDirNonDir');
  yield* copy(engine, target, { kind: 'extract', path: target.path, entries, replacesKind });
  addRequestEvent(engine, containerEvent(engine, target, 'extract-to-dir'));
  return empty();
}

/** The container's user; undefined if it has none, so that files keep the owners of the archive. */
function ownerOf({ config, image }: Container): Pick<TarMember, 'uid' | 'gid'> | undefined {
  const spec = config.user || image.user;
  const user =
    spec === '' ? undefined : resolveUser(image.contents === 'unknown' ? undefined : image.contents, spec);
  return user && { uid: user.uid, gid: user.gid };
}

/** @throws RequestFailure unless the body is a plain or gzip archive */
export function membersOf(body: string): readonly TarMember[] {
  const bytes = toBytes(body);
  if (/^(?:BZh\d1AY&SY|\xfd7zXZ|\(\xb5\/\xfd)/.test(bytes))
    throw new NotSimulatedRequest('bzip2, xz and zstd are not simulated', 'send a plain or gzip archive');
  try {
    return [...unpackTar(isGzip(bytes) ? gunzip(bytes) : bytes)];
  } catch (error) {
    if (error instanceof UnsupportedFeature) throw new NotSimulatedRequest(error.message);
    if (!(error instanceof ToolFailure)) throw error;
    const isTruncated = bytes.length < 512 || error.message.includes('EOF');
    throw new RequestFailure(500, isTruncated ? 'unexpected EOF' : 'archive/tar: invalid tar header');
  }
}

function toEntry({ name, kind, content, mode, uid, gid }: TarMember): CopiedEntry {
  if (kind === 'link')
    throw new NotSimulatedRequest('symbolic links in containers are not simulated', `leave out ${name}`);
  const path = absolute(`top/${name}`, '/');
  if (path !== '/top' && !path.startsWith('/top/'))
    throw new RequestFailure(500, `${JSON.stringify(name)} is outside of the extraction point`);
  const common = { path: path.slice('/top/'.length), mode, uid, gid };
  return kind === 'file' ? { ...common, kind, content } : { ...common, kind };
}
