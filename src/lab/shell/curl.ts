// `curl` for scripts: sends requests to published ports through the routing mesh, and to the machines'
// engines. Containers serve no pages, so a response names its task: `web.1 on worker2`.

import { machineNamed } from '../../simulation/cluster/machine-named.ts';
import type { RequestOutcome } from '../../simulation/cluster/traffic/requests.ts';
import { FileError } from '../../simulation/docker/process.ts';
import { type Fiber, sleepUntil } from '../../simulation/engine/fiber.ts';
import { ConnectionLost } from '../../simulation/engine/http.ts';
import { second } from '../../simulation/model/duration.ts';
import { concat, textOfBytes } from '../../simulation/model/encoding/bytes.ts';
import { attempt } from '../../simulation/model/failure.ts';
import { parseIpv4 } from '../../simulation/model/networking/ip.ts';
import { bodyOf } from '../../simulation/model/networking/traffic.ts';
import { isWebAddress, usualPort } from '../../simulation/model/networking/web-address.ts';
import { omissionOf } from '../../simulation/model/not-simulated.ts';
import { assert } from '../../simulation/sim/assert.ts';
import { activateBySocket } from '../base/daemon.ts';
import { splitCommandLine } from '../base/shell-words.ts';
import { lab } from '../commands/lab.ts';
import { isSiteHost } from '../observe/addresses.ts';
import { storyLines } from '../observe/story/story-text.ts';
import { errorText } from '../observe/traffic.ts';
import { connect } from '../session/connect.ts';
import type { Session } from '../session/session.ts';
import { machineAt, omit, type Terminal } from '../session/terminal.ts';
import { type Options, transfersOf } from './curl-options.ts';

interface Reply {
  readonly status: number;
  readonly headers: ReadonlyMap<string, string>;
  readonly body: string;
}

const noTls = {
  what: 'TLS is not simulated, so no certificate was verified',
  remedy: '-k hides this message',
  subject: 'curl',
};

const enginePorts: ReadonlySet<string> = new Set(['2375', '2376']);

/**
 * @param args the arguments after `curl`
 * @returns the exit code that real curl would give: that of the last URL
 */
export function* curl(args: readonly string[], session: Session, terminal: Terminal): Fiber<number> {
  const transfers = transfersOf(args);
  if (typeof transfers === 'string') {
    terminal.err(`curl: ${transfers}\n`);
    return 2;
  }
  if ('what' in transfers) {
    terminal.err(`${omit(session, terminal, omissionOf('curl', transfers))}\n`);
    return 2;
  }
  let code = 0;
  for (const options of transfers) {
    const complete = attempt(FileError, () => withFileData(options, terminal));
    if (complete === undefined) {
      terminal.err(`curl: Failed to open ${options.data?.slice(1)}\n`);
      return 26;
    }
    code = yield* transfer(complete, session, terminal);
  }
  return code;
}

/** @throws FileError */
function withFileData(options: Options, { readFile, stdin }: Terminal): Options {
  const { data, dataOption } = options;
  if (!data?.startsWith('@') || dataOption === 'data-raw') return options;
  const text = data === '@-' ? stdin() : readFile(data.slice(1));
  return { ...options, data: dataOption === 'data' ? text.replace(/[\r\n]/g, '') : text };
}

function* transfer(options: Options, session: Session, terminal: Terminal): Fiber<number> {
  const { url, silent, fail, include, headOnly, output, write, retry } = options;
  if (url.protocol === 'https:' && !options.insecure) {
    terminal.err(`swarmlab: ${omit(session, terminal, noTls)}\n`);
  }
  let answer = yield* sendRequest(options, session, terminal);
  for (let tries = 0; tries < retry.times && isWorthRetry(answer, options); tries++) {
    yield* sleepUntil(session.swarm.world.now + (retry.delay ?? second * 2 ** Math.min(tries, maxDoublings)));
    answer = yield* sendRequest(options, session, terminal);
  }
  const result = fail && !('code' in answer) && answer.status >= 400 ? httpFailure(answer.status) : answer;
  if ('code' in result) {
    if (!silent) terminal.err(`curl: (${result.code}) ${result.why}\n`);
  } else {
    const { status, headers, body } = result;
    const head = `HTTP/1.1 ${status}\r\n${[...headers].map(([name, value]) => `${name}: ${value}\r\n`).join('')}\r\n`;
    const text = `${include || headOnly ? head : ''}${headOnly ? '' : body}`;
    if (output === undefined) terminal.out(text);
    else if (output !== '/dev/null') terminal.writeFile(output, text);
  }
  // `--write-out` also applies to failures; 000 means no response.
  const code = String('status' in answer ? answer.status : 0).padStart(3, '0');
  const values = new Map([
    ['http_code', code],
    ['response_code', code],
    ['url', url.href],
    ['url_effective', url.href],
  ]);
  const written = write.replace(/%\{(\w+)\}/g, (_all, name: string) => values.get(name) ?? '');
  terminal.out(written.replaceAll('\\n', '\n').replaceAll('\\t', '\t'));
  return 'code' in result ? result.code : 0;
}

/** Caps the backoff at 512 seconds, close to curl's limit of ten minutes. */
const maxDoublings = 9;

function httpFailure(status: number): Failure {
  return { code: 22, why: `The requested URL returned error: ${status}` };
}

function isWorthRetry(answer: Reply | Failure, { fail, retry }: Options): boolean {
  if ('status' in answer) {
    const isTransient = [408, 429, 500, 502, 503, 504].includes(answer.status);
    return isTransient || (fail && answer.status >= 400 && retry.what === 'all');
  }
  return answer.code === 28 || retry.what === 'all' || (answer.code === 7 && retry.what === 'refused');
}

