// Measures how often `lab explain` finds one mistake among harmless actions. A session counts only if it shows
// the symptom with the mistake, and not without it. It is right if the mistake is among at most three roots.

import { createLab } from '../../src/index.ts';
import type { BenchRow } from './budget.ts';
import { basic, further, harmless, type Sample } from './mistakes.ts';

/** The first session of each mistake has no harmless actions. A later one has two before it, and two after it. */
export function playSession({ setUp, mistakes }: Sample, number: number, hasMistake: boolean) {
  const chosen = mistakes[(number - 1) % mistakes.length];
  if (chosen === undefined) throw new Error('sessions count from 1');
  const [, subject, symptom, mistake, trigger] = chosen;
  let state = number * 7919;
  const pick = () => {
    state = (state * 48271) % 2147483647;
    return harmless[state % harmless.length] ?? [];
  };
  const noise = () => (number > mistakes.length ? [pick(), pick()].flat() : []);
  const [before, after] = [noise(), noise()];
  const lab = createLab({ managers: 3, workers: 3, seed: number });
  let at = 0;
  setUp(lab);
  for (const step of [
    ...before,
    mistake,
    ...(trigger || subject !== 'leader' ? after : []),
    ...(trigger ? [trigger] : []),
  ]) {
    if (step === mistake) at = lab.seconds;
    try {
      if (step !== mistake || hasMistake) step(lab);
    } catch (error) {
      // A harmless action may have exposed the mistake already, so that there is no container left to kill.
      if (step !== trigger) throw error;
      return { hasSymptom: undefined, isNamed: false };
    }
    lab.wait('90s');
  }
  const roots = hasMistake ? lab.explain(subject).chain.filter(({ root }) => root && root !== 'draw') : [];
  const isNamed =
    roots.length <= 3 && roots.some((link) => link.at / 1e6 >= at - 0.01 && link.at / 1e6 < at + 80);
  return { hasSymptom: symptom(lab), isNamed };
}

export async function benchCauses(): Promise<BenchRow[]> {
  return [basic, ...further].map((sample, index) => {
    const counted = Array.from({ length: 5 * sample.mistakes.length }, (_, i) =>
      playSession(sample, i + 1, true),
    ).filter(({ hasSymptom }, i) => hasSymptom && playSession(sample, i + 1, false).hasSymptom === false);
    const missed = counted.filter(({ isNamed }) => !isNamed).length;
    return {
      name: `causes: sample ${index + 1}`,
      figure: `${counted.length - missed} of ${counted.length} name the mistake`,
      ratio: `${missed} missed`,
      value: missed,
      kind: { atMost: Math.floor(counted.length / 10) },
    };
  });
}
