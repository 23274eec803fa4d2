// Tools that print names and properties of files.

import { escapedByte } from '../../../simulation/model/encoding/bytes.ts';
import { attempt } from '../../../simulation/model/failure.ts';
import { microsecondsPerSecond, strftime } from '../../../simulation/text/calendar.ts';
import { readEscapes } from '../../../simulation/text/escapes.ts';
import { ToolFailure, unsupported } from '../../../simulation/text/failure.ts';
import { humanSize, modeText } from '../../../simulation/text/listing.ts';
import { baseName } from '../../../simulation/text/path.ts';
import { joinLines } from '../../../simulation/text/text.ts';
import { absolute, FileSystemError, type Node } from '../files.ts';
import type { Shell } from '../shell.ts';
import { instantTool, type Tool } from './tool.ts';
import { childrenOf, directoryName, diskUsage, type Entry, joinPath, nodeAt, sizeOf } from './walk.ts';

const basename = instantTool(
  'basename',
  { options: 'a,multiple s,suffix=', stopAtOperand: true, operands: [1] },
  ({ options, operands }) => {
    const isMultiple = options.has('a', 's');
    if (!isMultiple && operands.length > 2) throw new ToolFailure(`extra operand '${operands[2]}'`);
    const suffix = (isMultiple ? options.value('s') : operands[1]) ?? '';
    const names = (isMultiple ? operands : operands.slice(0, 1)).map(baseName);
    return joinLines(
      names.map((name) =>
        name !== suffix && name.endsWith(suffix) ? name.slice(0, name.length - suffix.length) : name,
      ),
    );
  },
);

const dirname = instantTool('dirname', { options: '', operands: [1] }, ({ operands }) =>
  joinLines(operands.map(directoryName)),
);

/** The absolute path without links. @param mayMiss how many parts at its end need not exist @throws FileSystemError */
export function canonicalPath(shell: Shell, path: string, mayMiss: number): string {
  const real = shell.files.realPath(shell.path(path));
  if (real !== undefined) return real;
  if (mayMiss === 0) throw new FileSystemError('No such file or directory');
  const parent = canonicalPath(shell, directoryName(shell.path(path)), mayMiss - 1);
  const node = shell.files.find(shell.path(path), false);
  if (node?.kind === 'link') return canonicalPath(shell, absolute(node.target, parent), mayMiss);
  return joinPath(parent, baseName(shell.path(path)));
}

const readlinkOptions =
  'f,canonicalize e,canonicalize-existing m,canonicalize-missing n,no-newline q,s,quiet,silent';

const readlink = instantTool('readlink', { options: readlinkOptions, operands: [1] }, (call) => {
  const { shell, options } = call;
  const mode = options.last('f', 'e', 'm');
  const resolve = (path: string): string => {
    if (mode !== undefined)
      return canonicalPath(shell, path, mode === 'e' ? 0 : mode === 'f' ? 1 : Number.POSITIVE_INFINITY);
    const node = nodeAt(shell, path, false);
    if (node.kind !== 'link') throw new FileSystemError('Invalid argument');
    return node.target;
  };
  const targets = call.operands.flatMap((path) => attempt(FileSystemError, () => resolve(path)) ?? []);
  if (targets.length < call.operands.length) call.status = 1;
  return joinLines(targets, options.has('n') ? '' : '\n');
});

function kindText(node: Node): string {
  if (node.kind !== 'file') return node.kind === 'folder' ? 'directory' : 'symbolic link';
  return node.size === 0 ? 'regular empty file' : 'regular file';
}

const statFields: Readonly<Record<string, (node: Node, path: string) => string | number>> = {
  '%': () => '%',
  a: ({ mode }) => mode.toString(8),
  A: modeText,
  F: kindText,
  g: () => 0,
  G: () => 'root',
  n: (_, path) => path,
  s: sizeOf,
  u: () => 0,
  U: () => 'root',
  y: ({ time }) => strftime('%F %T.%N %z', time),
  Y: ({ time }) => Math.floor(time / microsecondsPerSecond),
};

/** The default layout has only the fields that the simulated files have. */
const statLayout =
  '  File: %n\n  Size: %s\t%F\nAccess: (0%a/%A)  Uid: (    0/    root)   Gid: (    0/    root)\nModify: %y';

const stat = instantTool('stat', { options: 'c,format= printf= L,dereference', operands: [1] }, (call) => {
  const { shell, options } = call;
  const printf = options.value('printf');
  const format =
    printf === undefined ? `${options.value('c') ?? statLayout}\n` : readEscapes(printf, '\\').text;
  const describe = (path: string): string => {
    const node = nodeAt(shell, path, options.has('L'));
    return format.replace(/%(.)/g, (whole, letter: string) => {
      const field = statFields[letter];
      if (field === undefined) throw unsupported(`format '${whole}'`);
      return String(field(node, path));
    });
  };
  return call.operands
    .map((path) => call.attempt(`cannot statx '${path}'`, () => describe(path)) ?? '')
    .join('');
});

