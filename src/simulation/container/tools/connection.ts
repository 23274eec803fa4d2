// The TCP connection of a client: name resolution, retransmission and timeouts.

import { millisecond, second } from '../../model/duration.ts';
import { assert } from '../../sim/assert.ts';
import type { ConnectionReport } from '../host.ts';
import type { Connection, Step } from '../state.ts';
import type { System } from '../system.ts';
import { type ClientTool, type ConnectionOutcome, clients } from './clients.ts';
import { addressOf } from './names.ts';
import type { Tool } from './tool.ts';

/** The kernel sends a SYN again after 1, 3, 7 ... seconds, and gives up after six repeats (R-N13). */
const firstRetransmission = second;
const connectTimeout = 127 * second;

function clientOf(system: System, [name = '', ...args]: readonly string[]): ClientTool {
  const parse = clients.get(name);
  assert(parse !== undefined, 'a connection belongs to a client');
  return parse(system, args);
}

function connect(system: System, argv: readonly string[]): Step {
  const { host } = system;
  const client = clientOf(system, argv);
  const address = addressOf(system, client.host);
  if (address === undefined)
    return finish(system, argv, client, { outcome: { kind: 'unresolved' }, address: '', time: 0 });
  client.connecting?.(address);
  if (!host.hasRoute(address))
    return finish(system, argv, client, { outcome: { kind: 'unreachable' }, address, time: 0 });
  const request = {
    id: host.send(address, client.port, undefined, client.http),
    sentAt: host.now(),
    reply: undefined,
  };
  report(system, argv, client, { id: request.id, address, time: 0 });
  return { kind: 'connection', argv, address, request, resendAt: host.now() + firstRetransmission };
}

type Progress = Pick<ConnectionReport, 'id' | 'address' | 'outcome' | 'time'>;

function report(
  { host, proc }: System,
  [program = '']: readonly string[],
  client: ClientTool,
  progress: Progress,
): void {
  host.reportConnection?.(proc.session, { program, name: client.host, port: client.port, ...progress });
}

function finish(
  system: System,
  argv: readonly string[],
  client: ClientTool,
  end: Progress & { readonly outcome: ConnectionOutcome },
): number {
  report(system, argv, client, end);
  return client.finish(end.outcome, end.address, Math.floor(end.time / millisecond));
}

export const clientTools: readonly (readonly [string, Tool])[] = [...clients.keys()].map((name) => [
  name,
  (system, args) => connect(system, [name, ...args]),
]);

export function stepConnection(system: System, connection: Connection): Step {
  const { host } = system;
  const { argv, address, request } = connection;
  const client = clientOf(system, argv);
  const waited = host.now() - request.sentAt;
  const timeout = Math.min(client.timeout || connectTimeout, connectTimeout);
  if (request.reply !== undefined || waited >= timeout) {
    const outcome = request.reply ?? { kind: 'timeout' };
    return finish(system, argv, client, { id: request.id, outcome, address, time: waited });
  }
  if (host.now() >= connection.resendAt) {
    host.send(address, client.port, request.id, client.http);
    connection.resendAt = host.now() + waited + firstRetransmission;
  }
  return { kind: 'wait', until: Math.min(connection.resendAt, request.sentAt + timeout) };
}
