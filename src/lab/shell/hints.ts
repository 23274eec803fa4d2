// Hints for errors that come from typing a tutorial as it is printed: its tokens, addresses and names are not
// ours, and it expects the internet. The shell prints one after the error, on a terminal only, so that the
// output of commands stays that of the real ones.

import type { Language } from '../base/language.ts';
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
  /** Whether it follows a command that worked, and is therefore shown only once. */
  readonly isOnce?: true;
  readonly text: (t: PromptTexts, session: Session, host: string) => string | undefined;
}

const maxListed = 8;

/** The first one that matches applies. */
const hints: readonly Hint[] = [
  {
    line: /(?:^|[\s=:/@"'])<[^\s<>()][^<>]*>/,
    error: /^bash: .*(?:syntax error|No such file)/m,
    text: (t) => t.placeholder,
  },
  {
    error: /^bash: \$: command not found/m,
    text: (t) => t.promptSign,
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
    text: (t, session) => {
      const running = session.swarm.machines.filter(({ name }) => isPoweredOn(session, name));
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
    line: /(?:>|\b(?:tee|vim?|nano)\b).*\/etc\/docker\/daemon\.json/,
    text: (t) => t.noDaemonJson,
  },
  {
    line: /(?:>|\b(?:tee|vim?|nano)\b).*\/etc\/hosts\b/,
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
    error: /: command not found$/m,
    text: (t) => t.noSuchProgram,
  },
  {
    line: /\bservice\s+update\b.*--image\b/,
    error: /^$/,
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
    const text = hint.text(t, session, host);
    return text && t.hint(text);
  }
}
