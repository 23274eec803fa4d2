// Formats times, conditions and declarations for the runner, the bash code that all exported tests share (runner/).

import { quoted } from '../../lab/base/shell-words.ts';
import type { Condition } from '../../lab/properties/conditions/condition.ts';
import { addressIn } from '../../lab/properties/conditions/condition.ts';
import { millisecond } from '../../simulation/model/duration.ts';

/** A call of one of the runner's functions, with every word quoted as needed. */
export function declaration(...words: readonly string[]): string {
  return words.map(quoted).join(' ');
}

/** Such as `12.5s`. @param time microseconds */
export function secondsWord(time: number): string {
  return `${Math.round(time / millisecond) / 1000}s`;
}

/** @returns undefined for a condition that the script cannot measure */
export function conditionWords(condition: Condition): readonly string[] | undefined {
  switch (condition.kind) {
    case 'running':
      return ['running', condition.service, condition.comparison, String(condition.count)];
    case 'responds':
      return (condition.via ?? condition.from ?? addressIn(condition)) === undefined
        ? ['responds', condition.service, String(condition.port ?? 'first')]
        : undefined;
    case 'has quorum':
      return ['quorum'];
    case 'leader':
      return condition.node === undefined ? ['quorum'] : undefined;
    case 'converged':
      return condition.service === undefined ? ['converged'] : ['converged', condition.service];
    case 'all converged':
      return ['all-converged'];
    case 'node':
      return ['node', condition.node, condition.state];
    case 'update':
      return ['update', condition.service, condition.state];
    default:
      return undefined;
  }
}
