// Checks what a user says about a program, for `swarmlab campaign` and `plans` alike.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { parseCondition } from '../../lab/properties/conditions/parse.ts';
import { type ClientOptions, type HostProgram, realTime } from '../../tools/run/client.ts';

/**
 * @param nameOf the option or flag that a key stands for
 * @throws ScenarioFailure if a value is malformed, or two options contradict each other
 */
export function checkProgram(
  { command, onSuccess = [], verify = [], duration, restart, rerun }: HostProgram,
  { speed, timeout, backToBack }: ClientOptions,
  nameOf: (key: keyof HostProgram | keyof ClientOptions) => string,
): void {
  const reject = (message: string): never => {
    throw new ScenarioFailure(message);
  };
  if (!command?.[0]) reject(`${nameOf('command')} is empty: name a program`);
  if (speed === 0 || backToBack === true)
    reject(
      `time cannot be manual for a program, which waits with real timers: give a ${nameOf('speed')} above 0`,
    );
  for (const text of onSuccess) {
    try {
      parseCondition([text]);
    } catch (error) {
      if (!(error instanceof ScenarioFailure)) throw error;
      reject(`${nameOf('onSuccess')} ${JSON.stringify(text)}: ${error.message}`);
    }
  }
  if (verify.some((line) => line.trim() === '')) reject(`${nameOf('verify')} is empty: give a command`);
  if (timeout !== undefined) realTime(nameOf('timeout'), timeout);
  if (duration === undefined) {
    if (restart === true)
      reject(`${nameOf('restart')} is for a program that keeps running: give it a ${nameOf('duration')}`);
    return;
  }
  realTime(nameOf('duration'), duration);
  if (rerun === true)
    reject(
      `${nameOf('rerun')} is for a program that ends: with ${nameOf('duration')}, use ${nameOf('restart')}`,
    );
  if (onSuccess.length === 0 && timeout === undefined) return;
  const name = nameOf(timeout === undefined ? 'onSuccess' : 'timeout');
  reject(
    `${name} is for a program that ends, and ${nameOf('duration')} for one that keeps running: remove one of them`,
  );
}
