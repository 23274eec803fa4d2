// Commands that tutorials use and swarmlab does not simulate, each with what to do instead.

import type { Program } from '../../bash/shell.ts';
import type { ProgramContext } from '../program-context.ts';

export const forCompose =
  'Compose is not simulated in swarmlab; deploy the file with `docker stack deploy -c FILE NAME`, or check it with `docker stack config -c FILE`';
export const forBuildx = 'Buildx is not simulated: use `docker build`';
const forPackages =
  'packages are not simulated in swarmlab; skip this step, because every machine already has Docker, curl, jq and the usual tools';
const forMachines =
  'virtual machines are not simulated in swarmlab; add a machine with `docker-machine create NAME`, and enter it with `ssh NAME`';

const remedies: readonly (readonly [names: string, remedy: string])[] = [
  [
    'git gh svn',
    'version control is not simulated in swarmlab; clone the repository in another terminal, into the folder in which you started swarmlab',
  ],
  ['docker-compose', forCompose],
  [
    'add-apt-repository apt-cache apt-key aptitude brew choco dpkg npm pacman pip pip3 rpm snap yum-config-manager zypper',
    forPackages,
  ],
  ['multipass vagrant VBoxManage virsh', forMachines],
  [
    'adduser chkconfig chronyc getenforce gpasswd groupadd newgrp ntpdate passwd setenforce ssh-keygen swapoff timedatectl useradd usermod',
    'users, keys and system settings are not simulated in swarmlab; skip this step, because the machines are ready for a swarm',
  ],
  ['lsb_release', 'not installed in swarmlab; read /etc/os-release'],
  [
    'firefox google-chrome elinks lynx open w3m xdg-open',
    'a browser cannot reach the machines of swarmlab; send a request with `curl URL`',
  ],
  ['ab hey siege wrk', 'not installed in swarmlab; send requests with `lab load NODE:PORT`'],
  [
    'lsof netstat nmap ss telnet',
    'not installed in swarmlab; test a port with `nc -z NODE PORT`, and list published ports with `docker service ls`',
  ],
  [
    'df free htop ps top',
    "a machine's processes and their usage are not simulated in swarmlab; use `docker ps` and `docker info`",
  ],
  ['journalctl', 'the logs of the system are not simulated in swarmlab; use `lab story` or `docker events`'],
  [
    'dumpcap tcpdump tshark wireshark',
    'packets are not simulated in swarmlab; `lab story` shows what the machines do, and `lab explain` says why',
  ],
  ['man', 'not installed in swarmlab; use `help COMMAND`'],
];

/** Explains a command that is not installed. It is not in `/usr/bin`, so that `command -v git` stays false. */
export function whyNotInstalled(name: string): string | undefined {
  return remedies.find(([names]) => names.split(' ').includes(name))?.[1];
}

/** They fail where a user types. In a script they succeed, because provisioning scripts rely on that. */
export function packageManagers({ typing }: ProgramContext): readonly (readonly [string, Program])[] {
  return ['apt', 'apt-get', 'yum', 'dnf', 'apk'].map((name) => [
    name,
    function* ({ errors }) {
      yield* errors.write(`${name}: ${forPackages}\n`);
      return typing === undefined ? 0 : 1;
    },
  ]);
}
