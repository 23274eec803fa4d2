// The exec and attach routes, as an API client sees them. The messages are those of moby 28.2.2.

import { expect, test } from 'vitest';
import { Fibers } from '../../../src/lab/base/fibers.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { readBodyText } from '../../../src/simulation/docker/client.ts';
import { second } from '../../../src/simulation/model/duration.ts';

function startBox(Cmd = ['sleep', '1d']) {
  const session = new Session({ seed: '1', cluster: { managers: 1, workers: 0 }, fresh: false });
  const send = (line: string, body?: object): string => {
    const [method = '', target = ''] = line.split(' ');
    const headers = new Map([['content-type', 'application/json']]);
    const request = { method, target, headers, body: body === undefined ? '' : JSON.stringify(body) };
    const response = new Fibers(session.swarm).drive(session.engine('manager1').request(request));
    return `${response.status} ${new Fibers(session.swarm).drive(readBodyText(response))}`;
  };
  const create = (line: string, body: object): string => JSON.parse(send(line, body).slice(4)).Id;
  send('POST /images/create?fromImage=alpine&tag=latest');
  const id = create('POST /containers/create?name=box', { Image: 'alpine', Cmd, Tty: true });
  send('POST /containers/box/start');
  const exec = (...argv: string[]) => create('POST /containers/box/exec', { Cmd: argv, AttachStdout: true });
  return { session, send, id, exec };
}

const error = (status: number, message: string) => `${status} ${JSON.stringify({ message })}\n`;

test('an exec runs once, and ends with its container', () => {
  const { send, exec } = startBox();
  const id = exec('sleep', '1h');
  expect(send(`GET /exec/${id}/json`)).toContain('"Running":false,"ExitCode":null');
  expect(send(`POST /exec/${id}/start`, { Detach: true })).toBe('200 ');
  expect(send(`GET /exec/${id}/json`)).toContain('"Running":true,"ExitCode":null');
  expect(send(`POST /exec/${id}/resize?h=24&w=80`)).toBe('200 ');
  expect(send(`POST /exec/${id}/start`, { Detach: true })).toBe(
    error(409, `exec command ${id} is already running`),
  );
  send('POST /containers/box/restart?t=0');
  expect(send(`GET /exec/${id}/json`)).toContain('"Running":false,"ExitCode":137');
  expect(send(`POST /exec/${id}/start`, { Tty: true })).toBe(`200 exec command ${id} has already run\r\n`);
  send('DELETE /containers/box?force=1');
  expect(send(`GET /exec/${id}/json`)).toBe(error(404, `No such exec instance: ${id}`));
});

test('invalid requests, and paused and stopped containers, are rejected', () => {
  const { send, id } = startBox();
  const exec = (body: object = {}) => send('POST /containers/box/exec', { Cmd: ['true'], ...body });
  expect(exec({ Cmd: [] })).toBe(error(400, 'No exec command specified'));
  expect(exec({ User: 'ada' })).toBe(
    error(400, 'unable to find user ada: no matching entries in passwd file'),
  );
  expect(exec({ DetachKeys: 'ab' })).toBe(error(500, 'Invalid escape keys (ab) provided'));
  expect(send('POST /containers/box/resize?h=-1&w=1')).toBe(
    error(400, 'invalid resize height "-1": value out of range'),
  );
  send('POST /containers/box/pause');
  expect(exec()).toBe(error(409, 'Container box is paused, unpause the container before exec'));
  expect(send('POST /containers/box/attach')).toBe(
    error(409, 'container box is paused, unpause the container before attach'),
  );
  send('POST /containers/box/unpause');
  send('POST /containers/box/kill');
  expect(exec()).toBe(error(409, `container ${id} is not running`));
});

test('an exec has three events', () => {
  const { session, send, exec } = startBox();
  send(`POST /exec/${exec('sh', '-c', 'exit 3')}/start`, {});
  session.swarm.advance(2 * second);
  const events = send(`GET /events?since=1&until=${Math.floor(session.date / second)}`);
  expect(events.match(/(?<="Action":")exec[^"]*|(?<="exitCode":")\d+/g)).toEqual([
    'exec_create: sh -c exit 3',
    'exec_start: sh -c exit 3',
    'exec_die',
    '3',
  ]);
});

test('attach sends the earlier output only with logs=1, and ends with the container', () => {
  const { session, send } = startBox(['sh', '-c', 'echo early; sleep 5; echo late']);
  session.swarm.advance(second);
  expect(send('POST /containers/box/attach?stdout=1&logs=1')).toBe('200 early\r\n');
  expect(send('POST /containers/box/attach?stdout=1&stream=1')).toBe('200 late\r\n');
});
