// Finds the state of a subject: the object that a lesson's picture and caption are about, such as a service or a vote.
// The state is read from the view models that the playground draws, so a caption cannot contradict its picture.

import type { RequestTrace } from '../../lab/observe/view-model/network/network-view.ts';
import type { DiagramSubject, SubjectKind } from '../../lab/observe/view-model/subject.ts';
import {
  isRunning,
  type MachineViewModel,
  type ObjectViewModel,
  type OldNodeViewModel,
  type ServiceViewModel,
  type TaskRecord,
  type TaskViewModel,
  type ViewModel,
  type VolumeViewModel,
} from '../../lab/observe/view-model/view-model.ts';
import { type NetworkState, networkState, type RequestState, requestState } from './subject-network.ts';
import { type EntryState, entryState, type RaftEvent, type VoteState, voteState } from './subject-raft.ts';
import { type SettingsState, settingsState } from './subject-settings.ts';

export interface SubjectWorld {
  readonly picture: ViewModel;
  /** Oldest first, up to the moment of the picture. They supply past elections and discarded log entries. */
  readonly raftEvents: readonly RaftEvent[];
  /** The requests that were sent during the lesson's current step. */
  readonly requests: readonly RequestTrace[];
  /** The text of a file in the learner's folder. */
  readonly readFile: (name: string) => string | undefined;
}

/** The number of containers that run on a machine. */
export interface Placement {
  readonly machine: string;
  readonly containers: number;
}

type VolumeCopy = VolumeViewModel & { readonly machine: string };

export type SubjectState =
  /** The world has nothing of that name. A service can still have containers. */
  | { readonly kind: 'missing'; readonly subject: DiagramSubject; readonly placements: readonly Placement[] }
  | {
      readonly kind: 'service';
      readonly service: ServiceViewModel;
      readonly placements: readonly Placement[];
    }
  | { readonly kind: 'stack'; readonly name: string; readonly services: readonly ServiceViewModel[] }
  /** Oldest first. */
  | { readonly kind: 'task' | 'logs'; readonly name: string; readonly tasks: readonly TaskRecord[] }
  | {
      readonly kind: 'image';
      readonly service: ServiceViewModel;
      /** What its tag points to in the registry. */
      readonly pushed: string | undefined;
      /** The digest of each task that runs. */
      readonly running: readonly string[];
    }
  | {
      readonly kind: 'node';
      readonly machine: MachineViewModel;
      readonly oldEntries: readonly OldNodeViewModel[];
    }
  | { readonly kind: 'volume'; readonly name: string; readonly copies: readonly VolumeCopy[] }
  | { readonly kind: 'config' | 'secret'; readonly object: ObjectViewModel }
  | { readonly kind: 'file'; readonly name: string; readonly text: string }
  | {
      readonly kind: 'quorum';
      readonly managers: number;
      readonly reachable: number;
      readonly needed: number;
      readonly leader: string | undefined;
    }
  | { readonly kind: 'update'; readonly service: ServiceViewModel }
  | { readonly kind: 'message'; readonly messages: ViewModel['messages'] }
  | SettingsState
  | VoteState
  | EntryState
  | NetworkState
  | RequestState;

/** Undefined if the subject does not exist. */
type Finder = (name: string, world: SubjectWorld) => SubjectState | undefined;

