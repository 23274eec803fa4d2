// Programs that log in to other machines: `ssh`, `scp` and `rsync`. Any user and key is accepted.

import { machineNamed } from '../../../simulation/cluster/machine-named.ts';
import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { quoted } from '../../base/shell-words.ts';
import { absolute, FileSystemError } from '../../bash/files.ts';
import { startShell } from '../../bash/lifecycle.ts';
import { until } from '../../bash/processes.ts';
import { runScript } from '../../bash/programs.ts';
import type { Call, Shell, ShellProgram } from '../../bash/shell.ts';
import { parseShortOptions } from '../../bash/short-options.ts';
import { TextInput } from '../../bash/streams.ts';
import type { Tool } from '../../bash/tools/tool.ts';
import { addressOf, isPoweredOn } from '../machine.ts';
import type { ProgramContext } from '../program-context.ts';
import { homeOf, type Login, loginFolderOf, startFolderOf, userOf } from './home.ts';
import { runInnerShell } from './interactive.ts';
import { rsyncTool } from './rsync.ts';

/** The exit code of ssh for a connection error. */
const noConnection = 255;
const optionsWithValue = 'bcDeFIiJLlmOopQRSWw';
const switches = 'AaCfGgKkMNnqsTtVvXxYy46';

export function remotePrograms({ session, typing, hostStandIns }: ProgramContext): readonly Tool[] {
  const isOn = (host: string): boolean => isPoweredOn(session, host);
  const isBlocked = (host: string, port: string, from: string): boolean =>
    host !== from && session.swarm.world.isClosed(host, port, from);
  const environmentOf = (env: Call['env'], shell: Shell, login: Login): ReadonlyMap<string, string> => {
    const [client, server] = [shell.host, login.host].map((host) => addressOf(session.swarm, host));
    return sshEnvironment(env, login.user, homeOf(shell, login), `${client} 50000 ${server} 22`);
  };

  /** Finds the machine for a host name. A script may name a real server, which `--stand-in` maps to one. */
  const machineFor = (name: string, shell: Shell): string | undefined => {
    const standIn = hostStandIns?.get(name);
    const host = machineNamed(session.swarm.world, standIn ?? name);
    if (host !== undefined && standIn !== undefined)
      shell.omit(name, { what: `${host} stood in for this host` });
    if (host === undefined && hostStandIns !== undefined && name !== '') {
      const remedy = `add --stand-in ${quoted(`@${name}=${shell.host}`)}`;
      shell.omit(standIn ?? name, { what: 'no simulated machine has this name or address', remedy });
    }
    return host;
  };

  /** Resolves a target such as `root@worker1` to a machine, or to the error that ssh prints. */
  const reach = (target: string, shell: Shell): { readonly host: string } | { readonly problem: string } => {
    const name = target.replace(/^(?:ssh:\/\/)?(?:[^@]*@)?/, '').replace(/:\d+$/, '');
    const host = machineFor(name, shell);
    if (host === undefined && /^\d+(?:\.\d+){3}$/.test(name)) {
      return { problem: `ssh: connect to host ${name} port 22: No route to host` };
    }
    if (host === undefined) {
      return { problem: `ssh: Could not resolve hostname ${name}: Name or service not known` };
    }
    if (isOn(host) && isBlocked(host, '22/tcp', shell.host)) {
      return { problem: `ssh: connect to host ${name} port 22: Connection timed out` };
    }
    return isOn(host) ? { host } : { problem: `ssh: connect to host ${name} port 22: No route to host` };
  };

  /** Runs a login shell on another machine until `exit`. */
  const logIn = function* (login: Login, env: Call['env'], shell: Shell): Fiber<number> {
    if (typing === undefined) return noConnection;
    const { host } = login;
    const status = yield* runInnerShell(typing, shell, {
      host,
      cwd: loginFolderOf(shell, login),
      env: environmentOf(env, shell, login),
    });
    yield* shell.write(1, `Connection to ${host} closed.\n`);
    return status;
  };

  const ssh: ShellProgram = function* ({ args, env, input, errors, shell }) {
    // Options may come before or after the destination.
    const before = parseShortOptions(args, optionsWithValue, switches);
    const [target = '', ...more] = before.rest;
    const after = parseShortOptions(more, optionsWithValue, switches);
    const words = after.rest;
    const disconnect = (message: string): number => {
      errors.print(`${message}\n`);
      shell.reportError({ status: noConnection, words: ['ssh', ...args], message });
      return noConnection;
    };
    const reached = reach(target, shell);
    if ('problem' in reached) return disconnect(reached.problem);
    const { host } = reached;
    const login = { host, user: userOf(target, before.values.get('l') ?? after.values.get('l')) };
    const isSilent = before.letters.has('n') || after.letters.has('n');
    if (words.length === 0 && typing !== undefined && input.isTerminal)
      return yield* logIn(login, env, shell);
    const text = words.length > 0 ? words.join(' ') : isSilent ? '' : yield* input.all();
    if (text === '') {
      errors.print(`ssh: a command is required here: ssh ${target} COMMAND\n`);
      return noConnection;
    }
    const start = {
      name: 'bash',
      host,
      env: environmentOf(env, shell, login),
      cwd: startFolderOf(session, shell, login, text),
    };
    const run = function* (inner: Shell): Fiber<number> {
      if (words.length === 0 || isSilent) inner.descriptors.set(0, new TextInput(''));
      return yield* runScript(inner, text, start);
    };
    const child = startShell(shell, run);
    if (before.letters.has('f') || after.letters.has('f')) return 0;
    try {
      yield until(() => child.status !== undefined || !isOn(host));
      if (child.status !== undefined && isOn(host)) return child.status;
      return disconnect(`Connection to ${target.replace(/^.*@/, '')} closed by remote host.`);
    } finally {
      shell.proc.adoptStatus(child);
      child.kill('KILL');
    }
  };

  /** Splits an scp operand into its machine and path. */
  const locationOf = (word: string, shell: Shell): { readonly host: string; readonly path: string } => {
    const [, target, path = ''] = /^([^/:]+):(.*)$/s.exec(word.replace(/^scp:\/\//, '')) ?? [];
    if (target === undefined) return { host: shell.host, path: shell.path(word) };
    const reached = reach(target, shell);
    if ('problem' in reached) throw new FileSystemError(reached.problem);
    const home = homeOf(shell, { host: reached.host, user: userOf(target) });
    return { host: reached.host, path: absolute(path.replace(/^~(?=\/|$)/, '.') || '.', home) };
  };

  const scp: ShellProgram = function* ({ args, errors, shell }) {
    yield* [];
    const { letters, rest } = parseShortOptions(args, 'cFiJloPSX', '346ABCOpqRrsTv');
    const sources = rest.slice(0, -1);
    const last = rest.at(-1);
    if (last === undefined || sources.length === 0) {
      errors.print('usage: scp [-r] source ... target\n');
      return 1;
    }
    let status = 0;
    try {
      const to = locationOf(last, shell);
      for (const source of sources) {
        const from = locationOf(source, shell);
        const node = shell.system.filesOf(from.host).find(from.path);
        const problem =
          node === undefined
            ? `${from.path}: No such file or directory`
            : node.kind === 'folder' && !letters.has('r')
              ? `${from.path}: not a regular file`
              : undefined;
        if (node === undefined || problem !== undefined) {
          errors.print(`scp: ${problem}\n`);
          status = 1;
          continue;
        }
        const files = shell.system.filesOf(to.host);
        const isInFolder = files.find(to.path)?.kind === 'folder';
        const name = from.path.slice(from.path.lastIndexOf('/') + 1);
        files.put(isInFolder ? `${to.path}/${name}` : to.path, files.copyOf(node));
      }
    } catch (error) {
      if (!(error instanceof FileSystemError)) throw error;
      errors.print(`${error.message}\n`);
      return 1;
    }
    return status;
  };

  return [['ssh', ssh], ['scp', scp], rsyncTool(locationOf)];
}

/** The environment of an ssh session. Only `LANG` is passed on from the client. */
function sshEnvironment(
  env: Call['env'],
  user: string,
  home: string,
  connection: string,
): ReadonlyMap<string, string> {
  const login = new Map([
    ['HOME', home],
    ['USER', user],
    ['LOGNAME', user],
    ['SHELL', '/bin/bash'],
    ['EDITOR', 'editor'],
    ['SSH_CONNECTION', connection],
    ['PATH', '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'],
  ]);
  const language = env.get('LANG');
  return language === undefined ? login : login.set('LANG', language);
}
