// Swarms of one, three, five and seven managers, each with one failure more than it tolerates.
//
// Everything works while a majority is up. Once the quorum is lost, docker goes through three phases within a
// minute: the old leader responds from its local state, then commands wait 20 s for a leader, and then they fail at
// once. Containers keep running, but one that dies is not replaced until the managers return.

import type { Lab, Scenario } from 'swarmlab';

const deadline =
  'Error response from daemon: rpc error: code = DeadlineExceeded desc = context deadline exceeded';
const noLeader =
  "Error response from daemon: rpc error: code = Unknown desc = The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online.";
const lostLeader =
  'Error response from daemon: rpc error: code = Unknown desc = raft: failed to process the request: node lost leader status';
const noDaemon =
  'Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?';
const notManager =
  "Error response from daemon: This node is not a swarm manager. Worker nodes can't be used to view or modify cluster state. Please run this command on a manager node or promote the current node to a manager.";

const workers = ['worker1', 'worker2', 'worker3'];
const words = ['none', 'one', 'two', 'three', 'four'];

export default [1, 3, 5, 7].map((managers) => {
  const tolerated = (managers - 1) / 2;
  return {
    title: `Quorum loss: ${managers} ${managers === 1 ? 'manager' : 'managers'}, of which ${words[tolerated]} may fail`,
    zh: `失去法定人数：${managers} 个管理节点，可容忍 ${tolerated} 个故障`,
    cluster: { managers, workers: 3 },
    script(lab: Lab) {
      lab.say(
        `Managers store the state of the swarm, and elect a leader for a numbered period, called a term. Each election and each change needs a quorum, more than half of the managers: here ${managers - tolerated} of ${managers}.`,
        {
          subject: 'quorum',
          zh: `管理节点保存集群的状态，并为每段带编号的时期（任期）选出一个领导者。选举和变更都需要法定人数，即超过半数的管理节点：这里是 ${managers} 个中的 ${managers - tolerated} 个。`,
        },
      );
      lab.service.create('web', { image: 'nginx:1.27', replicas: 3, constraints: ['node.role==worker'] });
      lab.untilConverged('web');
      lab.expect(`managers ${managers}`);

      const followers = lab.managers().slice(1);
      if (tolerated > 0) {
        const failing = followers.slice(0, tolerated);
        lab.say(
          `${tolerated} of ${managers} managers may fail. The other ${managers - tolerated} are a quorum, so web can still be scaled.${tolerated > 1 ? ' A worker that was connected to a failed manager may be marked down for a moment.' : ''}`,
          {
            zh: `${managers} 个管理节点中可以有 ${tolerated} 个故障。其余 ${managers - tolerated} 个达到法定人数，所以 web 仍能扩容。${tolerated > 1 ? '连接着故障管理节点的工作节点可能被短暂标记为下线。' : ''}`,
          },
        );
        lab.crash(...failing);
        lab.service.scale('web', 6);
        lab.untilConverged('web');
        lab.expect('web.running = 6');
      }
      const containers = () => workers.flatMap((host) => lab.containers(host)).length;
      const running = lab.running('web').length;
      lab.until('the containers to match the running tasks', () => containers() === running, '5m');

      if (managers === 1) loseTheOnlyManager(lab);
      else loseOneMore(lab, followers.slice(tolerated, tolerated + 1));

      lab.say('The containers keep running without a leader, but a container that dies is not replaced.', {
        subject: 'service web',
        zh: '没有领导者时容器照常运行，但退出的容器不会被替换。',
      });
      lab.expectEqual('running containers', containers(), running);
      const host = workers.find((worker) => lab.containers(worker).length > 0) ?? '';
      const [victim] = lab.containers(host);
      lab.at(host).kill(victim ?? '');
      lab.wait('1m');
      lab.expectEqual('running containers', containers(), running - 1);

      lab.say(
        `The power returns, and with it the quorum. The elected leader replaces the dead container.${managers > 1 ? ' The scaling that failed may take effect after all.' : ''}`,
        {
          zh: `供电恢复，法定人数随之恢复。当选的领导者替换了退出的容器。${managers > 1 ? '先前报错的扩容仍可能生效。' : ''}`,
        },
      );
      const back = lab.seconds;
      const down = ['manager1', ...followers].filter((host) => !lab.managers().includes(host));
      lab.restart(...down);
      lab.untilLeader('5m');
      if (managers === 1) {
        lab.expect('a single manager elects itself within 2 s', lab.seconds - back < 2);
      }
      const wanted = replicas(lab);
      const whole = () => lab.converged('web') && containers() === wanted;
      lab.untilStableLeader();
      lab.until('the dead task to be replaced', whole, '5m');
      lab.expect('has quorum');
      lab.expectEqual('running containers', containers(), wanted);
      if (managers > 1) {
        lab.expect(
          `web has ${wanted} replicas: the failed scaling ${wanted === 9 ? 'took effect' : 'was discarded'}`,
          wanted === 6 || wanted === 9,
        );
      }
    },
  };
}) satisfies Scenario[];

