// Lists everything that a service is waiting for at one moment, as its components report it (cluster/waits.ts).
// phases.ts then decides which of those waits determined the length of an outage.

import { hangs } from '../../../simulation/agent/network/serve.ts';
import type { SwarmState } from '../../../simulation/cluster/swarm-view.ts';
import {
  agentWaitOf,
  heartbeatWaitOf,
  startWaitsOf,
  updaterWaitOf,
} from '../../../simulation/cluster/waits.ts';
import { shortImage } from '../../../simulation/docker/output/tasks.ts';
import { defaultStopGracePeriod } from '../../../simulation/model/defaults.ts';
import { second } from '../../../simulation/model/duration.ts';
import { isJob } from '../../../simulation/model/job.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { taskName } from '../../../simulation/model/task-name.ts';
import type { Obstacle } from '../cause/cause.ts';
import { balancerWithDeadBackend, type Question, serviceCause, wantedSlots } from '../cause/cause-of.ts';
import { ownObstacleOf, restartObstacle } from '../cause/obstacles.ts';
import { machineOutage } from '../cause/outages.ts';
import { silenceOf } from '../cause/silence.ts';
import { containerOf, machineOf, runs, type ServiceScope, type Slot, slotsOf } from '../cause/slots.ts';
import { quorumCause } from '../cause/votes.ts';
import { isYetToComplete, shouldRun } from '../converged.ts';
import { hasStarted, startTimeOf } from '../programs.ts';
import {
  crashLoopWait,
  nodeWait,
  restartWait,
  stoppedUpdateWait,
  tooFewWantedWait,
} from './lasting-waits.ts';
import type { PhaseSetting, Wait } from './phases.ts';

export const balancerInterval = 'lab balancer --health-interval';

/** A task runs for a moment, but its crash may continue the outage. */
export const shortRun: Wait = { kind: 'short run', slot: '', id: '' };

type Step = Omit<Wait, 'slot' | 'id'> & { readonly id?: string };

interface Scope extends ServiceScope {
  /** The wait for a quorum or an election. Set only while the managers cannot commit anything. */
  readonly quorum: Step | undefined;
  readonly about: Question['about'];
}

export function waitsOf(swarm: SwarmState, question: Question): readonly Wait[] {
  const quorum = quorumStep(swarm);
  const state = swarm.state();
  const service = state?.findByName('service', question.service ?? '');
  const ofService = (step: Step | undefined): Wait[] => (step ? [{ ...step, slot: '', id: '' }] : []);
  if (state === undefined || service === undefined) return ofService(quorum);
  const scope = { swarm, state, service, quorum, about: question.about };
  if (scope.about === 'surplus') return ofService(surplusStep(scope, question));
  const slots = wantedSlots(scope, slotsOf(scope)).map((slot) => ({ slot, ...slotWaits(scope, slot) }));
  // A container that the managers have given up still counts while it runs, so prefer the waits of the other slots.
  const isHeld = ({ slot }: { readonly slot: Slot }) =>
    scope.about === undefined && !slot.some(shouldRun) && runs(scope, slot[0]);
  const deciding = slots.some((each) => !each.serves && !isHeld(each))
    ? slots.filter((each) => !isHeld(each))
    : slots;
  const waits = deciding.flatMap((each) => each.waits);
  const hasHostPort = service.spec.endpoint?.ports.some(({ publishMode }) => publishMode === 'host');
  if (scope.about === 'serving' && slots.some(({ serves }) => serves)) return [...waits, shortRun];
  if (scope.about === 'requests' && slots.some(({ serves }) => serves))
    // While a task serves, requests fail only at tasks that receive them before they are ready or after they are lost.
    return waits.some(({ kind }) => kind === 'program start' || kind === 'dependency' || kind === 'hang')
      ? waits
      : [
          ...waits.filter(({ kind }) => hasHostPort || (kind !== 'no node' && kind !== 'not restarted')),
          ...ofService(routingStep(swarm)),
        ];
  return waits.length > 0 ? waits : ofService(serviceStep(scope, question));
}

function quorumStep(swarm: SwarmState): Step | undefined {
  const cause = quorumCause(swarm);
  return (
    cause && (cause.kind === 'no quorum' ? { kind: 'no quorum', isLasting: true } : { kind: 'election' })
  );
}

function routingStep(swarm: SwarmState): Step {
  const balancer = balancerWithDeadBackend(swarm);
  if (balancer === undefined) return { kind: 'routing' };
  return {
    kind: 'load balancer',
    awaited: balancer.name,
    ...settingOf(balancerInterval, balancer.checkEvery),
  };
}

