// The rules for the tools that filter text, but can also be told to write a file or start a program.

import { parseProgram } from '../../../lab/bash/tools/awk/parse.ts';
import { parseScript } from '../../../lab/bash/tools/sed/parse.ts';
import { isRecord } from '../../../simulation/model/is-record.ts';
import { type CommandAudit, type Context, safeOptions, Unsafe, understood } from './context.ts';
import { checkWrite } from './files.ts';
import { anyName } from './values.ts';

/** A part of a program that is known only when the script runs, such as a number, must not stop its parser. */
function parsable(program: string): string {
  return program.replaceAll(anyName, '1');
}

const sed: CommandAudit = (args, context) => {
  const options = safeOptions(
    args,
    'n,quiet,silent E,r,regexp-extended e,expression= i,in-place=? s,separate u,unbuffered z,null-data',
  );
  const files = [...options.operands];
  const script = options.has('e') ? options.values('e').join('\n') : (files.shift() ?? '');
  // `sed -i '' SCRIPT` is the form for macOS.
  if (script === '' && args.includes('') && options.has('i'))
    return sed(args.toSpliced(args.indexOf(''), 1), context);

  const commands = understood('a script', () => parseScript(parsable(script), options.has('E')));
  // The argument of both commands is the file to write, as in `w FILE` and `s/a/b/w FILE`.
  for (const { name, argument } of commands) if (name === 'w' || name === 's') checkWrite(argument, context);
  // The value of `-i` names the backup, which may be in another folder.
  if (options.has('i')) for (const path of [...files, ...options.values('i')]) checkWrite(path, context);
};

const awk: CommandAudit = (args, context) => {
  const [program = ''] = safeOptions(args, 'F= v=', true).operands;
  const { functions, ...rules } = understood('a program', () => parseProgram(parsable(program)));
  checkAwkTree([rules, ...functions.values()], context);
};

function checkAwkTree(tree: unknown, context: Context): void {
  if (typeof tree !== 'object' || tree === null) return;
  if (isRecord(tree)) checkAwkNode(tree, context);
  for (const child of Object.values(tree)) checkAwkTree(child, context);
}

/** A redirection has a `mode`, such as `>`, and the expression for its file or command as its `name`. */
function checkAwkNode({ kind, name, mode }: Readonly<Record<string, unknown>>, context: Context): void {
  const runsCommand = mode === '|' || (kind === 'call' && name === 'system');
  const writesFile = mode !== undefined && mode !== '<' && mode !== '|';
  if (writesFile && isRecord(name) && name.kind === 'constant') checkWrite(String(name.value), context);
  else if (writesFile || runsCommand)
    throw new Unsafe('its awk program runs a command or chooses a file to write: do that in bash');
}

const tee: CommandAudit = (args, context) => {
  for (const path of safeOptions(args, 'a,append i').operands) checkWrite(path, context);
};

const sort: CommandAudit = (args, context) => {
  const options = safeOptions(
    args,
    'b c d f g h n,numeric-sort r,reverse R s u,unique V,version-sort z k,key= t,field-separator= o,output=',
  );
  for (const path of options.values('o')) checkWrite(path, context);
};

const uniq: CommandAudit = (args, context) => {
  const [, output] = safeOptions(args, 'c,count d,repeated i u,unique f= s= w=').operands;
  if (output !== undefined) checkWrite(output, context);
};

const yq: CommandAudit = (args, context) => {
  const options = safeOptions(args, 'i,inplace r c e n P o,output-format= p,input-format= I,indent=');
  if (!options.has('i')) return;
  // `yq [eval] EXPRESSION FILE...`
  const [, ...files] = options.operands.filter((operand) => operand !== 'e' && operand !== 'eval');
  for (const path of files) checkWrite(path, context);
};

export const textTools: Readonly<Record<string, CommandAudit>> = { sed, awk, gawk: awk, tee, sort, uniq, yq };
