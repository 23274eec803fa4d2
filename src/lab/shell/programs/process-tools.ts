// `pidof`, `pgrep`, `pkill` and `killall`. The only process that they find is dockerd.

import { daemonJsonOf, parseDaemonJson } from '../../../simulation/cluster/daemon/daemon-json.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import { attempt, ParseFailure } from '../../../simulation/model/failure.ts';
import { isSignal, parseSignal } from '../../../simulation/model/signal.ts';
import { refusal, ToolFailure } from '../../../simulation/text/failure.ts';
import { Matcher } from '../../../simulation/text/matcher/matcher.ts';
import { daemonPid, signalDaemon } from '../../base/daemon.ts';
import { type Tool, type ToolCall, tool } from '../../bash/tools/tool.ts';
import { inWorld, type ProgramContext } from '../program-context.ts';

const path = '/usr/bin/dockerd';
/** moby: contrib/init/systemd/docker.service. */
const commandLine = `${path} -H fd:// --containerd=/run/containerd/containerd.sock`;

/** The exit code of `pgrep` and `pkill` for a usage error. 1 means that no process has matched. */
const errorStatus = 2;

function findSignal(text: string): number | undefined {
  const number = text === '0' ? 0 : attempt(ParseFailure, () => parseSignal(text));
  return number === 0 || (number !== undefined && isSignal(number)) ? number : undefined;
}

/** @throws ToolFailure */
export function signalNumber(text: string): number {
  const number = findSignal(text);
  if (number === undefined) throw new ToolFailure(`unknown signal '${text}'`);
  return number;
}

/** Rewrites `-9` and `-KILL` as long options. */
function withLongSignal(args: readonly string[]): readonly string[] {
  return args.map((arg) =>
    /^-\w+$/.test(arg) && findSignal(arg.slice(1)) !== undefined ? `--signal=${arg.slice(1)}` : arg,
  );
}

/** Whether a pattern of `pgrep` matches dockerd. */
function matches({ options, operands: [pattern = ''] }: ToolCall): boolean {
  const source = options.has('x') ? `^(?:${pattern})$` : pattern;
  const expression = attempt(SyntaxError, () => new Matcher(source));
  if (expression === undefined) throw new ToolFailure(`invalid regular expression '${pattern}'`);
  return expression.test(options.has('f') ? commandLine : 'dockerd');
}

function isNamed({ operands }: ToolCall): boolean {
  return operands.every((name) => name === 'dockerd' || name === path);
}

export function processTools({ session }: ProgramContext): readonly Tool[] {
  /** The ID of dockerd. If it does not run, the exit code is 1. */
  function find(call: ToolCall, isDaemon: boolean): number | undefined {
    if (!isDaemon) {
      throw refusal(
        'only the process dockerd is simulated in swarmlab',
        'use `kill` for a job, or `docker kill` for a container',
      );
    }
    const pid = daemonPid(session.swarm, call.shell.host);
    if (pid === undefined) call.status = 1;
    return pid;
  }

  function* list(call: ToolCall, isDaemon: boolean): Fiber<void> {
    const { options, output } = call;
    const pid = find(call, isDaemon);
    const name = options.has('a') ? ` ${commandLine}` : options.has('l') ? ' dockerd' : '';
    if (options.has('c')) yield* output.write(`${Number(pid !== undefined)}\n`);
    else if (pid !== undefined && !options.has('q')) yield* output.write(`${pid}${name}\n`);
  }

  function* signal(call: ToolCall, isDaemon: boolean): Fiber<void> {
    const { swarm } = session;
    const { options, shell } = call;
    const number = signalNumber(options.value('signal') ?? 'TERM');
    const pid = find(call, isDaemon);
    if (pid === undefined) return;
    sendSignal(call, swarm, number);
    function* waitForExit(): Fiber<void> {
      yield { until: () => daemonPid(swarm, shell.host) !== pid, deadline: Number.POSITIVE_INFINITY };
    }
    if (options.has('w')) yield* inWorld(session, waitForExit());
  }

  const byPattern = { operands: [1, 1], errorStatus } as const;
  const matching = 'f,full x,exact n,newest o,oldest';
  return [
    tool('pidof', { options: 's q x', operands: [1] }, (call) => list(call, isNamed(call))),
    tool('pgrep', { ...byPattern, options: `${matching} l,list-name a,list-full c,count` }, (call) =>
      list(call, matches(call)),
    ),
    tool('pkill', { ...byPattern, options: `${matching} signal=`, rewrite: withLongSignal }, (call) =>
      signal(call, matches(call)),
    ),
    tool(
      'killall',
      { options: 'signal,s= q,quiet w,wait e,exact', operands: [1], rewrite: withLongSignal },
      function* (call) {
        yield* signal(call, isNamed(call));
        if (call.status !== 0 && !call.options.has('q')) call.errors.print('dockerd: no process found\n');
      },
    ),
  ];
}

/** Sends dockerd a signal. SIGHUP makes a real one reload its labels (moby: daemon/reload.go), which is not simulated. */
export function sendSignal({ shell, errors }: ToolCall, swarm: Swarm, number: number): void {
  signalDaemon(swarm, shell.host, number);
  const memory = swarm.memoryOf(shell.host);
  if (number !== parseSignal('HUP') || memory === undefined) return;
  const settings = parseDaemonJson(daemonJsonOf(swarm.world, shell.host));
  if (settings instanceof ParseFailure || equalData(settings?.labels ?? [], memory.daemonJson?.labels ?? []))
    return;
  const what = 'a reload does not apply the labels of daemon.json in swarmlab';
  errors.print(`${shell.omit('dockerd', { what, remedy: 'use `systemctl restart docker`' })}\n`);
}
