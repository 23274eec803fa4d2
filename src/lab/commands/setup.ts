// Commands that set up the world: machines, the registry, volumes, load balancers and the seed.

import { retryPolicies } from '../../simulation/cluster/traffic/retries.ts';
import {
  atLeast,
  atMost,
  between,
  exactly,
  noArguments,
} from '../../simulation/docker/command-line/command.ts';
import { bool, string, strings } from '../../simulation/docker/command-line/flag.ts';
import type { Flags } from '../../simulation/docker/command-line/flags.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import { defaultEngine, parseEngine } from '../../simulation/model/engine-versions.ts';
import { splitPair } from '../../simulation/model/labels.ts';
import { maxTick } from '../../simulation/model/raft-ticks.ts';
import { plainSeed } from '../../simulation/sim/seed.ts';
import { withFact } from '../base/error-fact.ts';
import { failureWith, NegativeAnswer, ScenarioFailure, unlikeExample } from '../base/failure.ts';
import { invalidChoice, isNonNegativeInteger } from '../base/validate.ts';
import { registry as setRegistry } from '../operations/machine-faults.ts';
import { addMachine, joinRoles, removeMachine, setLoadBalancer } from '../operations/setup.ts';
import { flagLimits } from '../session/export/cluster-line.ts';
import type { Terminal } from '../session/terminal.ts';
import { type ClusterRequest, type MachineRequest, withEngine, withMachines } from '../setup/cluster.ts';
import { type RealSwarm, readRealSwarm } from '../setup/real-swarm/cluster.ts';
import { argument, type LabCall, type LabCommand } from './command.ts';
import { readFrom } from './files.ts';
import { integerRange, oneOf, positiveDuration, seedText } from './flag-types.ts';

const cluster = {
  name: 'cluster',
  usage: '',
  short: 'Start over with a new set of machines',
  long: 'The current world is discarded. The new machines form a swarm, unless --fresh is given.',
  arity: noArguments,
  flags: [
    {
      name: 'from',
      kind: string,
      usage: 'Import the machines and services of a real swarm from a file of docker inspect output',
    },
    {
      name: 'managers',
      kind: integerRange(1, flagLimits.managers),
      usage: 'Number of managers, named manager1, manager2 ...',
      defaultValue: '3',
    },
    {
      name: 'workers',
      kind: integerRange(0, flagLimits.workers),
      usage: 'Number of workers, named worker1, worker2 ...',
      defaultValue: '3',
    },
    {
      name: 'engine',
      kind: { name: 'version', check: parseEngine },
      usage: `Version of Docker Engine, such as 29 (default ${defaultEngine})`,
    },
    { name: 'fresh', kind: bool, usage: 'Do not form a swarm' },
    { name: 'seed', kind: seedText, usage: 'Seed for all random choices (default: the current seed)' },
    { name: 'pre-vote', kind: bool, usage: "Enable Raft's pre-vote phase on managers" },
    {
      name: 'election-tick',
      kind: strings,
      usage: "Raft's election tick in seconds: 3, or manager1=3 for one machine (default 10 heartbeat ticks)",
    },
    {
      name: 'heartbeat-tick',
      kind: strings,
      usage: "Raft's heartbeat tick in seconds: 2, or manager1=2 for one machine (default 1)",
    },
    { name: 'label', kind: strings, usage: 'Node label: worker1:zone=a' },
    { name: 'engine-label', kind: strings, usage: 'Engine label: worker1:disk=ssd' },
    { name: 'cpus', kind: strings, usage: 'CPUs of a machine: worker1=8 (default 4)' },
    { name: 'memory', kind: strings, usage: 'Memory of a machine: worker1=16g (default 8g)' },
    {
      name: 'boot',
      kind: strings,
      usage: 'Time that a machine is off in a reboot: worker1=2m (default 30s)',
    },
    { name: 'platform', kind: strings, usage: 'Platform of a machine: worker1=linux/arm64' },
    { name: 'generic', kind: strings, usage: 'Generic resource of a machine: worker1=gpu=2' },
    { name: 'csi', kind: strings, usage: 'CSI topology of a machine: worker1=PLUGIN:zone=east' },
  ],
  run: ({ flags, session, terminal }) => {
    const file = flags.ifGiven('from', flags.text);
    const { cluster, notes } =
      file === undefined ? { cluster: clusterOf(flags), notes: [] } : realSwarm(file, flags, terminal);
    session.reset({
      seed: flags.ifGiven('seed', flags.text) ?? session.beginning.seed,
      cluster: withTicks(withEngine(cluster, flags.ifGiven('engine', flags.text)), flags),
      fresh: flags.on('fresh'),
    });
    for (const note of notes) terminal.err(`note: ${note}\n`);
  },
} as const satisfies LabCommand;

