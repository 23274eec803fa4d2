// Draws whole swarms and some minutes of what people do to them, as plans. The same seed gives the same plan.

import type { ClusterRequest, MachineRequest } from '../lab/cluster.ts';
import { formatDuration, millisecond, parseDuration, second } from '../model/duration.ts';
import type { Plan, PlanLine } from '../session/plan/plan.ts';
import { assert } from '../sim/assert.ts';
import { type Stream, Streams } from '../sim/random.ts';
import { beginnings, deeds, formings, type Line, type Piece, services, tables } from './templates.ts';
import { diverging } from './workloads/diverging.ts';
import { managerThemes } from './workloads/managers.ts';
import { resourceThemes } from './workloads/resources.ts';
import { serviceThemes } from './workloads/services.ts';
import type { Theme } from './workloads/workload.ts';

export const themes: readonly Theme[] = [...managerThemes, ...serviceThemes, ...resourceThemes, diverging];

/** How often a swarm has no theme, and draws from everything. */
const withoutTheme = 12;

/** Of so many deeds of a theme, one is drawn from everything. */
const stray = 10;

type Tables = ReadonlyMap<string, readonly Piece[]>;

/** Of the first services, in this order. */
const newNames = ['web', 'db', 'log'];

type Hear = (piece: Line | Piece) => void;

/** Of so many swarms one is made by hand. */
const byHand = 8;

/** @param hear is told of each piece that is drawn */
export function drawPlan(seed: string, hear: Hear = () => {}): Plan {
  const streams = new Streams(seed, () => {});
  const shape = streams.stream('shape');
  const theme = themeOf(seed);
  const cluster = drawCluster(streams, theme);
  const drawing = new Drawing(streams, cluster, 3 * second, hear);
  const isByHand = theme === undefined && streams.stream('by-hand').draw(byHand) === 0;
  if (isByHand) drawing.form(cluster);
  if (theme === undefined) {
    drawing.draw(beginnings, shape.draw(5));
    drawing.draw(services, 1 + shape.draw(3));
    drawing.draw(deeds, 4 + shape.draw(16));
  } else drawing.play(theme, 8 + shape.draw(12));
  const plan: Plan = {
    swarmlab: 'plan',
    version: 1,
    seed,
    cluster,
    ...(isByHand && { fresh: true }),
    lines: [],
  };
  return drawing.end(plan, shape);
}

export function themeOf(seed: string): Theme | undefined {
  const lots = themes.flatMap((theme) => Array.from({ length: theme.often }, () => theme));
  return lots[new Streams(seed, () => {}).stream('theme').draw(lots.length + withoutTheme)];
}

/** The same until a moment of the run, and then something else. @param at microseconds */
export function drawOtherwise(plan: Plan, at: number, seed: string): Plan {
  const streams = new Streams(seed, () => {});
  const shape = streams.stream('shape');
  const drawing = new Drawing(streams, plan.cluster, at, () => {});
  drawing.draw(deeds, 2 + shape.draw(8));
  const before = plan.lines.filter((line) => parseDuration(line.at) <= at);
  return drawing.end({ ...plan, lines: before }, shape);
}

/** Lines one after the other. */
class Drawing {
  readonly #streams: Streams;
  readonly #known: Tables;
  readonly #hear: Hear;
  readonly #lines: PlanLine[] = [];
  #at: number;

  constructor(streams: Streams, cluster: ClusterRequest, at: number, hear: Hear) {
    this.#streams = streams;
    this.#known = new Map([...Object.entries(tables), ...machineTables(cluster)]);
    this.#hear = hear;
    this.#at = at;
  }

  draw(table: readonly Line[], count: number): void {
    for (let i = 0; i < count; i++) {
      const stream = this.#next();
      if (table === deeds) this.#at += drawGap(stream);
      const line = pick(table, stream);
      this.#hear(line);
      const [, on, text] = line;
      this.#type(this.#filled(text, stream, newNames[i]), this.#filled(`{${on}}`, stream));
    }
  }

