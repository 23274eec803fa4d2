// Deploys a project and runs it as a workload, either alone or as the starting point of another workload.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import type { Property } from '../../lab/properties/conditions/condition.ts';
import { propertyLine } from '../../lab/properties/lines.ts';
import type { CustomProperty } from '../../lab/properties/stated-property.ts';
import type { ServiceAmendment, Session } from '../../lab/session/session.ts';
import type { ClusterRequest } from '../../lab/setup/cluster.ts';
import { clusterShape } from '../../lab/setup/cluster.ts';
import { clusterWith, parseSetting, variablesIn } from '../../lab/setup/settings.ts';
import type { MachineShape } from '../../simulation/cluster/shape.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { savedRaces } from '../../simulation/model/races.ts';
import { isLegacySeed } from '../../simulation/sim/seed.ts';
import type { Execution, Workload } from '../run/workload.ts';
import { type Assumption, assumptionInEnglish } from './assumptions.ts';
import { definePrograms, deploy, describeServices } from './deploy/deploy.ts';
import type { SettledSwarm } from './deploy/settle.ts';
import { guessesOf } from './guesses.ts';
import { readSettings } from './load/settings.ts';
import { usesIn } from './load/variable-uses.ts';
import { type OpenProject, openProject, type Project, requireWhole, stackFilesOf } from './project.ts';
import { fullText, measuredInProject, projectProperties, userProperties } from './properties.ts';
import { addressesOf, type ProjectAddress } from './routes/addresses.ts';
import type { StackService } from './services/services.ts';

/**
 * How many deployments to keep. A campaign plans with up to 100 seeds, and returns to each for its cases and its random
 * run. A deployed service takes about 75 kB, so a large project keeps fewer.
 */
function maxKept(services: number): number {
  return Math.min(100, Math.max(32, Math.floor(2_400 / services)));
}

/** Deploys once for each seed. Every run starts in a copy of that world. */
export class Deployments {
  readonly #project: OpenProject;
  readonly #open: (variables: ReadonlyMap<string, string>) => OpenProject;
  readonly #cwd: string | undefined;
  readonly #bySeed = new Map<string, SettledSwarm>();
  /** The deployments by seed, for each fix that is being tried. */
  readonly #byFix = new WeakMap<ServiceAmendment, Map<string, SettledSwarm>>();
  /** Caches the described services. The key is the list of settings as JSON. */
  readonly #described = new Map<string, readonly StackService[]>();
  readonly #set: readonly string[];

