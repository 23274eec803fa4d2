// A reference model of a container's run: it starts, is probed, stops and exits when its image's profile and its
// settings say, and with the exit code that they imply (R-O7, R-O8). The exit of a command is not predicted, and
// a run is no longer followed once a user has interfered with it.

import { bridgeOf } from '../../agent/bridge.ts';
import { type Container, isUp } from '../../agent/container.ts';
import type { ProbeResult } from '../../agent/health.ts';
import { memoryKills } from '../../agent/memory.ts';
import type { AgentState } from '../../agent/state.ts';
import type { NodeMemory } from '../../cluster/types.ts';
import { millisecond, second } from '../../model/duration.ts';
import { Clocks } from '../harness/clocks.ts';
import { affectedItems, taskOf } from '../harness/event-scope.ts';
import { type Invariant, memoryOf } from '../harness/invariant.ts';

const killedExitCode = 137;
const drainTime = 2 * second;
const defaultStartTime = [100 * millisecond, 500 * millisecond] as const;
const defaultStopTime = [50 * millisecond, 250 * millisecond] as const;

/** The shortest and the longest time that something may take, in microseconds. */
type Span = readonly [number, number];

/** A run of a task's container as last seen. Times are virtual. */
interface Run {
  readonly createdAt: number;
  phase: Container['phase'];
  /** When the phase began. */
  since: number;
  /** Whether the image's profile alone decides how the running program ends. */
  isScripted?: boolean;
  stoppedAt?: number;
  probe?: ProbeResult;
  /** When the last probe ended, and what the probes so far imply. */
  probedAt?: number;
  failures: number;
  hasPassed: boolean;
}

export const containerRuns: Invariant = {
  id: 'agent/container-runs',
  name: 'a container starts, is probed and exits at the times and with the code that its image and its settings imply',
  watch(assert, { world }) {
    const clocks = new Clocks(world);
    const runs = new WeakMap<Container, Run>();
    /** The containers that were there before watching began, or that a user has interfered with. */
    const skipped = new WeakSet<Container>();

    function findWrongTime(host: string, what: string, since: number, [min, max]: Span): string | undefined {
      const taken = world.now - since;
      if (clocks.wasPausedSince(host, since)) return undefined;
      const isInTime =
        clocks.minDuration(min, since) - millisecond <= taken &&
        taken <= clocks.maxDuration(max, since) + millisecond;
      return isInTime
        ? undefined
        : `${what} after ${taken} us, not ${min === max ? min : `${min} to ${max}`} us`;
    }

    function findWrongExit(
      host: string,
      container: Container,
      { since, stoppedAt }: Run,
      isOwnEnd: boolean,
    ): string | undefined {
      const { run } = container.behaviour;
      let expected: Exit | undefined;
      if (isOwnEnd && container.refusal !== undefined)
        expected = { code: container.refusal.exitCode ?? 1, after: refusalTime };
      else if (isOwnEnd && run !== undefined && run.kind !== 'forever')
        expected = { code: run.kind === 'exit' ? run.code : killedExitCode, after: [run.after, run.after] };
      else if (stoppedAt !== undefined && stoppedAt > since) expected = exitOnStop(container);
      else if (stoppedAt === undefined) return 'exits for no reason';
      if (expected === undefined) return undefined;
      if (container.exitCode !== expected.code)
        return `exits with ${container.exitCode}, not ${expected.code}`;
      return findWrongTime(host, 'exits', isOwnEnd ? since : (stoppedAt ?? since), expected.after);
    }

    function findWrongProbe(
      host: string,
      container: Container,
      run: Run,
      probe: ProbeResult,
    ): string | undefined {
      const { healthCheck: check, health, behaviour, startedAt } = container;
      if (check === undefined) return 'is probed without a health check';
      const uptime = probe.start - startedAt;
      const script = behaviour.health;
      const passes =
        script?.kind === 'passes' &&
        uptime >= script.after &&
        uptime < (script.until ?? Number.POSITIVE_INFINITY);
      if (script !== undefined && probe.command === undefined && passes !== (probe.result === 'passed'))
        return `has a probe that ${probe.result}`;
      const wasStarting = !run.hasPassed && (run.probe?.end ?? startedAt) - startedAt < check.startPeriod;
      const interval = wasStarting ? check.startInterval : check.interval;
      const timing = findWrongTime(host, 'is probed', run.probedAt ?? run.since, [
        interval,
        interval + check.timeout,
      ]);
      run.probe = probe;
      run.probedAt = world.now;
      run.hasPassed ||= probe.result === 'passed';
      if (probe.result === 'passed') run.failures = 0;
      else if (run.hasPassed || uptime >= check.startPeriod) run.failures += 1;
      const expected = run.failures >= check.retries ? 'unhealthy' : run.hasPassed ? 'healthy' : 'starting';
      return timing ?? (health.status === expected ? undefined : `is ${health.status}, not ${expected}`);
    }

    function follow(
      memory: NodeMemory,
      host: string,
      container: Container,
      timer: string | undefined,
    ): string | undefined {
      const { phase, stopping, probes, behaviour } = container;
      // Stop following a server that waits for a lock, because other containers decide what it does.
      if (container.refusal?.reason === 'locked') runs.delete(container);
      let run = runs.get(container);
      if (run === undefined) {
        if (phase !== 'starting' || container.starts > 1 || skipped.has(container)) return undefined;
        run = { phase, createdAt: world.now, since: world.now, failures: 0, hasPassed: false };
        runs.set(container, run);
        return findMissingResource(memory, container);
      }
      if (stopping !== undefined) run.stoppedAt ??= world.now;
      let violation: string | undefined;
      const probe = probes.log.at(-1);
      if (
        probe !== undefined &&
        probe !== run.probe &&
        behaviour.needs === undefined &&
        !clocks.haveJumpedSince(run.createdAt)
      )
        violation = findWrongProbe(host, container, run, probe);
      if (phase === run.phase) return violation;
      if (phase === 'running') {
        const { start } = behaviour;
        violation ??=
          start?.kind === 'error'
            ? 'runs although its start fails'
            : findWrongTime(
                host,
                'runs',
                run.since,
                start === undefined ? defaultStartTime : [start.time, start.time],
              );
        run.isScripted = container.commands === undefined && behaviour.needs === undefined;
      } else if (
        run.isScripted === true &&
        timer !== undefined &&
        !memoryKills.some((kill) => kill === timer)
      )
        violation ??= findWrongExit(host, container, run, timer === (container.refusal ? 'quit' : 'ended'));
      run.phase = phase;
      run.since = world.now;
      return violation;
    }

    function report(host: string, { config }: Container, violation: string | undefined): void {
      assert(violation === undefined, () => `container ${config.name} on ${host} ${violation}`);
    }

    function checkRun(memory: NodeMemory, host: string, container: Container, timer?: string): void {
      if (container.taskId !== '') report(host, container, follow(memory, host, container, timer));
    }

    return {
      fault(fault) {
        clocks.recordFault(fault);
        if (fault.kind !== 'restart') return;
        // An agent resumes its tasks when it boots, which is not an event of the node.
        const memory = memoryOf(world, fault.host);
        if (memory === undefined) return;
        for (const container of memory.agent?.containers.values() ?? [])
          checkRun(memory, fault.host, container);
      },
      existingNode({ agent }) {
        for (const container of agent?.containers.values() ?? []) skipped.add(container);
      },
      node(memory, host, body) {
        if (
          memory.agent === undefined ||
          (body.kind === 'reply' && body.reply.method !== 'dispatcher.assignments')
        )
          return;
        const key = taskOf(body);
        for (const container of affectedItems(memory.agent.containers, key)) {
          if (key !== undefined && body.kind.startsWith('node.')) {
            skipped.add(container);
            runs.delete(container);
            if (body.kind === 'node.kill' && isUp(container))
              report(host, container, 'survives `docker kill`');
          } else checkRun(memory, host, container, body.kind === 'agent.container' ? body.what : undefined);
        }
      },
    };
  },
};

