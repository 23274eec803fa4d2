// Commands that tutorials use and swarmlab does not simulate, each with what to do instead.

import type { Omission } from '../../../simulation/model/not-simulated.ts';
import type { ShellProgram } from '../../bash/shell.ts';
import { labCommands } from '../../commands/lab.ts';
import type { ProgramContext } from '../program-context.ts';

/** For a program that has no remedy of its own. */
export const notInstalled = {
  what: 'not installed in swarmlab',
  remedy: '`ls /usr/bin` lists the programs, and a shell function can stand in for others',
};
const forPackages = {
  what: 'packages are not simulated in swarmlab',
  remedy: 'skip this step, because every machine already has Docker, curl, jq and the usual tools',
};
const forMachines = {
  what: 'virtual machines are not simulated in swarmlab',
  remedy: 'add a machine with `docker-machine create NAME`, and enter it with `ssh NAME`',
};

const remedies: readonly (readonly [names: string, reason: Omission])[] = [
  [
    'git gh svn',
    {
      what: 'version control is not simulated in swarmlab',
      remedy: 'clone the repository in another terminal, into the folder in which you started swarmlab',
    },
  ],
  [
    'add-apt-repository apt-cache apt-key aptitude brew choco dpkg npm pacman pip pip3 rpm snap yum-config-manager zypper',
    forPackages,
  ],
  ['multipass vagrant VBoxManage virsh', forMachines],
  [
    'adduser chkconfig chronyc getenforce gpasswd groupadd newgrp ntpdate passwd setenforce ssh-keygen swapoff timedatectl useradd usermod',
    {
      what: 'users, keys and system settings are not simulated in swarmlab',
      remedy: 'skip this step, because the machines are ready for a swarm',
    },
  ],
  ['lsb_release', { what: 'not installed in swarmlab', remedy: 'read /etc/os-release' }],
  [
    'firefox google-chrome elinks lynx open w3m xdg-open',
    { what: 'a browser cannot reach the machines of swarmlab', remedy: 'send a request with `curl URL`' },
  ],
  [
    'ab hey siege wrk',
    { what: 'not installed in swarmlab', remedy: 'send requests with `lab load NODE:PORT`' },
  ],
  [
    'lsof netstat nmap ss telnet',
    {
      what: 'not installed in swarmlab',
      remedy: 'test a port with `nc -z NODE PORT`, and list published ports with `docker service ls`',
    },
  ],
  [
    'df free htop ps top',
    {
      what: "a machine's processes and their usage are not simulated in swarmlab",
      remedy: 'use `docker ps` and `docker info`',
    },
  ],
  [
    'journalctl',
    {
      what: 'the logs of the system are not simulated in swarmlab',
      remedy: 'use `lab story` or `docker events`',
    },
  ],
  [
    'dumpcap tcpdump tshark wireshark',
    {
      what: 'packets are not simulated in swarmlab',
      remedy: '`lab story` shows what the machines do, and `lab explain` says why',
    },
  ],
  ['man', { what: 'not installed in swarmlab', remedy: 'use `help COMMAND`' }],
];

/** Explains a command that is not installed. It is not in `/usr/bin`, so that `command -v git` stays false. */
export function whyNotInstalled(name: string): Omission | undefined {
  if (lacksLab(name)) return { what: 'command not found', remedy: `write \`lab ${name}\`` };
  return remedies.find(([names]) => names.split(' ').includes(name))?.[1];
}

/** Whether a missing program is a `lab` command without the word `lab`. `node` is more likely Node.js. */
export function lacksLab(program: string): boolean {
  return program !== 'node' && labCommands.some(({ name }) => name === program);
}

/** They fail where a user types. In a script they succeed, because provisioning scripts rely on that. */
export function packageManagers({ typing }: ProgramContext): readonly (readonly [string, ShellProgram])[] {
  return ['apt', 'apt-get', 'yum', 'dnf', 'apk'].map((name) => [
    name,
    function* ({ errors, shell }) {
      yield* errors.write(`${shell.omit(name, forPackages)}\n`);
      return typing === undefined ? 0 : 1;
    },
  ]);
}
