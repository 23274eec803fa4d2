// Generates plans: a random swarm, and a few minutes of operator commands and faults. The same seed gives the
// same plan.

import type { Plan, PlanLine } from '../../lab/session/plan/plan.ts';
import { racesMember } from '../../lab/session/races.ts';
import { recordedSeed } from '../../lab/session/seed-format.ts';
import type { ClusterRequest, MachineRequest } from '../../lab/setup/cluster.ts';
import { formatDuration, millisecond, parseDuration, second } from '../../simulation/model/duration.ts';
import { assert } from '../../simulation/sim/assert.ts';
import { type Stream, Streams } from '../../simulation/sim/random.ts';
import {
  actions,
  initCommands,
  type LineTemplate,
  services,
  setupCommands,
  type Template,
  tables,
} from './templates.ts';
import { diverging } from './workloads/diverging.ts';
import { managerWorkloads } from './workloads/managers.ts';
import { resourceWorkloads } from './workloads/resources.ts';
import { serviceWorkloads } from './workloads/services.ts';
import { severalSwarms } from './workloads/swarms.ts';
import type { Workload } from './workloads/workload.ts';

export const workloads: readonly Workload[] = [
  ...managerWorkloads,
  ...serviceWorkloads,
  ...resourceWorkloads,
  diverging,
];

/** The weight of plans without a workload profile, which pick from all templates. */
const noWorkloadWeight = 12;

/** One in this many actions of a workload is picked from all templates. */
const strayOdds = 10;

type Tables = ReadonlyMap<string, readonly Template[]>;

/** The names of the first services, in order. */
const newNames = ['web', 'db', 'log'];

/** The part of a workload from which lines are generated. */
type Lines = Pick<Workload, 'setup' | 'setupSeconds' | 'actions' | 'maxGap' | 'tables'>;

export type OnPick = (template: LineTemplate | Template) => void;

/** One in this many swarms without a workload is formed with `docker swarm init` and `docker swarm join`. */
const manualOdds = 8;

/** @param onPick called with each template that is picked */
export function generatePlan(seed: string, onPick: OnPick = () => {}): Plan {
  return generateWorkloadPlan(seed, workloadOf(seed), onPick);
}

/** @param workload if undefined, the plan picks from all templates */
export function generateWorkloadPlan(seed: string, workload: Workload | undefined, onPick: OnPick): Plan {
  const streams = new Streams(seed, () => {});
  const shape = streams.stream('shape');
  const cluster = randomCluster(streams, workload);
  const builder = new PlanBuilder(streams, cluster, 3 * second, onPick);
  const isManual = workload === undefined && streams.stream('by-hand').draw(manualOdds) === 0;
  if (isManual) builder.form(cluster);
  if (workload === undefined) {
    builder.draw(setupCommands, shape.draw(5));
    builder.draw(services, 1 + shape.draw(3));
    builder.draw(actions, 4 + shape.draw(16));
  } else builder.play(workload, 8 + shape.draw(12));
  const plan: Plan = {
    swarmlab: 'plan',
    version: 1,
    ...recordedSeed(seed),
    cluster,
    ...(isManual && { fresh: true }),
    ...racesMember({ seed }),
    lines: [],
  };
  return builder.end(plan, shape);
}

function workloadOf(seed: string): Workload | undefined {
  const weighted = workloads.flatMap((workload) => Array.from({ length: workload.weight }, () => workload));
  return weighted[new Streams(seed, () => {}).stream('theme').draw(weighted.length + noWorkloadWeight)];
}

/**
 * Keeps the lines of a plan up to a time, and generates a different continuation.
 * @param at microseconds
 */
export function generateVariation(plan: Plan, at: number, seed: string): Plan {
  const streams = new Streams(seed, () => {});
  const shape = streams.stream('shape');
  const builder = new PlanBuilder(streams, plan.cluster, at, () => {});
  builder.draw(actions, 2 + shape.draw(8));
  const before = plan.lines.filter((line) => parseDuration(line.at) <= at);
  return builder.end({ ...plan, lines: before }, shape);
}

