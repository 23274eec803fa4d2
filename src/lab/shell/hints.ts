// Hints for errors that come from typing a tutorial as it is printed: its tokens, addresses and names are not
// ours, and it expects the internet. The shell prints one after the error, on a terminal only, so that the
// output of commands stays that of the real ones.

import type { Language } from '../base/language.ts';
import { listOf } from '../base/wording.ts';
import type { Session } from '../session/session.ts';
import { addressOf, isPoweredOn } from './machine.ts';

/** A command line that has ended. */
export interface CommandOutcome {
  readonly line: string;
  /** What it printed to standard error. */
  readonly errors: string;
  /** The machine of the shell that ran it. */
  readonly host: string;
}

interface Hint {
  readonly line?: RegExp;
  readonly error?: RegExp;
  /** Whether it follows a command that worked, and is therefore shown only once. */
  readonly isOnce?: true;
  readonly text: (session: Session, host: string) => Readonly<Record<Language, string>> | undefined;
}

const maxListed = 8;

/** The first one that matches applies. */
const hints: readonly Hint[] = [
  {
    line: /(?:^|[\s=:/@"'])<[^\s<>()][^<>]*>/,
    error: /^bash: .*(?:syntax error|No such file)/m,
    text: () => ({
      en: 'a word in <angle brackets> is a placeholder: replace it, brackets included, with your own value',
      zh: '<尖括号> 里的词是占位符：请把它连同尖括号一起换成你自己的值',
    }),
  },
  {
    error: /^bash: \$: command not found/m,
    text: () => ({ en: 'the $ is the prompt in the text: leave it out', zh: '$ 是文中的提示符，不用输入' }),
  },
  {
    error: /This node is already part of a swarm/,
    text: ({ beginning }) =>
      beginning.fresh
        ? {
            en: 'to run the command on another machine, enter that with `ssh NAME` first',
            zh: '要在另一台机器上运行这条命令，请先用 `ssh 名称` 登录那台机器',
          }
        : {
            en: 'these machines started as a swarm; to build one yourself, start over with `lab cluster --fresh`',
            zh: '这些机器启动时已经组成集群；想自己搭建，请用 `lab cluster --fresh` 重新开始',
          },
  },
  {
    line: /--(?:advertise|listen|data-path)-addr/,
    error:
      /^Error response from daemon: .*(?:(?:advertise|listen|listening|data path) address|address to advertise)/m,
    text: (session, host) => ({
      en: `a machine has one interface, eth0; \`hostname -i\` prints its address, which on ${host} is ${addressOf(session.swarm, host)}`,
      zh: `每台机器只有一个网卡 eth0；\`hostname -i\` 会显示它的地址，${host} 的地址是 ${addressOf(session.swarm, host)}`,
    }),
  },
  {
    line: /\bswarm\s+join\s/,
    error: /fingerprint|join token|Timeout was reached|no route to host|connection refused/i,
    text: () => ({
      en: 'every swarm has its own tokens and addresses; `docker swarm join-token worker` on a manager prints the command to use',
      zh: '每个集群的令牌和地址都不同；在管理节点上运行 `docker swarm join-token worker`，就能得到要用的命令',
    }),
  },
  {
    error: /Could not resolve host: [\w-]+\.[\w.-]+/,
    text: () => ({
      en: 'the machines have no internet, and Docker and docker-machine are already installed; download other files in another terminal, into the folder in which you started swarmlab',
      zh: '这些机器不能上网，Docker 和 docker-machine 已经装好；其他文件请在另一个终端里下载到启动 swarmlab 的目录',
    }),
  },
  {
    error: /Could not resolve host|No route to host|node \S+ not found|No such node/,
    text: (session) => {
      const running = session.swarm.machines.filter(({ name }) => isPoweredOn(session, name));
      const names = running.map(({ name }) => `${name} (${addressOf(session.swarm, name)})`);
      return {
        en: `${names.length === 0 ? 'no machine is on' : `the running machines are ${listOf(names, maxListed)}`}; \`docker-machine create NAME\` adds one`,
        zh: `${names.length === 0 ? '没有机器在运行' : `正在运行的机器有 ${names.slice(0, maxListed).join('、')}${names.length > maxListed ? ' 等' : ''}`}；\`docker-machine create 名称\` 可以添加一台`,
      };
    },
  },
  {
    error: /Cannot connect to the Docker daemon at unix:/,
    text: (session, host) =>
      isPoweredOn(session, host)
        ? undefined
        : {
            en: `this shell is on ${host}, which is off; use \`lab restart ${host}\`, or \`ssh\` to another machine`,
            zh: `当前 shell 在 ${host} 上，而它已关机；请用 \`lab restart ${host}\`，或者 \`ssh\` 到另一台机器`,
          },
  },
  {
    error: /swarmlab only simulates docker|^sed: can't read \/etc\/(?:selinux|fstab)/m,
    text: () => ({
      en: 'the machines are ready for a swarm as they are: skip this step',
      zh: '这些机器无需准备就能组成集群：请跳过这一步',
    }),
  },
  {
    line: /(?:>|\b(?:tee|vim?|nano)\b).*\/etc\/docker\/daemon\.json/,
    text: () => ({
      en: 'the simulated engines do not read daemon.json: skip this step',
      zh: '模拟的引擎不读取 daemon.json：请跳过这一步',
    }),
  },
  {
    line: /(?:>|\b(?:tee|vim?|nano)\b).*\/etc\/hosts\b/,
    text: () => ({
      en: 'the machines know each other by name, and do not read /etc/hosts: skip this step',
      zh: '这些机器可以直接用名称互相访问，不读取 /etc/hosts：请跳过这一步',
    }),
  },
  {
    error: /No such container: [0-9a-f]{3,64}$/m,
    text: () => ({
      en: 'container IDs differ in every run; `docker ps` lists those on this machine',
      zh: '容器 ID 每次运行都不同；`docker ps` 会列出这台机器上的容器',
    }),
  },
  {
    error: /: not simulated in swarmlab/,
    text: () => ({
      en: 'a swarm does not depend on this command: skip this step',
      zh: '集群不依赖这条命令：请跳过这一步',
    }),
  },
  {
    error: /: command not found$/m,
    text: () => ({
      en: '`ls /usr/bin` lists the programs of the simulated machines; no others can be installed',
      zh: '`ls /usr/bin` 会列出模拟机器上的程序；不能安装其他程序',
    }),
  },
  {
    line: /\bservice\s+update\b.*--image\b/,
    error: /^$/,
    isOnce: true,
    text: () => ({
      en: 'the simulated registry has every image and tag; to make an update fail, first run `lab image IMAGE:TAG --missing`',
      zh: '模拟的镜像仓库中任何镜像和标签都存在；要让更新失败，请先运行 `lab image 镜像:标签 --missing`',
    }),
  },
];

const labels: Readonly<Record<Language, string>> = { en: 'hint: ', zh: '提示：' };

/** The hints of one interactive shell. */
export class Hints {
  readonly #spent = new Set<Hint>();

  after({ line, errors, host }: CommandOutcome, session: Session, language: Language): string | undefined {
    const hint = hints.find((each) => each.error?.test(errors) !== false && each.line?.test(line) !== false);
    if (hint === undefined || this.#spent.has(hint)) return undefined;
    if (hint.isOnce) this.#spent.add(hint);
    const text = hint.text(session, host);
    return text && labels[language] + text[language];
  }
}
