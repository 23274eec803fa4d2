// Why things are as they are, in Chinese: patterns of what the engine tells (`src/explain/`). What docker and users say stays as it is.

import { type Patterns, translator } from './translation.ts';

/** Several of a kind, as the engine lists them: `a, b and 2 more`. */
function several(one: string, and = '和'): Patterns[string] {
  return {
    [`[${one}] and {#n} more`]: `[${one}]${and}另外 {#n} 个`,
    [`[${one}] and [${one}2]`]: `[${one}]${and}[${one}2]`,
    [`[${one}], [${one}s]`]: `[${one}]、[${one}s]`,
    [`[${one}]`]: `[${one}]`,
  };
}

/**
 * Puts parts of a sentence together. Between Chinese and other letters there is a space, and none beside Chinese punctuation. What was kept
 * stays as it is within.
 */
function joined(parts: readonly string[]): string {
  return parts.reduce((text, part) => {
    const [before, after] = [text.trimEnd(), part.trimStart()];
    if (before === '' || after === '') return text + part;
    const [left, right] = [/\p{Script=Han}$/u.test(before), /^\p{Script=Han}/u.test(after)];
    if ((left && right) || /[，。：；、（）“”]$/u.test(before) || /^[，。：；、（）“”]/u.test(after))
      return before + after;
    return left || right ? `${before} ${after}` : text + part;
  });
}

