// English messages for the headline, the table and the labels of a report. An empty string stands for an
// absent argument.

import { count } from '../../../../lab/base/wording.ts';
import type { Severity } from '../../../project/load/finding-records.ts';
import type { Role } from '../../../project/services/roles.ts';
import { verdictTags } from '../../../report/report.ts';
import { caveatCount, caveatHeadings } from '../../../sweep/caveat-text.ts';
import type { Caveat } from '../../../sweep/caveats.ts';
import type { Verdict } from '../../../sweep/evidence.ts';
import type { TrialGroup } from '../../result.ts';

/** The column headings, in two lines each. */
const columns: Readonly<Record<TrialGroup, readonly [string, string]>> = {
  deploy: ['', 'deploy'],
  'new image': ['new', 'image'],
  'bad image': ['bad', 'image'],
  'machine drained': ['machine', 'drained'],
  'machine lost': ['machine', 'lost'],
  'leader lost during an update': ['leader', 'lost'],
  'engine restart': ['engine', 'restart'],
  'power cut': ['power', 'cut'],
  rebooted: ['after', 'reboots'],
  'asked for': ['your', 'failures'],
};

const legend = {
  slow: 'gap 5s: no finding, but 5 s of failed requests or downtime',
  waits: 'waits: held, but down until its machine is back',
  paused: 'paused: the update stops, and good replicas remain',
  down: 'down: no finding, but a bad image keeps it down until you roll back; see the notes',
  FAIL: 'FAIL 1: an error; see finding 1',
  WARN: 'WARN 1: a warning; see finding 1',
  '-': '-: not tested',
  'n/a': 'n/a: does not apply',
};

/** The kind of a cell in the table. */
export type Mark = keyof typeof legend | 'ok' | 'accepted';

const sections = {
  ...caveatHeadings,
  'not tested': 'Not tested',
  'not applicable': 'Not applicable',
  accepted: 'Accepted',
  notes: 'Notes',
  results: 'Results',
  made: 'Created for the simulation',
  roles: 'Roles',
};

const probes = {
  'published port': 'probed at its published port',
  proxy: 'probed by name, because no proxy here has an address for it',
  dependency: 'probed by name',
  none: 'replicas counted',
};

/** The label of a row in a report. */
export type Label =
  | 'where'
  | 'same for'
  | 'new'
  | 'when'
  | 'why'
  | 'also'
  | 'and'
  | 'assumes'
  | 'if so'
  | 'if not'
  | 'affects'
  | 'answers'
  | 'only if'
  | 'not tested'
  | 'note'
  | 'warning'
  | 'tested'
  | 'fix'
  | 'but'
  | 'not for'
  | 'advice'
  | 'replay'
  | 'watch';

