// Explains an "open" Raft entry: one that a manager has in its log, but does not know to be committed.

import { committedThrough } from '../../observe/raft/commitment.ts';
import { commandOfEntry } from '../../observe/raft/entry-command.ts';
import { readableManagers } from '../../observe/raft/readable-managers.ts';
import { msg } from '../catalogue/message.ts';
import { type Draft, sourceRule } from '../draft.ts';
import { rootLink } from '../origins/links.ts';
import { inputBefore, writtenCommand } from '../origins/origins.ts';
import { quote } from '../phrases.ts';
import type { RunRecord } from '../record.ts';

/**
 * Explains the newest open entry that came from a command, or else the newest open entry.
 * @param name considers only commands about the object of this name
 */
export function explainOpenEntry(record: RunRecord, name?: string): Draft | undefined {
  const managers = readableManagers(record.world);
  const all = [...managers]
    .flatMap(([host, manager]) => {
      const { entries, committed, baseIndex } = manager.raft.log;
      return entries
        .slice(committed - baseIndex)
        .map((entry) => ({ host, manager, entry, command: commandOfEntry(entry) }));
    })
    .sort((a, b) => a.entry.index - b.entry.index);
  const found =
    name === undefined
      ? (all.findLast(({ command }) => command !== undefined) ?? all.at(-1))
      : all.findLast(({ command }) => command?.endsWith(` ${name}`));
  if (found === undefined) return undefined;
  const { host, manager, entry, command } = found;
  const origin = record.proposals.get(`${entry.term}/${entry.index}`);
  const isCommitted = entry.index <= committedThrough(manager, [...managers.values()]);
  const what =
    command === undefined
      ? msg('entryNumber', entry.index)
      : quote(writtenCommand(record, origin) ?? command);
  return {
    subject: name ?? 'entry',
    line: msg(isCommitted ? 'committedUnknown' : 'canBeLost', what, host),
    chain: origin === undefined ? [] : [rootLink(record, inputBefore(record, origin.requested))],
    rule: sourceRule('R-R84', msg('ruleCommit')),
  };
}
