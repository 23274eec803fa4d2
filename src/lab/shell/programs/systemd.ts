// The programs of systemd: `systemctl`, `service`, `reboot`, `poweroff`, `halt` and `shutdown`. The only unit
// is Docker.

import { daemonJsonPath } from '../../../simulation/cluster/daemon/daemon-json.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { type Fiber, sleepUntil } from '../../../simulation/engine/fiber.ts';
import { hour, minute } from '../../../simulation/model/duration.ts';
import { strftime } from '../../../simulation/text/calendar.ts';
import { refusal, ToolFailure } from '../../../simulation/text/failure.ts';
import { matchesShellPattern } from '../../../simulation/text/pattern.ts';
import {
  daemonPid,
  shutDownMachine,
  startDaemon,
  stopDaemon,
  unitState,
  waitForUnit,
} from '../../base/daemon.ts';
import { daemonJsonProblem } from '../../base/docker-unit.ts';
import { type Tool, type ToolCall, tool } from '../../bash/tools/tool.ts';
import { inWorld, type ProgramContext } from '../program-context.ts';
import { sendSignal, signalNumber } from './process-tools.ts';

const systemctlOptions =
  's,signal= p,property= P= n,lines= t,type= plain kill-whom,kill-who= value now wait no-block f,force q,quiet l,full a,all system no-pager no-legend no-wall no-ask-password i';
const powerOptions = 'f,force p,poweroff reboot halt d,no-wtmp no-wall';
const shutdownOptions = 'r,reboot P,poweroff H,halt h c k no-wall';

/** Actions that do not affect the swarm. */
const harmlessActions: readonly string[] = ['enable', 'reenable', 'unmask'];
/** The exit codes of `systemctl` for a unit that is not active, and for one that does not exist. */
const notActive = 3;
const noSuchUnit = 5;

/** What `shutdown TIME` has scheduled, by world and machine. */
const scheduledShutdowns = new WeakMap<Swarm, Map<string, { cancel(): void }>>();

const dockerUnit = 'docker.service';

function jobFailed(reason: string): string {
  return `Job for ${dockerUnit} failed because ${reason}.
See "systemctl status ${dockerUnit}" and "journalctl -xeu ${dockerUnit}" for details.
`;
}

function daemonJsonRefused(host: string, problem: string): string {
  const hint = `swarmlab: Docker does not start with ${daemonJsonPath} on ${host}: ${problem}; correct the file, and start Docker again\n`;
  return jobFailed('the control process exited with error code') + hint;
}

const startLimitHit = `${jobFailed('start of the service was attempted too often')}To force a start use "systemctl reset-failed ${dockerUnit}"
followed by "systemctl start ${dockerUnit}" again.
`;

