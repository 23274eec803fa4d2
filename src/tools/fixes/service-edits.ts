// The edits to a service that changes.ts can suggest as a fix, such as a health check or one more replica.
// Each has a function that applies it, and advice for the user with the `docker service` flags or stack file
// keys. A method of `ServiceEdits` returns false if its edit does not apply, or could damage data.

import { count } from '../../lab/base/wording.ts';
import type { Slip } from '../../lab/observe/cause/cause.ts';
import { stackOf } from '../../lab/observe/view-model/service-view.ts';
import { type ClusterRequest, namesOf, withMachines } from '../../lab/setup/cluster.ts';
import { usableConstraints } from '../../simulation/model/constraint.ts';
import { defaultRestartDelay, defaultUpdateConfig } from '../../simulation/model/defaults.ts';
import { formatDuration, minute, second } from '../../simulation/model/duration.ts';
import { unmountedData } from '../../simulation/model/images/known-images.ts';
import type { Node } from '../../simulation/model/objects.ts';
import type {
  ContainerSpec,
  Placement,
  RestartPolicy,
  ServiceSpec,
  TaskSpec,
  UpdateConfig,
} from '../../simulation/model/spec.ts';

export interface Change {
  /** A later change of the same setting replaces this one. */
  readonly setting: string;
  /** The advice, such as `give web 2 replicas (--replicas 2)`. A service of a stack gets stack file keys. */
  readonly text: string;
  readonly service?: { readonly name: string; readonly change: (spec: ServiceSpec) => ServiceSpec };
  readonly cluster?: (cluster: ClusterRequest) => ClusterRequest;
}

/** A script may scale a service on purpose, so `findFix` changes this setting only at creation or deploy. */
export const replicasSetting = 'replicas';
const startPeriod = 3 * minute;

type Edit = (spec: ServiceSpec) => ServiceSpec;

const task =
  (change: (task: TaskSpec) => Partial<TaskSpec>): Edit =>
  (spec) => ({ ...spec, task: { ...spec.task, ...change(spec.task) } });
const container = (change: (old: ContainerSpec) => Partial<ContainerSpec>): Edit =>
  task((old) => ({ container: { ...old.container, ...change(old.container) } }));
const placement = (change: (old: Placement) => Partial<Placement>): Edit =>
  task((old) => ({ placement: { ...old.placement, ...change(old.placement) } }));
const restart = (change: Partial<RestartPolicy>): Edit =>
  task((old) => ({ restart: { condition: 'any', maxAttempts: 0, ...old.restart, ...change } }));
const update =
  (change: Partial<UpdateConfig>): Edit =>
  (spec) => ({ ...spec, update: { ...defaultUpdateConfig, ...spec.update, ...change } });

export class ServiceEdits {
  readonly #spec: ServiceSpec;
  readonly #replicas: number;
  /** The service stores data, so another replica, or a task on another machine, would see different data. */
  readonly #hasData: boolean;

  constructor(spec: ServiceSpec) {
    const { image, command, args, env, mounts } = spec.task.container;
    this.#spec = spec;
    this.#replicas = spec.mode.kind === 'replicated' ? spec.mode.replicas : 0;
    this.#hasData =
      mounts.some(({ type, readOnly }) => type !== 'tmpfs' && !readOnly) ||
      unmountedData(image, [...command, ...args, ...env], []) !== undefined;
  }

