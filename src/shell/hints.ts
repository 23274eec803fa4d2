// Hints for errors that come from typing a tutorial as it is printed: its tokens, addresses and names are not
// ours, and it expects the internet. The shell prints one after the error, on a terminal only, so that the
// output of commands stays that of the real ones.

import { listOf } from '../base/wording.ts';
import type { Session } from '../session/session.ts';
import { addressOf, isPoweredOn } from './machine.ts';
import { forBuildx } from './programs/out-of-scope.ts';

/** A command line that has ended. */
export interface Outcome {
  readonly line: string;
  /** What it printed to standard error. */
  readonly errors: string;
  /** The machine of the shell that ran it. */
  readonly host: string;
}

interface Hint {
  readonly line?: RegExp;
  readonly error?: RegExp;
  readonly text: (session: Session, host: string) => string | undefined;
}

const maxListed = 8;

/** The first one that matches applies. */
const hints: readonly Hint[] = [
  {
    line: /(?:^|[\s=:/@"'])<[^\s<>()][^<>]*>/,
    error: /^bash: .*(?:syntax error|No such file)/m,
    text: () =>
      'a word in <angle brackets> is a placeholder: replace it, brackets included, with your own value',
  },
  { error: /^bash: \$: command not found/m, text: () => 'the $ is the prompt in the text: leave it out' },
  {
    error: /This node is already part of a swarm/,
    text: ({ beginning }) =>
      beginning.fresh
        ? 'to run the command on another machine, enter that with `ssh NAME` first'
        : 'these machines started as a swarm; to build one yourself, start over with `lab cluster --fresh`',
  },
  {
    line: /--(?:advertise|listen|data-path)-addr/,
    error:
      /^Error response from daemon: .*(?:(?:advertise|listen|listening|data path) address|address to advertise)/m,
    text: (session, host) =>
      `a machine has one interface, eth0; \`hostname -i\` prints its address, which on ${host} is ${addressOf(session.swarm, host)}`,
  },
  {
    line: /\bswarm\s+join\s/,
    error: /fingerprint|join token|Timeout was reached|no route to host|connection refused/i,
    text: () =>
      'every swarm has its own tokens and addresses; `docker swarm join-token worker` on a manager prints the command to use',
  },
  {
    error: /Could not resolve host: [\w-]+\.[\w.-]+/,
    text: () =>
      'the machines have no internet, and Docker and docker-machine are already installed; download other files in another terminal, into the folder in which you started swarmlab',
  },
  {
    error: /Could not resolve host|No route to host|node \S+ not found|No such node/,
    text: (session) => {
      const running = session.swarm.machines.filter(({ name }) => isPoweredOn(session, name));
      const names = running.map(({ name }) => `${name} (${addressOf(session.swarm, name)})`);
      return `${names.length === 0 ? 'no machine is on' : `the running machines are ${listOf(names, maxListed)}`}; \`docker-machine create NAME\` adds one`;
    },
  },
  {
    error: /Cannot connect to the Docker daemon at unix:/,
    text: (session, host) =>
      isPoweredOn(session, host)
        ? undefined
        : `this shell is on ${host}, which is off; use \`lab restart ${host}\`, or \`ssh\` to another machine`,
  },
  {
    error: /swarmlab only simulates docker|^sed: can't read \/etc\/(?:selinux|fstab)/m,
    text: () => 'the machines are ready for a swarm as they are: skip this step',
  },
  {
    line: /(?:>|\b(?:tee|vim?|nano)\b).*\/etc\/docker\/daemon\.json/,
    text: () => 'the simulated engines do not read daemon.json: skip this step',
  },
  {
    line: /(?:>|\b(?:tee|vim?|nano)\b).*\/etc\/hosts\b/,
    text: () => 'the machines know each other by name, and do not read /etc/hosts: skip this step',
  },
  {
    error: /No such container: [0-9a-f]{3,64}$/m,
    text: () => 'container IDs differ in every run; `docker ps` lists those on this machine',
  },
  { error: /unknown command: docker buildx/, text: () => forBuildx },
  {
    error: /: not simulated in swarmlab/,
    text: () => 'a swarm does not depend on this command: skip this step',
  },
  {
    error: /: command not found$/m,
    text: () => '`ls /usr/bin` lists the programs of the simulated machines; no others can be installed',
  },
];

export function hintFor({ line, errors, host }: Outcome, session: Session): string | undefined {
  return hints
    .find((hint) => hint.error?.test(errors) !== false && hint.line?.test(line) !== false)
    ?.text(session, host);
}
