// The banner of `swarmlab shell`: the swarm, how time advances, and a first command to try.

import type { Session } from '../session/session.ts';

/** @param rate virtual seconds per wall-clock second */
export function greeting({ swarm, lab, beginning }: Session, rate: number, isLoaded: boolean): string {
  const count = swarm.machines.length;
  const machines = `${count} simulated ${count === 1 ? 'machine' : 'machines'}`;
  const isFresh = beginning.fresh && swarm.state() === undefined;
  const what = isFresh ? `${machines} with Docker, not in a swarm yet` : `A Docker swarm of ${machines}`;
  const speed = Number.isFinite(rate) ? ` at ${rate}x speed` : ' at full speed';
  return [
    `${what}${isLoaded ? `, resumed at ${lab.time}` : ''}.`,
    `Virtual time is paused at the prompt, and runs${speed} during a command.`,
    `Start with \`${isFresh ? 'docker swarm init' : 'docker node ls'}\`, or type \`help\` for more commands.`,
    '',
  ].join('\n');
}
