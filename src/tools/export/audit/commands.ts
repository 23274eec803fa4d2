// Finds the audit's rule for a command (audit.ts). Also has the rules for launchers, such as `bash`, `env` and `xargs`.

import {
  assign,
  assignArgument,
  builtins,
  declarations,
  defaultIfs,
  harmlessBuiltins,
  runFile,
  setArguments,
} from './builtins.ts';
import { compose, curl, docker } from './clients.ts';
import { type CommandAudit, type Context, onMachine, safeOptions, Unsafe } from './context.ts';
import { harmlessTools, tools } from './tools.ts';
import { anyText, anyWords, isKnown, plain, unknown } from './values.ts';

/** @param args `$0` and the positional parameters */
function inNewShell([name = 'bash', ...args]: readonly string[], context: Context, body: () => void): void {
  context.inSubshell(() => {
    context.variables.forgetUnexported();
    context.variables.set('IFS', [defaultIfs]);
    context.variables.set('0', [name]);
    setArguments(args, context);
    body();
  });
}

const shell: CommandAudit = (args, context) => {
  const options = safeOptions(args, 'c e u x v n E o=', true);
  const [first = anyText, ...rest] = options.operands;
  const script = context.relyOn(first);
  if (options.has('c')) inNewShell(rest, context, () => context.evaluate(script));
  else inNewShell([script, ...rest], context, () => runFile(script, context));
};

/** @param skipped how many operands come before the command */
function launching(table: string, skipped = 0): CommandAudit {
  return (args, context) =>
    context.inSubshell(() => {
      const rest = safeOptions(args, table, true).operands.slice(skipped);
      while (/^\w+=/.test(rest[0] ?? ''))
        context.variables.markExported(assignArgument(rest.shift() ?? '', context));
      context.run(rest);
    });
}

const xargs: CommandAudit = (args, context) => {
  const options = safeOptions(
    args,
    '0,null r,no-run-if-empty t n,max-args= L= P,max-procs= d,delimiter= I=',
    true,
  );
  const command = options.operands.length > 0 ? options.operands : ['echo'];
  const mark = options.value('I');
  context.inSubshell(() =>
    context.run(
      mark === undefined ? [...command, anyWords] : command.map((arg) => arg.replaceAll(mark, anyText)),
    ),
  );
};

const lab: CommandAudit = (args, context) => {
  const [command = '', what = '', ...rest] = args;
  if (context.relyOn(command) !== 'wait' || context.relyOn(what) !== 'until') return;
  for (const line of safeOptions(rest, 'timeout=').operands) shell(['-c', line], context);
};

const launchers: Readonly<Record<string, CommandAudit>> = {
  bash: shell,
  sh: shell,
  xargs,
  env: launching(''),
  nohup: launching(''),
  nice: launching('n,adjustment='),
  stdbuf: launching('i= o= e='),
  timeout: launching('s,signal= k,kill-after= preserve-status foreground', 1),
};

const allow: CommandAudit = () => {};

/** The exported script replaces these programs with its own wrappers (runner/stand-ins.sh). */
const standIns: Readonly<Record<string, CommandAudit>> = {
  lab,
  docker,
  'docker-compose': withPlainArguments(compose),
  curl: withPlainArguments(curl),
  ssh: allow,
  sudo: launching('E n'),
};

/** The programs of the operator's computer that a workload may start. */
export const allowedPrograms: readonly string[] = [
  ...harmlessTools,
  ...Object.keys({ ...tools, ...launchers }),
  ...['echo', 'printf', 'test', 'true', 'false'],
];

function withPlainArguments(rule: CommandAudit): CommandAudit {
  return (args, context) =>
    rule(
      args.map((arg) => context.relyOn(arg)),
      context,
    );
}

const printf: CommandAudit = ([first = '', second = ''], context) => {
  if (first.startsWith('-v')) assign(context.relyOn(first.slice(2) || second), unknown, context);
};

/** Allows only git commands that read. git is available only if the script appends the operator's PATH to its own. */
const git: CommandAudit = (args, context) => {
  if (!/^(?:(?:rev-parse|describe)\b|branch --show-current$|--version$)/.test(args.join(' ')))
    throw new Unsafe(
      `this git command is not known to be safe: run it before the test, or ${onMachine(context)}`,
    );
};

/** The advice for an unsafe program: usually to run it over `ssh`, which does not suit `scp` and its like. */
function remedyFor(program: string, context: Context): string {
  const [first] = context.machines;
  if (program === 'scp' || program === 'rsync') return `copy with \`ssh ${first} 'cat >FILE' <FILE\``;
  if (program === 'docker-machine') return `use \`ssh ${first} ...\` or \`export DOCKER_CONTEXT=${first}\``;
  return onMachine(context);
}

const rules: ReadonlyMap<string, CommandAudit> = new Map([
  ...[...harmlessBuiltins, ...harmlessTools].map((name) => [name, allow] as const),
  ...Object.entries({ ...builtins, ...tools, git }).map(
    ([name, rule]) => [name, withPlainArguments(rule)] as const,
  ),
  ...Object.entries({ ...launchers, ...standIns, printf }),
  ...declarations,
]);

export function hasRule(name: string): boolean {
  return rules.has(name);
}

/** Whether no argument can make a command unsafe. */
export function isHarmless(name: string): boolean {
  return rules.get(plain(name)) === allow;
}

/** @throws Unsafe */
export function checkCommand([first = '', ...args]: readonly string[], context: Context): void {
  const name = context.relyOn(first);
  const program = name.replace(/^(?:\/usr(?:\/local)?)?\/s?bin\//, '');
  const rule = rules.get(allowedPrograms.includes(program) ? program : name);
  if (rule !== undefined) rule(args, context);
  else if (!isKnown(name)) throw new Unsafe('its command is not known before the script runs: write it out');
  else if (rules.has(program)) throw new Unsafe(`its path bypasses the guards: write \`${program}\``);
  else if (program.includes('/')) shell([name, ...args], context);
  else if (name !== '') throw new Unsafe(`\`${name}\` is not known to be safe: ${remedyFor(name, context)}`);
}
