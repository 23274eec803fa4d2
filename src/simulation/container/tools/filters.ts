// Container tools that read text from files or standard input, such as `cat` and `grep`. The text processing
// itself is in `text/`.

import { second } from '../../model/duration.ts';
import { assert } from '../../sim/assert.ts';
import { decodeAll, encodePart } from '../../text/base64.ts';
import { cutterOf } from '../../text/cut.ts';
import { parseCopy, recordsText } from '../../text/dd.ts';
import { ToolFailure, unsupported } from '../../text/failure.ts';
import { Search, type SearchedFile } from '../../text/grep.ts';
import { amountOf, splitFromEnd, splitFromStart, withCount } from '../../text/head-tail.ts';
import { sorterOf } from '../../text/sort.ts';
import { joinLines, splitLines } from '../../text/text.ts';
import { translatorOf } from '../../text/tr.ts';
import { countersOf } from '../../text/word-count.ts';
import { FileError, maxTextLength } from '../files.ts';
import { NotSimulated } from '../not-simulated.ts';
import type { Filter, Follow, Pipe, Step } from '../state.ts';
import { endlessRead, type System, type Unit, waitForInput } from '../system.ts';
import { tarPlan } from './tar.ts';
import { optionsOf, type Tool } from './tool.ts';

/** How a tool processes its input. A plan is rebuilt for each step, so lasting state goes in the `Filter`. */
interface Plan {
  /** None, or `-`, stands for standard input. */
  readonly files: readonly string[];
  /** How much input `take` gets at a time. */
  readonly unit: Unit;
  /** The start of the message for a file that cannot be read; undefined for no message. */
  readonly describe?: (name: string) => string | undefined;
  readonly begin?: (name: string) => void;
  /** Handles a part of a file. Unless the unit is `all`, the last part is empty. */
  readonly take: (text: string, name: string, input: Pipe) => void;
  /** Whether the tool needs no more of the file. */
  readonly isDone?: () => boolean;
  readonly end?: (name: string) => void;
  /** @param exitCode 1 if a file could not be read */
  readonly finish?: (exitCode: number) => Step;
}

type Planner = (system: System, args: readonly string[], progress: Filter) => Plan;

const cat: Planner = (system, args) => ({
  files: optionsOf(args, '').operands,
  unit: 'available',
  describe: (name) =>
    system.files.find(system.path(name))?.kind === 'folder' ? 'cat: read error' : `cat: can't open '${name}'`,
  take: (text) => system.print(text),
});

const tee: Planner = (system, args) => {
  const options = optionsOf(args, 'a');
  return {
    files: [],
    unit: 'available',
    begin: () => {
      for (const name of options.operands) system.open(name, options.has('a'));
    },
    take: (text) => {
      if (text === '') return;
      for (const name of options.operands) system.write(system.open(name, true), text);
      system.print(text);
    },
  };
};

function oneFile(operands: readonly string[]): readonly string[] {
  if (operands.length > 1) throw unsupported('output for several files');
  return operands;
}

const head: Planner = (system, args, progress) => {
  const options = optionsOf(withCount(/^-\d+$/)(args), 'n= c=');
  const amount = amountOf(options);
  const files = oneFile(options.operands);
  if (amount.sign === '-')
    return { files, unit: 'all', take: (text) => system.print(splitFromEnd(text, amount)[0]) };
  return {
    files,
    unit: amount.inBytes ? 'available' : 'lines',
    take: (text) => {
      const [first, , count] = splitFromStart(text, { ...amount, count: amount.count - progress.lines });
      progress.lines += count;
      system.print(first);
    },
    isDone: () => progress.lines >= amount.count,
  };
};

const tail: Planner = (system, args, progress) => {
  const options = optionsOf(withCount(/^[-+]\d+$/)(args), 'n= c= f F');
  const amount = amountOf(options);
  const [file = '-'] = oneFile(options.operands);
  return {
    files: options.operands,
    unit: 'all',
    describe: (name) => `tail: can't open '${name}'`,
    take: (text) => {
      const skipped = { ...amount, count: Math.max(amount.count - 1, 0) };
      system.print((amount.sign === '+' ? splitFromStart(text, skipped) : splitFromEnd(text, amount))[1]);
      progress.lines = text.length;
    },
    finish: (exitCode) => {
      if (exitCode !== 0 && !options.has('F')) throw new ToolFailure('no files');
      if (!options.has('f', 'F')) return 0;
      return { kind: 'follow', path: system.path(file === '-' ? '/dev/null' : file), length: progress.lines };
    },
  };
};

