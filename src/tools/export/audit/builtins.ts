// The audit's rules for bash builtins (audit.ts). A builtin without a rule is reported as unsafe.

import { type CommandAudit, type Context, onMachine, safeOptions, Unsafe, words } from './context.ts';
import { pathsOf, relative, requireInScratch } from './files.ts';
import {
  anyName,
  anyWords,
  combinations,
  itemsOf,
  ownProcess,
  plain,
  quoteMark,
  scratchFolder,
  separator,
  union,
  unknown,
  type Values,
} from './values.ts';

/** The PATH of an exported workload. It has only the allowed programs, and wrappers that check calls at run time. */
export const guardedPath = `${scratchFolder}/../bin`;
export const defaultIfs = ' \t\n';

/** A script must not change these variables, because they decide which programs run, or where those write. */
const guardedVariables =
  /^(?:PATH|HOME|TMPDIR|PWD|CDPATH|BASH_ENV|DOCKER_CONFIG|TAR_OPTIONS|LD_\w+|SWARMLAB_ENGINE)$/;

/** @param target a name, or an item of an array. @throws Unsafe */
export function assign(target: string, values: Values, { variables }: Context): void {
  const [, name, subscript] = /^(\w+)(\[(?!.*(?:\$\(|`)).*\])?$/s.exec(target) ?? [];
  if (name === undefined)
    throw new Unsafe(
      'it sets a variable whose name is not known before the script runs: name it, or `source` a file',
    );
  const isHarmless = values.every((value) =>
    name === 'PATH' ? value.startsWith(`${guardedPath}:`) : variables.get(name).includes(value),
  );
  if (guardedVariables.test(name) && !isHarmless)
    throw new Unsafe(`it changes ${name}, on which the guards depend: remove that, or use another name`);
  if (subscript === undefined) variables.set(name, values);
  else variables.add(name, values);
}

/** Follows an argument such as `NAME=value` or `NAME+=value`. @returns the name */
export function assignArgument(argument: string, context: Context): string {
  const [, target = argument, plus, value] = /^(.*?)(\+?)=(.*)$/s.exec(argument) ?? [];
  const name = context.relyOn(target);
  const old = context.variables.get(name);
  assign(name, value === undefined ? old : combinations([plus ? old : [''], [value]]), context);
  return name;
}

function declaring(command: string): CommandAudit {
  return (args, context) => {
    const { variables } = context;
    const options = safeOptions(args, 'a A f F g i p r x', true);
    for (const operand of options.operands) {
      const name = plain(operand).replace(/\+?=.*/s, '');
      if (command === 'export' || options.has('x'))
        variables.markExported(options.has('f') ? `${name}()` : name);
      if (options.has('f', 'F', 'p')) continue;
      const isLocal = command !== 'export' && command !== 'readonly' && !options.has('g');
      if (isLocal) variables.makeLocal(name);
      if (isLocal && !operand.includes('=')) assign(name, union(variables.get(name), ['']), context);
      else assignArgument(operand, context);
    }
  };
}

/** The rules for `export` and its like. They keep the marks of inherited variables (values.ts) in the values. */
export const declarations: ReadonlyMap<string, CommandAudit> = new Map(
  words('export readonly local declare typeset').map((name) => [name, declaring(name)]),
);

export function setArguments(args: readonly string[], { variables }: Context): void {
  variables.set('@', [args.map((arg) => arg + quoteMark).join(separator)]);
}

/** If the folder may be missing, `cd` may fail, so the old folder stays a possible value of PWD. */
const cd: CommandAudit = (args, context) => {
  const { variables, files } = context;
  const [path] = safeOptions(args, 'L P').operands;
  const before = variables.get('PWD');
  const targets =
    path === undefined ? variables.get('HOME') : path === '-' ? variables.get('OLDPWD') : [path];
  const after = targets.flatMap((each) => requireInScratch(context.relyOn(each) || '.', context));
  const isCertain = after.every((each) => files.isFolder(each));
  variables.set('PWD', isCertain ? after : union(before, after));
  variables.set('OLDPWD', isCertain ? before : union(before, variables.get('OLDPWD')));
};

/** Checks a file that the current shell runs. @throws Unsafe */
export function runFile(file: string, context: Context): void {
  const { variables, files } = context;
  const branches = pathsOf(file, context).flatMap((path) => {
    const texts = files.textsOf(path);
    if (path === undefined || texts === undefined)
      throw new Unsafe(
        `it runs a file whose text is not known before the script runs: keep that file, unchanged, in the script's folder, or ${onMachine(context)}`,
      );
    if (texts.some((text) => /^#!(?!.*\b(?:ba|da)?sh\b)|\0/.test(text)))
      throw new Unsafe(`it runs a program that is no shell script: ${onMachine(context)}`);
    for (const text of texts) files.markAsScript(text);
    return (texts.length === 0 ? [''] : texts).map(
      (text) => () => variables.catchJumps(() => context.evaluate(text, relative(path))),
    );
  });
  const caller = variables.get('BASH_SOURCE');
  variables.set('BASH_SOURCE', [file]);
  variables.either(...branches);
  variables.set('BASH_SOURCE', caller);
}

const source: CommandAudit = ([file = '', ...args], context) => {
  const before = context.variables.get('@');
  if (args.length > 0) setArguments(args, context);
  runFile(file, context);
  context.variables.add('@', before);
};

function reading(table: string): CommandAudit {
  return (args, context) => {
    const options = safeOptions(args, table, true);
    for (const name of [...options.operands, ...options.values('a')]) assign(name, [anyWords], context);
  };
}

const jump: CommandAudit = (_, { variables }) => variables.jump();
const mapfile = reading('t d= n= O= s= u=');

export const harmlessBuiltins = words(
  ': true false echo test [ pwd wait jobs type umask ulimit times caller',
);

export const builtins: Readonly<Record<string, CommandAudit>> = {
  cd,
  source,
  '.': source,
  break: jump,
  continue: jump,
  return: jump,
  mapfile,
  readarray: mapfile,
  read: reading('r s e a= d= i= n= N= p= t= u='),
  exit: (_, { variables }) => variables.exit(),
  eval: (args, context) => context.evaluate(args.join(' ')),
  exec: (args, context) => context.run(args),
  builtin: (args, context) => context.run(args),
  hash: (args) => safeOptions(args, 'r'),
  getopts: ([, name = ''], context) => assign(name, unknown, context),
  pushd(args, context) {
    context.variables.add('pushed folders', context.variables.get('PWD'));
    cd(args, context);
  },
  popd(_, { variables }) {
    variables.add(
      'PWD',
      variables.get('pushed folders').filter((path) => path !== ''),
    );
  },
  command(args, context) {
    const options = safeOptions(args, 'v V', true);
    if (!options.has('v', 'V')) context.run(options.operands);
  },
  trap(args, context) {
    const [text = '-', ...signals] = safeOptions(args, 'l p', true).operands;
    if (text !== '-' && signals.length > 0) context.trap(text);
  },
  let(args, context) {
    for (const name of args.join(' ').match(/\w+(?=\s*\W?=)/g) ?? []) assign(name, [anyName], context);
  },
  shopt(args) {
    if (args.includes('lastpipe') || args.includes('cdable_vars'))
      throw new Unsafe('the export cannot follow a script with this option: do without it');
  },
  set(args, context) {
    const first = args.findIndex(
      (arg, i) => arg === '--' || !(/^[-+]/.test(arg) || /^[-+]\w*o$/.test(args[i - 1] ?? '')),
    );
    if (first >= 0) setArguments(args.slice(args[first] === '--' ? first + 1 : first), context);
  },
  shift([count = '1'], { variables }) {
    const shifted = (list: string): string => {
      const items = itemsOf(list);
      if (!/^\d+$/.test(count) || items.slice(0, Number(count)).join().includes(anyWords)) return anyWords;
      return items.length < Number(count) ? list : items.slice(Number(count)).join(separator);
    };
    variables.set('@', variables.get('@').map(shifted));
  },
  unset(args, context) {
    const options = safeOptions(args, 'f v');
    for (const name of options.operands) {
      context.variables.add(`${name}()`, ['']);
      if (!options.has('f') && name !== 'CDPATH') assign(name, [name === 'IFS' ? defaultIfs : ''], context);
    }
  },
  kill(args, context) {
    const [first = ''] = args;
    if (first === '-0' || first === '-l') return;
    const targets = args.slice(/^-[sn]$/.test(first) ? 2 : Number(first.startsWith('-')));
    if (!targets.every((each) => [ownProcess, '', '--'].includes(each) || /^%[\d%+-]*$/.test(each)))
      throw new Unsafe(
        `it can signal a process that the workload has not started: use \`$!\` or \`docker kill\`, or ${onMachine(context)}`,
      );
  },
};