/** Continues a plan after its end, with several swarms. Its earlier lines do not change. */
export function withSeveralSwarms(plan: Plan, onPick: OnPick): Plan {
  const streams = new Streams(`${plan.seed}/swarms`, () => {});
  const shape = streams.stream('shape');
  const builder = new PlanBuilder(streams, plan.cluster, parseDuration(plan.until ?? '0s'), onPick);
  builder.play(severalSwarms, 4 + shape.draw(12));
  return builder.end(plan, shape);
}

/** Appends generated lines to a plan. */
class PlanBuilder {
  readonly #streams: Streams;
  readonly #known: Tables;
  readonly #onPick: OnPick;
  readonly #lines: PlanLine[] = [];
  #at: number;

  constructor(streams: Streams, cluster: ClusterRequest, at: number, onPick: OnPick) {
    this.#streams = streams;
    this.#known = new Map([...Object.entries(tables), ...machineTables(cluster)]);
    this.#onPick = onPick;
    this.#at = at;
  }

  draw(table: readonly LineTemplate[], count: number): void {
    for (let i = 0; i < count; i++) {
      const stream = this.#next();
      if (table === actions) this.#at += randomGap(stream);
      const line = pick(table, stream);
      this.#onPick(line);
      const [, on, text] = line;
      this.#type(this.#expand(text, stream, newNames[i]), this.#expand(`{${on}}`, stream));
    }
  }

