// Describes how a service behaves with its fix applied.

import type { FindingName } from '../../project/load/finding-records.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { Finding } from '../finding.ts';
import type { StackResult, TrialGroup } from '../result.ts';
import type { StackRemedy } from './fixed-result.ts';

/** The trial group that shows each kind of finding. That of `never-back` depends on the restart policy. */
const groupOf: ReadonlyMap<FindingName, TrialGroup> = new Map([
  ['update-loses', 'new image'],
  ['update-stuck', 'new image'],
  ['bad-image-spreads', 'bad image'],
  ['no-room', 'machine lost'],
  ['loss-silences', 'machine lost'],
]);

export function outcomeText(
  finding: Finding,
  { commands }: StackRemedy,
  before: StackResult,
  { cells, comesUp }: StackResult,
): Message {
  const { name, service, concern } = finding;
  if (name === 'never-comes-up' || name === 'network-full')
    return 'after' in comesUp ? msg('runsAfter', Math.round(comesUp.after)) : msg('comesUp');
  if (name === 'two-writers') return msg('oneWriter');
  if (name === 'needs-manager') return msg('onlyOnManagers');
  if (name === 'members-apart') return msg('foundAtOnce');
  if (name === 'no-majority') return msg('keepsQuorum');
  if (concern === 'data') return msg('findsData');
  if (name === 'machine-tied') return commands.length > 0 ? msg('staysWithDirectory') : msg('startsAnywhere');
  const group =
    name === 'never-back'
      ? before.cells.find((each) => each.service === service && each.findings.includes(name))?.group
      : groupOf.get(name);
  const found = cells.find((each) => each.service === service && each.group === group);
  const { requests, update, backAfter } = found ?? {};
  const parts = [
    concern === 'change' && update !== undefined && msg('updateEnds', update),
    requests !== undefined &&
      (requests.lost === 0 ? msg('noRequestFails') : msg('requestsFail', requests.silence)),
    concern === 'back' && backAfter !== undefined && msg('runsAgain', Math.round(backAfter)),
  ].filter((part) => part !== false);
  return parts.length === 0 ? msg('holds') : msg('commaSeparated', parts);
}
