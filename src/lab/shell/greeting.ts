// The banner of `swarmlab shell`: the swarm, how time advances, and a first command to try.

import type { Language } from '../base/language.ts';
import type { Session } from '../session/session.ts';
import { promptTexts as en } from './catalogue/en/prompt.ts';
import { promptTexts as zh } from './catalogue/zh/prompt.ts';

interface Start {
  /** Virtual seconds per wall-clock second while a command waits. */
  readonly rate: number;
  readonly language: Language;
  readonly isLoaded: boolean;
  readonly isPaused: boolean;
}

export function greeting(
  { swarm, inspector, beginning }: Session,
  { rate, language, isLoaded, isPaused }: Start,
): string {
  const t = { en, zh }[language];
  const { length } = swarm.machines;
  const isFresh = beginning.fresh && swarm.state() === undefined;
  return [
    t.start(isFresh ? t.freshMachines(length) : t.swarmOf(length), isLoaded ? inspector.time : undefined),
    t.time(isPaused, rate),
    t.firstCommand(isFresh ? 'docker swarm init' : 'docker node ls'),
    '',
  ].join('\n');
}
