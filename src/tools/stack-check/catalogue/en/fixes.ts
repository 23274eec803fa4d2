// English messages for the trade-off and the outcome of a fix.

import { listOf } from '../../../../lab/base/wording.ts';
import type { RemedyDescription } from '../../../../lab/fixes/remedies.ts';
import { seconds } from '../../report/format.ts';
import type { TrialGroup } from '../../result.ts';

const endings = {
  completed: 'the update completes',
  paused: 'the update is paused',
  'rolled back': 'the update is rolled back',
  'never ended': 'the update does not end',
};

export const fixes = {
  drawback: ({ drawback }: RemedyDescription) => `it ${drawback}`,
  moreManagers: (drawback: string) => `it ${drawback}`,
  hangsUnnoticed: () => 'a replica that hangs is no longer replaced',
  filesToManager: () => 'if NODE is a worker, move the files to a manager and label that one',
  sameFilesInUpdate: () => 'the old and the new container use the same files during an update',
  mountElsewhere: (file: string) =>
    `if the settings file ${file} puts the data elsewhere, mount the volume there instead`,
  immutableConfigs: () => 'configs are immutable: rename the config whenever its file changes',
  newSubnet: (subnet: string) =>
    `${subnet} must be unused in your network, and the stack must be removed first, because docker does not change an existing network`,
  reachableOn: (network: string, name: string) => `every service on ${network} can reach ${name}`,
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
