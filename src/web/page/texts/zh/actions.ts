// Chinese texts of suggestions and menus.

import type { actionsTexts as english } from '../en/actions.ts';

export const actionsTexts: typeof english = {
  deeds: {
    createWeb: '运行五个 web 服务器',
    scale: (service, to) => `让 ${service} 运行 ${to} 个任务`,
    crashLeader: '切断领导者的电源',
    crash: '断电',
    crashMachine: (machine) => `切断 ${machine} 的电源`,
    restart: (machine) => `让 ${machine} 恢复供电`,
    isolate: '与其他机器隔断',
    heal: '修复所有隔断',
    freeze: '冻结',
    resume: (machine) => `让 ${machine} 继续`,
    drain: '不再接受任务',
    drainMachine: '清空一台机器以便维护',
    activate: (machine) => `让 ${machine} 重新接受任务`,
    badImage: '更新到一个会失败的镜像',
    update: '更新到更新的镜像',
    load: (service) => `向 ${service} 发送请求`,
    rollback: (service) => `回到以前的 ${service}`,
    remove: (service) => `移除 ${service}`,
    kill: '终止它的程序',
    tasks: '列出它的任务',
    logs: '阅读它的日志',
    initSwarm: '创建集群',
    why: (subject) => `${subject} 为什么是这样？`,
  },
};
