// The suite `odds`: compares how often an outcome occurs over many seeds with how often it did on real engines. See
// README.md.

import { join } from 'node:path';
import { fisherExact } from '../../support/distributions.ts';
import { outputOf, recordingsOf } from './run.ts';

const minP = 0.01;

interface Question {
  /** The script, from this folder. */
  readonly file: string;
  readonly seeds: number;
  /** By outcome: the lines that are its trials, and those of them that have it. */
  readonly outcomes: Readonly<Record<string, readonly [trial: RegExp, outcome: RegExp]>>;
}

const markedDown = /healthy nodes marked down/;
const failsAtDb = /^a deploy that fails at db/;

const questions: ReadonlyMap<string, Question> = new Map<string, Question>([
  [
    'new-swarm-60',
    {
      file: 'known/new-swarm-60.sh',
      seeds: 300,
      outcomes: {
        'no harm': [markedDown, /0 managers, 0 workers/],
        'one node': [markedDown, /1 managers, 0 workers|0 managers, 1 workers/],
        'a lone worker': [markedDown, /0 managers, 1 workers/],
        'all nodes': [markedDown, /1 managers, 2 workers/],
      },
    },
  ],
  [
    'stack-order',
    {
      file: 'known/stack-order.sh',
      // Each seed has two trials.
      seeds: 100,
      outcomes: {
        'a port cannot move from api to proxy': [/^port moves from api/, /fails/],
        'a port cannot move from proxy to api': [/^port moves from proxy/, /fails/],
        'a failed deploy leaves nothing': [failsAtDb, /leaves: \./],
        'a failed deploy leaves api': [failsAtDb, /leaves: api\./],
        'a failed deploy leaves api and web': [failsAtDb, /leaves: api web\./],
      },
    },
  ],
]);

export const oddsNames = [...questions.keys()];

export async function runOdds(print: (line: string) => void, names: readonly string[]): Promise<boolean> {
  const verdicts: boolean[] = [];
  for (const [name, { file, seeds, outcomes }] of questions) {
    if (!names.includes(name)) continue;
    const script = { name, path: join(import.meta.dirname, file) };
    const simulated: string[] = [];
    for (let seed = 1; seed <= seeds; seed++) simulated.push(...(await outputOf(script, String(seed))));
    for (const [what, [trial, outcome]] of Object.entries(outcomes)) {
      const shareIn = (lines: readonly string[]) => {
        const trials = lines.filter((line) => trial.test(line));
        return { hits: trials.filter((line) => outcome.test(line)).length, trials: trials.length };
      };
      const [real, ours] = [shareIn(recordingsOf(script).flat()), shareIn(simulated)];
      const p = fisherExact(real, ours);
      const agrees = p >= minP && ours.trials >= seeds;
      verdicts.push(agrees);
      print(
        `odds: ${name}, ${what}, ${agrees ? 'agrees' : 'DIFFERS'}: real ${real.hits} of ${real.trials}, ours ${ours.hits} of ${ours.trials}; p = ${p.toPrecision(2)}`,
      );
    }
  }
  const passed = verdicts.filter(Boolean).length;
  print(`odds: ${passed} passed, ${verdicts.length - passed} failed`);
  return passed === verdicts.length && passed > 0;
}
