// Explanations of services and task lifecycles: exhausted restart attempts, empty or duplicated slots, and
// abandoned tasks.

import { expect, test } from 'vitest';
import type { Lab } from '../../../src/lab/api/lab.ts';
import { isTerminal, TaskState } from '../../../src/simulation/model/state.ts';
import { explain, linkOf, onWorkers, play, reader, sentences } from './harness.ts';

test('a service with no restart attempts left stays down, and the attempts are counted', () => {
  const swarm = play({ managers: 1, workers: 2 }, (lab) => {
    lab.image('c:1', { exits: { after: '1s', code: 3 } });
    lab.service.create('c', { image: 'c:1', restart: { maxAttempts: 2, delay: '1s' } });
    lab.wait('60s');
  });
  expect(explain(swarm.world, 'c.1').line).toBe('c.1 stays down: it has used 2 of 2 restart attempts.');
  expect(explain(swarm.world, 'c').line).toBe(
    'c runs 0 of 1 tasks: the restart policy (any, at most 2 attempts) does not replace c.1.',
  );
});

test('a replaced task is not reported as staying down, whatever happened to the others (R-O111)', () => {
  const swarm = play({ managers: 1, workers: 2 }, (lab) => {
    lab.image('c:1', { exits: { after: '1s', code: 3 } });
    lab.service.create('c', { image: 'c:1', restart: { maxAttempts: 2, delay: '1s' } });
    lab.wait('60s');
    lab.service.update('c', { image: 'c:2' });
    lab.untilConverged();
  });
  const failed = reader(swarm)
    .list('task')
    .filter(({ status }) => status.state === TaskState.Failed);
  expect(failed).toHaveLength(2);
  for (const { id } of failed) {
    expect(explain(swarm.world, id)).toMatchObject({
      line: expect.stringMatching(/^c\.1 is failed on \w+: "task: non-zero exit \(3\)"\.$/),
      next: 'Nothing changes in the next 3 minutes.',
    });
  }
});

test('a service with too many tasks names the slot with two, and an update trims it (R-O79, R-O105)', () => {
  const update = { order: 'start-first', parallelism: 0, failureAction: 'continue' } as const;
  const overfill = (lab: Lab) => {
    lab.image('w:2', { startError: 'no' });
    lab.service.create('w', { image: 'w:1', replicas: 2, update, restart: { delay: '1s' } });
    lab.untilConverged();
    lab.service.update('w', { image: 'w:2' });
    lab.wait('500ms');
    // The same update again: it continues without a status, and ends without trimming.
    lab.service.update('w', { image: 'w:2' });
    lab.wait('60s');
    lab.image('w:2', {});
    lab.wait('60s');
  };
  const { line, next } = explain(play({ managers: 1, workers: 2 }, overfill).world, 'w');
  expect(line).toMatch(/^w runs 4 tasks, because w\.[12] runs twice and nothing removes the extra task\.$/);
  expect(next).toBe('Nothing changes in the next 3 minutes.');
  const under = play({ managers: 1, workers: 2 }, (lab) => {
    lab.service.create('w', {
      image: 'w:1',
      replicas: 2,
      update: { ...update, delay: '10s', parallelism: 1 },
    });
    lab.untilConverged();
    lab.image('w:1', { stop: '9s' });
    lab.service.update('w', { image: 'w:3' });
    lab.wait('500ms');
    lab.service.update('w', { image: 'w:3' });
    lab.until('both', () => lab.running('w').length === 3);
  });
  expect(explain(under.world, 'w').line).not.toContain('nobody');
  const trimmed = play({ managers: 1, workers: 2 }, (lab) => {
    overfill(lab);
    lab.service.update('w', { labels: { trim: '1' } });
    lab.wait('60s');
  });
  expect(explain(trimmed.world, 'w').line).toMatch(
    /^w runs 2 of 2 tasks: its last update replaced 2 tasks, because image changed\.$/,
  );
  expect(
    reader(trimmed)
      .list('task')
      .filter(({ desiredState }) => desiredState <= TaskState.Running),
  ).toHaveLength(2);
});

test('the empty slot is named, not a running task (R-O21)', () => {
  const swarm = play({ managers: 1, workers: 2 }, (lab) => {
    lab.service.create('n', { image: 'n:1', replicas: 4, restart: { condition: 'none' } });
    lab.untilConverged();
    lab.node.update('worker1', { availability: 'drain' });
    lab.wait('30s');
    lab.service.scale('n', 6);
    lab.wait('30s');
  });
  const ended = reader(swarm)
    .list('task')
    .find(({ desiredState }) => desiredState > TaskState.Running);
  const { line, next } = explain(swarm.world, 'n');
  expect(line).toBe(`n runs 5 of 6 tasks: the restart policy (none) does not replace n.${ended?.slot}.`);
  expect(next).toBe('Nothing changes in the next 3 minutes.');
});

test('the eligible node without a task is named for a global service (R-O21)', () => {
  const swarm = play({ managers: 1, workers: 2 }, (lab) => {
    const restart = { condition: 'none' } as const;
    lab.image('g:1', { exits: { after: '5s', code: 3 } }, { on: 'worker2' });
    lab.service.create('g', { image: 'g:1', mode: 'global', constraints: ['node.role==worker'], restart });
    lab.wait('30s');
  });
  expect(explain(swarm.world, 'g').line).toBe(
    'g runs 1 of 2 tasks: the restart policy (none) does not replace g.worker2.',
  );
});