const reasons: Patterns = {
  sentence: {
    // What was done from outside.
    'The operator types "{command…}" on {node}.': '在 {node} 上输入了命令“{command…}”。',
    'The client on {node} sends a request to {target}.': '{node} 上的客户端向 {target} 发送一个请求。',
    'The client on {node} sends requests to {target}.': '{node} 上的客户端向 {target} 发送请求。',
    'The client on {node} asks the registry for {image}.': '{node} 上的客户端向镜像仓库查询 {image}。',
    'The client on {node} ends its stream of logs.': '{node} 上的客户端关闭了日志流。',
    'The program on {node} writes {key} to {volume}.': '{node} 上的程序把 {key} 写入 {volume}。',
    'The program of {task} hangs.': '{task} 的程序卡住了。',
    '{node} is added and boots.': '新增机器 {node}，它正在启动。',
    '{node} gets another script for its images.': '{node} 上镜像的脚本被更换。',
    '[fault]: an injected fault.': '[fault]，这是注入的故障。',
    '[names] fall silent: [blows].': '[names] 失去音讯：[blows]。',

    // Timers.
    '{task} ends {t} s after its start.': '{task} 启动 {t} 秒后结束。',
    '{task} has its health checked on {node}.': '{node} 对 {task} 做健康检查。',
    "The dispatcher's timer for {node} ends: no heartbeat for {t} s.":
      '分发器为 {node} 设置的定时器到期：{t} 秒没有心跳。',
    "The dispatcher's timer ends: {#n} × {period} s = {t} s without a heartbeat.":
      '分发器的定时器到期：{#n} × {period} 秒 = {t} 秒没有心跳。',
    "{node}'s Raft clock ticks.": '{node} 的 Raft 时钟走了一格。',
    'The agent of {node} sends its heartbeat.': '{node} 的 agent 发送心跳。',
    'The updater comes to the end of its monitor period.': '更新器的监控期结束。',
    'The updater comes to the end of its delay.': '更新器的更新间隔结束。',
    'The dispatcher has waited 24 h for a node that is down.': '分发器等待一个已下线的节点满 24 小时。',
    'The [part] comes to the end of a timer.': '[part]的定时器到期。',
    '{node} comes to the end of a timer.': '{node} 的定时器到期。',

    // What the parts of the leader, and the agents, do.
    'The [part] deletes {task}.': '[part]删除 {task}。',
    'The manager {leader} removes {node}.': '管理节点 {leader} 移除 {node}。',
    'The manager {leader} admits {node} to the swarm.': '管理节点 {leader} 接纳 {node} 加入集群。',
    'The control API writes the change of {node}.': '控制 API 写入对 {node} 的更改。',
    'The control API creates the service {service}.': '控制 API 创建服务 {service}。',
    'The control API removes the service {service}.': '控制 API 移除服务 {service}。',
    'The control API writes the new spec of {service}.': '控制 API 写入 {service} 的新配置。',
    'The control API gives up {task}, for its node is removed.':
      '控制 API 放弃 {task}，因为它的节点已被移除。',
    'The updater writes {state} for {service}: {message}.':
      '更新器为 {service} 写入状态 {state}：{message}。',
    'The updater writes {state} for {service}.': '更新器为 {service} 写入状态 {state}。',
    'The orchestrator creates {task} with {image}.': '编排器用镜像 {image} 创建 {task}。',
    'The orchestrator orders {task} on no node to stop.': '编排器要求还没有节点的 {task} 停止。',
    'The orchestrator orders {task} on {node} to stop.': '编排器要求 {node} 上的 {task} 停止。',
    'The orchestrator compares wanted {n} with running {m} for [names].':
      '编排器比较 [names] 的任务数：需要 {n} 个，运行中 {m} 个。',
    'The restart supervisor lets {task} start.': '重启管理器让 {task} 启动。',
    'The restart supervisor counts {n} of {m} attempts, and makes no more.':
      '重启管理器已尝试 {n} 次，上限是 {m} 次，不再重试。',
    'The restart supervisor waits {t} s from the end of the old task to the start of the new.':
      '重启管理器在旧任务结束 {t} 秒后才启动新任务。',
    'The agent of {node} runs {task}.': '{node} 的 agent 运行 {task}。',
    'The agent of {node} reports {task} as [task]: {error}.':
      '{node} 的 agent 报告 {task} 的状态为[task]：{error}。',
    'The agent of {node} reports {task} as [task].': '{node} 的 agent 报告 {task} 的状态为[task]。',
    'The pull failed: {error}.': '拉取镜像失败：{error}。',
    'The agent of {node} still runs {task}: its last orders say so.':
      '{node} 的 agent 仍在运行 {task}：这是它收到的最后一条指令。',
    'The [part] rejects {task}: {error}.': '[part]拒绝 {task}：{error}。',
    'The [part] rejects {task}.': '[part]拒绝 {task}。',
    'The dispatcher marks {node} [node].': '分发器将 {node} 标记为[node]。',
    'The dispatcher of {node} gives up {task} as orphaned.': '{node} 的分发器放弃 {task}，标记为失联。',
    'The dispatcher accepts a heartbeat of {node}.': '分发器收到 {node} 的心跳。',
    'The dispatcher starts the grace of {node}.': '分发器开始计算 {node} 的宽限期。',
    'The dispatcher draws a period of {t} s, from {a} s to {b} s.':
      '分发器在 {a} 秒到 {b} 秒之间随机取了 {t} 秒作为心跳周期。',
    'The load balancer of {node} has not taken the new ports of {service}.':
      '{node} 的负载均衡器还没有采用 {service} 的新端口。',
    'The load balancer of {node} has not taken the new aliases of {service}.':
      '{node} 的负载均衡器还没有采用 {service} 的新别名。',

    // The scheduler.
    'The scheduler finds no node for {task}: {error}.': '调度器没有为 {task} 找到节点：{error}。',
    'The scheduler finds no node for {task}.': '调度器没有为 {task} 找到节点。',
    'The scheduler puts {task} on {node}.': '调度器把 {task} 放到 {node} 上。',
    'The scheduler puts {task} on {node}: [choice].': '调度器把 {task} 放到 {node} 上：[choice]。',
    'The scheduler writes off {task}: it is to stop and has no node.':
      '调度器注销 {task}：它应当停止，而且没有节点。',
    'The scheduler has nothing to place: 0 tasks wait.': '调度器没有任务需要放置：等待的任务为 0 个。',
    'The scheduler has [tasks] that does not run yet.': '调度器有 [tasks]还没有运行。',
    'The scheduler has [tasks] that do not run yet.': '调度器有 [tasks]还没有运行。',
    'The scheduler rejects [rejects].': '调度器排除 [rejects]。',
    'The scheduler compares [rivals].': '调度器比较 [rivals]。',
    'The scheduler confirms {task} on {node}: a global service has one task a node.':
      '调度器确认 {task} 在 {node} 上：global 服务在每个节点上有一个任务。',
    'The scheduler confirms the node that the orchestrator chose, for {service} is global.':
      '调度器确认编排器选定的节点，因为 {service} 是 global 服务。',
    'The scheduler takes {node}: it alone passes all filters.': '调度器选择 {node}：只有它通过了全部过滤器。',
    'The scheduler takes {node}: it alone qualifies there.': '调度器选择 {node}：那里只有它符合条件。',
    'The scheduler spreads tasks over {label}: [branchs] before this one.':
      '调度器按 {label} 分散任务，在此之前的任务数：[branchs]。',
    'The scheduler [comparison] there.': '调度器在那里[comparison]。',
    'The scheduler [comparison].': '调度器[comparison]。',
    'The scheduler skips [names]: not ready, or not active.': '调度器跳过 [names]：未就绪，或不接受任务。',
    'The scheduler finds constraint {constraint} not met by [names].':
      '调度器发现 [names] 不满足约束 {constraint}。',
    'The scheduler finds {#n} constraints not met by [names].': '调度器发现 [names] 不满足 {#n} 条约束。',
    'The scheduler finds a plugin missing on [names].': '调度器发现 [names] 缺少插件。',
    'The scheduler finds another platform on [names].': '调度器发现 [names] 的平台不同。',
    'The scheduler finds no cluster volume that fits on [names].': '调度器发现 [names] 上没有合适的集群卷。',
    'The scheduler finds the limit of {#n} a node reached on [names].':
      '调度器发现 [names] 已达到每个节点 {#n} 个的上限。',
    'The scheduler finds host port {port} held by [holders].':
      '调度器发现主机端口 {port} 被 [holders] 占用。',
    'The scheduler finds host port {port} busy: [holders].':
      '调度器发现主机端口 {port} 已被占用：[holders]。',
    'The scheduler finds [lacks] on {node}.': '调度器发现 {node} [lacks]。',
    'The scheduler counts what is reserved there: [reservers].': '调度器统计了那里的预留：[reservers]。',

    // Elections.
    '{node} wins the election of term {term} with {n} of {m} votes: [names].':
      '{node} 在任期 {term} 的选举中以 {n}/{m} 票获胜：[names]。',
    '{node} wins the election of term {term}.': '{node} 赢得任期 {term} 的选举。',
    "{node}'s election timer draws {n} of {range} s; [draws].":
      '{node} 的选举定时器在 {range} 秒中取了 {n} 秒；[draws]。',
    "{node}'s election timer draws {n} of {range} s.": '{node} 的选举定时器在 {range} 秒中取了 {n} 秒。',
    '{node} tells {other} to campaign at once.': '{node} 让 {other} 立即发起选举。',
    '{node} campaigns [times] in vain (timers {timers…} s), up to term {term}.':
      '{node} 发起选举 [times]都没有成功（定时器 {timers…} 秒），任期升到 {term}。',
    '{node} gives up leadership of term {term}: a message comes with term {new}.':
      '{node} 放弃任期 {term} 的领导权：收到了任期 {new} 的消息。',
    '{node} gives up leadership of term {term}: a message from {other} comes with term {new}.':
      '{node} 放弃任期 {term} 的领导权：{other} 发来了任期 {new} 的消息。',
    '{node} hears its leader {leader} for the last time.': '{node} 最后一次收到领导者 {leader} 的消息。',
    '{node} hears no leader for its whole timer and asks for votes in term {term}.':
      '{node} 的定时器走完时仍没有收到领导者的消息，于是在任期 {term} 请求投票。',
    'The election clock of {node} runs out: it has heard no leader for {t} s.':
      '{node} 的选举时钟走完：它已有 {t} 秒没有收到领导者的消息。',
    '{node} finds too few of {#n} managers at its quorum check and steps down; {#m} are needed.':
      '{node} 检查多数时发现，{#n} 个管理节点中能联系到的太少，于是卸任；需要 {#m} 个。',
    '[names] asks for votes [times] in vain, up to term {term}.':
      '[names] 请求投票 [times]都没有成功，任期升到 {term}。',
    '[names] ask for votes [times] in vain, up to term {term}.':
      '[names] 请求投票 [times]都没有成功，任期升到 {term}。',
    '{node} answers a list from its own copy: it still takes itself for the leader.':
      '{node} 用自己的副本回答了列表请求：它仍以为自己是领导者。',
    '{node} refuses a command: {error}.': '{node} 拒绝了一条命令：{error}。',
    '{node} leads in term {term}: it is alone in its list and asks for votes at once.':
      '{node} 在任期 {term} 担任领导者：它的成员列表里只有自己，所以立即请求投票。',
    '{node} wins term {term} with {n} of {m} votes: {other} hands over to it.':
      '{node} 以 {n}/{m} 票赢得任期 {term}：{other} 把领导权交给了它。',
    '{node} wins term {term} with {n} of {m} votes: its timer ends first.':
      '{node} 以 {n}/{m} 票赢得任期 {term}：它的定时器最先到期。',
    '{node} gives up term {term} for term {new}; it wins term {won}, {n} of {m} votes.':
      '{node} 放弃任期 {term}，转到任期 {new}；它以 {n}/{m} 票赢得任期 {won}。',
    '{node} gives up term {term} for term {new}; {other} wins term {won}, {n} of {m} votes.':
      '{node} 放弃任期 {term}，转到任期 {new}；{other} 以 {n}/{m} 票赢得任期 {won}。',
    '{node} still takes itself for the leader, but hears {n} of {m} managers.':
      '{node} 仍以为自己是领导者，但 {m} 个管理节点中它只能听到 {n} 个。',
    '{node} still takes itself for the leader, but [away].': '{node} 仍以为自己是领导者，但它[away]。',
    '{node} leads: it is the only manager.': '{node} 是领导者：它是唯一的管理节点。',
    '{node} leads with a majority, {n} of {m} managers: [victory].':
      '{node} 是领导者，得到多数支持（{m} 个管理节点中的 {n} 个）：[victory]。',
    'No manager leads yet: {n} of {m} are there, and an election is due.':
      '还没有领导者：{m} 个管理节点中有 {n} 个在线，即将选举。',
    '{node}, which led, [away]; {n} of {m} managers are left and elect another.':
      '原来的领导者 {node} [away]；{m} 个管理节点中剩下的 {n} 个将选出新的领导者。',
    'No manager leads: {node} alone is {n} of {m} managers; {needed} are needed.':
      '没有领导者：{m} 个管理节点中只有 {n} 个（{node}）；需要 {needed} 个。',
    'No manager leads: {n} of {m} managers run; {needed} are needed.':
      '没有领导者：{m} 个管理节点中有 {n} 个在运行；需要 {needed} 个。',
    'No manager leads: {n} of {m} managers reach each other; {needed} are needed.':
      '没有领导者：{m} 个管理节点中有 {n} 个能互相通信；需要 {needed} 个。',

    // Nodes.
    '{node} is no node of the swarm any more: it was removed.': '{node} 已不是集群的节点：它被移除了。',
    '{node} is no node of the swarm, so {service} has no task there.':
      '{node} 不是集群的节点，所以 {service} 在那里没有任务。',
    'The last record says {node} is [node]; no manager leads, so nobody knows.':
      '按最后的记录，{node} [node]；现在没有领导者，所以无从得知。',
    '{node} [away]; the swarm still calls it [node].': '{node} [away]；集群仍认为它[node]。',
    '{node} [away]; by the last record it is [node].': '{node} [away]；按最后的记录它[node]。',
    '{node} is down since {time}.': '{node} 从 {time} 起已下线。',
    '{node} is down since {time}: no heartbeat for {t} s, limit {limit} s.':
      '{node} 从 {time} 起已下线：{t} 秒没有心跳，上限是 {limit} 秒。',
    '{leader} leads anew and awaits {node}: its state is [node].':
      '{leader} 是新的领导者，正在等待 {node}：它的状态为[node]。',
    '{node} is ready: its last heartbeat is {t} s old, limit {limit} s.':
      '{node} 已就绪：上次心跳在 {t} 秒前，上限是 {limit} 秒。',
    '{node} is ready: its agent has registered.': '{node} 已就绪：它的 agent 已注册。',
    '{node} is drained since {time}: it gets no new tasks, and has {n}.':
      '{node} 从 {time} 起被清空：它不再接受新任务，现有 {n} 个。',
    '{node} is paused since {time}: it gets no new tasks, and has {n}.':
      '{node} 从 {time} 起暂停：它不再接受新任务，现有 {n} 个。',
    '{node} is ready and stays empty: all {#n} tasks run elsewhere.':
      '{node} 已就绪，但仍然空着：全部 {#n} 个任务都在别处运行。',
    '{node} is ready and stays empty: all {#n} {service} tasks run elsewhere.':
      '{node} 已就绪，但仍然空着：{service} 的全部 {#n} 个任务都在别处运行。',
    '{node} is ready and empty: {n} of {m} tasks run elsewhere.':
      '{node} 已就绪，但空着：{m} 个任务中有 {n} 个在别处运行。',

    // Services.
    '{service} runs {n} of {m} tasks: [service].': '{service} 的 {m} 个任务中有 {n} 个在运行：[service]。',
    '{service} runs {n} of {m} tasks, but [hindrance].':
      '{service} 的 {m} 个任务中有 {n} 个在运行，但[hindrance]。',
    '{service} runs {n} of {m} tasks, but {task} [ending].':
      '{service} 的 {m} 个任务中有 {n} 个在运行，但 {task} [ending]。',
    '{service} runs [tasks], for {task} runs twice, and nobody trims it.':
      '{service} 运行着 [tasks]，因为 {task} 有两份，而没有谁来删掉多余的。',
    '{service} stays as it is, for no manager leads: {n} of {m} ran by the last record.':
      '{service} 保持原样，因为没有领导者：按最后的记录，{m} 个任务中有 {n} 个在运行。',
    '{service} is no service any more: it was removed at {time}.': '{service} 已不存在：它在 {time} 被移除。',
    'A defect of Docker Engine 28 keeps the old ports of {service} on [names].':
      'Docker Engine 28 的一个缺陷使 {service} 在 [names] 上保留旧端口。',
    'A defect of Docker Engine 28 keeps the old aliases of {service} on [names].':
      'Docker Engine 28 的一个缺陷使 {service} 在 [names] 上保留旧别名。',
    '{service} is done: [progress].': '{service} 已完成：[progress]。',
    '{service} stands still: [progress], and none is under way.':
      '{service} 停滞不前：[progress]，没有正在进行的。',
    '{service} is under way: [progress], {n} under way of at most {most}.':
      '{service} 正在进行：[progress]，进行中 {n} 个，最多同时 {most} 个。',
    '{service} is under way: [progress], {n} under way.': '{service} 正在进行：[progress]，进行中 {n} 个。',
    '{service} has tasks on {n} of {m} nodes.': '{service} 在 {m} 个节点中的 {n} 个上有任务。',
    '{service} has tasks on {n} of {m} nodes, not on [absents].':
      '{service} 在 {m} 个节点中的 {n} 个上有任务，没有任务的是 [absents]。',
    '{service} has tasks on {n} of {m} nodes; the orchestrator leaves {k} out.':
      '{service} 在 {m} 个节点中的 {n} 个上有任务；编排器跳过了 {k} 个。',
    'The orchestrator keeps no task of {service} on {node}: [reason].':
      '编排器不在 {node} 上保留 {service} 的任务：[reason]。',
    'The orchestrator keeps no task of {service} on {node}.': '编排器不在 {node} 上保留 {service} 的任务。',
    'The orchestrator leaves {node} out: [reason].': '编排器跳过 {node}：[reason]。',

    // Updates.
    'The updater [stop]: {n} of {m} updated tasks failed, {ratio} > {limit}.':
      '更新器[stop]：更新过的 {m} 个任务中有 {n} 个失败，{ratio} > {limit}。',
    '{n} of {m} updated tasks failed; the updater goes on: {ratio} is not greater than {limit}.':
      '更新过的 {m} 个任务中有 {n} 个失败；更新器继续进行：{ratio} 不大于 {limit}。',
    'The updater of {service} has dealt with {n} of {m} slots, {k} at work.':
      '{service} 的更新器已处理 {m} 个槽位中的 {n} 个，正在处理 {k} 个。',
    'The updater is beginning: {n} at work, {m} to come.': '更新器刚开始：正在处理 {n} 个，还有 {m} 个。',
    'The updater is feeding: {n} at work, {m} to come.': '更新器正在逐个更新：正在处理 {n} 个，还有 {m} 个。',
    'The updater is watching: {n} at work, {m} to come.': '更新器正在监控：正在处理 {n} 个，还有 {m} 个。',
    'The updater counts failures within its monitor period of {t} s: {n} of {m}.':
      '更新器统计 {t} 秒监控期内的失败：{m} 个中有 {n} 个。',
    'The updater counts it: within the monitor period of {t} s.':
      '更新器计入这次失败：它发生在 {t} 秒的监控期内。',
    'The updater compares [ratio], and completes.': '更新器比较：[ratio]，更新完成。',
    'The updater compares [ratio], and goes on.': '更新器比较：[ratio]，继续更新。',
    'The updater compares [ratio]: failure action {action}.': '更新器比较：[ratio]，执行失败动作 {action}。',
    'The updater waits until {task} runs or has ended, with no time limit.':
      '更新器一直等到 {task} 运行或结束，没有时限。',
    'The updater goes start-first: it stops {task} (old) only when {task2} (new) runs.':
      '更新器按 start-first 进行：{task2}（新）运行后才停止 {task}（旧）。',
    'The updater never stops {task} (old), for {task2} (new) never runs.':
      '更新器永远不会停止 {task}（旧），因为 {task2}（新）永远无法运行。',
    'The update of {service} waits for {task}, which nobody wants and no node takes.':
      '{service} 的更新在等待 {task}，但没有谁需要它，也没有节点接受它。',
    'The update of {service} waits for {task}, which waits for a node.':
      '{service} 的更新在等待 {task}，而 {task} 在等待节点。',
    'The update of {service} waits for {task} (new), which waits for a port held by {task2} (old).':
      '{service} 的更新在等待 {task}（新），而它等待的端口被 {task2}（旧）占用。',
    'The update of {service} waits for {task}: {error…}.': '{service} 的更新在等待 {task}：{error…}。',

    // Tasks.
    '{task} is gone: it was deleted before it had ended.': '{task} 已不存在：它在结束之前就被删除了。',
    '{task} is gone: [removal] at {time}.': '{task} 已不存在：{time} 时[removal]。',
    '{task} is to go: [removal] at {time}.': '{task} 即将停止：{time} 时[removal]。',
    '{task} is [task] on {node}, and is to be [task2].': '{task} 在 {node} 上[task]，期望状态为[task2]。',
    '{task} is [task], and is to be [task2].': '{task} [task]，期望状态为[task2]。',
    '{task} is [task] on no node.': '{task} [task]，没有节点。',
    '{task} is [task] on no node: {error}.': '{task} [task]，没有节点：{error}。',
    '{task} is [task] on {node}.': '{task} 在 {node} 上[task]。',
    '{task} is [task] on {node}: {error}.': '{task} 在 {node} 上[task]：{error}。',
    '{task} stays down: its {#n} restart attempt of {#m} are used up.':
      '{task} 不再启动：{#m} 次重启机会已用完 {#n} 次。',
    '{task} stays down: its {#n} restart attempts of {#m} are used up.':
      '{task} 不再启动：{#m} 次重启机会已用完 {#n} 次。',
    '{task} waits for its restart delay of {t} s, or for its predecessor to stop.':
      '{task} 在等待 {t} 秒的重启延迟结束，或前一个任务停止。',
    '{task} [ending]; it starts again in {t} s.': '{task} [ending]；{t} 秒后重新启动。',
    '{task} [ending]; it starts again when the old one has stopped.':
      '{task} [ending]；旧任务停止后重新启动。',
    '{task} runs for {t} s, after it [ending].': '{task} 已运行 {t} 秒，此前它[ending]。',
    '{task} runs twice: {node} cannot hear the managers and keeps its copy.':
      '{task} 运行了两份：{node} 听不到管理节点，保留着自己的副本。',
    '{task} runs twice: {node} has not heard the managers yet and keeps its copy.':
      '{task} 运行了两份：{node} 还没有收到管理节点的消息，保留着自己的副本。',
    '{task} has ended on {node}, and the managers have not heard of it yet.':
      '{task} 已在 {node} 上结束，管理节点还不知道。',
    '{task} runs on: {node} [away], and the swarm has not noticed.':
      '{task} 继续运行：{node} [away]，集群还没有发现。',
    '{task} runs on: {node} [away].': '{task} 继续运行：{node} [away]。',
    '{task} does not run: {node} [away], and the swarm has not noticed.':
      '{task} 没有运行：{node} [away]，集群还没有发现。',
    '{task} does not run: {node} [away].': '{task} 没有运行：{node} [away]。',
    '{task} is preparing: {node} waits for an address on {network}, where none is left.':
      '{task} 正在准备：{node} 在等待网络 {network} 上的地址，而那里已没有地址。',
    '{task} is preparing: {node} waits for an address on {network}.':
      '{task} 正在准备：{node} 在等待网络 {network} 上的地址。',
    'The allocator has no address left on {network} ({subnet}): [users] have them.':
      '分配器在 {network}（{subnet}）上已没有地址：它们被[users]占用。',
    '{task} is new: the allocator has not looked at it yet.': '{task} 刚创建：分配器还没有处理它。',
    '{task} is new: the allocator has [shortage].': '{task} 仍是新建状态：分配器[shortage]。',
    'The allocator needs an ingress network for the ports of {service}, and has allocated none.':
      '分配器需要为 {service} 的端口准备 ingress 网络，但还没有分配。',
    'The allocator needs an address for {task} on [networks], and has none.':
      '分配器需要在 [networks] 上为 {task} 分配地址，但已没有可用地址。',
    'The allocator needs a virtual IP for {service} on [networks], and has none.':
      '分配器需要在 [networks] 上为 {service} 分配虚拟 IP，但已没有可用地址。',
    'The allocator needs [names] for {service}, and {holder} has {port}.':
      '分配器需要为 {service} 分配 [names]，但 {port} 已被 {holder} 占用。',
    'The allocator needs a port of {a} to {b} for {service}, and all are taken.':
      '分配器需要为 {service} 分配 {a} 到 {b} 之间的端口，但已全部占用。',
    '{task} waits: no manager leads, so nobody places tasks.':
      '{task} 在等待：没有领导者，所以没有谁放置任务。',
    '{task} waits, and nobody looks at it: it was to stop when this manager took over.':
      '{task} 在等待，但没有谁处理它：这个管理节点接任时，它本应停止。',
    '{task} waits, and nobody looks at it again: it was refused after an update of its service.':
      '{task} 在等待，但不会再有谁处理它：它的服务更新后，它被拒绝了。',
    '{task} waits: each of [nodes] fails a filter of the scheduler.':
      '{task} 在等待：[nodes]都没有通过调度器的过滤器。',
    '{task} waits: the scheduler has not looked at it yet.': '{task} 在等待：调度器还没有处理它。',
    '{task} waits: {error…}.': '{task} 在等待：{error…}。',

    // Why not there.
    'The orchestrator made {task} for {node}, and for no other node.':
      '编排器专为 {node} 创建了 {task}，不为其他节点。',
    '{node} was no node of the swarm when the scheduler looked at {task}.':
      '调度器处理 {task} 时，{node} 还不是集群的节点。',
    '{node} was passed over for {task}: {#n} filters of the scheduler rejected it then.':
      '{task} 没有放到 {node}：当时调度器的 {#n} 个过滤器排除了它。',
    '{node} was passed over for {task}: [reasons] then, and it qualifies now.':
      '{task} 没有放到 {node}：当时它[reasons]，现在符合条件。',
    '{node} was passed over for {task}: [reasons] then.': '{task} 没有放到 {node}：当时它[reasons]。',
    '{node} does not qualify for {task}: {#n} filters of the scheduler reject it.':
      '{node} 不符合 {task} 的条件：调度器的 {#n} 个过滤器排除了它。',
    '{node} does not qualify for {task}: [reasons].': '{node} 不符合 {task} 的条件：[reasons]。',
    '{node} qualifies for {task}, which has no node yet.': '{node} 符合 {task} 的条件，{task} 还没有节点。',
    '{node} qualified for {task}, but {other} came first: [lead].':
      '{node} 符合 {task} 的条件，但 {other} 排在前面：[lead]。',

    // Requests and messages.
    'The request to {target} timed out: its connection had been idle for {n} minutes.':
      '发往 {target} 的请求超时：它的连接已空闲 {n} 分钟。',
    'The request to {target} [fate] after {t} s.': '发往 {target} 的请求在 {t} 秒后[fate]。',
    'The request to {target} [fate].': '发往 {target} 的请求[fate]。',
    'The request to {target} [fate]; sent now, it would be answered.':
      '发往 {target} 的请求[fate]；现在发送就会得到应答。',
    'The request to {target} [fate], and would be again.': '发往 {target} 的请求[fate]，再发送也会如此。',
    'The request to {target} [fate]: [hindrance].': '发往 {target} 的请求[fate]：[hindrance]。',
    'The request to {target} [fate]: [sentence]': '发往 {target} 的请求[fate]：[sentence]',
    '{node} has taken a request, and nothing has come back yet.': '{node} 收到了一个请求，还没有应答。',
    '{task} answers: it runs on {node}, which was asked.':
      '{task} 作出应答：它就在收到请求的 {node} 上运行。',
    '{task} on {node} answers, though {other} was asked.':
      '收到请求的是 {other}，应答的是 {node} 上的 {task}。',
    '{node} takes the request at port {port}.': '{node} 在端口 {port} 收到请求。',
    '{node} passes it to {task} on {other}.': '{node} 把它转给 {other} 上的 {task}。',
    '{node} refuses it.': '{node} 拒绝了它。',
    '{node} passes the answer back.': '{node} 把应答传回去。',
    '{task} answers.': '{task} 作出应答。',
    '[message], and is not heard.': '[message]，但对方没有收到。',
    '[message].': '[message]。',

    // Rules.
    'A leader that has heard no majority for 10 ticks of 1 s steps down.':
      '领导者在 10 个 1 秒的时钟周期内没有听到多数管理节点，就会卸任。',
    'A manager that is alone in its list campaigns at once.': '成员列表里只有自己的管理节点会立即发起选举。',
    'A leader that is to stop being a manager hands its leadership over first.':
      '领导者在不再担任管理节点之前，会先交出领导权。',
    'A leader that sees a higher term becomes a follower; swarm runs Raft without the pre-vote step.':
      '领导者见到更高的任期就会变成跟随者；swarm 的 Raft 没有预投票（pre-vote）。',
    'A follower that hears no leader for 10 to 19 ticks of 1 s asks for votes; a majority elects.':
      '跟随者在 10 到 19 个 1 秒的时钟周期内听不到领导者，就会请求投票；由多数选出。',
    'Changes, and even lists, go through a leader, which needs a majority of the managers.':
      '更改、甚至列表查询都要经过领导者，而领导者需要多数管理节点。',
    'A leader sends a heartbeat every second. Who hears none for 10 to 19 s asks for votes.':
      '领导者每秒发送一次心跳。10 到 19 秒没有收到心跳的节点会请求投票。',
    'An entry counts when more than half of the managers have it.':
      '半数以上的管理节点有了某个条目，它才生效。',
    'A candidate asks every voter for its vote and says where its own log ends.':
      '候选者向每个有投票权的节点请求投票，并说明自己的日志到哪里为止。',
    'A manager votes once a term, for the first whose log is not behind its own.':
      '管理节点每个任期投一票，投给第一个日志不落后于自己的节点。',
    'A node that a new leader awaits has six heartbeat periods of grace.':
      '新领导者等待的节点有六个心跳周期的宽限期。',
    'A node has three heartbeat periods of grace.': '节点有三个心跳周期的宽限期。',
    'The orchestrator stops the tasks of a drained node and places their replacements elsewhere.':
      '编排器停止被清空节点上的任务，并在别处放置替代任务。',
    'A paused node keeps its tasks and gets no new ones.': '暂停的节点保留已有任务，不接受新任务。',
    'Running tasks are not moved for balance.': '不会为了均衡而移动运行中的任务。',
    'The restart policy of the ended task decides whether another takes its place.':
      '任务结束后是否由另一个接替，取决于它的重启策略。',
    'A replacement starts when its delay is over and the old task has stopped.':
      '重启延迟结束、旧任务也已停止后，替代任务才启动。',
    'A slot may have two containers during a partition: guard unique work in the data store.':
      '网络分区期间，一个槽位可能有两个容器：不能重复的工作要在数据存储中加以保护。',
    'A slot with several tasks that are to run is trimmed to one by the next updater.':
      '槽位中有多个应当运行的任务时，下一次更新会把它们减到一个。',
    'The orchestrator compares what is wanted with what is there, at every change.':
      '每次发生变化时，编排器都会比较期望状态与实际状态。',
    'A task of a job that has ended well is not restarted.': '作业中成功结束的任务不会重启。',
    'A job looks at itself when it is created or updated, or one of its tasks ends.':
      '作业只在创建、更新或某个任务结束时重新检查。',
    'A global job looks at nodes when it is created or updated, or one of its tasks ends.':
      'global 作业只在创建、更新或某个任务结束时检查节点。',
    'A global service has one task on every node that is up, not drained, and meets its constraints.':
      'global 服务在每个在线、未被清空且满足约束的节点上有一个任务。',
    'Only failures before a task runs, or within the monitor period after, count.':
      '只有任务运行之前、或运行后监控期内的失败才计入。',
    'The failure action needs a ratio greater than the limit.': '失败比例大于上限时才执行失败动作。',
    'The failure action fires when failures in the slots of this update exceed the ratio.':
      '本次更新的槽位中，失败超过允许的比例时执行失败动作。',
    'The updater replaces so many slots at a time, and watches them for the monitor period.':
      '更新器每次替换若干个槽位，并在监控期内观察它们。',
    'Pending is not a failure, and the updater has no time limit: no failure action fires.':
      '等待中不算失败，更新器也没有时限：不会执行失败动作。',
    'A task that comes with its node is checked there, and never put elsewhere.':
      '已指定节点的任务只在该节点上检查，不会放到别处。',
    'Of equal nodes Docker Swarm takes any, by chance; swarmlab takes the one with the lowest ID.':
      '节点条件相同时，Docker Swarm 随机选择；swarmlab 选择 ID 最小的。',
    'Filters first; then the values of the preference get equally many; then nodes are compared within one.':
      '先过滤；再让放置偏好的每个取值得到同样多的任务；最后在同一取值内比较节点。',
    'Filters first; then fewest tasks of the service, after any penalty for five failures; then fewest in all.':
      '先过滤；再选该服务任务最少的节点（失败五次的排在后面）；最后选任务总数最少的。',
    'A task waits until a node changes, a reservation is freed or the spec changes.':
      '任务一直等待，直到节点有变化、预留被释放或配置被更改。',
    'A new leader leaves alone what waits and is to stop.': '新领导者不处理那些在等待、又应当停止的任务。',
    'A waiting task of an older spec is tried once more, and then no more.':
      '旧配置的等待任务只会再尝试一次，之后不再尝试。',
    'A node needs an address of its own on each overlay network of its tasks.':
      '节点在其任务使用的每个 overlay 网络上都需要一个自己的地址。',
    'Every task passes through the allocator, with networks or without.':
      '每个任务都要经过分配器，无论有没有网络。',
    'The allocator tries again when something is given back, or after five minutes.':
      '有资源归还时，或五分钟后，分配器会重试。',
    'Published ports that change on a running service may stay closed. Docker Engine 29.7.0 mends it.':
      '更改运行中服务的发布端口后，新端口可能打不开。Docker Engine 29.7.0 修复了它。',
    'Aliases are those of the first task that a node heard of. Docker Engine 29.5.0 mends it.':
      '节点只采用它得知的第一个任务的别名。Docker Engine 29.5.0 修复了它。',
    'Nodes tell each other of containers on port 7946, and give up who does not answer there.':
      '节点通过端口 7946 互相通报容器，并放弃在那里没有应答的节点。',
    'What containers on different machines send each other travels in packets to port 4789/udp.':
      '不同机器上的容器互相发送的数据，经由端口 4789/udp 传输。',
    'Packets of overlay networks have up to 1,500 bytes, unless the network has another com.docker.network.driver.mtu.':
      'overlay 网络的数据包最大 1,500 字节，除非网络另设了 com.docker.network.driver.mtu。',
    'A connection to a virtual IP is forgotten after 900 s without a packet, and nobody is told.':
      '到虚拟 IP 的连接在 900 秒没有数据包后会被遗忘，而且不会通知任何一方。',
    'Every machine takes requests at a published port, and passes them to the tasks in turn.':
      '每台机器都在发布的端口上接收请求，并轮流转给各个任务。',

    // What comes next.
    'Nothing.': '不会再有变化。',
    'It steps down, or the others elect another when their timers end.':
      '它会卸任，或者其他节点在定时器到期后选出新的领导者。',
    'No commands for {t} s; no committed data is lost.': '{t} 秒内无法执行命令；已提交的数据没有丢失。',
    '{node} leads until it loses its majority or sees a higher term.':
      '{node} 一直担任领导者，直到失去多数或见到更高的任期。',
    'The manager whose timer ends first asks the others for their votes. Containers go on.':
      '定时器最先到期的管理节点会请求其他节点投票。容器继续运行。',
    'Containers and published ports go on. Healing, scaling and joining do not.':
      '容器和已发布的端口继续工作。自愈、扩缩容和加入节点都无法进行。',
    'The dispatcher marks it down in {t} s, when its grace ends. Then its tasks are replaced.':
      '{t} 秒后宽限期结束，分发器会将它标记为已下线。然后它的任务会被替换。',
    'The dispatcher marks it down once a manager leads and its grace has ended.':
      '有了领导者且宽限期结束后，分发器会将它标记为已下线。',
    'The orchestrator replaces the tasks of {node}. Containers that still run there are not stopped.':
      '编排器替换 {node} 的任务。仍在那里运行的容器不会被停止。',
    'The orchestrator replaces what {node} ran. Containers that still run there are not stopped.':
      '编排器替换 {node} 上运行过的任务。仍在那里运行的容器不会被停止。',
    'The dispatcher marks {node} ready when its agent registers, or down when the grace ends.':
      'agent 注册后，分发器将 {node} 标记为就绪；宽限期先结束，则标记为已下线。',
    '{node} runs [tasks]; the dispatcher marks it down when a grace ends.':
      '{node} 运行着 [tasks]；宽限期一旦结束，分发器会将它标记为已下线。',
    'The next new task of {service} prefers {node}, which runs 0 of them.':
      '{service} 的下一个新任务会优先选择 {node}，那里现有 0 个。',
    'Nothing: it has done its part of the job.': '不会再有变化：它已完成自己在作业中的部分。',
    'Nothing: the restart condition is {condition}.': '不会再有变化：重启条件是 {condition}。',
    'The restart supervisor replaces it when its own restart delay is over.':
      '它自己的重启延迟结束后，重启管理器会替换它。',
    'The orchestrator replaces it, if the service still wants it.': '如果服务仍然需要它，编排器会替换它。',
    'Nothing: the task is history.': '不会再有变化：这个任务已成为历史。',
    'When it hears them, the agent of {node} gets its list without {task} and stops it.':
      '重新听到管理节点后，{node} 的 agent 会收到不含 {task} 的任务列表，并停止它。',
    'The one before ran for {t} s. If this one ends too, the restart supervisor replaces it.':
      '上一个运行了 {t} 秒。如果这个也结束，重启管理器会替换它。',
    'The agent of {node} reports it, and the orchestrator decides whether another takes its place.':
      '{node} 的 agent 会报告它，由编排器决定是否由另一个接替。',
    'The orchestrator replaces it when {node} is marked down. The container here goes on.':
      '{node} 被标记为已下线后，编排器会替换它。这里的容器继续运行。',
    'The orchestrator replaces it when {node} is marked down.': '{node} 被标记为已下线后，编排器会替换它。',
    'Nothing: nobody wants it any more.': '不会再有变化：已经不再需要它。',
    'The restart supervisor restarts what ends. The update is over and does not pause or roll back.':
      '重启管理器会重启结束的任务。更新已经结束，不会再暂停或回滚。',
    'Nothing: the update is over.': '不会再有变化：更新已经结束。',
    'One more counted failure makes {ratio} and triggers {action}.':
      '再计入一次失败，比例就是 {ratio}，会触发 {action}。',
    'One more counted failure makes {ratio}.': '再计入一次失败，比例就是 {ratio}。',
    'The updater completes {t} s after the last slot, if no more fail.':
      '如果没有更多失败，更新器会在最后一个槽位之后 {t} 秒完成。',
    'Nothing, until you change the service: tasks that were updated stay as they are.':
      '在你更改服务之前不会有变化：已更新的任务保持原样。',
    'Nothing: the rollback is over.': '不会再有变化：回滚已经结束。',
    'The updater brings every slot back to the previous spec.': '更新器把每个槽位恢复到以前的配置。',
    'Nothing, until a manager leads.': '在有领导者之前不会有变化。',
    'The allocator looks at it.': '分配器会处理它。',
    'The allocator gives it one, and the dispatcher tells it.': '分配器会给它一个地址，再由分发器通知它。',
    'The agent of {node} rejects {task} when it has waited for {t} s.':
      '{node} 的 agent 等满 {t} 秒后会拒绝 {task}。',
    'Nothing, until the service uses a network with a subnet of its own.':
      '在服务改用有自己子网的网络之前，不会有变化。',
    'Nothing, until an address is freed there, or the service uses a network with more of them.':
      '在那里有地址释放、或服务改用地址更多的网络之前，不会有变化。',
    'Nothing, until there is one whose subnet is free, and the service is updated.':
      '在有了子网空闲的 ingress 网络、并且更新服务之前，不会有变化。',
    'Nothing, until {holder} gives the port back.': '在 {holder} 归还端口之前，不会有变化。',
    'Nothing, until a service gives one back, or this one names ports outside of that range.':
      '在有服务归还端口、或这个服务改用该范围以外的端口之前，不会有变化。',
    'The client opens another connection for its next request.': '客户端会为下一个请求建立新的连接。',
    'Nothing: the managers see no fault, for they use other ports.':
      '不会有变化：管理节点使用别的端口，看不到故障。',
    'The next request to this machine goes to another task.': '发往这台机器的下一个请求会转给另一个任务。',
    'Nothing, for ever, unless {task} gets a node or the service is updated again.':
      '永远不会有变化，除非 {task} 得到节点，或服务再次更新。',
    'Nothing, for ever, unless a port becomes free.': '永远不会有变化，除非有端口空出来。',
    'Nothing, for ever, unless one of these happens.': '永远不会有变化，除非发生其中一种情况。',
    'Nothing: it goes with the history of its slot.': '不会再有变化：它会随槽位的历史一起清除。',
    'Nothing, until it is replaced or another manager leads.': '在它被替换、或换了领导者之前，不会有变化。',
    'Nothing, until it is scaled up.': '在扩容之前不会有变化。',
    'The orchestrator creates what is missing, if a majority of the managers writes it down.':
      '只要多数管理节点写入，编排器就会创建缺少的任务。',
    'Nothing. Its containers are stopped.': '不会再有变化。它的容器会停止。',
    'Nothing, until the service is updated.': '在服务更新之前不会有变化。',
    'Nothing, until the job is updated: then all of it runs again.':
      '在作业更新之前不会有变化；更新后全部重新运行。',
    'Nothing, until the job is updated.': '在作业更新之前不会有变化。',
    'The orchestrator creates the next task when one ends, if more are wanted.':
      '如果还需要，一个任务结束后编排器会创建下一个。',
    'Nothing, until the machine joins.': '在这台机器加入之前不会有变化。',
    'Nothing, until the node meets the constraints of {service}.':
      '在节点满足 {service} 的约束之前不会有变化。',
    'The orchestrator looks at the job again when one of its tasks ends or it is updated.':
      '作业的某个任务结束、或作业更新时，编排器会再次检查它。',
    'The orchestrator creates a task as soon as the node is up and not drained.':
      '节点在线且未被清空时，编排器会立即创建任务。',
    'The orchestrator creates a task when the node is active again.':
      '节点重新接受任务后，编排器会创建任务。',
    'The orchestrator creates a task.': '编排器会创建任务。',
    'Nothing on that node, until another task of it starts.':
      '在它的另一个任务启动之前，那个节点上不会有变化。',
    'Nothing on those nodes, until another task of it starts.':
      '在它的另一个任务启动之前，那些节点上不会有变化。',
    'Nothing on that node, until no task of it is left.': '在它的任务全部消失之前，那个节点上不会有变化。',
    'Nothing on those nodes, until no task of it is left.': '在它的任务全部消失之前，那些节点上不会有变化。',
    'Nothing: the message is lost. {node} is not told.': '不会有变化：消息丢失了，{node} 不会得知。',
    'The election clock of {node} is wound up again.': '{node} 的选举时钟重新上弦。',
    '{node} goes on leading as long as more than half of the managers answer.':
      '只要半数以上的管理节点应答，{node} 就继续担任领导者。',
    '{node} writes it to its disk and says so.': '{node} 把它写入磁盘，然后报告。',
    'They count when more than half of the managers have them.': '半数以上的管理节点有了它们，它们才生效。',
    '{node} sends it what is missing.': '{node} 把缺少的部分发给它。',
    'With more than half of all votes it leads.': '得到半数以上选票，它就成为领导者。',
    '{node} leads only if more than half of all others say yes.': '只有半数以上同意，{node} 才能成为领导者。',
    '{node} goes on from there: the entries before it are no longer kept.':
      '{node} 从那里继续：更早的条目不再保留。',
    'The agent of {node} starts what is new and stops what is no longer there.':
      '{node} 的 agent 启动新增的任务，停止列表里不再有的任务。',
    '{node} passes it on to the leader, or writes it down if it leads.':
      '{node} 把它转给领导者；如果自己就是领导者，就写入日志。',
    'Nothing that the picture shows.': '画面上看不到变化。',

    // What would be otherwise.
    'With [changes], {node} takes {task}.': '[changes]，{node} 就会接受 {task}。',
    'With [changes], {node} comes first.': '[changes]，{node} 就会排在最前。',
    'With [changes], {node} qualifies.': '[changes]，{node} 就符合条件。',
    'With [changes], {node} qualifies for {service}.': '[changes]，{node} 就符合 {service} 的条件。',
    'With --update-monitor {t} the updater pauses at {time}.':
      '用 --update-monitor {t}，更新器会在 {time} 暂停。',
    'With --update-monitor {t} the updater rolls back at {time}.':
      '用 --update-monitor {t}，更新器会在 {time} 回滚。',

    // What one can do.
    'Turn [names] on again.': '让 [names] 恢复供电。',
    'Let [names] go on.': '让 [names] 恢复运行。',
    'Mend the network.': '修复网络。',
    'Open {port} again on {node}.': '在 {node} 上重新开放 {port}。',
    'If the others are lost for good, use docker swarm init --force-new-cluster on {node}.':
      '如果其他节点无法恢复，就在 {node} 上重建集群：docker swarm init --force-new-cluster。',
    'Make the directory: {line…}.': '创建目录：{line…}。',
    'Force an update: {line…}.': '强制更新：{line…}。',
    'Update the service: {line…}.': '更新服务：{line…}。',
    'Set the order: {line…}.': '设置更新顺序：{line…}。',
    'Scale it up with {line…}.': '扩容：{line…}。',
    'Scale {service} down with {line…}.': '缩减 {service}：{line…}。',
    'Make it active with {line…}.': '让它重新接受任务：{line…}。',
    'Label it with {line…}.': '给它加标签：{line…}。',
    'Ask for less with {line…}.': '减少约束：{line…}。',
    'Reserve less with {line…}.': '减少预留：{line…}。',
    'Publish another port with {line…}.': '发布另一个端口：{line…}。',
    'Allow more on a node with {line…}.': '允许每个节点上有更多任务：{line…}。',
    'Restart all tasks, a few at a time, with {line…}.': '分批重启全部任务：{line…}。',
    'Go around the defect with {line…}.': '绕过这个缺陷：{line…}。',
    'Go back with {line…}, or update it to a version that works.': '回滚：{line…}，或更新到可用的版本。',
    'Watch longer than the tasks take to end, with docker service update --update-monitor.':
      '让监控期比任务结束所需的时间更长：docker service update --update-monitor。',
    'Send something on it every {n} minutes, as keepalives of TCP do.':
      '每 {n} 分钟在连接上发送一些数据，就像 TCP 的 keepalive。',
    'Let packets of {n} bytes pass between [names].': '让 {n} 字节的数据包能在 [names] 之间通过。',

    'Nothing has been committed yet.': '还没有提交过任何更改。',
  },

  /** Whatever is told of something. */
  text: { '[sentence] [text]': '[sentence][text]', '[sentence]': '[sentence]' },

  name: { '{name}': '{name}' },
  names: several('name'),
  times: { once: '1 次', '{n} times': '{n} 次' },
  tasks: { '{#n} task': '{#n} 个任务', '{#n} tasks': '{#n} 个任务' },
  nodes: { '{#n} node': '{#n} 个节点', '{#n} nodes': '{#n} 个节点' },
  slots: { '{#n} slot': '{#n} 个槽位', '{#n} slots': '{#n} 个槽位' },

  /** Who acts. */
  part: {
    orchestrator: '编排器',
    scheduler: '调度器',
    allocator: '分配器',
    dispatcher: '分发器',
    updater: '更新器',
    'restart supervisor': '重启管理器',
    'task reaper': '任务清理器',
    'constraint enforcer': '约束检查器',
    'volume enforcer': '卷检查器',
    'load balancer': '负载均衡器',
    'control API': '控制 API',
    manager: '管理节点',
    operator: '你',
    client: '客户端',
    program: '程序',
    request: '请求',
    network: '网络',
    '{part}': '{part}',
  },

  node: { ready: '就绪', down: '已下线', unknown: '状态未知', disconnected: '已断开' },

  task: {
    new: '新建',
    pending: '等待中',
    assigned: '已分配',
    accepted: '已接受',
    preparing: '准备中',
    ready: '就绪',
    starting: '启动中',
    running: '运行中',
    complete: '完成',
    shutdown: '已关闭',
    failed: '失败',
    rejected: '被拒绝',
    remove: '已移除',
    orphaned: '失联',
  },

  /** What was done to machines and the network, at the beginning of a sentence. */
  fault: {
    '{node} loses power': '{node} 断电',
    '{node} loses power in the middle of a write': '{node} 在写入途中断电',
    'The engine of {node} is stopped': '{node} 的 Docker 引擎停止',
    '{node} comes up again': '{node} 重新启动',
    '{node} freezes': '{node} 冻结',
    '{node} resumes': '{node} 恢复运行',
    'The disk of {node} is empty': '{node} 的磁盘被清空',
    'The disk of {node} takes {t} to sync': '{node} 的磁盘同步一次需要 {t}',
    'The clock of {node} runs at the right speed': '{node} 的时钟恢复正常速度',
    'The clock of {node} runs at {n} %': '{node} 的时钟以 {n} % 的速度运行',
    'The clock of {node} runs at {n} % and jumps by {t}': '{node} 的时钟以 {n} % 的速度运行，并跳动 {t}',
    'The clock of {node} jumps by {t}': '{node} 的时钟跳动 {t}',
    'Nothing passes from [names] to [names2]': '从 [names] 到 [names2] 的网络中断',
    'The link from [names] to [names2] is restored': '从 [names] 到 [names2] 的网络恢复',
    'The network cuts off [names]': '[names] 被网络隔断',
    'The network splits: [groups]': '网络分裂：[groups]',
    'The network is healed': '所有隔断都已修复',
    'The firewall of {node} closes {port}': '{node} 的防火墙关闭 {port}',
    'The firewall of {node} opens {port}': '{node} 的防火墙开放 {port}',
    'The links from [names] to [names2] change': '从 [names] 到 [names2] 的链路发生变化',
  },
  groups: { '[names] | [groups]': '[names] | [groups]', '[names]': '[names]' },
  blow: {
    '{#n} injected fault': '{#n} 个注入的故障',
    '{#n} injected faults': '{#n} 个注入的故障',
    '{#n} command': '{#n} 条命令',
    '{#n} commands': '{#n} 条命令',
  },
  blows: several('blow'),

  /** Why a machine takes no part, after its name. */
  away: {
    'has lost power': '已断电',
    'has lost power, {t} s ago': '在 {t} 秒前断电',
    'has no engine running': '没有运行 Docker 引擎',
    'has had no engine for {t} s': '已有 {t} 秒没有运行 Docker 引擎',
    'is frozen': '已冻结',
    'has been frozen for {t} s': '已冻结 {t} 秒',
    'is cut off': '被网络隔断',
    'has been cut off for {t} s': '被网络隔断已有 {t} 秒',
  },

  /** Why a manager leads. */
  victory: {
    'it was alone when it was elected': '当选时只有它一个管理节点',
    '{node} handed over to it': '{node} 把领导权交给了它',
    'it won the votes of term {term}': '它赢得了任期 {term} 的选举',
    'its timer ended first': '它的定时器最先到期',
    'after the crash of {node} its timer ended first': '{node} 断电后，它的定时器最先到期',
    'after the stop of {node} its timer ended first': '{node} 的引擎停止后，它的定时器最先到期',
    'after the pause of {node} its timer ended first': '{node} 冻结后，它的定时器最先到期',
    'after the cut of {node} its timer ended first': '{node} 被隔断后，它的定时器最先到期',
    'after the partition of {node} its timer ended first': '{node} 被隔断后，它的定时器最先到期',
    'after the closing of {node} its timer ended first': '{node} 的端口关闭后，它的定时器最先到期',
    'after the leave of {node} its timer ended first': '{node} 离开后，它的定时器最先到期',
  },
  draw: { '{node} {n}': '{node} 取了 {n} 秒' },
  draws: several('draw'),

  /** What is the matter with a service, after how many of its tasks run. */
  service: {
    'nothing is left to do': '没有要做的了',
    'it is scaled to 0': '它的副本数被设为 0',
    'no node meets its constraints': '没有节点满足它的约束',
    'no node may run it': '没有节点可以运行它',
    'the orchestrator has not created [tasks] yet': '编排器还有 [tasks]没有创建',
    '{task} is not replaced': '{task} 没有被替换',
    'its last update failed ({n} of {m} tasks) and was rolled back':
      '上次更新失败（{m} 个任务中有 {n} 个），已回滚',
    'its update counts no crashes, by failure action continue ({n} so far)':
      '失败动作是 continue，所以更新不计入崩溃（目前 {n} 次）',
    'its update completed, for {ratio} is not greater than {limit}':
      '更新已完成，因为 {ratio} 不大于 {limit}',
    'the crash came after the monitor period of its update': '崩溃发生在更新的监控期之后',
    'the {n} crashes came after the monitor period of its update': '{n} 次崩溃发生在更新的监控期之后',
    'its last update completed, [slots] in all': '上次更新已完成，共 [slots]',
    '{#n} [missing]': '{#n} 个任务[missing]',
    '[names] [missing]': '[names] [missing]',
  },
  /** Why tasks do not run, after their names. */
  missing: {
    'is on {node}, which [away]': '在 {node} 上，而它[away]',
    'are on {node}, which [away]': '在 {node} 上，而它[away]',
    'has ended': '已结束',
    'have ended': '已结束',
    'has ended and starts again soon': '已结束，很快会重新启动',
    'have ended and start again soon': '已结束，很快会重新启动',
    'waits for the allocator': '在等待分配器',
    'wait for the allocator': '在等待分配器',
    'waits for an address of its node on {network}': '在等待其节点在 {network} 上的地址',
    'wait for addresses of their nodes on {network}': '在等待其节点在 {network} 上的地址',
    'waits for a node': '在等待节点',
    'wait for a node': '在等待节点',
    'is [task]': '[task]',
    'are [task]': '[task]',
  },
  /** How the tasks before this one ended. */
  ending: {
    'has ended [times] by itself': '自行结束了 [times]',
    'has ended [times]: {error}': '结束了 [times]：{error}',
    'has ended [times]': '结束了 [times]',
  },
  hindrance: {
    '{port} is closed on {node}': '{node} 上的 {port} 已关闭',
    'answers over {n} bytes get lost between [names]': '[names] 之间超过 {n} 字节的应答会丢失',
  },
  progress: {
    '{n} of [tasks] is complete': '[tasks]中已完成 {n} 个',
    '{n} of [tasks] are complete': '[tasks]中已完成 {n} 个',
  },
  stop: {
    'pauses the rollback of {service}': '暂停了 {service} 的回滚',
    'pauses {service}': '暂停了 {service} 的更新',
    'rolls {service} back': '回滚 {service}',
  },
  ratio: {
    '{n} failed of [slots] = {ratio}, greater than {limit}': '[slots]中失败 {n} 个 = {ratio}，大于 {limit}',
    '{n} failed of [slots] = {ratio}, not greater than {limit}':
      '[slots]中失败 {n} 个 = {ratio}，不大于 {limit}',
  },
  /** By what a task was taken away. */
  removal: {
    '{service} was removed': '{service} 被移除',
    '{service} was scaled from {n} to [tasks]': '{service} 从 {n} 个缩减为 [tasks]',
  },

  /** What the allocator has not. */
  shortage: {
    'no ingress network for {service}': '没有可供 {service} 使用的 ingress 网络',
    'no address for it on {#n} network': '在 {#n} 个网络上没有给它的地址',
    'no address for it on {#n} networks': '在 {#n} 个网络上没有给它的地址',
    'no port {port} for {service}, since {holder} has it':
      '无法为 {service} 分配端口 {port}，因为 {holder} 占用了它',
    'no automatic port left for {service}': '已没有可自动分配给 {service} 的端口',
    'no virtual IP for {service}': '没有可供 {service} 使用的虚拟 IP',
  },
  network: {
    '{network} (without a subnet)': '{network}（没有子网）',
    '{network} (its subnet overlaps that of {other})': '{network}（子网与 {other} 重叠）',
    '{network} ({subnet})': '{network}（{subnet}）',
  },
  networks: several('network'),
  /** Who has the addresses of a network. */
  user: {
    '{#n} service': '{#n} 个服务',
    '{#n} services': '{#n} 个服务',
    '{#n} task': '{#n} 个任务',
    '{#n} tasks': '{#n} 个任务',
    '{#n} node': '{#n} 个节点',
    '{#n} nodes': '{#n} 个节点',
    'the gateway': '网关',
  },
  users: several('user'),

  /** Why the scheduler has chosen a node. */
  choice: {
    'it alone qualifies': '只有它符合条件',
    'it spreads {service} over {label}': '它按 {label} 分散 {service}',
    'it deals the group out in turn': '它把这一组任务轮流分配',
    'the others failed {service} {n} times or more': '{service} 在其他节点上失败了 {n} 次以上',
    'fewest {service} tasks ({n}) among [nodes] that qualifies':
      '符合条件的 [nodes]中，它的 {service} 任务最少（{n} 个）',
    'fewest {service} tasks ({n}) among [nodes] that qualify':
      '符合条件的 [nodes]中，它的 {service} 任务最少（{n} 个）',
    'of {n} equal nodes it has the lowest ID': '{n} 个条件相同的节点中，它的 ID 最小',
  },
  comparison: {
    'deals the tasks of a group out in turn, and it is the turn of {node}':
      '轮流分配一组任务，这次轮到 {node}',
    'puts nodes with {n} failures of {service} in 5 minutes last: {node} has fewer':
      '把 5 分钟内 {service} 失败 {n} 次的节点排在最后：{node} 没有那么多',
    'takes {node}: no other node that qualifies has as few as {n}':
      '选择 {node}：符合条件的其他节点都没有少到 {n} 个',
    'breaks the tie with [names]: {node} has the fewest tasks in all, {n}':
      '发现 {node} 与 [names] 打平，再比较任务总数：{node} 最少，为 {n} 个',
    'finds {node} equal to [names], and takes the lower ID':
      '发现 {node} 与 [names] 条件相同，选择 ID 较小的',
  },
  branch: { 'no value {n}': '无取值 {n}', '{value} {n}': '{value} {n}' },
  branchs: several('branch'),
  rival: { '{node} ({service} {n}, all {m})': '{node}（{service} {n} 个，共 {m} 个）' },
  rivals: several('rival'),
  /** In which key one node is before another. */
  lead: {
    'preferences are spread over before tasks are counted': '先按放置偏好分散，再比较任务数',
    'the group is dealt out in turn': '这一组任务轮流分配',
    '{n} failures to {m}': '失败次数 {n} 比 {m}',
    "{n} of the service's tasks to {m}": '该服务的任务数 {n} 比 {m}',
    '{n} tasks in all to {m}': '任务总数 {n} 比 {m}',
    'it has the lower ID': '它的 ID 较小',
  },

  /** Why a node may not have a task. */
  reason: {
    active: '可用',
    drain: '已清空',
    drained: '已清空',
    pause: '已暂停',
    paused: '已暂停',
    down: '已下线',
    unknown: '状态未知',
    disconnected: '已断开',
    'its last task ended and the restart policy allows no other':
      '它的上一个任务已结束，重启策略不允许再启动',
    'it came after the job was looked at': '它在作业检查之后才加入',
    'the orchestrator has not looked yet': '编排器还没有检查',
    constraint: '不满足约束',
    '[unmets]': '不满足[unmets]',
    'platform unknown': '平台未知',
    'platform {platform}': '平台为 {platform}',
    'host port in use': '主机端口已被占用',
    'has {n}, limit {m}': '已有 {n} 个，上限 {m} 个',
    'no volume [names]': '没有卷 [names]',
    '[lacks]': '[lacks]',
  },
  reasons: { '[reason]; [reasons]': '[reason]；[reasons]', '[reason]': '[reason]' },
  unmet: { 'constraint {constraint}': '约束 {constraint}' },
  unmets: several('unmet'),
  /** Resources and plugins that a node does not have. */
  lack: {
    '{n} of {m} CPU unreserved': '未预留的 CPU 只有 {n}，需要 {m}',
    '{n} of {m} MiB unreserved': '未预留的内存只有 {n} MiB，需要 {m} MiB',
    'no volume plugin {name}': '没有卷插件 {name}',
    'no network plugin {name}': '没有网络插件 {name}',
    'no log plugin {name}': '没有日志插件 {name}',
    'volume plugin {name}': '卷插件 {name}',
    'network plugin {name}': '网络插件 {name}',
    'log plugin {name}': '日志插件 {name}',
    'no {resource}': '没有 {resource}',
  },
  lacks: several('lack'),
  reject: { '[names] ([reason])': '[names]（[reason]）' },
  rejects: {
    '[reject]; {#n} more': '[reject]；另外 {#n} 个',
    '[reject]; [rejects]': '[reject]；[rejects]',
    '[reject]': '[reject]',
  },
  absent: { '{node} ([reason])': '{node}（[reason]）' },
  absents: several('absent'),
  holder: { '{task} on {node}': '{node} 上的 {task}', nobody: '无' },
  holders: several('holder'),
  reserver: { '{task}, {n} CPU': '{task}（{n} CPU）', '{task}, {n} MiB': '{task}（{n} MiB）' },
  reservers: several('reserver'),

  /** What would have to change for a node to get a task. */
  change: {
    '{n} CPU more free': '再空出 {n} CPU',
    '{n} MiB more free': '再空出 {n} MiB 内存',
    '{n} CPU more': '再有 {n} CPU',
    '{n} MiB more': '再有 {n} MiB 内存',
    '{resource} free': '空出 {resource}',
    'port {port} free': '端口 {port} 空闲',
    'status ready': '状态就绪',
    'availability active': '可用性为 active',
    'no label {label}': '没有标签 {label}',
    'label {label}': '有标签 {label}',
    'no constraint {constraint}': '没有约束 {constraint}',
    'role manager': '是管理节点',
    'role worker': '是工作节点',
    'platform {platform}': '平台为 {platform}',
    'volume plugin {name}': '有卷插件 {name}',
    'network plugin {name}': '有网络插件 {name}',
    'log plugin {name}': '有日志插件 {name}',
    'fewer than {n} failures': '失败少于 {n} 次',
    'fewer than {n} of {service}': '{service} 的任务少于 {n} 个',
    '[tasks] in all': '共有 [tasks]',
    '[tasks] more on {node}': '{node} 上多 [tasks]',
    '[tasks] of {service}': '有 {service} 的 [tasks]',
  },
  changes: several('change', '并且'),

  /** What became of a request. */
  fate: {
    'timed out': '超时',
    'was refused': '被拒绝',
    'was cut off, for its container ended': '中断，因为它的容器结束了',
    'found nothing of that name': '没有找到这个名称',
    'was answered by {task} with status {status}': '得到 {task} 的应答，状态码 {status}',
  },

  /** Why something cannot be done or told. */
  refusal: {
    'at {time}: nothing to explain is called {subject}; there are {subjects…}':
      '在 {time}，没有叫 {subject} 的对象可以解释；可以解释的有 {subjects…}',
    'this world was saved by another release, whose run cannot be made again: what happened after {time} can be explained, and {subject} goes back further or does not exist':
      '这个世界由另一个版本保存，无法重新播放：{time} 之后发生的可以解释，而 {subject} 更早或不存在',
    'this swarm did not begin in this page, so its past can only be looked at':
      '这个集群不是在本页面开始的，所以它的过去只能查看',
    'one of these branches is gone': '其中一个分支已不存在',
  },

  message: {
    '{node} tells {other} that it still leads': '{node} 告诉 {other} 它仍是领导者',
    '{node} answers {other}: it is there': '{node} 应答 {other}：它在线',
    '{node} sends {other} what is new in the log': '{node} 把日志中的新条目发给 {other}',
    '{node} tells {other} that it has the entries on its disk': '{node} 告诉 {other} 条目已写入磁盘',
    '{node} tells {other} that its log does not go so far': '{node} 告诉 {other} 自己的日志还没到那里',
    '{node} asks {other} for its vote': '{node} 请求 {other} 投票',
    '{node} gives {other} its vote': '{node} 把票投给 {other}',
    '{node} refuses {other} its vote': '{node} 拒绝投票给 {other}',
    '{node} sends {other} the whole state': '{node} 把全部状态发给 {other}',
    '{node} tells {other} which tasks it has': '{node} 告诉 {other} 它有哪些任务',
    'The agent of {node} reports to {other}': '{node} 的 agent 向 {other} 报告',
    '{node} sends {other} a message': '{node} 向 {other} 发送消息',
  },
};

export const told = translator(reasons, joined);
