// What a lesson step, a chapter or a replay is about. lessons/subject-state.ts finds it in a world.

import type { ViewName } from './view-names.ts';

interface KindRecord {
  /** What follows the kind in a `subject` block. An optional name is in brackets. */
  readonly name: string | undefined;
  readonly view: ViewName;
}

const kinds = {
  /** Its tasks, on their machines. */
  service: { name: 'SERVICE', view: 'machines' },
  stack: { name: 'STACK', view: 'machines' },
  /** The tasks of a slot or a service over time, also those that have ended. */
  task: { name: 'SERVICE[.SLOT]', view: 'machines' },
  /** The same tasks, with the last line that each has printed. */
  logs: { name: 'SERVICE[.SLOT]', view: 'machines' },
  /** The version that a service is pinned to, that its tasks run, and that the registry has. */
  image: { name: 'SERVICE', view: 'machines' },
  node: { name: 'MACHINE', view: 'machines' },
  /** Its copies on all machines. */
  volume: { name: 'VOLUME', view: 'machines' },
  config: { name: 'CONFIG', view: 'machines' },
  secret: { name: 'SECRET', view: 'machines' },
  /** One in the learner's folder. */
  file: { name: 'FILE', view: 'machines' },
  quorum: { name: undefined, view: 'machines' },
  update: { name: 'SERVICE', view: 'update' },
  /** Its `--update-` options. */
  'update-settings': { name: 'SERVICE', view: 'machines' },
  'rollback-settings': { name: 'SERVICE', view: 'machines' },
  /** The latest election. */
  vote: { name: undefined, view: 'raft' },
  /** The Raft messages in flight. */
  message: { name: undefined, view: 'raft' },
  /** The newest Raft entry that changes an object, or the newest of all. */
  entry: { name: '[OBJECT]', view: 'log' },
  network: { name: 'NETWORK', view: 'network' },
  /** Those that are sent during the step. */
  request: { name: undefined, view: 'network' },
  /** Like `request`, with the packet that crosses the machines' network. */
  packet: { name: undefined, view: 'network' },
} as const satisfies Record<string, KindRecord>;

export type SubjectKind = keyof typeof kinds;

export interface DiagramSubject {
  readonly kind: SubjectKind;
  /** Empty if it has none. */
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

/** The view that has most in common with the picture of a subject. */
export function viewOf({ kind }: DiagramSubject): ViewName {
  return kinds[kind].view;
}
