// Five managers lose their leader twice, and then both machines restart.
//
// A follower campaigns in the next term after 10 to 19 s without a message from the leader. It picks a new random
// timeout at each role change. Two simultaneous candidates can split the vote, which takes another term. No
// container stops while there is no leader, and a former leader returns as a follower.

import type { Lab, Scenario } from 'swarmlab';

/** The maximum election timeout in seconds: 19 ticks, plus the rest of the current tick. */
const longestWait = 20;

/** Crashes the leader and returns its successor. */
function loseLeader(lab: Lab): string {
  const old = lab.untilLeader();
  const term = lab.term(old);
  lab.crash(old);
  const crashed = lab.seconds;
  const next = lab.untilLeader('5m');
  const wait = lab.seconds - crashed;
  const terms = lab.term(next) - term;
  lab.expect(
    `${next} leads in term ${term + terms}, after ${old} in term ${term}`,
    next !== old && terms > 0,
  );
  lab.expect(
    `the swarm had no leader for ${wait.toFixed(1)} s`,
    wait >= 9 && wait <= longestWait * terms + 1,
  );
  const votes = lab.raftState().filter(({ vote }) => vote === next).length;
  lab.expect(`${votes} of the 5 managers have voted for it, and the quorum is 3`, votes >= 3);
  return next;
}

export default {
  title: 'Leader election: five managers, two crashes and two restarts',
  zh: '领导者选举：五个管理节点，两次宕机，两次重启',
  cluster: { managers: 5, workers: 2 },

  script(lab) {
    lab.say(
      'Five managers store the state of the swarm. One, the leader, makes the decisions, and the others are its followers. A term is a numbered period with at most one leader.',
      {
        subject: 'quorum',
        zh: '五个管理节点保存集群的状态。做决定的那一个是领导者，其余是跟随者。任期是一段带编号的时期，每个任期最多有一个领导者。',
      },
    );
    lab.service.create('web', { image: 'nginx:1.27', replicas: 2, constraints: ['node.role==worker'] });
    lab.untilConverged();
    const containers = () => [...lab.containers('worker1'), ...lab.containers('worker2')];
    lab.expectEqual('the containers on the workers', containers().toSorted(), ['web.1', 'web.2']);
    lab.expectEqual(
      'the roles',
      lab.raftState().map(({ role }) => role),
      ['leader', ...Array(4).fill('follower')],
    );

    lab.say(
      'The leader loses power, so its heartbeat, a message every second, stops. After 9 to 20 s of silence, a follower asks for votes in a new term. It needs a quorum: more than half of all managers.',
      {
        subject: 'vote',
        zh: '领导者断电，它每秒一次的心跳消息随之停止。沉默 9 到 20 秒之后，某个跟随者在新的任期请求投票。它需要达到法定人数，即超过全部管理节点的半数。',
      },
    );
    const second = loseLeader(lab);

    lab.say(
      'The new leader loses power too. The quorum is still three of five, so every remaining vote is needed.',
      {
        subject: 'vote',
        zh: '新领导者也断电了。法定人数仍是五个中的三个，所以剩下的每一票都必不可少。',
      },
    );
    const third = loseLeader(lab);
    lab.expectEqual('the number of managers that are up', lab.managers().length, 3);

    lab.say(
      'The containers have kept running. With a quorum, the swarm accepts changes: web gets a third one.',
      {
        subject: 'service web',
        zh: '容器一直照常运行。只要达到法定人数，集群就接受变更：web 得到第三个容器。',
      },
    );
    lab.expectEqual('the containers on the workers', containers().toSorted(), ['web.1', 'web.2']);
    // A new leader assigns no task to a node until the node has reported to it.
    lab.wait('1s');
    for (const worker of ['worker1', 'worker2']) lab.untilNode(worker, 'ready');
    lab.at(third).service.scale('web', 3);
    lab.untilConverged('web');
    // A worker that keeps choosing the two dead managers is marked down, and its old container runs until it reconnects.
    lab.until('web.running = 3', '2m');
    lab.expect('web.running = 3');

    lab.say('Both managers restart, and catch up with the current term.', {
      subject: 'quorum',
      zh: '两个管理节点重启，并跟上当前任期。',
    });
    lab.restart('manager1', second);
    lab.untilNode('manager1', 'ready');
    lab.untilNode(second, 'ready');
    lab.wait('1m');
    const term = lab.term(lab.untilLeader());
    lab.wait('5s');
    for (const manager of lab.managers()) lab.expectEqual(`the term of ${manager}`, lab.term(manager), term);
    lab.expectEqual('the number of managers that are up', lab.managers().length, 5);
  },
} satisfies Scenario;
