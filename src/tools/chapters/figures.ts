// Lays out the swarm's state at the end of a chapter (a captioned section of a run, see record.ts) as tables with
// notes, for the terminal and the HTML page. The main table has a column for each machine, and a row for each service.

import { groupsOf } from '../../lab/base/groups.ts';
import {
  hasQuorum,
  type MachineViewModel,
  maxDetailedMachines,
  type ServiceViewModel,
  type SwarmView,
  swarmsOf,
  type TaskViewModel,
} from '../../lab/observe/view-model/view-model.ts';
import { compareNatural } from '../../simulation/docker/output/format.ts';
import { equalData } from '../../simulation/model/equal.ts';
import type { ChapterTexts } from './catalogue/en/chapters.ts';
import { type Figure, harnessFigure, logFigure } from './log-figure.ts';
import type { Picture } from './picture.ts';
import type { RecordedChapter } from './record.ts';

const maxServices = 8;
const liveStates: readonly TaskViewModel['state'][] = ['running', 'stopping', 'unhealthy', 'paused'];

/**
 * @param before the state at the end of the previous chapter
 * @param imageText shortens the name of an image
 */
export function figuresOf(
  {
    picture,
    logs,
    subjects = [],
    entries,
  }: Pick<RecordedChapter, 'picture' | 'logs' | 'subjects' | 'entries'>,
  before: Picture | undefined,
  t: ChapterTexts,
  imageText = (image: string): string => image,
): readonly Figure[] {
  if (logs !== undefined) return [harnessFigure(logs, t)];
  const swarms = swarmsOf(picture);
  const machines = machinesThatMatter(picture, before);
  const all = swarms
    .flatMap(({ services }, swarm) =>
      services.map((service) => ({
        ...service,
        running: runningCount(picture, service, swarm),
        swarm,
      })),
    )
    .sort((a, b) => compareNatural(a.name, b.name));
  const named = all.filter((service) =>
    subjects.some(({ name }) => name === service.name || name === service.stack),
  );
  const hasChanged = ({ swarm, ...service }: (typeof all)[number]): number =>
    Number(!swarmsOf(before)[swarm]?.services.some((old) => equalData(old, service)));
  const showsAll =
    named.length === 0 && !(subjects.length > 0 && subjects.every(({ kind }) => kind === 'vote'));
  const wanted = showsAll ? all : named;
  const services = highest(wanted, maxServices, hasChanged);
  const events = entries.flatMap((entry) => (entry.what === 'event' ? entry.event.what : []));
  const isAboutRaft =
    events.includes('asks') || subjects.some(({ kind }) => kind === 'vote' || kind === 'quorum');
  const showsRaft = isAboutRaft || showsAll;
  const table = [
    ['', ...machines.map(({ name }) => name)],
    ...machineRows(
      picture,
      showsRaft,
      showsAll || named.some(({ id }) => picture.placements.get(id)?.excluded.size),
      t,
    )
      .map(([label, cell]) => [label, ...machines.map((machine) => cell(machine) || '')])
      .filter(([, ...cells]) => cells.some((cell) => cell !== '')),
    ...services.map(({ id, name, running, wanted, completed, swarm }) => [
      completed === undefined ? `${name} ${running}/${wanted}` : name,
      ...machines.map((machine) => {
        const tasks = machine.tasks.filter(({ service }) => service === id && (machine.swarm ?? 0) === swarm);
        return (
          containersText({ ...machine, tasks }, picture, imageText, t) ||
          (picture.placements.get(id)?.excluded.has(machine.name) ? t.excluded : '-')
        );
      }),
    ]),
  ];
  const [otherMachines, otherServices] = [
    picture.machines.length - machines.length,
    wanted.length - services.length,
  ];
  const notes = [
    otherMachines + otherServices > 0 && t.notDrawn(otherMachines, otherServices),
    ...swarms.flatMap((swarm) => swarmNotes(swarm, isAboutRaft, t)),
    ...machines.map(({ name, cutFrom }) => cutFrom && t.cutFrom(name, cutFrom)),
    ...(picture.balancers ?? []).map(t.balancer),
    ...services.flatMap((service) => serviceNotes(service, picture, before, t)),
  ].filter((note) => typeof note === 'string');
  const showsLog = events.includes('discarded') || subjects.some(({ kind }) => kind === 'entry');
  return [{ table, notes }, ...(showsLog ? [logFigure(picture, t)] : [])];
}