interface Exit {
  readonly code: number;
  readonly after: Span;
}

/** How long a well-known server runs if it refuses its settings. */
const refusalTime: Span = [100 * millisecond, 100 * millisecond];

/** How a running program ends when its task stops it; undefined if it is unhealthy, and so may not react. */
function exitOnStop({ behaviour: { stop }, grace, networked, health }: Container): Exit | undefined {
  const exit = (code: number, [min, max]: Span): Exit => {
    const drain = networked ? drainTime : 0;
    return { code, after: [drain + min, drain + max] };
  };
  if (stop?.kind === 'exit' && stop.after < grace) return exit(stop.code, [stop.after, stop.after]);
  if (stop !== undefined || grace === 0) return exit(killedExitCode, [grace, grace]);
  return health.status === 'unhealthy' ? undefined : exit(0, defaultStopTime);
}

/** Checks that a starting container has its files and volumes, and an address and ports of its own. */
function findMissingResource({ agent, volumeInfo }: NodeMemory, container: Container): string | undefined {
  const { secrets = [], configs = [] } = agent?.tasks.get(container.taskId)?.task.spec.container ?? {};
  const files = [...secrets, ...configs].filter(({ runtime }) => !runtime).length;
  if (container.files.length !== files)
    return `has ${container.files.length} of its ${files} secrets and configs`;
  const mount = container.mounts.find(({ type, source }) => type === 'volume' && !volumeInfo.has(source));
  if (mount !== undefined) return `starts without its volume ${mount.source}`;
  return agent && findConflict(agent, container);
}

function findConflict({ containers }: AgentState, container: Container): string | undefined {
  const { bridgeNumber, config, ports } = container;
  if (bridgeNumber === undefined) return bridgeOf(container) && 'has no address on its bridge';
  if (config.ports.some(({ publishedPort }) => publishedPort !== 0) && ports.length === 0)
    return 'has none of its ports';
  for (const other of containers.values()) {
    if (
      other !== container &&
      other.bridgeNumber === bridgeNumber &&
      isUp(other) &&
      bridgeOf(other) === bridgeOf(container)
    )
      return `has the address of container ${other.config.name}`;
  }
  return undefined;
}
