// Programs that describe or control a machine: `hostname -I`, `uname`, `nproc` and others. The list also
// includes the network, firewall, systemd and process tools from the neighbouring files.

import { machineNamed } from '../../../simulation/cluster/machine-named.ts';
import type { Call, ShellProgram } from '../../bash/shell.ts';
import { parseShortOptions } from '../../bash/short-options.ts';
import { addressOf } from '../machine.ts';
import type { ProgramContext } from '../program-context.ts';
import { forNames, hostNetworkPrograms, refuse } from './host-network.ts';
import { processTools } from './process-tools.ts';
import { systemdPrograms } from './systemd.ts';
import { ufwProgram } from './ufw.ts';

const kernel = '6.1.0-28-amd64';

export function machinePrograms(surroundings: ProgramContext): readonly (readonly [string, ShellProgram])[] {
  const { session } = surroundings;
  const address = (host: string): string => addressOf(session.swarm, host);
  const printing = (text: (call: Call) => string): ShellProgram =>
    function* (call) {
      yield* call.output.write(`${text(call)}\n`);
      return 0;
    };

  const hostname: ShellProgram = function* (call) {
    const { args, output, shell } = call;
    const name = args.find((arg) => !arg.startsWith('-'));
    if (name !== undefined) return name === shell.host ? 0 : refuse(call, 'hostname', 'renaming', forNames);
    const isAddress = args.some((arg) => /^-[iI]$|^--(?:all-)?ip-address(?:es)?$/.test(arg));
    yield* output.write(`${isAddress ? address(shell.host) : shell.host}\n`);
    return 0;
  };

  const uname: ShellProgram = printing(({ args, shell: { host } }) => {
    const { letters } = parseShortOptions(
      args.map((arg) => (arg === '--all' ? '-a' : arg)),
      '',
      'asnrvmpio',
    );
    const parts: readonly (readonly [string, string])[] = [
      ['s', 'Linux'],
      ['n', host],
      ['r', kernel],
      ['v', '#1 SMP PREEMPT_DYNAMIC Debian 6.1.119-1'],
      ['m', 'x86_64'],
      ['o', 'GNU/Linux'],
    ];
    const shown = parts.filter(
      ([letter]) => letters.has('a') || letters.has(letter) || (letters.size === 0 && letter === 's'),
    );
    return shown.map(([, text]) => text).join(' ');
  });

  const id: ShellProgram = printing(({ args, env }) => {
    const letters = args.filter((arg) => arg.startsWith('-')).join('');
    if (!/[ugG]/.test(letters)) return 'uid=0(root) gid=0(root) groups=0(root)';
    return letters.includes('n') ? (env.get('LOGNAME') ?? 'root') : '0';
  });

  const nproc: ShellProgram = printing(({ shell: { host } }) => {
    const config = session.swarm.world.configOf(host);
    return String(config.role === 'node' ? Math.floor(config.description.resources.nanoCpus / 1e9) : 1);
  });

  const getent: ShellProgram = function* ({ args, output }) {
    const [database, ...names] = args;
    if (database === undefined || !/^(?:ahosts(?:v4)?|hosts)$/.test(database))
      return database === undefined ? 1 : 2;
    for (const name of names) {
      const machine = machineNamed(session.swarm.world, name);
      if (machine === undefined) return 2;
      const ip = (name === machine ? address(machine) : name).padEnd(15);
      const plain = `${ip} ${machine}\n`;
      const types = ['STREAM', 'DGRAM', 'RAW'];
      const detailed = types.map((type, i) => `${ip} ${type}${i === 0 ? ` ${machine}` : ''}\n`);
      yield* output.write(database === 'hosts' ? plain : detailed.join(''));
    }
    return 0;
  };

  return [
    ['hostname', hostname],
    ['uname', uname],
    ['id', id],
    ['whoami', printing(({ env }) => env.get('LOGNAME') ?? 'root')],
    ['nproc', nproc],
    ['getent', getent],
    ...hostNetworkPrograms(surroundings),
    ['ufw', ufwProgram(surroundings)],
    ...systemdPrograms(surroundings),
    ...processTools(surroundings),
  ];
}
