// The help of each `lab` command in Chinese.

import type { LabHelp } from '../help.ts';

const conditions = `条件：
  SERVICE.running >= N     有 N 个容器在运行且健康；也可以用 <=、>、< 和 =
  SERVICE responds         集群之外的客户端能得到响应
  SERVICE.success >= P% over DURATION
                           客户端的请求中，成功的达到这个比例
  SERVICE.success = 100%   没有请求丢失
  ... via BALANCER         以上三种，但请求经过 \`lab balancer\`
  ... from SERVICE         或从该服务的容器发出；SERVICE:PORT 指定端口
  https://HOST/PATH ...    代理的地址，在这三种条件中代替 SERVICE
  ... if routed            假定路由中未知的部分可用
  SERVICE keeps its data   每个任务都能找到前一个任务写入的数据
  has quorum               领导者能联系到超过半数的管理节点
  converged [SERVICE]      所有任务都在运行，且没有正在进行的更新
  all converged            每个服务都已达到期望状态，且有领导者
  all settled              集群已经做完了它能做的事
  leader [NODE]            某个管理节点（或 NODE）是领导者
  managers N               有 N 个管理节点在运行
  node NODE STATE          ready、down、unknown 或 disconnected
  tasks SERVICE N [NODE]   管理节点认为有 N 个任务在运行
  update SERVICE STATE     updating、paused、completed、rollback_started、
                           rollback_paused、rollback_completed 或 ended
  failed SERVICE           有任务失败或被拒绝
  image SERVICE IMAGE      所有运行中的任务都使用这个镜像`;

const subjects = `不给出对象时，自动选择现在或曾经出问题的对象。对象：
  web.3                       一个任务，也可以写它的 ID
  web, worker1                一个服务或节点
  shop                        一个 stack：其中现在或曾经出问题的服务
  poller                      docker run 或任务的容器，也可以写它的 ID
  backend, app_v1             overlay 网络存在于哪里，配置或密钥挂载在哪里
  data, 8080, 53/udp          哪些机器上有某个卷，或者哪个服务发布了某个端口
  placement web.3             任务为什么在这个节点上，或为什么在等待；也适用于全局服务
  why-not worker2 for web.3   同上，只针对一个节点
  history web.3               槽位保留了多少个任务
  request                     机器或容器发出的上一个失败的请求
  request route               上一个请求经过的路径
  leader                      当前的领导者
  election, election 2        上一次选举，或第二次选举
  vote                        上一次被拒绝的投票
  discarded                   上一个被覆盖的 Raft 条目及其命令
  entry                       最新的未确认 Raft 条目是已提交，还是仍可能丢失
  last                        最后提交的更改
  overlay, 什么是领导者       课程中的术语；terms 列出全部术语

末尾那条规则的全文在 docs/rules/ 中，位于 swarmlab 的源码或 node_modules/swarmlab/ 里。`;

const stops = '容器会先收到停止信号。命令立即返回，不会等待。';
const first = '针对的是从 FROM 到 TO 的第一条在途消息。如果没有，命令会等待下一条。';
const stopTime = '停止所需的时间；ignores 表示一直运行，直到被终止';
const waits = { timeout: '最多等待的虚拟时间' };
const message = {
  ...waits,
  skip: '先放过多少条匹配的消息',
  type: '消息的类型（默认不限）： vote-request, vote-response, append, append-response, heartbeat, heartbeat-response, snapshot, timeout-now',
};
const explainFlags = {
  json: '输出 JSON，虚拟时间以微秒为单位',
  lang: '语言：en 或 zh（默认跟随 LANG，没有设置时跟随页面）',
};

