// The rules for the text and file tools. A program without a rule is refused.

import { parseProgram } from '../../../lab/bash/tools/awk/parse.ts';
import { parseScript } from '../../../lab/bash/tools/sed/parse.ts';
import { isRecord } from '../../../simulation/model/is-record.ts';
import { type Context, type Rule, safeOptions, Unsafe, understood, words } from './context.ts';
import { checkWrite, includeWhole, pathsOf, requireInScratch } from './files.ts';
import { anyName, isKnown } from './values.ts';

/** No argument makes them write a file, start a program or use the network. */
export const harmlessTools =
  words(`base64 basename bc cat clear cmp column comm cut df diff dirname du egrep envsubst expand expr
  fgrep fold free grep head id join jq ls md5sum nl nproc od paste printenv ps readlink realpath rev seq sha1sum sha256sum sha512sum
  sleep stat strings tac tail tput tr uname unexpand uptime wc which whoami yes zcat`);

/** For a tool that changes its operands, but not their content. */
function touching(table: string): Rule {
  return (args, context) => {
    for (const path of safeOptions(args, table).operands) requireInScratch(path, context);
  };
}

/** Unlike a write, it must not have /dev/null as its path. */
function checkRemoval(path: string, context: Context): void {
  requireInScratch(path, context);
  checkWrite(path, context, '');
}

function removing(table: string): Rule {
  return (args, context) => {
    for (const path of safeOptions(args, table).operands) checkRemoval(path, context);
  };
}

/** A copy of a folder from elsewhere could bring symbolic links that lead out of the scratch folder. */
function copying(isMove: boolean): Rule {
  return (args, context) => {
    const options = safeOptions(args, 'r,R,a,recursive,archive f,force n,no-clobber p u,update v,verbose');
    const target = options.operands.at(-1) ?? '';
    const isFolder = requireInScratch(target, context).every((path) => context.files.isFolder(path));
    for (const source of options.operands.slice(0, -1)) {
      if (isMove || options.has('r')) requireInScratch(source, context);
      includeWhole(source, context);
      const copy = isFolder ? `${target}/${source.replace(/.*\/(?=.)/s, '')}` : target;
      for (const path of pathsOf(source, context))
        for (const text of context.files.textsOf(path) ?? [undefined]) checkWrite(copy, context, text);
      if (isMove) checkWrite(source, context, '');
    }
  };
}

const sed: Rule = (args, context) => {
  const options = safeOptions(
    args,
    'n,quiet,silent E,r,regexp-extended e,expression= i,in-place=? s,separate u,unbuffered z,null-data',
  );
  const files = [...options.operands];
  const script = (options.has('e') ? options.values('e').join('\n') : (files.shift() ?? '')).replaceAll(
    anyName,
    '1',
  );
  // `sed -i '' SCRIPT` is the form for macOS.
  if (script === '' && args.includes('') && options.has('i'))
    return sed(args.toSpliced(args.indexOf(''), 1), context);
  for (const { name, argument } of understood('a script', () => parseScript(script, options.has('E'))))
    if (name === 'w' || name === 's') checkWrite(argument, context);
  if (options.has('i')) for (const path of [...files, ...options.values('i')]) checkWrite(path, context);
};

const awk: Rule = (args, context) => {
  const [text = ''] = safeOptions(args, 'F= v=', true).operands;
  const { functions, ...rules } = understood('a program', () => parseProgram(text.replaceAll(anyName, '1')));
  checkAwk([rules, ...functions.values()], context);
};

function checkAwk(node: unknown, context: Context): void {
  if (typeof node !== 'object' || node === null) return;
  if (isRecord(node)) {
    const { kind, name, mode = '<' } = node;
    if (mode !== '<' && mode !== '|' && isRecord(name) && name.kind === 'constant')
      checkWrite(String(name.value), context);
    else if (mode !== '<' || (kind === 'call' && name === 'system'))
      throw new Unsafe('its awk program runs a command or chooses a file to write: do that in bash');
  }
  for (const each of Object.values(node)) checkAwk(each, context);
}