const finders: Readonly<Record<SubjectKind, Finder>> = {
  service: ofService((service, picture) => ({
    kind: 'service',
    service,
    placements: placementsOf(service.name, picture),
  })),
  stack: (name, { picture }) => {
    const services = picture.services.filter(({ stack }) => stack === name);
    return services.length === 0 ? undefined : { kind: 'stack', name, services };
  },
  task: (name, { picture }) => historyState('task', name, picture),
  logs: (name, { picture }) => historyState('logs', name, picture),
  image: ofService(imageState),
  node: (name, { picture }) => {
    const machine = picture.machines.find((each) => each.name === name);
    // `oldNodes` lists the stale nodes of the largest swarm (number 0), and the machine may be in another swarm.
    const oldEntries = picture.oldNodes?.filter((each) => each.name === name && machine?.swarm === 0) ?? [];
    return machine && { kind: 'node', machine, oldEntries };
  },
  volume: (name, { picture }) => {
    const copies = picture.machines.flatMap(({ name: machine, volumes = [] }) =>
      volumes.filter((each) => each.name === name).map((volume) => ({ ...volume, machine })),
    );
    return copies.length === 0 ? undefined : { kind: 'volume', name, copies };
  },
  config: (name, { picture }) => objectState('config', name, picture),
  secret: (name, { picture }) => objectState('secret', name, picture),
  file: (name, { readFile }) => {
    const text = readFile(name);
    return text === undefined ? undefined : { kind: 'file', name, text };
  },
  quorum: (_name, { picture: { managers, quorum, leader } }) =>
    managers.length === 0 ? undefined : { kind: 'quorum', managers: managers.length, ...quorum, leader },
  update: ofService((service) => ({ kind: 'update', service })),
  'update-settings': ofService((service) => settingsState('update', service)),
  'rollback-settings': ofService((service) => settingsState('rollback', service)),
  vote: (_name, { picture, raftEvents }) => voteState(picture, raftEvents),
  message: (_name, { picture: { managers, messages } }) =>
    managers.length === 0 ? undefined : { kind: 'message', messages },
  entry: (name, { picture, raftEvents }) => entryState(name, picture, raftEvents),
  network: (name, { picture }) => networkState(name, picture),
  request: (_name, { requests }) => requestState('request', requests),
  packet: (_name, { requests }) => requestState('packet', requests),
};

export function stateOf(subject: DiagramSubject, world: SubjectWorld): SubjectState {
  const { kind, name } = subject;
  const state = finders[kind](name, world);
  if (state !== undefined) return state;
  return {
    kind: 'missing',
    subject,
    placements: kind === 'service' ? placementsOf(name, world.picture) : [],
  };
}

/** @param owner a service such as `web`, or a slot such as `web.1` */
export function isTaskOf(owner: string, { name }: { readonly name: string }): boolean {
  return name === owner || name.startsWith(`${owner}.`);
}

/** For a subject that is named after a service, and exists as long as that does. */
function ofService(stateIn: (service: ServiceViewModel, picture: ViewModel) => SubjectState): Finder {
  return (name, { picture }) => {
    const service = picture.services.find((each) => each.name === name);
    return service && stateIn(service, picture);
  };
}

function runningOn({ tasks }: MachineViewModel, service: string): TaskViewModel[] {
  return tasks.filter((task) => isRunning(task) && isTaskOf(service, task));
}

function placementsOf(service: string, { machines }: ViewModel): Placement[] {
  return machines
    .map((machine) => ({ machine: machine.name, containers: runningOn(machine, service).length }))
    .filter(({ containers }) => containers > 0);
}

function historyState(
  kind: 'task' | 'logs',
  name: string,
  { history = [] }: ViewModel,
): SubjectState | undefined {
  const tasks = history.filter((task) => isTaskOf(name, task));
  return tasks.length === 0 ? undefined : { kind, name, tasks };
}

function imageState(service: ServiceViewModel, picture: ViewModel): SubjectState {
  const pushed = picture.registry?.images.find((image) => image.name === service.image)?.digest;
  const tasks = picture.machines.flatMap((machine) => runningOn(machine, service.name));
  return { kind: 'image', service, pushed, running: tasks.flatMap(({ digest }) => digest ?? []) };
}

function objectState(kind: 'config' | 'secret', name: string, picture: ViewModel): SubjectState | undefined {
  const object = picture.objects?.find((each) => each.kind === kind && each.name === name);
  return object && { kind, object };
}
