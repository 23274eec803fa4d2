// Tools that list and change files.

import { standardEpoch, strftime } from '../../text/calendar.ts';
import { ToolFailure } from '../../text/failure.ts';
import { modeText } from '../../text/listing.ts';
import type { Options } from '../../text/options.ts';
import { absolute, baseName } from '../../text/path.ts';
import { joinLines, toBytes } from '../../text/text.ts';
import { type Entry, type FileAction, FileError, isWithin, noSuchFile, parentOf } from '../files.ts';
import { NotSimulated } from '../not-simulated.ts';
import type { System } from '../system.ts';
import { forEachFile, type InstantTool, optionsOf } from './tool.ts';

export const touch: InstantTool = (system, args) =>
  forEachFile(
    system,
    optionsOf(args, '').operands,
    (name) => `touch: ${name}`,
    (name) => {
      if (system.files.findKnown(system.path(name))?.kind !== 'folder') system.open(name, true);
    },
  );

/** Like `mkdir -p`. @throws FileError */
export function makeFolders(system: System, path: string): void {
  if (system.files.findKnown(path)?.kind === 'folder') return;
  makeFolders(system, parentOf(path));
  system.files.makeFolder(path, system.proc.user);
}

export const mkdir: InstantTool = (system, args) => {
  const options = optionsOf(args, 'p,parents');
  const make = (path: string): void =>
    options.has('p') ? makeFolders(system, path) : system.files.makeFolder(path, system.proc.user);
  const describe = (name: string): string => `mkdir: can't create directory '${name}'`;
  return forEachFile(system, options.operands, describe, (name) => make(system.path(name)));
};

export const rm: InstantTool = (system, args) => {
  const options = optionsOf(args, 'f,force r,R,recursive');
  if (options.has('f') && options.operands.length === 0) return 0;
  const { files, proc } = system;
  noteEmptiedFolders(system, options.operands, options.has('r') ? 'remove' : 'remove files');
  return forEachFile(
    system,
    options.operands,
    (name) => `rm: can't remove '${name}'`,
    (name) => {
      const path = system.path(name);
      const entry = options.has('f') ? files.findKnown(path) : files.find(path);
      if (entry?.kind === 'folder' && !options.has('r')) throw new ToolFailure(`'${name}' is a directory`);
      if (entry !== undefined) files.remove(path, proc.user);
      else if (!options.has('f')) throw new FileError(noSuchFile);
    },
  );
};

/** Reports a folder as emptied by `rm -r /data/*` even if nothing matches: unsimulated programs have no files. */
function noteEmptiedFolders(system: System, operands: readonly string[], action: FileAction): void {
  const { files, proc } = system;
  const paths = new Set(operands.map((name) => system.path(name)));
  for (const folder of files.listedWhole) {
    const names = files.knownBelow(folder).flatMap((rest) => /^[^./][^/]*/.exec(rest)?.[0] ?? []);
    const isWhole = (names.length > 0 ? names : ['*']).every((name) => paths.has(absolute(name, folder)));
    if (isWhole && files.writeError(folder, proc.user) === undefined) files.note(action, folder);
  }
}

export function copier(tool: 'cp' | 'mv'): InstantTool {
  return (system, args) => {
    const options = optionsOf(args, tool === 'cp' ? 'f r,R,recursive a,archive p' : 'f');
    const sources = options.operands.slice(0, -1);
    const target = options.operands.at(-1) ?? '';
    const { files, proc } = system;
    const isFolder = files.findKnown(system.path(target))?.kind === 'folder';
    const describe = (name: string): string =>
      files.find(system.path(name)) === undefined || tool === 'mv'
        ? `${tool}: can't ${tool === 'cp' ? 'stat' : 'rename'} '${name}'`
        : `cp: can't create '${target}'`;
    let hasOmitted = false;
    if (tool === 'mv' && isFolder) noteEmptiedFolders(system, sources, 'remove');
    const exitCode = forEachFile(system, sources, describe, (name) => {
      const from = system.path(name);
      const to = system.path(isFolder ? `${target}/${baseName(name)}` : target);
      if (files.find(from)?.kind === 'folder') {
        if (tool === 'cp' && !options.has('r', 'a')) {
          system.warn(`cp: omitting directory '${name}'`);
          hasOmitted = true;
          return;
        }
        if (isWithin(to, from)) throw new NotSimulated(`${tool} of a directory into itself`);
        const existing = files.findKnown(to)?.kind;
        if (existing === 'file' || (existing === 'folder' && tool === 'mv'))
          throw new NotSimulated(
            `${tool} of a directory over an existing ${existing === 'file' ? 'file' : 'one'}`,
          );
      }
      copy(system, from, to, tool === 'mv' || options.has('a', 'p'));
      if (tool === 'mv' && to !== from) files.remove(from, proc.user);
    });
    return hasOmitted ? 1 : exitCode;
  };
}

