// Describes how a service behaves with its fix applied.

import type { FindingName } from '../../project/load/finding-names.ts';
import type { Finding } from '../finding.ts';
import { seconds } from '../report/format.ts';
import type { StackResult, TrialGroup } from '../result.ts';
import type { Fix } from './fixed-result.ts';

/** The trial group that shows each kind of finding. That of `never-back` depends on the restart policy. */
const groupOf: ReadonlyMap<FindingName, TrialGroup> = new Map([
  ['update-loses', 'new image'],
  ['update-stuck', 'new image'],
  ['bad-image-spreads', 'bad image'],
  ['no-room', 'machine lost'],
  ['loss-silences', 'machine lost'],
]);

const endings = {
  completed: 'the update completes',
  paused: 'the update is paused',
  'rolled back': 'the update is rolled back',
  'never ended': 'the update does not end',
};

export function outcomeText(
  finding: Finding,
  { commands }: Fix,
  before: StackResult,
  { cells, comesUp }: StackResult,
): string {
  const { name, service, promise } = finding;
  if (name === 'never-comes-up' || name === 'network-full')
    return 'after' in comesUp ? `it runs after ${Math.round(comesUp.after)} s` : 'it comes up';
  if (name === 'two-writers') return 'only one container at a time uses the files';
  if (name === 'needs-manager') return 'it runs only on managers';
  if (name === 'members-apart') return 'each replica can be found as soon as it runs';
  if (name === 'no-majority') return 'the managers keep their quorum while any one machine is down';
  if (promise === 'data') return 'it finds its data again';
  if (name === 'machine-tied')
    return commands.length > 0
      ? 'no machine without the directory is asked to run it'
      : 'it can start on any machine';
  const group =
    name === 'never-back'
      ? before.cells.find((each) => each.service === service && each.findings.includes(name))?.group
      : groupOf.get(name);
  const found = cells.find((each) => each.service === service && each.group === group);
  const { requests, update, backAfter } = found ?? {};
  const parts = [
    promise === 'change' && update !== undefined && endings[update],
    requests !== undefined &&
      (requests.lost === 0 ? 'no request fails' : `requests fail for ${seconds(requests.lostSeconds)}`),
    promise === 'back' && backAfter !== undefined && `it runs again after ${Math.round(backAfter)} s`,
  ].filter((part) => part !== false);
  return parts.length === 0 ? 'it holds' : parts.join(', ');
}
