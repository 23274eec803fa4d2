import { describe, expect, it } from 'vitest';
import { millisecond, second } from '../../../src/simulation/model/duration.ts';
import { imageDigest } from '../../../src/simulation/model/images/image-behaviour.ts';
import type { HealthCheck, PortConfig } from '../../../src/simulation/model/spec.ts';
import { TaskState } from '../../../src/simulation/model/state.ts';
import { createReadyWorker, latency, reported, task, type Worker } from './worker.ts';

const attached = [{ networkId: 'net1', addresses: ['10.0.1.5/24'], aliases: [] }];

/** A worker on which `app` pulls, starts and stops instantly, unless the test's script says otherwise. */
function createScripted(script: Parameters<Worker['script']>[1] = {}): Worker {
  const worker = createReadyWorker();
  worker.script('app', {
    pull: { kind: 'time', time: 0 },
    start: { kind: 'time', time: 0 },
    stop: { kind: 'exit', after: 0, code: 0 },
    ...script,
  });
  return worker;
}

/** When a task reached a state, by its own clock. */
function reached(worker: Worker, id: string, state: TaskState): number {
  const status = worker.agent.tasks.get(id)?.task.status;
  if (status?.state !== state) throw new Error(`task is ${worker.shown(id)}`);
  return status.timestamp;
}

/** A worker with a running task, and the time since. */
function createRunning(
  script: Parameters<Worker['script']>[1] = {},
  fields: Parameters<typeof task>[1] = {},
): Worker {
  const worker = createScripted(script);
  worker.assign(task('t1', fields));
  worker.advance(second);
  return worker;
}

/** Requests a stop and returns when the agent received it. */
function stop(worker: Worker, id = 't1'): number {
  worker.desire(TaskState.Shutdown, id);
  return worker.now() + latency;
}

describe('a starting task', () => {
  it('reports accepted, preparing, prepared, starting, started (orchestration 1.3)', () => {
    const worker = createReadyWorker();
    worker.assign(task('t1'));
    worker.advance(latency);
    expect(worker.shown('t1')).toBe('320 preparing: ');
    worker.advance(10 * second);
    expect(reported(worker, 't1')).toEqual(['320 preparing: ', '448 starting: ', '512 started: ']);
    expect(worker.agent.tasks.get('t1')?.task.status.container).toMatchObject({ exitCode: 0 });
  });

  it('with an unscripted image takes 1 to 3 s to pull and a few 100 ms to start', () => {
    const worker = createReadyWorker();
    worker.assign(task('t1'), task('t2', { desiredState: TaskState.Ready }));
    const from = worker.now();
    worker.advance(10 * second);
    const prepared = reached(worker, 't2', TaskState.Ready) - from;
    expect(prepared).toBeGreaterThanOrEqual(second);
    expect(prepared).toBeLessThan(3.1 * second);
    const took = reached(worker, 't1', TaskState.Running) - from - prepared;
    expect(took).toBeGreaterThanOrEqual(100 * millisecond);
    expect(took).toBeLessThan(500 * millisecond);
  });

  it('stays ready while that is its desired state, and continues as soon as it rises (R-O5)', () => {
    const worker = createScripted();
    worker.assign(task('t1', { desiredState: TaskState.Ready }));
    worker.advance(60 * second);
    expect(worker.shown('t1')).toBe('384 prepared: ');
    worker.desire(TaskState.Running, 't1');
    worker.advance(latency);
    expect(worker.shown('t1')).toBe('512 started: ');
  });

  it('waits a second when its desired state rises during the pull, which continues (R-O6)', () => {
    const worker = createScripted({ pull: { kind: 'time', time: 5 * second } });
    worker.assign(task('t1', { desiredState: TaskState.Ready }));
    worker.advance(4.5 * second);
    worker.desire(TaskState.Running, 't1');
    const from = worker.now() + latency;
    worker.advance(3 * second);
    expect(reached(worker, 't1', TaskState.Running)).toBe(from + second);
    expect(worker.pulls).toHaveLength(1);
  });

  it('ignores an assignment that lowers its desired state or differs in status alone (R-O2, R-R180)', () => {
    const worker = createRunning();
    worker.desire(TaskState.Ready, 't1');
    worker.advance(5 * second);
    expect(worker.agent.tasks.get('t1')?.task.desiredState).toBe(TaskState.Running);
    const before = worker.reports.length;
    worker.assign(task('t1', { state: TaskState.Failed }));
    worker.advance(latency);
    expect(worker.running()).toEqual(['t1']);
    expect(worker.agent.tasks.get('t1')?.retry).toBeUndefined();
    expect(worker.reports.length).toBe(before);
  });

  it('binds host-mode ports, choosing a free one where none is given', () => {
    const port = (publishedPort: number, publishMode: 'host' | 'ingress'): PortConfig => ({
      name: '',
      protocol: 'tcp',
      targetPort: 80,
      publishedPort,
      publishMode,
    });
    const worker = createScripted();
    const spec = { mode: 'vip' as const, ports: [] };
    for (const id of ['t1', 't2', 't3']) {
      const ports = [port(0, 'host'), port(id === 't2' ? 8081 : 8080, 'host'), port(80, 'ingress')];
      worker.assign(task(id, { endpoint: { spec, virtualIps: [], ports } }));
      worker.advance(second);
    }
    const bound = (id: string) =>
      worker.agent.tasks.get(id)?.task.status.ports?.map(({ publishedPort }) => publishedPort);
    expect(bound('t1')).toEqual([32_768, 8080]);
    expect(bound('t2')).toEqual([32_769, 8081]);
    expect(worker.shown('t3')).toMatch(/Bind for 0.0.0.0:8080 failed: port is already allocated$/);
  });
});

