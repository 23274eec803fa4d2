// The rules for the tools that create, copy and remove files. They may change only the scratch folder.

import { type CommandAudit, type Context, safeOptions, Unsafe } from './context.ts';
import { checkWrite, includeWhole, pathsOf, requireInScratch } from './files.ts';
import { isKnown } from './values.ts';

/** A rule for a tool that changes its operands, but not their content. */
function touching(safe: string): CommandAudit {
  return (args, context) => {
    for (const path of safeOptions(args, safe).operands) requireInScratch(path, context);
  };
}

/** A rule for a tool that removes its operands. */
function removing(safe: string): CommandAudit {
  return (args, context) => {
    for (const path of safeOptions(args, safe).operands) checkRemoval(path, context);
  };
}

function checkRemoval(path: string, context: Context): void {
  // `checkWrite` alone would accept /dev/null.
  requireInScratch(path, context);
  checkWrite(path, context, '');
}

/** The rule for `cp` or `mv`. The audit follows the texts of the files, because the script may run the copy. */
function copying(tool: 'cp' | 'mv'): CommandAudit {
  return (args, context) => {
    const options = safeOptions(args, 'r,R,a,recursive,archive f,force n,no-clobber p u,update v,verbose');
    const sources = options.operands.slice(0, -1);
    const target = options.operands.at(-1) ?? '';
    const isIntoFolder = requireInScratch(target, context).every((path) => context.files.isFolder(path));
    for (const source of sources) {
      // A copy of a folder from elsewhere could bring symbolic links that lead out of the scratch folder.
      if (tool === 'mv' || options.has('r')) requireInScratch(source, context);
      includeWhole(source, context);
      checkCopy(source, isIntoFolder ? `${target}/${lastComponent(source)}` : target, context);
      if (tool === 'mv') checkWrite(source, context, '');
    }
  };
}

function lastComponent(path: string): string {
  return path.replace(/.*\/(?=.)/s, '');
}

function checkCopy(source: string, copy: string, context: Context): void {
  for (const path of pathsOf(source, context)) {
    const texts = context.files.textsOf(path);
    if (texts === undefined) checkWrite(copy, context);
    else for (const text of texts) checkWrite(copy, context, text);
  }
}

/** The arguments of `find` that only select or print files, with numbers such as `-7d`, and `-delete`. */
const safeFindArgument =
  /^-(?:i?name|i?path|i?regex|type|m(?:ax|in)depth|[acm](?:time|min)|newer|size|perm|empty|print[0f]?|prune|quit|not|and|or|[ao]|\d+\w?|delete)$/;

const find: CommandAudit = (args, context) => {
  if (args.some((arg) => arg.startsWith('-') && !safeFindArgument.test(arg)))
    throw new Unsafe('it has an action that is not known to be safe: use a `for` loop, or run it over `ssh`');
  if (!args.includes('-delete')) return;
  const expressionStart = args.findIndex((arg) => /^[-(!]/.test(arg));
  const folders = expressionStart === 0 ? ['.'] : args.slice(0, expressionStart);
  for (const folder of folders) checkRemoval(folder, context);
};

const gzip: CommandAudit = (args, context) => {
  const options = safeOptions(args, 'c,stdout d,decompress f,force k,keep q 1 9');
  if (options.has('c')) return;
  // It replaces NAME by NAME.gz, or the reverse.
  for (const path of options.operands) checkWrite(`${path.replace(/\.gz$/, '')}*`, context);
};

const mktemp: CommandAudit = (args, context) => {
  const options = safeOptions(args, 'd,directory q,quiet u,dry-run t p= tmpdir=? suffix=');
  for (const path of [...options.operands, ...options.values('p'), ...options.values('tmpdir')])
    requireInScratch(path, context);
};

/** It may create and list, but not extract: an archive can hold symbolic links. */
const tar: CommandAudit = ([first = '', ...rest], context) => {
  // `tar czf` is short for `tar -czf`.
  const args = [first.startsWith('-') ? first : `-${first}`, ...rest];
  const options = safeOptions(args, 'c,create t,list z,gzip v f,file= C,directory= exclude=');
  if (options.has('c')) checkWrite(options.value('f') ?? '', context);
  const folder = options.value('C') ?? '.';
  for (const path of options.operands.filter(isKnown)) includeWhole(`${folder}/${path}`, context);
};

export const fileTools: Readonly<Record<string, CommandAudit>> = {
  cp: copying('cp'),
  mv: copying('mv'),
  rm: removing('r,R,recursive f,force d,dir v,verbose'),
  rmdir: removing('v,verbose ignore-fail-on-non-empty'),
  mkdir: touching('p,parents m,mode= v,verbose'),
  touch: touching('a c m d,date= t='),
  chmod: touching('R,recursive f v,verbose r w x'),
  find,
  gzip,
  gunzip: gzip,
  mktemp,
  tar,
};
