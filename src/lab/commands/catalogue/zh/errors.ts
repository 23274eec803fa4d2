// The errors of `lab` commands in Chinese.

import type { ErrorFact, Expectation } from '../../../base/error-fact.ts';

/** The maximum number of names in a list. */
const maxListed = 20;

export function factText(fact: ErrorFact): string {
  switch (fact.kind) {
    case 'unknown command':
      return `没有命令 ${fact.name}。${fact.meant ? `是不是想输入 \`${fact.meant}\`？` : '加上 `--help` 可以列出全部命令。'}`;
    case 'unknown flag':
      return `没有选项 ${fact.name}。${fact.meant ? `是不是想输入 \`${fact.meant}\`？` : ''}`;
    case 'too few arguments':
      return `至少需要 ${fact.limit} 个参数，实际给了 ${fact.count} 个。`;
    case 'too many arguments':
      return `${fact.limit === 0 ? '不接受' : `最多接受 ${fact.limit} 个`}参数，实际给了 ${fact.count} 个。`;
    case 'flag without value':
      return `选项 ${fact.name} 需要一个值。`;
    case 'flags conflict':
      return `${fact.flag} 和 ${fact.other} 不能同时使用。`;
    case 'flag requires':
      return `${fact.flag} 需要和 ${fact.other} 一起使用。`;
    case 'invalid value':
      return `${fact.flag ? `${fact.flag} 的值` : ''}“${fact.value}”无效${expectationText(fact.expected)}。`;
    case 'malformed condition':
      return `“${fact.condition}”不是有效的条件。条件的写法如 \`converged web\`，\`lab expect --help\` 列出了全部写法。`;
    case 'unmet condition':
      return `“${fact.condition}”没有成立。英文详情：${fact.details}`;
    case 'file error':
      return `无法读写文件：${fact.details}`;
    case 'no machine':
      return `没有名为 ${fact.name} 的机器。${knownText(fact.known)}`;
    case 'no service':
      return `没有名为 ${fact.name} 的服务。${knownText(fact.known)}`;
    case 'no load balancer':
      return `没有名为 ${fact.name} 的负载均衡器。${knownText(fact.known)}`;
    case 'no sender':
      return `没有名为 ${fact.name} 的机器或容器。`;
    case 'service from outside':
      return `没有名为 ${fact.name} 的机器。服务名只能在容器内解析，请使用 --from，例如 \`--from web.1\`。`;
    case 'name taken':
      return `已经有名为 ${fact.name} 的机器，请换一个名字。`;
    case 'named twice':
      return `${fact.name} 出现了两次，请只写一次。`;
    case 'machine down':
      return `${fact.name} 已关机。\`lab restart ${fact.name}\` 可以开机。`;
    case 'machine on':
      return `${fact.name} 还开着。请先用 \`lab crash ${fact.name}\` 关机。`;
    case 'machine frozen':
      return `${fact.name} 已被冻结。\`lab resume ${fact.name}\` 可以让它恢复运行。`;
    case 'no engine':
      return `${fact.name} 上没有运行 Docker。`;
    case 'no manager':
      return `${fact.name} 不是正在运行的管理节点。`;
    case 'no leader':
      return '没有领导者。';
    case 'no state':
      return '没有管理节点在运行，所以读不到集群的状态。';
    case 'is leader':
      return `${fact.name} 是领导者，没有选举超时。请指定一个跟随者。`;
    case 'cannot lead':
      return `${fact.name} 被冻结或者没有领导者时，它不能接任。`;
    case 'cannot join':
      return `集群没有领导者，所以 ${fact.name} 无法加入。加上 \`--role none\` 可以只添加机器。`;
    case 'no container':
      return `${fact.host} 上没有运行 ${fact.service} 的容器。\`docker service ps ${fact.service}\` 会显示它们在哪里。`;
    case 'no overlay':
      return `${fact.name} 不是供服务使用的 overlay 网络。请从 \`docker network ls\` 中选一个，ingress 除外。`;
    case 'no volume':
      return fact.key === undefined
        ? `${fact.host} 上没有卷 ${fact.volume}。`
        : `${fact.host} 上的卷 ${fact.volume} 中没有 ${fact.key}。`;
    case 'no route':
      return `没有代理转发发往 ${fact.name} 的请求。`;
    case 'requests failed':
      return `发往 ${fact.to} 的请求有 ${fact.failed} 个失败，最多只允许 ${fact.max} 个。`;
    case 'no link setting':
      return '请至少指定链路的一项设置，例如 `--latency 50ms`。';
    case 'no property':
      return '没有生效的属性。请先用 `lab property` 声明一个。';
    case 'no measure':
      return '没有在测量这样的条件。请先运行 `lab measure`。';
    case 'why-not without task':
      return `请写出不在 ${fact.name} 上的任务，例如 \`lab why-not ${fact.name} web.1\`。`;
    case 'exercise':
      return '练习中不能使用这条命令。请找出故障，并只修复它。';
  }
}

function expectationText(expected: Expectation | undefined): string {
  if (expected === undefined) return '，请参见 `--help`';
  if ('example' in expected) return `，正确的写法如 ${expected.example}`;
  if ('choices' in expected) return `，可选的值有 ${expected.choices.join('、')}`;
  return `，应当在 ${expected.min} 到 ${expected.max} 之间`;
}

function knownText(known: readonly string[]): string {
  if (known.length === 0) return '';
  return `现有 ${known.slice(0, maxListed).join('、')}${known.length > maxListed ? ' 等' : ''}。`;
}
