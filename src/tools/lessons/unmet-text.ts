// Tells a learner what a step expects and what is there, for the terminal and the playground.

import { joined, type Sentence } from './catalogue/sentence.ts';
import { lessonTexts } from './catalogue/texts.ts';
import { isFinal } from './goal.ts';
import { fileTest, goalText } from './goal-text.ts';
import type { Feedback, Unmet } from './grader.ts';
import type { Inline, Language, SourceLine } from './lesson.ts';
import { withCode } from './lesson.ts';
import { reasonText } from './reason.ts';
import { type Damage, isPermanent } from './safeguard.ts';

export interface UnmetText {
  readonly expected: readonly Inline[];
  /** A sentence, or else the output of a command, which may have several lines. */
  readonly found: { readonly kind: 'sentence' | 'output'; readonly text: string };
  /** The condition is a mistake in the lesson. */
  readonly isInvalid: boolean;
}

export interface FeedbackText extends UnmetText {
  readonly reason?: Sentence;
  /** The goal can no longer become true, so the step has to be restarted. `found` says why. */
  readonly deadEnd?: true;
}

/** @param hasGoal whether the step has an `until` block */
export function feedbackText(
  { unmet, reasons }: Feedback,
  hasGoal: boolean,
  language: Language,
): FeedbackText {
  const sentences = reasons.map((reason) => reasonText(reason, language));
  return {
    ...unmetText(unmet, hasGoal, language),
    ...(sentences.length > 0 && { reason: joined(sentences, language) }),
    ...(isFinal(unmet) && { deadEnd: true }),
  };
}

/** @param hasGoal whether the step has an `until` block */
export function unmetText(unmet: Unmet, hasGoal: boolean, language: Language): UnmetText {
  const { expected, found, isInvalid, isLater, isAfterRestart, damage, commandError, laterStep, count } =
    unmet;
  const t = lessonTexts[language];
  const { notRun, noOutput, untrue, noFile, relapse, restart, commandsSucceed } = t;
  if (damage !== undefined) return damageText(damage, language);
  if (unmet.isBroken)
    return {
      expected: conditionText(expected, language),
      found: { kind: 'sentence', text: t.broken + t.startAgain },
      isInvalid,
    };
  if (laterStep !== undefined)
    return {
      expected: [{ kind: 'text', text: t.laterStepsWork }],
      found: { kind: 'sentence', text: t.laterStepFails(laterStep + 1) },
      isInvalid: false,
    };
  if (commandError !== undefined)
    return {
      expected: [{ kind: 'text', text: commandsSucceed }],
      found: { kind: 'output', text: commandError },
      isInvalid: false,
    };
  if (!hasGoal)
    return {
      expected: [{ kind: 'code', text: expected.text }],
      found: { kind: 'sentence', text: notRun },
      isInvalid,
    };
  // If the learner sees a sentence in place of the command, "No output" would make no sense.
  const silent =
    expected.comment === undefined && !unmet.isUnreadable
      ? noOutput
      : count === undefined
        ? untrue
        : t.counted(count);
  const nothing = fileTest.test(expected.text) ? noFile : silent;
  const later = isAfterRestart ? restart : isLater && relapse;
  const sentence = later ?? (found === '' ? nothing : unmet.observation?.[language]);
  return {
    expected: conditionText(expected, language),
    found: sentence === undefined ? { kind: 'output', text: found } : { kind: 'sentence', text: sentence },
    isInvalid,
  };
}

/** A line of a goal as a sentence. */
export function conditionText({ text, comment }: SourceLine, language: Language): readonly Inline[] {
  return comment === undefined ? goalText(text, language) : withCode(comment);
}

function damageText(damage: Damage, language: Language): UnmetText {
  const t = lessonTexts[language];
  const found = t.damage(damage) + (isPermanent(damage) ? t.startAgain : '');
  return {
    expected: [{ kind: 'text', text: t.unharmed }],
    found: { kind: 'sentence', text: found },
    isInvalid: false,
  };
}