describe('a task on a network where its node has no address (R-A53)', () => {
  const full = [{ networkId: 'net2', addresses: ['10.0.2.5/29'], aliases: [] }];

  it('is rejected after 30 s', () => {
    const worker = createScripted();
    worker.assign(task('t1', { networks: full }));
    const from = worker.now() + latency;
    worker.advance(30 * second);
    expect(worker.shown('t1')).toBe('320 preparing: ');
    worker.advance(second);
    expect(worker.shown('t1')).toBe(
      '768 preparing: node is missing network attachments, ip addresses may be exhausted',
    );
    expect(reached(worker, 't1', TaskState.Rejected)).toBe(from + 30 * second);
  });

  it('continues when the node gets one', () => {
    const worker = createScripted();
    worker.assign(task('t1', { networks: full }));
    worker.advance(29.95 * second);
    worker.agent.network.addresses.set('net2', '10.0.2.6');
    worker.advance(second);
    expect(worker.running()).toEqual(['t1']);
  });
});

describe('a task that exits by itself (R-O8)', () => {
  it.each([
    [0, '576 finished: '],
    [1, '704 started: task: non-zero exit (1)'],
    [137, '704 started: task: non-zero exit (137)'],
  ])('with code %i', (code, shown) => {
    const worker = createScripted({ run: { kind: 'exit', after: 3 * second, code } });
    worker.assign(task('t1'));
    worker.advance(10 * second);
    expect(worker.shown('t1')).toBe(shown);
    expect(worker.agent.tasks.get('t1')?.task.status.container?.exitCode).toBe(code);
    expect(reported(worker, 't1').at(-1)).toBe(shown);
  });

  it('because it runs out of memory', () => {
    const worker = createScripted({ run: { kind: 'out-of-memory', after: 3 * second } });
    worker.assign(task('t1'));
    worker.advance(10 * second);
    expect(reported(worker, 't1').at(-1)).toBe('704 started: task: non-zero exit (137)');
  });

  it('because it is killed', () => {
    const worker = createRunning();
    worker.byHand({ kind: 'node.kill', taskId: 't1' });
    worker.advance(second);
    expect(reported(worker, 't1').at(-1)).toBe('704 started: task: non-zero exit (137)');
  });

  it('because it cannot start', () => {
    const worker = createScripted({ start: { kind: 'error', text: 'exec: "x": no such file' } });
    worker.assign(task('t1'));
    worker.advance(second);
    expect(worker.shown('t1')).toBe('704 starting: starting container failed: exec: "x": no such file');
  });
});