/** Whether a task counts as running. A stopping task does if its node is marked down, and so got no order to stop. */
function keepsRunning(state: TaskViewModel['state'], belief: MachineViewModel['belief']): boolean {
  return state === 'running' || (state === 'stopping' && belief === 'down');
}

/** Counts the tasks that the table shows as running. The view model's count also includes the stopping tasks. */
function runningCount({ machines }: Picture, { id }: ServiceViewModel, swarm: number): number {
  return machines
    .filter((machine) => machine.swarm === swarm)
    .flatMap(({ tasks, belief }) =>
      tasks.filter(({ service, state }) => service === id && keepsRunning(state, belief)),
    ).length;
}

/** The items with the highest scores, in their own order. */
function highest<T>(items: readonly T[], max: number, score: (item: T) => number): readonly T[] {
  const ranked = items
    .map((item, index) => ({ item, index, score: score(item) }))
    .sort((a, b) => b.score - a.score);
  return ranked
    .slice(0, max)
    .sort((a, b) => a.index - b.index)
    .map(({ item }) => item);
}

/** Chooses the machines to draw, preferring the leader, then faulty and changed machines. Sorted by partition side. */
function machinesThatMatter(picture: Picture, before: Picture | undefined): readonly MachineViewModel[] {
  const earlier = new Map(before?.machines.map((machine) => [machine.name, machine]));
  return highest(picture.machines, maxDetailedMachines, (machine) => {
    const { name, leads, truth, belief, availability, tasks } = machine;
    const hasFault = truth !== 'on' || belief === 'down' || availability !== 'active';
    return (
      8 * Number(leads) +
      4 * Number(hasFault) +
      2 * Number(!equalData(machine, earlier.get(name))) +
      Number(tasks.length > 0)
    );
  }).toSorted((a, b) => sideOf(picture, a) - sideOf(picture, b));
}

function sideOf(picture: Picture, { name, swarm = 0 }: MachineViewModel): number {
  return swarmsOf(picture)[swarm]?.sides?.findIndex(({ machines }) => machines.includes(name)) ?? -1;
}

const sideName = (index: number): string => (index + 10).toString(36).toUpperCase();

type Row = readonly [label: string, cell: (machine: MachineViewModel) => string | false | undefined];

