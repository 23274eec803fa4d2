// What a shell says first: what this is, how time passes, what to type.

import type { Session } from '../session/session.ts';

/** @param rate virtual seconds in a second */
export function greeting({ swarm, lab, beginning }: Session, rate: number, isLoaded: boolean): string {
  const count = swarm.machines.length;
  const machines = `${count} simulated ${count === 1 ? 'machine' : 'machines'}`;
  const isFresh = beginning.fresh && swarm.state() === undefined;
  const what = isFresh ? `${machines} with Docker, in no swarm yet` : `A Docker swarm of ${machines}`;
  const speed = Number.isFinite(rate) ? (rate === 1 ? '' : ` ${rate} times as fast`) : ' as fast as it can';
  return [
    `${what}${isLoaded ? `, as it was left at ${lab.time}` : ': break what you like'}.`,
    `Time stands still while you type, and runs${speed} during a command.`,
    `Type \`${isFresh ? 'docker swarm init' : 'docker node ls'}\` first. \`help\` tells what else there is.`,
    '',
  ].join('\n');
}
