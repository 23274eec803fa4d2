// The page in English. Values of the language file are sentences, or functions that make one of facts.

import type { MachinePicture, TaskStateWord } from '../../../observe/view-model.ts';
import type { ComparisonRow, Happening, Notice } from '../../protocol.ts';
import type { Headline } from '../diagram/headline.ts';
import { moment } from '../timeline/format-time.ts';
import { b, type Sentence, say } from './sentence.tsx';

const smallNumbers = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];

function few(n: number): string {
  return smallNumbers[n] ?? String(n);
}

function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

function many(n: number, noun: string): string {
  return `${few(n)} ${noun}${n === 1 ? '' : 's'}`;
}

function list(names: readonly string[]): string {
  const shown = names.length > 3 ? [...names.slice(0, 2), `${names.length - 2} more`] : names;
  return shown.length < 2 ? shown.join('') : `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}`;
}

function seconds(microseconds: number): string {
  const value = microseconds / 1_000_000;
  return value < 100 ? `${value.toFixed(value < 10 ? 1 : 0)} s` : moment(microseconds);
}

const taskStates: Readonly<Record<TaskStateWord, string>> = {
  new: 'new',
  pending: 'pending',
  assigned: 'assigned',
  accepted: 'accepted',
  preparing: 'preparing',
  ready: 'ready',
  starting: 'starting',
  running: 'running',
  silent: 'silent',
  stopping: 'stopping',
  complete: 'complete',
  shutdown: 'shutdown',
  failed: 'failed',
  rejected: 'rejected',
  remove: 'removed',
  orphaned: 'orphaned',
};

/**
 * What the engine tells: sentences; who acts; why a machine gets no task; what was done to machines; why something cannot be done.
 */
export type ToldWords = 'text' | 'part' | 'reasons' | 'fault' | 'refusal';

/** The lab's words for what an entry of the log does are English. */
const logWords: Readonly<Record<string, string>> = {};

const updateEnds = {
  completed: 'is complete',
  paused: 'is paused',
  rollback_paused: 'was rolled back, and the rollback is paused',
  rollback_completed: 'was rolled back',
};

/** Another future: what stands after "What if", and what its branch is called. */
type Imagined = readonly [question: string, name: string];

