// `ls`. Every file belongs to root.

import { strftime } from '../../../simulation/text/calendar.ts';
import { humanSize, modeText } from '../../../simulation/text/listing.ts';
import type { Node } from '../files.ts';
import { tool } from './tool.ts';
import { diskUsage, sizeOf } from './walk.ts';

interface Entry {
  readonly name: string;
  readonly node: Node;
}

const table =
  '1 a,all A,almost-all d,directory F,classify h,human-readable l r,reverse R,recursive S t p color=?';

export const list = tool('ls', { options: table, errorStatus: 2 }, function* (call) {
  const { output, shell, operands: rest } = call;
  const flags = new Set(call.options.list.map(({ name }) => name));
  const files: Entry[] = [];
  const folders: Entry[] = [];
  for (const name of rest.length === 0 ? ['.'] : rest) {
    const node = shell.files.find(shell.path(name), !flags.has('l') && !flags.has('d'));
    if (node === undefined) {
      call.report(`cannot access '${name}': No such file or directory`);
    } else (node.kind === 'folder' && !flags.has('d') ? folders : files).push({ name, node });
  }
  yield* output.write(formatEntries(sorted(files, flags), flags));
  let isFirst = files.length === 0;
  for (const folder of sorted(folders, flags)) {
    const hasTitle = rest.length > 1 || flags.has('R');
    for (const { name, entries } of listingsOf(folder, flags)) {
      const title = hasTitle ? `${isFirst ? '' : '\n'}${name}:\n` : '';
      const used = entries.reduce((sum, { node }) => sum + diskUsage(node), 0);
      const total = flags.has('l') ? `total ${flags.has('h') ? humanSize(used) : used / 1_024}\n` : '';
      yield* output.write(`${title}${total}${formatEntries(entries, flags)}`);
      isFirst = false;
    }
  }
});

/** The listing of a folder and, with -R, of its subfolders. */
function listingsOf(
  { name, node }: Entry,
  flags: ReadonlySet<string>,
): readonly { readonly name: string; readonly entries: readonly Entry[] }[] {
  if (node.kind !== 'folder') return [];
  const isVisible = (each: string): boolean => flags.has('a') || flags.has('A') || !each.startsWith('.');
  const own = [...node.entries].flatMap(([each, entry]) =>
    isVisible(each) ? [{ name: each, node: entry }] : [],
  );
  const dots = flags.has('a') ? ['.', '..'].map((each) => ({ name: each, node })) : [];
  const entries = sorted([...dots, ...own], flags);
  const inner = flags.has('R')
    ? sorted(own, flags).flatMap((entry) => listingsOf({ ...entry, name: `${name}/${entry.name}` }, flags))
    : [];
  return [{ name, entries }, ...inner];
}

function sorted(entries: readonly Entry[], flags: ReadonlySet<string>): readonly Entry[] {
  const byName = (a: Entry, b: Entry): number => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0);
  const order = [...entries].sort((a, b) => {
    const first = flags.has('t')
      ? b.node.time - a.node.time
      : flags.has('S')
        ? sizeOf(b.node) - sizeOf(a.node)
        : 0;
    return first || byName(a, b);
  });
  return flags.has('r') ? order.reverse() : order;
}

function formatEntries(entries: readonly Entry[], flags: ReadonlySet<string>): string {
  const label = ({ name, node }: Entry): string => {
    const mark =
      node.kind === 'folder' ? '/' : node.kind === 'link' ? '@' : (node.mode & 0o111) !== 0 ? '*' : '';
    return `${name}${flags.has('F') || (flags.has('p') && mark === '/') ? mark : ''}`;
  };
  if (!flags.has('l')) return entries.map((entry) => `${label(entry)}\n`).join('');
  const sizes = entries.map(({ node }) => (flags.has('h') ? humanSize(sizeOf(node)) : String(sizeOf(node))));
  const width = Math.max(0, ...sizes.map(({ length }) => length));
  return entries
    .map((entry, i) => {
      const { node } = entry;
      const target = node.kind === 'link' ? ` -> ${node.target}` : '';
      const size = (sizes[i] ?? '').padStart(width);
      return `${modeText(node)} 1 root root ${size} ${strftime('%b %e %R', node.time)} ${label(entry)}${target}\n`;
    })
    .join('');
}
