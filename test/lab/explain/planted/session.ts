// Plays one mistake among harmless actions. `lab explain` names it if it is among at most three roots.

import { createLab, type Lab } from '../../../../src/index.ts';
import { followAdvice } from './follow-advice.ts';
import { type Action, harmless, type Sample } from './mistakes.ts';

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
