// Programs that show or change a machine's network settings: `ip`, `sysctl`, `iptables` and others. Those
// that would change addresses, links, routes or packet filters fail, and name the `lab` command to use.

import type { Call, ShellProgram } from '../../bash/shell.ts';
import type { Tool } from '../../bash/tools/tool.ts';
import { addressOf } from '../machine.ts';
import type { ProgramContext } from '../program-context.ts';

const forPorts = 'use `ufw` or `lab close-port MACHINE PORT`';
const forLinks = 'use `lab isolate MACHINE` or `lab link --mtu`';
const forRoutes = 'use `lab cut FROM TO` or `lab partition`';
const forAddresses = 'a machine keeps its address';
const forShaping = 'use `lab link` with --latency, --jitter or --loss';
export const forNames = 'a machine keeps the name that `lab node add NAME` gave it';

/** Programs that are not simulated at all, with what to use instead. */
const unsimulated: readonly (readonly [names: string, remedy: string])[] = [
  ['iptables ip6tables iptables-restore iptables-save iptables-legacy iptables-nft ipset nft', forPorts],
  ['netfilter-persistent', forPorts],
  ['ifup ifdown ethtool brctl', forLinks],
  ['netplan nmcli dhclient networkctl', forAddresses],
  ['tc', forShaping],
];

/** Kernel parameters that would change the simulated traffic, with the value that the simulation assumes. */
const fixedParameters: ReadonlyMap<string, string> = new Map([
  ['net.ipv4.ip_forward', '1'],
  ['net.ipv4.conf.all.forwarding', '1'],
  ['net.ipv4.icmp_echo_ignore_all', '0'],
  ['net.ipv4.tcp_syn_retries', '6'],
]);

/** Reports that a command is not simulated, and returns its exit code. */
export function refuse({ errors, shell }: Call, name: string, what: string, remedy: string): number {
  errors.print(`${shell.omit(name, { what: `${what} is not simulated in swarmlab`, remedy })}\n`);
  return 1;
}

