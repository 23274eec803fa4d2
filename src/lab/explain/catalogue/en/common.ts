// English messages for shared phrases and the labels of the text report.

import { second } from '../../../../simulation/model/duration.ts';
import { count, listOf } from '../../../base/wording.ts';
import type { Root } from '../../explanation.ts';

export type Noun =
  | 'task'
  | 'node'
  | 'slot'
  | 'network'
  | 'service'
  | 'constraint'
  | 'command'
  | 'fault'
  | 'injected fault';

export const common = {
  sentence: (clause: string) => `${clause}.`,
  sentences: (all: readonly string[]) => all.join(' '),
  because: (clause: string, reason: string) => `${clause}: ${reason}.`,
  lead: (clause: string, sentence: string) => `${clause}: ${sentence}`,
  but: (clause: string, contrast: string) => `${clause}, but ${contrast}.`,
  withDetail: (subject: string, detail: string) => `${subject} (${detail})`,
  about: (subject: string, predicate: string) => `${subject} ${predicate}`,
  list: (items: readonly string[], max: number) => listOf(items, max),
  allOf: (items: readonly string[]) => items.join(' and '),
  commaSeparated: (items: readonly string[]) => items.join(', '),
  semicolonSeparated: (items: readonly string[]) => items.join('; '),
  quote: (text: string) => (text.includes('"') ? `“${text}”` : `"${text}"`),
  duration: (microseconds: number, digits: number) => `${(microseconds / second).toFixed(digits)} s`,
  quantity: (n: number, noun: Noun) => count(n, noun),
  repeats: (n: number) => (n === 1 ? 'once' : `${n} times`),
  state: (name: string) => name,
  actor: (name: string) => name,
  suggestion: (action: string, command: string) => `${action}: ${command}.`,
  root: (root: Root): string => root,
  relativeTime: (elapsed: string, event: string) => ` (${elapsed} after ${event})`,
  faultsLine: () => 'Also in force:',
  ruleLine: (rule: string) => `Rule: ${rule}`,
  moreLine: (page: string) => `More: ${page} in the swarmlab package`,
  nextLine: (next: string) => `Next: ${next}`,
  ifLine: (condition: string) => `If: ${condition}`,
  youCanLine: (advice: string) => `You can: ${advice}`,
  unknownSubject: (time: string, subject: string, known: string) =>
    `at ${time}: there is nothing named ${subject} to explain; choose from ${known}`,
  noDiscardedEntry: (time: string) => `at ${time}: no manager has discarded a Raft entry yet`,
  noOpenEntry: (time: string) =>
    `at ${time}: no manager has a Raft entry that it does not know to be committed`,
  noRequestYet: (time: string) => `at ${time}: no request has been sent yet; send one with curl`,
  subjectBeforeLoad: (time: string, subject: string) =>
    `this world was saved by another release and cannot be replayed: only events after ${time} can be explained, and ${subject} is older or does not exist`,
  lastChangeAt: (time: string) => `The last change was committed at ${time}.`,
  noChangeRecorded: () => 'No change has been recorded yet.',
  unknownTo: (subject: string, managers: string) =>
    managers ? `${subject} is unknown to ${managers}.` : `No running manager knows ${subject}.`,
  knownAsOldEntry: (host: string, managers: string) =>
    `Only an old entry of ${host} is known to ${managers}.`,
  runningContainers: (tasks: string) =>
    tasks ? `Running containers: ${tasks}.` : 'It has no running task container.',
  more: (n: number) => `${n} more`,
  othersLine: (subjects: string) => `Also ask about: ${subjects}`,
  nothingWrong: () => 'No service, node or request shows a problem.',
};