/** The flags that can be combined with `--from`. */
const allowedWithFrom = ['from', 'seed', 'fresh', 'engine', 'election-tick', 'heartbeat-tick'];

function realSwarm(file: string, flags: Flags, terminal: Terminal): RealSwarm {
  const other = cluster.flags?.find(({ name }) => !allowedWithFrom.includes(name) && flags.changed(name));
  if (other !== undefined) {
    throw failureWith(
      { kind: 'flags conflict', flag: '--from', other: `--${other.name}` },
      `--from already defines the machines: remove --${other.name}`,
    );
  }
  const text = readFrom(file, terminal);
  try {
    return readRealSwarm(text);
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    throw new ScenarioFailure(`${file}: ${error.message}`);
  }
}

function clusterOf(flags: Flags): ClusterRequest {
  const nodes = new Map<string, MachineRequest>();
  const change = (name: string, change: MachineRequest): void => {
    nodes.set(name, { ...nodes.get(name), ...change });
  };
  for (const text of flags.slice('label')) {
    const [name, key, value] = labelParts('--label', text);
    change(name, { labels: { ...nodes.get(name)?.labels, [key]: value } });
  }
  for (const text of flags.slice('engine-label')) {
    const [name, key, value] = labelParts('--engine-label', text);
    change(name, { engineLabels: { ...nodes.get(name)?.engineLabels, [key]: value } });
  }
  for (const text of flags.slice('cpus')) {
    const [name, cpus] = machineAndValue('--cpus', text, 'worker1=8');
    if (!isNonNegativeInteger(cpus) || Number(cpus) < 1 || Number(cpus) > flagLimits.cpus) {
      throw failureWith(
        { kind: 'invalid value', value: text, flag: '--cpus', expected: { example: 'worker1=8' } },
        `--cpus must be like worker1=8, at most ${flagLimits.cpus}, not ${JSON.stringify(text)}`,
      );
    }
    change(name, { cpus: Number(cpus) });
  }
  for (const text of flags.slice('memory')) {
    const [name, memory] = machineAndValue('--memory', text, 'worker1=16g');
    change(name, { memory });
  }
  for (const text of flags.slice('boot')) {
    const [name, boot] = machineAndValue('--boot', text, 'worker1=2m');
    change(name, { boot });
  }
  for (const text of flags.slice('platform')) {
    const [name, platform] = machineAndValue('--platform', text, 'worker1=linux/arm64');
    change(name, { platform });
  }
  for (const text of flags.slice('generic')) {
    const [name, generic] = machineAndValue('--generic', text, 'worker1=gpu=2');
    const before = nodes.get(name)?.generic;
    change(name, { generic: before === undefined ? generic : `${before},${generic}` });
  }
  for (const text of flags.slice('csi')) {
    const [name, plugin, place] = /^([^=]+)=([^:=]+):(.+)$/.exec(text)?.slice(1) ?? [];
    if (name === undefined || plugin === undefined || place === undefined) {
      throw unlikeExample('--csi', 'worker1=PLUGIN:zone=east', text);
    }
    change(name, { csi: { ...nodes.get(name)?.csi, [plugin]: place } });
  }
  return {
    managers: flags.number('managers'),
    workers: flags.number('workers'),
    ...(flags.on('pre-vote') && { preVote: true }),
    ...(nodes.size > 0 && { nodes: Object.fromEntries(nodes) }),
  };
}

const tickOptions = [
  ['election-tick', 'electionTick'],
  ['heartbeat-tick', 'heartbeatTick'],
] as const;

