// English messages that say why a service or the swarm has a problem. A message without a full stop is a clause.

import type { TestMistake } from '../../../../simulation/model/health-test.ts';
import type { UpdateState } from '../../../../simulation/model/state.ts';
import { majority } from '../../../../simulation/raft/quorum.ts';
import { count } from '../../../base/wording.ts';
import type { Crowding, Outage } from '../../../observe/cause/cause.ts';
import type { AbsentMember } from '../../../observe/cause/votes.ts';

const outageStates: Readonly<Record<Outage['state'], string>> = {
  off: 'off',
  stopped: 'without a running engine',
  frozen: 'frozen',
  locked: 'locked',
  failing: 'unable to start as a manager',
  'cut off': 'cut off',
  left: 'no longer in the swarm',
  down: 'down',
  drained: 'drained',
  paused: 'paused',
};

const absences = {
  ...outageStates,
  left: 'no longer in the swarm, but still counted in Raft',
  uncertified: 'locked out by a certificate that the local clock shows as not valid',
  misaddressed: 'not at the address that Raft has recorded',
  firewalled: 'behind a firewall that blocks its listen port (2377 by default)',
};

const notServing = {
  loopback: 'its program listens only on 127.0.0.1',
  early: 'a new task gets requests before its program listens, because no health check holds it back',
  hangs: 'its program accepts connections, and does not respond',
  errors: 'its program answers requests with an error',
  firewall: 'a firewall on a node blocks the ports of overlay networks',
  balancer: 'the external load balancer uses a lost machine until enough of its health checks have failed',
  'host port': 'a host-mode port is open only where a task runs',
};

