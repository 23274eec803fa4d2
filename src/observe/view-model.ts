// What a picture of a swarm shows: facts for whoever draws it, no words of a language. take-picture.ts makes it.

/** All times are virtual, in microseconds. */
export interface Picture {
  readonly now: number;
  /** Events that were handled up to now. */
  readonly events: number;
  /** The machine of the leader; undefined while nobody leads. */
  readonly leader: string | undefined;
  readonly managers: readonly ManagerPicture[];
  /** The newest entries of the managers' log, oldest first. */
  readonly log: readonly LogEntryPicture[];
  readonly machines: readonly MachinePicture[];
  readonly services: readonly ServicePicture[];
  /** Tasks that have no machine. */
  readonly waiting: readonly TaskPicture[];
}

export type ManagerState =
  /** Leads. */
  | 'leads'
  /** Follows a leader, or has just voted. */
  | 'follows'
  /** Asks for votes. */
  | 'asks'
  /** Has no power. */
  | 'off'
  /** Its disk is locked (autolock). */
  | 'locked';

export interface ManagerPicture {
  readonly name: string;
  readonly state: ManagerState;
  readonly term: number;
  /** What is left of the time after which a follower asks for votes, and what it was. */
  readonly clock?: { readonly left: number; readonly of: number };
  /** Of a candidate: votes for it and against it, and how many it needs. The rest has not answered. */
  readonly votes?: { readonly got: number; readonly refused: number; readonly needed: number };
  /** Since when it has been without power. */
  readonly since?: number;
  /** For each entry of `log`, in that order, what this manager has of it. */
  readonly copies: readonly LogCopy[];
}

/** `disk`: on the disk of a machine without power. */
export type LogCopy = 'agreed' | 'written' | 'absent' | 'disk';

export interface LogEntryPicture {
  readonly index: number;
  /** What it changes, in few words, such as `task web.1: running`. */
  readonly text: string;
}

export interface MachinePicture {
  readonly name: string;
  /** `none`: it is in no swarm. */
  readonly role: 'manager' | 'worker' | 'none';
  readonly leads: boolean;
  /** What is true of it. `cut`: nobody hears it. */
  readonly truth: 'on' | 'off' | 'frozen' | 'cut';
  /** What the managers believe; undefined while it is in no swarm. */
  readonly belief: 'ready' | 'down' | 'unknown' | 'disconnected' | undefined;
  readonly availability: 'active' | 'pause' | 'drain';
  /** In the order in which they came. Tasks that ended long ago are left out. */
  readonly tasks: readonly TaskPicture[];
}

export interface TaskPicture {
  readonly id: string;
  /** `web.1`, or for a global service `web`. */
  readonly name: string;
  /** The ID of its service. */
  readonly service: string;
  /** What the swarm wants of it. */
  readonly wanted: 'run' | 'stop';
  /** What was reported last, in docker's words, such as `running`; `silent` if its machine is not heard and it ran. */
  readonly state: TaskStateWord;
  /** Since when. */
  readonly since: number;
  readonly image: string;
  /** Why it failed or waits, in docker's words. */
  readonly error?: string;
  /** When it starts, if it waits for its restart delay. */
  readonly startsAt?: number;
}

export type TaskStateWord =
  | 'new'
  | 'pending'
  | 'assigned'
  | 'accepted'
  | 'preparing'
  | 'ready'
  | 'starting'
  | 'running'
  | 'silent'
  | 'stopping'
  | 'complete'
  | 'shutdown'
  | 'failed'
  | 'rejected'
  | 'remove'
  | 'orphaned';

export interface ServicePicture {
  readonly id: string;
  readonly name: string;
  readonly mode: 'replicated' | 'global' | 'replicated-job' | 'global-job';
  /** As `docker service ls` counts them. */
  readonly running: number;
  readonly wanted: number;
  readonly image: string;
  /** The image that an update replaces, while it is under way or paused. */
  readonly formerImage?: string;
  /** Published ports, such as `8080`. */
  readonly ports: readonly number[];
  readonly update?:
    | 'updating'
    | 'paused'
    | 'completed'
    | 'rollback_started'
    | 'rollback_paused'
    | 'rollback_completed';
}

/** A message on its way between two machines. */
export interface Flight {
  readonly id: number;
  /** The event during which it was sent. */
  readonly event: number;
  readonly from: string;
  readonly to: string;
  readonly kind: FlightKind;
  readonly sent: number;
  /** When it arrives; undefined if it is lost on the way. */
  readonly due: number | undefined;
}

export type FlightKind =
  | 'heartbeat'
  | 'heartbeat-answer'
  /** Brings entries of the log. */
  | 'entries'
  | 'entries-taken'
  | 'entries-refused'
  | 'vote?'
  | 'yes'
  | 'no'
  | 'snapshot'
  /** Between a manager and an agent. */
  | 'tasks'
  | 'report'
  | 'other';

/** A part of the way of a request to a service: to a machine, on to the task that the machine has chosen, and back. */
export interface RequestLeg {
  /** The same for all parts of one request. */
  readonly request: string;
  readonly kind:
    | 'request'
    /** A good answer. */
    | 'answer'
    /** Refused, cut off, or answered with an error. */
    | 'failure'
    /** Nothing has come in time: its client gives it up, wherever it is. */
    | 'silence';
  readonly from: Stop;
  readonly to: Stop;
  readonly sent: number;
  /** When it arrives; undefined if it is lost on the way. */
  readonly due: number | undefined;
}

export interface Stop {
  /** Empty outside the swarm. */
  readonly machine: string;
  /** The ID of a task there. */
  readonly task?: string;
  /** Outside: the published port that is asked. */
  readonly port?: number;
}
