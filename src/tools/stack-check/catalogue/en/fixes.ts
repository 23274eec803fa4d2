// English messages for the trade-off and the outcome of a fix.

import { listOf } from '../../../../lab/base/wording.ts';
import { seconds } from '../../report/format.ts';
import type { TrialGroup } from '../../result.ts';

const endings = {
  completed: 'the update completes',
  paused: 'the update is paused',
  'rolled back': 'the update is rolled back',
  'never ended': 'the update does not end',
};

export const fixes = {
  hangsUnnoticed: () => 'a replica that hangs is no longer replaced',
  slowerUpdate: () => 'an update takes longer',
  sideBySide: () => 'the old and the new version run side by side during an update',
  alwaysRestarted: () => 'a program that is meant to end is started again',
  restartedForever: () => 'a task that can never run is restarted without limit',
  stopsFirst: () => 'an update stops each old container before the new one starts',
  tryTheTest: (command: string) => `containers that fail the test are killed, so try it first: ${command}`,
  replacedLater: () => 'a container that hangs is replaced later',
  ownMachines: () => 'each replica needs a machine of its own',
  filesToManager: () => 'if NODE is a worker, move the files to a manager and label that one',
  downWithPin: (name: string) => `${name} is down while that machine is`,
  sameFilesInUpdate: () => 'the old and the new container use the same files during an update',
  startsEmptyOnce: (name: string) =>
    `${name} starts empty once: back up its data before the change, and restore it afterwards`,
  mountElsewhere: (file: string) =>
    `if the settings file ${file} puts the data elsewhere, mount the volume there instead`,
  immutableConfigs: () => 'configs are immutable: rename the config whenever its file changes',
  newSubnet: (subnet: string) =>
    `${subnet} must be unused in your network, and the stack must be removed first, because docker does not change an existing network`,
  moreManagers: () => 'each manager holds all secrets of the swarm, and two of the three must be up',
  reachableOn: (network: string, name: string) => `every service on ${network} can reach ${name}`,
  unevenLoad: () => 'swarm balances connections instead of requests, so replicas may get uneven load',
  reveals: (breaks: string) => `it reveals that ${breaks}, so check again`,
  longerIn: (group: TrialGroup, before: number, after: number) =>
    `${group} (${after === Number.POSITIVE_INFINITY ? 'down throughout' : seconds(after)} instead of ${seconds(before)})`,
  longerOutages: (protectsData: boolean, trials: readonly string[]) =>
    `${protectsData ? 'as the price of protecting the data, ' : ''}the outage is longer in the ${trials.length === 1 ? 'trial' : 'trials'} ${listOf(trials, trials.length)}`,

  runsAfter: (time: number) => `it runs after ${time} s`,
  comesUp: () => 'it comes up',
  oneWriter: () => 'only one container at a time uses the files',
  onlyOnManagers: () => 'it runs only on managers',
  foundAtOnce: () => 'each replica can be found as soon as it runs',
  keepsQuorum: () => 'the managers keep their quorum while any one machine is down',
  findsData: () => 'it finds its data again',
  staysWithDirectory: () => 'no machine without the directory is asked to run it',
  startsAnywhere: () => 'it can start on any machine',
  updateEnds: (how: keyof typeof endings) => endings[how],
  noRequestFails: () => 'no request fails',
  requestsFail: (time: number) => `requests fail for ${seconds(time)}`,
  runsAgain: (time: number) => `it runs again after ${time} s`,
  holds: () => 'it holds',
};
