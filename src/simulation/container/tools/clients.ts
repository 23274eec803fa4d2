// The command lines and the output of `wget`, `curl` and `nc -z`. connection.ts makes their requests.

import type { HttpRequest } from '../../model/networking/traffic.ts';
import { ToolFailure, unsupported } from '../../text/failure.ts';
import type { Options } from '../../text/options.ts';
import type { ConnectionReport } from '../host.ts';
import { NotSimulated } from '../not-simulated.ts';
import type { Output } from '../state.ts';
import type { System } from '../system.ts';
import { optionsOf, parseSeconds } from './tool.ts';

export type ConnectionOutcome = NonNullable<ConnectionReport['outcome']>;

export interface ClientTool {
  readonly host: string;
  readonly port: number;
  readonly http?: HttpRequest;
  /** In microseconds. */
  readonly timeout: number;
  /** Called before the request is sent. */
  readonly connecting?: (address: string) => void;
  /** Prints the outcome, and returns the exit code. @param milliseconds how long it took */
  readonly finish: (outcome: ConnectionOutcome, address: string, milliseconds: number) => number;
}

interface Url {
  readonly host: string;
  readonly port: number;
  /** The host and port as they were written. */
  readonly authority: string;
  readonly path: string;
  /** The path and the query. */
  readonly target: string;
}

