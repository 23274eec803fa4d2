// A *subject* is the object that a diagram highlights for a lesson step, a chapter or a replay, such as `volume data`.
// This file lists the kinds of subjects, and parses them. lessons/subject-state.ts finds a subject in a world.

import type { ViewName } from './view-names.ts';

interface KindRecord {
  /**
   * The placeholder for the name after the kind, in brackets if the name is optional. Undefined if there is no name.
   */
  readonly name: string | undefined;
  readonly view: ViewName;
}

const kinds = {
  /** The tasks of a service, on their machines. */
  service: { name: 'SERVICE', view: 'machines' },
  stack: { name: 'STACK', view: 'machines' },
  /** The tasks of a slot or a service over time, also those that have ended. */
  task: { name: 'SERVICE[.SLOT]', view: 'machines' },
  /** The same tasks, with the last line that each has printed. */
  logs: { name: 'SERVICE[.SLOT]', view: 'machines' },
  /** The version that a service is pinned to, that its tasks run, and that the registry has. */
  image: { name: 'SERVICE', view: 'machines' },
  node: { name: 'MACHINE', view: 'machines' },
  /** The copies of a volume on all machines. */
  volume: { name: 'VOLUME', view: 'machines' },
  config: { name: 'CONFIG', view: 'machines' },
  secret: { name: 'SECRET', view: 'machines' },
  /** A file in the learner's folder. */
  file: { name: 'FILE', view: 'machines' },
  quorum: { name: undefined, view: 'machines' },
  update: { name: 'SERVICE', view: 'update' },
  /** The `--update-` options of a service. */
  'update-settings': { name: 'SERVICE', view: 'machines' },
  'rollback-settings': { name: 'SERVICE', view: 'machines' },
  /** The latest election. */
  vote: { name: undefined, view: 'raft' },
  /** The Raft messages in flight. */
  message: { name: undefined, view: 'raft' },
  /** The newest Raft entry that changes an object, or the newest of all. */
  entry: { name: '[OBJECT]', view: 'log' },
  network: { name: 'NETWORK', view: 'network' },
  /** The requests that are sent during the lesson step. */
  request: { name: undefined, view: 'network' },
  /** Like `request`, with the packet that crosses the machines' network. */
  packet: { name: undefined, view: 'network' },
} as const satisfies Record<string, KindRecord>;

export type SubjectKind = keyof typeof kinds;

export interface DiagramSubject {
  readonly kind: SubjectKind;
  /** Empty if the subject has no name. */
  readonly name: string;
}

function isKind(word: string): word is SubjectKind {
  return Object.hasOwn(kinds, word);
}

/** Reads a line of a `subject` block, such as `volume data`. */
export function parseSubject(line: string): DiagramSubject | { readonly problem: string } {
  const [kind = '', name = '', ...rest] = line.trim().split(/\s+/);
  if (!isKind(kind))
    return { problem: `unknown subject \`${kind}\`; write one of: ${Object.keys(kinds).join(', ')}` };
  const wanted: string = kinds[kind].name ?? '';
  const isOptional = wanted.startsWith('[');
  if (rest.length === 0 && (isOptional || (name === '') === (wanted === ''))) return { kind, name };
  return { problem: `write this subject as \`${subjectLine({ kind, name: wanted })}\`` };
}

export function subjectLine({ kind, name }: DiagramSubject): string {
  return `${kind} ${name}`.trim();
}

/** The view of the playground that best shows a subject. */
export function viewOf({ kind }: DiagramSubject): ViewName {
  return kinds[kind].view;
}
