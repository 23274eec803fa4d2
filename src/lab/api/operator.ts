// Runs docker commands on one machine. `docker(...)` takes any command line; the other methods are typed
// shorthands that build one.

import type { ApiClient } from '../../simulation/docker/client.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import { second } from '../../simulation/model/duration.ts';
import type { Availability, NodeRole } from '../../simulation/model/state.ts';
import { Rejection, ScenarioFailure } from '../base/failure.ts';
import { boolean, duration, list, mapOf, nameIn, number, oneOf, options, text } from '../base/validate.ts';
import { availabilities, containersOn, type NodeView, type TaskView } from '../observe/views.ts';
import { type VolumeOptions, type VolumeView, volumeFlags } from '../setup/cluster-volume.ts';
import type { DockerClients, Input } from './docker-clients.ts';
import * as listings from './listings.ts';
import { type LogOptions, logFlags } from './logs.ts';
import type { CreateOptions, ServiceOptions } from './options.ts';
import { emptyServiceSpec, serviceFlags } from './service-flags.ts';

export interface NodeOptions {
  readonly availability?: Availability;
  readonly addLabels?: Readonly<Record<string, string>>;
  readonly removeLabels?: readonly string[];
}

export interface LineOptions {
  /** The command's standard input, such as the content of a config or a stack file. */
  readonly stdin?: string;
  /** Its environment, such as the variables of a stack file. Default: empty. */
  readonly env?: Readonly<Record<string, string>>;
  /** In virtual time, such as `5m`. The call then throws, naming what it waited for. Default: none. */
  readonly timeout?: string;
}

export interface DeployOptions extends Pick<LineOptions, 'env'> {
  /** Removes the services of the stack that its files no longer have. Default: false. */
  readonly prune?: boolean;
  /** Sends the credentials of an earlier `docker login` with the services. Default: false. */
  readonly withRegistryAuth?: boolean;
}

interface Force {
  readonly force?: boolean;
}

const checkLine = options<LineOptions>({ stdin: text, env: mapOf(text), timeout: text });
const checkDeploy = options<DeployOptions>({ env: mapOf(text), prune: boolean, withRegistryAuth: boolean });
const checkForce = options<Force>({ force: boolean });
const checkSubnet = options<{ readonly subnet?: string }>({ subnet: text });
const checkNode = options<NodeOptions>({
  availability: oneOf(...availabilities),
  addLabels: mapOf(text),
  removeLabels: list(text),
});
const checkInit = options<{ readonly forceNewCluster?: boolean }>({ forceNewCluster: boolean });
const checkRole = oneOf('worker', 'manager');

const unlockWait = 30 * second;

export class Operator {
  readonly host: string;
  readonly #clients: DockerClients;

  /** @internal */
  constructor(host: string, clients: DockerClients) {
    this.host = host;
    this.#clients = clients;
  }