describe('a task that is stopped', () => {
  it('is stopped about a second after the request while it runs (R-O7)', () => {
    const worker = createRunning();
    const ordered = stop(worker);
    worker.advance(10 * second);
    expect(worker.shown('t1')).toBe('640 shutdown: ');
    expect(reached(worker, 't1', TaskState.Shutdown)).toBe(ordered + second);
  });

  it('is stopped immediately while it is parked (R-O7)', () => {
    const worker = createScripted();
    worker.assign(task('t1', { desiredState: TaskState.Ready }));
    worker.advance(second);
    const ordered = stop(worker);
    worker.advance(second);
    expect(reached(worker, 't1', TaskState.Shutdown)).toBe(ordered);
  });

  it('waits 2 s more when it is attached to a network (R-O7)', () => {
    const worker = createRunning({}, { networks: attached });
    const ordered = stop(worker);
    worker.advance(10 * second);
    expect(reached(worker, 't1', TaskState.Shutdown)).toBe(ordered + 3 * second);
  });

  it('waits those 2 s even if it has never started', () => {
    const worker = createScripted();
    worker.assign(task('t1', { networks: attached, desiredState: TaskState.Ready }));
    worker.advance(second);
    const ordered = stop(worker);
    worker.advance(5 * second);
    expect(reached(worker, 't1', TaskState.Shutdown)).toBe(ordered + 2 * second);
  });

  it('does not wait those 2 s when its only network is `bridge` (R-O7)', () => {
    const bridge = [{ networkId: 'b', name: 'bridge', addresses: [], aliases: [] }];
    const worker = createRunning({}, { networks: bridge });
    const ordered = stop(worker);
    worker.advance(10 * second);
    expect(reached(worker, 't1', TaskState.Shutdown)).toBe(ordered + second);
  });

  it('is killed after the grace period, 10 s by default, when it ignores the signal (R-O7)', () => {
    const worker = createRunning({ stop: { kind: 'ignore' } });
    const ordered = stop(worker);
    worker.advance(20 * second);
    expect(reached(worker, 't1', TaskState.Shutdown)).toBe(ordered + 11 * second);
    expect(worker.agent.tasks.get('t1')?.task.status.container?.exitCode).toBe(137);
  });

  it('has its grace period truncated to whole seconds (R-O7)', () => {
    const worker = createRunning(
      { stop: { kind: 'exit', after: 2.5 * second, code: 0 } },
      { container: { stopGracePeriod: 2.9 * second } },
    );
    const ordered = stop(worker);
    worker.advance(20 * second);
    expect(reached(worker, 't1', TaskState.Shutdown)).toBe(ordered + 3 * second);
    expect(worker.agent.tasks.get('t1')?.task.status.container?.exitCode).toBe(137);
  });

  it('keeps a terminal state that it has already reached (R-O1)', () => {
    const worker = createScripted({ run: { kind: 'exit', after: second, code: 2 } });
    worker.assign(task('t1'));
    worker.advance(5 * second);
    stop(worker);
    worker.advance(5 * second);
    expect(worker.shown('t1')).toBe('704 started: task: non-zero exit (2)');
  });

  it('is shut down, not failed, when its program ends during the second before the stop', () => {
    const worker = createScripted({ run: { kind: 'exit', after: 5 * second, code: 2 } });
    worker.assign(task('t1'));
    worker.advance(4.5 * second);
    stop(worker);
    worker.advance(5 * second);
    expect(worker.shown('t1')).toBe('640 shutdown: ');
  });

  it('leaves the node when it is removed, and its container follows once stopped (R-R178, R-O32)', () => {
    const worker = createRunning({ stop: { kind: 'exit', after: 3 * second, code: 0 } });
    worker.unassign('t1');
    worker.advance(2 * second);
    expect(worker.shown('t1')).toBe('none');
    expect(worker.disk.has('task/t1')).toBe(false);
    expect(worker.running()).toEqual(['t1']);
    worker.advance(2 * second);
    expect(worker.agent.containers.size).toBe(0);
  });

  it('that is reassigned meanwhile waits until the old container is removed', () => {
    const worker = createRunning({ stop: { kind: 'ignore' } });
    worker.unassign('t1');
    worker.assign(task('t1'));
    worker.advance(9 * second);
    expect(worker.shown('t1')).toBe('320 preparing: ');
    worker.advance(3 * second);
    expect(worker.shown('t1')).toBe('512 started: ');
    expect(worker.running()).toEqual(['t1']);
  });

  it('survives an incremental message that omits it, but not a complete one (R-R178, M-70)', () => {
    const worker = createRunning();
    worker.assign(task('t2'));
    worker.advance(second);
    expect(worker.running()).toEqual(['t1', 't2']);
    worker.changeLeader();
    worker.unassign('t1');
    worker.advance(15 * second);
    expect(worker.running()).toEqual(['t2']);
  });
});

