// Explains a Raft log entry that one leader appended and another overwrote, and traces it to its command.

import { commandOfEntry } from '../../observe/raft/entry-command.ts';
import { msg } from '../catalogue/message.ts';
import { type ChainLink, type Draft, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { linkAt, rootLink } from '../origins/links.ts';
import { inputBefore, writtenCommand } from '../origins/origins.ts';
import { faultThatDeposed } from '../origins/timeouts.ts';
import { quote } from '../phrases.ts';
import type { RunRecord } from '../record.ts';
import { raftNotes } from './raft-facts.ts';

/**
 * Explains the last discarded entry. Among entries discarded together, prefers one that came from a command.
 * @param name considers only commands about the object of this name
 */
export function explainDiscarded(record: RunRecord, name?: string): Draft | undefined {
  const all = record.notes.flatMap(({ note, host, at, seq }) =>
    note.kind === 'raft.discarded'
      ? note.entries.map((entry) => ({ entry, command: commandOfEntry(entry), note, host, at, seq }))
      : [],
  );
  const found =
    name === undefined
      ? (all.findLast(({ command, seq }) => command !== undefined && seq === all.at(-1)?.seq) ?? all.at(-1))
      : all.findLast(({ command }) => command?.endsWith(` ${name}`));
  if (found === undefined) return undefined;
  const { entry, note, host, seq } = found;
  const { index, term } = entry;
  const origin = record.proposals.get(`${term}/${index}`);
  const command = found.command && (writtenCommand(record, origin) ?? found.command);
  const appended = origin && record.eventOf(origin.begun);
  const won = raftNotes(record, 'raft.elected').findLast(
    (each) => each.term > term && record.isBefore(each.seq, seq),
  );
  const author = raftNotes(record, 'raft.elected').findLast(
    (each) => each.term === term && record.isBefore(each.seq, seq),
  );
  const fault = author && faultThatDeposed(record, author, record.eventOf(won?.seq ?? seq));
  const links: ChainLink[] = fault ? [rootLink(record, fault)] : [];
  if (origin !== undefined && appended !== undefined) {
    if (command !== undefined) links.push(rootLink(record, inputBefore(record, origin.requested)));
    const sentence = msg('appendsUncommitted', origin.host, index, term);
    links.push(linkAt(appended, origin.host, sentence, { index, term }));
  }
  if (won !== undefined) {
    const sentence = msg('electionWon', won.host, won.term);
    links.push(linkAt(won, won.host, sentence, { term: won.term }));
  }
  if (!links.some(({ root }) => root)) links.push(rootLink(record, inputBefore(record, seq)));
  const facts = { index, term, ...(command !== undefined && { command }) };
  links.push(linkAt(found, host, msg('discardsEntry', host, index, term, note.leader), facts));
  return {
    subject: name ?? 'discarded',
    line: msg(
      'commandDiscarded',
      command === undefined ? msg('entryNumber', index) : quote(command),
      host,
      index,
    ),
    chain: chainOf(links),
    rule: sourceRule('R-R70', msg('ruleOverwrite')),
  };
}