export function hostNetworkPrograms({ session }: ProgramContext): readonly Tool[] {
  const addressAt = ({ shell }: Call): string => addressOf(session.swarm, shell.host);
  const gatewayAt = (call: Call): string => addressAt(call).replace(/\d+$/, '1');
  const wordsOf = ({ args }: Call): readonly string[] => args.filter((arg) => !arg.startsWith('-'));

  /** `ip -4 addr show eth0` and `ip route get 1`, which scripts use to find the machine's address. */
  const ip: ShellProgram = function* (call) {
    const own = addressAt(call);
    const [object = '', verb = 'show', target = '1.0.0.0'] = wordsOf(call).filter((word) => word !== 'inet');
    const is = (word: string, full: string): boolean => word !== '' && full.startsWith(word);
    const isQuery = ['show', 'list', 'lst', 'get'].some((full) => is(verb, full));
    const isBrief = call.args.some((arg) => /^-(?:br|brief)$/.test(arg));
    if (is(object, 'address')) {
      if (!isQuery) return refuse(call, 'ip', 'changing addresses', forAddresses);
      yield* call.output.write(
        isBrief
          ? `lo               UNKNOWN        127.0.0.1/8\neth0             UP             ${own}/24\n`
          : `2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc fq_codel state UP group default qlen 1000\n    inet ${own}/24 brd ${own.replace(/\d+$/, '255')} scope global eth0\n       valid_lft forever preferred_lft forever\n`,
      );
      return 0;
    }
    if (is(object, 'route')) {
      if (!isQuery) return refuse(call, 'ip', 'changing routes', forRoutes);
      yield* call.output.write(
        is(verb, 'get')
          ? `${target} via ${gatewayAt(call)} dev eth0 src ${own} uid 0\n    cache\n`
          : `default via ${gatewayAt(call)} dev eth0\n`,
      );
      return 0;
    }
    if (is(object, 'link')) {
      const { host } = call.shell;
      const devices = [...(session.swarm.world.hostOf(host).devices ?? [])];
      const words = wordsOf(call);
      const device = words.at(-1) ?? '';
      if (isQuery && words.slice(2).join(' ') === 'type vxlan') {
        const lineOf = (name: string, i: number): string =>
          isBrief
            ? `${name.padEnd(16)} DOWN           <BROADCAST,MULTICAST>\n`
            : `${i + 3}: ${name}: <BROADCAST,MULTICAST> mtu 1450 qdisc noop state DOWN mode DEFAULT group default\n`;
        yield* call.output.write(devices.map(lineOf).join(''));
        return 0;
      }
      if (is(verb, 'delete') && device.startsWith('vx-')) {
        if (!devices.includes(device)) {
          call.errors.print(`Cannot find device "${device}"\n`);
          return 1;
        }
        session.swarm.fault({ kind: 'delete-device', host, device });
        return 0;
      }
    }
    if (is(object, 'link') && !isQuery) return refuse(call, 'ip', 'changing links', forLinks);
    const what = 'only `ip addr`, `ip route` and `ip link show type vxlan` are supported in swarmlab';
    call.errors.print(`${call.shell.omit('ip', { what })}\n`);
    return 1;
  };

  const ifconfig: ShellProgram = function* (call) {
    const [device = 'eth0', ...settings] = wordsOf(call);
    if (settings.length > 0) return refuse(call, 'ifconfig', 'changing an interface', forLinks);
    if (device !== 'eth0') {
      call.shell.omit(`ifconfig ${device}`, {
        what: 'a machine has only eth0',
        remedy: 'use eth0, or `hostname -i`',
      });
      call.errors.print(`${device}: error fetching interface information: Device not found\n`);
      return 1;
    }
    const own = addressAt(call);
    yield* call.output.write(
      `eth0: flags=4163<UP,BROADCAST,RUNNING,MULTICAST>  mtu 1500\n        inet ${own}  netmask 255.255.255.0  broadcast ${own.replace(/\d+$/, '255')}\n\n`,
    );
    return 0;
  };

  const route: ShellProgram = function* (call) {
    if (wordsOf(call).length > 0) return refuse(call, 'route', 'changing routes', forRoutes);
    yield* call.output.write(
      `Kernel IP routing table\nDestination     Gateway         Genmask         Flags Metric Ref    Use Iface\n0.0.0.0         ${gatewayAt(call).padEnd(15)} 0.0.0.0         UG    0      0        0 eth0\n`,
    );
    return 0;
  };

  /** The simulated firewalld blocks nothing, so commands that open ports succeed without any effect. */
  const firewallCmd: ShellProgram = function* (call) {
    const isHarmless = (arg: string): boolean =>
      !arg.startsWith('-') ||
      /^(?:-q|--(?:quiet|permanent|zone|reload|complete-reload|runtime-to-permanent)(?:=.*)?)$/.test(arg) ||
      /^--add-(?:port|service|protocol|masquerade)(?:=.*)?$/.test(arg) ||
      /^--(?:state|version|list-[\w-]+|get-[\w-]+)$/.test(arg);
    const other = call.args.find((arg) => !isHarmless(arg));
    if (other !== undefined) return refuse(call, 'firewall-cmd', `'${other}'`, forPorts);
    const what = 'firewalld is not simulated and blocks nothing in swarmlab';
    call.errors.print(`${call.shell.omit('firewall-cmd', { what, remedy: forPorts })}\n`);
    yield* [];
    return 0;
  };

  /** Most kernel parameters do not affect the simulation, and are accepted. */
  const sysctl: ShellProgram = function* (call) {
    const { args, shell } = call;
    const loads = args.some((arg) => /^-\w*p|^--(?:load|system)$/.test(arg));
    const read = (path: string): readonly string[] => {
      const node = shell.files.find(shell.path(path));
      if (node?.kind === 'folder')
        return shell.files.list(shell.path(path)).flatMap((name) => read(`${path}/${name}`));
      return node?.kind === 'file' ? node.text.split('\n') : [];
    };
    const words = wordsOf(call);
    const usualFiles = ['/etc/sysctl.conf', ...(args.includes('--system') ? ['/etc/sysctl.d'] : [])];
    for (const setting of loads ? (words.length > 0 ? words : usualFiles).flatMap(read) : words) {
      const [name = '', value] = setting.split('=').map((part) => part.trim());
      const fixed = fixedParameters.get(name.replaceAll('/', '.'));
      if (name === 'kernel.hostname' && value !== undefined)
        return refuse(call, 'sysctl', 'renaming', forNames);
      if (fixed === undefined) continue;
      if (value === undefined)
        yield* call.output.write(`${args.includes('-n') ? '' : `${name} = `}${fixed}\n`);
      else if (value !== fixed) return refuse(call, 'sysctl', `${name}=${value}`, forRoutes);
    }
    return 0;
  };

  const modprobe: ShellProgram = function* (call) {
    yield* [];
    const removes = call.args.some((arg) => /^-\w*r|^--remove$/.test(arg));
    const needed = wordsOf(call).find((name) => /^(?:vxlan|ip_vs\w*|br_netfilter|bridge|veth)$/.test(name));
    return removes && needed !== undefined ? refuse(call, 'modprobe', `removing ${needed}`, forPorts) : 0;
  };

  const hostnamectl: ShellProgram = function* (call) {
    const { host } = call.shell;
    const [verb = 'status', name] = wordsOf(call);
    if (name === host && /^(?:set-)?hostname$/.test(verb)) return 0;
    if (name !== undefined || !/^(?:status|hostname)$/.test(verb)) {
      return refuse(call, 'hostnamectl', `'${verb}'`, forNames);
    }
    const isBare = verb === 'hostname' || call.args.includes('--static');
    yield* call.output.write(`${isBare ? '' : ' Static hostname: '}${host}\n`);
    return 0;
  };

  const refusing = (name: string, remedy: string): ShellProgram =>
    function* (call) {
      yield* [];
      return refuse(call, name, 'this command', remedy);
    };

  return [
    ['ip', ip],
    ['ifconfig', ifconfig],
    ['route', route],
    ['firewall-cmd', firewallCmd],
    ['sysctl', sysctl],
    ['modprobe', modprobe],
    ['hostnamectl', hostnamectl],
    ...unsimulated.flatMap(([names, remedy]) =>
      names.split(' ').map((name) => [name, refusing(name, remedy)] as const),
    ),
  ];
}
