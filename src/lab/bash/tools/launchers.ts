// Programs that run other programs: `bash`, `env`, `sudo`, `nice`, `xargs`.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { FileSystemError } from '../files.ts';
import { runShellToExit } from '../lifecycle.ts';
import { optionLetters } from '../option-names.ts';
import { createShell, runProgram, runScript } from '../programs.ts';
import type { Shell, ShellProgram } from '../shell.ts';
import { runWords } from '../simple-command.ts';
import { type Tool, type ToolSyntax, tool } from './tool.ts';
import { xargs } from './xargs.ts';

/** `bash -ec COMMAND`, `bash FILE`, or `bash -s` with a script on standard input. */
export function shellProgram(name: string): ShellProgram {
  return function* ({ args, env, input, errors, shell }) {
    const otherLetters: string[] = [];
    const options: string[] = [];
    const rest = [...args];
    for (let word = rest[0] ?? ''; /^[-+]./.test(word); word = rest[0] ?? '') {
      rest.shift();
      if (word === '--') break;
      if (word.startsWith('--')) {
        if (/^--(?:rcfile|init-file)$/.test(word)) rest.shift();
        continue;
      }
      for (const letter of word.slice(1)) {
        // `-e` and `-o pipefail` enable shell options, and `+e` is ignored. `-c` and `-s` are handled below.
        const option = letter === 'o' || letter === 'O' ? rest.shift() : optionLetters.get(letter);
        if (option === undefined) otherLetters.push(letter);
        else if (word.startsWith('-')) options.push(option);
      }
    }
    const start = { env, options };
    if (otherLetters.includes('c')) {
      const [text = '', scriptName = name, ...positional] = rest;
      return yield* runScript(shell, text, { ...start, name: scriptName, positional });
    }
    const [file, ...positional] = rest;
    if (file === undefined || otherLetters.includes('s')) {
      return yield* runScript(shell, yield* input.all(), { ...start, name, positional: rest });
    }
    try {
      const text = file === '/dev/stdin' ? yield* input.all() : shell.files.read(shell.path(file));
      return yield* runScript(shell, text, { ...start, name: file, positional });
    } catch (error) {
      if (!(error instanceof FileSystemError)) throw error;
      errors.print(`${name}: ${file}: ${error.message}\n`);
      return error.message === 'Is a directory' ? 126 : 127;
    }
  };
}

/** Runs a program with the given environment. */
function* runWith(shell: Shell, env: ReadonlyMap<string, string>, words: readonly string[]): Fiber<number> {
  const { system, proc, host, cwd, name } = shell;
  const inner = createShell(system, proc, { env, host, cwd, name });
  inner.line = shell.line;
  inner.caller = shell;
  inner.handledDepth = shell.handledDepth;
  inner.descriptors = shell.descriptors.copy();
  return yield* runShellToExit(inner, () => runWords(inner, words, /* skipFunctions */ true));
}

const envOptions = 'i,ignore-environment u,unset= 0,null';

const env = tool('env', { options: envOptions, stopAtOperand: true, errorStatus: 125 }, function* (call) {
  const { options, operands, output, shell } = call;
  const variables = new Map(options.has('i') || operands[0] === '-' ? [] : call.env);
  const words = operands.slice(operands[0] === '-' ? 1 : 0);
  for (const name of options.values('u')) variables.delete(name);
  while (/^[^=]+=/.test(words[0] ?? '')) {
    const [, name = '', value = ''] = /^([^=]+)=(.*)$/s.exec(words.shift() ?? '') ?? [];
    variables.set(name, value);
  }
  if (words.length > 0) call.status = yield* runWith(shell, variables, words);
  else
    for (const [name, value] of variables)
      yield* output.write(`${name}=${value}${options.has('0') ? '\0' : '\n'}`);
});

const sudoOptions = `u,user= g,group= p,prompt= C,close-from= r,role= t,type= A,askpass E preserve-env=? H,set-home
  i,login K,remove-timestamp k,reset-timestamp n,non-interactive P,preserve-groups S,stdin s,shell v,validate`;

/** Every user has the rights of root, so the options that choose a user or ask for a password have no effect. */
const sudo = tool('sudo', { options: sudoOptions, stopAtOperand: true }, function* (call) {
  const { options, operands, errors, shell } = call;
  const variables = new Map(call.env).set('USER', 'root').set('LOGNAME', 'root');
  const words = [...operands];
  while (/^[A-Za-z_]\w*=/.test(words[0] ?? '')) {
    const [, name = '', value = ''] = /^([^=]+)=(.*)$/s.exec(words.shift() ?? '') ?? [];
    variables.set(name, value);
  }
  if (words.length > 0) call.status = yield* runWith(shell, variables, words);
  else if (options.has('v', 'k', 'K')) call.status = 0;
  else if (options.has('s', 'i')) call.status = yield* runProgram(shell, 'bash', []);
  else {
    errors.print('usage: sudo [-u user] command\n');
    call.status = 1;
  }
});

/** A program that only runs its command, because what it changes (priority, buffering ...) is not simulated. */
function transparentLauncher(name: string, syntax: ToolSyntax): Tool {
  return tool(name, { errorStatus: 125, operands: [1], stopAtOperand: true, ...syntax }, function* (call) {
    call.status = yield* runWords(call.shell, call.operands, /* skipFunctions */ true);
  });
}

/** Rewrites `nice -10` and `nice --10` to the form with `-n`. */
function withAdjustmentOption(args: readonly string[]): readonly string[] {
  return args.map((arg, i) => (i === 0 ? arg.replace(/^-(?=[-+]?\d+$)/, '-n') : arg));
}

/** Builtins that also exist as programs. */
const builtins = ['echo', 'printf', 'true', 'false', 'test', '[', 'kill', 'pwd'];

/** Provisioning commands that simulated machines do not need: owners, keys, colours. */
const noOps = 'chown chgrp sync logger clear tput stty ssh-add ssh-copy-id ssh-keyscan'.split(' ');

function* doNothing(): Fiber<number> {
  yield* [];
  return 0;
}

export const launcherPrograms: readonly Tool[] = [
  ...['bash', 'sh', 'dash'].map((name) => [name, shellProgram(name)] as const),
  ...builtins.map((name): readonly [string, ShellProgram] => [
    name,
    ({ shell, args }) => runWords(shell, [name, ...args], /* skipFunctions */ true),
  ]),
  env,
  sudo,
  transparentLauncher('nohup', { options: '' }),
  transparentLauncher('nice', { options: 'n,adjustment=', rewrite: withAdjustmentOption }),
  transparentLauncher('stdbuf', { options: 'i,input= o,output= e,error=' }),
  transparentLauncher('setsid', { options: 'c,ctty w,wait', errorStatus: 1 }),
  transparentLauncher('sshpass', { options: 'p= f= d= P= e v', errorStatus: 1 }),
  ...noOps.map((name) => [name, doNothing] as const),
  xargs,
];