const du = instantTool(
  'du',
  { options: 's,summarize a,all h,human-readable b,bytes k m c,total d,max-depth=' },
  (call) => {
    const { shell, options, operands } = call;
    const maxDepth = options.has('s') ? 0 : (options.integer('d') ?? Number.POSITIVE_INFINITY);
    const unit = options.last('h', 'b', 'k', 'm');
    const lines: string[] = [];
    const print = (size: number, name: string): void => {
      const divisor = unit === 'b' ? 1 : unit === 'm' ? 1_048_576 : 1_024;
      lines.push(`${unit === 'h' ? humanSize(size) : Math.ceil(size / divisor)}\t${name}`);
    };
    const measure = (entry: Entry): number => {
      const { node, depth, path } = entry;
      const own = options.has('b') ? sizeOf(node) : diskUsage(node);
      const size = childrenOf(shell, entry).reduce((sum, child) => sum + measure(child), own);
      if (depth === 0 || (depth <= maxDepth && (node.kind === 'folder' || options.has('a'))))
        print(size, path);
      return size;
    };
    const sizes = (operands.length === 0 ? ['.'] : operands).map(
      (path) =>
        call.attempt(`cannot access '${path}'`, () =>
          measure({ path, node: nodeAt(shell, path, false), depth: 0 }),
        ) ?? 0,
    );
    if (options.has('c'))
      print(
        sizes.reduce((a, b) => a + b),
        'total',
      );
    return joinLines(lines);
  },
);

const tree = instantTool('tree', { options: 'a d L= noreport' }, ({ shell, options, operands }) => {
  const maxDepth = options.integer('L', 1) ?? Number.POSITIVE_INFINITY;
  const counts = { directories: 0, files: 0 };
  const isShown = ({ path, node }: Entry): boolean =>
    (options.has('a') || !baseName(path).startsWith('.')) && (!options.has('d') || node.kind === 'folder');
  const below = (entry: Entry, margin: string): readonly string[] => {
    counts[entry.node.kind === 'folder' ? 'directories' : 'files'] += 1;
    return (entry.depth < maxDepth ? childrenOf(shell, entry).filter(isShown) : []).flatMap(
      (child, i, all) => {
        const [branch, trunk] = i === all.length - 1 ? ['└── ', '    '] : ['├── ', '│   '];
        const target = child.node.kind === 'link' ? ` -> ${child.node.target}` : '';
        return [margin + branch + baseName(child.path) + target, ...below(child, margin + trunk)];
      },
    );
  };
  const lines = (operands.length === 0 ? ['.'] : operands).flatMap((path) => [
    path,
    ...below({ path, node: nodeAt(shell, path), depth: 0 }, ''),
  ]);
  const directories = `${counts.directories} director${counts.directories === 1 ? 'y' : 'ies'}`;
  const files = options.has('d') ? '' : `, ${counts.files} file${counts.files === 1 ? '' : 's'}`;
  return joinLines(options.has('noreport') ? lines : [...lines, '', directories + files]);
});

/** Tells text from data, and names the line endings. It knows no file formats. */
function contentType(node: Node): string {
  if (node.kind !== 'file') return node.kind === 'folder' ? 'directory' : `symbolic link to ${node.target}`;
  const { text } = node;
  if (text === '') return 'empty';
  if (text.includes('\0') || escapedByte.test(text)) return 'data';
  const encoding = /[\x80-\uffff]/.test(text) ? 'Unicode text, UTF-8 text' : 'ASCII text';
  return (
    encoding +
    (text.includes('\r\n')
      ? ', with CRLF line terminators'
      : text.includes('\n')
        ? ''
        : ', with no line terminators')
  );
}

const file = instantTool(
  'file',
  { options: 'b,brief L,dereference', operands: [1] },
  ({ shell, options, operands }) => {
    const width = Math.max(...operands.map(({ length }) => length)) + 2;
    const lines = operands.map((path) => {
      const node = shell.files.find(shell.path(path), options.has('L'));
      const type =
        node === undefined ? `cannot open \`${path}' (No such file or directory)` : contentType(node);
      return options.has('b') ? type : `${path}:`.padEnd(width) + type;
    });
    return joinLines(lines);
  },
);

export const fileInspectingTools: readonly Tool[] = [basename, dirname, readlink, stat, du, tree, file];
