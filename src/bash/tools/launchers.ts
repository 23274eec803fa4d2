// Programs that start others: `bash`, `env`, `sudo`, `xargs`.

import type { Fiber } from '../../engine/fiber.ts';
import { FileProblem } from '../files.ts';
import { live } from '../lifecycle.ts';
import { optionLetters } from '../parameters.ts';
import { createShell, runProgram, runScript } from '../programs.ts';
import type { Call, Program, Shell } from '../shell.ts';
import { readLetters } from '../short-options.ts';
import { runWords } from '../simple.ts';
import { tool } from './tool.ts';
import { xargs } from './xargs.ts';

/** `bash -ec COMMAND`, `bash FILE`, `bash -s` with a script to read. */
export function shellProgram(name: string): Program {
  return function* ({ args, env, input, errors, shell }) {
    const short: string[] = [];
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
        if (letter === 'o' || letter === 'O') options.push(rest.shift() ?? '');
        else short.push(letter);
      }
    }
    options.push(...short.flatMap((letter) => optionLetters.get(letter) ?? []));
    const start = { env, options };
    if (short.includes('c')) {
      const [text = '', own = name, ...positional] = rest;
      return yield* runScript(shell, text, { ...start, name: own, positional });
    }
    const [file, ...positional] = rest;
    if (file === undefined || short.includes('s')) {
      return yield* runScript(shell, yield* input.all(), { ...start, name, positional: rest });
    }
    try {
      const text = file === '/dev/stdin' ? yield* input.all() : shell.files.read(shell.path(file));
      return yield* runScript(shell, text, { ...start, name: file, positional });
    } catch (error) {
      if (!(error instanceof FileProblem)) throw error;
      errors.print(`${name}: ${file}: ${error.message}\n`);
      return error.message === 'Is a directory' ? 126 : 127;
    }
  };
}

/** Runs a program with an environment of its own. */
function* runWith(shell: Shell, env: ReadonlyMap<string, string>, words: readonly string[]): Fiber<number> {
  const { system, proc, host, cwd, name } = shell;
  const inner = createShell(system, proc, { env, host, cwd, name });
  inner.line = shell.line;
  inner.handled = shell.handled;
  inner.descriptors = shell.descriptors.copy();
  return yield* live(inner, () => runWords(inner, words, true));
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

/** Everybody is root here. */
function* sudo({ args, env: given, errors, shell }: Call): Fiber<number> {
  const { letters, rest } = readLetters(
    args.filter((arg) => !/^--(?:preserve-env\b.*|login|non-interactive|set-home)$/.test(arg)),
    'ugCDhpRrTtU',
    'AbEeHiKklnPSsVv',
  );
  const variables = new Map(given);
  const words = [...rest];
  while (/^[A-Za-z_]\w*=/.test(words[0] ?? '')) {
    const [, name = '', value = ''] = /^([^=]+)=(.*)$/s.exec(words.shift() ?? '') ?? [];
    variables.set(name, value);
  }
  if (words.length > 0) return yield* runWith(shell, variables, words);
  if (letters.has('v') || letters.has('k')) return 0;
  if (letters.has('s') || letters.has('i')) return yield* runProgram(shell, 'bash', []);
  errors.print('usage: sudo [-u user] command\n');
  return 1;
}

/** `nohup`, `nice`, `stdbuf`: what they change is nothing here. */
function plainly(valued: string): Program {
  return function* ({ args, shell }) {
    return yield* runWords(shell, readLetters(args, valued, '0123456789').rest, true);
  };
}

/** Builtins that are programs too. */
const builtins = ['echo', 'printf', 'true', 'false', 'test', '[', 'kill', 'pwd'];

/** What scripts prepare machines with, which these do not need: packages, open ports, owners, keys, colours. */
const needless =
  'apt apt-get yum dnf apk ufw firewall-cmd sysctl modprobe chown chgrp sync logger clear tput stty ssh-add ssh-copy-id ssh-keyscan'.split(
    ' ',
  );

function* doNothing(): Fiber<number> {
  yield* [];
  return 0;
}

export const starters: readonly (readonly [string, Program])[] = [
  ...['bash', 'sh', 'dash'].map((name) => [name, shellProgram(name)] as const),
  ...builtins.map((name): readonly [string, Program] => [
    name,
    ({ shell, args }) => runWords(shell, [name, ...args], true),
  ]),
  env,
  ['sudo', sudo],
  ['nohup', plainly('')],
  ['nice', plainly('n')],
  ['stdbuf', plainly('ioe')],
  ['setsid', plainly('')],
  ['sshpass', plainly('pfd')],
  ...needless.map((name) => [name, doNothing] as const),
  xargs,
];
