// GNU tar and gzip.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { strftime } from '../../../simulation/text/calendar.ts';
import { ToolFailure, unsupported } from '../../../simulation/text/failure.ts';
import { gunzip, gzip, isGzip } from '../../../simulation/text/gzip-format.ts';
import { modeText } from '../../../simulation/text/listing.ts';
import { matchesShellPattern } from '../../../simulation/text/pattern.ts';
import {
  blockSize,
  packTar,
  padTo,
  type TarMember,
  unpackTar,
  withDashes,
} from '../../../simulation/text/tar-format.ts';
import { fromBytes, toBytes } from '../../../simulation/text/text.ts';
import { absolute, FileNode, Folder, Link, type Node } from '../files.ts';
import { openOutput } from '../redirect.ts';
import { type Tool, type ToolCall, tool } from './tool.ts';
import { directoryName, type Entry, joinPath, nodeAt, walk } from './walk.ts';

const recordSize = 20 * blockSize;

export function memberOf(name: string, node: Node): TarMember {
  const content = node.kind === 'file' ? node.text : node.kind === 'link' ? node.target : '';
  return { name, kind: node.kind, content, mode: node.mode, uid: 0, gid: 0, time: node.time };
}

export function nodeOf({ kind, content, mode, time }: TarMember): Node {
  if (kind === 'link') return new Link(content, time);
  return kind === 'file' ? new FileNode(content, mode, time) : Object.assign(new Folder(time), { mode });
}

/** A pattern may match any run of whole path components. */
function isExcluded({ options }: ToolCall, name: string): boolean {
  const path = `/${name.replace(/\/$/, '')}/`;
  return options.values('exclude').some((pattern) => matchesShellPattern(path, `*/${pattern}/*`));
}

/** The directory of `-C`. */
function baseOf({ options, shell }: ToolCall): string {
  if (options.values('C').length > 1) throw unsupported("more than one option '-C'");
  const base = shell.path(options.value('C') ?? '.');
  if (shell.files.find(base)?.kind === 'folder') return base;
  throw new ToolFailure(`${options.value('C')}: Cannot open: No such file or directory`);
}

function* create(call: ToolCall, file: string): Fiber<void> {
  const { options, operands, shell } = call;
  if (operands.length === 0) throw new ToolFailure('Cowardly refusing to create an empty archive');
  const base = baseOf(call);
  const members: TarMember[] = [];
  for (const operand of operands) {
    const root = absolute(operand, base);
    const node = call.attempt(`${operand}: Cannot stat`, () => nodeAt(shell, root, /* follow */ false));
    if (node === undefined) continue;
    const [prefix = ''] = /^(?:\.\.\/|\/)*/.exec(operand) ?? []; // Such as `/` or `../../`.
    if (prefix !== '') call.errors.print(`tar: Removing leading \`${prefix}' from member names\n`);
    const nameOf = ({ path, node: { kind } }: Entry): string => {
      const name = path === root ? operand : joinPath(operand, path.slice(joinPath(root, '').length));
      return kind === 'folder' ? joinPath(name, '') : name;
    };
    for (const entry of walk(
      shell,
      { path: root, node, depth: 0 },
      (each) => !isExcluded(call, nameOf(each)),
    )) {
      if (isExcluded(call, nameOf(entry)) || entry.path === shell.path(file)) continue;
      members.push(memberOf(nameOf(entry).slice(prefix.length) || './', entry.node));
      if (options.has('v')) (file === '-' ? call.errors : call.output).print(`${nameOf(entry)}\n`);
    }
  }
  const archive = padTo(packTar(members), recordSize);
  yield* (file === '-' ? call.output : openOutput(shell, file, '>')).write(
    fromBytes(options.has('z') ? gzip(archive) : archive),
  );
}

