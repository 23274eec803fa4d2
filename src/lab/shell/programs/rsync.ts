// `rsync`, as deploy scripts use it to bring their files to a machine. It copies every file, and lists none.

import { ToolFailure, unsupported } from '../../../simulation/text/failure.ts';
import { matchesShellPattern } from '../../../simulation/text/pattern.ts';
import { absolute, type FileTree, type Node } from '../../bash/files.ts';
import type { Shell } from '../../bash/shell.ts';
import { instantTool, type Tool, type ToolCall } from '../../bash/tools/tool.ts';

const options = `a,archive r,recursive l,links delete,delete-after exclude= mkpath e,rsh= v,verbose q,quiet z,compress
  h,human-readable P progress partial c,checksum p,perms t,times o,owner g,group D no-perms no-owner no-group timeout=`;

const fileErrorStatus = 11;
const partialTransferStatus = 23;

/** Splits an operand such as `worker1:app` into its machine and its absolute path. */
type Locator = (word: string, shell: Shell) => { readonly host: string; readonly path: string };

interface Destination {
  readonly files: FileTree;
  readonly path: string;
  /** The path from the top of the transfer, which `--exclude` is matched against. */
  readonly steps: readonly string[];
}

export function rsyncTool(locate: Locator): Tool {
  return instantTool('rsync', { options, operands: [2] }, (call) => {
    const { shell, operands } = call;
    const sources = operands.slice(0, -1);
    const target = operands.at(-1) ?? '';
    const { host, path } = locate(target, shell);
    const files = shell.system.filesOf(host);
    const parent = absolute('..', path);
    if (call.options.has('mkpath')) files.makeFolder(parent, true);
    if (files.find(parent) === undefined)
      throw new ToolFailure(`mkdir "${path}" failed: No such file or directory (2)`, fileErrorStatus);
    if (sources.length > 1 && call.options.has('delete') && sources.some(meansContent))
      throw unsupported('--delete with the contents of several sources');
    for (const source of sources) {
      const from = locate(source, shell);
      const node = shell.system.filesOf(from.host).find(from.path, meansContent(source));
      if (node === undefined) {
        call.report(`link_stat "${from.path}" failed: No such file or directory (2)`, partialTransferStatus);
        continue;
      }
      if (node.kind === 'folder' || sources.length > 1 || target.endsWith('/')) files.makeFolder(path, true);
      const steps = meansContent(source) ? [] : from.path.split('/').slice(-1);
      const isInFolder = files.find(path)?.kind === 'folder';
      copy(node, { files, path: isInFolder ? [path, ...steps].join('/') : path, steps }, call);
    }
    return '';
  });
}

/** `app/` and `.` stand for what is in the folder, and `app` for the folder itself. */
function meansContent(source: string): boolean {
  return /(?:^|[/:])\.{0,2}$/.test(source);
}

function copy(node: Node, to: Destination, call: ToolCall): void {
  if (isExcluded(node, to, call)) return;
  if (node.kind !== 'folder') {
    if (node.kind === 'file' || call.options.has('a', 'l')) to.files.put(to.path, to.files.copyOf(node));
    return;
  }
  if (!call.options.has('a', 'r')) return;
  to.files.makeFolder(to.path, true);
  if (call.options.has('delete')) {
    for (const name of to.files.list(to.path)) if (!node.entries.has(name)) remove(below(to, name), call);
  }
  for (const [name, child] of [...node.entries]) {
    // A destination inside the source would be copied without end.
    if (child !== to.files.find(to.path)) copy(child, below(to, name), call);
  }
}

/** An excluded file stays, and so do the folders above it. */
function remove(at: Destination, call: ToolCall): void {
  const node = at.files.find(at.path, false);
  if (node === undefined || isExcluded(node, at, call)) return;
  if (node.kind === 'folder') for (const name of at.files.list(at.path)) remove(below(at, name), call);
  if (node.kind !== 'folder' || node.entries.size === 0) at.files.remove(at.path);
}

function below({ files, path, steps }: Destination, name: string): Destination {
  return { files, path: absolute(name, path), steps: [...steps, name] };
}

function isExcluded(node: Node, { steps }: Destination, call: ToolCall): boolean {
  return call.options.values('exclude').some((given) => {
    const pattern = given.replace(/^\*\*\//, '');
    if (pattern.includes('**')) throw unsupported(`the pattern '${given}'`);
    if (pattern.endsWith('/') && node.kind !== 'folder') return false;
    const parts = pattern.replace(/^\/|\/$/g, '').split('/');
    const names = pattern.startsWith('/') ? steps : steps.slice(-parts.length);
    return (
      names.length === parts.length && names.every((name, i) => matchesShellPattern(name, parts[i] ?? ''))
    );
  });
}
