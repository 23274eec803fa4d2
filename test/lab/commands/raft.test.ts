// The commands for experiments with Raft, and how the story and `lab explain` tell their outcome.

import { describe, expect, test } from 'vitest';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { raftMessages } from '../../../src/lab/observe/raft/messages.ts';
import { watchInvariants } from '../../../src/simulation/invariants/harness/watch.ts';
import { explainIn } from '../explain/harness.ts';
import { styleViolations } from '../explain/style-rules.ts';
import { CommandHarness } from './harness.ts';

function start(managers = 3) {
  const stage = new CommandHarness(managers, 0);
  watchInvariants(stage.session.swarm);
  const run = (...lines: string[]) =>
    lines
      .map((line) => {
        const { exitCode, out, err } = stage.lab(line);
        expect([exitCode, err], line).toEqual([0, '']);
        return out;
      })
      .join('');
  const explain = (subject: string) => {
    const record = RunRecord.of(stage.session.swarm.world);
    const explanation = explainIn(record, subject);
    expect(styleViolations(record, explanation)).toEqual([]);
    return [explanation.line, ...explanation.chain.map(({ sentence }) => sentence)].join('\n');
  };
  run('wait 5s');
  return { stage, run, explain, story: () => run('story --all'), world: stage.session.swarm.world };
}

describe('single messages', () => {
  test('step prints a message when it is sent and when it arrives', () => {
    const { run } = start();
    const steps = run(...Array(8).fill('step'));
    expect(steps).toMatch(/heartbeat from manager1 to manager2 is sent: term 2, commit \d+\n/);
    expect(steps).toMatch(/heartbeat from manager1 to manager2 arrives/);
    expect(steps).toMatch(/heartbeat-response from manager2 to manager1 is sent/);
  });

  test('drop waits for a message, and removes only that one', () => {
    const { run, story } = start();
    run('drop manager1 manager2 --type heartbeat');
    expect(run('messages')).toMatch(/^FROM.*\nmanager1 +manager3 +heartbeat .*term 2, commit \d+\n$/);
    expect(story()).toContain('the heartbeat from manager1 to manager2 is dropped');
  });

  test('a delayed message is overtaken, and --skip picks a later one', () => {
    const { run, world } = start();
    const held = () => raftMessages(world).filter(({ to }) => to === 'manager2');
    run('delay manager1 manager2 --by 1500ms');
    const [first] = held();
    expect(Math.round(((first?.due ?? 0) - world.now) / 100_000)).toBe(15);
    run('drop manager1 manager2 --skip 1');
    expect(held()).toEqual([first]);
    run('wait 600ms');
    expect(held()).toEqual([]);
  });

  test.each([
    ['timeout manager2 manager1', 'manager1 is a leader, which has no election timeout: name a follower'],
    ['timeout registry', 'there is no machine registry'],
    ['drop manager1 manager1', 'name two managers'],
    ['drop manager1 manager2 --type vote', 'vote-request'],
    ['delay manager1 manager2 --by 0s', '--by'],
  ])('%s is rejected and changes nothing', (line, message) => {
    const { stage } = start();
    const { digest } = stage;
    const { exitCode, err } = stage.lab(line);
    expect(err).toContain(message);
    expect([exitCode > 0, stage.digest]).toEqual([true, digest]);
  });

  test('drop fails if no such message comes', () => {
    const { exitCode, err } = start().stage.lab('drop manager2 manager3 --timeout 3s');
    expect([exitCode, err]).toEqual([1, expect.stringContaining('Raft message from manager2 to manager3')]);
  });
});

describe('votes', () => {
  test('two timeouts at once split the vote', () => {
    const { run, story, explain } = start();
    run('crash manager1', 'timeout manager2 manager3', 'wait 1s');
    expect(story()).toContain('refuses manager3 its vote in term 3: it has voted for itself');
    expect(story().match(/is a split vote.*/g)).toEqual([
      'is a split vote: manager2 has 1 and manager3 has 1 of the 2 votes needed',
    ]);
    for (const subject of ['leader', 'election'])
      expect(explain(subject)).toMatch(/^The vote of term 3 is split between manager2 and manager3/);
    run('wait leader --timeout 5m');
    expect(explain('election')).toMatch(/after a split vote in term \d.*split the vote of term \d+, 1:1/s);
  });

  test('two candidates are no split vote if one wins, or if they have no quorum', () => {
    const won = start(5);
    won.run('crash manager1', 'isolate manager3', 'timeout manager2 manager3', 'wait 1s');
    const lost = start(5);
    lost.run('crash manager1 manager4 manager5', 'timeout manager2 manager3', 'wait 1s');
    const contested = start(5);
    contested.run('timeout manager2 manager3 manager4', 'wait 2s');
    expect([won, lost, contested].map(({ story }) => story().includes('split vote'))).toEqual([
      false,
      false,
      true,
    ]);
  });

  test('a manager that has a leader ignores a candidate', () => {
    const { run, story, explain } = start();
    run('timeout manager2', 'wait 10ms');
    expect(story()).toMatch(
      /manager3 +ignores the vote request of manager2 in term 3: it heard from manager1/,
    );
    expect(explain('vote')).toMatch(/it still has a leader.*makes the election timeout of manager2 expire/s);
    expect(story()).toContain('ignores the vote request of manager2 in term 3: it still leads');
  });

  test('a candidate with an old log is refused', () => {
    const { stage, run, story, explain } = start();
    run('drop manager1 manager3', 'cut manager1 manager3');
    stage.docker('network create -d overlay shop');
    run(
      'crash manager1',
      'timeout manager2',
      'drop manager2 manager3',
      'timeout manager3',
      'timeout manager3',
      'wait 1s',
    );
    expect(story()).toMatch(
      /refuses manager3 its vote in term 4: the log of manager3 ends at entry \d+ of term 2/,
    );
    expect(explain('vote')).toMatch(
      /the candidate's log is behind its own.*in term 4\. The log of manager3 ends at/s,
    );
  });
});

test('a discarded entry is told with its command', () => {
  const { stage, run, story, explain } = start();
  run('isolate manager1');
  expect(stage.docker('network create -d overlay draft').exitCode).toBe(1);
  run('wait 40s', 'heal', 'wait 2m');
  expect(story()).toMatch(
    /manager1 +discards entry \d+ of term 2: .*"docker network create draft" never takes effect/,
  );
  for (const subject of ['discarded', 'draft'])
    expect(explain(subject)).toMatch(
      /^"docker network create draft" is lost.*request network.create draft.*appends entry/s,
    );
});