/** Copies a file, or a folder with its content. @throws FileError */
function copy(system: System, from: string, to: string, keepsAttributes: boolean): void {
  const { files, proc } = system;
  const entry = files.find(from);
  if (entry?.kind !== 'folder') {
    system.writeFile(to, system.readFile(from));
    if (keepsAttributes && entry !== undefined) files.setAttributes(to, entry);
    return;
  }
  const names = files.list(from);
  if (files.findKnown(to)?.kind !== 'folder') files.makeFolder(to, proc.user);
  files.note('read folder', from);
  files.note('write folder', to);
  for (const name of names) copy(system, absolute(name, from), absolute(name, to), keepsAttributes);
}

type NamedEntry = readonly [name: string, entry: Entry];

export const ls: InstantTool = (system, args) => {
  const options = optionsOf(args, '1 a A l d h n p');
  const names = options.operands.length > 0 ? options.operands.toSorted((a, b) => (a < b ? -1 : 1)) : ['.'];
  const plain: NamedEntry[] = [];
  const folders: string[] = [];
  const exitCode = forEachFile(
    system,
    names,
    (name) => `ls: ${name}`,
    (name) => {
      const entry = system.files.find(system.path(name));
      if (entry === undefined) throw new FileError(noSuchFile);
      if (entry.kind === 'folder' && !options.has('d')) folders.push(name);
      else plain.push([name, entry]);
    },
  );
  const sections = folders.map(
    (name) => (names.length > 1 ? `${name}:\n` : '') + listFolder(system, options, system.path(name)),
  );
  system.print([...(plain.length > 0 ? [format(system, options, plain)] : []), ...sections].join('\n'));
  return exitCode;
};

function listFolder(system: System, options: Options, path: string): string {
  const { files } = system;
  const names = [...(options.has('a') ? ['.', '..'] : []), ...files.list(path)];
  const entries = names.flatMap((name): NamedEntry[] => {
    const entry = files.findKnown(system.path(`${path}/${name}`));
    return entry !== undefined && (options.has('a', 'A') || !name.startsWith('.')) ? [[name, entry]] : [];
  });
  const kilobytes = entries.reduce((sum, [, entry]) => sum + 4 * Math.ceil(sizeOf(entry) / 4_096), 0);
  const used =
    kilobytes < 1_024 ? `${kilobytes}${kilobytes > 0 ? 'K' : ''}` : `${Math.round(kilobytes / 1_024)}M`;
  const total = `total ${options.has('h') ? used.padEnd(7) : kilobytes}\n`;
  return (options.has('l', 'n') ? total : '') + format(system, options, entries);
}

/** BusyBox always prints one decimal. */
function humanSize(size: number): string {
  if (size < 1_024) return String(size);
  return size < 2 ** 20 ? `${(size / 1_024).toFixed(1)}K` : `${(size / 2 ** 20).toFixed(1)}M`;
}

function sizeOf(entry: Entry): number {
  return entry.kind === 'file' ? toBytes(entry.content).length : 4_096;
}

function format(system: System, options: Options, listed: readonly NamedEntry[]): string {
  const entries = listed.map(
    ([name, entry]): NamedEntry => [options.has('p') && entry.kind === 'folder' ? `${name}/` : name, entry],
  );
  const { stdin, stdout } = system.proc.streams;
  if (!options.has('l', 'n')) {
    const names = entries.map(([name]) => name);
    const isTerminal = stdout.kind === 'stream' && stdin.pendingEnd !== undefined && !options.has('1');
    return joinLines(isTerminal && names.length > 0 ? [names.join('  ')] : names);
  }
  const time = strftime('%b %e %H:%M', standardEpoch + system.files.layout.startedAt);
  const owner = (number: number): string =>
    (number === 0 && !options.has('n') ? 'root' : `${number}`).padEnd(8);
  return joinLines(
    entries.map(([name, entry]) => {
      const size = options.has('h') ? humanSize(sizeOf(entry)) : String(sizeOf(entry));
      return `${modeText(entry)}    ${entry.kind === 'file' ? 1 : 2} ${owner(entry.uid)} ${owner(entry.gid)} ${size.padStart(9)} ${time} ${name}`;
    }),
  );
}