export function stepFollow(system: System, follow: Follow): Step {
  const entry = system.files.findKnown(follow.path);
  const content = entry?.kind === 'file' ? entry.content : '';
  const added = content.slice(content.length < follow.length ? 0 : follow.length);
  follow.length = content.length;
  system.print(added);
  // Another container may write to a mounted file, so poll such a file, as the real `tail` does.
  const isShared = system.files.layout.mounts.some(({ target }) => follow.path.startsWith(target));
  return { kind: 'wait', until: isShared ? system.host.now() + second : undefined };
}

/** `progress.lines` counts the bytes read, and `progress.matches` the bytes written. */
const dd: Planner = (system, args, progress) => {
  const copy = parseCopy(args);
  const { from = '-', to = '/dev/stdout', skip, count } = copy;
  return {
    files: [from],
    unit: 'available',
    describe: (name) => `dd: can't open '${name}'`,
    begin: () => system.open(to, copy.appends),
    take: (text, _name, input) => {
      const isPiped = copy.to === undefined && system.proc.streams.stdout.kind === 'pipe';
      if (input.device && !isPiped && skip + count > maxTextLength) throw endlessRead();
      const [, wanted, skipped] = splitFromStart(text, {
        count: Math.max(skip - progress.lines, 0),
        inBytes: true,
      });
      const [first, rest, length] = splitFromStart(wanted, {
        count: count - progress.matches,
        inBytes: true,
      });
      input.text = rest;
      progress.lines += skipped + length;
      progress.matches += length;
      if (first !== '') system.write(system.open(to, true), first);
    },
    isDone: () => progress.matches >= count,
    finish: (exitCode) => {
      if (exitCode !== 0) return exitCode;
      if (copy.status !== 'none')
        system.write(system.proc.streams.stderr, recordsText(copy, progress.matches));
      return copy.syncs ? { kind: 'start', argv: ['sync'], caller: 'dd' } : 0;
    },
  };
};

/** The files at and below a path, in the order of their names. */
function filesBelow(system: System, name: string): readonly string[] {
  const path = system.path(name);
  if (system.files.findKnown(path)?.kind !== 'folder') return [name];
  return system.files
    .list(path)
    .flatMap((entry) => filesBelow(system, `${name.replace(/\/$/, '')}/${entry}`));
}

const grep: Planner = (system, args, progress) => {
  const options = optionsOf(args, 'e= E F i v c q,quiet,silent s o w x n h H l L m= A= B= C= r,R a');
  const { operands } = options;
  const patterns = options.has('e') ? options.values('e') : operands.splice(0, 1);
  if (patterns.length === 0) throw unsupported('usage text');
  const search = new Search(
    options,
    patterns.flatMap((text) => text.split('\n')),
  );
  const files = options.has('r') ? operands.flatMap((name) => filesBelow(system, name)) : operands;
  const fileOf = (name: string): SearchedFile => ({
    name: name === '-' ? '(standard input)' : name,
    showsName: operands.length > 1 || (operands.length > 0 && name !== operands[0]),
  });
  return {
    // If `grep -r` finds no files, it must not fall back to standard input.
    files: files.length === 0 && operands.length > 0 ? ['/dev/null'] : files,
    unit: 'lines',
    describe: (name) => (options.has('s') ? undefined : `grep: ${name}`),
    begin: () => search.restart(progress),
    take: (text, name) => {
      for (const line of splitLines(text))
        if (!search.isDone(progress)) system.print(search.take(progress, fileOf(name), line));
    },
    isDone: () => search.isDone(progress),
    end: (name) => {
      // The input is a placeholder for a response that is not simulated, and the real one might match.
      if (progress.matches === 0 && name === '-' && system.proc.streams.stdin.isStandIn) {
        throw new NotSimulated('the content of a response');
      }
      system.print(search.summary(progress, fileOf(name)));
      progress.hasMatched ||= progress.matches > 0 !== (options.last('l', 'L') === 'L');
    },
    finish: (exitCode) => (progress.hasMatched && (exitCode === 0 || options.has('q')) ? 0 : exitCode + 1),
  };
};

const wc: Planner = (system, args) => {
  const options = optionsOf(args, 'l w m c L');
  return {
    files: oneFile(options.operands),
    unit: 'all',
    take: (text) => {
      const columns = countersOf(options).map(([, count], _, all) =>
        String(count(text)).padStart(all.length > 1 ? 9 : 0),
      );
      system.print(`${[...columns, ...options.operands].join(' ')}\n`);
    },
  };
};

