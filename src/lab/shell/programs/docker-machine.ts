// `docker-machine`, with the messages of version 0.16.2. It changes machines through `lab` and their own
// programs, so that the plan of a script records what it did.

import { machineNamed } from '../../../simulation/cluster/machine-named.ts';
import { engineVersionOf } from '../../../simulation/cluster/shape.ts';
import { alignColumns } from '../../../simulation/docker/output/table.ts';
import { dockerFunctions } from '../../../simulation/docker/template/functions.ts';
import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { execute } from '../../../simulation/model/template/evaluate.ts';
import { parseTemplate, TemplateError } from '../../../simulation/model/template/parse.ts';
import { fromJson } from '../../../simulation/model/template/value.ts';
import { Matcher } from '../../../simulation/text/matcher/matcher.ts';
import { runProgram, runScript } from '../../bash/programs.ts';
import type { Call, ShellProgram } from '../../bash/shell.ts';
import type { Session } from '../../session/session.ts';
import { namesOf } from '../../setup/cluster.ts';
import { addressOf, isPoweredOn } from '../machine.ts';
import type { MachineFiles } from '../machine-files.ts';
import type { ProgramContext } from '../program-context.ts';

/** Printed as it is, with exit code 1. */
class MachineError extends Error {}

/** The options that take no value. Those of drivers are too many to list, and nearly all take one. */
const switches =
  /^(?:[fqruy]|force|quiet|unset|debug|D|help|h|no-proxy|swarm(?:-master|-experimental)?|.*-(?:no-[\w-]+|private-networking|ipv6|backups|monitoring|nat-dns|host-dns-resolver))$/;

const usage = `Usage: docker-machine COMMAND [arg...]

Commands: active, config, create, env, inspect, ip, kill, ls, restart, rm, scp, ssh, start, status, stop, url, version
`;

const listFormat =
  'table {{.Name}}\t{{.Active}}\t{{.DriverName}}\t{{.State}}\t{{.URL}}\t{{.Swarm}}\t{{.DockerVersion}}\t{{.Error}}';
const listHeaders = {
  Name: 'NAME',
  Active: 'ACTIVE',
  DriverName: 'DRIVER',
  State: 'STATE',
  URL: 'URL',
  Swarm: 'SWARM',
  DockerVersion: 'DOCKER',
  Error: 'ERRORS',
};
const driver = 'lab';

export function dockerMachineProgram({ session }: ProgramContext, files: MachineFiles): ShellProgram {
  return function* (call) {
    try {
      return yield* new DockerMachine(session, files, call).run();
    } catch (error) {
      if (!(error instanceof MachineError || error instanceof TemplateError)) throw error;
      call.errors.print(`${error.message}\n`);
      return 1;
    }
  };
}

class DockerMachine {
  readonly #session: Session;
  readonly #files: MachineFiles;
  readonly #call: Call;
  readonly #command: string;
  /** The arguments after the command. */
  readonly #args: readonly string[];
  readonly #options: (readonly [name: string, value: string])[] = [];
  readonly #names: string[] = [];

