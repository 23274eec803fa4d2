// Explanations of why a message was sent, and of a request's route.

import { describe, expect, test } from 'vitest';
import { messageKind } from '../../../src/lab/explain/message-kind.ts';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { explainIn, play } from './harness.ts';

const { world } = play({ managers: 3, workers: 2 }, (lab) => {
  lab.docker('service create --name web --publish 80:80 nginx');
  lab.wait('10s');
  lab.request('worker1:80');
  lab.request('worker2:80');
  lab.request('manager3:80');
  lab.crash('manager1');
  lab.wait('25s');
});
const record = RunRecord.of(world);

/** Explains the last delivered message of a kind. */
function last(kind: string) {
  const event = record.events.findLast(
    (each) => each.kind === 'message' && each.from !== each.to && messageKind(each.body) === kind,
  );
  if (event === undefined) throw new Error(`nobody sent ${kind}`);
  const found = explainIn(record, `message ${kind} ${event.cause} ${event.to}`);
  return { ...found, from: event.from, to: event.to };
}

describe('a message', () => {
  test('a vote is traced through its request to the election timeout and the loss of the leader', () => {
    const { line, chain, from, to } = last('yes');
    expect(line).toBe(`${from} gives ${to} its vote.`);
    const sentences = chain.map(({ sentence }) => sentence);
    expect(sentences).toContain(`${to} asks ${from} for its vote.`);
    expect(chain[0]?.root).toBeDefined();
    const asked = last('vote?');
    expect(asked.chain.map(({ sentence }) => sentence)).toEqual([
      expect.stringMatching(/^Manager1 |^manager1 /),
      expect.stringMatching(
        /^manager\d reaches its election timeout: no message from a leader for 1\d\.\d s\.$/,
      ),
      `${asked.from} asks ${asked.to} for its vote.`,
    ]);
  });

  test('a heartbeat is traced to the election that its sender won', () => {
    const { chain, from } = last('heartbeat');
    expect(chain.map(({ sentence }) => sentence)).toContainEqual(
      expect.stringMatching(new RegExp(`^${from} wins the election of term \\d`)),
    );
  });
});

test('a request is traced from machine to task and back', () => {
  const asked = record.events.flatMap(({ kind, to, body }) =>
    kind === 'message' && body.kind === 'request' ? [{ machine: to, id: body.id }] : [],
  );
  const home = record.state()?.list('task')[0]?.nodeId ?? '';
  for (const { machine, id } of asked) {
    const { line, chain } = explainIn(record, `request client/${id}`);
    const isThere = machine === record.nodeName(home);
    expect(line).toBe(
      isThere
        ? `web.1 responds: it runs on ${machine}, which received the request.`
        : `web.1 on ${record.nodeName(home)} responds, although ${machine} received the request.`,
    );
    expect(chain[0]?.root).toBe('command');
    expect(chain.length).toBe(isThere ? 3 : 5);
  }
  expect(asked).toHaveLength(3);
});