export function systemdPrograms({ session }: ProgramContext): readonly Tool[] {
  function shutDown({ shell: { host }, options }: ToolCall, restart: boolean): Fiber<void> {
    scheduledShutdowns.get(session.swarm)?.get(host)?.cancel();
    return inWorld(session, shutDownMachine(session.swarm, host, restart, options.has('f')));
  }

  const power = (name: string): Tool =>
    tool(name, { options: powerOptions }, (call) =>
      shutDown(call, (call.options.last('p', 'halt', 'reboot') ?? name) === 'reboot'),
    );

  function* shutdown(call: ToolCall): Fiber<void> {
    const { options, operands, shell, errors } = call;
    const { swarm } = session;
    const { host } = shell;
    const [time = '+1'] = options.has('c') ? [] : operands;
    const delay = delayUntil(time, shell.now());
    const restart = options.last('r', 'P', 'H', 'h') === 'r';
    const scheduled = scheduledShutdowns.get(swarm) ?? new Map<string, { cancel(): void }>();
    scheduledShutdowns.set(swarm, scheduled);
    scheduled.get(host)?.cancel();
    if (options.has('c', 'k')) return;
    if (delay === 0) return yield* shutDown(call, restart);
    const at = swarm.world.now + delay;
    function* later(): Fiber<void> {
      yield* sleepUntil(at);
      yield* shutDownMachine(swarm, host, restart);
    }
    scheduled.set(host, session.fibers.start(later()));
    const date = strftime('%a %F %T UTC', shell.now() + delay);
    errors.print(`${restart ? 'Reboot' : 'Shutdown'} scheduled for ${date}, use 'shutdown -c' to cancel.\n`);
  }

  function* start(call: ToolCall, action: 'start' | 'restart'): Fiber<void> {
    const { swarm } = session;
    const { host } = call.shell;
    startDaemon(swarm, host, action);
    if (call.options.has('no-block')) return;
    yield* inWorld(session, waitForUnit(swarm, host));
    if (unitState(session.swarm, host) !== 'failed') return;
    const problem = daemonJsonProblem(session.swarm.world, host);
    call.errors.print(problem === undefined ? startLimitHit : daemonJsonRefused(host, problem));
    call.status = 1;
  }

  function* actOnDocker(call: ToolCall, action: string, units: readonly string[]): Fiber<void> {
    const { options, output, shell } = call;
    const { swarm } = session;
    const state = unitState(swarm, shell.host);
    const pid = daemonPid(swarm, shell.host);
    switch (action) {
      case 'start':
      case 'restart':
        return yield* start(call, action);
      case 'stop':
        stopDaemon(swarm, shell.host, units.includes('docker.socket'));
        if (!options.has('no-block')) yield* inWorld(session, waitForUnit(swarm, shell.host));
        return;
      case 'reset-failed':
        swarm.postCommand(shell.host, { kind: 'node.reset-unit' });
        return;
      case 'try-restart':
      case 'condrestart':
        if (state === 'active') yield* start(call, 'restart');
        return;
      case 'kill':
        sendSignal(call, swarm, signalNumber(options.value('s') ?? 'TERM'));
        return;
      case 'reload':
        sendSignal(call, swarm, signalNumber('HUP'));
        return;
      case 'is-active':
      case 'status': {
        const title = 'docker.service - Docker Application Container Engine\n     Active: ';
        if (!options.has('q')) yield* output.write(`${action === 'status' ? title : ''}${state}\n`);
        call.status = state === 'active' ? 0 : notActive;
        return;
      }
      case 'is-failed':
        if (!options.has('q')) yield* output.write(`${state}\n`);
        call.status = state === 'failed' ? 0 : 1;
        return;
      case 'is-enabled':
        if (!options.has('q')) yield* output.write('enabled\n');
        return;
      case 'show':
        return yield* output.write(propertiesText(call, { MainPID: String(pid ?? 0), ActiveState: state }));
      case 'disable':
        call.errors.print(
          `${call.shell.omit('systemctl', { what: '`disable` has no effect in swarmlab: docker starts at every boot' })}\n`,
        );
        return;
      default:
        if (!harmlessActions.includes(action)) throw notSimulated(`'${action}'`);
    }
  }

  function* act(call: ToolCall, action: string, units: readonly string[]): Fiber<void> {
    if (['reboot', 'poweroff', 'halt'].includes(action)) return yield* shutDown(call, action === 'reboot');
    if (action === 'daemon-reload' || action === 'daemon-reexec') return;
    if (action === 'list-unit-files' || action === 'list-units') {
      const isActive = unitState(session.swarm, call.shell.host) === 'active';
      return yield* listUnits(call, action, units, isActive);
    }
    const isDocker = (unit: string): boolean => /^docker(?:\.service|\.socket)?$/.test(unit);
    // The unit of ufw only loads the rules at boot, which the simulated firewall always does.
    const isFirewall = (unit: string): boolean =>
      /^ufw(?:\.service)?$/.test(unit) && /^(?:enable|start|restart|reload)$/.test(action);
    // containerd always runs.
    const isRuntime = (unit: string): boolean =>
      /^containerd(?:\.service)?$/.test(unit) && /^(?:enable|start)$/.test(action);
    const unknown = units.find((unit) => !isDocker(unit) && !isFirewall(unit) && !isRuntime(unit));
    if (unknown !== undefined) {
      const what = `Failed to ${action} ${unknown}: Unit ${unknown} not found: swarmlab only simulates docker`;
      call.shell.omit('systemctl', { what });
      call.errors.print(`${what}.\n`);
      call.status = noSuchUnit;
    }
    if (units.some(isDocker) || units.length === 0) yield* actOnDocker(call, action, units);
  }

  return [
    ...['reboot', 'poweroff', 'halt'].map(power),
    tool('shutdown', { options: shutdownOptions }, shutdown),
    tool('systemctl', { options: systemctlOptions }, (call) => {
      const [action = 'list-units', ...units] = call.operands;
      const immediate = { enable: 'start', disable: 'stop' }[action];
      return act(call, (call.options.has('now') && immediate) || action, units);
    }),
    tool('service', { operands: [1] }, (call) => {
      const [unit = '', action = 'status'] = call.operands;
      return act(call, action, [unit]);
    }),
  ];
}