  constructor(session: Session, files: MachineFiles, call: Call) {
    this.#session = session;
    this.#files = files;
    this.#call = call;
    const [command = 'help', ...args] = call.args.slice(/^(?:-D|--debug)$/.test(call.args[0] ?? '') ? 1 : 0);
    this.#command = command;
    this.#args = [...args];
    for (let word = args.shift(); word !== undefined; word = args.shift()) {
      const [, name, value] = /^--?([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
      const isSwitch =
        name !== undefined && switches.test(name) && !(name === 'f' && /^(?:ls|inspect)$/.test(command));
      if (name === undefined) this.#names.push(word);
      else this.#options.push([name, value ?? (isSwitch ? '' : (args.shift() ?? ''))]);
    }
  }

  *run(): Fiber<number> {
    const command = this.#command;
    const { shell, output } = this.#call;
    if (command === 'ssh') this.#targets(this.#args.slice(0, 1));
    if (command === 'ssh' || command === 'scp') return yield* runProgram(shell, command, this.#args);
    if (this.#has('help', 'h')) return yield* this.#print(usage);
    switch (command) {
      case 'create':
        return yield* this.#create();
      case 'rm':
        return yield* this.#remove();
      case 'start':
      case 'stop':
      case 'kill':
      case 'restart':
        return yield* this.#switchPower(command);
      case 'ls':
        return yield* this.#print(this.#list());
      case 'env':
        return yield* this.#print(this.#environment());
      case 'active':
        if (this.#active === undefined) throw new MachineError('No active host found');
        return yield* this.#print(`${this.#active}\n`);
      case 'ip':
      case 'status':
      case 'url':
      case 'config':
      case 'inspect':
        for (const host of this.#targets()) yield* output.write(`${this.#describe(command, host)}\n`);
        return 0;
      case 'version':
      case '--version':
      case '-v':
        return yield* this.#print('docker-machine version 0.16.2, build bd45ab13\n');
      case 'help':
      case '--help':
      case '-h':
        return yield* this.#print(usage);
      case 'provision':
      case 'regenerate-certs':
      case 'upgrade':
        throw this.#refusal(command, 'skip this step');
      case 'mount':
        throw this.#refusal('mount', 'use `docker-machine scp`');
      default:
        throw new MachineError(
          `docker-machine: '${command}' is not a docker-machine command. See 'docker-machine --help'.`,
        );
    }
  }

  #refusal(feature: string, remedy: string): MachineError {
    const what = `${feature} is not simulated in swarmlab`;
    return new MachineError(this.#call.shell.omit('docker-machine', { what, remedy }));
  }

  *#create(): Fiber<number> {
    const [name, ...others] = this.#names;
    if (name === undefined) throw new MachineError('Error: No machine name specified');
    if (others.length > 0)
      throw new MachineError(`Invalid command line. Found extra arguments [${others.join(' ')}]`);
    if (this.#has('swarm', 'swarm-master', 'swarm-discovery')) {
      throw this.#refusal(
        'the standalone Swarm of --swarm',
        'leave out the --swarm options, and use `docker swarm init`',
      );
    }
    const isNew = !this.#session.swarm.machines.some((machine) => machine.name === name);
    const labels = this.#values('engine-label').flatMap((label) => ['--engine-label', label]);
    if (isNew) {
      if ((yield* this.#lab('node', 'add', '--role', 'none', ...labels, name)) !== 0) return 1;
    } else {
      this.#checkUnused(name);
      if (!isPoweredOn(this.#session, name) && (yield* this.#powerOn(name)) !== 0) return 1;
    }
    yield* this.#print(`Running pre-create checks...
Creating machine...
Waiting for machine to be running, this may take a few minutes...
Checking connection to Docker...
Docker is up and running!
To see how to connect your Docker Client to the Docker Engine running on this virtual machine, run: docker-machine env ${name}
`);
    const applied = ['d', 'driver', ...(isNew ? ['engine-label'] : [])];
    const ignored = new Set(this.#options.map(([each]) => each).filter((each) => !applied.includes(each)));
    this.#call.errors.print(`swarmlab: ${name} has the address ${this.#address(name)}\n`);
    const what = `--${[...ignored].join(', --')}: no effect in swarmlab`;
    if (ignored.size > 0) this.#call.errors.print(`${this.#call.shell.omit('docker-machine', { what })}\n`);
    return 0;
  }

  /**
   * Tutorials create `manager1` and `worker1`, which the world has from its start. They may while those are
   * in no swarm.
   */
  #checkUnused(name: string): void {
    if (!this.#machines.includes(name)) return;
    const { swarm, beginning } = this.#session;
    const isInitial = namesOf(beginning.cluster).some((machine) => machine.name === name);
    const memory = swarm.memoryOf(name);
    if (isInitial && memory !== undefined && memory.identity === undefined) return;
    const hint = '\nswarmlab: to build the swarm yourself, start over with `lab cluster --fresh`';
    throw new MachineError(`Docker machine "${name}" already exists${isInitial ? hint : ''}`);
  }

  *#remove(): Fiber<number> {
    const names = this.#names;
    if (names.length === 0)
      throw new MachineError('Error: Expected to get one or more machine names as arguments');
    yield* this.#print(`About to remove ${names.join(', ')}
WARNING: This action will delete both local reference and remote instance.
`);
    const isForced = this.#has('f', 'force');
    if (!isForced && !this.#has('y')) {
      yield* this.#print('Are you sure? (y/n): ');
      if (!/^\s*y/i.test(yield* this.#call.input.line())) return 0;
    }
    let status = 0;
    for (const name of names) {
      if (!this.#machines.includes(name)) {
        this.#call.errors.print(`Error removing host "${name}": ${notFoundText(name)}\n`);
        if (!isForced) status = 1;
        continue;
      }
      if ((yield* this.#lab('node', 'remove', name)) !== 0) return 1;
      this.#files.erase(name);
      yield* this.#print(`Successfully removed ${name}\n`);
    }
    return status;
  }

  *#switchPower(command: 'start' | 'stop' | 'kill' | 'restart'): Fiber<number> {
    const [doing, done] = {
      start: ['Starting', 'started'],
      stop: ['Stopping', 'stopped'],
      kill: ['Killing', 'killed'],
      restart: ['Restarting', 'restarted'],
    }[command];
    let status = 0;
    for (const host of this.#targets()) {
      yield* this.#print(`${doing} "${host}"...\n`);
      const isOn = isPoweredOn(this.#session, host);
      if (command !== 'restart' && isOn === (command === 'start')) {
        this.#call.errors.print(`Machine "${host}" is already ${isOn ? 'running' : 'stopped'}.\n`);
        status = 1;
        continue;
      }
      if (
        isOn &&
        (yield* command === 'kill' ? this.#lab('crash', host) : this.#runOn(host, 'poweroff')) !== 0
      )
        return 1;
      if ((command === 'start' || command === 'restart') && (yield* this.#powerOn(host)) !== 0) return 1;
      if (command !== 'restart') yield* this.#print(`Machine "${host}" was ${done}.\n`);
    }
    if (status === 0 && (command === 'start' || command === 'restart')) {
      yield* this.#print(
        `${command === 'start' ? 'Started' : 'Restarted'} machines may have new IP addresses. You may need to re-run the \`docker-machine env\` command.\n`,
      );
    }
    return status;
  }

  #list(): string {
    const rows = this.#machines
      .map((host) => ({
        Name: host,
        Active: host === this.#active ? '*' : '-',
        DriverName: driver,
        State: this.#state(host),
        URL: isPoweredOn(this.#session, host) ? this.#url(host) : '',
        Swarm: '',
        DockerVersion: this.#session.swarm.world.isUp(host)
          ? `v${engineVersionOf(this.#session.swarm, host)}`
          : 'Unknown',
        Error: '',
      }))
      .filter((row) => this.#matchesFilters(row.Name, row.State));
    if (this.#has('q', 'quiet')) return rows.map((row) => `${row.Name}\n`).join('');
    const format = (this.#values('f', 'format').at(-1) ?? listFormat).replaceAll('\\t', '\t');
    const template = format.replace(/^table */, '');
    const lines = (items: readonly unknown[]): string =>
      items.map((item) => `${render(template, item)}\n`).join('');
    if (template === format) return lines(rows);
    return alignColumns(lines([listHeaders, ...rows]), { minWidth: 5, padding: 3 }).replace(/ +$/gm, '');
  }

  /** Filters with the same key are alternatives. Every driver matches, because a machine is created with any. */
  #matchesFilters(name: string, state: string): boolean {
    const filters = this.#values('filter').map((filter) => /^(name|state|driver)=(.*)$/s.exec(filter));
    if (filters.includes(null))
      throw new MachineError('docker-machine: swarmlab supports only the filters name, state and driver');
    const matches = (key: string, test: (value: string) => boolean): boolean => {
      const values = filters.flatMap((filter) => (filter?.[1] === key ? [filter[2] ?? ''] : []));
      return values.length === 0 || values.some(test);
    };
    return (
      matches('name', (pattern) => regExpOf(pattern).test(name)) &&
      matches('state', (value) => value.toLowerCase() === state.toLowerCase())
    );
  }

  #environment(): string {
    if (this.#has('u', 'unset')) return 'unset DOCKER_HOST\nunset DOCKER_MACHINE_NAME\n';
    const [host = ''] = this.#targets(this.#names.slice(0, 1));
    return `export DOCKER_HOST="${this.#url(host)}"
export DOCKER_MACHINE_NAME="${host}"
# Run this command to configure your shell: \n# eval $(docker-machine env ${host})
`;
  }

  #describe(command: 'ip' | 'status' | 'url' | 'config' | 'inspect', host: string): string {
    if (command === 'ip') return this.#address(host);
    if (command === 'status') return this.#state(host);
    if (command === 'url') return this.#url(host);
    if (command === 'config') return `-H=${this.#url(host)}`;
    const record = {
      ConfigVersion: 3,
      Driver: { IPAddress: this.#address(host), MachineName: host, SSHUser: 'root', SSHPort: 22 },
      DriverName: driver,
      Name: host,
    };
    const format = this.#values('f', 'format').at(-1);
    return format === undefined ? JSON.stringify(record, undefined, 4) : render(format, record);
  }

  /** A world never loses a machine. One counts as removed from when its disk is erased until it is powered on. */
  get #machines(): readonly string[] {
    const { machines, world } = this.#session.swarm;
    const erased = new Set<string>();
    for (const { input } of world.journal) {
      if (input.kind !== 'fault') continue;
      if (input.fault.kind === 'wipe') erased.add(input.fault.host);
      if (input.fault.kind === 'restart') erased.delete(input.fault.host);
    }
    return machines.map(({ name }) => name).filter((name) => !erased.has(name));
  }

  /** @throws MachineError if one of the machines does not exist */
  #targets(names: readonly string[] = this.#names): readonly string[] {
    const machines = this.#machines;
    if (names.length === 0 && machines.includes('default')) return ['default'];
    if (names.length === 0)
      throw new MachineError('Error: No machine name(s) specified and no "default" machine exists');
    return names.map((name) => {
      const host = machineNamed(this.#session.swarm.world, name);
      if (host === undefined || !machines.includes(host)) throw new MachineError(notFoundText(name));
      return host;
    });
  }

  /** The machine that `DOCKER_HOST` points to. */
  get #active(): string | undefined {
    const [, address = ''] = /^tcp:\/\/([^:]+)/.exec(this.#call.env.get('DOCKER_HOST') ?? '') ?? [];
    return machineNamed(this.#session.swarm.world, address);
  }

  #state(host: string): string {
    return isPoweredOn(this.#session, host) ? 'Running' : 'Stopped';
  }

  #address(host: string): string {
    return addressOf(this.#session.swarm, host);
  }

  #url(host: string): string {
    return `tcp://${this.#address(host)}:2376`;
  }

  #values(...names: readonly string[]): readonly string[] {
    return this.#options.filter(([name]) => names.includes(name)).map(([, value]) => value);
  }

  #has(...names: readonly string[]): boolean {
    return this.#values(...names).length > 0;
  }

  /** Returns once the machine's Docker is ready. */
  *#powerOn(host: string): Fiber<number> {
    return (yield* this.#lab('restart', host)) || (yield* this.#runOn(host, 'systemctl start docker'));
  }

  #runOn(host: string, command: string): Fiber<number> {
    return runScript(this.#call.shell, command, { name: 'bash', host });
  }

  #lab(...args: readonly string[]): Fiber<number> {
    return runProgram(this.#call.shell, 'lab', args);
  }

  *#print(text: string): Fiber<number> {
    yield* this.#call.output.write(text);
    return 0;
  }
}

function notFoundText(name: string): string {
  return `Docker machine "${name}" does not exist. Use "docker-machine ls" to list machines. Use "docker-machine create" to add a new one.`;
}

/** @throws TemplateError */
function render(template: string, data: unknown): string {
  return execute(parseTemplate(template, dockerFunctions), fromJson(data));
}

function regExpOf(pattern: string): Matcher {
  try {
    return new Matcher(pattern);
  } catch {
    throw new MachineError(`docker-machine: the filter name=${pattern} is not a regular expression`);
  }
}