  play({ stage, staging = 0, deeds: own, pace, tables }: Theme, count: number): void {
    const known = new Map([...this.#known, ...Object.entries(tables)]);
    const type = (on: Line[1], text: string, stream: Stream): void =>
      this.#type(filled(text, known, stream, this.#hear), this.#filled(`{${on}}`, stream));
    for (const text of stage) type('first', text, this.#next());
    this.#at += staging * second;
    for (let i = 0; i < count; i++) {
      const stream = this.#next();
      if (stream.draw(stray) === 0) {
        this.draw(deeds, 1);
        continue;
      }
      // One in four comes while the one before is still under way.
      this.#at += stream.draw(stream.draw(4) === 0 ? 1_000 : pace * 1_000) * millisecond;
      const line = pick(own, stream);
      this.#hear(line);
      type(line[1], line[2], stream);
    }
  }

  /** The swarm as its operators make it: the first manager begins it, and the others join. */
  form({ managers, workers = 0 }: ClusterRequest): void {
    const [first = '', ...others] = names('manager', managers);
    const stream = this.#next();
    const line = pick(formings, stream);
    this.#hear(line);
    this.#type(this.#filled(typeof line === 'string' ? line : line[1], stream), first);
    const token = (role: string): string => `--token $(ssh ${first} docker swarm join-token -q ${role})`;
    for (const machine of others) this.#type(`docker swarm join ${token('manager')} ${first}:2377`, machine);
    for (const machine of names('worker', workers))
      this.#type(`docker swarm join ${token('worker')} ${first}:2377`, machine);
    this.#at += 3 * second;
  }

  end(plan: Plan, shape: Stream): Plan {
    // A command at a machine that is frozen never ends.
    return {
      ...plan,
      lines: [...plan.lines, ...this.#lines],
      until: formatDuration(this.#at + drawGap(shape)),
    };
  }

  /** Each line has a stream of its own: a change of the tables changes no line that does not use them. */
  #next(): Stream {
    return this.#streams.stream(`line/${this.#lines.length}`);
  }

  #type(type: string, on: string): void {
    this.#lines.push({ at: formatDuration(this.#at), on, type });
  }

  #filled(text: string, stream: Stream, newName = ''): string {
    return filled(text, new Map([...this.#known, ['new', [newName]]]), stream, this.#hear);
  }
}

function drawCluster(streams: Streams, theme: Theme | undefined): ClusterRequest {
  const size = streams.stream('size');
  const oneOf = (sizes: readonly number[]): number => sizes[size.draw(sizes.length)] ?? 1;
  const managers = oneOf(theme?.managers ?? [1, 3, 3, 3, 5]);
  const workers = oneOf(theme?.workers ?? [0, 1, 2, 3, 4]);
  const nodes: Record<string, MachineRequest> = {};
  for (const name of [...names('manager', managers), ...names('worker', workers)]) {
    const stream = streams.stream(`machine/${name}`);
    const labels = stream.draw(3) === 0 ? { labels: { zone: stream.draw(2) === 0 ? 'a' : 'b' } } : undefined;
    const gpu = stream.draw(4) === 0 ? { generic: 'gpu=1' } : undefined;
    const csi = stream.draw(4) === 0 ? { csi: { disks: 'zone=b' } } : undefined;
    if ((labels ?? gpu ?? csi) !== undefined) nodes[name] = { ...labels, ...gpu, ...csi };
  }
  return { managers, workers, ...(Object.keys(nodes).length > 0 && { nodes }) };
}

function machineTables({ managers, workers = 0 }: ClusterRequest): readonly [string, readonly Piece[]][] {
  const manager = names('manager', managers);
  const worker = names('worker', workers);
  const machine = [...manager, ...worker];
  return [
    ['manager', manager],
    ['worker', worker.length > 0 ? worker : manager],
    ['machine', machine],
    ['first', manager.slice(0, 1)],
    // Commands that give each link between managers, or between all machines, a quality.
    ['managerLinks', [links(manager)]],
    ['links', [links(machine)]],
    // One manager, and all others as a group.
    ['apart', manager.map((one) => `${one} ${manager.filter((other) => other !== one)}`)],
    ['each', [manager.join(' ')]],
    ['followers', [manager.slice(1).join(' ')]],
    // Two groups that have no machine in common.
    ['some', machine.filter((_, i) => i % 2 === 0)],
    ['others', machine.length > 1 ? machine.filter((_, i) => i % 2 === 1) : machine],
    ['anew', manager.map((survivor) => anew(survivor, manager))],
  ];
}

function links(machines: readonly string[]): string {
  return machines
    .slice(1)
    .map((one, i) => `lab link ${one} ${machines.slice(0, i + 1)} {quality}`)
    .join('; ');
}

/** What operators do when most managers are lost: one begins anew with the state, once all others are out of the swarm. */
function anew(survivor: string, managers: readonly string[]): string {
  const leaving = managers
    .filter((manager) => manager !== survivor)
    .map((manager) => `ssh ${manager} docker swarm leave --force && `);
  return `${leaving.join('')}ssh ${survivor} docker swarm init --force-new-cluster`;
}

function names(role: string, count: number): readonly string[] {
  return Array.from({ length: count }, (_, i) => `${role}${i + 1}`);
}

/** Short gaps hit what is under way, long ones let what was done come to its end. */
function drawGap(stream: Stream): number {
  const longest = [20 * millisecond, 2 * second, 2 * second, 20 * second][stream.draw(4)] ?? second;
  return Math.floor(stream.draw(longest) / millisecond) * millisecond;
}

/** A piece with all its tables filled in. */
function filled(text: string, known: Tables, stream: Stream, hear: (piece: Piece) => void): string {
  return text
    .replace(/\{(\w+)\}/g, (_, name: string) => {
      const table = known.get(name);
      assert(table !== undefined, 'each name in a piece is that of a table');
      const piece = pick(table, stream);
      hear(piece);
      return filled(typeof piece === 'string' ? piece : piece[1], known, stream, hear);
    })
    .trimEnd();
}

function pick<P extends Line | Piece>(table: readonly P[], stream: Stream): P {
  const weights = table.map((piece) => (typeof piece === 'string' ? 1 : piece[0]));
  let left = stream.draw(weights.reduce((sum, weight) => sum + weight, 0));
  const piece = table.find((_, i) => {
    left -= weights[i] ?? 0;
    return left < 0;
  });
  assert(piece !== undefined, 'a table has pieces');
  return piece;
}