type Failure = { readonly code: number; readonly why: string };

function* sendRequest(options: Options, session: Session, terminal: Terminal): Fiber<Reply | Failure> {
  const { url, socket, method, headers, agent } = options;
  const here = machineAt(terminal, session);
  const host = machineOf(session, url.hostname, here);
  const isSite = host === undefined && isWebAddress(url.origin) && isSiteHost(session.swarm, url.hostname);
  if (host === undefined && !isSite) return yield* missHost(options, session, terminal);
  if (host !== undefined && (socket || enginePorts.has(url.port)))
    return yield* requestEngine(options, session, terminal, host);
  const seconds = Math.floor(options.timeout / 1_000);
  const port = Number(url.port || usualPort(url.protocol === 'https:'));
  const to = isSite ? url.origin + url.pathname : `${host}:${port}`;
  const site = { host: (headers.get('host') ?? url.hostname).toLowerCase().replace(/:\d+$/, ''), port };
  const http = { method, path: url.pathname + url.search, agent: headers.get('user-agent') ?? agent, site };
  session.properties.assertions.onLateRequest(host ?? url.hostname);
  const ended = session.outside.sendHttp(
    to,
    { from: here, timeout: `${seconds}ms` },
    url.protocol === 'telnet:' ? undefined : http,
  );
  yield { until: () => ended() !== undefined, deadline: Number.POSITIVE_INFINITY };
  const { ending, time = 0 } = ended() ?? {};
  assert(ending !== undefined, 'a request that has ended has an outcome');
  if (ending.kind !== 'response') return failureOf(ending, to, time);
  const { status, body } = ending;
  if (body === undefined && status >= 400) return { status, headers: new Map(), body: '' };
  const type = body === undefined ? 'text/plain' : 'application/json; charset=utf-8';
  return { status, headers: new Map([['content-type', type]]), body: bodyOf(ending) };
}

/** Fails a request to an unknown host: a name does not resolve, and a request to an address times out. */
function* missHost(
  { url: { hostname }, timeout }: Options,
  session: Session,
  terminal: Terminal,
): Fiber<Failure> {
  const isAddress = parseIpv4(hostname) !== undefined || hostname.startsWith('[');
  if (isAddress || hostname.includes('.')) {
    omit(session, terminal, {
      what: isAddress
        ? `no simulated machine has the address ${hostname}`
        : `the internet is not simulated, so ${hostname} is unknown`,
      remedy: "give a machine's name or address, or let a shell function stand in for curl",
      subject: hostname,
    });
  }
  if (!isAddress) return { code: 6, why: `Could not resolve host: ${hostname}` };
  yield* sleepUntil(session.swarm.world.now + timeout);
  return failureOf({ kind: 'silent' }, hostname, timeout);
}

/** @param time how long the request has taken, in microseconds */
function failureOf(ending: RequestOutcome, to: string, time: number): Failure {
  const [, code, why = ''] =
    /^curl: \((\d+)\) (.*)$/.exec(errorText(ending, to, Math.floor(time / 1_000))) ?? [];
  return { code: Number(code), why };
}

function* requestEngine(
  { url, method, data = '', headers, socket }: Options,
  session: Session,
  terminal: Terminal,
  host: string,
): Fiber<Reply | Failure> {
  if (!socket && url.pathname.startsWith('/lab/'))
    return yield* requestLab(url.pathname, data, session, terminal);
  const [, name = '', rest = '/'] = /^\/([^/]*)(\/.*)?$/.exec(url.pathname) ?? [];
  const named = !socket && session.swarm.machines.some((machine) => machine.name === name);
  const endpoint = named ? session.engine(name) : connect(session, `tcp://${host}:2375`);
  if (endpoint === undefined) return { code: 7, why: `Failed to connect to ${url.hostname}` };
  if (socket) yield* activateBySocket(session.swarm, host);
  const target = `${named ? rest : url.pathname}${url.search}`;
  try {
    const response = yield* endpoint.request({ method, target, headers, body: data });
    if (typeof response.body === 'string') return { ...response, body: response.body };
    // Read a streamed response until it ends.
    const pieces: Uint8Array[] = [];
    for (;;) {
      const piece = yield* response.body.next();
      if (piece === undefined) return { ...response, body: textOfBytes(concat(pieces)) };
      pieces.push(piece);
    }
  } catch (error) {
    if (!(error instanceof ConnectionLost)) throw error;
    return { code: 52, why: 'Empty reply from server' };
  }
}

function* requestLab(path: string, line: string, session: Session, terminal: Terminal): Fiber<Reply> {
  const headers = new Map([['content-type', 'text/plain']]);
  if (path === '/lab/story') return { status: 200, headers, body: storyLines(session.story) };
  if (path !== '/lab/command') return { status: 404, headers, body: '{"message":"page not found"}\n' };
  let body = '';
  const print = (text: string): void => {
    body += text;
  };
  const words = splitCommandLine(line);
  const [first] = words;
  const code = yield* lab(first === 'lab' ? words.slice(1) : words, session, {
    ...terminal,
    out: print,
    err: print,
  });
  return { status: code === 0 ? 200 : 400, headers, body };
}

/** Resolves a name or address to a machine; `localhost` is the terminal's machine. */
function machineOf({ swarm }: Session, name: string, here: string): string | undefined {
  if (/^(?:localhost|127(?:\.\d+){3}|0\.0\.0\.0|\[::1\])$/.test(name)) return here;
  return swarm.world.hasHost(name) ? name : machineNamed(swarm.world, name);
}
