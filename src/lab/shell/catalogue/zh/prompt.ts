// Chinese texts of the interactive shell.

import type { PromptTexts } from '../en/prompt.ts';

export const promptTexts: PromptTexts = {
  freshMachines: (n) => `${n} 台装有 Docker 的模拟机器，尚未组成集群`,
  swarmOf: (n) => `由 ${n} 台模拟机器组成的 Docker 集群`,
  start: (what, resumedAt) => (resumedAt === undefined ? `${what}。` : `${what}，从 ${resumedAt} 继续。`),
  time: (isPaused, rate) =>
    `${isPaused ? '等待输入时时间暂停，`resume` 让它继续' : '等待输入时时间按真实速度流逝，`pause` 让它暂停'}。命令等待时${Number.isFinite(rate) ? `以 ${rate} 倍速` : '全速'}运行。`,
  firstCommand: (line) => `先试试 \`${line}\`，或输入 \`help\` 查看更多命令。`,

  hint: (text) => `提示：${text}`,
  placeholder: '<尖括号> 里的词是占位符：请把它连同尖括号一起换成你自己的值',
  promptSign: '这一行以文中的提示符开头：$ 或 # 及其之前的内容不用输入',
  textAfterBackslash: '反斜杠只有在行尾才能续行：请删掉它后面的空格和注释',
  flagsAlone: '这些选项属于上面的命令：请让它的每一行都以反斜杠结尾，后面不要再有内容',
  meantFlag: (typed, meant) => `${typed} 是不是应该写成 \`${meant}\`？`,
  notInThisSwarm: (host, isInAnother) =>
    `${host} ${isInAnother ? '还在另一个集群里：请先在它上面运行 `docker swarm leave --force`，再' : '不在任何集群里：请'}用 \`docker swarm join-token worker\` 给出的命令加入`,
  otherMachine: '要在另一台机器上运行这条命令，请先用 `ssh 名称` 登录那台机器',
  startedAsSwarm: '这些机器启动时已经组成集群；想自己搭建，请用 `lab cluster --fresh` 重新开始',
  ownAddress: (host, address) =>
    `每台机器只有一个网卡 eth0；\`hostname -i\` 会显示它的地址，${host} 的地址是 ${address}`,
  ownTokens:
    '每个集群的令牌和地址都不同；在管理节点上运行 `docker swarm join-token worker`，就能得到要用的命令',
  noInternet:
    '这些机器不能上网，Docker 和 docker-machine 已经装好；其他文件请在另一个终端里下载到启动 swarmlab 的目录',
  runningMachines: (names, max) =>
    `${names.length === 0 ? '没有机器在运行' : `正在运行的机器有 ${names.slice(0, max).join('、')}${names.length > max ? ' 等' : ''}`}；\`docker-machine create 名称\` 可以添加一台`,
  machineIsOff: (host) =>
    `当前 shell 在 ${host} 上，而它已关机；请用 \`lab restart ${host}\`，或者 \`ssh\` 到另一台机器`,
  noPreparation: '这些机器无需准备就能组成集群：请跳过这一步',
  noHostsFile: '这些机器可以直接用名称互相访问，不读取 /etc/hosts：请跳过这一步',
  ownContainerIds: '容器 ID 每次运行都不同；`docker ps` 会列出这台机器上的容器',
  notNeeded: '集群不依赖这条命令：请跳过这一步',
  everyImageExists:
    '模拟的镜像仓库中任何镜像和标签都存在；要让更新失败，请先运行 `lab image 镜像:标签 --missing`',
};
