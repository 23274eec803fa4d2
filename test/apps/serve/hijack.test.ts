// Upgraded connections: exec through the server, with and without a TTY.

import { once } from 'node:events';
import { connect, type Server } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { Pacer } from '../../../src/apps/serve/pacer.ts';
import { createEngineServer } from '../../../src/apps/serve/server.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { Terminals } from '../../../src/lab/shell/terminals.ts';
import { play } from '../../../src/tools/run/plan.ts';
import { atOnce } from './instant-runner.ts';

const beginning = { seed: '1', cluster: { managers: 1, workers: 0 }, fresh: false };
let session: Session;
let port = 0;
let close: () => Promise<unknown>;

beforeEach(async () => {
  session = new Session(beginning);
  const pacer = new Pacer(session, 1_000);
  const server = createEngineServer(session, pacer);
  void pacer.run();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  port = portOf(server);
  close = () => {
    pacer.stop();
    server.closeAllConnections();
    return new Promise((resolve) => server.close(resolve));
  };
  await post('/images/create?fromImage=alpine&tag=latest');
  await post('/containers/create?name=box', { Image: 'alpine', Cmd: ['sleep', '100d'] });
  await post('/containers/box/start');
});

afterEach(() => close());

function portOf(server: Server): number {
  const address = server.address();
  return typeof address === 'object' && address !== null ? address.port : 0;
}

async function post(path: string, body?: object): Promise<string> {
  const content = body && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
  return (await fetch(`http://127.0.0.1:${port}${path}`, { method: 'POST', ...content })).text();
}

/** Creates an exec, and sends the request that starts it. */
async function exec(Cmd: readonly string[], Tty: boolean, headers = 'Host: localhost') {
  const streams = { AttachStdin: true, AttachStdout: true, AttachStderr: true };
  const { Id } = JSON.parse(await post('/containers/box/exec', { Cmd, Tty, ...streams }));
  const body = JSON.stringify({ Tty });
  const socket = connect({ port, host: '127.0.0.1', allowHalfOpen: true });
  socket.on('error', () => {});
  socket.write(
    `POST /exec/${Id}/start HTTP/1.1\r\n${headers}\r\nConnection: Upgrade\r\nUpgrade: tcp\r\nContent-Type: application/json\r\nContent-Length: ${body.length}\r\n\r\n${body}`,
  );
  const inspect = async () => (await fetch(`http://127.0.0.1:${port}/exec/${Id}/json`)).json();
  return { socket, inspect };
}

test('without a TTY, input ends when the client closes its side, and output comes in frames', async () => {
  const { socket, inspect } = await exec(['sh', '-c', 'cat >&2; exit 3'], false);
  socket.end('hi\n');
  const [head, body] = (await text(socket)).split('\r\n\r\n');
  expect(head).toMatch(/^HTTP\/1.1 101 UPGRADED\r\n.*application\/vnd.docker.multiplexed-stream/s);
  expect(body).toBe('\u0002\0\0\0\0\0\0\u0003hi\n');
  expect(await inspect()).toMatchObject({ Running: false, ExitCode: 3 });
});

test('with a TTY, keys are echoed and edited, and lines end in CR LF', async () => {
  const { socket } = await exec(['cat'], true);
  socket.write('ab\u007fc\r\u0004');
  expect(await text(socket)).toMatch(/raw-stream.*\r\n\r\nab[\b] [\b]c\r\nac\r\n$/s);
});

test("the head for docker-py fills Python's buffer of 8,192 bytes, so that no output gets into it", async () => {
  const { socket } = await exec(
    ['echo', 'hi'],
    false,
    'Host: localhost\r\nUser-Agent: docker-sdk-python/7.1.0',
  );
  expect((await text(socket)).slice(8_188)).toBe('\r\n\r\n\u0001\0\0\0\0\0\0\u0003hi\n');
});

test('a request from a web page is rejected before it is upgraded', async () => {
  const { socket, inspect } = await exec(['true'], false, 'Host: localhost\r\nOrigin: http://example.com');
  expect(String(await once(socket, 'data'))).toMatch(/^HTTP\/1.1 403 /);
  expect(await inspect()).toMatchObject({ Running: false, ExitCode: null });
});

test('an upgrade to another protocol is declined', async () => {
  const socket = connect(port, '127.0.0.1');
  socket.write(
    'GET /_ping HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade, close\r\nUpgrade: h2c\r\n\r\n',
  );
  expect(await text(socket)).toMatch(/^HTTP\/1.1 200 .*\r\nOK\r\n/s);
});

test('the body may come after the head, with input behind it', async () => {
  const { Id } = JSON.parse(
    await post('/containers/box/exec', { Cmd: ['cat'], AttachStdin: true, AttachStdout: true }),
  );
  const socket = connect({ port, host: '127.0.0.1', allowHalfOpen: true });
  socket.write(
    `POST /exec/${Id}/start HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: tcp\r\nContent-Type: application/json\r\nContent-Length: 2\r\n\r\n{`,
  );
  await post('/containers/box/start');
  socket.end('}hi\n');
  expect(await text(socket)).toMatch(/^HTTP\/1.1 101 .*hi\n$/s);
});

test.each(['', 'Connection: Upgrade\r\nUpgrade: tcp\r\n'])(
  'half a body gets 408, with the headers %j',
  async (headers) => {
    const server = createEngineServer(session, atOnce(session), { requestTimeout: 30 });
    onTestFinished(() => server.close().closeAllConnections());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const socket = connect(portOf(server), '127.0.0.1');
    socket.write(`POST /exec/a/start HTTP/1.1\r\nHost: localhost\r\n${headers}Content-Length: 2\r\n\r\n{`);
    expect(await text(socket)).toMatch(/^HTTP\/1.1 408 .*\{"message":"Request Timeout"\}$/s);
  },
);

test('the server closes with an exec in progress, and its plan starts the exec without blocking', async () => {
  const { socket } = await exec(['sh', '-c', 'touch /started; sleep 100d'], false);
  await once(socket, 'data');
  await close();
  const replay = new Session(beginning);
  const output: string[] = [];
  const terminals = new Terminals({ session: replay, print: (_, each) => output.push(each) });
  const { lines, until: _, ...plan } = session.plan;
  const check = { at: lines.at(-1)?.at ?? '', type: 'docker exec box ls /started' };
  await play({ ...plan, lines: [...lines, check] }, replay, terminals);
  expect(output.at(-1)).toBe('/started\n');
});