export const report = {
  text: (text: string) => text,
  about: (subject: string, text: string) => `${subject}: ${text}`,
  sentence: (clause: string) => `${clause}.`,
  sentences: (all: readonly string[]) => all.join(' '),
  fullStopSeparated: (clauses: readonly string[]) => clauses.join('. '),
  steps: (steps: readonly string[]) => steps.join(', and '),
  andMore: (n: number) => `and ${n} more`,

  // The summary of the full report. Clauses are joined, as in "passed, on the conditions below".
  failed: (findings: number) => `failed with ${count(findings, 'finding')}`,
  passed: () => 'passed',
  withWarnings: (warnings: number, aboutData: number) =>
    `with ${count(warnings, 'warning')}${aboutData === 0 ? '' : ` (${aboutData} about lost or split data)`}`,
  acceptedFindings: (n: number) => count(n, 'accepted finding'),
  onConditions: () => 'on the conditions below',
  excused: (checks: number) => `${count(checks, 'check')} accepted as not tested`,
  without: (names: string) => `without ${names}`,
  byReplicasOnly: () => 'by replica counts only: no service gets requests',
  openCaveats: () => 'incomplete, because not every caveat is accepted',
  nothingRuns: () => 'not tested, because no service keeps running',
  incomplete: (checks: number) => `incomplete, because ${count(checks, 'check')} could not be run`,
  simulated: (failures: number, managers: number, workers: number) =>
    `Simulated ${count(failures, 'failure')} on ${count(managers, 'manager')} and ${count(workers, 'worker')}.`,
  checkCounts: (held: number, violated: number, untested: number, others: number) =>
    `Checks: ${held} held, ${violated} violated, ${untested} not tested${others > 0 ? `, ${others} not applicable` : ''}.`,
  findingCounts: (errors: number, warnings: number) =>
    `Findings: ${count(errors, 'error')}, ${count(warnings, 'warning')}.`,
  caveatCounts: (caveats: readonly Caveat[]) =>
    `It has ${caveatCount(caveats)}: what it assumes or leaves out.`,

  // The full report's table and sections. In `cell`, `n` is the seconds of an outage, or a finding's number.
  column: (group: TrialGroup) => columns[group],
  columnName: (group: TrialGroup) => columns[group].join(' ').trim(),
  wholeSwarm: () => '(swarm)',
  cell: (mark: Mark, n: number): string =>
    mark === 'slow' ? `gap ${n}s` : mark === 'FAIL' || mark === 'WARN' ? `${mark} ${n}` : mark,
  legend: (mark: keyof typeof legend) => legend[mark],
  section: (name: keyof typeof sections) => sections[name],
  acceptedLine: (breaks: string, when: string, reason: string) => `${breaks} when ${when}: ${reason}`,
  role: (role: Role): string => role,
  observedBy: (probe: keyof typeof probes) => probes[probe],
  probedThrough: (proxy: string) => `probed by name and through ${proxy}`,

  // The rows of one finding.
  label: (label: Label): string => label,
  sameCause: (names: string) => `${names}, with the same cause`,
  becameError: () => 'it has become an error, and swarmlab.yml accepts only the warning',
  when: (trials: readonly string[], others: number) =>
    `when ${trials.join('; ')}${others > 0 ? `; and in ${count(others, 'other trial')}` : ''}`,
  correctGuesses: () => 'merge the lines that are true into swarmlab.yml, with your own values:',
  noFix: () => 'no verified fix',
  sameFixAs: (finding: number) => `the same as for ${finding}`,
  runOnManager: (remark: string) => `run on a manager${remark && ` (${remark})`}:`,
  usesStackName: (remark: string) => `this fix uses the name of the stack (${remark})`,
  ifOtherName: (stack: string) => `if the stack is not named ${stack}, rerun with --name`,
  assumedName: (stack: string) => `the stack is assumed to be named ${stack}`,
  theFile: () => 'the file',
  mergeInto: (file: string, services: string) =>
    `merge into ${services && `each of ${services} in `}${file}, and keep its other keys and list items:`,
  removeFrom: (isLabel: boolean, value: string, service: string, file: string) =>
    `remove the ${isLabel ? 'label' : 'bind mount at'} ${value} from ${service}${file && ` in ${file}`}`,
  toAccept: () => 'To accept a finding, merge its entry into the swarmlab.yml next to the stack file:',

  // The default report: its headline, its questions with their answers, and its last line.
  verdictWord: (verdict: Verdict) => verdictTags[verdict].text,
  noErrors: () => 'no errors',
  errorsAndQuestions: (errors: number, warnings: number, questions: number) =>
    Object.entries({ error: errors, warning: warnings, question: questions })
      .flatMap(([noun, n]) => (n === 0 ? [] : count(n, noun)))
      .join(', '),
  findingNumber: (severity: Severity, n: number) => `${severity} ${n}`,
  questionNumber: (n: number) => `question ${n}`,
  asAbove: () => 'as above',
  mayStayStopped: (names: string) =>
    `${names} can stay stopped after an engine restart: most servers exit with 0, which the restart condition on-failure does not restart. Set restart_policy: { condition: any }`,
  question: (assumption: string) => `Assumed: ${assumption}. Is that right?`,
  machines: (managers: number, workers: number) =>
    managers + workers === 1
      ? 'one machine'
      : `${count(managers, 'manager')} and ${count(workers, 'worker')}`,
  howManyMachines: (assumed: string) => `How many machines are there? Assumed: ${assumed}.`,
  downWithOnlyManager: (addresses: string) => `With only one manager, its loss takes down ${addresses}.`,
  whichFiles: (assumed: string) => `Which files do you deploy? Assumed: ${assumed}.`,
  isItOneMachine: () =>
    'How many machines are there? Assumed: one, since every service is constrained to a manager. With more managers, services can move away from their data.',
  howLargeMachines: (cpus: number, memory: number) =>
    `How large is each machine? Assumed: ${count(cpus, 'CPU')} and ${memory} GiB of memory.`,
  howManyLabelled: (isOne: boolean, assumed: string) =>
    `How many machines have ${isOne ? 'this label' : 'these labels'}? Assumed: ${assumed}.`,
  sharedByAll: (paths: string, isOne: boolean, isShared: boolean) =>
    `${paths} ${isOne ? 'is' : 'are'} ${isShared ? '' : 'not '}shared by all machines`,
  projectFolder: () => "the project's folder",
  storageScope: (isShared: boolean): string => (isShared ? 'shared' : 'local'),
  yesOrNo: (isYes: boolean): string => (isYes ? 'yes' : 'no'),
  ownValues: () => 'your own values',
  answersQuestions: (numbers: readonly string[]) =>
    `question${numbers.length === 1 ? '' : 's'} ${numbers.join(', ')}`,
  confirmGuesses: () =>
    'merge into swarmlab.yml. The lines confirm what was assumed; the comments correct it:',
  orElse: (setting: string) => `or ${setting}`,
  withFix: (result: string) => `with this fix, ${result}`,
  someOutagesLonger: () => 'some outages get longer',
  fixInVerbose: () => 'there is a tested one: --verbose has all its steps',
  seeVerbose: (names: string) => `${names}: see --verbose`,
  caveatTotal: (caveats: readonly Caveat[]) => `${caveatCount(caveats)}.`,
  more: (flags: string) => `More: ${flags}`,
  checking: (file: string) => `Checking ${file} ...`,
  oneOrSeveral: (several: string) => `How many machines are there? Tested: one, and ${several}.`,
  ifSize: (isOne: boolean): string => (isOne ? 'if one' : 'if several'),
  inventedValues: (names: string) => `the results rest on placeholders for ${names}`,
  giveValues: () => 'give the real values with --env-file FILE',
  downOnOneMachine: () => 'on a single machine, everything is down with that machine',
  searchStopped: () => 'the search for fixes has stopped at its limit: --diff searches on',
};
