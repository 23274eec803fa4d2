// Tools that create, copy, move and remove files.

import { ToolFailure } from '../../../simulation/text/failure.ts';
import { baseName } from '../../../simulation/text/path.ts';
import { FileSystemError, Folder, Link, type Node, notAFolderMessage } from '../files.ts';
import type { Shell } from '../shell.ts';
import { instantTool, type Tool, type ToolCall } from './tool.ts';
import { childrenOf, directoryName, joinPath, nodeAt, walk } from './walk.ts';

/** Applies an octal mode, or a symbolic one such as `u+x,go-w`. */
function changedMode({ mode, kind }: Node, text: string): number {
  if (/^[0-7]{1,4}$/.test(text)) return Number.parseInt(text, 8);
  const masks: Readonly<Record<string, number>> = {
    u: 0o4700,
    g: 0o2070,
    o: 0o1007,
    a: 0o7777,
    s: 0o6000,
    t: 0o1000,
    r: 0o444,
    w: 0o222,
    x: 0o111,
  };
  const maskOf = (letters: string): number =>
    [...letters].reduce((all, letter) => all | (masks[letter] ?? 0), 0);
  let result = mode;
  for (const clause of text.split(',')) {
    const [, who, actions = ''] = /^([ugoa]*)((?:[-+=][rwxXst]*)+)$/.exec(clause) ?? [];
    if (who === undefined) throw new ToolFailure(`invalid mode: '${text}'`);
    for (const [, operator, rights = ''] of actions.matchAll(/([-+=])(\w*)/g)) {
      const isSearchable = kind === 'folder' || (result & 0o111) !== 0;
      // Without a class of users, the umask of 022 applies.
      const bits =
        maskOf(isSearchable ? rights.replace('X', 'x') : rights) & (who === '' ? 0o7755 : maskOf(who));
      if (operator === '=') result &= ~maskOf(who || 'a');
      result = operator === '-' ? result & ~bits : result | bits;
    }
  }
  return result;
}

/** Runs an operation on each operand. @param operation returns what `-v` prints */
function forEach(
  call: ToolCall,
  paths: readonly string[],
  failure: string,
  operation: (path: string) => string,
): string {
  const text = paths
    .map((path) => call.attempt(`${failure} '${path}'`, () => operation(path)) ?? '')
    .join('');
  return call.options.has('v') ? text : '';
}

const mkdir = instantTool('mkdir', { options: 'p,parents m,mode= v,verbose', operands: [1] }, (call) => {
  const { shell, options } = call;
  const make = (path: string): string => {
    if (options.has('p') && path !== '' && shell.files.find(shell.path(path))?.kind === 'folder') return '';
    if (path === '') throw new FileSystemError('No such file or directory');
    const parents = options.has('p') && directoryName(path) !== path ? make(directoryName(path)) : '';
    shell.files.makeFolder(shell.path(path), options.has('p'));
    return `${parents}mkdir: created directory '${path}'\n`;
  };
  return forEach(call, call.operands, 'cannot create directory', (path) => {
    const made = make(path);
    const [node, mode] = [nodeAt(shell, path), options.value('m')];
    if (made !== '' && mode !== undefined && node.kind === 'folder') node.mode = changedMode(node, mode);
    return made;
  });
});

const rmdir = instantTool(
  'rmdir',
  { options: 'p,parents v,verbose ignore-fail-on-non-empty', operands: [1] },
  (call) => {
    const { shell, options } = call;
    const remove = (path: string): string => {
      if (shell.files.list(shell.path(path)).length > 0) {
        if (options.has('ignore-fail-on-non-empty')) return '';
        throw new FileSystemError('Directory not empty');
      }
      shell.files.remove(shell.path(path));
      const parent = directoryName(path);
      return `rmdir: removing directory, '${path}'\n${options.has('p') && !/^[./]$/.test(parent) ? remove(parent) : ''}`;
    };
    return forEach(call, call.operands, 'failed to remove', remove);
  },
);

const rm = instantTool('rm', { options: 'f,force r,R,recursive d,dir v,verbose' }, (call) => {
  const { shell, options, operands } = call;
  if (operands.length === 0 && !options.has('f')) throw new ToolFailure('missing operand');
  const listing = (path: string, node: Node): string => {
    const inner = childrenOf(shell, { path, node, depth: 0 }).map((entry) => listing(entry.path, entry.node));
    return `${inner.join('')}removed ${node.kind === 'folder' ? 'directory ' : ''}'${path}'\n`;
  };
  return forEach(call, operands, 'cannot remove', (path) => {
    if (options.has('f') && (path === '' || shell.files.find(shell.path(path), false) === undefined))
      return '';
    const node = nodeAt(shell, path, false);
    if (node.kind === 'folder' && !options.has('r')) {
      if (!options.has('d')) throw new FileSystemError('Is a directory');
      if (node.entries.size > 0) throw new FileSystemError('Directory not empty');
    }
    if (/^(?:\.\.?|\/)$/.test(baseName(path))) throw new FileSystemError('Invalid argument');
    const text = options.has('v') ? listing(path, node) : '';
    shell.files.remove(shell.path(path));
    return text;
  });
});

