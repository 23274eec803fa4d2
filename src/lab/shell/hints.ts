// Hints for errors that come from copying a Docker tutorial literally: its tokens, addresses and names do not
// exist in the simulation, and it expects internet access. The shell prints a hint after the error, and only
// on a terminal, so that the output of commands stays the same as that of the real commands.

import { type Command, flagsOf, subcommand } from '../../simulation/docker/command-line/command.ts';
import { root } from '../../simulation/docker/root.ts';
import type { Language } from '../base/language.ts';
import { nearestWord } from '../base/validate.ts';
import type { Session } from '../session/session.ts';
import { promptTexts as en, type PromptTexts } from './catalogue/en/prompt.ts';
import { promptTexts as zh } from './catalogue/zh/prompt.ts';
import { addressOf, isPoweredOn } from './machine.ts';

/** A command line that has ended. */
export interface CommandOutcome {
  readonly line: string;
  /** What it printed to standard error. */
  readonly errors: string;
  /** The machine of the shell that ran it. */
  readonly host: string;
}

interface Hint {
  readonly line?: RegExp;
  readonly error?: RegExp;
  /** Shows the hint only once. For hints that follow a successful command. */
  readonly isOnce?: true;
  readonly text: (
    t: PromptTexts,
    session: Session,
    host: string,
    words: readonly string[],
  ) => string | undefined;
}

const maxListed = 8;

/** The first hint whose patterns all match is used: `line` tests the command, and `error` its stderr. */
const hints: readonly Hint[] = [
  {
    line: /(?:^|[\s=:/@"'])<[^\s<>()][^<>]*>/, // `docker swarm join --token <token>`
    error: /^bash: .*(?:syntax error|No such file)/m,
    text: (t) => t.placeholder,
  },
  {
    line: /^\s*(?:\$|\[?\w+@[\w.-]+[ :][^$#]*[$#])\s/, // `$ docker ps` or `root@host:~# docker ps`
    error: /^bash: /m,
    text: (t) => t.promptSign,
  },
  {
    line: /\\ +(?:#|$)/m, // `--name web \ # a comment`
    error: /./,
    text: (t) => t.textAfterBackslash,
  },
  {
    line: /^\s*-/, // `--replicas 3` on a line of its own
    error: /^bash: /m,
    text: (t) => t.flagsAlone,
  },
  {
    error: /^unknown (?:shorthand )?flag: /m,
    text: (t, _session, _host, words) => {
      const found = words.includes('docker') ? meantFlag(words) : undefined;
      return found && t.meantFlag(found.typed, found.meant);
    },
  },
  {
    error: /This node is already part of a swarm/,
    text: (t, { beginning }) => (beginning.fresh ? t.otherMachine : t.startedAsSwarm),
  },
  {
    line: /--(?:advertise|listen|data-path)-addr/,
    error:
      /^Error response from daemon: .*(?:(?:advertise|listen|listening|data path) address|address to advertise)/m,
    text: (t, { swarm }, host) => t.ownAddress(host, addressOf(swarm, host)),
  },
  {
    line: /\bswarm\s+join\s/,
    error: /fingerprint|join token|Timeout was reached|no route to host|connection refused/i,
    text: (t) => t.ownTokens,
  },
  {
    error: /Could not resolve host: [\w-]+\.[\w.-]+/,
    text: (t) => t.noInternet,
  },
  {
    error: /Could not resolve host|No route to host|node \S+ not found|No such node/,
    text: (t, session, host, words) => {
      const running = session.swarm.machines.filter(({ name }) => isPoweredOn(session, name));
      const named = words.includes('node')
        ? running.find(({ name }) => name !== host && words.includes(name))
        : undefined;
      if (named !== undefined)
        return t.notInThisSwarm(named.name, session.swarm.memoryOf(named.name)?.identity !== undefined);
      const names = running.map(({ name }) => `${name} (${addressOf(session.swarm, name)})`);
      return t.runningMachines(names, maxListed);
    },
  },
  {
    error: /Cannot connect to the Docker daemon at unix:/,
    text: (t, session, host) => (isPoweredOn(session, host) ? undefined : t.machineIsOff(host)),
  },
  {
    error: /swarmlab only simulates docker|^sed: can't read \/etc\/(?:selinux|fstab)/m,
    text: (t) => t.noPreparation,
  },
  {
    line: /(?:>|\b(?:tee|vim?|nano)\b).*\/etc\/hosts\b/, // `echo ... >> /etc/hosts` or `vi /etc/hosts`
    text: (t) => t.noHostsFile,
  },
  {
    error: /No such container: [0-9a-f]{3,64}$/m,
    text: (t) => t.ownContainerIds,
  },
  {
    error: /: not simulated in swarmlab/,
    text: (t) => t.notNeeded,
  },
  {
    line: /\bservice\s+update\b.*--image\b/,
    error: /^$/, // The command printed no error.
    isOnce: true,
    text: (t) => t.everyImageExists,
  },
];

/** The hints of one interactive shell. */
export class Hints {
  readonly #spent = new Set<Hint>();

  after({ line, errors, host }: CommandOutcome, session: Session, language: Language): string | undefined {
    const hint = hints.find((each) => each.error?.test(errors) !== false && each.line?.test(line) !== false);
    if (hint === undefined || this.#spent.has(hint)) return undefined;
    if (hint.isOnce) this.#spent.add(hint);
    const t = { en, zh }[language];
    const text = hint.text(t, session, host, line.trim().split(/\s+/));
    return text && t.hint(text);
  }
}

/**
 * Finds the first mistyped long flag and its likely correction, such as `--replicas` for `--replica`.
 * Undefined if all long flags are known, or if no flag resembles the first unknown one.
 */
function meantFlag(words: readonly string[]): { readonly typed: string; readonly meant: string } | undefined {
  const args = words.slice(words.indexOf('docker') + 1);
  const command = args.reduce<Command>((parent, word) => subcommand(parent, word) ?? parent, root);
  const flags = flagsOf(command).filter(({ hidden }) => hidden !== true);
  const names = flags.map(({ name }) => name);
  const known = [...names, ...flagsOf(root).map(({ name }) => name)];
  for (const word of args) {
    const [typed = '', dashes, name = ''] = /^(--?)([a-z][a-z-]{2,})/.exec(word) ?? [];
    // Correct `-tail` to `--tail`. Any other word with one dash is a group of short flags, and is skipped.
    if (dashes === '-' && names.includes(name)) return { typed, meant: `--${name}` };
    if (dashes !== '--' || known.includes(name)) continue;
    // The name may be a value that another flag's help text quotes: `--global` means `--mode global`.
    const withValue = flags.find(({ usage }) => usage.includes(`"${name}"`));
    const near = withValue ? `${withValue.name} ${name}` : nearestWord(name, names);
    return near === undefined ? undefined : { typed, meant: `--${near}` };
  }
  return undefined;
}
