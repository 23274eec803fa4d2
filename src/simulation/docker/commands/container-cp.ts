// docker cp, docker container cp

import { folderModeBit, type PathStat, pathStatHeader } from '../../engine/api/container.ts';
import { attemptFiber, type Fiber } from '../../engine/fiber.ts';
import { decodeBase64 } from '../../model/encoding/base64.ts';
import { absolute } from '../../text/path.ts';
import { packTar, type TarMember, unpackTar } from '../../text/tar-format.ts';
import { fromBytes, toBytes } from '../../text/text.ts';
import { type ApiClient, call, parseResponse, RawBody, readBodyText, send } from '../client.ts';
import { type Command, exactly, type Invocation } from '../command-line/command.ts';
import { bool } from '../command-line/flag.ts';
import { CommandFailure, DaemonError } from '../failure.ts';
import { objectPath } from '../object-path.ts';
import { decimalSize } from '../output/format.ts';
import type { DockerHost, FileTrees } from '../process.ts';

const short = 'Copy files/folders between a container and the local filesystem';

export const containerCp: Command = {
  name: 'cp',
  usage: '[OPTIONS] CONTAINER:SRC_PATH DEST_PATH|-\n\tdocker cp [OPTIONS] SRC_PATH|- CONTAINER:DEST_PATH',
  short,
  long: `${short}

Use '-' as the source to read a tar archive from stdin
and extract it to a directory destination in a container.
Use '-' as the destination to stream a tar archive of a
container source to stdout.`,
  aliasesHelp: 'docker container cp, docker cp',
  arity: exactly(2),
  flags: [
    { name: 'archive', shorthand: 'a', kind: bool, usage: 'Archive mode (copy all uid/gid information)' },
    { name: 'follow-link', shorthand: 'L', kind: bool, usage: 'Always follow symbol link in SRC_PATH' },
    {
      name: 'quiet',
      shorthand: 'q',
      kind: bool,
      usage:
        'Suppress progress output during copy. Progress output is automatically suppressed if no terminal is attached',
    },
  ],
  *run(invocation) {
    const [from, to] = invocation.args;
    if (!from) throw new CommandFailure('source can not be empty');
    if (!to) throw new CommandFailure('destination can not be empty');
    const [source, destination] = [placeOf(from), placeOf(to)];
    if (source.container && destination.container)
      throw new CommandFailure('copying between containers is not supported');
    if (!source.container && !destination.container)
      throw new CommandFailure('must specify at least one container source');
    if (source.container) yield* copyOut(invocation, source, destination.path);
    else yield* copyIn(invocation, source.path, destination);
    return 0;
  },
};

/** `container` is empty for a local path. */
interface Place {
  readonly container: string;
  readonly path: string;
}

type Kind = TarMember['kind'];

function placeOf(arg: string): Place {
  const [, container = '', path = arg] = /^(?![./])([^:]*):(.*)$/s.exec(arg) ?? [];
  return { container, path };
}

function archivePath({ container }: Place): string {
  return `${objectPath('container', container)}/archive`;
}

function treesOf({ trees }: DockerHost): FileTrees {
  if (trees === undefined) throw new CommandFailure('there are no local files here: use - for a tar archive');
  return trees;
}

/** Keeps a trailing `/` or `/.`, which change what is copied. */
function localPath(path: string, { cwd }: DockerHost): string {
  return absolute(path, cwd) + (/(?:^|\/)\.$/.test(path) ? '/.' : path.endsWith('/') ? '/' : '');
}

function splitPath(path: string): readonly [folder: string, name: string] {
  const clean = absolute(path, '/');
  const at = clean.lastIndexOf('/');
  return [clean.slice(0, at) || '/', clean.slice(at + 1)];
}

/**
 * The folder to extract into, and the members for it. They take the name of a destination that is not a folder.
 * @param existing what is at the destination
 */
