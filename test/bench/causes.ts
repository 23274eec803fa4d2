// Measures how often `lab explain` finds one mistake among harmless actions. A session counts only if it shows
// the symptom with the mistake, and not without it. It is right if the mistake is among at most three roots.
// It also measures whether the advice works, in these sessions and in generated systems (neighbours.ts).

import { createLab, type Lab } from '../../src/index.ts';
import type { BenchRow } from './budget.ts';
import { followAdvice, type Verdict } from './follow-advice.ts';
import { type Action, basic, further, harmless, type Sample } from './mistakes.ts';
import { brokenSystem } from './neighbours.ts';
import { sized } from './size.ts';

/** The first session of each mistake has no harmless actions. A later one has two before it, and two after it. */
export function playSession(
  { setUp, mistakes }: Sample,
  number: number,
  hasMistake: boolean,
  changesLeader = false,
) {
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
      if (step === mistake && changesLeader) leaveToNextLeader(lab, step);
      else if (step !== mistake || hasMistake) step(lab);
    } catch (error) {
      // A harmless action may have exposed the mistake already, so that there is no container left to kill.
      if (step !== trigger) throw error;
      return { hasSymptom: undefined, isNamed: false };
    }
    lab.wait('90s');
  }
  const hasSymptom = symptom(lab);
  if (!hasMistake) return { hasSymptom, isNamed: false };
  const explanation = lab.explain(subject);
  const roots = explanation.chain.filter(({ root }) => root && root !== 'draw');
  // The cut that changes the leader has the same time as the mistake, and must not pass for it.
  const isNamed =
    roots.length <= 3 &&
    roots.some(
      (link) =>
        link.at / 1e6 >= at - 0.01 &&
        link.at / 1e6 < at + 80 &&
        (!changesLeader || link.facts.command !== undefined),
    );
  return { hasSymptom, isNamed, follow: () => followAdvice(lab, subject, explanation) };
}

/** The followers receive the command's entry, but their answers are lost, so the next leader commits it. */
function leaveToNextLeader(lab: Lab, command: Action): void {
  const leader = lab.untilLeader();
  lab.cut(
    lab.managers().filter((host) => host !== leader),
    [leader],
  );
  lab.rejection(() => command(lab));
  lab.wait('40s');
  lab.heal();
}

function missRow(name: string, named: readonly boolean[], atMost: number): BenchRow {
  const missed = named.filter((isNamed) => !isNamed).length;
  return {
    name,
    figure: `${named.length - missed} of ${named.length} name the mistake`,
    ratio: `${missed} missed`,
    value: missed,
    atMost,
  };
}

function adviceRows(name: string, verdicts: readonly Verdict[]): BenchRow[] {
  const count = (...wanted: readonly Verdict[]) => verdicts.filter((each) => wanted.includes(each)).length;
  const followed = count('passes', 'stated', 'fails', 'harms');
  return [
    {
      name,
      figure: `${count('passes')} of ${followed} pass, ${count('stated')} state what remains; ${count('no advice')} of ${verdicts.length} runs get none`,
      ratio: `${count('fails')} fail`,
      value: count('fails'),
      atMost: Math.floor(followed / 20),
    },
    {
      name: `${name}, silent harm`,
      figure: `${count('harms')} runs`,
      value: count('harms'),
      atMost: 0,
    },
  ];
}

const generatedSystems = sized(200, 2);

export async function benchCauses(): Promise<BenchRow[]> {
  const verdicts: Verdict[] = [];
  /** Of the commands that are named without a change of leader, whether they are named with one. */
  const namedAgain: boolean[] = [];
  const rows = [basic, ...further].map((sample, index) => {
    const { mistakes } = sample;
    const named = Array.from({ length: sized(5 * mistakes.length, 1) }, (_, i) => {
      const { hasSymptom, isNamed, follow } = playSession(sample, i + 1, true);
      if (!hasSymptom || playSession(sample, i + 1, false).hasSymptom !== false) return [];
      // One session of each mistake, with harmless actions, is also used for the advice and the change of leader.
      const mistake = mistakes[i - mistakes.length]?.[3];
      if (mistake && follow) verdicts.push(follow());
      const variant = isNamed && mistake?.line ? playSession(sample, i + 1, true, true) : undefined;
      if (variant?.hasSymptom) namedAgain.push(variant.isNamed);
      return isNamed;
    }).flat();
    return missRow(`causes: sample ${index + 1}`, named, Math.floor(named.length / 10));
  });
  const first = Number(process.env.FIRST_SEED ?? 1);
  const generated = Array.from({ length: generatedSystems }, (_, i) => {
    const lab = brokenSystem(first + i);
    return lab === undefined ? [] : followAdvice(lab, 'web', lab.explain('web'));
  }).flat();
  return [
    ...rows,
    missRow('causes: committed by the next leader', namedAgain, 0),
    ...adviceRows('advice: planted mistakes', verdicts),
    ...adviceRows('advice: two services', generated),
  ];
}