function settingOf(setting: PhaseSetting, microseconds: number): Pick<Step, 'setting' | 'value'> {
  return { setting, value: microseconds / second };
}

/** What a service waits for when none of its tasks is waiting. */
function serviceStep(scope: Scope, question: Question): Step | undefined {
  const cause = serviceCause(scope, question);
  if (cause.kind === 'too few wanted') return tooFewWantedWait(scope.service, cause.outages);
  if (cause.kind === 'update stopped' && scope.service.updateStatus?.state !== 'rollback_started')
    return stoppedUpdateWait(cause);
  if (cause.kind === 'silent manager') return { kind: 'silent manager', awaited: cause.machine };
  const [awaited] = (cause.kind === 'updating' && cause.lost?.outages[0]?.machines) || [];
  if (awaited !== undefined) return { kind: 'machine', awaited, isLasting: true };
  const pause = updaterWaitOf(scope.swarm, scope.service.id);
  if (pause === undefined)
    return scope.quorum ?? (cause.kind === 'updating' ? { kind: 'scheduling' } : undefined);
  const flag = `--${pause.isRollback ? 'rollback' : 'update'}-${pause.decidedBy}` as const;
  return { kind: `update ${pause.kind}`, ...settingOf(flag, pause.setting) };
}

/** The wait that keeps a surplus container of the service running. */
function surplusStep(scope: Scope, question: Question): Step | undefined {
  const cause = serviceCause(scope, question);
  if (cause.kind !== 'surplus') return undefined;
  if (cause.isCutOff) return { kind: 'machine', awaited: cause.machine, isLasting: true };
  const stop = stopStep(scope, cause.task);
  return {
    task: cause.name,
    ...(stop ? { ...stop, awaited: cause.name } : (scope.quorum ?? { kind: 'scheduling' })),
  };
}

function slotWaits(scope: Scope, slot: Slot): { readonly serves: boolean; readonly waits: readonly Wait[] } {
  const wanted = slot.filter(shouldRun);
  const tasks = (wanted.length > 0 ? wanted : [slot[0]]).map((task) => ({
    task,
    steps: stepsOf(
      scope,
      task,
      wanted.length > 0 ? ownObstacleOf(scope, task, slot) : restartObstacle(scope, task),
    ),
  }));
  const serves = tasks.some(({ steps }) => steps.length === 0);
  // The new task of a start-first update adds nothing to the count of its slot.
  const counted = serves && scope.about === undefined ? [] : tasks;
  const waitOf = (task: Task, step: Step, id: string): Wait => ({
    task: taskName(task, machineOf(scope, task)),
    attempt: task.id,
    version: task.specVersion,
    ...step,
    slot: String(task.slot || task.nodeId),
    id,
  });
  const waits = counted.flatMap(({ task, steps }) =>
    steps.map((step) => waitOf(task, step, `${task.id} ${step.id ?? ''}`)),
  );
  const loop = serves ? undefined : crashLoopWait(scope, slot);
  if (loop !== undefined) waits.push(waitOf(slot[0], loop, String(slot[0].specVersion)));
  return { serves, waits };
}

/** Empty if the task serves. */
function stepsOf(scope: Scope, task: Task, obstacle: Obstacle | undefined): readonly Step[] {
  if (obstacle === undefined)
    return scope.about === 'requests' || scope.about === 'serving' ? requestSteps(scope, task) : [];
  const { delay, oldTaskId } = startWaitsOf(scope.swarm, task.id);
  const old = scope.state.get('task', oldTaskId ?? '');
  const parked: readonly Step[] = [
    ...(delay
      ? [
          {
            kind: 'restart delay',
            ...settingOf('--restart-delay', delay.setting),
            timer: delay.timer,
          } as const,
        ]
      : []),
    ...(old ? [stopStep(scope, old) ?? linkStep(scope, old) ?? { kind: 'old task' }] : []),
  ];
  const own = ownStep(scope, task, obstacle);
  const isPrepared = task.desiredState === TaskState.Ready && containerOf(scope, task) !== undefined;
  // The program starts up concurrently with the wait for its first probe.
  if (own?.kind === 'health check') return [own, programStep(scope, task) ?? []].flat();
  if (own !== undefined) return [...parked, own];
  const link = scope.quorum ?? linkStep(scope, task);
  // A prepared task needs nothing else from the managers, and a lost task is replaced only after its delayed start.
  const isLost = obstacle.kind === 'undecided' || (obstacle.kind === 'not noticed' && link === undefined);
  return parked.length > 0 && (isPrepared || isLost) ? parked : [...parked, link ?? { kind: 'scheduling' }];
}