function prepare(
  members: readonly TarMember[],
  destination: string,
  existing: Kind | undefined,
): readonly [folder: string, members: readonly TarMember[]] {
  if (existing === 'folder') return [destination, members];
  const isFolder = members[0]?.kind === 'folder';
  if (existing !== undefined && isFolder) throw new CommandFailure('cannot copy directory');
  if (existing === undefined && !isFolder && /\/\.?$/.test(destination))
    throw new CommandFailure('no such directory');
  const [folder, name] = splitPath(destination);
  return [folder, members.map((member) => ({ ...member, name: member.name.replace(/^[^/]*/, () => name) }))];
}

function* copyOut(invocation: Invocation, source: Place, given: string): Fiber<void> {
  const { client, host } = invocation;
  const destination = localPath(given, host);
  const parent = splitPath(destination)[0];
  if (given !== '-' && treesOf(host).kindOf(parent) === undefined)
    throw new CommandFailure(`invalid output path: directory ${JSON.stringify(parent)} does not exist`);
  const request = { method: 'GET', path: archivePath(source), query: { path: source.path } } as const;
  const archive = yield* readBodyText(yield* call(client, request));
  if (given === '-') {
    host.out(archive);
    return;
  }
  const trees = treesOf(host);
  const bytes = toBytes(archive);
  const [folder, members] = prepare([...unpackTar(bytes)], destination, trees.kindOf(destination));
  for (const member of members) {
    const path = absolute(member.name, folder);
    const existing = trees.kindOf(path);
    if (existing !== undefined && existing !== member.kind) {
      const [was, is] = existing === 'folder' ? ['', 'non-'] : ['non-', ''];
      throw new CommandFailure(`cannot overwrite ${was}directory "${path}" with ${is}directory "${folder}"`);
    }
    trees.put(path, member);
  }
  report(invocation, bytes.length, destination);
}

function* copyIn(invocation: Invocation, given: string, destination: Place): Fiber<void> {
  const { client, host, flags } = invocation;
  const existing = yield* kindIn(client, destination);
  const shown = `${destination.container}:${destination.path}`;
  const put = (path: string, archive: string): Fiber<void> => {
    const query = {
      path,
      noOverwriteDirNonDir: 'true',
      copyUIDGID: flags.on('archive') ? 'true' : undefined,
    };
    return send(client, { method: 'PUT', path: archivePath(destination), query, body: new RawBody(archive) });
  };
  if (given === '-') {
    if (existing !== 'folder') throw new CommandFailure(`destination "${shown}" must be a directory`);
    yield* put(destination.path, host.stdin());
    report(invocation, 0, shown);
    return;
  }
  const source = localPath(given, host);
  const name = source.endsWith('/.') ? '.' : splitPath(source)[1];
  const found = treesOf(host).read(source, name, flags.on('follow-link') || /\/\.?$/.test(source));
  if (found.length === 0)
    throw new CommandFailure(`lstat ${absolute(source, '/')}: no such file or directory`);
  const [folder, members] = prepare(found, destination.path, existing);
  const bytes = packTar(members);
  yield* put(folder, fromBytes(bytes));
  report(invocation, bytes.length, shown);
}

/** Undefined after any error of the daemon, as in docker. */
function* kindIn(client: ApiClient, place: Place): Fiber<Kind | undefined> {
  const request = { method: 'HEAD', path: archivePath(place), query: { path: place.path } } as const;
  const response = yield* attemptFiber(DaemonError, call(client, request));
  if (response === undefined) return undefined;
  const { mode } = parseResponse<PathStat>(decodeBase64(response.headers.get(pathStatHeader) ?? ''));
  return mode >= folderModeBit ? 'folder' : 'file';
}

function report({ flags, host }: Invocation, size: number, destination: string): void {
  const isQuiet = flags.changed('quiet') ? flags.on('quiet') : host.columns === undefined;
  if (!isQuiet) host.err(`Successfully copied ${decimalSize(size)} to ${destination}\n`);
}
