// How a command becomes a committed entry of the Raft log, and how an entry is lost.
//
// The leader appends a command to its log, and sends copies to the followers. The entry is committed once a majority
// has stored it. A leader that is cut off still appends, but its entry reaches no majority. The other managers elect
// a leader without it, and the old leader discards the entry when it returns.

import type { Scenario } from 'swarmlab';

export default {
  title: 'Replication: one entry is committed, and another never is',
  zh: '日志复制：一个条目被提交，另一个永远不会',
  cluster: { managers: 3, workers: 0 },

  script(lab) {
    const create = (config: string) => lab.docker(`config create ${config} -`, { stdin: 'hello' });
    const entryOf = (manager: string, config: string) =>
      lab.log(manager).find(({ changes }) => changes.some((change) => change.includes(`config ${config}`)));

    lab.say(
      'Each command becomes an entry of the Raft log. It counts once the leader knows that a majority has it.',
      {
        subject: 'entry motd',
        zh: '每条命令都成为 Raft 日志中的一个条目。领导者得知多数节点已保存它之后，它才算数。',
      },
    );
    create('motd');
    lab.wait('1s');
    lab.expectEqual('its holders', entryOf('manager1', 'motd')?.holders.length, 3);
    lab.expectEqual('the configs', lab.configs(), ['motd']);

    lab.say('The leader is cut off. It still appends the next command, but no copy reaches a follower.', {
      subject: 'entry news',
      zh: '领导者被网络隔断。它仍会追加下一条命令，但副本到不了任何跟随者。',
    });
    lab.isolate('manager1');
    lab.expect('the command fails', lab.rejection(() => create('news')) !== undefined);
    lab.expectEqual('its holders', entryOf('manager1', 'news')?.holders, ['manager1']);

    lab.say(
      'The other two managers are a majority, and elect a leader of their own. Its log lacks that entry.',
      {
        subject: 'entry news',
        zh: '另外两个管理节点构成多数，并选出自己的领导者。它的日志里没有那个条目。',
      },
    );
    const hasNewLeader = () => ['manager2', 'manager3'].includes(lab.leader() ?? '');
    lab.until('a new leader', hasNewLeader, '5m');
    lab.wait('1s');
    lab.expect('its log lacks the entry', entryOf(lab.untilLeader(), 'news') === undefined);

    lab.say(
      'The network is restored, but stalled connections take a while to resume. Then the old leader discards its entry, so the command never takes effect.',
      {
        subject: 'entry news',
        zh: '网络恢复，但停滞的连接要过一会儿才恢复。随后原来的领导者丢弃它的条目，所以那条命令永远不会生效。',
      },
    );
    lab.heal();
    lab.until('manager1 to discard the entry', () => entryOf('manager1', 'news') === undefined, '5m');
    lab.wait('1s');
    lab.expectEqual('the configs', lab.configs(), ['motd']);
  },
} satisfies Scenario;
