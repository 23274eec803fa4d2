// English texts of the diagram.

import { list, restoredText } from '../../../../../lab/observe/catalogue/en/format.ts';
import type { Restored } from '../../../../../lab/observe/view-model/restored.ts';
import type {
  MachineViewModel,
  ServiceViewModel,
  TaskStateWord,
  VolumeViewModel,
} from '../../../../../lab/observe/view-model/view-model.ts';
import { seconds } from './format.ts';

const taskStates: Readonly<Record<TaskStateWord, string>> = {
  new: 'new',
  pending: 'pending',
  assigned: 'assigned',
  accepted: 'accepted',
  preparing: 'preparing',
  ready: 'ready',
  starting: 'starting',
  running: 'running',
  unhealthy: 'unhealthy',
  paused: 'paused',
  silent: 'not running',
  stopping: 'stopping',
  complete: 'complete',
  shutdown: 'shutdown',
  failed: 'failed',
  rejected: 'rejected',
  remove: 'removed',
  orphaned: 'orphaned',
};

/** The summaries of log entries are already English. */
const logWords: Readonly<Record<string, string>> = {};

const volumeRoles = { home: 'has', new: 'new, without', emptied: 'has lost' };

export const diagramTexts = {
  // Managers.
  swarmNumber: (n: number) => `Swarm ${n}`,
  raft: 'Raft',
  hasLeft: 'left the swarm',
  leads: 'leads',
  term: (term: number) => `term ${term}`,
  follows: (term: number) => `follows, term ${term}`,
  hearsNobody: 'has no leader',
  hasVoted: (term: number) => `term ${term}, has voted`,
  asksForVotes: (term: number) => `asks for votes, term ${term}`,
  alone: 'no quorum, cannot win',
  votesOf: (got: number, all: number) => `${got} of ${all}`,
  noPower: 'no power',
  noPowerFor: (time: number) => `no power for ${seconds(time)}`,
  dockerStopped: 'Docker is stopped',
  locked: 'locked',
  diskLocked: 'its disk is locked',
  shortSeconds: (n: number) => `${n} s`,
  leaderLabel: 'Leader',
  nobodyLeads: 'No leader',
  up: (up: number, all: number) => `${up} of ${all} ${all === 1 ? 'manager' : 'managers'} reachable`,
  needed: (needed: number) => `quorum is ${needed}`,
  noOtherMayFail: 'No other may fail.',
  manager: 'Manager',
  /** Translations of the words in summaries of log entries. */
  logWords,
  noteClocks:
    'Each heartbeat of the leader resets the election timeouts of the followers. A follower whose timeout expires asks for votes.',
  noteLags: (machine: string, entry: number, have: number, all: number) =>
    `${machine} does not have entry ${entry} yet. ${have} of ${all} have it${have * 2 > all ? ': that is enough' : ''}.`,
  noteCut: (machine: string) =>
    `${machine} is cut off. It cannot reach a quorum, so it cannot commit anything.`,
  noteDisk: (machine: string) => `${machine} keeps its copy on its disk.`,
  noteVotes: 'A candidate needs the votes of a quorum. Only one with all committed entries can get them.',
  noteOne: 'A single manager is its own quorum. If its disk is lost, so is the state of the swarm.',
  messages: {
    heartbeat: 'heartbeat',
    'heartbeat-answer': 'acknowledged',
    entries: 'new entries',
    'entries-taken': 'written',
    'entries-refused': 'rejected',
    'vote?': 'vote for me?',
    yes: 'yes',
    no: 'no',
    snapshot: 'snapshot',
    tasks: 'tasks',
    report: 'report',
    other: 'message',
  },
  /** A request in flight. */
  requests: {
    request: 'request',
    answer: 'response',
    failure: 'failed',
    silence: 'timed out',
    lost: 'lost',
    heartbeat: 'heartbeat',
  },
  lostOf: (lost: number, all: number) => `${lost} of ${all} lost`,

  // Services, machines and tasks.
  services: 'Services',
  global: '(global)',
  stackNamed: (stack: string) => `Stack ${stack}`,
  count: (running: number, wanted: number) => `${running} of ${wanted}`,
  completed: (done: number, total: number) => `${done} of ${total} completed`,
  /** For the presentation, which has no room to explain that the count includes tasks the managers have given up. */
  listed: (running: number, wanted: number) => `(docker service ls: ${running}/${wanted})`,
  managersBelieve: (running: number, wanted: number) => `(managers believe ${running}/${wanted})`,
  updatedCount: (updated: number, wanted: number) => `${updated} of ${wanted} replaced and running`,
  rolledBackCount: (done: number, wanted: number) => `${done} of ${wanted} on the earlier version`,
  wasDown: (time: number) => `was down for ${seconds(time)}`,
  updateStates: {
    updating: 'updating',
    paused: 'update paused',
    completed: '',
    rollback_started: 'rolling back',
    rollback_paused: 'rollback paused',
    rollback_completed: 'rolled back',
  },
  machines: 'Machines',
  machinesOf: (swarm: string | undefined) => (swarm === undefined ? 'Machines' : `Machines of ${swarm}`),
  outside: 'Not in the swarm',
  machinesReady: (ready: number, all: number) => `${ready} of ${all} machines up`,
  leader: 'leader',
  roles: { manager: 'manager', worker: 'worker', none: 'not joined' },
  truths: {
    on: '',
    off: 'no power',
    stopped: 'Docker is stopped',
    frozen: 'frozen',
    locked: 'locked',
    cut: 'cut off',
  } satisfies Record<MachineViewModel['truth'], string>,
  availabilities: { active: '', pause: 'pause', drain: 'drain' },
  beliefs: { ready: 'ready', down: 'down', unknown: 'unknown', disconnected: 'disconnected' },
  swarmSays: (belief: string) => `managers say ${belief}`,
  lastRecorded: (belief: string) => `last recorded as ${belief}`,
  unknownToManagers: 'no manager knows it',
  oldEntry: 'old entry',
  oldEntryOf: (machine: string) => `Old entry of ${machine}`,
  side: (n: number, hasQuorum: boolean) => `Side ${n}: ${hasQuorum ? 'has the quorum' : 'no quorum'}`,
  cannotReach: (machines: readonly string[]) => `cannot reach ${list(machines)}`,
  listensOn: (port: number, mode: 'ingress' | 'host') =>
    `listens on port ${port}, ${mode === 'host' ? 'for its own container' : 'for the routing mesh'}`,
  hostPort: 'host',
  labels: 'Labels',
  images: 'Images',
  containers: 'Containers',
  objects: { network: 'Networks', config: 'Configs', secret: 'Secrets' },
  unused: 'not used',
  usedBy: (services: number) => `${services} ${services === 1 ? 'service' : 'services'}`,
  withVirtualIp: (service: string, address: string) => `${service} (VIP ${address})`,
  containerStates: {
    created: 'created',
    running: 'running',
    paused: 'paused',
    unhealthy: 'unhealthy',
    exited: 'exited',
  },
  healthy: 'healthy',
  awaitsCheck: 'not healthy yet',
  failedChecks: (failed: number, retries: number) => `check failed ${failed}/${retries}`,
  registry: 'Registry',
  registryDown: 'down',
  notPushed: 'not pushed',
  otherVersion: 'not the registry’s version',
  balancer: 'Load balancer',
  backendStates: { up: 'up', down: 'down' },
  balancerDown: 'does not respond',
  reserved: 'Reserved',
  volumes: 'Volumes',
  anonymousVolume: 'anonymous volume,',
  fileServer: 'File server',
  mountsServer: 'mounts the file server',
  volumeState: ({ inUse, hasData, role, share }: VolumeViewModel) =>
    [
      share && `shared on ${share}`,
      role ? `${volumeRoles[role.is]} the data of ${role.owner}` : hasData ? 'has files' : 'empty',
      !inUse && 'not in use',
    ]
      .filter(Boolean)
      .join(', '),
  endedTasks: (failed: number, others: number) =>
    failed === 0 ? `${others} ended` : `${failed} failed${others === 0 ? '' : ` +${others}`}`,
  moreTasks: (n: number) => `and ${n} more`,
  pendingReason: ({ reason }: NonNullable<ServiceViewModel['pending']>) => reason,
  constraints: 'Constraints:',
  noTasks: 'no tasks',
  tasksOf: (machine: string, tasks: number) =>
    `${machine === '' ? '' : `${machine}, `}${tasks} ${tasks === 1 ? 'task' : 'tasks'}`,
  taskStates,
  wantedStop: 'not told to stop yet',
  awaitsOldTask: 'waits for old task',
  startsIn: (time: number) => `starts in ${Math.ceil(time / 1_000_000)} s`,
  exit: (code: string) => `exit ${code}`,
  withoutMachine: 'Pending',
  tasksOnMachine: 'tasks on a machine:',
  none: 'none',
  orMore: (n: number) => `${n} or more`,
  down: (n: number) => `down: ${n}`,
  allMachines: 'All machines',
  find: 'Find a machine, task or service',
  nothingFound: 'Nothing has this name.',

  // The diagram when it focuses on a subject.
  showAll: 'Show all',
  goal: 'Goal:',
  showLess: 'Show less',
  doesNotExist: 'does not exist',
  noSuchService: (hasContainers: boolean) =>
    `no service, ${hasContainers ? 'but containers' : 'no container'}`,
  taskColumns: {
    task: 'Task',
    machine: 'Machine',
    container: 'Container',
    output: 'Last printed',
    time: 'When it ran →',
  },
  reconnects: 'agent not reconnected yet',
  client: 'client',
  updateResult: (service: string, image: string | undefined) =>
    image === undefined ? `The update of ${service} is complete.` : `${service} is updated to ${image}.`,
  rollbackResult: (service: string, restored: Restored) =>
    `${service} is rolled back to ${restoredText(restored)}.`,
  leaderResult: (machine: string, term: number) => `${machine} now leads, in term ${term}.`,
  joinResult: (machine: string) => `${machine} has joined.`,
  requestsEnter: (machines: readonly string[]) => `Requests enter the swarm at ${machines.join(' and ')}.`,
};