function listing(name: string, node: Node): string {
  const size = String(node.kind === 'file' ? node.size : 0).padStart(9);
  return `${modeText(node)} root/root ${size} ${strftime('%F %R', node.time)} ${name}${node.kind === 'link' ? ` -> ${node.target}` : ''}`;
}

function extract(call: ToolCall, name: string, node: Node): void {
  const { files } = call.shell;
  const parts = name
    .split('/')
    .filter((part) => part !== '')
    .slice(call.options.integer('strip-components'));
  if (parts.includes('..')) throw new ToolFailure(`${name}: Member name contains '..'`);
  if (parts.length === 0) return;
  const path = absolute(parts.join('/'), baseOf(call));
  files.makeFolder(node.kind === 'folder' ? path : directoryName(path), /* parents */ true);
  files.reserve(node.kind === 'file' ? node.loadedLength : 0);
  if (node.kind !== 'folder') files.put(path, node);
}

function* listOrExtract(call: ToolCall, file: string): Fiber<void> {
  const { options, operands, output } = call;
  const bytes = toBytes(yield* call.read(file));
  const notFound = new Set(operands);
  for (const member of unpackTar(isGzip(bytes) || options.has('z') ? gunzip(bytes) : bytes)) {
    const [name, node] = [member.name, nodeOf(member)];
    const wanted = operands.filter((operand) => joinPath(name, '').startsWith(joinPath(operand, '')));
    if ((operands.length > 0 && wanted.length === 0) || isExcluded(call, name)) continue;
    for (const operand of wanted) notFound.delete(operand);
    if (options.has('t')) yield* output.write(`${options.has('v') ? listing(name, node) : name}\n`);
    else if (options.has('O')) yield* output.write(node.kind === 'file' ? node.text : '');
    else {
      if (options.has('v')) yield* output.write(`${name}\n`);
      call.attempt(name, () => extract(call, name, node));
    }
  }
  for (const operand of notFound) call.report(`${operand}: Not found in archive`);
}

const tarOptions = `c,create x,extract,get t,list f,file= C,directory= z,gzip,gunzip v,verbose O,to-stdout p,preserve-permissions exclude=
  strip-components= no-same-owner`;

const tar = tool('tar', { options: tarOptions, rewrite: withDashes, errorStatus: 2 }, (call) => {
  const { options } = call;
  if (['c', 'x', 't'].filter((mode) => options.has(mode)).length !== 1) {
    throw new ToolFailure("You must specify one of the '-c', '-x' and '-t' options");
  }
  return (options.has('c') ? create : listOrExtract)(call, options.value('f') ?? '-');
});

const gzipOptions =
  'c,stdout,to-stdout d,decompress,uncompress k,keep f,force t,test n,no-name q,quiet 1,2,3,4,5,6,7,8,9,fast,best';

function gzipTool(name: string, defaults: readonly string[]): Tool {
  return tool(name, { options: gzipOptions, rewrite: (args) => [...defaults, ...args] }, function* (call) {
    const { options, shell } = call;
    const expands = options.has('d', 't');
    for (const [input, file] of call.inputs()) {
      const result = fromBytes((expands ? gunzip : gzip)(toBytes(yield* input.all())));
      if (options.has('t')) continue;
      const target = expands ? file.replace(/\.gz$/, '').replace(/\.tgz$/, '.tar') : `${file}.gz`;
      if (file === '-' || options.has('c')) yield* call.output.write(result);
      else if (target === file) call.report(`${file}: unknown suffix -- ignored`, 2);
      else if (shell.files.find(shell.path(target)) !== undefined && !options.has('f')) {
        call.report(`${target} already exists; not overwritten`, 2);
      } else {
        shell.files.write(shell.path(target), result);
        if (!options.has('k')) shell.files.remove(shell.path(file));
      }
    }
  });
}

export const archiveTools: readonly Tool[] = [
  tar,
  gzipTool('gzip', []),
  gzipTool('gunzip', ['-d']),
  gzipTool('zcat', ['-dc']),
];