  /**
   * @param set the user's settings, which apply outside a run. A run uses the settings of its session
   * @throws ScenarioFailure if a file has a mistake
   */
  constructor(project: Project, set: readonly string[] = []) {
    requireWhole(project);
    this.#set = set;
    this.#cwd = project.cwd;
    const { engine } = project.options;
    const settings = {
      ...readSettings(...project.settings),
      ...project.size,
      proxyFiles: project.proxyFiles,
      ...(engine !== undefined && { engine }),
    };
    this.#open = (variables) => {
      const files = stackFilesOf(project).map((file) => ({
        ...file,
        env: new Map([...file.env, ...variables]),
      }));
      return openProject(files, settings, project.cluster);
    };
    this.#project = this.#open(new Map());
  }

  /**
   * The workload throws a ScenarioFailure if docker rejects a stack, or a property names an unknown service.
   * @param given properties in addition to those of `swarmlab.yml`. Without any, the default ones apply
   * @param next runs once the project is deployed
   */
  workload(given: readonly (string | CustomProperty)[], next?: Workload): Workload {
    return {
      setup: { cluster: { managers: 1 }, fresh: true },
      hasGeneratedSwarm: !this.#project.isReal,
      replacesWorld: true,
      start: (session, io) => {
        let execution: Execution | undefined;
        return {
          location: () => execution?.location(),
          failedLines: () => execution?.failedLines?.(),
          failedDeploy: () => execution?.failedDeploy?.(),
          get jobs() {
            return execution?.jobs;
          },
          verify: () => execution?.verify?.(),
          run: async () => {
            const defaults = given.length > 0 ? [] : this.defaultProperties();
            // The end of a run repairs all faults, after which no replica may be missing.
            const converges = defaults.length > 0 ? ['all converged'] : [];
            const lines = given.filter((each) => typeof each === 'string');
            const stated = this.enter(session, [...lines, ...defaults, ...converges], next !== undefined);
            for (const each of given) if (typeof each !== 'string') session.properties.add(each);
            const { swarm, history } = session;
            for (const property of stated)
              history?.add(swarm.world.now, swarm.machines[0]?.name ?? '', propertyLine(fullText(property)));
            if (next?.statedCluster !== undefined) noteIfReplaced(next.statedCluster, session);
            execution = next?.start(session, { ...io, cwd: this.#cwd });
            const failure = await execution?.run();
            if (session.swarm === swarm) return failure;
            throw new ScenarioFailure(
              'it replaces the swarm of the project: remove its `lab cluster`, `lab seed` or `lab load-world`',
            );
          },
        };
      },
    };
  }

  /**
   * Replaces the world of a session with the deployed project, and states these properties and those of `swarmlab.yml`.
   * @param mayGrow a property may be about a service that is created later
   */
  enter(session: Session, given: readonly string[], mayGrow: boolean): readonly Property[] {
    const properties = this.copyInto(session, given, mayGrow);
    for (const property of properties) session.properties.add(property);
    return properties;
  }

  /** Like `enter`, but it returns the properties without stating them. */
  copyInto(session: Session, given: readonly string[], mayGrow: boolean): readonly Property[] {
    const deployed = this.#deploy(session.beginning.seed, session);
    const lines = [...new Set([...this.#project.settings.properties, ...given])];
    session.copy(deployed.session);
    if (session.variables.given.size > 0)
      for (const name of usesIn(this.#project.stacks.flatMap(({ contents }) => contents)).uses.keys())
        session.variables.read(name);
    // Forget the races of the deployment, which is not under test: no run can repeat it with the other side.
    session.swarm.world.races.forgetMeetings();
    for (const { fullName } of deployed.services) session.subjects.state.described.add(fullName);
    return userProperties(lines, deployed.services, mayGrow);
  }

  /**
   * For a workload that deploys the stacks itself: gives their services their programs, and states the
   * properties of `swarmlab.yml`.
   */
  prepare(session: Session): void {
    const services = this.services();
    definePrograms(session, services);
    for (const { fullName } of services) session.subjects.state.described.add(fullName);
    for (const property of userProperties(this.#project.settings.properties, services, true))
      session.properties.add(property);
  }

  /** Names the services of a measurement as the swarm does. */
  measured(property: Property): Property {
    return measuredInProject(property, this.services());
  }

  /** The default properties, or none if `swarmlab.yml` has properties. */
  defaultProperties(): readonly string[] {
    const { settings } = this.#project;
    return settings.properties.length > 0
      ? []
      : projectProperties(this.services(), settings, this.machines());
  }

  machines(): readonly MachineShape[] {
    return clusterShape(clusterWith(this.#project.setup.cluster, this.#set)).machines;
  }

  guesses(seed = '1'): readonly Assumption[] {
    const project = this.#projectWith(this.#set);
    // If the user has set the size of the swarm, do not list it as an assumption.
    const sizes = this.#set
      .map(parseSetting)
      .flatMap((each) => ('role' in each ? [[`${each.role}s`, each.size]] : []));
    const settings = { ...project.settings, ...Object.fromEntries(sizes) };
    return guessesOf({ ...project, settings }, this.#deploy(seed).services).map(assumptionInEnglish);
  }

  addresses(): readonly ProjectAddress[] {
    return addressesOf(this.services());
  }

  /** The services of the project, as they are before any of them runs. */
  services(set = this.#set): readonly StackService[] {
    const key = JSON.stringify(set);
    const services = this.#described.get(key) ?? describeServices(this.#projectWith(set), set);
    this.#described.set(key, services);
    return services;
  }

  #projectWith(
    set: readonly string[],
    amend = (cluster: ClusterRequest) => clusterWith(cluster, set),
  ): OpenProject {
    // The project was read with the user's variables, but a saved counterexample can bring others.
    const further = variablesIn(set.filter((text) => !this.#set.includes(text)));
    const project = further.size === 0 ? this.#project : this.#open(further);
    return { ...project, setup: { ...project.setup, cluster: amend(project.setup.cluster) } };
  }

  #deploy(seed: string, session?: Session): SettledSwarm {
    const fix = session?.amendService;
    const set = session?.beginning.set ?? this.#set;
    const project = this.#projectWith(set, session?.amendCluster);
    const bySeed = fix ? (this.#byFix.get(fix) ?? new Map<string, SettledSwarm>()) : this.#bySeed;
    if (fix) this.#byFix.set(fix, bySeed);
    // A saved counterexample can ask for the services to be deployed in the order of their names.
    const isByName = session?.swarm.world.races.modeOf('deploy-order') === 'never' && !isLegacySeed(seed);
    const start = {
      seed,
      ...(set.length > 0 && { set }),
      ...(isByName && { races: savedRaces.filter((name) => name !== 'deploy-order') }),
    };
    const key = JSON.stringify(start);
    const deployed = bySeed.get(key) ?? deploy(project, this.services(set), start, fix);
    bySeed.set(key, deployed);
    for (const old of [...bySeed.keys()].slice(0, -maxKept(deployed.services.length))) bySeed.delete(old);
    return deployed;
  }
}

/** The project's swarm replaces a scenario's own cluster. If they differ, that is a caveat and not an error. */
function noteIfReplaced(stated: ClusterRequest, { beginning, notSimulated }: Session): void {
  const actual = new Map<string, unknown>(Object.entries({ workers: 0, ...beginning.cluster }));
  if (Object.entries(stated).every(([key, value]) => equalData(value, actual.get(key)))) return;
  notSimulated.add({
    kind: 'simplification',
    id: 'cluster-replaced',
    isIncidental: true,
    what: 'the scenario ran on the swarm of the project, which differs from its `cluster`',
    remedy: 'describe the machines in swarmlab.yml, or move `cluster` to the options of the test',
  });
}
