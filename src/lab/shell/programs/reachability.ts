// Programs that test whether another machine can be reached: `ping` and `nc -z`. Unlike `ssh`, they use the swarm's
// network, so a partition stops them.

import { machineNamed } from '../../../simulation/cluster/machine-named.ts';
import { listenPort, listensAt } from '../../../simulation/cluster/membership/listen.ts';
import { type Fiber, sleepUntil } from '../../../simulation/engine/fiber.ts';
import { millisecond, second } from '../../../simulation/model/duration.ts';
import type { Call, ShellProgram } from '../../bash/shell.ts';
import { parseShortOptions } from '../../bash/short-options.ts';
import type { Tool } from '../../bash/tools/tool.ts';
import { addressOf, isPoweredOn } from '../machine.ts';
import { inWorld, type ProgramContext } from '../program-context.ts';

/** The names that Debian's /etc/services has for ports that are common in a swarm. */
const serviceNames: ReadonlyMap<string, string> = new Map([
  ['22/tcp', 'ssh'],
  ['80/tcp', 'http'],
  ['443/tcp', 'https'],
  ['3306/tcp', 'mysql'],
  ['5432/tcp', 'postgresql'],
  ['6379/tcp', 'redis'],
  ['8080/tcp', 'http-alt'],
]);

/** How OpenBSD's netcat words each failure. */
const failures = {
  refused: 'failed: Connection refused',
  off: 'failed: No route to host',
  silent: 'timed out: Operation now in progress',
};

type Connection = 'open' | keyof typeof failures;

const loopback = /^(?:localhost|127\.0\.0\.1)$/;
/** The round trip of a ping to the machine itself, in microseconds. */
const loopbackTime = 50;
const curlTimedOut = 28;
/** In seconds. */
const defaultTimeout = 10;

