// Types that describe why a service is unhealthy, or why the managers have no quorum. cause-of.ts computes a
// cause. Explanations, test reports, lesson tasks and the web page all print it. A task "serves" when its
// container runs, is healthy, and its program has finished starting.

import type { CountedFailure, RestartRefusal, UpdateVerdict } from '../../../simulation/cluster/waits.ts';
import type { AwaitedService } from '../../../simulation/docker/process.ts';
import type { TestMistake } from '../../../simulation/model/health-test.ts';
import type { ClosedPort, StartRefusal } from '../../../simulation/model/images/refusals.ts';
import type { Hop } from '../../../simulation/model/networking/traffic.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import type { UpdateConfig } from '../../../simulation/model/spec.ts';
import type { Sender } from '../../../simulation/sim/event.ts';
import type { Lack } from './lacks.ts';
import type { AbsentMember } from './votes.ts';

export type Cause = QuorumCause | ServiceCause;

/** The managers can commit nothing. In an `election`, a majority of them is up and connected, and has no leader yet. */
export interface QuorumCause {
  readonly kind: 'no quorum' | 'election';
  /**
   * How many votes the swarm `has`, out `of` all managers. `has` counts the running managers or, if enough of
   * them run (`isSplit`), the largest connected group. Absent during an election, and if no manager runs.
   */
  readonly votes?: { readonly has: number; readonly of: number; readonly isSplit: boolean };
  readonly hasNoManager?: true;
  /** The managers that autolock keeps locked. */
  readonly locked: readonly string[];
  readonly absent: readonly AbsentMember[];
  /** The tasks that the service in question has lost, and that cannot be replaced without a quorum. */
  readonly stranded?: Stranded;
}

export interface Stranded extends ServiceCount {
  /** The name of the first task. */
  readonly task: string;
  readonly loss: Loss;
  /** Set if all machines that meet the task's constraints are unavailable, so a quorum alone would not help. */
  readonly machines?: Pick<NoNode, 'allowed' | 'outages'>;
}

export type ServiceCause = ServiceCount &
  (
    | Shortfall
    /** All slots are filled. `task` is the newest replacement, and `loss` is why its predecessor ended. */
    | { readonly kind: 'replaced'; readonly task: string; readonly loss: Loss }
    | Surplus
    | UnreportedTask
    /**
     * The service wants fewer tasks than `Question.atLeast`. For a global service, `outages` lists the
     * unavailable machines that would otherwise get a task.
     */
    | {
        readonly kind: 'too few wanted';
        /** For a global service: the machines that meet its constraints. */
        readonly allowed?: readonly string[];
        readonly outages: readonly Outage[];
        readonly typo?: Typo;
      }
    /** An update is in progress. `lost` is set if the updater waits for a new task on an unavailable machine. */
    | {
        readonly kind: 'updating';
      }
    | StoppedUpdate
    /** Containers run, but requests fail. `loopback`: they listen only on 127.0.0.1. `balancer`: an external one. */
    | {
        readonly kind: 'not serving';
        readonly how: 'loopback' | 'early' | 'hangs' | 'errors' | 'firewall' | 'host port' | 'balancer';
      }
    /** The service's well-known image does not listen on the target of the published port. */
    | { readonly kind: 'not serving'; readonly how: 'port'; readonly closed: ClosedPort }
    /** A proxy cannot reach the service's tasks, or the service is itself a proxy that cannot read the services. */
    | { readonly kind: 'not serving'; readonly how: 'proxy'; readonly hop: Hop }
    /** Requests fail, and machines that run its tasks are cut off. */
    | { readonly kind: 'unreachable'; readonly outages: readonly Outage[] }
    | DataCause
    | { readonly kind: 'unknown' }
  );

export type DataCause =
  /** `unmounted` is a path that the service's image writes to, and that no mount covers. */
  | { readonly kind: 'data lost'; readonly unmounted?: string }
  /** Two database servers have run on one data directory in `source`. `rival` is where the second one came from. */
  | {
      readonly kind: 'two writers';
      readonly source: string;
      readonly rival: 'update' | 'replica' | 'other service';
    };

/** The last update is paused, was rolled back, or is rolling back after failures. `loss` is why its task failed. */
export interface StoppedUpdate {
  readonly kind: 'update stopped';
  readonly loss?: Loss;
  /** The failure that stopped the update. Absent if the leader that counted it is gone. */
  readonly failure?: CountedFailure;
}