/** For `SOURCE TARGET`, `SOURCE... DIRECTORY` and `-t DIRECTORY SOURCE...`. */
function forEachPair(
  call: ToolCall,
  failure: string,
  operation: (source: string, target: string) => string,
): string {
  const { shell, options } = call;
  const sources = [...call.operands];
  const target = options.value('t') ?? sources.pop() ?? '';
  if (sources.length === 0) throw new ToolFailure(`missing destination file operand after '${target}'`);
  const node =
    target === '' ? undefined : shell.files.find(shell.path(target), !options.has('no-dereference'));
  const isInto = node?.kind === 'folder' && !options.has('T');
  const needsDirectory = sources.length > 1 || options.has('t');
  if (target === '' || (!isInto && needsDirectory))
    throw new ToolFailure(`target '${target}': ${notAFolderMessage(node)}`);
  return forEach(call, sources, failure, (source) => {
    if (!isInto && target.endsWith('/') && nodeAt(shell, source).kind !== 'folder')
      throw new FileSystemError('Not a directory');
    return operation(source, isInto ? joinPath(target, baseName(source)) : target);
  });
}

function checkDistinct(shell: Shell, source: string, target: string): void {
  if (shell.path(source) === shell.path(target))
    throw new FileSystemError(`it is the same file as '${target}'`);
  if (shell.path(target).startsWith(`${shell.path(source)}/`))
    throw new FileSystemError(`'${target}' is inside it`);
}

const pairOptions = 'f,force v,verbose t,target-directory= T,no-target-directory';

const cp = instantTool(
  'cp',
  { options: `${pairOptions} r,R,recursive a,archive p n,no-clobber`, operands: [1] },
  (call) => {
    const { shell, options } = call;
    const { files } = shell;
    const copy = (source: string, node: Node, target: string): string => {
      const path = shell.path(target);
      const existing = files.find(path);
      const line = `'${source}' -> '${target}'\n`;
      if (node.kind === 'folder') {
        if (existing === undefined) files.put(path, new Folder(shell.now()));
        else if (existing.kind !== 'folder') throw new FileSystemError('Not a directory');
        const children = childrenOf(shell, { path: source, node, depth: 0 });
        const lines = children.map((entry) =>
          copy(entry.path, entry.node, joinPath(target, baseName(entry.path))),
        );
        return (existing === undefined ? line : '') + lines.join('');
      }
      if (existing !== undefined && options.has('n')) return '';
      if (existing === undefined || node.kind === 'link') files.put(path, files.copyOf(node));
      else files.write(path, node.text);
      const copied = nodeAt(shell, target, false);
      if (options.has('p', 'a') && copied.kind === 'file')
        Object.assign(copied, { mode: node.mode, time: node.time });
      return line;
    };
    return forEachPair(call, 'cannot copy', (source, target) => {
      const node = nodeAt(shell, source, !options.has('r', 'a'));
      if (node.kind === 'folder' && !options.has('r', 'a'))
        throw new FileSystemError('-r not specified; omitting directory');
      checkDistinct(shell, source, target);
      return copy(source, node, target);
    });
  },
);

const mv = instantTool('mv', { options: `${pairOptions} n,no-clobber`, operands: [1] }, (call) =>
  forEachPair(call, 'cannot move', (source, target) => {
    const { shell, options } = call;
    const node = nodeAt(shell, source, false);
    const existing = shell.files.find(shell.path(target), false);
    if (existing !== undefined && options.last('n', 'f') === 'n') return '';
    checkDistinct(shell, source, target);
    if (existing?.kind === 'folder' && node.kind !== 'folder') throw new FileSystemError('Is a directory');
    if (existing?.kind === 'folder' && existing.entries.size > 0)
      throw new FileSystemError('Directory not empty');
    if (existing?.kind === 'file' && node.kind === 'folder') throw new FileSystemError('Not a directory');
    shell.files.put(shell.path(target), node);
    shell.files.remove(shell.path(source));
    return `renamed '${source}' -> '${target}'\n`;
  }),
);

const ln = instantTool(
  'ln',
  { options: `${pairOptions} s,symbolic no-dereference,n`, operands: [1] },
  (call) => {
    const { shell, options } = call;
    if (call.operands.length === 1 && !options.has('t')) options.operands.push('.');
    return forEachPair(call, 'failed to create a link to', (source, target) => {
      const path = shell.path(target);
      const existing = shell.files.find(path, false);
      if (existing !== undefined && (!options.has('f') || existing.kind === 'folder'))
        throw new FileSystemError('File exists');
      const node = options.has('s') ? new Link(source, shell.now()) : nodeAt(shell, source, false);
      if (node.kind === 'folder') throw new FileSystemError('hard link not allowed for directory');
      shell.files.put(path, node);
      return `'${target}' ${options.has('s') ? '->' : '=>'} '${source}'\n`;
    });
  },
);

/** A mode such as `-x` is an operand. */
const withMode = (args: readonly string[]) => args.map((arg) => (/^-[rwxX]+$/.test(arg) ? `a${arg}` : arg));

const chmod = instantTool('chmod', { options: 'R,recursive', rewrite: withMode, operands: [2] }, (call) => {
  const [mode = '', ...paths] = call.operands;
  return forEach(call, paths, 'cannot access', (path) => {
    for (const { node } of walk(call.shell, { path, node: nodeAt(call.shell, path), depth: 0 }, () =>
      call.options.has('R'),
    )) {
      if (node.kind !== 'link') node.mode = changedMode(node, mode);
    }
    return '';
  });
});

export const fileChangingTools: readonly Tool[] = [mkdir, rmdir, rm, cp, mv, ln, chmod];
