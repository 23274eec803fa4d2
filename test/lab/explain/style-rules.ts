// The style rules for explanations, as checks. Each returns a list of violations.

import { type Explanation, isUserCause } from '../../../src/lab/explain/explanation.ts';
import type { RunRecord } from '../../../src/lab/explain/record.ts';

/** Text that contains straight quotes is wrapped in curly ones. */
const quotes = /“([^”]*)”|"([^"]*)"/g;

/** All style violations in an explanation of a run. */
export function styleViolations(record: RunRecord, explanation: Explanation): readonly string[] {
  return [...textViolations(record, explanation), ...chainViolations(record, explanation)];
}

function textViolations(record: RunRecord, explanation: Explanation): string[] {
  const { line, details = [], chain, rule, next, ifOnly, youCan } = explanation;
  const faults: string[] = [];
  const others = [rule?.text, next, ifOnly, youCan].filter((text) => text !== undefined);
  const texts = [line, ...details, ...chain.map(({ sentence }) => sentence), ...others];
  for (const text of texts) {
    if (!/[.]$/.test(text)) faults.push(`no full stop: ${text}`);
    if (/undefined|NaN|Infinity|\[object/.test(text)) faults.push(`no word: ${text}`);
    if (/ {2}|^ /.test(text)) faults.push(`a hole: ${text}`);
    // This sentence quotes a copy of the world, which the record lacks.
    if (text.startsWith('A repair of the faults is not enough.')) continue;
    for (const [, marked, plain = ''] of text.matchAll(quotes)) {
      const quote = marked ?? plain;
      if (!isReal(record, explanation, quote)) faults.push(`nobody said ${JSON.stringify(quote)}`);
    }
  }
  for (const { actor, sentence, root, event } of chain) {
    if (root !== undefined && record.eventOf(event).kind === 'fault') continue;
    const begins = sentence.replace(/^The /, '').toLowerCase().startsWith(actor.toLowerCase());
    if (!begins) faults.push(`the actor ${actor} does not begin: ${sentence}`);
  }
  if (rule !== undefined && !/^R-[A-Z]\d+$/.test(rule.reference)) faults.push(`no rule: ${rule.reference}`);
  return faults;
}

function chainViolations(
  record: RunRecord,
  { line, details = [], chain, nodes, subject }: Explanation,
): string[] {
  const faults: string[] = [];
  if (chain.length > 6) faults.push(`${chain.length} links`);
  if (chain.every(({ root }) => root === undefined)) faults.push(`the chain of ${subject} has no root`);
  const [first] = chain;
  if (first !== undefined && !isUserCause(first))
    faults.push(`does not start at the user: ${first.sentence}`);
  const service = record.state()?.findByName('service', subject.split(' ').at(-1)?.split('.')[0] ?? '');
  for (const { root, facts, sentence } of service === undefined ? [] : chain) {
    const [, named] =
      /^docker service (?:create.* --name|rm|scale|rollback|update.*) (?:-\S+ )*(\w[\w-]*)/.exec(
        `${facts.command}`,
      ) ?? [];
    // A flag may follow the name.
    const other = `${facts.command}`.split(/[ =]/).includes(service?.spec.name ?? '') ? undefined : named;
    const isNeeded = [line, ...details].some((text) => text.includes(`needs ${other},`));
    if (root === 'command' && other !== undefined && !isNeeded)
      faults.push(`starts at another service: ${sentence}`);
  }
  chain.forEach(({ at, event: seq, root, sentence }, i) => {
    const event = record.eventOf(seq);
    if (at < event.at) faults.push(`told before it happened: ${sentence}`);
    if (at < (chain[i - 1]?.at ?? 0)) faults.push(`out of order: ${sentence}`);
    if (root === 'draw') {
      if (record.draws.every((draw) => draw.seq !== seq)) faults.push(`nothing was drawn: ${sentence}`);
    } else if (root === 'image') {
      if (!/ image /.test(sentence)) faults.push(`no image is named: ${sentence}`);
    } else if (root !== undefined && root !== event.kind && event.kind !== 'fault') {
      faults.push(`the root is a ${event.kind}, not a ${root}: ${sentence}`);
    }
  });
  const chosen = nodes?.filter((row) => row.chosen) ?? [];
  if (chosen.length > 1) faults.push('two nodes are chosen');
  for (const { node, rejected } of chosen) {
    if (rejected.length > 0) faults.push(`${node} is chosen and rejected: ${rejected.join()}`);
  }
  return faults;
}

/** Whether the swarm really printed the quotation, or an operator typed it, in this run. */
function isReal(record: RunRecord, { chain }: Explanation, quote: string): boolean {
  return (
    chain.some(
      ({ facts }) => facts.command === quote || facts.constraint === quote || facts.error === quote,
    ) ||
    record.changes.some(({ event }) => {
      if (event.action === 'remove') return false;
      if (event.kind === 'task') {
        const { status, spec } = event.after;
        return [status.err, status.message, spec.container.healthCheck?.test.slice(1).join(' ')].includes(
          quote,
        );
      }
      return event.kind === 'service' && event.after.updateStatus?.message === quote;
    }) ||
    // An agent may not have reported it yet.
    record.world
      .hostNames()
      .some((host) =>
        [...(record.swarm.memoryOf(host)?.agent?.tasks.values() ?? [])].some(
          ({ task }) => task.status.err === quote,
        ),
      ) ||
    record.notes.some(({ note }) => {
      if (note.kind === 'image.not-pulled') return note.reason === quote;
      if (note.kind !== 'answer') return false;
      if ('error' in note) return note.error.message === quote;
      return 'reply' in note && note.reply.method === 'control.failed' && note.reply.error.message === quote;
    })
  );
}