function machineRows(
  picture: Picture,
  showsRaft: boolean,
  showsLabels: boolean,
  t: ChapterTexts,
): readonly Row[] {
  const swarms = swarmsOf(picture);
  const managerOf = ({ name, swarm = 0 }: MachineViewModel) =>
    showsRaft ? swarms[swarm]?.managers.find((each) => each.name === name) : undefined;
  const hasElections = swarms.some(({ managers }) => managers.length > 1);
  const share = ([used, total]: readonly [number, number], unit: number, name: string): string | false =>
    used > 0 && `${Number((used / unit).toFixed(1))}/${Number((total / unit).toFixed(1))} ${name}`;
  return [
    [t.rows.swarm, ({ swarm }) => swarms.length > 1 && swarm !== undefined && String(swarm + 1)],
    [t.rows.side, (machine) => sideOf(picture, machine) >= 0 && sideName(sideOf(picture, machine))],
    [
      t.rows.role,
      (machine) => {
        const manager = managerOf(machine);
        return manager && manager.state !== machine.truth && t.roles[manager.state];
      },
    ],
    [t.rows.term, (machine) => hasElections && String(managerOf(machine)?.term || '')],
    [
      t.rows.votes,
      (machine) => {
        const votes = managerOf(machine)?.votes;
        return votes && t.votes(votes.got, votes.needed);
      },
    ],
    [
      t.rows.machine,
      ({ truth, role }) => (truth === 'on' ? role === 'none' && t.notJoined : t.truths[truth]),
    ],
    [
      t.rows.listed,
      ({ truth, belief, availability }) =>
        [(belief !== 'ready' || truth !== 'on') && belief, availability !== 'active' && availability]
          .filter(Boolean)
          .join(', '),
    ],
    [t.rows.closed, ({ name }) => picture.hosts.get(name)?.closedPorts.join(' ')],
    [t.rows.memory, ({ name }) => share(picture.hosts.get(name)?.memory ?? [0, 0], 2 ** 30, 'GiB')],
    [t.rows.labels, ({ labels }) => showsLabels && labels?.join(' ')],
    [
      t.rows.reserved,
      ({ reserved }) =>
        reserved &&
        [share(reserved.nanoCpus, 1e9, 'CPU'), share(reserved.memoryBytes, 2 ** 30, 'GiB')]
          .filter(Boolean)
          .join(' '),
    ],
    [
      t.rows.volumes,
      ({ volumes }) =>
        volumes
          ?.filter(({ isAnonymous }) => !isAnonymous)
          .map(
            ({ name, files }) =>
              `${name}(${files?.map((file) => [file.name, file.content ?? []].flat().join('=')).join(' ') ?? t.empty})`,
          )
          .join(' '),
    ],
    [
      'docker run',
      ({ containers }) =>
        containers
          ?.filter(({ state }) => state === 'running')
          .map(({ image }) => `[${image}]`)
          .join(' '),
    ],
  ];
}

/** The containers of one cell, such as `[web:1] 3x[web:2]`. A task without a container shows its state. */
function containersText(
  { tasks, belief }: MachineViewModel,
  { registry }: Picture,
  imageText: (image: string) => string,
  t: ChapterTexts,
): string {
  const texts = tasks.flatMap(({ state, wanted, image, digest, health }) => {
    if (!liveStates.includes(state) && health === undefined)
      return wanted === 'run' ? `(${state === 'silent' ? t.notRunning : state})` : [];
    const version =
      digest !== undefined && registry?.images.some(({ name }) => name === image) ? `@${digest}` : '';
    const runs = keepsRunning(state, belief);
    return `[${imageText(image)}${version}${runs ? '' : ` ${state}`}]`;
  });
  return groupsOf(texts.sort(compareNatural), (text) => text)
    .map((alike) => `${alike.length > 1 ? `${alike.length}x` : ''}${alike[0]}`)
    .join(' ');
}

type Notes = readonly (string | false | undefined)[];

function swarmNotes(swarm: SwarmView, isAboutRaft: boolean, t: ChapterTexts): Notes {
  const { sides, managers, quorum, oldNodes } = swarm;
  const able = sides?.findIndex((side) => side.hasQuorum) ?? -1;
  return [
    sides && t.partition(able < 0 ? undefined : sideName(able)),
    (isAboutRaft ||
      oldNodes?.some(({ role }) => role === 'manager') ||
      quorum.reachable < managers.length ||
      !hasQuorum(swarm)) &&
      t.quorum(quorum.reachable, quorum.needed),
    oldNodes && t.oldNodes(oldNodes.map(({ name, role, belief }) => `${name} (${role}, ${belief})`)),
  ];
}

function serviceNotes(
  { id, name, pending, believed, running, wanted, update }: ServiceViewModel,
  picture: Picture,
  before: Picture | undefined,
  t: ChapterTexts,
): Notes {
  const placement = picture.placements.get(id);
  const isNews =
    pending?.constraints !== undefined ||
    !equalData([...(placement?.excluded ?? [])], [...(before?.placements.get(id)?.excluded ?? [])]);
  return [
    isNews &&
      placement !== undefined &&
      placement.excluded.size > 0 &&
      t.constraints(name, placement.constraints),
    pending && t.pending(name, pending.count, pending.reason),
    believed && believed[0] > running && running < wanted && t.believed(name, believed.join('/')),
    update !== undefined &&
      update !== 'completed' &&
      update !== 'rollback_completed' &&
      t.updateState(name, update),
  ];
}