function notSimulated(what: string): ToolFailure {
  return refusal(
    `${what} is not simulated in swarmlab`,
    `use \`systemctl stop docker\`, \`lab crash\` or \`lab pause\``,
  );
}

/** The output of `systemctl show`. */
function propertiesText({ options }: ToolCall, properties: Readonly<Record<string, string>>): string {
  const known = Object.keys(properties);
  const asked = [...options.values('p'), ...options.values('P')].flatMap((list) => list.split(','));
  const unknown = asked.find((name) => !known.includes(name));
  if (unknown !== undefined) {
    throw refusal(`the property ${unknown} is not simulated in swarmlab`, `use ${known.join(' or ')}`);
  }
  return known
    .filter((name) => asked.length === 0 || asked.includes(name))
    .map((name) => `${options.has('value', 'P') ? '' : `${name}=`}${properties[name]}\n`)
    .join('');
}

/** Microseconds from the date `now` until `now`, `+MINUTES` or the next `HH:MM`. */
function delayUntil(time: string, now: number): number {
  if (time === 'now') return 0;
  if (/^\+?\d{1,6}$/.test(time)) return Number(time) * minute;
  const [, hours, minutes] = /^([01]?\d|2[0-3]):([0-5]\d)$/.exec(time) ?? [];
  if (hours === undefined) throw new ToolFailure(`Failed to parse time specification: ${time}`);
  const day = 24 * hour;
  return (Number(hours) * hour + Number(minutes) * minute - (now % day) + day) % day;
}

/** `systemctl list-unit-files` and `list-units`, with which scripts find out whether systemd runs Docker. */
function* listUnits(
  call: ToolCall,
  action: 'list-unit-files' | 'list-units',
  patterns: readonly string[],
  isActive: boolean,
): Fiber<void> {
  const { options, output } = call;
  const ofFiles = action === 'list-unit-files';
  const isListed =
    (patterns.length === 0 || patterns.some((pattern) => matchesShellPattern(dockerUnit, pattern))) &&
    (options.value('t') ?? 'service').split(',').includes('service') &&
    (ofFiles || isActive || options.has('a'));
  const indent = options.has('plain') ? '' : '  ';
  const state = isActive ? 'active   running' : 'inactive dead   ';
  const [heading, row, noun] = ofFiles
    ? ['UNIT FILE      STATE   PRESET', `${dockerUnit} enabled enabled`, 'unit files']
    : [
        `${indent}UNIT           LOAD   ACTIVE   SUB     DESCRIPTION`,
        `${indent}${dockerUnit} loaded ${state} Docker Application Container Engine`,
        'loaded units',
      ];
  const rows = isListed ? [row] : [];
  const lines = options.has('no-legend', 'q')
    ? rows
    : [heading, ...rows, '', `${rows.length} ${noun} listed.`];
  yield* output.write(lines.map((line) => `${line}\n`).join(''));
  if (ofFiles && !isListed) call.status = 1;
}