function withTicks(given: ClusterRequest, flags: Flags): ClusterRequest {
  let cluster = given;
  for (const [flag, option] of tickOptions) {
    for (const text of flags.slice(flag)) {
      const [, name, value] = /^(?:([^=]+)=)?(\d+)$/.exec(text) ?? [];
      if (value === undefined || Number(value) > maxTick) {
        throw failureWith(
          { kind: 'invalid value', value: text, flag: `--${flag}`, expected: { example: 'manager1=3' } },
          `--${flag} must be like 3 or manager1=3, at most ${maxTick}, not ${JSON.stringify(text)}`,
        );
      }
      const tick = { [option]: Number(value) };
      cluster = withMachines(
        cluster,
        name === undefined ? tick : { nodes: { [name]: { ...cluster.nodes?.[name], ...tick } } },
      );
    }
  }
  return cluster;
}

function labelParts(flag: string, text: string): readonly [machine: string, key: string, value: string] {
  const [, machine, key, value = ''] = /^([^:=]+):([^=]+)(?:=(.*))?$/.exec(text) ?? [];
  if (machine !== undefined && key !== undefined) return [machine, key, value];
  throw unlikeExample(flag, 'worker1:zone=a', text);
}

function machineAndValue(
  flag: string,
  text: string,
  example: string,
): readonly [machine: string, value: string] {
  const [, machine, value] = /^([^=]+)=(.+)$/.exec(text) ?? [];
  if (machine !== undefined && value !== undefined) return [machine, value];
  throw unlikeExample(flag, example, text);
}

const node = {
  name: 'node',
  usage: '',
  short: 'Add and remove machines',
  commands: [
    {
      name: 'add',
      usage: 'NODE',
      short: 'Start a new machine and join it to the swarm',
      arity: exactly(1),
      flags: [
        {
          name: 'role',
          kind: string,
          usage: 'Role in the swarm: worker, manager, or none to not join',
          defaultValue: 'worker',
        },
        { name: 'engine-label', kind: strings, usage: 'Engine label: disk=ssd' },
        {
          name: 'election-tick',
          kind: integerRange(0, maxTick),
          usage: "Raft's election tick in seconds (default: the cluster's)",
        },
        {
          name: 'heartbeat-tick',
          kind: integerRange(0, maxTick),
          usage: "Raft's heartbeat tick in seconds (default: the cluster's)",
        },
      ],
      run: (call) => addNode(call),
    },
    {
      name: 'remove',
      usage: 'NODE',
      short: 'Power off a machine and erase its disk',
      long: 'The swarm lists the node as down until you remove it with `docker node rm`.',
      arity: exactly(1),
      run: (call) => removeMachine(call.session, argument(call, 0)),
    },
  ],
} as const satisfies LabCommand;

function addNode({ args: [name = ''], flags, session, terminal }: LabCall): Fiber<void> {
  const role = joinRoles.find((each) => each === flags.text('role'));
  if (role === undefined) throw invalidChoice('--role', joinRoles, flags.text('role'));
  const labels = flags.slice('engine-label').map(splitPair);
  const ticks = tickOptions.flatMap(([flag, option]) =>
    flags.changed(flag) ? [[option, flags.number(flag)] as const] : [],
  );
  const settings = {
    role,
    ...Object.fromEntries(ticks),
    ...(labels.length > 0 && { engineLabels: Object.fromEntries(labels) }),
  };
  return addMachine(session, name, settings, terminal);
}

const registry = {
  name: 'registry',
  usage: 'up | down',
  short: 'Bring the registry up, or take it down so that every pull fails',
  arity: exactly(1),
  run: (call) => setRegistry(call.session, argument(call, 0)),
} as const satisfies LabCommand;