function loseTheOnlyManager(lab: Lab): void {
  lab.say(
    'The only manager loses power. Workers only run containers, so no machine accepts a swarm command.',
    { subject: 'quorum', zh: '唯一的管理节点断电。工作节点只运行容器，所以没有机器能接受集群命令。' },
  );
  lab.crash('manager1');
  lab.expectEqual('docker node ls on manager1', refusedList(lab, 'manager1'), noDaemon);
  lab.expectEqual('docker node ls on worker1', refusedList(lab, 'worker1'), notManager);
}

/** Loses the quorum. The leader, manager1, stays up with at most half of the managers. */
function loseOneMore(lab: Lab, failing: readonly string[]): void {
  lab.say(
    'One more manager fails, and the quorum is lost. The leader has not noticed, and answers from its outdated records.',
    { subject: 'quorum', zh: '又一个管理节点故障，法定人数不足。领导者尚未察觉，仍用过时的记录作答。' },
  );
  lab.crash(...failing);
  const lost = lab.seconds;
  lab.expect(
    'docker node ls uses the local state of the leader and still shows the failed manager as ready',
    lab.node.ls().some(({ name, status }) => failing.includes(name) && status === 'ready'),
  );

  lab.say(
    "A change is an entry in the managers' log, and counts once a quorum has stored it. This change waits until the leader steps down, and then reports an error.",
    {
      subject: 'entry',
      zh: '变更是管理节点日志中的一个条目，达到法定人数的节点保存它之后才算数。这次变更一直等到领导者退位，然后报错。',
    },
  );
  lab.expectEqual(
    'docker service scale',
    lab.rejection(() => lab.service.scale('web', 9)),
    lostLeader,
  );
  const deposed = lab.seconds - lost;
  lab.expect(
    `the leader stepped down ${deposed.toFixed(1)} s after the quorum was lost`,
    deposed >= 9 && deposed <= 20.1,
  );

  lab.say('Now there is no leader, and no election can be won. A command waits for 20 s and then fails.', {
    subject: 'quorum',
    zh: '现在没有领导者，也没有节点能赢得选举。命令等待 20 秒后失败。',
  });
  const asked = lab.seconds;
  lab.expectEqual('docker node ls', refusedList(lab, 'manager1'), deadline);
  const waited = lab.seconds - asked;
  lab.expect('the command took 20 s', waited >= 20 && waited < 20.1);
  lab.expect('there is no leader', lab.leader() === undefined);

  lab.say(
    'Once the manager has been without a leader for a while, commands no longer wait, and fail at once.',
    {
      subject: 'quorum',
      zh: '管理节点失去领导者一段时间之后，命令不再等待，而是立即失败。',
    },
  );
  const askedAgain = lab.seconds;
  lab.expectEqual('docker node ls', refusedList(lab, 'manager1'), noLeader);
  lab.expect('the command took less than 0.1 s', lab.seconds - askedAgain < 0.1);
}

function replicas(lab: Lab): number {
  const { mode } = lab.inspect('web').spec;
  return mode.kind === 'replicated' ? mode.replicas : 0;
}

function refusedList(lab: Lab, host: string): string | undefined {
  return lab.rejection(() => lab.at(host).node.ls());
}