test('a drained node does not count as an empty slot', () => {
  const swarm = play({ managers: 1, workers: 2 }, (lab) => {
    lab.service.create('g', { image: 'g:1', mode: 'global', constraints: ['node.role==worker'] });
    lab.untilConverged();
    lab.node.update('worker2', { availability: 'drain' });
    lab.wait('30s');
  });
  expect(explain(swarm.world, 'g').line).toBe('g: it has no task on worker2.');
});

/**
 * Start-first without capacity: the new task is pending, a forced update abandons it, and a rollback reuses
 * it.
 */
function abandonTask(lab: Lab): void {
  const update = { order: 'start-first' } as const;
  lab.service.create('w', { image: 'w:1', replicas: 2, maxReplicasPerNode: 1, update, ...onWorkers });
  lab.untilConverged();
  lab.service.update('w', { image: 'w:2' });
  lab.wait('10s');
  lab.service.update('w', { force: true });
  lab.wait('10s');
  lab.service.rollback('w');
  lab.wait('30s');
}

test('an abandoned task is explained, even after a rollback; its name selects the task meant to run (R-S38)', () => {
  const swarm = play({ managers: 1, workers: 2 }, abandonTask);
  const { line, rule, nodes } = explain(swarm.world, 'w.1');
  expect(line).toBe('w.1 stays pending and is not retried: it found no node after its service was updated.');
  expect(rule?.reference).toBe('R-S38');
  expect(nodes?.some(({ rejected }) => rejected.length === 0)).toBe(true);
});

test('a pending task that is meant to stop is reported as ignored by the next leader (R-S3)', () => {
  const swarm = play({ managers: 3, workers: 1 }, (lab) => {
    lab.service.create('w', { image: 'w:1', ...onWorkers });
    lab.untilConverged();
    lab.service.update('w', { image: 'w:2', reserveCpus: 64 });
    lab.wait('10s');
    lab.service.rollback('w');
    lab.wait('2s');
    lab.crash('manager1');
    lab.wait('1m');
  });
  const waiting = reader(swarm)
    .list('task')
    .find(({ status }) => status.state === TaskState.Pending);
  const { line, rule } = explain(swarm.world, waiting?.id ?? '');
  expect(line).toBe('w.1 stays pending: it was already due to stop when this leader took over.');
  expect(rule?.reference).toBe('R-S3');
});

test('a running job names why its tasks fail, and its tasks are reported as started, not stopped (R-O59)', () => {
  const swarm = play({ managers: 1, workers: 1 }, (lab) => {
    lab.image('j:1', { exits: { after: '2s', code: 1 } });
    lab.service.create('job', { image: 'j:1', mode: 'replicated-job', replicas: 9, maxConcurrent: 2 });
    lab.wait('12s');
  });
  expect(explain(swarm.world, 'job').line).toBe('job: job.1 keeps failing with "task: non-zero exit (1)".');
  const explanation = explain(swarm.world, 'job.1');
  linkOf(explanation, /^The restart supervisor lets job\.1 start\.$/);
  expect(sentences(explanation).filter((sentence) => sentence.endsWith('to stop.'))).toEqual([]);
});

test('a task that never had a node is shut down by the scheduler and has no placement (R-O9)', () => {
  const swarm = play({ managers: 1, workers: 1 }, (lab) => {
    lab.service.create('w', { image: 'w:1', reserveCpus: 64 });
    lab.wait('5s');
    lab.service.update('w', { image: 'w:2' });
    lab.wait('5s');
  });
  const { id = '' } =
    reader(swarm)
      .list('task')
      .find(({ status }) => isTerminal(status.state)) ?? {};
  for (const subject of [id, `placement ${id}`]) {
    const explanation = explain(swarm.world, subject);
    expect(explanation.decidedBy).toBeUndefined();
    linkOf(explanation, /^The scheduler shuts down w\.1: it should stop and has no node\.$/);
  }
});

test('the control API orphans the tasks of a removed node, which is reported as removed (R-O36, R-O52)', () => {
  const swarm = play({ managers: 1, workers: 1 }, (lab) => {
    lab.service.create('db', { image: 'd:1', ...onWorkers });
    lab.service.create('agent', { image: 'a:1', mode: 'global' });
    lab.untilConverged();
    lab.node.remove('worker1', { force: true });
    lab.wait('10s');
  });
  const { id = '' } =
    reader(swarm)
      .list('task')
      .find(({ status }) => status.state === TaskState.Orphaned) ?? {};
  linkOf(
    explain(swarm.world, id),
    /^The control API marks db\.1 as orphaned, because its node was removed\.$/,
  );
  const absent = explain(swarm.world, 'why-not worker1 for agent');
  expect(absent.line).toBe('worker1 is not in the swarm, so agent has no task there.');
  linkOf(absent, /^The manager manager1 removes worker1\.$/);
  const gone = explain(swarm.world, 'agent.worker1');
  expect(gone.line).toBe('agent.worker1 is gone: it was deleted before it had ended.');
  linkOf(gone, /^The orchestrator deletes agent\.worker1\.$/);
});
