// Answers `lab explain what is TERM` with a definition, and the lesson of swarmlab's course that introduces the term.

import { type CourseTerm, courseTerms } from './catalogue/en/terms.ts';
import { english } from './catalogue/english.ts';
import { msg } from './catalogue/message.ts';
import { chineseNamesOf } from './catalogue/zh/term-names.ts';
import type { Draft } from './draft.ts';

/** The lesson that introduces each term, and its other English names. */
const index: Readonly<Record<CourseTerm, readonly [lesson: number, ...aliases: string[]]>> = {
  swarm: [1, 'cluster'],
  machine: [2, 'node', 'node ID'],
  manager: [2],
  worker: [2],
  service: [1],
  task: [1],
  replica: [1, 'replicated'],
  orchestrator: [1],
  token: [2, 'token'],
  oldEntry: [2],
  container: [3, 'container'],
  slot: [3, 'task history'],
  restartPolicy: [3],
  mode: [4, 'mode', 'global', 'global service'],
  job: [4, 'replicated job', 'global job'],
  scheduler: [5],
  pending: [5],
  constraint: [5, 'label'],
  preference: [5, 'preference'],
  reservation: [5],
  limit: [5],
  heartbeat: [6],
  availability: [7, 'drain'],
  port: [8, 'target port', 'port'],
  mesh: [8, 'mesh', 'ingress', 'ingress mode'],
  hostMode: [8],
  balancer: [8, 'external load balancer'],
  network: [9, 'overlay', 'network'],
  vxlan: [9],
  vip: [9, 'VIP'],
  dns: [9, 'service discovery'],
  proxy: [24, 'proxy'],
  staleEndpoint: [24, 'endpoint'],
  volume: [10, 'NFS'],
  bindMount: [10],
  config: [11],
  secret: [11, 'rotating'],
  registry: [12],
  digest: [12, 'tag'],
  update: [13, 'update'],
  healthCheck: [14, 'start period'],
  rollback: [15],
  stack: [16],
  raft: [17],
  leader: [17],
  follower: [17],
  term: [17],
  election: [17, 'election timeout', 'vote'],
  log: [17, 'log'],
  quorum: [18, 'majority'],
  property: [20],
  campaign: [20],
  counterexample: [20, 'shrink'],
  seed: [20],
  splitVote: [21],
  uncommitted: [22, 'not committed'],
  conflict: [22],
  committed: [17, 'commit'],
};

const terms = Object.keys(index).filter((key): key is CourseTerm => key in courseTerms);

/**
 * Defines an English or Chinese term, which may be a plural or follow "what is". The subject `terms` lists all terms.
 */
export function explainTerm(subject: string): Draft | undefined {
  if (subject === 'terms') return { subject, line: msg('allTerms'), chain: [] };
  const wanted = normalized(subject.replace(/^(?:what (?:is|are) (?:an? |the )?|什么是\s*)|[?？]$/gi, ''));
  const term = terms.find((each) => namesOf(each).some((name) => normalized(name) === wanted));
  return term && { subject, line: msg('definition', term, index[term][0]), chain: [] };
}

function namesOf(term: CourseTerm): readonly string[] {
  const [, ...aliases] = index[term];
  return [english.termName(term), ...aliases, ...chineseNamesOf(term)];
}

function normalized(name: string): string {
  return name.toLowerCase().replace(/[\s-]/g, '').replace(/s$/, '');
}
