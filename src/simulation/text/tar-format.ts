// The tar format, on strings of bytes. It writes GNU archives, and also reads ustar and pax.

import { microsecondsPerSecond } from './calendar.ts';
import { ToolFailure, unsupported } from './failure.ts';
import { fromBytes, toBytes } from './text.ts';

export interface TarMember {
  readonly name: string;
  readonly kind: 'file' | 'folder' | 'link';
  /** The text of a file, or the target of a symbolic link. */
  readonly content: string;
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  /** Microseconds since 1970. */
  readonly time: number;
}

export const blockSize = 512;
const types = { file: '0', link: '2', folder: '5' } as const;

export function padTo(bytes: string, size: number): string {
  return bytes.padEnd(Math.ceil(bytes.length / size) * size, '\0');
}

/** The checksum of a header. Its own checksum field counts as blanks. */
function checksum(header: string): number {
  return [...`${header.slice(0, 148)}        ${header.slice(156)}`].reduce(
    (sum, byte) => sum + byte.charCodeAt(0),
    0,
  );
}

/** A header with its content. All texts are strings of bytes. */
function packed(name: string, type: string, content: string, member: TarMember, target = ''): string {
  const { mode, uid, gid, time } = member;
  const field = (text: string, size: number): string => text.slice(0, size).padEnd(size, '\0');
  const octal = (value: number, size: number): string =>
    `${Math.min(value, 8 ** (size - 1) - 1)
      .toString(8)
      .padStart(size - 1, '0')}\0`;
  const owner = (id: number): string => field(id === 0 ? 'root' : '', 32);
  const numbers = [
    octal(mode, 8),
    octal(uid, 8),
    octal(gid, 8),
    octal(content.length, 12),
    octal(Math.floor(time / microsecondsPerSecond), 12),
  ];
  const start = field(name, 100) + numbers.join('');
  const end = field(`${type}${field(target, 100)}ustar  \0${owner(uid)}${owner(gid)}`, blockSize - 156);
  return `${start}${octal(checksum(`${start}        ${end}`), 7)} ${end}${padTo(content, blockSize)}`;
}

function packMember(member: TarMember): string {
  const { kind, content } = member;
  const [name, target] = [toBytes(member.name), kind === 'link' ? toBytes(content) : ''];
  const long = (type: string, text: string): string =>
    text.length > 100 ? packed('././@LongLink', type, `${text}\0`, member) : '';
  return (
    long('K', target) +
    long('L', name) +
    packed(name, types[kind], kind === 'file' ? toBytes(content) : '', member, target)
  );
}

export function packTar(members: readonly TarMember[]): string {
  return members.map(packMember).join('') + '\0'.repeat(2 * blockSize);
}

/** @throws ToolFailure for a damaged archive, UnsupportedFeature for another kind of member */
export function* unpackTar(archive: string): Generator<TarMember> {
  /** What the entries before a member say about it: GNU long names, and pax headers. */
  const extended = new Map<string, string>();
  for (let at = 0; at < archive.length && archive[at] !== '\0'; ) {
    const header = archive.slice(at, at + blockSize);
    const text = (start: number, size: number): string =>
      header.slice(start, start + size).replace(/\0.*/s, '');
    const number = (start: number, size: number): number => Number.parseInt(text(start, size), 8) || 0;
    const [type, size] = [text(156, 1), number(124, 12)];
    if (number(148, 8) !== checksum(header) || size < 0)
      throw new ToolFailure('This does not look like a tar archive');
    const content = archive.slice(at + blockSize, at + blockSize + size);
    if (content.length !== size) throw new ToolFailure('Unexpected EOF in archive');
    at += blockSize + Math.ceil(size / blockSize) * blockSize;
    if (/[LKxg]/.test(type)) {
      if (type === 'L' || type === 'K')
        extended.set(type === 'L' ? 'path' : 'linkpath', content.slice(0, -1));
      else
        for (const [, key = '', value = ''] of content.matchAll(/^\d+ (\w+)=(.*)$/gm))
          extended.set(key, value);
      continue;
    }
    const prefix = text(257, 6) === 'ustar' ? text(345, 155) : '';
    const name = fromBytes(
      extended.get('path') ?? (prefix === '' ? text(0, 100) : `${prefix}/${text(0, 100)}`),
    );
    const common = {
      name,
      mode: number(100, 8) & 0o7777,
      uid: number(108, 8),
      gid: number(116, 8),
      time: number(136, 12) * microsecondsPerSecond,
    };
    if (type === types.link)
      yield { ...common, kind: 'link', content: fromBytes(extended.get('linkpath') ?? text(157, 100)) };
    else if (type === types.folder) yield { ...common, kind: 'folder', content: '' };
    else if (type === types.file || type === '')
      yield { ...common, kind: 'file', content: fromBytes(content) };
    else throw unsupported(`${name}: member type '${type}'`);
    extended.clear();
  }
}

/** Converts old-style arguments to options: `czf FILE` becomes `-c -z -f FILE`. Values keep their order. */
export function withDashes([first = '', ...rest]: readonly string[]): readonly string[] {
  if (first.startsWith('-')) return [first, ...rest];
  const options = [...first].flatMap((letter) => [
    `-${letter}`,
    ...rest.splice(0, 'fC'.includes(letter) ? 1 : 0),
  ]);
  return [...options, ...rest];
}
