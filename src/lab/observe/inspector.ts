// The read-only queries of the lab object. They read the simulator's state directly, so they see more than
// any node can. They take no virtual time and change nothing.

import { resolveName } from '../../simulation/agent/network/names.ts';
import { shortImage } from '../../simulation/docker/output/tasks.ts';
import { second } from '../../simulation/model/duration.ts';
import { decodeBase64 } from '../../simulation/model/encoding/base64.ts';
import type { Service, UpdateStatus } from '../../simulation/model/objects.ts';
import type { ServiceSpec } from '../../simulation/model/spec.ts';
import type { Reader } from '../../simulation/store/reader.ts';
import { failureWith, ScenarioFailure } from '../base/failure.ts';
import { formatTime } from '../base/time.ts';
import { number, options, text } from '../base/validate.ts';
import { noteRead } from './cause/reads.ts';
import { areAllConverged, ConvergenceCache, isConverged } from './converged.ts';
import { NodeViews } from './node-views.ts';
import { committedState } from './raft/committed-state.ts';
import { type LogEntryView, raftLog } from './raft/log.ts';
import { type RaftStateView, raftStates } from './raft/raft-state.ts';
import { ContainerTracker } from './running.ts';
import { type AliveTask, aliveTasks, listedTasks } from './task-views.ts';
import type { SwarmSource } from './views.ts';
import { type ContainerView, containersOn, type NodeView, runningContainer, type TaskView } from './views.ts';
import { Volume } from './volume.ts';

/** More queries than this at one instant mean that the script is in a busy loop. */
const maxQueries = 200_000;

export class Inspector {
  readonly #source: SwarmSource;
  readonly #convergenceCache = new ConvergenceCache();
  readonly #nodes = new NodeViews();
  /** The number of queries since the world last advanced. */
  readonly #queries = { times: 0, handled: 0, now: 0 };

  constructor(source: SwarmSource) {
    this.#source = source;
  }

  /** @throws ScenarioFailure if a machine does not exist */
  protected check(hosts: readonly string[]): void {
    this.#countQuery();
    const known = this.#source.swarm.world.hostNames();
    for (const host of hosts) {
      if (known.includes(host)) continue;
      text('the name of a machine', host);
      throw failureWith(
        { kind: 'no machine', name: host, known },
        `at ${this.time}: there is no machine ${host}; there are ${known.join(', ')}`,
      );
    }
  }