export function reachabilityPrograms({ session }: ProgramContext): readonly Tool[] {
  const answers = (host: string, from: string): boolean => {
    const { world } = session.swarm;
    return (
      isPoweredOn(session, host) &&
      !world.isPaused(host) &&
      !world.isCut(from, host) &&
      !world.isCut(host, from)
    );
  };
  const dialled = (name: string, host: string): string =>
    name === host ? addressOf(session.swarm, host) : name;
  const wait = (seconds: number): Fiber<void> =>
    inWorld(session, sleepUntil(session.swarm.world.now + Math.round(seconds * second)));

  /** Sends one packet a second until `-c`, `-w` or SIGINT. A reply takes the links' latency, without their jitter. */
  const ping: ShellProgram = function* ({ args, output, errors, shell }) {
    const { letters, values, rest } = parseShortOptions(args, 'cWiwIst', 'q46n');
    const [name = '', ...later] = rest;
    const host = loopback.test(name) ? shell.host : machineNamed(session.swarm.world, name);
    if (host === undefined) {
      errors.print(`ping: ${name}: Name or service not known\n`);
      return 2;
    }
    const given = new Map([...values, ...parseShortOptions(later, 'cWiwIst', 'q46n').values]);
    const limits = ['c', 'w'].flatMap((letter) => given.get(letter) ?? []);
    const invalid = limits.find((limit) => !/^[1-9]\d*$/.test(limit));
    if (invalid !== undefined) {
      errors.print(`ping: invalid argument: '${invalid}'\n`);
      return 1;
    }
    const count = Math.min(...limits.map(Number));
    const address = loopback.test(name) ? '127.0.0.1' : dialled(name, host);
    const source = name === address || letters.has('n') ? address : `${name} (${address})`;
    const { proc } = shell;
    const outerHandler = proc.onSignal;
    let [sent, received, isInterrupted] = [0, 0, false];
    proc.onSignal = (signal) => {
      if (signal !== 'INT' || isInterrupted) return outerHandler?.(signal) ?? false;
      isInterrupted = true;
      return true;
    };
    try {
      yield* output.write(`PING ${name} (${address}) 56(84) bytes of data.\n`);
      while (sent < count && !isInterrupted) {
        sent += 1;
        if (answers(host, shell.host)) {
          received += 1;
          const { world } = session.swarm;
          const time =
            host === shell.host
              ? loopbackTime
              : world.linkOf(shell.host, host).latency + world.linkOf(host, shell.host).latency;
          const reply = `64 bytes from ${source}: icmp_seq=${sent} ttl=64 time=${(time / millisecond).toFixed(3)} ms\n`;
          if (!letters.has('q')) yield* output.write(reply);
        }
        yield* wait(1);
      }
    } finally {
      proc.onSignal = outerHandler;
    }
    const loss = Math.round((100 * (sent - received)) / Math.max(sent, 1));
    yield* output.write(
      `\n--- ${name} ping statistics ---\n${sent} packets transmitted, ${received} received, ${loss}% packet loss, time ${Math.max(sent - 1, 0) * 1_000}ms\n`,
    );
    return received > 0 ? 0 : 1;
  };

  /** Whether the machine or its daemon listens on one of their own ports; undefined for any other port. */
  const listens = (host: string, port: string, from: string): boolean | undefined => {
    if (port === '22') return true;
    if (port === '7946') return session.swarm.world.isUp(host);
    const { world } = session.swarm;
    const identity = session.swarm.managerOf(host) && session.swarm.memoryOf(host)?.identity;
    if (identity === undefined || Number(port) !== listenPort(identity))
      return port === '2377' ? false : undefined;
    return host === from || listensAt(world.addresses, host, identity, Number(port));
  };

  function* connect(
    call: Call,
    host: string,
    port: string,
    protocol: string,
    seconds: number,
  ): Fiber<Connection> {
    const from = call.shell.host;
    if (!isPoweredOn(session, host)) return 'off';
    const isListening = listens(host, port, from);
    if (isListening === undefined) {
      const args = ['-s', '-o', '/dev/null', '-m', `${seconds}`, `telnet://${host}:${port}`];
      const curl = call.shell.system.program('curl');
      const status = curl && (yield* curl({ ...call, args }));
      return status === 0 ? 'open' : status === curlTimedOut ? 'silent' : 'refused';
    }
    const isBlocked = host !== from && session.swarm.world.isClosed(host, `${port}/${protocol}`, from);
    if (answers(host, from) && !isBlocked) return isListening ? 'open' : 'refused';
    yield* wait(seconds);
    return 'silent';
  }

  const netcat: ShellProgram = function* (call) {
    const { letters, values, rest } = parseShortOptions(call.args, 'wpsi', 'zvnutlk46');
    const [name = '', port = ''] = rest;
    const isLocal = loopback.test(name);
    const host = isLocal ? call.shell.host : machineNamed(session.swarm.world, name);
    if (host === undefined || !/^\d+$/.test(port)) {
      call.errors.print(`nc: getaddrinfo for host "${name}" port ${port}: Name or service not known\n`);
      return 1;
    }
    const timeout = values.get('w') ?? '0';
    if (!/^\d{1,6}$/.test(timeout)) {
      call.errors.print(`nc: timeout invalid: ${timeout}\n`);
      return 1;
    }
    const protocol = letters.has('u') ? 'udp' : 'tcp';
    const connection = yield* connect(call, host, port, protocol, Number(timeout) || defaultTimeout);
    if (letters.has('v')) {
      const address = isLocal ? '127.0.0.1' : dialled(name, host);
      const to = name === address || address === '' ? name : `${name} (${address})`;
      const service = (letters.has('n') ? undefined : serviceNames.get(`${port}/${protocol}`)) ?? '*';
      call.errors.print(
        connection === 'open'
          ? `Connection to ${to} ${port} port [${protocol}/${service}] succeeded!\n`
          : `nc: connect to ${to} port ${port} (${protocol}) ${failures[connection]}\n`,
      );
    }
    return Number(connection !== 'open');
  };

  return [
    ['nc', netcat],
    ['ping', ping],
  ];
}
