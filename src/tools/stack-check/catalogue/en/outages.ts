// English messages for findings about starts, updates and recovery.

import type { TestMistake } from '../../../../simulation/model/health-test.ts';
import { refusalTexts } from '../../../../simulation/model/images/refusal-text.ts';
import type { SettingsMistake } from '../../../project/proxy-files/types.ts';
import { seconds } from '../../report/format.ts';

export const outages = {
  neverComesUp: (name: string) => `${name} never comes up`,
  checkGivesUp: (timeout: string) =>
    `its health check gives up after ${timeout}, before the program responds, so every container is killed`,
  exitsAtStartup: (name: string) => `${name} exits at startup`,
  whyImageExits: refusalTexts.whyImageExits,
  refusedSettings: (image: string, place: string, name: string, kind: SettingsMistake['kind']) =>
    `${image} refuses ${place}: ${
      {
        syntax: 'a brace or semicolon is missing or extra there, or the file has a byte order mark',
        unknown: `it does not know ${name}`,
        misplaced: `${name} is not allowed there`,
        arguments: `${name} has wrong arguments, or lacks its end`,
        duplicate: `${name} is defined twice`,
        undefined: `${name} needs a definition that the files lack`,
      }[kind]
    }`,
  sharedName: (host: string, network: string, services: string, isSameNetwork: boolean) =>
    isSameNetwork
      ? `on the network ${network}, ${host} resolves to ${services}, and each connection may go to any of them`
      : `${host} is looked up on the network ${network} first, where it means ${services}`,
  reachesWrongService: (name: string, host: string) => `${name} can reach the ${host} of another stack`,
  checkFails: () => 'its health check fails although the program runs, so every container is killed',
  testMistake: (mistake: TestMistake) =>
    ({
      'no type':
        'its health test does not start with CMD or CMD-SHELL, so it never runs, and the tasks stay in Starting',
      'no command': 'its health test has no command, so it never passes',
      'one word': 'its health test has a whole command line where CMD needs a program, so it never passes',
      'lost arguments':
        'its health test loses its arguments, because CMD-SHELL runs only the first string, so it never passes',
    })[mistake],
  keepsExiting: () => 'its containers keep exiting',
  networkFull: (networks: string) => `no IP address is free in the network ${networks}`,
  cannotReach: (name: string, other: string) => `${name} cannot reach ${other}`,
  doesNotResolve: (place: string, other: string) =>
    `${place} names ${other}, but the two share no network, so the name does not resolve`,
  onlyContainerName: (place: string, host: string, other: string) =>
    `${place} names ${host}, the container_name of ${other}. Swarm ignores that key, so the name does not resolve`,
  blindOnWorker: (name: string) => `${name} cannot see the services of the swarm when it runs on a worker`,
  asksSocketProxy: (name: string, other: string) =>
    `${name} gets its routes through ${other}, and only the socket of a manager lists services`,
  asksSocket: () =>
    'it asks the Docker socket of its machine, only a manager can answer, and no constraint keeps it on one',
  membersApart: (name: string) => `the replicas of ${name} do not find each other`,
  noAddressUntilHealthy: (name: string) =>
    `they look up ${name}, which has no address until one of them passes the health check`,
  outOfMemory: (name: string) => `${name} runs out of memory and is killed`,
  aboveLimit: (used: string, limit: string) => `it uses ${used}, and its memory limit is ${limit}`,
  machineFull: (used: string, machine: string) =>
    `it uses ${used}, and ${machine} gets more tasks than fit, because the scheduler counts only reservations`,

  updateStops: (name: string, isPaused: boolean) =>
    `the update of ${name} ${isPaused ? 'pauses' : 'is rolled back'} although the image works`,
  newTaskFails: () => 'a new task fails',
  updateNeverEnds: (name: string) => `the update of ${name} never finishes`,
  noRoomBeside: (error: string) => `start-first needs room for a new task beside the old one: ${error}`,
  notScheduled: (error: string) => `the new task cannot be scheduled: ${error}`,
  updateLosesRequests: (name: string, time: number) =>
    `${name} loses requests for ${seconds(time)} during an update`,
  downInUpdate: (name: string, isCluster: boolean, time: number) =>
    `${name} ${isCluster ? 'has no quorum' : 'is down'} for ${seconds(time)} during an update`,
  stopBeforeResponse: () => 'old replicas stop before the new ones respond',
  stopBeforeHealthy: () => 'old replicas stop before the new ones have proved to be healthy',
  onlyReplicaStops: () => 'its only replica is stopped before the new one starts',
  allReplicasStop: () => 'all replicas are stopped at the same time',
  noHealthCheck: (isDisabled: boolean, consequence: string) =>
    `the stack file ${isDisabled ? 'disables the' : 'defines no'} health check, so ${consequence}`,
  readyTooEarly: (isAssumed: boolean, time: string) =>
    `a new container counts as ready at once, but ${isAssumed ? 'is assumed to respond' : 'responds'} only after ${time}`,
  healthyAtOnce: () => 'each new container counts as healthy as soon as it starts',
  badImageTakesDown: (name: string) => `a bad image takes ${name} down until you roll back`,
  losesUntilRolledBack: (name: string, time: number) =>
    `${name} loses requests for ${seconds(time)} before a bad image is rolled back`,
  losesToBadImage: (name: string) => `${name} loses requests to a bad image until you roll back`,
  updateContinues: () => 'the update continues although the new tasks fail',

  downWithMachine: (name: string) => `${name} is down until its machine is back`,
  needlessPin: (constraint: string, name: string) =>
    `the constraint ${constraint} allows no other machine, although ${name} has no files on that one`,
  notBack: (name: string, isPartly: boolean) =>
    `${name} does not ${isPartly ? 'get all of its replicas' : 'come'} back`,
  mayNotBeBack: (name: string, isPartly: boolean) =>
    `${name} may not ${isPartly ? 'get all of its replicas' : 'come'} back`,
  noRoom: (error: string) => `no other machine has room for it: ${error}`,
  conditionNone: () => 'its restart condition is none',
  exitsCleanly: () =>
    'a race: if the stopping engine still records that its container exits with 0, the restart condition on-failure starts no other',
  restartWaits: (delay: string) => `its restart policy waits ${delay} before it replaces a task`,
  restartGivesUp: (attempts: number) =>
    `its restart policy gives up after ${attempts === 1 ? 'one attempt' : `${attempts} attempts`}`,
  awaitsHealthCheck: (interval: string) => `its new task waits ${interval} for a health check`,
  notReplaced: () => 'its tasks are not replaced in time',
  losesRequests: (name: string, time: number) => `${name} loses requests for ${seconds(time)}`,
  replacedLate: () => 'its replicas are replaced too late',
  propertyViolated: (property: string) => `the property "${property}" is violated`,
  quorumLost: () => 'the managers lose their quorum, so no failed task is replaced',
  quorumSize: (needed: number, managers: number) =>
    managers === 1 ? 'the swarm has only one manager' : `${needed} of the ${managers} managers must be up`,
};