  /**
   * Runs a docker command to completion: `lab.at('manager2').docker('service create -d --name web nginx')`.
   * @param line a command line, or its arguments as an array
   * @returns the standard output, without trailing newlines
   * @throws Rejection with docker's error message if the command fails
   */
  docker(line: string | readonly string[], given: LineOptions = {}): string {
    if (!Array.isArray(line)) text('the command line of docker', line);
    checkLine('docker', given);
    const { timeout } = given;
    return this.#run(line, {
      ...given,
      ...(timeout !== undefined && { limit: duration('docker.timeout', timeout) }),
    });
  }

  #run(line: string | readonly string[], input?: Input): string {
    return this.#clients.run(this.host, line, input);
  }

  #read<R>(line: readonly string[], read: (client: ApiClient) => Fiber<R>): R {
    return this.#clients.read(this.host, line, read);
  }

  readonly service = {
    /** `docker service create --detach --name NAME ...`. Returns the service's ID. */
    create: <Key extends keyof ServiceOptions>(name: string, given: CreateOptions<Key>): string => {
      nameIn('service.create', name);
      const flags = serviceFlags('service.create', given, undefined);
      const { image } = given;
      if (image === undefined) throw new ScenarioFailure(`service ${name} needs an image`);
      if (given.withRegistryAuth === true) this.#clients.logIn(this.host, image);
      this.#clients.typedServices.add(name);
      return this.#run([
        'service',
        'create',
        '--detach',
        '--name',
        name,
        ...flags,
        image,
        ...(given.command ?? []),
      ]);
    },
    /** `docker service update --detach NAME ...`. Omitted options keep their values. */
    update: (name: string, changes: Omit<ServiceOptions, 'mode' | 'networks'>): void => {
      nameIn('service.update', name);
      // Widen the type: a caller in plain JavaScript can still pass `mode` or `networks`.
      const given: ServiceOptions = changes;
      const before = this.#clients.swarm.state()?.findByName('service', name)?.spec ?? emptyServiceSpec;
      const flags = serviceFlags('service.update', given, before);
      if (given.mode !== undefined) {
        throw new ScenarioFailure(`service ${name}: docker service update cannot change the mode`);
      }
      if (given.networks !== undefined) {
        throw new ScenarioFailure(`service ${name}: networks are given when a service is created`);
      }
      if (given.withRegistryAuth === true)
        this.#clients.logIn(this.host, given.image ?? before.task.container.image);
      this.#run(['service', 'update', '--detach', ...flags, name]);
    },
    /** `docker service scale --detach NAME=REPLICAS`. */
    scale: (name: string, replicas: number): void => {
      nameIn('service.scale', name);
      number('the number of replicas', replicas);
      try {
        this.#run(['service', 'scale', '--detach', `${name}=${replicas}`]);
      } catch (error) {
        // The command takes several services, so Docker puts a name before the daemon's error. Without that name,
        // this method gives the same error as the others, and scenarios compare them with one text.
        const prefix = `${name}: Error response from daemon: `;
        if (!(error instanceof Rejection && error.message.startsWith(prefix))) throw error;
        throw Object.assign(new Rejection(error.message.slice(name.length + 2)), { remedy: error.remedy });
      }
    },
    /** `docker service rollback --detach NAME`. */
    rollback: (name: string): void =>
      void this.#run(['service', 'rollback', '--detach', nameIn('service.rollback', name)]),
    /** `docker service rm NAME`. */
    remove: (name: string): void => void this.#run(['service', 'rm', nameIn('service.remove', name)]),
    /** `docker service ls`, sorted by name. */
    ls: (): readonly listings.ServiceView[] => this.#read(['service', 'ls'], listings.services),
    /** `docker service ps NAME`: its tasks, old ones included. */
    ps: (name: string): readonly TaskView[] => {
      nameIn('service.ps', name);
      const tasks = this.#read(['service', 'ps', name], (client) => listings.tasks(client, name));
      return this.#clients.watchListedTasks(name, tasks);
    },
    /** `docker service logs NAME`: the lines of its output. NAME may be a task ID. */
    logs: (name: string, given: LogOptions = {}): readonly string[] => {
      nameIn('service.logs', name);
      const line = ['service', 'logs', ...logFlags(given), name];
      const { follow } = given;
      const input = follow === undefined ? {} : { interruptAfter: duration('service.logs.follow', follow) };
      const printed = this.#clients.stream(this.host, line, input);
      return printed === '' ? [] : printed.split('\n');
    },
  };

  readonly stack = {
    /**
     * `docker stack deploy --detach --compose-file FILE NAME`, with the files that the stack refers to.
     * @param files a stack file, or one followed by its overrides
     */
    deploy: (name: string, files: string | readonly string[], given: DeployOptions = {}): void => {
      nameIn('stack.deploy', name);
      const paths = [files].flat();
      list(text)('the files of stack.deploy', paths);
      checkDeploy('stack.deploy', given);
      const { env = {}, prune, withRegistryAuth } = given;
      const flags = [
        // The simulated client runs on Linux, where `C:\shop` has to be `/C:/shop`.
        ...paths.flatMap((path) => [
          '--compose-file',
          path.replaceAll('\\', '/').replace(/^[a-z]:\//i, '/$&'),
        ]),
        ...(prune === true ? ['--prune'] : []),
        ...(withRegistryAuth === true ? ['--with-registry-auth'] : []),
      ];
      this.#run(['stack', 'deploy', '--detach', ...flags, name], { env });
    },

    /** `docker stack rm NAME`. */
    remove: (name: string): void => void this.#run(['stack', 'rm', nameIn('stack.remove', name)]),
  };

  readonly network = {
    /** `docker network create --driver overlay --subnet SUBNET NAME`. Returns the ID. */
    create: (name: string, given: { readonly subnet?: string } = {}): string => {
      nameIn('network.create', name);
      checkSubnet('network.create', given);
      const flags = given.subnet === undefined ? [] : ['--subnet', given.subnet];
      return this.#run(['network', 'create', '--driver', 'overlay', ...flags, name]);
    },
    /** `docker network ls`: the names of the swarm's networks, sorted. */
    ls: (): readonly string[] => this.#read(['network', 'ls'], listings.networkNames),
    /** `docker network rm NAME`. */
    remove: (name: string): void => void this.#run(['network', 'rm', nameIn('network.remove', name)]),
  };

  readonly config = this.#files('config');
  readonly secret = this.#files('secret');

  #files(kind: 'config' | 'secret') {
    return {
      /** `docker config create NAME -` or `docker secret create NAME -`. Returns the ID. */
      create: (name: string, content: string): string => {
        nameIn(`${kind}.create`, name);
        text(`the content of a ${kind}`, content);
        return this.#run([kind, 'create', name, '-'], { stdin: content });
      },
      /** `docker config ls` or `docker secret ls`: the names, sorted. */
      ls: (): readonly string[] => this.#read([kind, 'ls'], (client) => listings.fileNames(client, kind)),
      /** `docker config rm NAME` or `docker secret rm NAME`. */
      remove: (name: string): void => void this.#run([kind, 'rm', nameIn(`${kind}.remove`, name)]),
    };
  }

  readonly clusterVolume = {
    /**
     * `docker volume create --driver DRIVER --type mount ... NAME`; does not wait for the plugin. Returns the
     * ID.
     */
    create: (name: string, given: VolumeOptions): string => {
      nameIn('clusterVolume.create', name);
      this.#run(['volume', 'create', ...volumeFlags(given), name]);
      return this.#clients.swarm.state()?.findByName('volume', name)?.id ?? '';
    },
    /** `docker volume update --availability AVAILABILITY NAME`. */
    update: (name: string, availability: Availability): void => {
      nameIn('clusterVolume.update', name);
      text('the availability of a volume', availability);
      this.#run(['volume', 'update', '--availability', availability, name]);
    },
    /** `docker volume rm NAME`. The volume disappears once the plugin has deleted it. */
    remove: (name: string, given: Force = {}): void =>
      void this.#run(['volume', 'rm', ...forcedName('clusterVolume.remove', name, given)]),
    /** `docker volume ls --cluster`, sorted by name. */
    ls: (): readonly VolumeView[] => this.#read(['volume', 'ls', '--cluster'], listings.clusterVolumes),
  };

  readonly node = {
    /** `docker node ls`, sorted by name. */
    ls: (): readonly NodeView[] => this.#read(['node', 'ls'], listings.nodes),
    /** `docker node update NAME ...`. */
    update: (name: string, given: NodeOptions): void => {
      nameIn('node.update', name);
      checkNode('node.update', given);
      const { availability, addLabels = {}, removeLabels = [] } = given;
      const flags = [
        ...(availability === undefined ? [] : ['--availability', availability]),
        ...Object.entries(addLabels).flatMap(([key, value]) => ['--label-add', `${key}=${value}`]),
        ...removeLabels.flatMap((key) => ['--label-rm', key]),
      ];
      this.#run(['node', 'update', ...flags, name]);
    },
    /**
     * `docker node promote NAME`. Returns when the desired role is stored; the node becomes a manager later.
     */
    promote: (name: string): void => void this.#run(['node', 'promote', nameIn('node.promote', name)]),
    /** `docker node demote NAME`. */
    demote: (name: string): void => void this.#run(['node', 'demote', nameIn('node.demote', name)]),
    /** `docker node rm NAME`. */
    remove: (name: string, given: Force = {}): void =>
      void this.#run(['node', 'rm', ...forcedName('node.remove', name, given)]),
  };

  readonly swarm = {
    /** `docker swarm init`. Use `forceNewCluster` to recover from a lost quorum. */
    init: (given: { readonly forceNewCluster?: boolean } = {}): void => {
      checkInit('swarm.init', given);
      this.#run(['swarm', 'init', ...(given.forceNewCluster === true ? ['--force-new-cluster'] : [])]);
    },
    /** `docker swarm join --token TOKEN MANAGER`. */
    join: (manager: string, token: string): void => {
      nameIn('swarm.join', manager);
      text('the token of swarm.join', token);
      this.#run(['swarm', 'join', '--token', token, `${manager}:2377`]);
    },
    /** `docker swarm leave`. */
    leave: (given: Force = {}): void =>
      void this.#run(['swarm', 'leave', ...forceFlag('swarm.leave', given)]),
    /** `docker swarm join-token -q ROLE`. */
    joinToken: (role: NodeRole): string => {
      checkRole('the role of a token', role);
      return this.#run(['swarm', 'join-token', '-q', role]);
    },
    /** `docker swarm join-token --rotate ROLE`: invalidates the old token. */
    rotateToken: (role: NodeRole): void => {
      checkRole('the role of a token', role);
      this.#run(['swarm', 'join-token', '--rotate', role]);
    },
    /** `docker swarm update --autolock`. */
    setAutolock: (autoLock: boolean): void => {
      boolean('the argument of swarm.setAutolock', autoLock);
      this.#run(['swarm', 'update', `--autolock=${autoLock}`]);
    },
    /** `docker swarm unlock-key -q`; empty without autolock. */
    unlockKey: (): string => {
      try {
        return this.#run(['swarm', 'unlock-key', '-q']);
      } catch (error) {
        if (error instanceof Rejection && error.message === 'no unlock key is set') return '';
        throw error;
      }
    },
    /**
     * `docker swarm unlock`, with the key at its prompt. Without a quorum that command waits until other managers
     * are unlocked. So this one stops waiting after 30 s, as with Ctrl-C, and the node stays unlocked.
     */
    unlock: (key: string): void => {
      text('the key of swarm.unlock', key);
      const { world } = this.#clients.swarm;
      const deadline = world.now + unlockWait;
      try {
        this.#run(['swarm', 'unlock'], { stdin: `${key}\n`, interruptAfter: unlockWait });
      } catch (error) {
        if (!(error instanceof Rejection) || world.now < deadline || !world.isUp(this.host)) throw error;
      }
    },
    /** `docker swarm update --dispatcher-heartbeat PERIOD`. Nodes adopt it with their next heartbeat. */
    setDispatcherHeartbeat: (period: string): void => {
      duration('the heartbeat', period);
      this.#run(['swarm', 'update', '--dispatcher-heartbeat', period]);
    },
    /** `docker swarm update --task-history-limit N`. */
    setTaskHistoryLimit: (limit: number): void => {
      number('the task history limit', limit);
      this.#run(['swarm', 'update', '--task-history-limit', String(limit)]);
    },
  };

  /** `docker kill` for the container of a task on this machine, by task name (`web.1`). */
  kill(task: string): void {
    nameIn('kill', task);
    const found = containersOn(this.#clients.swarm, this.host).find(({ name }) => name === task);
    this.#run(['kill', found === undefined ? task : `${task}.${found.taskId}`]);
  }
}

function forcedName(call: string, name: string, given: Force): readonly string[] {
  nameIn(call, name);
  return [...forceFlag(call, given), name];
}

function forceFlag(call: string, given: Force): readonly string[] {
  checkForce(call, given);
  return given.force === true ? ['--force'] : [];
}
