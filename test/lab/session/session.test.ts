// Saving and loading sessions: a loaded session continues identically, and invalid files are rejected.

import { describe, expect, test } from 'vitest';
import { ScenarioFailure } from '../../../src/lab/base/failure.ts';
import { lab } from '../../../src/lab/commands/lab.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { dockerHost, type Terminal } from '../../../src/lab/session/terminal.ts';
import { docker } from '../../../src/simulation/docker/docker.ts';
import type { Fiber } from '../../../src/simulation/engine/fiber.ts';
import { minute, second } from '../../../src/simulation/model/duration.ts';
import { quietTerminal } from '../api/terminal.ts';

const beginning = { seed: '7', cluster: { managers: 3, workers: 2 }, fresh: false };

function run(session: Session, command: (at: Terminal) => Fiber<number>): string {
  let said = '';
  const out = (text: string): void => {
    said += text;
  };
  const task = session.fibers.start(command(quietTerminal({ out, err: out })));
  const limit = session.swarm.world.now + 10 * minute;
  while (task.end === undefined && session.fibers.step(limit)) {}
  return `${said}${JSON.stringify(task.end)}`;
}

const type = (session: Session, line: string): string =>
  run(session, (at) => docker(line.split(' '), dockerHost(session, at)));
const order = (session: Session, line: string): string =>
  run(session, (at) => lab(line.split(' '), session, at));

function goOn(session: Session): string {
  const said = [
    order(session, 'crash manager1'),
    order(session, 'wait leader'),
    order(session, 'wait converged web'),
    type(session, '-H tcp://manager2:2375 service ps web'),
    type(session, '-H tcp://manager2:2375 service create -d --name other nginx'),
    order(session, 'wait 1m'),
    order(session, 'status'),
  ];
  return `${said.join('')}${session.swarm.world.digest}`;
}

test('a loaded session continues exactly like the original', () => {
  const session = new Session(beginning);
  type(session, 'service create -d --name web --replicas 3 nginx');
  const steps = session.swarm.world.now + 3 * second;
  while (session.fibers.step(steps)) {}
  const saved = session.save();
  const other = new Session({ seed: '1', cluster: { managers: 1 }, fresh: false });
  other.load(saved);
  expect(other.save()).toBe(saved);
  expect(goOn(other)).toBe(goOn(session));
  // The time of the last contact with the leader is not saved, so the story omits it after a load.
  const told = ({ story }: Session) =>
    story.map((line) => ({ ...line, text: line.text.replace(/: no leader heard .*/, '') }));
  expect(told(other)).toEqual(told(session));
});

test('a session opens with a comment, and in a Markdown fence', () => {
  const [saved, loaded] = [
    new Session({ seed: '2', cluster: { managers: 1 }, fresh: true }),
    new Session(beginning),
  ];
  loaded.load(`\`\`\`json\n// Before the update.\n${saved.save()}\`\`\`\n`);
  expect(loaded.swarm.world.digest).toBe(saved.swarm.world.digest);
});

describe('an invalid file is rejected with the reason', () => {
  const good = new Session({ seed: '1', cluster: { managers: 1 }, fresh: true }).save();
  const notSession = 'this is not a saved session';

  test.each([
    ['an empty file', '', notSession],
    ['other text', '{"a":', notSession],
    ['null', 'null', notSession],
    ['other JSON', '{}', notSession],
    ['the beginning of a session', good.slice(0, good.length / 2), 'cut short: its end is missing'],
    ['a session without its last character', good.trim().slice(0, -1), 'cut short: its end is missing'],
    ['a session with a hole', good.slice(0, 500) + good.slice(900), 'damaged'],
    [
      'a sentence before it',
      `Here it is:\n${good}`,
      'remove the text around the object that starts in line 2',
    ],
    ['a changed number', good.replace('"managers":1', '"managers":2'), 'does not match its checksum'],
    ['no checksum', good.replace(/,"checksum".*/, '}'), 'does not match its checksum'],
    [
      'a later format',
      good.replace(/"version":\d+,"release":"[^"]*"/, '"version":900,"release":"7.8.9"'),
      'saved by swarmlab 7.8.9 in format 900; this is swarmlab',
    ],
  ])('%s', (_, text, why) => {
    const session = new Session(beginning);
    const before = session.swarm.world.digest;
    expect(() => session.load(text)).toThrow(ScenarioFailure);
    expect(() => session.load(text)).toThrow(why);
    expect(session.swarm.world.digest).toBe(before);
    expect(type(session, 'node ls -q').split('\n').length).toBe(6);
  });
});

test('a saved session still loads after its JSON is reformatted', () => {
  const session = new Session(beginning);
  const text = session.save();
  const other = new Session({ seed: '1', cluster: { managers: 1 }, fresh: true });
  other.load(JSON.stringify(JSON.parse(text), undefined, 2));
  expect(other.save()).toBe(text);
});

test('fibers are cancelled when their world is replaced', () => {
  const session = new Session(beginning);
  const ended: unknown[] = [];
  session.fibers.start(lab(['wait', '1h'], session, quietTerminal()), (end) => ended.push(end));
  session.reset({ ...beginning, seed: '8' });
  expect(ended).toMatchObject([{ error: { name: 'WorldReplaced' } }]);
});
