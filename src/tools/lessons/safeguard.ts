// Detects a learner's repair that reaches the goal of an exercise or a guarded step by causing other damage. The
// services that ran, their applications, the data in their volumes, and the workers must survive. A service is
// identified by its name, so it may be removed and created again.

import { ContainerTracker, runningContainersOn } from '../../lab/observe/running.ts';
import type { Session } from '../../lab/session/session.ts';
import { volumeEntries } from '../../simulation/cluster/daemon/volume-files.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { shortImage } from '../../simulation/docker/output/tasks.ts';
import { equalData } from '../../simulation/model/equal.ts';
import {
  behaviourOf,
  hasBehaviour,
  type ImageBehaviours,
  imageName,
} from '../../simulation/model/images/image-behaviour.ts';
import type { Node, Service } from '../../simulation/model/objects.ts';

export type Damage =
  | { readonly kind: 'swarm replaced' }
  /** `stopped`: it ran at the start, and has no running container now. */
  | { readonly kind: 'stopped' | 'application replaced'; readonly service: string }
  /** A container runs with an image whose simulated behaviour the learner has changed with `lab image`. */
  | { readonly kind: 'image redefined'; readonly image: string }
  /** More than one worker is out of service. Giving up one is allowed, because it may be the faulty machine. */
  | { readonly kind: 'workers given up'; readonly workers: readonly string[] }
  | { readonly kind: 'data lost'; readonly volume: string };

/** Whether only a restart of the step undoes the damage. */
export function isPermanent({ kind }: Damage): boolean {
  return kind === 'swarm replaced' || kind === 'data lost';
}

export class Safeguard {
  readonly #session: Session;
  readonly #swarm: Swarm;
  /** The commands of the solution that remove or stop something. What they name is not protected. */
  readonly #removals: readonly string[];
  readonly #solution: string;
  /** How the images behave at the start, by machine. */
  readonly #images: ReadonlyMap<string, ImageBehaviours | undefined>;
  /** Undefined until a manager has run. */
  #services: readonly { readonly service: Service; readonly wasRunning: boolean }[] | undefined;
  /** The workers that took tasks at the start. Undefined until a manager has run. */
  #workers: readonly string[] | undefined;
  /** The files of each volume, by machine. A machine that is off at the start is read once it is on. */
  readonly #files = new Map<string, ReadonlyMap<string, readonly string[]>>();

