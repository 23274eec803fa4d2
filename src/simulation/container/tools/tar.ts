// The `tar` command inside a simulated container, which is the usual way to copy the content of a volume. It
// creates, lists and extracts archives, with or without gzip. text/tar-format.ts has the file format.

import { standardEpoch } from '../../text/calendar.ts';
import { ToolFailure, unsupported } from '../../text/failure.ts';
import { gunzip, gzip, isGzip } from '../../text/gzip-format.ts';
import type { Options } from '../../text/options.ts';
import { absolute } from '../../text/path.ts';
import { packTar, type TarMember, unpackTar, withDashes } from '../../text/tar-format.ts';
import { fromBytes, toBytes } from '../../text/text.ts';
import { noSuchFile, parentOf } from '../files.ts';
import type { System } from '../system.ts';
import { makeFolders } from './file-tools.ts';
import { optionsOf } from './tool.ts';

/**
 * Parses the arguments into a `Plan` for filters.ts, which reads all of `files` and passes the text to
 * `take`. `tar -c` needs no input, so it reads `/dev/null`.
 */
export function tarPlan(
  system: System,
  args: readonly string[],
): { readonly files: readonly string[]; readonly unit: 'all'; readonly take: (text: string) => void } {
  const options = optionsOf(
    withDashes(args),
    'c,create x,extract t,list f,file= C,directory= z,gzip v,verbose p',
  );
  if (['c', 'x', 't'].filter((mode) => options.has(mode)).length !== 1) throw unsupported('usage text');
  const folder = options.value('C') ?? '.';
  const [base, file] = [system.path(folder), options.value('f') ?? '-'];
  if (system.files.isMissing(base))
    throw new ToolFailure(`can't change directory to '${folder}': ${noSuchFile}`);
  return options.has('c')
    ? { files: ['/dev/null'], unit: 'all', take: () => create(system, options, base, file) }
    : { files: [file], unit: 'all', take: (text) => listOrExtract(system, options, base, toBytes(text)) };
}

function create(system: System, options: Options, base: string, file: string): void {
  const { files } = system;
  const membersOf = (name: string): TarMember[] => {
    const path = absolute(name, base);
    const entry = files.find(path);
    if (entry === undefined) throw new ToolFailure(`${name}: ${noSuchFile}`);
    const member = { ...entry, name: name.replace(/^\/+/, ''), time: standardEpoch + files.layout.startedAt };
    if (entry.kind === 'file') return [{ ...member, content: system.readFile(path) }];
    files.note('read folder', path);
    const prefix = name.replace(/\/*$/, '/');
    const below = files.list(path).flatMap((child) => membersOf(prefix + child));
    return [{ ...member, name: prefix.replace(/^\/+/, ''), content: '' }, ...below];
  };
  if (options.operands.length === 0) throw new ToolFailure('empty archive');
  if (options.operands.some((name) => name.startsWith('/')))
    system.warn("tar: removing leading '/' from member names");
  const members = options.operands.flatMap(membersOf);
  const { stdout, stderr } = system.proc.streams;
  if (options.has('v'))
    for (const { name } of members) system.write(file === '-' ? stderr : stdout, `${name}\n`);
  const archive = packTar(members);
  system.write(
    file === '-' ? stdout : system.open(file, false),
    fromBytes(options.has('z') ? gzip(archive) : archive),
  );
}

function listOrExtract(system: System, options: Options, base: string, bytes: string): void {
  if (options.operands.length > 0) throw unsupported('a choice of members');
  if (options.has('t') && options.has('v')) throw unsupported('a long listing');
  if (bytes === '') throw new ToolFailure('short read');
  for (const member of unpackTar(isGzip(bytes) || options.has('z') ? gunzip(bytes) : bytes)) {
    const { name, kind, content } = member;
    if (options.has('t', 'v')) system.print(`${name}\n`);
    if (options.has('t')) continue;
    if (kind === 'link' || name.split('/').includes('..'))
      throw unsupported(`a link or a parent folder in ${name}`);
    const path = absolute(name.replace(/^\/+/, ''), base);
    makeFolders(system, kind === 'folder' ? path : parentOf(path));
    if (kind === 'folder') {
      system.files.note('write folder', path);
      continue;
    }
    system.writeFile(path, content);
    system.files.setAttributes(path, member);
  }
}