/** An update or a rollback, with its settings. */
export interface Rollout {
  readonly name: 'update' | 'rollback';
  readonly config: UpdateConfig | undefined;
}

/** The facts that every cause about a service includes. */
export interface ServiceCount {
  readonly service: Service;
  /** How many of the service's containers run and are healthy, whatever the managers believe. */
  readonly running: number;
  readonly wanted: number;
  /** Whether the service or its image defines a health check. */
  readonly hasHealthCheck: boolean;
  /** Set if the question is about requests. Such a condition can stay false for a while after its cause has ended. */
  readonly hasWindow?: true;
  /** The updater's verdict, if tasks of the last update fail and Swarm does not roll it back. */
  readonly noRollback?: UpdateVerdict | undefined;
  /** The new task that the updater waits for, although its machine is unavailable. */
  readonly lost?: { readonly task: string; readonly outages: readonly Outage[] };
  /** The root cause: why a dependency does not serve. `via` lists the services between this one and that one. */
  readonly root?: { readonly via: readonly string[]; readonly cause: ServiceCause };
}

/** Slots in which no task serves. `loss` is why the last task ended, `obstacle` what holds up the next. */
export interface Shortfall {
  readonly kind: 'shortfall';
  /** The newest task of each slot that has this cause. */
  readonly tasks: readonly [Task, ...Task[]];
  /** The sorted names of `tasks`, such as `web.1`. */
  readonly names: readonly string[];
  /** Why the slot's last task ended. Absent if the slot has had no task before. */
  readonly loss?: Loss;
  readonly obstacle: Obstacle;
  readonly crowding?: Crowding;
  /** Further empty slots, whose tasks have ended for another reason. */
  readonly other?: { readonly loss: Loss; readonly names: readonly string[] } | undefined;
}

/** All replicas ran on one machine or in one zone, although other machines or zones could have run some. */
export interface Crowding {
  /** That machine or zone. */
  readonly place: string;
  /** Set if the place is a zone: its label, such as `node.labels.zone`. */
  readonly descriptor?: string;
  /** `preference`: a placement preference spreads by zone, not by machine. `no preference`: nothing spreads by zone. */
  readonly why: 'start-first' | 'preference' | 'no preference' | 'never moved';
}

/** A container that runs in addition to the wanted ones. */
export interface Surplus {
  readonly kind: 'surplus';
  /** The task of the extra container. */
  readonly task: Task;
  readonly name: string;
  readonly machine: string;
  /**
   * `given up`: the managers want the task stopped. `one slot`: they want two tasks of one slot to run. `revived`: the
   * agent has reported that the task ended, but its container was started again.
   */
  readonly why: 'start-first' | 'given up' | 'one slot' | 'revived';
  /** Whether a cut keeps the container running. False if its agent had begun to stop it before the cut. */
  readonly isCutOff: boolean;
  /** Set if the container has been sent its stop signal. `grace` is in microseconds. */
  readonly stop?: { readonly grace: number; readonly hasOutlastedWait: boolean };
}

/** A "silent" manager: its task status reports are queued behind a report that it sent to a lost leader (R-R243). */
export interface Silence {
  readonly machine: string;
  readonly oldLeader: string;
}

/** A task that has started or ended on a silent manager. `task` is the managers' record, which is outdated. */
export interface UnreportedTask extends Silence {
  readonly kind: 'silent manager';
  readonly task: Task;
  readonly name: string;
  readonly hasEnded: boolean;
}

