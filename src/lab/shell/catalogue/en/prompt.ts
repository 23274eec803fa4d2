// English texts of the interactive shell: its banner, and its hints after errors.

import { count, listOf } from '../../../base/wording.ts';

export type PromptTexts = typeof promptTexts;

export const promptTexts = {
  freshMachines: (n: number) => `${count(n, 'simulated machine')} with Docker, not in a swarm yet`,
  swarmOf: (n: number) => `A Docker swarm of ${count(n, 'simulated machine')}`,
  start: (what: string, resumedAt: string | undefined) =>
    resumedAt === undefined ? `${what}.` : `${what}, resumed at ${resumedAt}.`,
  time: (isPaused: boolean, rate: number) =>
    `${promptTimeText(isPaused)} Commands wait at ${Number.isFinite(rate) ? `${rate}x` : 'full'} speed.`,
  firstCommand: (line: string) => `Start with \`${line}\`, or type \`help\` for more commands.`,

  hint: (text: string) => `hint: ${text}`,
  placeholder:
    'a word in <angle brackets> is a placeholder: replace it, brackets included, with your own value',
  promptSign: 'the line starts with the prompt in the text: leave out everything up to its $ or #',
  textAfterBackslash:
    'a backslash continues a command only at the very end of a line: remove the spaces and the comment after it',
  flagsAlone:
    'these flags belong to the command above: end each of its lines with a backslash, and nothing after it',
  meantFlag: (typed: string, meant: string) => `in place of ${typed}, did you mean \`${meant}\`?`,
  notInThisSwarm: (host: string, isInAnother: boolean) =>
    `${host} is ${isInAnother ? 'still in another swarm: run `docker swarm leave --force` there, and then join it' : 'in no swarm: join it'} with the command of \`docker swarm join-token worker\``,
  otherMachine: 'to run the command on another machine, enter that with `ssh NAME` first',
  startedAsSwarm:
    'these machines started as a swarm; to build one yourself, start over with `lab cluster --fresh`',
  ownAddress: (host: string, address: string) =>
    `a machine has one interface, eth0; \`hostname -i\` prints its address, which on ${host} is ${address}`,
  ownTokens:
    'every swarm has its own tokens and addresses; `docker swarm join-token worker` on a manager prints the command to use',
  noInternet:
    'the machines have no internet, and Docker and docker-machine are already installed; download other files in another terminal, into the folder in which you started swarmlab',
  runningMachines: (names: readonly string[], max: number) =>
    `${names.length === 0 ? 'no machine is on' : `the running machines are ${listOf(names, max)}`}; \`docker-machine create NAME\` adds one`,
  machineIsOff: (host: string) =>
    `this shell is on ${host}, which is off; use \`lab restart ${host}\`, or \`ssh\` to another machine`,
  noPreparation: 'the machines are ready for a swarm as they are: skip this step',
  noHostsFile: 'the machines know each other by name, and do not read /etc/hosts: skip this step',
  ownContainerIds: 'container IDs differ in every run; `docker ps` lists those on this machine',
  notNeeded: 'a swarm does not depend on this command: skip this step',
  everyImageExists:
    'the simulated registry has every image and tag; to make an update fail, first run `lab image IMAGE:TAG --missing`',
};

export function promptTimeText(isPaused: boolean): string {
  return isPaused
    ? 'Time is paused at the prompt; `resume` lets it run.'
    : 'Time runs at real speed at the prompt; `pause` stops it.';
}