  play({ setup, setupSeconds = 0, actions: own, maxGap, tables }: Lines, count: number): void {
    const known = new Map([...this.#known, ...Object.entries(tables)]);
    const type = (on: LineTemplate[1], text: string, stream: Stream): void =>
      this.#type(expand(text, known, stream, this.#onPick), this.#expand(`{${on}}`, stream));
    for (const text of setup) type('first', text, this.#next());
    this.#at += setupSeconds * second;
    for (let i = 0; i < count; i++) {
      const stream = this.#next();
      if (stream.draw(strayOdds) === 0) {
        this.draw(actions, 1);
        continue;
      }
      // One action in four starts while the previous one is still in progress.
      this.#at += stream.draw(stream.draw(4) === 0 ? 1_000 : maxGap * 1_000) * millisecond;
      const line = pick(own, stream);
      this.#onPick(line);
      type(line[1], line[2], stream);
      this.#at += (line[3] ?? 0) * second;
    }
  }

  /** Forms the swarm as an operator does: the first manager initialises it, and the others join. */
  form({ managers, workers = 0 }: ClusterRequest): void {
    const [first = '', ...others] = names('manager', managers);
    const stream = this.#next();
    const line = pick(initCommands, stream);
    this.#onPick(line);
    this.#type(this.#expand(typeof line === 'string' ? line : line[1], stream), first);
    const token = (role: string): string => `--token $(ssh ${first} docker swarm join-token -q ${role})`;
    for (const machine of others) this.#type(`docker swarm join ${token('manager')} ${first}:2377`, machine);
    for (const machine of names('worker', workers))
      this.#type(`docker swarm join ${token('worker')} ${first}:2377`, machine);
    this.#at += 3 * second;
  }

  end(plan: Plan, shape: Stream): Plan {
    // The plan needs an end time, because a command on a paused machine never ends.
    return {
      ...plan,
      lines: [...plan.lines, ...this.#lines],
      until: formatDuration(this.#at + randomGap(shape)),
    };
  }

  /** Each line has its own random stream, so a change to a table affects only the lines that use it. */
  #next(): Stream {
    return this.#streams.stream(`line/${this.#lines.length}`);
  }

  #type(type: string, on: string): void {
    this.#lines.push({ at: formatDuration(this.#at), on, type });
  }

  #expand(text: string, stream: Stream, newName = ''): string {
    return expand(text, new Map([...this.#known, ['new', [newName]]]), stream, this.#onPick);
  }
}

function randomCluster(streams: Streams, workload: Workload | undefined): ClusterRequest {
  const size = streams.stream('size');
  const oneOf = (sizes: readonly number[]): number => sizes[size.draw(sizes.length)] ?? 1;
  const managers = oneOf(workload?.managers ?? [1, 3, 3, 3, 5]);
  const workers = oneOf(workload?.workers ?? [0, 1, 2, 3, 4]);
  const nodes: Record<string, MachineRequest> = {};
  for (const name of [...names('manager', managers), ...names('worker', workers)]) {
    const stream = streams.stream(`machine/${name}`);
    const labels = stream.draw(3) === 0 ? { labels: { zone: stream.draw(2) === 0 ? 'a' : 'b' } } : undefined;
    const gpu = stream.draw(4) === 0 ? { generic: 'gpu=1' } : undefined;
    const topologies = workload?.topologies ?? ['zone=b', undefined, undefined, undefined];
    const disks = topologies[stream.draw(topologies.length)];
    const csi = disks === undefined ? undefined : { csi: { disks } };
    if ((labels ?? gpu ?? csi) !== undefined) nodes[name] = { ...labels, ...gpu, ...csi };
  }
  return { managers, workers, ...(Object.keys(nodes).length > 0 && { nodes }) };
}

function machineTables({ managers, workers = 0 }: ClusterRequest): readonly [string, readonly Template[]][] {
  const manager = names('manager', managers);
  const worker = names('worker', workers);
  const machine = [...manager, ...worker];
  return [
    ['manager', manager],
    ['worker', worker.length > 0 ? worker : manager],
    ['machine', machine],
    ['first', manager.slice(0, 1)],
    // Commands that degrade every link between managers, or between all machines.
    ['managerLinks', [links(manager)]],
    ['links', [links(machine)]],
    // One manager, and all others as a group.
    ['apart', manager.map((one) => `${one} ${manager.filter((other) => other !== one)}`)],
    ['each', [manager.join(' ')]],
    ['followers', [manager.slice(1).join(' ')]],
    // Two groups that have no machine in common.
    ['some', machine.filter((_, i) => i % 2 === 0)],
    ['others', machine.length > 1 ? machine.filter((_, i) => i % 2 === 1) : machine],
    ['forceNewCluster', manager.map((survivor) => forceNewCluster(survivor, manager))],
  ];
}

function links(machines: readonly string[]): string {
  return machines
    .slice(1)
    .map((one, i) => `lab link ${one} ${machines.slice(0, i + 1)} {quality}`)
    .join('; ');
}

/** Disaster recovery: all other managers leave, and the survivor forces a new cluster. */
function forceNewCluster(survivor: string, managers: readonly string[]): string {
  const leaving = managers
    .filter((manager) => manager !== survivor)
    .map((manager) => `ssh ${manager} docker swarm leave --force && `);
  return `${leaving.join('')}ssh ${survivor} docker swarm init --force-new-cluster`;
}

function names(role: string, count: number): readonly string[] {
  return Array.from({ length: count }, (_, i) => `${role}${i + 1}`);
}

/** Short gaps interrupt operations in progress; long ones let them finish. */
function randomGap(stream: Stream): number {
  const longest = [20 * millisecond, 2 * second, 2 * second, 20 * second][stream.draw(4)] ?? second;
  return Math.floor(stream.draw(longest) / millisecond) * millisecond;
}

/** Expands the placeholders of a template, recursively. */
export function expand(
  text: string,
  known: Tables,
  stream: Stream,
  onPick: (template: Template) => void,
): string {
  return text
    .replace(/\{(\w+)\}/g, (_, name: string) => {
      const table = known.get(name);
      assert(table !== undefined, 'every placeholder names a table');
      const template = pick(table, stream);
      onPick(template);
      return expand(typeof template === 'string' ? template : template[1], known, stream, onPick);
    })
    .trimEnd();
}

function pick<P extends LineTemplate | Template>(table: readonly P[], stream: Stream): P {
  const weights = table.map((template) => (typeof template === 'string' ? 1 : template[0]));
  let left = stream.draw(weights.reduce((sum, weight) => sum + weight, 0));
  const template = table.find((_, i) => {
    left -= weights[i] ?? 0;
    return left < 0;
  });
  assert(template !== undefined, 'a table is not empty');
  return template;
}