/** Why a task has ended. `times` counts the consecutive tasks of its slot that ended in the same way. */
export type Loss = { readonly task: Task; readonly times: number } & (
  | { readonly kind: 'machine'; readonly outages: readonly Outage[] }
  /** `out of memory`: the container alone is the cause, as at its memory limit. A full machine is a `lack`. */
  | { readonly kind: 'node left' | 'out of memory' | 'killed' }
  /** An update stopped the task. `by` is absent if that update is being rolled back, because its settings are gone. */
  | { readonly kind: 'update'; readonly by?: Rollout }
  /** Its machine lacks the image, and the registry is down. `before`: the loss of the last task that had an image. */
  | { readonly kind: 'registry'; readonly before: Loss | undefined }
  | { readonly kind: 'exit'; readonly code: number }
  /** The task's well-known image refuses to start with the task's settings. */
  | { readonly kind: 'refusal'; readonly refusal: StartRefusal }
  /** The task was stopped for a reason that no longer applies. `restart`: its machine or engine restarted. */
  | { readonly kind: 'given up'; readonly machine: string; readonly why?: 'node down' | 'drain' | 'restart' }
  /** A new leader has taken over an update, and has stopped the task before its successor ran. */
  | { readonly kind: 'new leader'; readonly leader: string }
  /** Its program has exited, because it could not reach a service that it needs. */
  | { readonly kind: 'dependency'; readonly address: string }
  | {
      readonly kind: 'unhealthy';
      readonly command: string;
      readonly mistake?: TestMistake;
      /** The check's start period. Set only if the check would have passed with more time. */
      readonly shortStartPeriod?: number;
      /** The address that its program was waiting for. */
      readonly lacks?: string | undefined;
    }
  | { readonly kind: 'removed file'; readonly file: 'secret' | 'config'; readonly name: string }
  | { readonly kind: 'lack'; readonly lack: Lack }
  | { readonly kind: 'error'; readonly error: string }
);

/** Why a slot has no serving task yet. */
export type Obstacle =
  | NoNode
  | NoAddress
  /** `not noticed`: the managers do not know that the task is lost. `undecided`: its replacement is due. */
  | { readonly kind: 'not noticed' | 'undecided' | 'paused' }
  | { readonly kind: 'not restarted'; readonly refusal: RestartRefusal }
  /** `step` is what the start waits for: the end of the slot's old container, the image, an overlay, or the engine. */
  | { readonly kind: 'starting'; readonly step?: 'old task' | 'pull' | 'overlay join' | 'container start' }
  /** The scheduler has dropped the pending task (R-S38). */
  | { readonly kind: 'not retried' }
  /** `time` is in microseconds. */
  | { readonly kind: 'restart delay' | 'program starts'; readonly time: number }
  /** `exits`: the program does not wait for the address, but is about to exit. */
  | { readonly kind: 'dependency'; readonly address: string; readonly exits?: true }
  | {
      readonly kind: 'health check';
      readonly command: string;
      readonly isFailing: boolean;
      /** Set if the program has become ready since the last probe: the microseconds between probes. */
      readonly interval?: number;
      readonly mistake?: TestMistake;
    };

export interface NoAddress {
  readonly kind: 'no address';
  /**
   * The allocator's error from the leader's log, because the task itself shows none (R-A3). Empty if it is
   * the task's node that lacks an address.
   */
  readonly error: string;
  /** The networks on which the address is missing, with their subnets if those are known to be full. */
  readonly networks: readonly { readonly name: string; readonly subnets?: string }[];
}

export interface NoNode {
  readonly kind: 'no node';
  /** The scheduler's error message. */
  readonly error: string;
  /** What the available machines lack. `places`: a host port or the maximum of replicas per node is the limit. */
  readonly lacks?: 'resources' | 'places' | 'platform';
  /** If they lack resources: what the scheduler counts as unreserved on each available machine. */
  readonly rooms?: readonly {
    readonly machine: string;
    readonly memoryBytes: number;
    readonly nanoCpus: number;
  }[];
  /** The machines that meet the constraints. `outages` lists the ones that cannot take a task. */
  readonly allowed: readonly string[];
  readonly outages: readonly Outage[];
  readonly typo?: Typo;
  /** Set if a start-first update needs room for the new task while the old task still runs. */
  readonly isBesideOldTask: boolean;
}

/** A constraint that no node meets. For a likely typo, `meant` is the correction, which `host` meets. */
export interface Typo {
  readonly written: string;
  readonly meant?: string;
  readonly host?: string;
}

/** `failing`: the machine's manager cannot start, so Docker keeps restarting its swarm node. */
export type MachineState = 'off' | 'stopped' | 'frozen' | 'locked' | 'failing' | 'cut off';

/**
 * Machines that are unavailable in the same way. `down`, `drained` and `paused` come from the managers' node
 * records. The other states describe the machine itself, whether or not the managers have noticed.
 */
export interface Outage {
  readonly state: MachineState | 'left' | 'down' | 'drained' | 'paused';
  readonly machines: readonly string[];
  /** Set if the machines are available again when the cause is printed. */
  readonly isOver?: true;
  /** Set if the machines are off, and start again by themselves. */
  readonly isBooting?: true;
}

/** A running docker command that waits for a service to converge. */
export interface WaitingCommand extends AwaitedService {
  readonly sender: Sender;
}