describe('images', () => {
  it('with different digests are different images, whatever their tag', () => {
    const worker = createReadyWorker();
    worker.assign(task('t1'));
    worker.advance(5 * second);
    worker.assign(task('t2', { container: { image: `app:latest@sha256:${'0'.repeat(64)}` } }));
    worker.advance(latency);
    expect(worker.shown('t2')).toBe('320 preparing: ');
    worker.advance(5 * second);
    expect(worker.shown('t2')).toBe('512 started: ');
    expect(worker.pulls).toHaveLength(2);
  });

  it('are pulled once for concurrent tasks, and not again for a reference with their digest', () => {
    const worker = createReadyWorker();
    worker.assign(task('t1'), task('t2'));
    worker.advance(5 * second);
    worker.assign(task('t3', { container: { image: `docker.io/library/app:latest@${imageDigest('app')}` } }));
    worker.advance(latency);
    expect(worker.shown('t3')).toBe('448 starting: ');
    expect(worker.pulls).toHaveLength(1);
    worker.crash();
    worker.assign(task('t4'));
    worker.advance(second);
    expect(worker.pulls).toHaveLength(2);
    const digest = imageDigest('app');
    expect([...worker.images.values()]).toEqual([
      { digest, name: 'app:latest', references: ['app:latest', `app@${digest}`] },
    ]);
  });

  // `pullImage` in moby's daemon/cluster/executor/container/adapter.go skips only images that are pinned and
  // present.
  it('R-O132: are pulled again for each task that names a tag, which may have moved', () => {
    const worker = createScripted({ pull: { kind: 'time', time: 5 * second } });
    worker.assign(task('t1'));
    worker.advance(6 * second);
    const built = (): string | undefined => worker.context.findImage('app')?.digest;
    const old = built();
    worker.assign(task('t2'));
    worker.advance(second);
    // The layers are present, so the registry's digest is enough.
    expect(worker.shown('t2')).toBe('512 started: ');
    expect(built()).toBe(old);
    worker.script('app', { content: 'new', pull: { kind: 'time', time: 5 * second } });
    worker.assign(task('t3'));
    worker.advance(second);
    expect(worker.shown('t3')).toBe('320 preparing: ');
    worker.advance(5 * second);
    expect(worker.shown('t3')).toBe('512 started: ');
    expect(built()).not.toBe(old);
  });

  // `Prepare` in controller.go logs why a pull failed; the text is that of `ErrImageDoesNotExist` in moby's
  // daemon/images/image.go.
  it.each([
    { pull: { kind: 'denied' } },
    { pull: { kind: 'unknown' } },
    { platforms: [{ os: 'linux', architecture: 'arm64' }] },
  ] as const)('that cannot be pulled reject the task with "No such image": %j', (script) => {
    const worker = createScripted();
    worker.script('app', script);
    worker.assign(task('t1'));
    worker.advance(second);
    expect(worker.shown('t1')).toBe('768 preparing: No such image: app:latest');
    expect(reported(worker, 't1').at(-1)).toBe('768 preparing: No such image: app:latest');
  });

  it('whose pull fails with a machine error reject the task with that error', () => {
    const worker = createScripted({ pull: { kind: 'error', text: 'no space left on device' } });
    worker.assign(task('t1'));
    worker.advance(second);
    expect(worker.shown('t1')).toBe('768 preparing: no space left on device');
  });

  it.each([
    ['', 768],
    // What a client sends that is not logged in: {}, and {"username":""}.
    ['e30=', 768],
    ['eyJ1c2VybmFtZSI6IiJ9', 768],
    ['no base 64', 768],
    ['eyJ1c2VybmFtZSI6Im1lIn0=', 512],
  ])('that are private are pulled only with credentials: %j', (registryAuth, state) => {
    const worker = createScripted();
    worker.script('app', { pull: { kind: 'private' } });
    worker.assign(task('t1', { container: { registryAuth } }));
    worker.advance(5 * second);
    expect(worker.shown('t1')).toMatch(
      state === 512 ? /^512 started/ : /^768 preparing: No such image: app:latest$/,
    );
  });

  it('that are private are not denied to one task because another has no credentials', () => {
    const worker = createScripted();
    worker.script('app', { pull: { kind: 'private' } });
    worker.assign(task('t1'), task('t2', { container: { registryAuth: 'eyJ1c2VybmFtZSI6Im1lIn0=' } }));
    worker.advance(5 * second);
    expect([worker.shown('t1'), worker.shown('t2')]).toEqual([
      '768 preparing: No such image: app:latest',
      '512 started: ',
    ]);
  });

  it('missing from the registry reject the task, unless the node has them', () => {
    const worker = createScripted();
    worker.assign(task('t1'));
    worker.advance(second);
    worker.registry.missing.set('app:latest', 'denied');
    worker.registry.missing.set('other:1', 'unknown');
    worker.assign(task('t2'), task('t3', { container: { image: 'other:1' } }));
    worker.advance(second);
    expect(worker.shown('t2')).toBe('512 started: ');
    expect(worker.shown('t3')).toBe('768 preparing: No such image: other:1');
  });

  it('cannot be pulled from a registry that is down', () => {
    const worker = createScripted();
    worker.registry.down = true;
    worker.assign(task('t1', { container: { image: 'reg.example.com/team/app:2' } }));
    worker.advance(second);
    expect(worker.shown('t1')).toBe('768 preparing: No such image: reg.example.com/team/app:2');
  });

  it('time out when the registry is not reached within 15 s', () => {
    const worker = createScripted();
    worker.lost = (what) => what === 'pull';
    worker.assign(task('t1'));
    worker.advance(latency + 15 * second - 1);
    expect(worker.shown('t1')).toBe('320 preparing: ');
    worker.advance(1);
    expect(worker.shown('t1')).toBe('768 preparing: No such image: app:latest');
  });

  it('fail when the registry goes down during the transfer', () => {
    const worker = createScripted({ pull: { kind: 'time', time: 10 * second } });
    worker.assign(task('t1'));
    worker.advance(5 * second);
    worker.registry.down = true;
    worker.advance(6 * second);
    expect(worker.shown('t1')).toBe('768 preparing: No such image: app:latest');
  });

  it('are not stored from a reply to another pull', () => {
    const worker = createScripted({ pull: { kind: 'time', time: 10 * second } });
    worker.assign(task('t1'));
    worker.advance(second);
    worker.event({ kind: 'registry.pulled', id: 0, image: 'app', digest: 'sha256:0' });
    expect(worker.shown('t1')).toBe('320 preparing: ');
  });

  it('are requested again when a transfer never ends, and time out when nothing arrives', () => {
    const worker = createScripted({ pull: { kind: 'time', time: 5 * second } });
    worker.assign(task('t1'));
    worker.advance(4 * second);
    worker.lost = (what) => what === 'pull';
    worker.advance(2 * second);
    worker.lost = () => false;
    worker.advance(20 * second);
    expect(worker.shown('t1')).toBe('512 started: ');
    expect(worker.pulls.map(({ at }) => at)).toEqual([
      second + latency,
      // 15 s after the announced end, plus the latency of two messages.
      second + 3 * latency + 20 * second,
    ]);

    worker.script('late', { pull: { kind: 'time', time: 5 * second } });
    worker.assign(task('t2', { container: { image: 'late' } }));
    worker.advance(second);
    worker.lost = (what) => what === 'pull';
    worker.advance(34 * second);
    expect(worker.shown('t2')).toBe('320 preparing: ');
    worker.advance(second);
    expect(worker.shown('t2')).toBe('768 preparing: No such image: late:latest');
  });

  it('may take longer than 15 s once the registry has replied', () => {
    const worker = createScripted({ pull: { kind: 'time', time: 120 * second } });
    worker.assign(task('t1'));
    worker.advance(121 * second);
    expect(worker.shown('t1')).toBe('512 started: ');
  });
});

