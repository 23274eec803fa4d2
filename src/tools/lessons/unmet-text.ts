// Tells a learner what a step expects and what is there, for the terminal and the playground.

import { fileTest, goalText } from './goal-text.ts';
import type { Inline, Language } from './lesson.ts';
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
    succeeds: 'The suggested commands succeed.',
    noFile: 'There is no such file.',
    relapse: 'That is true now, but it does not last.',
    restart: 'That is true now, but no longer once the tasks are restarted.',
    unharmed: 'The repair keeps every service, its application and its data.',
    startAgain: ' That cannot be undone, so restart the exercise.',
  },
  zh: {
    notRun: '这条命令还没有运行。',
    noOutput: '没有输出。',
    succeeds: '建议的命令执行成功。',
    noFile: '没有这个文件。',
    relapse: '此刻成立，但不能持续。',
    restart: '此刻成立，但任务重启之后就不再成立。',
    unharmed: '修复时保留所有服务、它们的应用及数据。',
    startAgain: '这无法撤销，请重新开始练习。',
  },
};

/** What `lab expect` observes, without its repetition of the condition. */
const observation = /^lab expect: (?:at [\d:.]+: expected .*?, but (.*)|(there is no .*))$/;

/** Scripts rely on the messages of `lab expect`, so it only speaks English. Errors of Docker are not translated. */
const chinese: readonly (readonly [RegExp, string])[] = [
  [/^there is no service (\S+); did you mean (\S+)\?$/, '没有名为 $1 的服务，只有名称相近的 $2'],
  [/^there is no machine (\S+); did you mean (\S+)\?$/, '没有名为 $1 的机器，只有名称相近的 $2'],
  [/^there is no service ([^\s;]+).*$/, '没有名为 $1 的服务'],
  [/^there is no machine ([^\s;]+).*$/, '没有名为 $1 的机器'],
  [/^no manager runs$/, '没有管理节点在运行'],
  [/^(\d+) managers? runs?$/, '有 $1 个管理节点在运行'],
  [/^(\d+) of (\d+) managers runs?, and (\d+) are needed$/, '$2 个管理节点中有 $1 个在运行，至少需要 $3 个'],
  [/^there is no leader$/, '没有领导者'],
  [/^the leader is (\S+)$/, '领导者是 $1'],
  [/^the leader reaches a majority$/, '领导者能联系上超过半数的管理节点'],
  [/^(\S+) leads and is frozen$/, '领导者 $1 已被冻结'],
  [
    /^(\S+) leads and reaches (\d+) of (\d+) managers, and (\d+) are needed$/,
    '领导者 $1 只能联系上 $3 个管理节点中的 $2 个，至少需要 $4 个',
  ],
  [/^(\d+) of (\S+) runs?$/, '$2 有 $1 个容器在运行'],
  [/^the managers count (\d+) running tasks?$/, '管理节点记录了 $1 个运行中的任务'],
  [/^the managers count (\d+) running tasks? on (\S+)$/, '管理节点记录了 $2 上的 $1 个运行中的任务'],
  [/^(\S+) has not converged$/, '$1 还没有达到期望状态'],
  [/^(\S+) has converged$/, '$1 已达到期望状态'],
  [/^(.+) and \d+ more have not converged$/, '$1 等服务还没有达到期望状态'],
  [/^(.+) have not converged$/, '$1 还没有达到期望状态'],
  [/^every service has converged$/, '所有服务都已达到期望状态'],
  [/^(\S+) is not in the swarm$/, '$1 不在集群中'],
  [/^(\S+) is (\w+)$/, '$1 的状态为 $2'],
  [/^(\S+) has no update$/, '$1 还没有更新过'],
  [/^the update is (\w+)$/, '更新状态为 $1'],
  [/^no task has failed$/, '没有任务失败'],
  [/^no task runs$/, '没有任务在运行'],
  [/^the tasks run (.+)$/, '任务使用的镜像是 $1'],
  [/^(\S+) responds$/, '$1 能响应请求'],
  [/^(\S+) publishes no TCP port$/, '$1 没有发布 TCP 端口'],
];

/** @param hasGoal whether the step has an `until` block */
export function unmetText(unmet: Unmet, hasGoal: boolean, language: Language): UnmetText {
  const { expected, found, isInvalid, isLater, isAfterRestart, damage, commandError } = unmet;
  const { notRun, noOutput, noFile, relapse, restart, succeeds } = sentences[language];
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
  const nothing = fileTest.test(expected.text) ? noFile : noOutput;
  const later = isAfterRestart ? restart : isLater && relapse;
  const sentence = later ?? (found === '' ? nothing : observationText(found, language));
  return {
    expected: expected.comment === undefined ? goalText(expected.text)[language] : withCode(expected.comment),
    found: sentence === undefined ? { kind: 'output', text: found } : { kind: 'sentence', text: sentence },
    isInvalid,
  };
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

function observationText(error: string, language: Language): string | undefined {
  const [, observed, unknownName] = observation.exec(error) ?? [];
  const text = observed ?? unknownName;
  if (text === undefined) return undefined;
  const translation = language === 'zh' ? chinese.find(([pattern]) => pattern.test(text)) : undefined;
  if (translation !== undefined) return `${text.replace(...translation).replaceAll(' and ', ' 和 ')}。`;
  // A name at the start keeps its case. The learner has not typed the name that is missing.
  const sentence = text
    .replace(/^(?:the|there|no|not|every) /, (word) => word.charAt(0).toUpperCase() + word.slice(1))
    // A copy of the world does not know the services that were removed.
    .replace(/; no \w+ was created$/, '')
    .replace(/; did you mean (\S+)\?$/, '; the closest name is $1');
  return `${sentence}.`;
}
