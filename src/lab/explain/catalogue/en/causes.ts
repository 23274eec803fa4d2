// English messages for the steps in a chain of causes: commands, faults, image behaviour and committed changes.

import { capitalizedFaultText } from '../../../../simulation/faults/records.ts';
import type { Fault, LinkSettings } from '../../../../simulation/sim/fault.ts';

export const causes = {
  injectedFault: (fault: string) => `${fault}: an injected fault.`,
  fault: (fault: Fault) => capitalizedFaultText(fault),
  linkSetting: (name: keyof LinkSettings, value: string) => `${name === 'mtu' ? 'MTU' : name} ${value}`,
  registryDown: () => 'The registry goes down',
  vxlanLeftBehind: (host: string, device: string) =>
    `The engine of ${host} leaves the VXLAN device ${device} behind`,
  isolated: (host: string) => `The network cuts off ${host}`,
  networkSplit: (groups: readonly string[]) => `The network splits: ${groups.join(' | ')}`,
  clientSendsRequests: (host: string, isSingle: boolean, target: string) =>
    `The client on ${host} sends ${isSingle ? 'a request' : 'requests'} to ${target}.`,
  clientCalls: (host: string, request: string) => `The client on ${host} sends the request ${request}.`,
  operatorTypes: (command: string, host: string) => `The operator types ${command} on ${host}.`,
  hostAdded: (host: string) => `${host} is added and boots.`,
  imagesReconfigured: (host: string) => `${host} gets a new behaviour profile for its images.`,
  swarmFolderChanged: (host: string) => `/var/lib/docker/swarm is removed or restored on ${host}.`,
  daemonJsonRefused: (host: string, problem: string) =>
    `The engine of ${host} does not start with its daemon.json: ${problem}.`,
  heartbeatTimeout: (node: string, silent: string) =>
    `The dispatcher times out waiting for ${node}: no heartbeat for ${silent}.`,
  imageOutOfMemory: (task: string, after: string, image: string) =>
    `${task} runs out of memory after ${after} with image ${image}: the kernel kills it (OOM, exit code 137).`,
  memoryLimitReached: (task: string, image: string) =>
    `${task} exceeds its memory limit with image ${image}: the kernel kills it (OOM, exit code 137).`,
  machineOutOfMemory: (task: string, image: string, host: string) =>
    `${task} with image ${image} is killed: ${host} runs out of memory (OOM, exit code 137).`,
  imageExits: (task: string, image: string, code: number, after: string) =>
    `${task} runs image ${image}, which exits with code ${code} after ${after}.`,
  commandExits: (task: string, command: string, code: number) =>
    `The command of ${task} exits with code ${code}: ${command}`,
  healthCommandFails: (task: string, command: string, code: number) =>
    `${task} becomes unhealthy, because its health check exits with code ${code}: ${command}`,
  healthCommandHangs: (task: string, command: string) =>
    `${task} becomes unhealthy, because its health check times out or cannot be started: ${command}`,
  commandNotSimulated: (name: string, what: string) =>
    `swarmlab does not run the command of ${name}, because it does not simulate ${what}. The container keeps running.`,
  healthCommandNotSimulated: (name: string, what: string) =>
    `swarmlab does not run the health check of ${name}, because it does not simulate ${what}. The check passes.`,
  imageLacksDependency: (task: string, address: string, image: string) =>
    `${task} cannot reach ${address}, which image ${image} needs at startup.`,
  imageUnhealthyWhileWaiting: (task: string, image: string, address: string) =>
    `${task} fails its health check: image ${image} is still waiting for ${address}.`,
  imageNeverHealthy: (task: string, image: string) =>
    `${task} runs image ${image}, which never passes its health check.`,
  imageHangs: (task: string, image: string, after: string) =>
    `${task} runs image ${image}, which hangs after ${after}: its health check times out.`,
  imageHealthyLate: (task: string, image: string, after: string) =>
    `${task} runs image ${image}, which passes its health check only after ${after}.`,
  imageNeeds: (task: string, address: string) =>
    `${task} runs an image that needs ${address} before it listens.`,
  taskDeleted: (component: string, task: string) => `The ${component} deletes ${task}.`,
  nodeRemovedBy: (manager: string, node: string) => `The manager ${manager} removes ${node}.`,
  nodeAdmitted: (manager: string, node: string) => `The manager ${manager} admits ${node} to the swarm.`,
  nodeMarked: (node: string, state: string) => `The dispatcher marks ${node} ${state}.`,
  nodeUpdated: (node: string) => `The control API updates the node ${node}.`,
  serviceRemoved: (service: string) => `The control API removes the service ${service}.`,
  serviceCreated: (service: string) => `The control API creates the service ${service}.`,
  updateStatusWritten: (state: string, service: string, message: string) =>
    `The updater sets the update status of ${service} to ${state}: ${message}.`,
  serviceSpecWritten: (service: string, settings: string) =>
    `The control API writes the new spec of ${service}${settings && `, which changes ${settings}`}.`,
  taskCreated: (task: string, image: string) => `The orchestrator creates ${task} with ${image}.`,
  taskMayStart: (task: string) => `The restart supervisor lets ${task} start.`,
  taskStopRequested: (task: string, node: string) => `The orchestrator tells ${task} on ${node} to stop.`,
  noNode: () => 'no node',
  noSuitableNode: (task: string, error: string) => `The scheduler finds no node for ${task}: ${error}.`,
  taskAssigned: (task: string, node: string) => `The scheduler puts ${task} on ${node}.`,
  taskRuns: (node: string, task: string) => `The agent of ${node} runs ${task}.`,
  taskRejectedBy: (component: string, task: string, error: string) =>
    `The ${component} rejects ${task}: ${error}.`,
  completedTaskRejected: (version: string) =>
    `The task had completed, but Docker before ${version} checks completed tasks too.`,
  completedTasksReserve: (jobs: string, version: string) =>
    `The task would fit, but Docker before ${version} counts the reservations of the completed tasks of ${jobs}.`,
  meshHoldsPort: (port: number, service: string) =>
    `The routing mesh holds port ${port} on every node until the last task of ${service} that publishes it there has stopped.`,
  startLimitHit: (host: string) =>
    `The engine of ${host} stops, and systemd refuses its fourth start within a minute.`,
  unassignedTaskShutDown: (task: string) =>
    `The scheduler shuts down ${task}: it should stop and has no node.`,
  taskReported: (node: string, task: string, state: string, error: string) =>
    `The agent of ${node} reports ${task} as ${state}${error && `: ${error}`}.`,
  taskOrphanedByRemoval: (task: string) =>
    `The control API marks ${task} as orphaned, because its node was removed.`,
  pullFailed: (error: string) => `The pull failed: ${error}.`,
  theLeave: () => 'leaving the swarm',
  theCrash: () => 'the crash',
  theStop: () => 'the engine stop',
  theShutdown: () => 'the shutdown',
  killedDaemonReplaced: (host: string) =>
    `The daemon of ${host} was killed, and its successor has stopped all containers.`,
  thePause: () => 'the pause',
  theCut: () => 'the network cut',
  thePartition: () => 'the partition',
  theClosing: () => 'the port closure',
  theRestart: () => 'the restart',
  theResume: () => 'the resume',
  theRepair: () => 'the network repair',
  theOpening: () => 'the port opening',
  externalClientSends: (isSingle: boolean, target: string) =>
    `The client outside the swarm sends ${isSingle ? 'a request' : 'requests'} to ${target}.`,
  nodeAdmittedAgain: (manager: string, node: string) =>
    `The manager ${manager} admits ${node} as a new node, and keeps its old entry.`,
  settingChanged: (flag: string, service: string, before: string, after: string) =>
    `The control API changes ${flag} of ${service} from ${before} to ${after}.`,
  theNewCluster: () => 'the forced new cluster',
  originUnknown: () => 'swarmlab finds no command or fault behind the next event: its origin is unknown.',
  startsBesideOldTask: (task: string) =>
    `The restart supervisor lets ${task} start after its limit of 60 s, although the old task has not stopped.`,
  stoppedTooSlowly: () => 'an old task took over 60 s to stop, so its successor started beside it',
  ruleOldTaskTimeout: () => 'Even with stop-first, a new task waits at most 60 s for the old one.',
  rollbackRequested: (service: string) =>
    `The control API restores the previous spec of ${service}: a manual rollback.`,
  usesGracePeriod: (grace: string) =>
    `Its container has had its stop signal, and may run until its grace period of ${grace} has ended.`,
  quorumIsLost: (votes: string) => `The quorum is lost, because ${votes}.`,
  noMachineWithQuorum: (service: string, outages: string) =>
    `Even with a quorum, ${service} has no machine to run on while ${outages}.`,
  needsInTurn: (service: string, needed: readonly string[]) =>
    `${service} needs ${needed.join(', which needs ')}.`,
  machinesReboot: (machines: string, n: number, isOver: boolean) =>
    `${machines} ${isOver ? (n === 1 ? 'was' : 'were') : n === 1 ? 'is' : 'are'} rebooting`,
  exitsAtSignal: (task: string, grace: string) =>
    `${task} exits after its stop signal, before its grace period of ${grace} has ended.`,
  outlivesGrace: (task: string, grace: string) =>
    `${task} still runs ${grace} after its stop signal, and is killed: its grace period has ended.`,
  beginsToHang: (task: string, image: string) => `${task} runs image ${image}, which stops responding.`,
  killsContainer: (host: string, task: string) => `${host} kills the container of ${task}`,
  stopsEngine: (host: string) => `${host} stops its engine`,
};
