// `ls`: names of files, and what is known of them. Everything belongs to root.

import type { Node } from '../files.ts';
import { strftime } from './calendar.ts';
import { tool } from './tool.ts';
import { humanSize, modeText, sizeOf } from './walk.ts';

interface Entry {
  readonly name: string;
  readonly node: Node;
}

const table =
  '1 a,all A,almost-all d,directory F,classify h,human-readable l r,reverse R,recursive S t p color=?';

export const list = tool('ls', { options: table, errorStatus: 2 }, function* (call) {
  const { output, shell, operands: rest } = call;
  const letters = new Set(call.options.list.map(({ name }) => name));
  const files: Entry[] = [];
  const folders: Entry[] = [];
  for (const name of rest.length === 0 ? ['.'] : rest) {
    const node = shell.files.find(shell.path(name), !letters.has('l') && !letters.has('d'));
    if (node === undefined) {
      call.report(`cannot access '${name}': No such file or directory`);
    } else (node.kind === 'folder' && !letters.has('d') ? folders : files).push({ name, node });
  }
  yield* output.write(shown(sorted(files, letters), letters));
  let isFirst = files.length === 0;
  for (const folder of sorted(folders, letters)) {
    const hasTitle = rest.length > 1 || letters.has('R');
    for (const { name, entries } of within(folder, letters)) {
      const title = hasTitle ? `${isFirst ? '' : '\n'}${name}:\n` : '';
      const total = letters.has('l') ? `total ${entries.length * 4}\n` : '';
      yield* output.write(`${title}${total}${shown(entries, letters)}`);
      isFirst = false;
    }
  }
});

/** The entries of a folder; with -R, of those in it too. */
function within(
  { name, node }: Entry,
  letters: ReadonlySet<string>,
): readonly { readonly name: string; readonly entries: readonly Entry[] }[] {
  if (node.kind !== 'folder') return [];
  const isSeen = (each: string): boolean => letters.has('a') || letters.has('A') || !each.startsWith('.');
  const own = [...node.entries].flatMap(([each, entry]) =>
    isSeen(each) ? [{ name: each, node: entry }] : [],
  );
  const dots = letters.has('a') ? ['.', '..'].map((each) => ({ name: each, node })) : [];
  const entries = sorted([...dots, ...own], letters);
  const inner = letters.has('R')
    ? sorted(own, letters).flatMap((entry) => within({ ...entry, name: `${name}/${entry.name}` }, letters))
    : [];
  return [{ name, entries }, ...inner];
}

function sorted(entries: readonly Entry[], letters: ReadonlySet<string>): readonly Entry[] {
  const byName = (a: Entry, b: Entry): number => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0);
  const order = [...entries].sort((a, b) => {
    const first = letters.has('t')
      ? b.node.time - a.node.time
      : letters.has('S')
        ? sizeOf(b.node) - sizeOf(a.node)
        : 0;
    return first || byName(a, b);
  });
  return letters.has('r') ? order.reverse() : order;
}

function shown(entries: readonly Entry[], letters: ReadonlySet<string>): string {
  const label = ({ name, node }: Entry): string => {
    const mark =
      node.kind === 'folder' ? '/' : node.kind === 'link' ? '@' : (node.mode & 0o111) !== 0 ? '*' : '';
    return `${name}${letters.has('F') || (letters.has('p') && mark === '/') ? mark : ''}`;
  };
  if (!letters.has('l')) return entries.map((entry) => `${label(entry)}\n`).join('');
  const sizes = entries.map(({ node }) =>
    letters.has('h') ? humanSize(sizeOf(node)) : String(sizeOf(node)),
  );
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