const cut: Planner = (system, args) => {
  const options = optionsOf(args, 'b,c= d= f= s');
  const cutter = cutterOf(options);
  const take = (text: string): void =>
    system.print(
      splitLines(text)
        .map((line) => cutter.cut(line))
        .join(''),
    );
  return { files: options.operands, unit: 'lines', take };
};

const sort: Planner = (system, args, progress) => {
  const options = optionsOf(args, 'b d f g h M n r V k= t= u s');
  const sorter = sorterOf(options, (bound) => system.host.random(bound));
  return {
    files: options.operands,
    unit: 'all',
    take: (text) => {
      progress.held = (progress.held ?? []).concat(splitLines(text));
    },
    finish: (exitCode) => {
      if (exitCode === 0) system.print(joinLines(sorter.sort(progress.held ?? [])));
      return 2 * exitCode;
    },
  };
};

const tr: Planner = (system, args, progress) => {
  const options = optionsOf(args, 'c,C d s', true);
  if (options.operands.length === 0 || options.operands.length > 2) throw unsupported('usage text');
  const translate = translatorOf(options);
  return { files: [], unit: 'available', take: (text) => system.print(translate(text, progress)) };
};

const base64: Planner = (system, args, progress) => {
  const options = optionsOf(args, 'd w=');
  const files = oneFile(options.operands);
  const encode = (text: string): void => system.print(encodePart(text, options.integer('w') ?? 76, progress));
  const decode = (text: string): void => {
    const { decoded, isValid } = decodeAll(text, true);
    system.print(decoded);
    if (!isValid) throw new ToolFailure('truncated input');
  };
  return options.has('d') ? { files, unit: 'all', take: decode } : { files, unit: 'available', take: encode };
};

const planners: ReadonlyMap<string, Planner> = new Map(
  Object.entries({ base64, cat, cut, dd, grep, head, sort, tail, tar: tarPlan, tee, tr, wc }),
);

export const filters: readonly (readonly [string, Tool])[] = [...planners.keys()].map((name) => [
  name,
  (_system, args) => ({ kind: 'filter', argv: [name, ...args], lines: 0, matches: 0 }),
]);

/** Opens the next file that can be read. @returns false if there is none */
function openNext(
  system: System,
  filter: Filter,
  files: readonly string[],
  { describe, begin }: Plan,
): boolean {
  for (filter.file = (filter.file ?? -1) + 1; filter.file < files.length; filter.file++) {
    const name = files[filter.file] ?? '-';
    try {
      filter.input = name === '-' ? undefined : system.openInput(name);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      const start = describe === undefined ? `${filter.argv[0]}: ${name}` : describe(name);
      if (start !== undefined) system.warn(`${start}: ${error.message}`);
      filter.hasFailed = true;
      continue;
    }
    begin?.(name);
    return true;
  }
  return false;
}

export function stepFilter(system: System, filter: Filter): Step {
  const [tool = '', ...args] = filter.argv;
  const plan = planners.get(tool)?.(system, args, filter);
  assert(plan !== undefined, 'a filter belongs to a tool');
  const { unit, take, isDone = () => false, finish = (exitCode) => exitCode } = plan;
  const files = plan.files.length > 0 ? plan.files : ['-'];
  // A filter that an older version has saved has no `file`, although it has read lines.
  if (filter.lines > 0) filter.file ??= 0;
  let isOpen = filter.file !== undefined || openNext(system, filter, files, plan);
  while (isOpen) {
    const [name = '-', input = system.proc.streams.stdin] = [files[filter.file ?? 0], filter.input];
    // Fail at once instead of generating 16 MB first: only a closing pipe could end this read of a device.
    if (input.device && !plan.isDone && system.proc.streams.stdout.kind !== 'pipe') throw endlessRead();
    const text = isDone() ? '' : system.read(unit, input);
    if (text === undefined) return waitForInput;
    take(text, name, input);
    const hasEnded = text === '' || unit === 'all' || isDone();
    // A file is read in one step, so that no other process changes the directories in between.
    if (!hasEnded && (name === '-' || input.device !== undefined)) return filter;
    if (!hasEnded) continue;
    plan.end?.(name);
    isOpen = openNext(system, filter, files, plan);
  }
  return finish(filter.hasFailed ? 1 : 0);
}