  oneMoreReplica(): Change | false {
    const replicas = this.#replicas + 1;
    const edit: Edit = (spec) => ({ ...spec, mode: { kind: 'replicated', replicas } });
    return (
      replicas > 1 &&
      !this.#hasData &&
      this.#change(
        replicasSetting,
        `give % ${count(replicas, 'replica')}`,
        `--replicas ${replicas}`,
        `replicas: ${replicas}`,
        edit,
      )
    );
  }

  onePerNode(): Change | false {
    return (
      this.#replicas > 1 &&
      this.#spec.task.placement.maxReplicas === 0 &&
      this.#perNode('limit % to one replica per node', 1)
    );
  }

  anyPerNode(): Change | false {
    const { maxReplicas } = this.#spec.task.placement;
    return (
      maxReplicas > 0 && this.#perNode(`allow ${maxReplicas + 1} replicas of % per node`, maxReplicas + 1)
    );
  }

  #perNode(text: string, maxReplicas: number): Change {
    return this.#change(
      'replicas per node',
      text,
      `--replicas-max-per-node ${maxReplicas}`,
      `max_replicas_per_node: ${maxReplicas}`,
      placement(() => ({ maxReplicas })),
    );
  }

  alwaysRestart(): Change {
    const text = 'restart % on any exit, without a maximum of attempts';
    return this.#change(
      'restart',
      text,
      '--restart-condition any --restart-max-attempts 0',
      'condition: any, no max_attempts',
      restart({ condition: 'any', maxAttempts: 0 }),
    );
  }

  restartDelay(delay: number): Change | false {
    const time = formatDuration(delay);
    const isShorter = delay < (this.#spec.task.restart?.delay ?? defaultRestartDelay);
    return (
      isShorter &&
      this.#change(
        'restart delay',
        `shorten the restart delay of %`,
        `--restart-delay ${time}`,
        `restart_policy delay: ${time}`,
        restart({ delay }),
      )
    );
  }

  order(order: UpdateConfig['order']): Change | false {
    const applies =
      order !== (this.#spec.update?.order ?? 'stop-first') && (order === 'stop-first' || !this.#hasData);
    return (
      applies &&
      this.#change(
        'order',
        `update % ${order}`,
        `--update-order ${order}`,
        `order: ${order}`,
        update({ order }),
      )
    );
  }

  oneAtATime(): Change | false {
    return (
      (this.#spec.update?.parallelism ?? 1) !== 1 &&
      this.#change(
        'parallelism',
        'update one task of % at a time',
        '--update-parallelism 1',
        'parallelism: 1',
        update({ parallelism: 1 }),
      )
    );
  }

  noUpdateDelay(): Change | false {
    return (
      (this.#spec.update?.delay ?? 0) > 0 &&
      this.#change(
        'update delay',
        'update % without a delay',
        '--update-delay 0s',
        'update_config delay: 0s',
        update({ delay: 0 }),
      )
    );
  }

  /** Also sets the monitor period to 2 minutes, to catch a version that fails only after a while. */
  rollBack(): Change {
    return this.#change(
      'failure action',
      'let % roll back a version that fails',
      '--update-failure-action rollback --update-monitor 2m',
      'failure_action: rollback, monitor: 2m',
      update({ failureAction: 'rollback', monitor: 2 * minute }),
    );
  }

  moreMemory(): Change | false {
    const memoryBytes = 2 * this.#spec.task.limits.memoryBytes;
    const size = `${Math.ceil(memoryBytes / 2 ** 20)}M`;
    const edit = task(({ limits }) => ({ limits: { ...limits, memoryBytes } }));
    return (
      memoryBytes > 0 &&
      this.#change('memory', 'raise the memory limit of %', `--limit-memory ${size}`, `memory: ${size}`, edit)
    );
  }

  healthCheck(): Change | false {
    const command = `curl -f http://localhost:${this.#spec.endpoint?.ports[0]?.targetPort ?? 80}/`;
    const healthCheck = {
      test: ['CMD-SHELL', command],
      interval: 2 * second,
      timeout: 2 * second,
      retries: 3,
      startPeriod,
      startInterval: 0,
    };
    const flags = `--health-cmd '${command}' --health-interval 2s --health-timeout 2s --health-start-period 3m`;
    const keys = `test: ${command}, interval: 2s, timeout: 2s, start_period: 3m`;
    return (
      this.#spec.task.container.healthCheck === undefined &&
      this.#change(
        'health check',
        'give % a health check',
        flags,
        keys,
        container(() => ({ healthCheck })),
      )
    );
  }

  longerStartPeriod(): Change | false {
    const edit = container(({ healthCheck }) =>
      healthCheck ? { healthCheck: { ...healthCheck, startPeriod } } : {},
    );
    const isLonger = startPeriod > (this.#spec.task.container.healthCheck?.startPeriod ?? startPeriod);
    return (
      isLonger &&
      this.#change(
        'start period',
        'give % more time to become healthy',
        '--health-start-period 3m',
        'start_period: 3m',
        edit,
      )
    );
  }

  shorterHealthInterval(): Change | false {
    const interval = 5 * second;
    const edit = container(({ healthCheck }) =>
      healthCheck ? { healthCheck: { ...healthCheck, interval } } : {},
    );
    const { healthCheck } = this.#spec.task.container;
    // An interval of 0 is Docker's default of 30 s.
    const isShorter =
      healthCheck !== undefined && (healthCheck.interval === 0 || healthCheck.interval > interval);
    return (
      isShorter &&
      this.#change(
        'health interval',
        'check the health of % more often',
        '--health-interval 5s',
        'interval: 5s',
        edit,
      )
    );
  }

  ingress(): Change | false {
    const edit: Edit = ({ endpoint, ...spec }) => ({
      ...spec,
      ...(endpoint && {
        endpoint: { ...endpoint, ports: endpoint.ports.map((port) => ({ ...port, publishMode: 'ingress' })) },
      }),
    });
    const hasHostPort = this.#spec.endpoint?.ports.some(({ publishMode }) => publishMode === 'host') ?? false;
    return (
      hasHostPort &&
      this.#change(
        'ports',
        'publish the ports of % through the routing mesh',
        'mode=ingress',
        'mode: ingress',
        edit,
      )
    );
  }

  /** Replaces a constraint that no node meets with a similar one that a node does meet, as after a typo. */
  correction(slip: Slip | undefined): Change | false {
    const { written, meant } = slip ?? {};
    if (meant === undefined) return false;
    const edit = placement(({ constraints }) => ({
      constraints: constraints.map((each) => (each === written ? meant : each)),
    }));
    return this.#change(
      'constraints',
      `correct the constraint ${written} of %`,
      `--constraint ${meant}`,
      meant,
      edit,
    );
  }

  pin(machine: string): Change | false {
    const constraint = `node.hostname==${machine}`;
    const edit = placement(({ constraints }) => ({
      constraints: [...new Set([...constraints, constraint])],
    }));
    const applies = machine !== '' && this.#replicas === 1 && this.#pinning() === undefined;
    return (
      applies &&
      this.#change(
        'constraints',
        'pin % to one machine',
        `--constraint ${constraint}`,
        `constraints: [${constraint}]`,
        edit,
      )
    );
  }

  unpin(): Change | false {
    const pin = this.#pinning();
    const edit = placement(({ constraints }) => ({
      constraints: constraints.filter((each) => each !== pin),
    }));
    return (
      pin !== undefined &&
      !this.#hasData &&
      this.#change(
        'constraints',
        'let % run on other machines',
        `remove --constraint ${pin}`,
        `remove ${pin}`,
        edit,
      )
    );
  }

  #pinning(): string | undefined {
    const pins = (written: string) =>
      usableConstraints([written]).some(({ key, operator }) => key === 'node.hostname' && operator === '==');
    return this.#spec.task.placement.constraints.find(pins);
  }

  /** Gives a further machine the node labels that the constraints ask for. */
  label(nodes: readonly Node[]): Change | false {
    const wanted = usableConstraints(this.#spec.task.placement.constraints)
      .filter(({ field, operator }) => field === 'node label' && operator === '==')
      .map(({ label, value }) => [label, value] as const);
    // Choose a node that has none of these labels: a script that sets another value would undo the change.
    const isUnlabelled = ({ spec }: Node) =>
      !spec.labels.some(([key]) => wanted.some(([label]) => label === key));
    const machine = nodes.findLast(isUnlabelled)?.description?.hostname;
    if (machine === undefined || wanted.length === 0 || this.#hasData) return false;
    return {
      setting: `labels of ${machine}`,
      text: `give ${machine} the label ${wanted.map((pair) => pair.join('=')).join(' and ')}`,
      cluster: (cluster) => {
        // A script starts in a default cluster before its `lab cluster`, and that may lack the machine.
        if (!namesOf(cluster).some(({ name }) => name === machine)) return cluster;
        const settings = cluster.nodes?.[machine];
        const labels = { ...settings?.labels, ...Object.fromEntries(wanted) };
        return withMachines(cluster, { nodes: { [machine]: { ...settings, labels } } });
      },
    };
  }

  volume(target: string | undefined): Change | false {
    if (target === undefined) return false;
    const source = `${this.#spec.name}-data`;
    const mount = { type: 'volume', source, target, readOnly: false, driver: '', options: [] } as const;
    const edit = container(({ mounts }) => ({
      mounts: [...mounts.filter((each) => each.target !== target), mount],
    }));
    return this.#change(
      'volume',
      'keep the data of % in a volume, which starts empty',
      `--mount src=${source},dst=${target}`,
      `volumes: [${source}:${target}]`,
      edit,
    );
  }

  /** @param action the advice, in which `%` stands for the name of the service */
  #change(setting: string, action: string, flags: string, keys: string, change: Edit): Change {
    const { name } = this.#spec;
    const text = `${action.replace('%', name)} (${stackOf(this.#spec) === undefined ? flags : keys})`;
    return { setting, text, service: { name, change } };
  }
}