export const en = {
  /** As elements name it in `lang`. */
  language: 'en',
  // The top of the page.
  branch: 'Branch',
  branches: 'Branches',
  share: 'Share',
  save: 'Save',
  open: 'Open',
  dark: 'Dark',
  light: 'Light',
  otherLanguage: '中文',
  keys: 'Keys',
  menu: 'Menu',
  close: 'Close',
  page: 'Page',
  parts: 'Parts of the page',
  picture: 'Picture',
  terminal: 'Terminal',
  words: 'Words',
  linkCopied: 'The link is copied. It holds everything that was typed.',
  linkShown: 'Copy this link. It holds everything that was typed.',
  rename: 'Rename',
  renameIt: (name: string) => `Rename ${name}`,
  nameOfBranch: 'Name of the branch',
  compareWith: (name: string) => `Compare with ${name}`,
  stopComparing: 'Stop comparing',
  beginAnew: 'Begin anew',
  beginAnewMore: 'Three managers, three workers, nothing runs',
  partedAt: (at: number) => `parted at ${moment(at, 1)}`,
  wentOn: 'Goes on as it was',
  firstBranch: 'from the beginning',
  savePlan: 'Plan',
  savePlanMore: 'What was typed, and when: to read, edit and play again',
  saveScript: 'Script',
  saveScriptMore: 'The same lines for bash',
  saveSession: 'Session',
  saveSessionMore: 'The whole world as it is now',
  saveSvg: 'Picture, SVG',
  savePng: 'Picture, PNG',
  savePictureMore: 'What is seen now',
  openFile: 'Open a file',
  dropHere: 'Drop a plan, script or session here to open it.',

  opening: 'Your swarm is played up to where it was …',

  // The headline.
  headline: (fact: Headline): readonly [head: string, more: string] => {
    switch (fact.what) {
      case 'no swarm':
        return [
          'There is no swarm yet.',
          `${capital(many(fact.machines, 'machine'))} wait${fact.machines === 1 ? 's' : ''} for docker swarm init.`,
        ];
      case 'asks':
        return [
          `${fact.machine} asks for votes.`,
          fact.silent === undefined
            ? 'There is no leader yet.'
            : `There has been no leader for ${seconds(fact.silent)}. What runs, runs on.`,
        ];
      case 'no leader':
        return [
          fact.silent === undefined ? 'There is no leader yet.' : `No leader for ${seconds(fact.silent)}.`,
          'What runs, runs on. Nothing can be changed.',
        ];
      case 'paused':
        return [
          `The update of ${fact.service} is paused.`,
          `${fact.running} of ${fact.wanted} tasks ${fact.running === 1 ? 'runs' : 'run'}.`,
        ];
      case 'twice':
        return [
          `${list(fact.tasks)} ${fact.tasks.length === 1 ? 'runs' : 'run'} twice.`,
          `${fact.machine} is cut off and keeps ${fact.tasks.length === 1 ? 'its copy' : 'its copies'}.`,
        ];
      case 'missing':
        return [
          `${fact.running} of ${fact.wanted} tasks ${fact.running === 1 ? 'runs' : 'run'}.`,
          fact.lost.length > 0
            ? `${list(fact.lost)} ${fact.lost.length === 1 ? 'is' : 'are'} not heard.`
            : fact.waiting > 0
              ? `${capital(many(fact.waiting, 'task'))} ${fact.waiting === 1 ? 'waits' : 'wait'} for a machine.`
              : 'The others are on their way.',
        ];
      case 'well':
        return [
          fact.tasks === 1 ? 'The task runs.' : `All ${fact.tasks} tasks run.`,
          fact.lost.length > 0
            ? `${list(fact.lost)} ${fact.lost.length === 1 ? 'is' : 'are'} not heard.`
            : agreement(fact.managers, fact.machines),
        ];
      case 'empty':
        return ['The swarm is ready.', `${agreement(fact.managers, fact.machines)} No task is wanted.`];
    }
  },

  // Between two parts of a sentence, and between two sentences.
  comma: ', ',
  stop: '. ',

  // Managers.
  managers: 'Managers',
  leads: 'leads',
  term: (term: number) => `term ${term}`,
  follows: (term: number) => `follows, term ${term}`,
  hearsNobody: 'hears no leader',
  hasVoted: (term: number) => `term ${term}, has voted`,
  asksForVotes: (term: number) => `asks for votes, term ${term}`,
  hasVotes: (got: number, needed: number) => `has ${got} of the ${needed} it needs`,
  alone: 'alone, cannot win',
  votesOf: (got: number, all: number) => `${got} of ${all}`,
  noPower: 'no power',
  noPowerFor: (time: number) => `no power for ${seconds(time)}`,
  locked: 'locked',
  diskLocked: 'its disk is locked',
  shortSeconds: (n: number) => `${n} s`,
  leadsIn: (machine: string, term: number): Sentence => say`${b(`${machine} leads`)}, term ${term}`,
  nobodyLeads: 'nobody leads',
  up: (up: number, all: number) => `${up} of ${all} up`,
  hearEachOther: (up: number, all: number) => `${up} of ${all} hear each other`,
  needed: (needed: number) => `${needed} needed`,
  noOtherMayFail: 'No other may fail.',
  nothingCanChange: 'Nothing can be changed.',
  oneLog: 'Managers keep one log',
  manager: 'Manager',
  /** What an entry of the log does, by the lab's word for it. */
  logWords,
  noteClocks:
    'Each heartbeat of the leader winds up the clocks of the others. A manager whose clock runs out asks for votes.',
  noteLags: (machine: string, entry: number, have: number, all: number) =>
    `${machine} does not have entry ${entry} yet. ${have} of ${all} have it${have * 2 > all ? ': that is enough' : ''}.`,
  noteCut: (machine: string) =>
    `${machine} is cut off. Nobody hears it, so nothing that it could decide would count.`,
  noteDisk: (machine: string) => `${machine} keeps its copy on its disk.`,
  noteVotes: 'The one with more than half of all votes leads. Only a manager with the whole log can win.',
  noteOne: 'One manager needs nobody’s votes. If it is lost, so is the swarm’s memory.',
  messages: {
    heartbeat: 'heartbeat',
    'heartbeat-answer': 'heard',
    entries: 'new entries',
    'entries-taken': 'written',
    'entries-refused': 'does not fit',
    'vote?': 'vote for me?',
    yes: 'yes',
    no: 'no',
    snapshot: 'snapshot',
    tasks: 'tasks',
    report: 'report',
    other: 'message',
  },
  /** A request on its way. */
  requests: { request: 'request', answer: 'answer', failure: 'failed', silence: 'no answer', lost: 'lost' },
  lostOf: (lost: number, all: number) => `${lost} of ${all} lost`,

  // Services, machines and tasks.
  services: 'Services',
  count: (running: number, wanted: number, silent: number) =>
    `${running} of ${wanted}${silent > 0 ? `, ${silent} silent` : ''}`,
  updateStates: {
    updating: 'updates',
    paused: 'update paused',
    completed: '',
    rollback_started: 'rolls back',
    rollback_paused: 'rollback paused',
    rollback_completed: 'rolled back',
  },
  machines: 'Machines',
  machinesReady: (ready: number, all: number) => `${ready} of ${all} machines ready`,
  leader: 'leader',
  roles: { manager: 'manager', worker: '', none: 'in no swarm' },
  truths: { on: '', off: 'no power', frozen: 'frozen', cut: 'cut off' } satisfies Record<
    MachinePicture['truth'],
    string
  >,
  availabilities: { active: '', pause: 'paused', drain: 'drains' },
  beliefs: { ready: 'ready', down: 'down', unknown: 'unknown', disconnected: 'disconnected' },
  swarmSays: (belief: string) => `swarm says: ${belief}`,
  takesNoTasks: 'takes no new tasks',
  noTasks: 'no tasks yet',
  tasksOf: (machine: string, tasks: number) =>
    `${machine === '' ? '' : `${machine}, `}${tasks} ${tasks === 1 ? 'task' : 'tasks'}`,
  taskStates,
  wasRunning: 'was running',
  wantedStop: 'wanted: stop',
  startsIn: (time: number) => `starts in ${Math.ceil(time / 1_000_000)} s`,
  exit: (code: string) => `exit ${code}`,
  withoutMachine: 'Without a machine',
  tasksOnMachine: 'tasks on a machine:',
  none: 'none',
  orMore: (n: number) => `${n} or more`,
  down: (n: number) => `down: ${n}`,
  allMachines: 'All machines',
  enter: (group: string) => `Enter ${group}`,
  find: 'Find a machine, task or service',
  nothingFound: 'Nothing has this name.',

  // Time.
  time: 'Time',
  play: 'Play',
  pause: 'Pause',
  eventBack: 'One event back',
  eventOn: 'One event on',
  untilHappening: 'On until something happens',
  speed: 'Speed',
  slowElections: 'Slow motion for elections',
  live: 'live',
  isPaused: 'time is paused',
  past: (back: number) => `${seconds(back)} ago`,
  replays: 'plays the past',
  slowMotion: 'slow motion',
  isBehind: 'as fast as it can',
  inBoth: 'in both',
  secondsAt: (at: number) => moment(at, 1),
  termLed: (term: number, leader: string) => `term ${term}, ${leader} leads`,
  noLeaderFor: (time: number) => `no leader for ${seconds(time)}`,
  theyPart: 'here they part',

  // Words at the right.
  story: 'Story',
  why: 'Why',
  compare: 'Compare',
  welcome: 'This is a Docker Swarm. Type docker commands, or press one of these.',
  next: 'What you can do now',
  happened: 'What happened',
  earlier: (n: number) => `${n} earlier`,
  election: (machine: string) => `The clock of ${machine} ran out first.`,
  electionMore:
    'A manager that hears no leader for 10 to 19 seconds asks the others for votes. The one with more than half of all votes leads.',
  nothingChosen: 'Click a task, a message or a line of the story to read why it is as it is.',
  underWay: 'On their way',
  asOf: (at: number) => `At ${moment(at, 1)}`,
  /** What the engine tells in English; undefined for what nobody has translated. */
  told: (_kind: ToldWords, words: string): string | undefined => words,
  thinking: 'Looking for the causes …',
  roots: { command: 'you', fault: 'a fault', timer: 'a timer', draw: 'chance' },
  rule: 'Rule',
  nextFact: 'Next',
  ifOnly: 'If only',
  youCan: 'You can',
  whereElse: 'Why not on another machine?',
  chosenNode: 'chosen',
  fits: 'fits',
  /** What would have to change for a machine to get a task. */
  would: {
    qualifies: (changes: string) => `would fit with ${changes}`,
    'comes first': (changes: string) => `would come first with ${changes}`,
  },

  happening: (happening: Happening): Sentence => {
    switch (happening.what) {
      case 'line':
        return say`${happening.machine} $ ${b(happening.line)}`;
      case 'created':
        return happening.wanted === 0
          ? say`You created ${b(happening.service)}, one task on each machine.`
          : say`You created ${b(happening.service)}: ${many(happening.wanted, 'task')} wanted.`;
      case 'removed':
        return say`You removed ${b(happening.service)}.`;
      case 'scaled':
        return say`You want ${happening.to} tasks of ${b(happening.service)}, not ${happening.from}.`;
      case 'updated':
        return say`You updated ${b(happening.service)} to ${happening.image}.`;
      case 'whole':
        return say`${b(happening.service)} runs, ${happening.running} of ${happening.wanted}.`;
      case 'update-ended':
        return say`The update of ${b(happening.service)} ${updateEnds[happening.how]}.`;
      case 'task-failed':
        return say`${b(happening.task)} failed at ${happening.machine}: ${happening.error}.`;
      case 'power-lost':
        return say`${b(happening.machine)} loses power.`;
      case 'power-back':
        return say`${b(happening.machine)} has power again.`;
      case 'cut-off':
        return say`${b(happening.machine)} is cut off from the others.`;
      case 'mended':
        return say`Every cut is mended.`;
      case 'fault':
        return say`${happening.text}.`;
      case 'believed':
        return say`The managers take ${b(happening.machine)} for ${happening.belief}.`;
      case 'asks':
        return say`${b(happening.machine)} asks for votes in term ${happening.term}.`;
      case 'leads':
        return say`${b(happening.machine)} leads in term ${happening.term}.`;
      case 'no-leader':
        return say`Nobody leads.`;
    }
  },
  /** The few words beside a flag of the time line. */
  flag: (happening: Happening): string => {
    switch (happening.what) {
      case 'created':
        return `create ${happening.service}`;
      case 'removed':
        return `remove ${happening.service}`;
      case 'scaled':
        return `scale ${happening.service} to ${happening.to}`;
      case 'updated':
        return `update ${happening.service}`;
      case 'power-lost':
        return `${happening.machine} loses power`;
      case 'power-back':
        return `${happening.machine} is back`;
      case 'cut-off':
        return `${happening.machine} is cut off`;
      case 'mended':
        return 'cuts mended';
      case 'fault':
        return happening.text;
      default:
        return '';
    }
  },

  // Deeds: each types its line.
  typedByClick: 'typed by your click',
  deeds: {
    createWeb: 'Run five web servers',
    scale: (service: string, to: number) => `Run ${to} tasks of ${service}`,
    crashLeader: 'Take the leader’s power away',
    crash: 'Lose power',
    crashMachine: (machine: string) => `Take the power of ${machine} away`,
    restart: (machine: string) => `Give ${machine} its power back`,
    isolate: 'Cut from the others',
    heal: 'Mend every cut',
    freeze: 'Freeze',
    resume: (machine: string) => `Let ${machine} go on`,
    drain: 'Take no more tasks',
    drainMachine: 'Empty a machine for maintenance',
    activate: (machine: string) => `Let ${machine} take tasks again`,
    badImage: 'Update to an image that fails',
    update: 'Update to a newer image',
    load: (service: string) => `Send requests to ${service}`,
    rollback: (service: string) => `Go back to the former ${service}`,
    remove: (service: string) => `Remove ${service}`,
    kill: 'Kill its program',
    tasks: 'List its tasks',
    logs: 'Read its logs',
    initSwarm: 'Begin a swarm',
    why: (subject: string) => `Why is ${subject} as it is?`,
  },

  // Other futures: a question, and the name of the branch that answers it.
  whatIf: 'What if',
  whatIfMore: 'Plays it beside this one',
  imagines: 'The other future is played …',
  stopImagining: 'Stop',
  undone: (happening: Happening): Imagined | undefined => {
    switch (happening.what) {
      case 'power-lost':
        return [`${happening.machine} had not lost power?`, `${happening.machine} keeps its power`];
      case 'cut-off':
        return [`${happening.machine} had not been cut off?`, `${happening.machine} stays connected`];
      case 'updated':
        return [`you had not updated ${happening.service}?`, `${happening.service} stays as it was`];
      case 'scaled':
        return [
          `you had not asked for ${happening.to} tasks of ${happening.service}?`,
          `${happening.service} stays at ${happening.from}`,
        ];
      case 'removed':
        return [`you had not removed ${happening.service}?`, `${happening.service} stays`];
      case 'fault':
        return ['this had not happened?', `without: ${happening.text}`];
      default:
        return undefined;
    }
  },
  losesPower: (machine: string): Imagined => [`${machine} lost power now?`, `${machine} loses power`],
  comesBack: (machine: string): Imagined => [`${machine} came back now?`, `${machine} comes back`],
  waitsBetween: (service: string): Imagined => [
    'you had waited 6 s between tasks?',
    `${service} is updated with pauses`,
  ],
  goesBack: (service: string): Imagined => [
    'the swarm went back by itself?',
    `${service} goes back by itself`,
  ],
  moreManagers: (n: number): Imagined => [`there were ${few(n)} managers?`, `${capital(few(n))} managers`],

  // The terminal.
  completes: 'completes',
  history: 'history',
  stopsWaiting: 'stops waiting',
  waitsForTime: 'The command waits, for time is paused: play',
  anotherMachine: 'another machine',
  linesGoTo: 'lines go to',
  pastBranches: 'A line typed now begins a branch.',

  // Two branches.
  theyParted: (at: number) => `They parted at ${moment(at, 3)}.`,
  beganDifferently: 'They began differently.',
  afterParting: (time: number) => `${seconds(time)} after they parted.`,
  tasksRun: (running: number, wanted: number) =>
    `${running} of ${wanted} tasks ${running === 1 ? 'runs' : 'run'}.`,
  bothWhole: 'Both run everything.',
  oneWhole: (whole: string, other: string, missing: number) =>
    `${whole} is whole, ${other} misses ${many(missing, 'task')}.`,
  neitherWhole: 'Both miss tasks.',
  rows: {
    tasks: 'Tasks that run',
    leader: 'Leader',
    managers: 'Managers up',
    leaderless: 'Without a leader',
    noticed: 'Loss noticed',
    moved: 'Tasks moved',
    requests: 'Requests lost',
  } satisfies Record<ComparisonRow['what'], string>,
  noticed: { 'not yet': 'not yet', 'no loss': 'no loss' },
  never: 'never',
  nobody: 'nobody',
  after: (time: number) => `after ${seconds(time)}`,
  lasting: (time: number) => seconds(time),
  led: (machine: string, term: number) => `${machine}, term ${term}`,
  of: (part: number, all: number) => `${part} of ${all}`,
  sameInBoth: 'The same in both',
  whyTheyDiffer: 'Why they differ',
  what: 'What',

  // Notices.
  notice: (notice: Notice): readonly [what: string, more: string] => {
    switch (notice.what) {
      case 'damaged':
        return ['This link or file cannot be read.', `${notice.reason} Your swarm is as it was.`];
      case 'newer':
        return [`This comes from swarmlab ${notice.release}, which is newer.`, 'Your swarm is as it was.'];
      case 'differs':
        return [
          `swarmlab ${notice.release} played this differently.`,
          notice.at === undefined
            ? 'What you see may not be what was sent.'
            : `Up to ${moment(notice.at, 1)} it is the same.`,
        ];
      case 'full':
        return ['The swarm has outgrown this tab.', 'Time stands still. You can look, go back and save.'];
      case 'broken':
        return ['swarmlab has a defect.', `${notice.text} You can look, go back and save.`];
    }
  },
  noWorkers: [
    'This browser cannot run the swarm.',
    'It lacks module workers. A Chrome, Firefox or Safari of the last three years has them, and opens the same link.',
  ] as readonly [what: string, more: string],
  tooLarge: (name: string, megabytes: number) => `${name} is larger than ${megabytes} MB.`,
  refused: 'Not possible:',

  // Keys.
  keyList: [
    ['Space', 'play and pause'],
    [', .', 'one event back, one event on'],
    ['n', 'on until something happens'],
    ['+ -', 'faster, slower'],
    ['← →', 'on the time line: back and on'],
    ['t', 'to the terminal; Esc leaves it'],
    ['Ctrl M', 'in the terminal: another machine'],
    ['/', 'find a machine, task or service'],
    ['s  y', 'story, why'],
    ['?', 'these keys'],
  ] as readonly (readonly [keys: string, does: string])[],
};

function agreement(managers: number, machines: number): string {
  const agree = managers === 1 ? 'One manager decides' : `${capital(few(managers))} managers agree`;
  return `${agree}, ${many(machines, 'machine')} work${machines === 1 ? 's' : ''}.`;
}