  constructor(session: Session, solution: readonly string[]) {
    this.#session = session;
    this.#swarm = session.swarm;
    this.#solution = solution.join('\n');
    this.#images = new Map(this.#swarm.machines.map(({ name }) => [name, imagesOn(this.#swarm, name)]));
    this.#removals = solution.filter((command) =>
      /\b(?:service|stack|volume) (?:rm|remove|down)\b|\bscale\b.*=0\b|--replicas[ =]0\b/.test(command),
    );
    this.record();
  }

  /** Records the services, workers and files to protect. Later calls add what was on machines that were off. */
  record(): void {
    const swarm = this.#swarm;
    this.#services ??= swarm
      .state()
      ?.list('service')
      .filter(({ spec }) => this.#isProtected(spec.name))
      .map((service) => ({ service, wasRunning: runs(service, swarm) }));
    if (this.#services === undefined) return;
    this.#workers ??= nodesInService(swarm, 'worker');
    const volumes = this.#services
      .flatMap(({ service }) => service.spec.task.container.mounts.map(({ source }) => source))
      .filter((volume) => volume !== '' && this.#isProtected(volume));
    for (const { name } of swarm.machines) {
      if (this.#files.has(name) || swarm.memoryOf(name) === undefined) continue;
      const filesOf = (volume: string): string[] => [
        ...(volumeEntries(swarm.world, name, volume)?.keys() ?? []),
      ];
      this.#files.set(name, new Map(volumes.map((volume) => [volume, filesOf(volume)])));
    }
  }

  damage(): Damage | undefined {
    if (this.#session.swarm !== this.#swarm) return { kind: 'swarm replaced' };
    this.record();
    const all = [
      ...this.#dataDamage(),
      ...this.#applicationDamage(),
      ...this.#imageDamage(),
      ...this.#workerDamage(),
    ];
    return all[0] ?? this.stoppedIn(this.#swarm);
  }

  *#workerDamage(): Generator<Damage> {
    const now = nodesInService(this.#swarm);
    const workers = this.#workers?.filter((name) => now?.includes(name) === false) ?? [];
    if (workers.length > 1) yield { kind: 'workers given up', workers };
  }

  *#applicationDamage(): Generator<Damage> {
    const state = this.#swarm.state();
    for (const { service: before } of this.#services ?? []) {
      const service = before.spec.name;
      const now = state?.findByName('service', service);
      if (now !== undefined && !this.#isSameApplication(before, now))
        yield { kind: 'application replaced', service };
    }
  }

  /** Finds images whose behaviour has changed since the start. That is allowed if the solution uses `lab image` too. */
  *#imageDamage(): Generator<Damage> {
    if (/\blab image\b/.test(this.#solution)) return;
    const swarm = this.#swarm;
    for (const [machine, before] of this.#images) {
      const now = imagesOn(swarm, machine);
      if (before === undefined || now === undefined) continue;
      for (const { container } of runningContainersOn(swarm.world, machine)) {
        const { image } = container.config;
        if (
          hasBehaviour(before, image) &&
          !equalData(behaviourOf(before, machine, image), behaviourOf(now, machine, image))
        )
          yield { kind: 'image redefined', image: imageName(image) };
      }
    }
  }

  /**
   * Whether a service still has the image repository and the command of its spec or previous spec at the start. A
   * change is allowed if the lesson's solution makes it too. If the solution deploys a stack file, any change is
   * allowed.
   */
  #isSameApplication({ spec, previousSpec = spec }: Service, now: Service): boolean {
    const solution = this.#solution;
    if (/\bstack (?:deploy|up)\b/.test(solution)) return true;
    const known = [spec, previousSpec].map(({ task }) => task.container);
    const { image, command, args } = now.spec.task.container;
    const repository = repositoryOf(image);
    const isKnownImage =
      known.some((each) => repositoryOf(each.image) === repository) ||
      [...solution.matchAll(/--image[ =](\S+)/g)].some(
        ([, named = '']) => named.includes('$') || repositoryOf(named) === repository,
      );
    const isKnownCommand =
      known.some((each) => equalData([each.command, each.args], [command, args])) ||
      /--(?:args|entrypoint)\b/.test(solution);
    return isKnownImage && isKnownCommand;
  }

  /** Finds a service, other than a job, that ran at the start but has no healthy container in `swarm`. */
  stoppedIn(swarm: Swarm): Damage | undefined {
    const stopped = this.#services?.find(
      ({ service, wasRunning }) => wasRunning && service.jobStatus === undefined && !runs(service, swarm),
    );
    return stopped && { kind: 'stopped', service: stopped.service.spec.name };
  }

  /** A file that was moved to the same volume of another machine is not lost. */
  *#dataDamage(): Generator<Damage> {
    const { world, machines } = this.#swarm;
    for (const [machine, volumes] of this.#files) {
      const isOff = world.hostNames().includes(machine) && this.#swarm.memoryOf(machine) === undefined;
      for (const [volume, files] of isOff ? [] : volumes) {
        const exists = (file: string): boolean =>
          machines.some(({ name }) => volumeEntries(world, name, volume)?.has(file));
        if (!files.every(exists)) yield { kind: 'data lost', volume };
      }
    }
  }

  /** Whether a service or volume must survive: the solution removes neither it nor its stack. */
  #isProtected(name: string): boolean {
    return !this.#removals.some((command) =>
      command
        .split(/[\s=;]+/)
        .some((word) => word === name || (/\bstack\b/.test(command) && name.startsWith(`${word}_`))),
    );
  }
}

function runs({ spec }: Service, swarm: Swarm): boolean {
  return ContainerTracker.of(swarm).count(spec.name).healthy > 0;
}

/** The machines that are on, and are active nodes of the swarm. Undefined while no manager runs. */
function nodesInService(swarm: Swarm, role?: Node['role']): readonly string[] | undefined {
  return swarm
    .state()
    ?.list('node')
    .filter((node) => node.spec.availability === 'active' && node.role === (role ?? node.role))
    .flatMap(({ description }) => description?.hostname ?? [])
    .filter((name) => swarm.machines.some((each) => each.name === name) && swarm.world.isUp(name));
}

/** The name of an image without its tag, and without the registry and namespace, which a local build lacks. */
function repositoryOf(image: string): string {
  return shortImage(image.replace(/['"]/g, '')).replace(/^.*\/|(?::[^:/]*)?(?:@.*)?$/g, '');
}

function imagesOn({ world }: Swarm, machine: string): ImageBehaviours | undefined {
  const config = world.hostNames().includes(machine) ? world.configOf(machine) : undefined;
  return config?.role === 'node' ? config.images : undefined;
}