  /** Virtual time since the start, as the story shows it. */
  get time(): string {
    this.#countQuery();
    return formatTime(this.#source.swarm.world.now);
  }

  /** Virtual seconds since the start, with a fraction. */
  get seconds(): number {
    this.#countQuery();
    return this.#source.swarm.world.now / second;
  }

  /** The name of the leader; undefined if there is none. A frozen leader counts until it has had a successor. */
  leader(): string | undefined {
    this.#countQuery();
    noteRead(this.#source.swarm.world, ['leader']);
    return this.#source.swarm.leader();
  }

  /** The Raft term that a manager is in. */
  term(host: string): number {
    this.check([host]);
    return this.#source.swarm.managerOf(host)?.raft.term ?? 0;
  }

  /**
   * The newest entries of a manager's Raft log, oldest first: what each changes, and which managers have it.
   */
  log(host: string, last = 20): readonly LogEntryView[] {
    this.check([host]);
    number('the number of log entries', last);
    return raftLog(this.#source.swarm, host, last);
  }

  /** Raft's own state in each manager that runs or is frozen, all at the same instant. */
  raftState(): readonly RaftStateView[] {
    this.#countQuery();
    return raftStates(this.#source.swarm);
  }

  /** The names of the committed configs, sorted. Unlike `lab.config.ls`, it needs no leader and no running manager. */
  configs(): readonly string[] {
    return this.#committed('config').map(({ name }) => name);
  }

  /** The content of a committed config; undefined if there is no such config. */
  configContent(name: string): string | undefined {
    text('the name of a config', name);
    const config = this.#committed('config').find((each) => each.name === name);
    return config && decodeBase64(config.data);
  }

  /** The names of the committed secrets, sorted. It needs no leader and no running manager. */
  secrets(): readonly string[] {
    return this.#committed('secret').map(({ name }) => name);
  }

  #committed(kind: 'config' | 'secret'): readonly { readonly name: string; readonly data: string }[] {
    this.#countQuery();
    const specs =
      committedState(this.#source.swarm)
        ?.list(kind)
        .map(({ spec }) => spec) ?? [];
    return specs.sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  /** Managers that are up, in order. */
  managers(): readonly string[] {
    this.#countQuery();
    return this.#source.swarm.managers().map(([host]) => host);
  }

  /** All nodes, sorted by name, as Raft has committed them. */
  nodes(): readonly NodeView[] {
    return this.#nodes.of(this.#source.swarm, this.#state().list('node'));
  }

  /** All tasks of a service, old ones included, by slot or node, the newest first. */
  tasks(service: string): readonly TaskView[] {
    return listedTasks(this.#state(), this.#service(service).id);
  }

  /**
   * The tasks of a service whose containers really run now, and are healthy if they have a check, by slot. It
   * needs no manager.
   */
  alive(service: string): readonly AliveTask[] {
    const { swarm } = this.#source;
    this.#countQuery();
    noteRead(swarm.world, [service]);
    const containers = ContainerTracker.of(swarm).list(service);
    // Throws if there is no such service, to catch a misspelled name.
    if (containers.length === 0 && swarm.state() !== undefined) this.#service(service);
    return aliveTasks(containers, 'healthy');
  }

  /**
   * The tasks of a service whose state and desired state the managers list as running. That includes the
   * tasks of a lost machine until it is marked down, which never happens without a quorum. `alive` returns
   * the tasks that really run.
   */
  running(service: string): readonly TaskView[] {
    return this.tasks(service).filter(isListedAsRunning);
  }

  /** What `docker service inspect` calls UpdateStatus. */
  updateStatus(service: string): UpdateStatus | undefined {
    return this.#service(service).updateStatus;
  }

  /** The stored service object. Image names omit the digest that docker adds. */
  inspect(service: string): Service {
    const found = this.#service(service);
    const { spec, previousSpec } = found;
    return {
      ...found,
      spec: withShortImage(spec),
      ...(previousSpec && { previousSpec: withShortImage(previousSpec) }),
    };
  }

  /** The names of the tasks whose containers run on a machine, regardless of what the managers know. */
  containers(host: string): readonly string[] {
    this.check([host]);
    return containersOn(this.#source.swarm, host).map(({ name }) => name);
  }

  /** The running container of a task, by task name (`web.1`), with its environment, mounts and files. */
  container(task: string): ContainerView {
    text('the name of a task', task);
    const view = runningContainer(this.#source.swarm, task);
    if (view === undefined) throw new ScenarioFailure(`at ${this.time}: no container of ${task} runs`);
    return view;
  }

  /**
   * A named volume on a machine, or a host directory if `name` is an absolute path, for reading and writing.
   */
  volume(host: string, name: string): Volume {
    this.check([host]);
    text('the name of a volume', name);
    return new Volume(this.#source, host, name);
  }

  /**
   * Resolves a name in the embedded DNS server of a container (`web.1`). Returns a service's virtual IP, or
   * its task addresses for `tasks.NAME` and in dnsrr mode, in ascending order. Empty if the name is unknown.
   */
  resolve(name: string, given: { readonly from: string }): readonly string[] {
    text('the name to resolve', name);
    options({ from: text })('resolve', given);
    const { node, taskId } = this.container(given.from);
    const agent = this.#source.swarm.memoryOf(node)?.agent;
    const task = agent?.tasks.get(taskId)?.task;
    if (agent === undefined || task === undefined) return [];
    return resolveName(agent, task, name)?.addresses ?? [];
  }

  /** Whether a service, or every service, runs the containers of all its tasks with no update in progress. */
  converged(service?: string): boolean {
    noteRead(this.#source.swarm.world, ['converged']);
    const state = this.#stateIfManaged();
    if (state === undefined) return false;
    const { swarm } = this.#source;
    if (service === undefined) return areAllConverged(swarm, state);
    return isConverged(swarm.world, state, this.#service(service), this.#convergenceCache);
  }

  /**
   * Counts a query. Queries take no time, so a loop that polls without waiting would never end.
   * @throws ScenarioFailure for such a loop
   */
  #countQuery(): void {
    const { handled, now } = this.#source.swarm.world;
    const queries = this.#queries;
    queries.times = queries.handled === handled && queries.now === now ? queries.times + 1 : 0;
    queries.handled = handled;
    queries.now = now;
    if (queries.times < maxQueries) return;
    throw new ScenarioFailure(
      `at ${formatTime(now)}: the script has queried the lab ${maxQueries} times without advancing virtual time: wait with lab.until, lab.untilLeader or lab.wait`,
    );
  }

  /** Undefined while no manager runs. */
  #stateIfManaged(): Reader | undefined {
    const { swarm } = this.#source;
    return swarm.state() && committedState(swarm);
  }

  #state(): Reader {
    this.#countQuery();
    const state = this.#stateIfManaged();
    if (state === undefined)
      throw failureWith(
        { kind: 'no state' },
        `at ${this.time}: no manager runs, so there is no swarm state to read`,
      );
    return state;
  }

  #service(name: string): Service {
    text('the name of a service', name);
    noteRead(this.#source.swarm.world, [name]);
    const service = this.#state().findByName('service', name);
    if (service === undefined)
      throw failureWith(
        { kind: 'no service', name, known: [] },
        `at ${this.time}: there is no service ${name}`,
      );
    return service;
  }
}

export function isListedAsRunning({ state, desired }: TaskView): boolean {
  return state === 'running' && desired === 'running';
}

function withShortImage(spec: ServiceSpec): ServiceSpec {
  const { container } = spec.task;
  return {
    ...spec,
    task: { ...spec.task, container: { ...container, image: shortImage(container.image) } },
  };
}
