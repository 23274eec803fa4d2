// Sentences about elections, entries and messages. Each is compared with Docker's output or with the message itself.

import { expect, test } from 'vitest';
import { messageKind } from '../../../src/lab/explain/message-kind.ts';
import { type Event, managerOn } from '../../../src/lab/explain/record.ts';
import type { SwarmWorld } from '../../../src/simulation/cluster/types.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { explainIn } from './harness.ts';
import { staged } from './statements.ts';

const three = '--managers 3 --workers 0';
const leaderOn = (host: string): string =>
  `docker -c ${host} node ls --format '{{.Hostname}} {{.ManagerStatus}}' | grep Leader`;

test('a leader in the smaller part of a partition', async () => {
  const { seen, explain } = await staged(
    '--managers 5 --workers 0',
    'lab partition manager1,manager2 manager3,manager4,manager5; sleep 3',
    leaderOn('manager1'),
  );
  expect(seen).toBe('manager1 Leader');
  expect(explain('leader')).toMatch(
    /^manager1 still acts as the leader, but reaches only 2 of 5 managers\..*The network splits: manager1 and manager2 \| manager3, manager4 and manager5/s,
  );
});

test('an election after the address of the leader has changed', async () => {
  const { seen, explain } = await staged(
    three,
    'lab change-address manager1 192.168.99.77; sleep 60',
    leaderOn('manager2'),
  );
  expect(seen).toMatch(/^manager[23] Leader$/);
  expect(explain('leader')).toContain('it timed out first after the address change (manager1).');
});

test('a leadership that was handed over', async () => {
  const { seen, explain } = await staged(three, 'lab lead manager2; sleep 1', leaderOn('manager1'));
  expect(seen).toBe('manager2 Leader');
  expect(explain('election')).toMatch(
    /^manager2 wins term 3 with [23] of 3 votes: manager1 transfers leadership/,
  );
});

test('the election timeout of the winner is its time without a leader', async () => {
  const { seen, explain, record } = await staged(
    three,
    'lab isolate manager1; sleep 40',
    leaderOn('manager2'),
  );
  const [, winner, timeout] =
    /(\w+) has a random election timeout of (\d+) s, from 10–19 s\. \[draw\]/.exec(explain('election')) ?? [];
  expect(seen).toBe(`${winner} Leader`);
  const heard = record.events.findLast(
    (event) => raftKind(event) === 'heartbeat' && event.from === 'manager1',
  );
  const asked = record.events.find((event) => raftKind(event) === 'vote' && event.from === winner);
  // The timer counts ticks, and the first may follow the heartbeat at once.
  expect(Math.abs(((asked?.at ?? 0) - (heard?.at ?? 0)) / second - Number(timeout))).toBeLessThan(1.1);
});

test('a vote request that arrives after the next election', async () => {
  const { explain, record } = await staged(
    three,
    'lab crash manager1; sleep 9; lab timeout manager2; lab delay manager2 manager3 --type vote-request --by 40s; sleep 60',
    ':',
  );
  const terms = record.events.flatMap(({ body, to }) =>
    body.kind === 'raft' && body.message.kind === 'vote' ? `${body.message.term} to ${to}` : [],
  );
  expect(terms.at(-1)).toBe('3 to manager3');
  expect(terms.at(-2)).toMatch(/^4 /);
  expect(explain('vote')).toMatch(
    /in term 3: that term is over\..*ignores a vote request of an earlier term/s,
  );
});

test('an entry that no command has written is named by its index', async () => {
  const { explain, record } = await staged(three, 'lab isolate manager1; sleep 30; lab heal; sleep 60', ':');
  const [, index] = /^Entry (\d+) is lost: manager1 discarded entry \1\./.exec(explain('discarded')) ?? [];
  const termIn = (world: SwarmWorld) =>
    managerOn(world, 'manager1')?.raft.log.entries.find((entry) => entry.index === Number(index))?.term;
  const healed = record.events.find(({ body }) => body.kind === 'heal');
  expect(termIn(record.worldAfter(healed?.seq ?? 0))).toBe(2);
  expect(termIn(record.world)).toBeGreaterThan(2);
});

function raftKind({ body }: Event): string | undefined {
  return body.kind === 'raft' ? body.message.kind : undefined;
}

/** A split vote has refusals. A manager that was off rejects entries, or needs a snapshot if it has missed many. */
const busy = staged(
  '--managers 3 --workers 1',
  `docker swarm update --snapshot-interval 10 --max-snapshots 1; docker service create -q --name web -p 80:80 nginx
  curl -s worker1; lab crash manager3; docker service scale -d web=2; sleep 5; lab lead manager2; sleep 5
  lab restart manager3; sleep 30
  lab crash manager2; sleep 9.5; lab timeout manager1 manager3; sleep 40; lab restart manager2
  lab node add --role manager manager4; sleep 10`,
  ':',
);

test.each<[kind: string, carries: RegExp, sentence: string]>([
  ['heartbeat-answer', /"kind":"heartbeat-response"/, 'FROM acknowledges the heartbeat of TO.'],
  ['entries', /"kind":"append".*"entries":\[\{/, 'FROM sends TO an update of the log.'],
  ['entries', /"kind":"append".*"entries":\[\]/, 'FROM sends TO an update of the log.'],
  [
    'entries-taken',
    /"kind":"append-response".*"rejected":false/,
    'FROM tells TO that it has accepted the update of the log.',
  ],
  [
    'entries-refused',
    /"kind":"append-response".*"rejected":true/,
    'FROM tells TO that its log lacks earlier entries.',
  ],
  ['no', /"kind":"vote-response".*"granted":false/, 'FROM refuses TO its vote.'],
  ['snapshot', /"message":\{[^{]*"kind":"snapshot"/, 'FROM sends TO a snapshot of the whole state.'],
  ['tasks', /^\{"kind":"reply".*"method":"dispatcher.assignments"/, 'FROM sends TO its task assignments.'],
  ['report', /"method":"dispatcher.report"/, 'The agent of FROM reports to TO.'],
  ['other', /^\{"kind":"request"/, 'FROM sends TO a message.'],
])('a message of the kind %s', async (kind, carries, sentence) => {
  const { record } = await busy;
  const event = record.events.find(
    (each) => each.kind === 'message' && each.from !== each.to && carries.test(JSON.stringify(each.body)),
  );
  if (event?.kind !== 'message') throw new Error(`no message carries ${carries}`);
  expect(messageKind(event.body)).toBe(kind);
  expect(explainIn(record, `message ${kind} ${event.cause} ${event.to}`).line).toBe(
    sentence.replace('FROM', event.from).replace('TO', event.to),
  );
});
