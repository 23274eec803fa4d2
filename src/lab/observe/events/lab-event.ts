// The events of `lab.on` and `lab.next`. They are a public API, and plain data.

import type { UpdateState } from '../../../simulation/model/state.ts';
import type { Fault } from '../../../simulation/sim/fault.ts';
import type { LogEntryView } from '../raft/log.ts';
import type { NodeView, TaskView } from '../views.ts';

interface EventOfKind<Kind> {
  readonly kind: Kind;
  /** Virtual seconds since the start, as `lab.seconds`. */
  readonly seconds: number;
}

/** A manager has won an election, and starts to act as the leader. */
export interface LeaderEvent extends EventOfKind<'leader'> {
  readonly name: string;
  readonly term: number;
}

/** An entry of the Raft log is committed, and the first manager has applied it. Each entry has one event. */
export interface CommitEvent
  extends EventOfKind<'commit'>,
    Pick<LogEntryView, 'index' | 'term' | 'changes'> {}

/** The managers have added or removed a node, or recorded a new name, status, availability, role or label. */
export interface NodeEvent extends EventOfKind<'node'> {
  readonly change: 'added' | 'updated' | 'removed';
  readonly node: NodeView;
}

/** The managers have created a task, or recorded a new `state` for it. */
export interface TaskEvent extends EventOfKind<'task'> {
  readonly service: string;
  readonly task: TaskView;
}

/** The update or rollback of a service has reached a new state. */
export interface UpdateEvent extends EventOfKind<'update'> {
  readonly service: string;
  readonly state: UpdateState;
  /** Docker's message, such as `update completed`. */
  readonly message: string;
}

/** A fault or a repair has taken effect on machines or links. A drain is a `node` event, and a kill a `task` event. */
export interface FaultEvent extends EventOfKind<'fault'> {
  /** Such as `crash`, `restart`, `pause`, `partition` or `heal`. A reboot is a `stop` and a `restart`. */
  readonly fault: Fault['kind'];
  /** The machines that it names, on all sides of a link. Empty for `heal`. */
  readonly machines: readonly string[];
  /** Set for a `stop` or `restart` of only the Docker Engine, while its machine stays on. */
  readonly engineOnly?: true;
  /** The line of the story, such as `worker1 loses power`. */
  readonly text: string;
}

/** The fields of a `change` event for each view. They have the names that the other kinds use. */
interface ViewFields {
  readonly leader: Pick<LeaderEvent, 'name' | 'term'>;
  readonly node: Pick<NodeEvent, 'node'>;
  /** A service is `updated` when its spec changes. */
  readonly service: Pick<TaskEvent, 'service'>;
  readonly task: Pick<TaskEvent, 'service' | 'task'>;
  readonly update: Pick<UpdateEvent, 'service' | 'state' | 'message'>;
}

type ViewKey = { [View in keyof ViewFields]: keyof ViewFields[View] }[keyof ViewFields];

/** The fields of the other views are absent, so that `event.task` can be tested without `event.view`. */
export type ChangedView = {
  [View in keyof ViewFields]: { readonly view: View } & ViewFields[View] & {
      readonly [Key in Exclude<ViewKey, keyof ViewFields[View]>]?: undefined;
    };
}[keyof ViewFields];

/**
 * The result of `lab.leader`, `lab.nodes`, `lab.tasks` or `lab.updateStatus` has changed, or a service has. The event
 * has the new value, or the last one if it is `removed`.
 */
export type ChangeEvent = EventOfKind<'change'> & Pick<NodeEvent, 'change'> & ChangedView;

/** The type of each kind of event but `change`, which has to be asked for by its name. */
export interface LabEvents {
  readonly leader: LeaderEvent;
  readonly commit: CommitEvent;
  readonly node: NodeEvent;
  readonly task: TaskEvent;
  readonly update: UpdateEvent;
  readonly fault: FaultEvent;
}

export type LabEventKind = keyof LabEvents;

export type AnyEventKind = LabEventKind | 'change';

/** An event of one kind. Default: of any kind but `change`. */
export type LabEvent<Kind extends AnyEventKind = LabEventKind> = (LabEvents & {
  readonly change: ChangeEvent;
})[Kind];

export const eventKinds: readonly LabEventKind[] = ['leader', 'commit', 'node', 'task', 'update', 'fault'];

export function isOfKind<Kind extends AnyEventKind>(
  event: LabEvent<AnyEventKind>,
  kind: Kind | undefined,
): event is LabEvent<Kind> {
  return kind === undefined ? event.kind !== 'change' : event.kind === kind;
}
