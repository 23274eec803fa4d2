// Name resolution in a container, and `nslookup`.

import { addressInHosts } from '../../model/networking/hosts-file.ts';
import { parseIpv4 } from '../../model/networking/ip.ts';
import { unsupported } from '../../text/failure.ts';
import type { System } from '../system.ts';
import { type InstantTool, optionsOf } from './tool.ts';

/** The address that a client connects to: from `/etc/hosts`, or else the first of the DNS answer. */
export function addressOf(system: System, name: string): string | undefined {
  if (parseIpv4(name) !== undefined) return name;
  return addressInHosts(system.readFile('/etc/hosts').split('\n'), name) ?? system.host.resolve(name)[0];
}

export const nslookup: InstantTool = (system, args) => {
  const { operands } = optionsOf(
    args.filter((arg) => !/^-(?:type|query|q)=a$/i.test(arg)),
    '',
  );
  const [name = ''] = operands;
  if (name === '' || parseIpv4(name) !== undefined) throw unsupported(`look-up '${args.join(' ')}'`);
  const server = /^nameserver (\S+)/m.exec(system.readFile('/etc/resolv.conf'))?.[1];
  if (operands.some((other, at) => at > 0 && other !== server)) throw unsupported('choice of another server');
  const addresses = system.host.resolve(name);
  system.print(`Server:\t\t${server}\nAddress:\t${server}:53\n\n`);
  if (addresses.length === 0) {
    system.print(`** server can't find ${name}: NXDOMAIN\n\n`);
    return 1;
  }
  const records = addresses.map((address) => `Name:\t${name}\nAddress: ${address}\n`);
  system.print(`Non-authoritative answer:\n${records.join('')}\n`);
  return 0;
};
