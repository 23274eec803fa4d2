// English messages for trials, why one allows no verdict, and the notes on them.

import { listOf } from '../../../../lab/base/wording.ts';
import { percentOf, type RaceName, type RaceRecord, races } from '../../../../simulation/model/races.ts';
import { seconds } from '../../report/format.ts';

function frequencyOf(race: RaceRecord): string {
  return race.history === undefined ? `about ${percentOf(race)}% of real runs` : `in ${race.history}`;
}

export const trials = {
  deployed: () => 'the stack is deployed',
  newImage: () => 'it gets a new image',
  release: (isBetweenPolls: boolean) =>
    `the sites get new images${isBetweenPolls ? ' between two polls' : ''}`,
  badImage: (lifetime: string) => `it gets a bad image that exits after ${lifetime}`,
  drained: (machine: string) => `${machine} is drained`,
  lost: (machines: string, isOne: boolean) => `${machines} ${isOne ? 'is' : 'are'} lost`,
  rebooted: () => 'every machine is rebooted in turn',
  lostAfterReboots: (machine: string) => `every machine has been rebooted in turn, and ${machine} is lost`,
  engineRestarts: (machine: string) => `the engine of ${machine} restarts`,
  onHarmfulSide: (trial: string, race: RaceName) =>
    `${trial}, and ${races[race].harm()} (the race ${race}, ${frequencyOf(races[race])})`,
  engineRestartsAgain: (before: string) => `${before} twice`,
  engineRestartsOnceMore: (before: string) => `${before}, and once more`,
  nextEngineRestarts: (before: string, machine: string) => `${before}, then that of ${machine}`,
  worstLoss: (machine: string) => `${machine} is lost while it leads and has a task of each service`,
  leaderLost: () => 'the leader is lost 5 s into an update',
  powerCut: (time: number) => `all machines lose power and boot within ${time} s`,
  whileLeading: (trial: string, leader: string) => `${trial} while ${leader} leads`,
  lostWithoutRegistry: (machine: string) => `${machine} is lost while the registry is down`,
  labelledLost: (label: string) => `all machines with ${label} are lost`,
  cutOff: (machine: string) => `${machine} is cut off from the others, and comes back`,

  neverUp: () => 'it never comes up',
  ingressFull: () => 'the ingress network is full, so no task can be replaced',
  onlyManagerLost: () => 'the only manager is lost, and nothing is replaced until it is back',
  hadNoQuorum: () => 'the managers lost their quorum',
  isJob: () => 'it is a job',
  noReplicas: () => 'it has no replicas',
  noPlatform: () => 'no machine has its platform',
  noMachine: () => 'no machine meets its constraints',
  updateNotStarted: () => 'the update did not start',
  updateNotFinished: () => 'the update did not finish',
  updateAwaitsMachine: () => 'no other machine can run its task, so the update waits for the lost one',
  awaitsSilentManager: () => 'a manager has stopped reporting its tasks',
  updateAwaitsRoom: () => 'the update waits for room',
  updateInProgress: (time: number) => `the update was still in progress after ${seconds(time)}`,
  needNotBack: () => 'a service that it needs does not come back',

  asIfRepaired: (findings: string) =>
    `the trials that ${findings} prevents were judged as if it were repaired`,
  waitsForRoom: () => 'fewer replicas while a machine is down, because the others have no room',
  runsOnManagers: () =>
    'if the leader is lost during an update, a manager can stop reporting its tasks for 16 minutes. Restart Docker there, or avoid it with the constraint node.role == worker',
  limitedAttempts: () =>
    'a replica stays down once it has used up max_attempts. A lost machine counts as an attempt. Attempts add up within the window, or without one until the next update',
  absentFile: (path: string) =>
    `the missing file ${path} exists when you deploy: docker stack deploy fails without it`,
  neverCutOff: (service: string, property: string) =>
    `no machine of ${service} is cut off: swarm then starts another container, which can break "${property}". Test that with swarmlab campaign`,
  togetherOnOne: () =>
    'all replicas can end up on one machine, because swarm does not rebalance tasks, and are then lost together (max_replicas_per_node: 1 prevents that)',
  badRelease: () =>
    'down after a bad image until you roll back. For a well-known image or an agent, that is a finding only with releases_work: false in swarmlab.yml',
  outageIn: (time: number, isUpdate: boolean) =>
    `${seconds(time)} ${isUpdate ? 'in each update' : 'when its machine is lost'}`,
  oneReplica: (outages: readonly string[]) => `one replica, so it is down for up to ${listOf(outages)}`,
  downAfterBadImage: () => 'After a bad image, it is down until you roll back',
  cannotOverlap: () =>
    'The order start-first avoids that only where two containers can share their data and ports',
  startFirstHelps: (names: string, needsCheck: boolean) =>
    `To avoid that in ${names === '' ? 'updates' : `the updates of ${names}`}, add ${needsCheck ? 'a healthcheck and ' : ''}update_config: { order: start-first, failure_action: rollback }`,
  askForFindings: () => 'For findings instead, set zero_downtime in swarmlab.yml',
  oneMachineSwarm: () => 'everything runs on one machine, and is down while that machine is',
  oneManager: () =>
    'while the only manager is down, no task is replaced, so its loss is not judged. Three managers tolerate the loss of one',
  pinned: (machine: string) => `pinned to ${machine}, and down while that machine is down`,
};