const findTests =
  /^-(?:i?name|i?path|i?regex|type|m(?:ax|in)depth|[acm](?:time|min)|newer|size|perm|empty|print[0f]?|prune|quit|not|and|or|[ao]|\d+\w?|delete)$/;

const find: Rule = (args, context) => {
  if (args.some((arg) => arg.startsWith('-') && !findTests.test(arg)))
    throw new Unsafe('it has an action that is not known to be safe: use a `for` loop, or run it over `ssh`');
  if (!args.includes('-delete')) return;
  const folders = args.slice(
    0,
    args.findIndex((arg) => /^[-(!]/.test(arg)),
  );
  for (const path of folders.length > 0 ? folders : ['.']) checkRemoval(path, context);
};

/** For a tool with which an operand would set something. */
function querying(table: string, operand = /^$/): Rule {
  return (args) => {
    if (!safeOptions(args, table).operands.every((each) => operand.test(each)))
      throw new Unsafe('it has an argument that is not known to be safe: simplify it, or run it over `ssh`');
  };
}

const gzip: Rule = (args, context) => {
  const options = safeOptions(args, 'c,stdout d,decompress f,force k,keep q 1 9');
  if (!options.has('c'))
    for (const path of options.operands) checkWrite(`${path.replace(/\.gz$/, '')}*`, context);
};

export const tools: Readonly<Record<string, Rule>> = {
  sed,
  awk,
  gawk: awk,
  find,
  gzip,
  gunzip: gzip,
  cp: copying(false),
  mv: copying(true),
  rm: removing('r,R,recursive f,force d,dir v,verbose'),
  rmdir: removing('v,verbose ignore-fail-on-non-empty'),
  mkdir: touching('p,parents m,mode= v,verbose'),
  touch: touching('a c m d,date= t='),
  chmod: touching('R,recursive f v,verbose r w x'),
  date: querying('u,utc d,date= r,reference= R,rfc-email I,iso-8601=? rfc-3339=', /^\+/),
  flock: querying('n,nonblock s,shared x,e,exclusive u,unlock w,wait,timeout=', /^\d+$/),
  hostname: querying('f,fqdn s,short i,ip-address I,all-ip-addresses'),
  openssl: (args, context) =>
    querying('', /^(?:rand|\d+)$/)(
      args.filter((arg) => !/^-(?:hex|base64)$/.test(arg)),
      context,
    ),
  tee(args, context) {
    for (const path of safeOptions(args, 'a,append i').operands) checkWrite(path, context);
  },
  mktemp(args, context) {
    const options = safeOptions(args, 'd,directory q,quiet u,dry-run t p= tmpdir=? suffix=');
    for (const path of [...options.operands, ...options.values('p'), ...options.values('tmpdir')])
      requireInScratch(path, context);
  },
  sort(args, context) {
    const options = safeOptions(
      args,
      'b c d f g h n,numeric-sort r,reverse R s u,unique V,version-sort z k,key= t,field-separator= o,output=',
    );
    for (const path of options.values('o')) checkWrite(path, context);
  },
  uniq(args, context) {
    checkWrite(safeOptions(args, 'c,count d,repeated i u,unique f= s= w=').operands[1] ?? '', context);
  },
  yq(args, context) {
    const options = safeOptions(args, 'i,inplace r c e n P o,output-format= p,input-format= I,indent=');
    const [, ...files] = options.operands.filter((each) => each !== 'e' && each !== 'eval');
    if (options.has('i')) for (const path of files) checkWrite(path, context);
  },
  // It must not extract: an archive can hold symbolic links.
  tar([first = '', ...rest], context) {
    const options = safeOptions(
      [first.replace(/^(?!-)/, '-'), ...rest],
      'c,create t,list z,gzip v f,file= C,directory= exclude=',
    );
    if (options.has('c')) checkWrite(options.value('f') ?? '', context);
    for (const path of options.operands.filter(isKnown))
      includeWhole(`${options.value('C') ?? '.'}/${path}`, context);
  },
};