describe('a health check', () => {
  const check: HealthCheck = {
    test: ['CMD', 'true'],
    interval: 5 * second,
    timeout: 2 * second,
    retries: 3,
    startPeriod: 0,
    startInterval: 0,
  };
  const withCheck = (changes: Partial<HealthCheck> = {}) => ({
    container: { healthCheck: { ...check, ...changes } },
  });

  it('keeps the task starting until the first healthy probe (R-O8)', () => {
    const worker = createScripted();
    worker.assign(task('t1', withCheck()));
    const from = worker.now();
    worker.advance(4 * second);
    expect(worker.shown('t1')).toBe('448 starting: ');
    worker.advance(2 * second);
    // The assignment, the pull and its reply have each taken one latency.
    expect(reached(worker, 't1', TaskState.Running)).toBe(from + 5 * second + 3 * latency);
  });

  it('does not count failures in the start period, where probes are more frequent', () => {
    const worker = createScripted({ health: { kind: 'passes', after: 29 * second } });
    worker.assign(task('t1', withCheck({ startPeriod: 40 * second, startInterval: 2 * second, retries: 1 })));
    worker.advance(29 * second);
    expect(worker.shown('t1')).toBe('448 starting: ');
    worker.advance(2 * second);
    expect(worker.shown('t1')).toBe('512 started: ');
  });

  // moby/daemon/health.go, `handleProbeResult`: `result.Start.Sub(c.State.StartedAt)`.
  it('counts by its start time, even if it ends after the start period', () => {
    const worker = createScripted({
      health: { kind: 'passes', after: 0, until: 0 },
      stop: { kind: 'ignore' },
    });
    worker.assign(task('t1', withCheck({ startPeriod: 6 * second, startInterval: 5 * second, retries: 1 })));
    // The second probe begins at 12 s.
    worker.advance(13 * second);
    expect(worker.agent.containers.get('t1')?.health.status).toBe('starting');
    worker.advance(2 * second);
    expect(worker.agent.containers.get('t1')?.health.status).toBe('unhealthy');
  });

  it('that never passes fails the task as it starts', () => {
    const worker = createScripted({ health: { kind: 'never' }, stop: { kind: 'ignore' } });
    worker.assign(task('t1', withCheck()));
    worker.advance(15 * second);
    expect(worker.shown('t1')).toBe('448 starting: ');
    worker.advance(11 * second);
    expect(worker.shown('t1')).toBe(
      '704 starting: task: non-zero exit (137): dockerexec: unhealthy container',
    );
  });

  it('is not repeated once the container is unhealthy', () => {
    const worker = createScripted({
      health: { kind: 'passes', after: 8 * second },
      stop: { kind: 'ignore' },
    });
    worker.assign(task('t1', withCheck({ retries: 1 })));
    worker.advance(20 * second);
    expect(worker.shown('t1')).toBe(
      '704 starting: task: non-zero exit (137): dockerexec: unhealthy container',
    );
  });

  it('that turns unhealthy kills a hung program and fails the task (R-O8, O-E53)', () => {
    const worker = createReadyWorker();
    worker.assign(task('t1', withCheck()));
    worker.advance(20 * second);
    expect(worker.shown('t1')).toBe('512 started: ');
    worker.byHand({ kind: 'node.hang', taskId: 't1' });
    // Three probes of 2 s, 5 s apart, then 10 s of grace.
    worker.advance(3 * 7 * second + 10 * second);
    expect(worker.shown('t1')).toBe(
      '704 started: task: non-zero exit (137): dockerexec: unhealthy container',
    );
  });

  it('that turns unhealthy completes a task whose program exits with 0 (R-O8, O-E53)', () => {
    const worker = createScripted({ health: { kind: 'passes', after: 0, until: 12 * second } });
    worker.assign(task('t1', withCheck({ retries: 1 })));
    worker.advance(40 * second);
    expect(worker.shown('t1')).toBe('576 finished: ');
  });

  it('of the image applies when the service has none, and can be disabled', () => {
    const worker = createScripted({ healthCheck: check, health: { kind: 'never' } });
    worker.assign(task('t1'), task('t2', { container: { healthCheck: { ...check, test: ['NONE'] } } }));
    worker.advance(2 * second);
    expect(worker.shown('t1')).toBe('448 starting: ');
    expect(worker.shown('t2')).toBe('512 started: ');
  });

  // moby/daemon/commit.go, `merge`.
  it('of the image fills in the fields that the service leaves unset', () => {
    const worker = createScripted({ healthCheck: { ...check, retries: 7 } });
    const open = { test: [], interval: 0, timeout: 0, retries: 0, startPeriod: 0, startInterval: 0 };
    worker.assign(task('t1', { container: { healthCheck: { ...open, interval: 9 * second } } }));
    worker.advance(second);
    expect(worker.agent.containers.get('t1')?.healthCheck).toMatchObject({
      test: ['CMD', 'true'],
      interval: 9 * second,
      timeout: 2 * second,
      retries: 7,
    });
  });
});

describe('secrets and configs', () => {
  it('are kept while they are assigned, and lost in a crash (R-R190)', () => {
    const worker = createReadyWorker();
    const file = (id: string) => ({ id, spec: { name: id, labels: [], data: '' } });
    const both = ['a', 'b'].map(file);
    worker.deliverChange(3, 1, { secrets: both, configs: both });
    worker.deliverChange(4, 2, { removedSecrets: ['a'], removedConfigs: ['a'] });
    expect([...worker.agent.secrets.keys()]).toEqual(['b']);
    expect([...worker.agent.configs.keys()]).toEqual(['b']);
    worker.crash();
    expect(worker.agent.secrets.size).toBe(0);
  });

  it('are removed when a complete set does not list them', () => {
    const worker = createReadyWorker();
    worker.agent.secrets.set('old', { id: 'old', spec: { name: 'old', labels: [], data: '' } });
    worker.changeLeader();
    worker.advance(10 * second);
    expect(worker.agent.secrets.size).toBe(0);
  });
});
