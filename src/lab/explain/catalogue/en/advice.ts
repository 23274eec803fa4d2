// English messages for suggested fixes.

import type { RemedyDescription } from '../../../fixes/remedies.ts';

export const advice = {
  remedy: ({ action }: RemedyDescription) => `${action.charAt(0).toUpperCase()}${action.slice(1)}`,
  drawback: ({ drawback }: RemedyDescription) => `The change ${drawback}.`,
  restartHosts: (hosts: string) => `Restart ${hosts}.`,
  waitForBoot: (hosts: string, time: string) => `Wait for ${hosts} to boot, which takes another ${time}.`,
  ifGoneForGood: (host: string, isManager: boolean) =>
    `If ${host} is gone for good, remove it${isManager ? ', because it still counts towards the quorum' : ''}.`,
  renameFile: (kind: 'secret' | 'config', name: string, next: string) =>
    `Give the ${kind} ${name} a new name in the stack file (name: ${next}), and deploy again. Its content cannot change.`,
  otherValuesExist: (labels: string) =>
    `If you meant a value that exists (${labels}), correct the constraint instead.`,
  restartEngine: (host: string) => `Restart Docker on ${host}`,
  resumeHosts: (hosts: string) => `Resume ${hosts}.`,
  unlockHost: (host: string) => `Enter the unlock key on ${host}`,
  unlockWaits: () => 'That command waits for a quorum, so continue in another terminal.',
  repairNetwork: () => 'Repair the network.',
  restoreRegistry: () => 'Bring the registry up.',
  openPort: (port: string, hosts: string) => `Open ${port} again on ${hosts}.`,
  allowEsp: (hosts: string) => `Allow the protocol ESP on ${hosts}.`,
  forceNewCluster: () => 'If the other managers are lost permanently, recover the swarm',
  joinAgain: () => 'Rejoin the swarm',
  createDirectory: () => 'If the service may start without data, create the directory',
  forceUpdate: () => 'Force an update',
  restoreImage: () => 'Return to the previous image',
  pushImage: () => 'Push the image',
  pushElsewhere: () => 'Tag the image for a registry that every node can reach, push it, and use that name.',
  rollBack: () => 'Roll back to the previous version',
  restoreSettings: () => 'Return to earlier settings',
  forceStuckUpdate: () => 'Force an update, which ends the wait and restarts all tasks',
  removalRollsBack: (host: string) => `Removing ${host} from the swarm instead rolls the update back.`,
  returnToData: (service: string, home: string, host: string) =>
    `Pin ${service} to ${home}, which has its data. Anything written since stays on ${host}`,
  unpause: (containers: number) => `Unpause the container${containers === 1 ? '' : 's'}`,
  addMachine: () => 'Add a worker',
  addMachineWith: (labels: string) => `Add a worker that has ${labels}`,
  labelMustBeTrue: (host: string) => `If that label is not true of ${host}, label or add another machine.`,
  labelMustBeTrueAtData: (host: string, service: string) =>
    `If that label is not true of ${host}, correct the constraint: on another machine, ${service} would lack its data.`,
  workAroundBug: () => 'Work around the bug',
  rebalance: () => 'Rebalance with a rolling restart',
  activateNode: () => 'Activate the node',
  labelNode: () => 'Label the node',
  requireCommonLabel: () => 'To allow either value, require one label that all those nodes have',
  sendKeepalives: (minutes: number) =>
    `Send data on the connection every ${minutes} minutes, for example with TCP keepalive.`,
  raiseMtu: (bytes: number, hosts: string) => `Allow packets of ${bytes} bytes between ${hosts}.`,
  stopContainer: () => 'Stop the container',
  copySource: (path: string, from: string, to: string) =>
    `Copy ${path} from ${from} to ${to}, or keep the service on ${from}.`,
  provideSource: (path: string, host: string) =>
    `Copy ${path} to ${host}. An empty directory cannot replace its content.`,
  changeStackFile: (file: string, keys: string) =>
    `The next deploy undoes that. In ${file || 'the stack file'}, set ${keys}.`,
  newClusterLoses: (others: string, host: string) =>
    `That ejects ${others || 'the other members'} from Raft, and loses any change that ${host} has not received.`,
  undoFault: (fault: string) => `Undo this fault: ${fault}.`,
  removeNode: () => 'Remove the node',
  demoteNode: () => 'Demote the node',
  leaveSwarm: () => 'Let the machine leave, which stops its tasks',
  revertStackFile: (file: string) =>
    `The next deploy of ${file || 'the stack file'} brings the failed version back, unless you correct it.`,
  restoreOlderImage: () => 'Return to an earlier image',
  labelAndActivateNode: () => 'Label and activate the node',
  evenThen: (remainder: string) => `Even then, ${remainder}.`,
  problemRemains: () => 'the problem remains',
  tasksKeepFailing: (service: string) => `tasks of ${service} fail`,
  lacksTaskOn: (service: string, hosts: string) => `${service} has no task on ${hosts}`,
  updateUnfinished: (service: string) => `the update of ${service} is unfinished`,
  requestsStillFail: () => 'some requests fail',
  stopsTasks: (service: string, lost: number, all: number) =>
    `that stops ${all === 1 ? 'the only task' : `${lost} of the ${all} tasks`} of ${service}`,
  leavesData: (service: string, to: string, source: string, from: string) =>
    `${service} moves to ${to}, but its data in ${source} stays on ${from}`,
  risksData: (service: string, to: string, source: string, from: string) =>
    `after a loss of ${from}, ${service} would start on ${to} without its data in ${source}`,
  mayLeaveData: (service: string, to: string, source: string, from: string) =>
    `${service} may start on ${to}, but its data in ${source} is on ${from}`,
  addsDatabase: (service: string) => `each further replica of ${service} is a separate database`,
  splitsData: (service: string, source: string, isShared: boolean) =>
    `a further task of ${service} ${isShared ? 'also writes to' : 'starts without the data in'} ${source}`,
  losesAnonymousVolume: (service: string, path: string) =>
    `${service} loses the data in its anonymous volume at ${path}`,
  dependsOnRace: (race: string, flaw: string) => `If the race ${race} takes its harmful side, ${flaw}.`,
  testedBriefly: (span: string) => `This swarm is so busy that the fix was tested for only ${span}.`,
  oldTaskStillRuns: (service: string, host: string) =>
    `an old task of ${service} runs on ${host}, which the managers cannot reach`,
  remediesDoHarm: (harm: string) => `Each remedy found does harm: ${harm}.`,
  hasSurplusTasks: (service: string) => `${service} has extra or outdated tasks`,
  addHealthCheck: () => 'Add a health check, so that the next update waits until the program listens',
  addOwnHealthCheck: (port: number) =>
    `Add a health check that tests port ${port}, so that the next update waits until the program listens.`,
};
