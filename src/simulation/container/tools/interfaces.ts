// `ip` and `ifconfig`, which only show. The interfaces count no packets.

import { formatIpv4, parseIpv4 } from '../../model/networking/ip.ts';
import { ToolFailure } from '../../text/failure.ts';
import { joinLines } from '../../text/text.ts';
import type { NetworkInterface } from '../host.ts';
import { NotSimulated } from '../not-simulated.ts';
import type { System } from '../system.ts';
import { type InstantTool, optionsOf } from './tool.ts';

const loopback: NetworkInterface = {
  name: 'lo',
  index: 1,
  mac: '00:00:00:00:00:00',
  address: '127.0.0.1/8',
  mtu: 65_536,
  gateway: undefined,
};

function partsOf({
  address,
}: NetworkInterface): Readonly<Record<'own' | 'subnet' | 'broadcast' | 'mask', string>> {
  const [own = '', prefix] = address.split('/');
  const size = 2 ** (32 - Number(prefix));
  const base = Math.floor((parseIpv4(own) ?? 0) / size) * size;
  return {
    own,
    subnet: `${formatIpv4(base)}/${prefix}`,
    broadcast: formatIpv4(base + size - 1),
    mask: formatIpv4(2 ** 32 - size),
  };
}

/** All interfaces, or the one with a name. @param missing the error if there is none */
function select({ host }: System, name: string | undefined, missing: string): readonly NetworkInterface[] {
  const found = [loopback, ...host.interfaces()].filter((each) => name === undefined || each.name === name);
  if (found.length === 0) throw new ToolFailure(missing);
  return found;
}

function linkLines(link: NetworkInterface): readonly [string, string] {
  const { name, index, mac, mtu } = link;
  if (link === loopback)
    return [
      `1: lo: <LOOPBACK,UP,LOWER_UP> mtu ${mtu} qdisc noqueue qlen 1000`,
      `    link/loopback ${mac} brd ${mac}`,
    ];
  return [
    `${index}: ${name}@if${index + 1}: <BROADCAST,MULTICAST,UP,LOWER_UP,M-DOWN> mtu ${mtu} qdisc noqueue `,
    `    link/ether ${mac} brd ff:ff:ff:ff:ff:ff`,
  ];
}

/** Two lines for each address. */
function addressLines(link: NetworkInterface, onlyIpv4: boolean): readonly (readonly string[])[] {
  const lines =
    link === loopback
      ? [`inet ${link.address} scope host lo`, ...(onlyIpv4 ? [] : ['inet6 ::1/128 scope host '])]
      : [`inet ${link.address} brd ${partsOf(link).broadcast} scope global ${link.name}`];
  return lines.map((line) => [`    ${line}`, '       valid_lft forever preferred_lft forever']);
}

function routeLines(links: readonly NetworkInterface[]): readonly string[] {
  const first = links.find(({ gateway }) => gateway !== undefined);
  const ordered = links.toSorted(
    (a, b) => (parseIpv4(partsOf(a).own) ?? 0) - (parseIpv4(partsOf(b).own) ?? 0),
  );
  return [
    ...(first === undefined ? [] : [`default via ${first.gateway} dev ${first.name} `]),
    ...ordered.map(
      (link) => `${partsOf(link).subnet} dev ${link.name} scope link  src ${partsOf(link).own} `,
    ),
  ];
}

export const ip: InstantTool = (system, args) => {
  const options = optionsOf(args, '4 o', true);
  const [word = '', verb = 'show', ...rest] = options.operands;
  const object = ['address', 'route', 'link'].find((each) => word !== '' && each.startsWith(word));
  const [name, extra] = rest.slice(rest[0] === 'dev' ? 1 : 0);
  const isQuery =
    ['show', 'list', 'ls'].some((each) => each.startsWith(verb)) && !(object === 'link' && verb === 's');
  if (object === undefined || !isQuery || (object === 'route' ? name : extra) !== undefined)
    throw new NotSimulated(['ip', ...args].join(' '));
  const linesOf = (link: NetworkInterface): readonly string[] => {
    const head = linkLines(link);
    if (object === 'link') return options.has('o') ? [head.join('\\')] : head;
    const addresses = addressLines(link, options.has('4'));
    if (options.has('o')) return addresses.map((lines) => `${link.index}: ${link.name}${lines.join('\\')}`);
    return [...(options.has('4') ? head.slice(0, 1) : head), ...addresses.flat()];
  };
  const lines =
    object === 'route'
      ? routeLines(system.host.interfaces())
      : select(system, name, `can't find device '${name}'`).flatMap(linesOf);
  system.print(joinLines(lines));
  return 0;
};

export const ifconfig: InstantTool = (system, args) => {
  const [name, setting] = optionsOf(args, 'a').operands;
  if (setting !== undefined) throw new NotSimulated(`ifconfig ${args.join(' ')}`);
  const links = select(system, name, `${name}: error fetching interface information: Device not found`);
  for (const link of links.toSorted((a, b) => Number(a === loopback) - Number(b === loopback))) {
    const { own, broadcast, mask } = partsOf(link);
    const [encapsulation, address, flags] =
      link === loopback
        ? ['Local Loopback', own, 'LOOPBACK RUNNING']
        : [
            `Ethernet  HWaddr ${link.mac.toUpperCase()}`,
            `${own}  Bcast:${broadcast}`,
            'BROADCAST RUNNING MULTICAST',
          ];
    const lines = [
      `${link.name.padEnd(10)}Link encap:${encapsulation}  `,
      `inet addr:${address}  Mask:${mask}`,
      `UP ${flags}  MTU:${link.mtu}  Metric:1`,
    ];
    system.print(`${lines.join(`\n${' '.repeat(10)}`)}\n\n`);
  }
  return 0;
};