/** Why requests fail at a container that runs and is healthy. */
function requestSteps(scope: Scope, task: Task): readonly Step[] {
  const container = containerOf(scope, task);
  if (scope.about === 'requests' && machineOutage(scope.swarm, machineOf(scope, task)) === 'cut off')
    return [scope.quorum ?? linkStep(scope, task) ?? { kind: 'scheduling' }];
  if (container === undefined || !hangs(scope.swarm.world.now, container)) return [];
  const { healthCheck } = container;
  return [
    {
      kind: 'hang',
      ...(healthCheck ? settingOf('--health-interval', healthCheck.interval) : { isLasting: true }),
    },
  ];
}

/** The task's own wait. Undefined if the next step is up to the managers. */
function ownStep(scope: Scope, task: Task, obstacle: Obstacle): Step | undefined {
  const agent = agentWaitOf(scope.swarm, machineOf(scope, task), task.id);
  switch (obstacle.kind) {
    case 'no node':
      return nodeWait(scope, task);
    case 'not restarted':
      return restartWait(scope, task, obstacle.refusal);
    case 'no address':
    case 'paused':
      return { kind: obstacle.kind, isLasting: true };
    case 'not retried':
      return { kind: 'no node', isLasting: true };
    case 'dependency':
      return obstacle.exits ? { kind: 'other' } : { kind: 'dependency', awaited: obstacle.address };
    case 'program starts':
      return programStep(scope, task);
    case 'health check': {
      if (agent?.kind !== 'probe') return stopStep(scope, task) ?? { kind: 'health check', isLasting: true };
      const flag = agent.isStartInterval ? '--health-start-interval' : '--health-interval';
      const probe = {
        kind: 'health check',
        id: String(agent.number),
        ...settingOf(flag, agent.interval),
      } as const;
      // If probes fail because the program is not listening yet, blame its startup and not the probe interval.
      return (agent.number > 0 && !agent.wasPaused && programStep(scope, task)) || probe;
    }
    case 'starting':
      if (agent?.kind === 'pull') return { kind: 'pull', awaited: shortImage(task.spec.container.image) };
      if (agent?.kind === 'overlay join') return { kind: agent.kind, awaited: agent.race.overlay };
      return agent?.kind === 'container start' ? { kind: 'container start' } : undefined;
    default:
      return undefined;
  }
}

/** Undefined once the program listens. */
function programStep(scope: Scope, task: Task): Step | undefined {
  const [machine, container] = [machineOf(scope, task), containerOf(scope, task)];
  if (container === undefined || hasStarted({ machine, container }, scope.swarm.world)) return undefined;
  return {
    kind: 'program start',
    endsAt: Math.ceil(startTimeOf({ machine, container }, scope.swarm.world)),
  };
}

function stopStep(scope: Scope, task: Task): Step | undefined {
  const machine = machineOf(scope, task);
  const wait = agentWaitOf(scope.swarm, machine, task.id);
  // On a frozen machine, the grace period does not pass.
  if (wait?.kind !== 'stop' || scope.swarm.world.isPaused(machine)) return undefined;
  if (wait.grace === undefined) return { kind: 'old task' };
  const [old, present] = [task.spec, scope.service.spec.task].map(
    ({ container }) => container.stopGracePeriod ?? defaultStopGracePeriod,
  );
  return {
    kind: 'old task',
    ...settingOf('--stop-grace-period', wait.grace),
    ...(old !== present && { isOldValue: true }),
  };
}

/** The wait for a task's unreachable agent. Undefined if the agent is connected, or the task was given up. */
function linkStep(scope: Scope, task: Task): Step | undefined {
  const { swarm, service } = scope;
  const awaited = machineOf(scope, task);
  if (awaited === '') return undefined;
  if (silenceOf(swarm, awaited) !== undefined) return { kind: 'silent manager', awaited };
  const isConnected = swarm.memoryOf(awaited)?.agent?.session.phase === 'open';
  if (isConnected && machineOutage(swarm, awaited) === undefined) return undefined;
  const wait = heartbeatWaitOf(swarm, task.nodeId);
  // No other node can take the task of a global service.
  if (service.spec.mode.kind === 'global') return { kind: 'machine', awaited };
  // Swarm does not replace the task of a job on a node that is down.
  if (wait === undefined)
    return isYetToComplete(task) && isJob(service.spec.mode)
      ? { kind: 'machine', awaited, isLasting: true }
      : undefined;
  return {
    kind: 'heartbeats',
    awaited,
    ...settingOf('--dispatcher-heartbeat', wait.setting),
    timer: wait.timer,
  };
}