function parseUrl({ operands }: Options): Url {
  const [text = ''] = operands;
  const [, scheme, authority = '', host, port, path = '', query = ''] =
    /^(?:(https?):\/\/)?(?:[^@/]*@)?(([\w.-]+)(?::(\d+))?)(\/[^?#]*)?(\?[^#]*)?(?:#.*)?$/.exec(text) ?? [];
  if (host === undefined || operands.length > 1) throw unsupported(`URL '${operands.join(' ')}'`);
  return {
    host,
    port: Number(port ?? (scheme === 'https' ? 443 : 80)),
    authority,
    path,
    target: (path || '/') + query,
  };
}

const statusTexts: ReadonlyMap<number, string> = new Map([
  [200, 'OK'],
  [201, 'Created'],
  [404, 'Not Found'],
]);

function statusText(status: number): string {
  return `${status} ${statusTexts.get(status) ?? 'Internal Server Error'}`;
}

function writeBody(system: System, output: Output, body: string, isReal = false): void {
  const isRead = !isReal && (output.kind === 'pipe' || output.kind === 'file');
  if (isRead && system.host.needsRealResponses(system.proc.session)) {
    throw new NotSimulated('the content of a response');
  }
  if (isRead && output.kind === 'pipe') output.pipe.isStandIn = true;
  system.write(output, body);
}

const connectErrors = {
  refused: 'Connection refused',
  unreachable: 'Network is unreachable',
} as const;

function wget(system: System, args: readonly string[]): ClientTool {
  if (args.length === 0) throw new ToolFailure('missing URL', 1);
  const options = optionsOf(
    args.filter((arg) => arg !== '-nv'),
    'q,quiet O,output-document= T,timeout= t,tries= spider S,server-response no-verbose no-check-certificate header= U= Y,proxy= no-proxy 4',
  );
  const { host, port, authority, path, target } = parseUrl(options);
  const file = options.value('O') ?? (path.replace(/^.*\//, '') || 'index.html');
  const say = (line: string): void => {
    if (!options.has('q')) system.warn(line);
  };
  const finish = (outcome: ConnectionOutcome, address: string): number => {
    if (outcome.kind === 'unresolved') throw new ToolFailure(`bad address '${authority}'`);
    if (outcome.kind === 'timeout' && options.has('T')) throw new ToolFailure('download timed out');
    if (outcome.kind === 'closed') throw new ToolFailure('error getting response: Connection reset by peer');
    if (outcome.kind !== 'response') {
      const reason = outcome.kind === 'timeout' ? 'Operation timed out' : connectErrors[outcome.kind];
      throw new ToolFailure(`can't connect to remote host (${address}): ${reason}`);
    }
    const status = `HTTP/1.1 ${statusText(outcome.status)}`;
    if (options.has('S')) system.warn(`  ${status}`);
    if (outcome.status >= 400) throw new ToolFailure(`server returned error: ${status}`);
    if (options.has('spider')) {
      say('remote file exists');
      return 0;
    }
    say(file === '-' ? 'writing to stdout' : `saving to '${file}'`);
    writeBody(system, system.open(file === '-' ? '/dev/stdout' : file, false), outcome.body, outcome.isReal);
    const name = file.replace(/^.*\//, '').slice(0, 20).padEnd(20);
    say(`${name} 100% |${'*'.repeat(32)}| ${String(outcome.body.length).padStart(5)}  0:00:00 ETA`);
    say(file === '-' ? 'written to stdout' : `'${file}' saved`);
    return 0;
  };
  const connecting = (address: string): void => say(`Connecting to ${authority} (${address}:${port})`);
  const http = { method: 'GET', path: target, agent: options.value('U') ?? 'Wget' };
  return { host, port, http, timeout: parseSeconds(options.value('T') ?? '900'), connecting, finish };
}

function curl(system: System, args: readonly string[]): ClientTool {
  if (args.length === 0)
    throw new ToolFailure("try 'curl --help' or 'curl --manual' for more information", 2);
  const options = optionsOf(
    args,
    's,silent S,show-error f,fail,fail-with-body L,location k,insecure I,head i,include o,output= w,write-out= m,max-time= connect-timeout= H,header= X,request= d,data= u,user= A,user-agent= cacert= 4 no-progress-meter',
  );
  const { host, port, target } = parseUrl(options);
  const failure = (
    outcome: ConnectionOutcome,
    milliseconds: number,
  ): readonly [number, string] | undefined => {
    if (outcome.kind === 'response') {
      const fails = outcome.status >= 400 && options.has('f');
      return fails ? [22, `The requested URL returned error: ${outcome.status}`] : undefined;
    }
    if (outcome.kind === 'unresolved') return [6, `Could not resolve host: ${host}`];
    if (outcome.kind === 'closed') return [52, 'Empty reply from server'];
    if (outcome.kind === 'timeout') return [28, `Connection timed out after ${milliseconds} milliseconds`];
    return [
      7,
      `Failed to connect to ${host} port ${port} after ${milliseconds} ms: Couldn't connect to server`,
    ];
  };
  const finish = (outcome: ConnectionOutcome, _address: string, milliseconds: number): number => {
    const [exitCode, message] = failure(outcome, milliseconds) ?? [0];
    if (outcome.kind === 'response' && exitCode === 0) {
      const head = options.has('i', 'I') ? `HTTP/1.1 ${statusText(outcome.status)}\r\n\r\n` : '';
      const file = options.value('o') ?? '-';
      const output = system.open(file === '-' ? '/dev/stdout' : file, false);
      writeBody(system, output, head + (options.has('I') ? '' : outcome.body), outcome.isReal && head === '');
    }
    const code = outcome.kind === 'response' ? String(outcome.status) : '000';
    const written = (options.value('w') ?? '').replaceAll('%{http_code}', code).replaceAll('\\n', '\n');
    if (written.includes('%{')) throw unsupported(`format '${options.value('w')}'`);
    system.print(written);
    if (message !== undefined && (!options.has('s') || options.has('S')))
      system.warn(`curl: (${exitCode}) ${message}`);
    return exitCode;
  };
  const timeout = parseSeconds(options.value('m') ?? options.value('connect-timeout') ?? 'infinity');
  const method = options.value('X') ?? (options.has('I') ? 'HEAD' : options.has('d') ? 'POST' : 'GET');
  const http = { method, path: target, agent: options.value('A') ?? 'curl/7.88.1' };
  return { host, port, http, timeout, finish };
}

function nc(system: System, args: readonly string[]): ClientTool {
  const options = optionsOf(args, 'z v n w= 4');
  const [host = '', port = ''] = options.operands;
  if (!options.has('z') || !/^[1-9]\d*$/.test(port)) throw new NotSimulated('nc other than nc -z HOST PORT');
  const finish = ({ kind }: ConnectionOutcome, address: string): number => {
    if (kind === 'unresolved') throw new ToolFailure(`bad address '${host}'`);
    const target = `${host} (${address}:${port})`;
    const isOpen = kind === 'response' || kind === 'closed';
    const failure = isOpen || kind === 'timeout' ? 'Operation timed out' : connectErrors[kind];
    if (options.has('v')) system.warn(isOpen ? `${target} open` : `nc: ${target}: ${failure}`);
    return isOpen ? 0 : 1;
  };
  return { host, port: Number(port), timeout: parseSeconds(options.value('w') ?? 'infinity'), finish };
}

export const clients: ReadonlyMap<string, (system: System, args: readonly string[]) => ClientTool> = new Map(
  Object.entries({ curl, nc, wget }),
);
