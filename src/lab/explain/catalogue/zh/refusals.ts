// Chinese messages for a well-known image that exits or refuses a connection.

import {
  type refusalTexts as english,
  parentPath,
} from '../../../../simulation/model/images/refusal-text.ts';
import { zh } from './spacing.ts';

export const refusalTexts: typeof english = {
  whyImageExits: (image, { reason, refuses, requires: [variable = ''], isOnlyWithoutData }) => {
    const [settings, [first = '']] = [refuses.join('、'), refuses];
    return {
      missing: zh`没有设置 ${variable} 时，${image} 会退出${isOnlyWithoutData ? '，除非它已经有数据' : ''}`,
      'missing secret': zh`${image} 读不到 ${first} 所指的密钥`,
      removed: zh`${image} 不再接受 ${settings}`,
      'version 1': zh`${image} 是版本 2 或更新的版本，带上版本 1 的选项就会退出：${settings}`,
      'other provider': zh`${first} 是另一个主版本的选项，${image} 带上它就会退出`,
      'other version': zh`${image} 无法打开版本 ${first} 写入的数据`,
      locked: zh`同一台机器上的另一个服务器正在使用同一份数据，所以 ${image} 无法锁定 ${first}`,
      'root user': zh`设置了 ${settings} 时，${image} 不会初始化数据`,
      'also in a file': zh`${image} 只接受 ${first} 和 ${`${first}_FILE`} 中的一个`,
      unpaired: zh`${image} 要求 ${settings} 与 ${variable} 同时设置`,
      'old data directory': zh`${image} 不接受挂载到 ${settings}，那是 18 之前的版本存放数据的位置`,
    }[reason];
  },
  howImageStarts: ({ reason, refuses, requires }) => {
    const [settings, variables] = [refuses.join('、'), requires.join('、')];
    return {
      missing: requires.length > 1 ? zh`设置 ${variables} 中的一个` : zh`设置 ${variables}`,
      'missing secret': zh`把这个密钥提供给服务，或者改正 ${settings} 中的路径`,
      removed: zh`移除 ${settings}，改用这个版本提供的方式，例如配置文件`,
      'version 1': '把 Traefik 的镜像标签改成其选项和标签所针对的版本，或者改写这些选项和标签',
      'other provider': 'Traefik 2 使用 --providers.docker.swarmMode，Traefik 3 使用 --providers.swarm',
      'other version': zh`改回版本 ${settings}，再按照该服务器的手册升级数据，或者把转储恢复到新的卷`,
      locked: '每个卷只运行一个服务器，并使用 stop-first 顺序更新',
      'root user': zh`移除 ${settings}，或者换一个用户名。root 本来就存在`,
      'also in a file': zh`移除 ${settings}，保留以 _FILE 结尾的变量`,
      unpaired: zh`设置 ${variables}，或者移除 ${settings}`,
      'old data directory': zh`如果挂载中已有数据，就把镜像标签改为写入这些数据的版本；否则改为挂载到 ${parentPath(settings)}`,
    }[reason];
  },
  whyPortIsClosed: (image, { port, open }) => zh`${image} 监听端口 ${open.join('、')}，而不是 ${port}`,
  howPortOpens: ({ open }) => zh`把目标端口改为 ${open.join(' 或 ')}`,
  remedySentence: (remedy) => zh`${remedy}。`,
  orStandIn: (image) =>
    zh`如果只需要一个能运行的替身，请在创建容器或服务之前描述这个镜像：${`\`lab image ${image}\``}。`,
};