const volume = {
  name: 'volume',
  usage: 'NODE VOLUME [KEY [VALUE]]',
  short: "Read from a machine's volume, or write to it as a program would",
  long: 'VOLUME is a volume name or an absolute directory path. With KEY and VALUE, the value is written. With only KEY, its value is printed. With neither, the name is printed if the volume exists. An NFS or CIFS volume has the same data on every machine that names the same server and export.',
  arity: between(2, 4),
  takesText: true,
  run: (call) => {
    const [place = '', name = '', key, value] = call.args;
    const host = call.session.machine(place);
    const found = call.session.inspector.volume(host, name);
    if (key !== undefined && value !== undefined) {
      found.write(key, value);
      return;
    }
    if (!found.exists)
      throw withFact(new NegativeAnswer(`${host} has no volume ${name}`), {
        kind: 'no volume',
        host,
        volume: name,
      });
    if (key === undefined) {
      call.terminal.out(`${name}\n`);
      return;
    }
    const text = found.read(key);
    if (text === undefined)
      throw withFact(new NegativeAnswer(`nothing was written to ${key} of ${name} on ${host}`), {
        kind: 'no volume',
        host,
        volume: name,
        key,
      });
    call.terminal.out(`${text}\n`);
  },
} as const satisfies LabCommand;

const seed = {
  name: 'seed',
  usage: '[SEED]',
  short: 'Print the seed, or start over with the same machines and a new seed',
  arity: atMost(1),
  run: ({ args, session, terminal }) => {
    const [newSeed] = args;
    if (newSeed === undefined) terminal.out(`${plainSeed(session.beginning.seed)}\n`);
    else if (newSeed === '')
      throw failureWith(
        { kind: 'invalid value', value: newSeed, expected: { example: '7' } },
        'the seed must not be empty',
      );
    else session.reset({ ...session.beginning, seed: newSeed });
  },
} as const satisfies LabCommand;

const balancer = {
  name: 'balancer',
  usage: 'NAME NODE:PORT [NODE:PORT...]',
  short: 'Add an external load balancer in front of published ports',
  long: 'The load balancer runs health checks on its backends. It listens on NAME:80 by default. A load balancer that already has this name is replaced.',
  arity: atLeast(2),
  flags: [
    { name: 'port', kind: integerRange(1, 65_535), usage: 'Port to listen on', defaultValue: '80' },
    {
      name: 'health-interval',
      kind: positiveDuration,
      usage: 'Time between health checks',
      defaultValue: '2s',
    },
    {
      name: 'timeout',
      kind: positiveDuration,
      usage: 'Maximum time to wait for a response',
      defaultValue: '1s',
    },
    {
      name: 'connect-timeout',
      kind: positiveDuration,
      usage: 'Timeout for each connection attempt (default a quarter of --timeout)',
    },
    {
      name: 'rise',
      kind: integerRange(1, 1_000),
      usage: 'Consecutive successful health checks before a backend is marked up',
      defaultValue: '2',
    },
    {
      name: 'fall',
      kind: integerRange(1, 1_000),
      usage: 'Consecutive failed health checks before a backend is marked down',
      defaultValue: '3',
    },
    {
      name: 'retries',
      kind: oneOf(...retryPolicies),
      usage:
        'Retry policy: "same" retries a failed connection to the same backend three times, like HAProxy; "next" sends a failed request to the next backend, like nginx; "none" does not retry',
      defaultValue: 'same',
    },
  ],
  run: ({ args, flags, session }) => {
    const [name = '', ...backends] = args;
    const connectTimeout = flags.ifGiven('connect-timeout', flags.text);
    setLoadBalancer(session, name, {
      port: flags.number('port'),
      backends,
      healthEvery: flags.text('health-interval'),
      timeout: flags.text('timeout'),
      ...(connectTimeout !== undefined && { connectTimeout }),
      rise: flags.number('rise'),
      fall: flags.number('fall'),
      retries: retryPolicies.find((policy) => policy === flags.text('retries')) ?? 'same',
    });
  },
} as const satisfies LabCommand;

const random = {
  name: 'random',
  usage: 'BOUND',
  short: 'Print a random integer from 0 to BOUND - 1, determined by the seed',
  arity: exactly(1),
  run: (call) => {
    const text = argument(call, 0);
    const bound = isNonNegativeInteger(text) ? Number(text) : 0;
    if (bound < 1)
      throw failureWith(
        { kind: 'invalid value', value: text, expected: { example: '10' } },
        `BOUND must be a positive integer, not ${JSON.stringify(text)}`,
      );
    call.terminal.out(`${call.session.random('script', bound)}\n`);
  },
} as const satisfies LabCommand;

export const setupCommands = [
  cluster,
  node,
  registry,
  volume,
  balancer,
  seed,
  random,
] as const satisfies readonly LabCommand[];