export const reasons = {
  asClause: (clause: string, reason: string) => `${clause}, because ${reason}`,
  previousEnded: (clause: string) => `Its previous task has ended, because ${clause}.`,
  successorWaits: (clause: string) => `Its replacement does not serve yet, because ${clause}.`,
  causeUnknown: () => 'no cause is known',
  commandWaits: (command: string, service: string) => `${command} waits for ${service} to converge`,
  countsLostTasks: (machines: string, n: number) =>
    `the client still counts the ${n === 1 ? 'task' : 'tasks'} on ${machines}, which ${n === 1 ? 'is' : 'are'} down`,
  commandRefused: (command: string, error: string) => `${command} has failed: ${error}.`,
  commandWarned: (command: string, warning: string) => `${command} has left something out: ${warning}.`,
  keepsOldOptions: (host: string, volume: string) =>
    `${host} keeps ${volume} with the options of its creation`,
  reusesVolume: (host: string, volume: string) =>
    `The agent of ${host} uses the existing ${volume}, and ignores the new options in the mount.`,
  staysEmpty: (host: string) => `${host} came too late, and running tasks never move`,
  leavesEmpty: (host: string, service: string) =>
    `The scheduler had placed all tasks of ${service} before ${host} became available.`,
  unlabelledShare: (label: string) => `the nodes without ${label} get a share too`,
  changedInPlace: (settings: string) => `its last change, of ${settings}, has replaced no task`,
  staysMember: (host: string, lost: string) =>
    `${host} joins as one more manager: ${lost} still counts, because nobody has removed it.`,
  networkNotChanged: (network: string, settings: string) =>
    `The deploy has not changed ${settings} of ${network}: an existing network stays as it is.`,
  deploySkipsNetwork: (network: string) =>
    `The client skips ${network}, because it exists. Only a new network gets the file's settings.`,
  deployStops: (service: string) => `The client stops at that error, so ${service} keeps its old definition.`,
  jobRanAgain: (job: string, leader: string) =>
    `${job} ran again: ${leader} became leader, and a new leader starts whatever has not completed.`,
  stopFirstGap: (time: string) => `The updater uses stop-first, so no task serves for ${time}.`,
  sharedMount: (source: string) => `its start-first update ran two containers on ${source} at once`,
  startsOnSharedMount: (host: string, task: string, source: string) =>
    `The agent of ${host} starts the new ${task} while the old one still writes to ${source}.`,
  noQuorum: () => 'The managers have no quorum',
  hasNoLeader: (hasNoManager: boolean): string => (hasNoManager ? 'no manager runs' : 'there is no leader'),
  tooFewVotes: (has: number, of: number, isSplit: boolean) =>
    `${isSplit ? `at most ${has} of ${of} managers can reach each other` : `${has} of ${of} managers ${has === 1 ? 'runs' : 'run'}`}, and ${majority(of)} are needed`,
  nothingWithoutQuorum: () => 'Without a quorum, Swarm accepts no change and replaces no task.',
  autolockKeeps: (managers: string) =>
    `Autolock keeps ${managers} locked after a restart, until docker swarm unlock.`,
  machinesAre: (machines: string, n: number, state: Outage['state'], isOver: boolean) =>
    `${machines} ${isOver ? (n === 1 ? 'was' : 'were') : n === 1 ? 'is' : 'are'} ${outageStates[state]}`,
  andAre: (clause: string, state: Outage['state']) => `${clause} and ${outageStates[state]}`,
  itsPredecessor: () => 'the old task',
  wasReplaced: (task: string, loss: string) => `${task} is new, because ${loss}`,
  nodeHasLeft: (task: string) => `the node of ${task} has left the swarm`,
  updateStops: (task: string) => `an update has stopped ${task}`,
  managersGaveUp: (task: string, machine: string) =>
    `the managers gave up ${task}${machine && ` on ${machine}`}`,
  lostWithMachine: (task: string, machine: string, why: 'node down' | 'drain' | 'restart') =>
    `${machine} ${{ 'node down': 'was marked down', drain: 'was drained', restart: 'restarted' }[why]} while it ran ${task}`,
  newTaskOf: (image: string) => `a task of ${image}`,
  newLeaderStops: (leader: string, task: string) => `the new leader ${leader} has stopped the old ${task}`,
  keepsOnlyNewTask: () =>
    'A leader that takes over an update keeps only the new task of a slot, also with start-first.',
  lacksDependency: (task: string, when: 'soon' | 'once' | 'again', address: string) =>
    `${task} ${{ soon: 'is about to exit', once: 'has exited', again: 'keeps exiting' }[when]} without ${address}, which it needs`,
  awaitsProbe: (task: string, interval: string) =>
    `${task} is ready, but its health check interval is ${interval}`,
  limitExceeded: (failed: number, slots: number, limit: string) =>
    `With ${failed} of ${count(slots, 'task')} failed, the update exceeds its limit (${limit}).`,
  runsOnlyOn: (platforms: string) => `Its image is built only for ${platforms}.`,
  wasKilled: (task: string) => `${task} was killed`,
  runsOutOfMemory: (task: string, limit: string) =>
    `${task} runs out of memory${limit && ` at its own limit of ${limit}`}`,
  lacksPath: (machine: string, path: string, task: string) =>
    `${machine} lacks the bind source ${path} of ${task}`,
  lacksCredentials: (machine: string, image: string) => `${machine} has no credentials to pull ${image}`,
  lacksImage: (machine: string, image: string) => `${machine} lacks ${image}, and cannot pull it`,
  lacksMemory: (machine: string, task: string) =>
    `${machine} ran out of memory, and the kernel killed ${task}`,
  heldBy: (machines: string, n: number, what: string) =>
    n === 0 ? `No machine has ${what}.` : `Only ${machines} ${n === 1 ? 'has' : 'have'} ${what}.`,
  loginStaysLocal: () => 'A login reaches the agents only with --with-registry-auth.',
  memoryNeeded: (tasks: string, n: number, needed: string, machine: string, total: string) =>
    `${n === 1 ? `The task ${tasks} needs` : `Together, ${tasks} need`} ${needed}, and ${machine} has ${total}.`,
  movedFrom: (task: string, machine: string) => `The task ${task} has moved there from ${machine}.`,
  reserveTooLittle: (services: string, n: number) =>
    `The scheduler counts only reservations, and ${services} ${n === 1 ? 'reserves less than it uses' : 'reserve less than they use'}.`,
  commandEnds: (task: string, isRepeated: boolean, code: number) =>
    `${task} ${isRepeated ? 'keeps exiting' : 'has exited'} with code ${code}`,
  exitEndsTask: () => 'The end of its command ends a task, with any background process. Only a job may end.',
  needsRemovedFile: (task: string, file: 'secret' | 'config', name: string) =>
    `${task} needs the ${file} ${name}, which was removed`,
  failsWith: (task: string, isRepeated: boolean, error: string) =>
    `${task} ${isRepeated ? 'keeps failing' : 'has failed'} with ${error}`,
  healthCheckOpen: (task: string, command: string, isFailing: boolean) =>
    `${task} ${isFailing ? 'fails' : 'has yet to pass'} its health check${command && ` ${command}`}`,
  neverPushed: (image: string, machines: string) => `${image} was built on ${machines}, and never pushed`,
  testMistake: (mistake: TestMistake) =>
    ({
      'no type': 'its health test lacks CMD or CMD-SHELL, so it never runs',
      'no command': 'its health test has no command, so it always fails',
      'one word': 'its health test has a command line where CMD needs a program',
      'lost arguments': 'its health test loses its arguments, because CMD-SHELL runs one string',
    })[mistake],
  ruleHealthTest: () => 'A task with a health test is starting until the test has passed.',
  testForms: () => 'Start the test with CMD and a program, or with CMD-SHELL and a command line.',
  stillWaiting: (address: string) => `The check gives up while the program waits for ${address}.`,
  stillStarting: (period: string) =>
    `The check gives up while the program is still starting (--health-start-period ${period}).`,
  unhealthyIsStopped: () =>
    'Swarm stops each unhealthy container, and the next one starts from the beginning.',
  tasksAwaitAddress: (n: number, networks: string) =>
    `${n === 1 ? 'waits for an address' : 'wait for addresses'} on ${networks}`,
  allocatorSays: (error: string) => `The allocator logs ${error}.`,
  schedulerFinds: (error: string) => `the scheduler reports ${error}`,
  schedulerSays: (error: string) => `The scheduler reports ${error}.`,
  policyForbids: (tasks: string, condition: string, maxAttempts: number) =>
    `the restart policy (${condition}${maxAttempts > 0 ? `, at most ${count(maxAttempts, 'attempt')}` : ''}) does not replace ${tasks}`,
  allRanIn: (place: string, isZone: boolean) => `All its replicas ran ${isZone ? 'in' : 'on'} ${place}`,
  whyCrowded: (why: Crowding['why'], label: string): string =>
    ({
      'start-first': 'a start-first update counts the old task when it places the new one',
      preference: 'its placement preference gives each zone an equal share, however few machines it has',
      'no preference': `Swarm ignores zones without --placement-pref spread=${label}`,
      'never moved': 'Swarm does not move running tasks to a machine that becomes available',
    })[why],
  andAlso: (one: string, other: string) => `${one}, and ${other}`,
  withFlag: (clause: string, flag: string) => `${clause} (${flag})`,
  uncheckedUpdateStops: (tasks: string) => `an update without a health check has stopped ${tasks}`,
  ranAllReplicas: (clause: string) => `${clause}, and ran all its replicas`,
  lacksRegistry: (task: string, image: string) => `${task} cannot pull ${image} while the registry is down`,
  inAnotherSlot: (loss: string) => `Another slot is empty too, because ${loss}.`,
  startsSlowly: (task: string) => `the container of ${task} is starting`,
  pullsImage: (task: string, image: string) => `${task} waits for the pull of ${image}`,
  awaitsOldTask: (task: string, grace: string) =>
    `${task} waits until the old task has stopped, which has a grace period of ${grace}`,
  notNoticedYet: () => 'the managers wait for missed heartbeats before they replace a task',
  notReplacedYet: (tasks: string) => `the managers have yet to replace ${tasks}`,
  tasksAwaitDelay: (n: number, delay: string) =>
    `${n === 1 ? 'waits' : 'wait'} for the restart delay of ${delay}`,
  containerIsPaused: (task: string) => `the container of ${task} is paused`,
  waitsForAddress: (task: string, address: string) => `the program of ${task} waits for ${address}`,
  programNeedsTime: (task: string, time: string) =>
    `the program of ${task} listens only ${time} after its start`,
  readyWithoutCheck: () =>
    'Without a health check, Swarm takes a task for ready as soon as its container has started.',
  noNodeMeets: (constraint: string) => `no node meets the constraint ${constraint}`,
  noFurtherNode: () => 'no further node meets its constraints',
  placementAllows: (constraints: string, machines: string) =>
    `Its placement (${constraints}) allows ${machines === '' ? 'no machine' : `only ${machines}`}.`,
  replicasPerNode: (n: number) => `It may have at most ${count(n, 'replica')} per node.`,
  amountOn: (amount: string, machine: string) => `${amount} on ${machine}`,
  onlyUnreserved: (amounts: string) => `The scheduler finds only ${amounts} unreserved.`,
  taskReserves: (resources: string) => `Each task reserves ${resources}.`,
  oneTaskPerPort: (port: number) => `Only one task per machine can have host port ${port}.`,
  noRoomBesideOld: () => 'its start-first update has no room beside the old task',
  isScaledTo: (replicas: number) => `it is scaled to ${replicas}`,
  givenUpStillRuns: () =>
    'The managers have given that task up. Its container runs until its machine learns of that.',
  slotRunsTwice: (task: string) => `two tasks of the slot ${task} run`,
  startsBeforeStop: (task: string) => `a start-first update runs the old and the new ${task} together`,
  stopsBeforeStart: () => 'A stop-first update stops each task before its replacement is ready.',
  updateAwaitsLost: (task: string, outage: string) =>
    `its update waits for a lost ${task}, because ${outage}`,
  updaterAwaitedLost: (task: string, machines: string) =>
    `The updater waited for ${task} on ${machines}. It neither goes on nor rolls back until that machine reports.`,
  updaterKeepsWaiting: () => 'The updater waits until that machine reports the task.',
  updateInProgress: (rollout: 'update' | 'rollback') => `its ${rollout} is still in progress`,
  updatePace: (tasks: string, delay: string) => `It replaces ${tasks} at a time, and then waits ${delay}.`,
  updateHasStopped: (state: UpdateState): string =>
    state === 'paused'
      ? 'its update is paused'
      : state === 'rollback_paused'
        ? 'its rollback is paused'
        : `its update ${state === 'rollback_started' ? 'is being' : 'was'} rolled back`,
  lastChangeRolledBack: () => 'its last change was rolled back',
  notServing: (how: keyof typeof notServing) => notServing[how],
  dataIsLost: (mount: 'none' | 'elsewhere' | 'local') =>
    `its new task lacks the old data, which was ${{ none: 'in no volume', elsewhere: 'outside its mounts', local: 'in a local mount' }[mount]}`,
  hasNoVolume: () => 'It has no volume, so its files end with each container.',
  writesOutsideMounts: (path: string, targets: string) =>
    `Its image writes to ${path}, but it mounts only ${targets}.`,
  volumeIsLocal: (targets: string) =>
    `It mounts ${targets}. A local volume or folder stays on its machine, and other files end with the container.`,
  clientReports: (isError: boolean) => `The client prints that ${isError ? 'error' : 'warning'}.`,
  cannotVote: (hosts: string, n: number, why: AbsentMember['why']) =>
    `${hosts} cannot vote: ${n === 1 ? 'it is' : 'they are'} ${absences[why]}.`,
  schedulerDropped: (tasks: string) => `the scheduler no longer retries ${tasks}`,
  staysEmptyAfterReturn: (host: string) => `${host} has lost its tasks, and running tasks never move back`,
  hasNoTaskOn: (hosts: string) => `it has no task on ${hosts}`,
  areElecting: () => 'The managers are electing a leader.',
  nothingWithoutLeader: () => 'Until they have one, Swarm accepts no change and replaces no task.',
  awaitsOverlay: (task: string) => `${task} waits until its machine has joined an overlay network`,
};
