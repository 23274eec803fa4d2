// Tells a learner what a step expects and what is there, for the terminal and the playground.

import { fileTest, goalText } from './goal-text.ts';
import type { Inline, Language, SourceLine } from './lesson.ts';
import type { Unmet } from './player.ts';
import { type Damage, isPermanent } from './safeguard.ts';

export interface UnmetText {
  readonly expected: readonly Inline[];
  /** A sentence, or else the output of a command, which may have several lines. */
  readonly found: { readonly kind: 'sentence' | 'output'; readonly text: string };
  /** The condition is a mistake in the lesson. */
  readonly isInvalid: boolean;
}

const sentences = {
  en: {
    notRun: 'This command has not run yet.',
    noOutput: 'No output.',
    untrue: 'That is not true yet.',
    succeeds: 'The suggested commands succeed.',
    noFile: 'There is no such file.',
    relapse: 'That is true now, but it does not last.',
    restart: 'That is true now, but would not be again if the containers were killed.',
    unharmed: 'Every service keeps its application and its data, and still runs.',
    startAgain: ' That cannot be undone, so start again.',
  },
  zh: {
    notRun: '这条命令还没有运行。',
    noOutput: '没有输出。',
    untrue: '这一点还不成立。',
    succeeds: '建议的命令执行成功。',
    noFile: '没有这个文件。',
    relapse: '此刻成立，但不能持续。',
    restart: '此刻成立，但如果容器被杀掉，就无法恢复。',
    unharmed: '所有服务照常运行，应用和数据都不变。',
    startAgain: '这无法撤销，请重新开始。',
  },
};

/** @param hasGoal whether the step has an `until` block */
export function unmetText(unmet: Unmet, hasGoal: boolean, language: Language): UnmetText {
  const { expected, found, isInvalid, isLater, isAfterRestart, damage, commandError } = unmet;
  const { notRun, noOutput, untrue, noFile, relapse, restart, succeeds } = sentences[language];
  if (damage !== undefined) return damageText(damage, language);
  if (commandError !== undefined)
    return {
      expected: [{ kind: 'text', text: succeeds }],
      found: { kind: 'output', text: commandError },
      isInvalid: false,
    };
  if (!hasGoal)
    return {
      expected: [{ kind: 'code', text: expected.text }],
      found: { kind: 'sentence', text: notRun },
      isInvalid,
    };
  // With a sentence in its place, the learner does not see the command that had no output.
  const silent = expected.comment === undefined ? noOutput : untrue;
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
  return comment === undefined ? goalText(text)[language] : withCode(comment);
}

/** Text in backticks becomes code. */
function withCode(comment: string): readonly Inline[] {
  return comment
    .split('`')
    .flatMap((text, i) => (text === '' ? [] : { kind: i % 2 === 0 ? 'text' : 'code', text }));
}

function damageText(damage: Damage, language: Language): UnmetText {
  const { unharmed, startAgain } = sentences[language];
  const found = damageSentences(damage)[language] + (isPermanent(damage) ? startAgain : '');
  return {
    expected: [{ kind: 'text', text: unharmed }],
    found: { kind: 'sentence', text: found },
    isInvalid: false,
  };
}

function damageSentences(damage: Damage): Readonly<Record<Language, string>> {
  switch (damage.kind) {
    case 'swarm replaced':
      return { en: 'The swarm was replaced by another.', zh: '整个集群被替换了。' };
    case 'image redefined':
      return {
        en: `${damage.image} was changed with lab image. That changes the simulation, and repairs no real image.`,
        zh: `${damage.image} 被 lab image 改动过。这只改变了模拟，并不能修好真实的镜像。`,
      };
    case 'stopped':
      return {
        en: `The service ${damage.service} no longer runs.`,
        zh: `服务 ${damage.service} 不再运行了。`,
      };
    case 'application replaced':
      return {
        en: `The service ${damage.service} runs another application now.`,
        zh: `服务 ${damage.service} 现在运行的是另一个应用。`,
      };
    case 'workers given up':
      return {
        en: `These workers no longer take tasks: ${damage.workers.join(', ')}.`,
        zh: `这些工作节点不再接受任务：${damage.workers.join('、')}。`,
      };
    case 'data lost':
      return { en: `Data in ${damage.volume} was deleted.`, zh: `${damage.volume} 中的数据被删除了。` };
  }
}