export const commandHelp: LabHelp = {
  lab: { short: '设置模拟的机器、注入故障、推进时间并查看结果' },
  'lab balancer': {
    short: '在发布端口前面添加一个外部负载均衡器',
    long: '负载均衡器会对后端做健康检查，默认监听 NAME:80。同名的负载均衡器会被替换。',
    flags: {
      'connect-timeout': '每次连接尝试的超时（默认为 --timeout 的四分之一）',
      fall: '健康检查连续失败多少次后，把后端标记为不可用',
      'health-interval': '健康检查的间隔',
      port: '监听的端口',
      retries:
        '重试策略：same 像 HAProxy 那样，连接失败后向同一后端重试三次；next 像 nginx 那样，把失败的请求发给下一个后端；none 不重试',
      rise: '健康检查连续成功多少次后，把后端标记为可用',
      timeout: '等待响应的最长时间',
    },
  },
  'lab clock': {
    short: '改变机器时钟的快慢，或让它跳变',
    flags: { offset: '一次性的跳变，负数表示往回跳', percent: '时钟的速度，200 是正常的两倍' },
  },
  'lab close-port': {
    short: '像防火墙一样，丢弃发往机器某个端口的流量',
    long: '管理节点在 2377/tcp 上接受 agent、其他管理节点和新节点的连接。overlay 网络使用 4789/udp，节点之间的 gossip 使用 7946。',
  },
  'lab cluster': {
    short: '用一组新机器重新开始',
    long: '当前的世界会被丢弃。除非加上 --fresh，新机器会组成集群。',
    flags: {
      boot: '机器重启时关机多久：worker1=2m（默认 30s）',
      cpus: '机器的 CPU 数：worker1=8（默认 4）',
      csi: '机器的 CSI 拓扑：worker1=PLUGIN:zone=east',
      engine: 'Docker 引擎的版本，例如 29（默认 28.2.2）',
      'engine-label': '引擎标签：worker1:disk=ssd',
      'election-tick': 'Raft 的选举周期（秒）：3，或用 manager1=3 只设置一台机器（默认为心跳周期的 10 倍）',
      'heartbeat-tick': 'Raft 的心跳周期（秒）：2，或用 manager1=2 只设置一台机器（默认 1）',
      fresh: '不组成集群',
      from: '从保存了 docker inspect 输出的文件中，导入真实集群的机器和服务',
      generic: '机器的通用资源：worker1=gpu=2',
      label: '节点标签：worker1:zone=a',
      managers: '管理节点的数量，名为 manager1、manager2 等',
      memory: '机器的内存：worker1=16g（默认 8g）',
      platform: '机器的平台：worker1=linux/arm64',
      'pre-vote': '在管理节点上启用 Raft 的预投票',
      seed: '所有随机选择的种子（默认为当前的种子）',
      workers: '工作节点的数量，名为 worker1、worker2 等',
    },
  },
  'lab crash': {
    short: '让机器断电，丢失内存和尚未同步到磁盘的写入',
    long: '磁盘会保留。用 `lab restart` 恢复供电；在那之前可以用 `lab wipe` 清空磁盘。',
  },
  'lab cut': { short: '丢弃从第一组机器到第二组机器的全部流量（单向）' },
  'lab daemon-restart': { short: '像 `systemctl restart docker` 一样重启 Docker 引擎', long: stops },
  'lab delay': {
    short: '延迟两个管理节点之间的一条 Raft 消息',
    long: `${first}后面的消息可能先于它到达。`,
    flags: { by: '在途中多停留的时间', ...message },
  },
  'lab drop': { short: '丢弃两个管理节点之间的一条 Raft 消息', long: first, flags: message },
  'lab expect': {
    short: '条件此刻不成立就失败',
    long: `它不占用虚拟时间，但 \`responds\` 要等经过每台机器的一个请求，\`success\` 要等完它的时间窗口。\n除非脚本检查了退出码，否则一次失败就会让整次运行失败。\n其他检查请用 bash：test "$(docker service ls -q | wc -l)" = 3。\n\n${conditions}`,
    flags: { message: '在经过中用这段文字描述这条断言', not: '条件成立时失败' },
  },
  'lab explain': {
    short: '解释一个状态，追溯到造成它的命令、故障或镜像行为',
    long: subjects,
    flags: explainFlags,
  },
  'lab faults': { short: '控制测试中的故障何时开始、持续多久' },
  'lab faults begin': {
    short: '开始执行故障计划，脚本同时继续运行',
    long: '没有这条命令时，`swarmlab campaign` 和 `swarmlab run --faults` 的故障在脚本结束后才开始。\n如果这次运行没有故障计划，它什么也不做。',
  },
  'lab faults outlast': {
    short: '等待一段时间，长过任何属性所允许的中断',
    long: '它比 `always` 和 `never` 属性中最大的 `within` 多等 30s，至少等 1m。',
  },
  'lab fork': { short: '在内存中保留世界的一份副本，可用 `lab load-world NAME` 恢复' },
  'lab heal': {
    short: '消除网络分区和网络中断',
    long: '给出一组机器时，只恢复它们与其他所有机器之间的链路；给出两组时，只恢复这两组之间的链路。',
  },
  'lab image': {
    short: '设置镜像的行为，对此后启动的容器生效',
    long: '默认情况下，镜像拉取得很快，程序立即启动，一直运行，收到停止信号就停止。',
    flags: {
      after: '在 --exit 或 --out-of-memory 之前运行多久',
      content: '内容的标识；更改它，标签就指向另一个镜像',
      'cpu-per-request': '每个请求占用的 CPU 时间',
      'cpu-percent': '程序持续占用的 CPU，见 docker stats；100 是一个 CPU',
      denied: '镜像仓库拒绝访问',
      'error-percent': '返回错误的请求所占的百分比',
      exit: '程序以这个退出码退出',
      'healthy-after': '添加健康检查，它在这段时间后通过',
      'if-unavailable': '启动时依赖的服务不可用，程序怎么做：exits 或 waits',
      'listens-after': '程序启动多久之后，才响应请求和服务的健康检查',
      'listens-on': '程序监听的地址；设为 127.0.0.1 时，只有它自己的容器能连接',
      log: '程序启动时写入日志的一行（可重复）',
      memory: '程序使用的内存，例如 200m；内存不够时它会被终止',
      missing: '镜像仓库中没有这个标签',
      needs: '程序依赖的服务，例如 db:5432（可重复）',
      on: '只对这台机器生效',
      'out-of-memory': '程序因内存耗尽（OOM）被终止',
      private: '镜像仓库要求登录',
      pull: '拉取镜像所需的时间',
      'pull-error': '拉取失败，并给出这条错误信息',
      'response-size': '每个响应的大小，例如 100k',
      'response-time': '响应一个请求所需的时间',
      start: '启动容器所需的时间',
      'one-off-exit': 'docker run --rm 的退出码；不影响服务',
      platform: '镜像仓库中该镜像支持的平台，例如 linux/arm64',
      'start-error': '容器启动失败，并给出这条错误消息',
      stop: stopTime,
      unhealthy: '添加健康检查，它永远不通过',
      'unhealthy-after': '添加健康检查，它在这段时间后失败',
    },
  },
  'lab isolate': { short: '隔断机器与其他所有机器之间的网络' },
  'lab kill': { short: '终止服务在某台机器上的一个容器' },
  'lab lead': {
    short: '让领导者把领导权交给另一个管理节点',
    long: 'Docker 没有这样的命令：在真实的集群上，要反复重启领导者的 Docker 引擎，直到那个管理节点当选。',
  },
  'lab leave-vxlan': {
    short: '重启 Docker 引擎，并让它遗留 overlay 网络的 VXLAN 设备',
    long: '此后这台机器会拒绝该网络上的所有任务，再次重启引擎也没有用。请重启机器，或者用 `ip link show type vxlan` 找到设备，再用 `ip link del` 删除它。',
  },
  'lab link': {
    short: '让链路变慢或丢包（双向）',
    flags: {
      duplicate: '被投递两次的消息所占的百分比',
      jitter: '每条消息的最大随机延迟',
      latency: '每条消息的单向延迟，例如 50ms',
      loss: '丢失的消息所占的百分比',
      mtu: '数据包的最大字节数；设为 1400 时，较大的响应会丢失',
      reorder: '乱序到达的消息所占的百分比',
    },
  },
  'lab load': {
    short: '向服务发送请求并统计结果',
    long: 'TARGET 是发布端口（例如 worker2:8080）或代理的地址（例如 https://shop.example）。从容器发送时，也可以是服务名，例如 db 或 tasks.db:5432。多个目标会同时以给定的速率收到请求，并分别统计。',
    flags: {
      every: '请求的间隔，代替 --rate',
      for: '持续发送多久',
      from: '从机器、任务（web.1）或服务发送（默认从集群之外）',
      'keep-alive': '复用同一个连接，直到它失败',
      'max-failed': '失败的请求超过这个数量时，命令失败',
      rate: '每秒的请求数',
      timeout: '等待响应的最长时间',
    },
  },
  'lab load-world': {
    short: '从文件载入世界，或载入 `lab fork` 保留的副本',
    long: '世界从保存的那一刻继续。正在运行的命令会被取消。',
  },
  'lab log': {
    short: '显示管理节点的 Raft 日志',
    long: '列出每个条目的更改，以及保存了它的管理节点（包括已关机的）。未提交的条目仍可能丢失。标为“committed (not known here)”的条目不会丢失，只是这个管理节点还不知道。MANAGER 默认为领导者。',
    flags: { last: '显示多少个条目' },
  },
  'lab measure': {
    short: '记录一个条件的中断，不设时限',
    long: '`lab outages` 会列出这些中断，`swarmlab run` 在结束时也会。`lab expect --help` 列出所有条件。',
  },
  'lab messages': {
    short: '列出在途中的 Raft 消息',
    long: '消息在途中的时间不到一毫秒，所以请用 `lab step` 前进到有消息的时刻。无法到达的消息不会列出。',
  },
  'lab node': { short: '添加或移除机器' },
  'lab node add': {
    short: '启动一台新机器，并让它加入集群',
    flags: {
      'election-tick': 'Raft 的选举周期（秒），默认与集群相同',
      'engine-label': '引擎标签：disk=ssd',
      'heartbeat-tick': 'Raft 的心跳周期（秒），默认与集群相同',
      role: '在集群中的角色：worker 或 manager；none 表示不加入',
    },
  },
  'lab node remove': {
    short: '让机器断电，并清空它的磁盘',
    long: '在你用 `docker node rm` 移除它之前，集群会一直把这个节点列为已下线。',
  },
  'lab open-port': { short: '重新开放已关闭的端口' },
  'lab outages': {
    short: '列出 `lab measure` 记录的中断',
    long: '尚未结束的中断按目前的时长计算。不指定 CONDITION 时，这些选项读取最近开始的测量。',
    flags: { longest: '只输出最长一次的秒数，向上取整', total: '只输出总秒数，向上取整' },
  },
  'lab partition': {
    short: '在几组机器之间制造网络分区（双向）',
    long: '不属于任何一组的机器仍能访问所有机器。`lab heal` 消除全部分区。',
  },
  'lab pause': {
    short: '冻结机器：状态保留，但什么都不运行',
    long: '收到的消息会排队，直到 `lab resume`。在其他机器看来，冻结的机器和宕机一样。',
  },
  'lab plan': {
    short: '把这个世界的命令输出为计划，或把计划写入文件',
    long: '`swarmlab run FILE` 可以重放计划。如果 FILE 以 .sh 结尾，写入的是脚本。',
    flags: { script: '输出脚本，而不是计划' },
  },
  'lab program': {
    short: '描述服务的程序，无论它运行哪个镜像',
    long: '对此后启动的容器生效。`lab image` 的设置优先。',
    flags: {
      'always-works': '它的命令和健康检查都视为正常',
      data: '容器中存放数据的路径（可重复）',
      'ends-after': '它是作业，在这段时间后以退出码 0 退出',
      'listens-after': '启动多久之后才响应',
      memory: '它使用的内存，例如 900m；heap 表示 -Xms 的值',
      needs: '它依赖的服务，缺少时一启动就退出（可重复）',
      peers: '与它互相复制数据的服务（可重复）',
      proxy: '它是这种代理：traefik-1、traefik-2、traefik-3.0、traefik-3、caddy-docker-proxy、nginx 或 caddy',
      presumed: '路由只是推测的地址（可重复）',
      'proxy-api': '代理坚持使用的 Engine API 版本；none 表示无法访问',
      'proxy-setting': 'Traefik 配置文件中的 KEY=VALUE（可重复）',
      'resolves-once': '--route 中只在启动时解析一次的服务（可重复）',
      refuses: '使它退出的变量、选项或挂载目标，除非满足 --requires（可重复）',
      requires: '这些变量一个都没有设置时，它会退出（可重复）',
      route: '它按名称路由的 ADDRESS=SERVICE（可重复）',
      'shared-data': '同 --data，但位于所有机器共享的存储上（可重复）',
      'starts-alone': '缺少依赖的服务时，它只是让请求失败',
      'starts-when-ready': '它开始响应后，任务才算启动',
      stop: stopTime,
      'stop-code': '经过 --stop 的时间后，它的退出码',
    },
  },
  'lab property': {
    short: '声明一个属性；属性不成立，运行就失败',
    long: `\`always\` 属性从第一次成立起生效，此后每次不成立最多可以持续 DURATION。\n\`never\` 属性立即生效，它的条件每次成立最多可以持续 DURATION。\n\`eventually\` 属性在最后一条命令之后评估：所有故障都被修复，它必须在 DURATION 内成立并保持成立。\n\`sometimes\` 属性必须至少成立一次；在测试活动中，只要在一次运行中成立即可。\n\n${conditions}`,
    flags: {
      end: '停止监视这个属性；写 `all` 则停止 `eventually` 以外的所有属性。如果正处于中断，会先等它结束',
      persistent: '即使 lab cluster、lab seed 或 lab load-world 替换了世界，也保留这个属性',
    },
  },
  'lab random': { short: '输出一个 0 到 BOUND - 1 之间的随机整数，由种子决定' },
  'lab reboot': { short: '像 `reboot` 一样正常重启机器', long: stops },
  'lab record': {
    short: '记录一个你自己的数值，例如一次部署用了多少秒',
    long: '`swarmlab run` 在结束时会输出它，`--vary` 和 `--csv` 会为它添加一列。同一个名称再次记录时，以最后的数值为准。',
  },
  'lab registry': { short: '启动镜像仓库，或关闭它，让所有拉取都失败' },
  'lab repair': {
    short: '清除所有故障：机器、网络、时钟、磁盘、防火墙和镜像仓库',
    long: '你做过的操作（例如排空节点）不会被撤销。已清空的磁盘仍然是空的。',
  },
  'lab restart': {
    short: '让机器开机',
    long: '命令立即返回，不等待机器启动。它对已开机的机器没有作用：请先用 `lab crash`，或者用 `lab reboot`。',
    flags: { boot: '开机多久之后 Docker 引擎才启动（默认 0s）' },
  },
  'lab resume': { short: '让冻结的机器恢复运行' },
  'lab save': { short: '把整个世界保存到文件' },
  'lab say': {
    short: '打印一行解说，并开始新的一章',
    flags: { subject: '画面的主题，例如 "vote" 或 "service web"', zh: '解说的中文版本' },
  },
  'lab seed': { short: '输出种子，或用同样的机器和新的种子重新开始' },
  'lab change-address': {
    short: '更改机器的 IP 地址',
    long: '其他节点仍然通过管理节点加入时的地址连接它。`ssh` 和 context 仍可通过名称访问这台机器。`lab repair` 恢复它最初的地址。',
    flags: {},
  },
  'lab race': {
    short: '列出 Docker 的竞态，或指定其中一个的结果',
    long: '每个竞态都有一个有害的结果。`always` 表示此后总是出现它，`never` 表示从不出现，`random` 表示由种子决定，这是默认值。使用种子 1 时，更新和部署中的竞态以及 `leaked-dispatcher` 不会随机出现有害的结果。它不是故障，`lab repair` 不会撤销它。',
  },
  'lab slow-disk': {
    short: '让机器的磁盘变慢',
    long: '管理节点先把每个 Raft 条目同步到磁盘，然后才确认。`--latency 1ms` 恢复正常速度。',
    flags: { latency: '每次同步所需的时间' },
  },
  'lab slow-joins': {
    short: '只要真实的节点有可能，就让节点加入 overlay 网络时等待 30 秒',
    long: '这发生在 Docker 引擎重启之后，以及节点同时加入多个 overlay 网络时。它等同于 `lab race slow-joins always`。',
  },
  'lab status': { short: '显示时间、领导者、节点和服务' },
  'lab step': { short: '推进时间，直到有 Raft 消息发出或到达，并输出它', flags: waits },
  'lab story': { short: '显示经过：按时间列出发生过的事', flags: { all: '显示所有行', last: '显示多少行' } },
  'lab tear-write': {
    short: '让机器在下一次写磁盘的途中断电',
    long: '命令会等待那次写入。尚未同步的记录只有一部分写到磁盘，其中最后一条是损坏的。用 `lab restart` 恢复供电。',
    flags: waits,
  },
  'lab timeout': {
    short: '让管理节点的选举超时立即到期',
    long: '每个管理节点都会发起选举，两个同时发起可能瓜分选票。管理节点在收到领导者消息后的一个选举周期（默认 10 秒）内会忽略投票请求。',
  },
  'lab volume': {
    short: '读取机器上的卷，或像程序那样写入它',
    long: 'VOLUME 是卷名或目录的绝对路径。给出 KEY 和 VALUE 时写入这个值；只给出 KEY 时输出它的值；都不给出时，如果卷存在就输出卷名。NFS 或 CIFS 卷只要服务器和导出路径相同，在每台机器上的数据就相同。',
  },
  'lab verdicts': {
    short: '像运行结束时那样，给所有属性下结论',
    long: '它先等待最后一条命令生效。如果有 `eventually` 属性，接着会清除所有故障。',
    flags: { 'no-repair': '保留故障' },
  },
  'lab wait': {
    short: '把虚拟时间推进一段时长，或推进到条件成立',
    long: `时长的写法如 10s、1m30s 或 500ms。\`to\` 等到虚拟时间到达 TIME；如果已经过了，就立即返回。\n\`until\` 在每次变化后运行一条只读命令，不显示它的输出，成功时返回：\n\`lab wait until 'docker service ps web | grep Rejected'\`。\n\n等待条件时，如果超时，或者条件已不可能成立，命令就失败。\n\n${conditions}`,
    flags: { timeout: '最多等待的虚拟时间' },
  },
  'lab why-not': {
    short: '解释任务或服务为什么不在某个节点上，以及需要改变什么',
    long: '对象是任务（web.3）或服务。不指定节点时，解释涵盖所有节点。',
    flags: explainFlags,
  },
  'lab wipe': { short: '清空已关机的机器的磁盘' },
};
