// GNU grep, and the programs that are grep with other defaults.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { ToolFailure, unsupported } from '../../../simulation/text/failure.ts';
import {
  Search,
  type SearchedFile,
  type SearchProgress,
  withContext,
} from '../../../simulation/text/grep.ts';
import { baseName } from '../../../simulation/text/path.ts';
import { matchesShellPattern } from '../../../simulation/text/pattern.ts';
import { splitLines } from '../../../simulation/text/text.ts';
import { Device, FileSystemError } from '../files.ts';
import type { Input } from '../streams.ts';
import { LineReader } from './line-reader.ts';
import { type Tool, type ToolCall, tool } from './tool.ts';
import { type Entry, walk } from './walk.ts';

const commonOptions = `F,fixed-strings e,regexp= f,file= i,ignore-case v,invert-match w,word-regexp x,line-regexp c,count
  l,files-with-matches m,max-count= o,only-matching q,quiet,silent H,with-filename n,line-number A,after-context= B,before-context=
  C,context= a,text color,colour=? line-buffered`;

const grepOptions = `${commonOptions} E,extended-regexp G,basic-regexp P,perl-regexp no-ignore-case L,files-without-match s,no-messages
  h,no-filename r,R,recursive,dereference-recursive include= exclude= exclude-dir= I z,null-data Z,null label= group-separator=
  no-group-separator`;

function* searchFile(
  call: ToolCall,
  search: Search,
  progress: SearchProgress,
  input: Input,
  file: SearchedFile,
): Fiber<void> {
  const { options, output, errors } = call;
  const reader = new LineReader(input);
  let isBinary = false;
  search.restart(progress);
  while (!search.isDone(progress)) {
    const line = yield* reader.next(search.separator);
    if (line === undefined) break;
    isBinary ||= line.includes('\0') && !options.has('a');
    if (isBinary && options.has('I')) {
      progress.matches = 0;
      break;
    }
    const { matches } = progress;
    const text = search.take(progress, file, line);
    if (isBinary && progress.matches > matches && !search.isSilent) {
      errors.print(`grep: ${file.name}: binary file matches\n`);
      break;
    }
    if (text !== '') yield* output.write(text);
  }
  const summary = search.summary(progress, file);
  if (summary !== '') yield* output.write(summary);
}

/** The files to search for one operand. */
function filesOf({ options, shell }: ToolCall, path: string): readonly string[] {
  const matches = (option: string, entry: string): boolean =>
    options.values(option).some((glob) => matchesShellPattern(baseName(entry), glob));
  const isWanted = (file: string): boolean =>
    !matches('exclude', file) && (!options.has('include') || matches('include', file));
  const node = path === '-' ? undefined : shell.files.find(shell.path(path));
  if (node?.kind !== 'folder' || !options.has('r')) return path === '-' || isWanted(path) ? [path] : [];
  const enters = (entry: Entry): boolean => entry.depth === 0 || !matches('exclude-dir', entry.path);
  return [...walk(shell, { path, node, depth: 0 }, enters)]
    .filter((entry) => entry.node.kind === 'file' && !(entry.node instanceof Device) && isWanted(entry.path))
    .map((entry) => entry.path);
}

function* grep(call: ToolCall): Fiber<void> {
  const { options } = call;
  if (/^(?:always|yes|force)$/.test(options.value('color') ?? ''))
    throw unsupported("option '--color=always'");
  if (['E', 'F', 'G', 'P'].filter((name) => options.has(name)).length > 1) {
    throw new ToolFailure('conflicting matchers specified');
  }
  const operands = [...call.operands];
  const given = options.has('e', 'f') ? options.values('e') : operands.splice(0, 1);
  if (given.length === 0 && !options.has('f'))
    throw new ToolFailure('usage: grep [OPTION]... PATTERNS [FILE]...');
  const patterns = given.flatMap((text) => text.split('\n'));
  for (const file of options.values('f')) patterns.push(...splitLines(yield* call.read(file)));
  const search = new Search(options, patterns);
  const progress = { lines: 0, matches: 0 };
  let hasMatched = false;
  for (const operand of operands.length > 0 ? operands : [options.has('r') ? '.' : '-']) {
    for (const file of filesOf(call, operand)) {
      const name =
        file === '-'
          ? (options.value('label') ?? '(standard input)')
          : file.slice(operands.length > 0 ? 0 : 2);
      const showsName = operands.length > 1 || file !== operand;
      try {
        yield* searchFile(call, search, progress, call.open(file), { name, showsName });
        hasMatched ||= progress.matches > 0;
      } catch (error) {
        if (!(error instanceof FileSystemError)) throw error;
        if (options.has('s')) call.status = 2;
        else call.report(`${file}: ${error.message}`);
      }
      if (hasMatched && options.has('q')) {
        call.status = 0;
        return;
      }
    }
  }
  if (!hasMatched) call.status ||= 1;
}

function variant(name: string, defaults: readonly string[]): Tool {
  const rewrite = (args: readonly string[]) => [...defaults, ...withContext(args)];
  return tool(name, { options: grepOptions, rewrite, errorStatus: 2, version: 'grep (GNU grep) 3.8' }, grep);
}

/** ripgrep, with the options that it shares with grep. It does not skip hidden or ignored files. */
const ripgrep = tool('rg', { options: commonOptions, errorStatus: 2 }, (call) => {
  const { options, operands, input } = call;
  const hasPaths = operands.length > (options.has('e', 'f') ? 0 : 1);
  if (!options.has('F')) options.list.push({ name: 'P', value: undefined });
  if (hasPaths || input.isTerminal) options.list.push({ name: 'r', value: undefined });
  return grep(call);
});

export const grepTools: readonly Tool[] = [
  variant('grep', []),
  variant('egrep', ['-E']),
  variant('fgrep', ['-F']),
  ripgrep,
];
