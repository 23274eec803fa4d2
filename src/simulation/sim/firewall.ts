// A host's packet filter: an ordered list of rules and a default policy, as `ufw` keeps them. It survives
// restarts. Only incoming IPv4 traffic is filtered.

export interface Firewall {
  readonly enabled: boolean;
  /** What happens to incoming traffic that matches no rule. */
  readonly policy: 'allow' | 'deny' | 'reject';
  /** The first rule that matches decides. */
  readonly rules: readonly FirewallRule[];
}

export interface FirewallRule {
  /** `limit` admits like `allow`, and `reject` drops like `deny`. */
  readonly action: 'allow' | 'limit' | 'deny' | 'reject';
  readonly direction: 'in' | 'out' | 'fwd';
  readonly isIpv6: boolean;
  /** The source and destination: an address or a CIDR block. Empty, like the next three: any. */
  readonly from: string;
  readonly to: string;
  /** Destination ports and ranges, such as `80,443` or `6000:6007`. */
  readonly ports: string;
  readonly protocol: string;
  readonly device: string;
  /** The interface through which traffic leaves, in a rule for outgoing or routed traffic. */
  readonly outDevice?: string;
  /** The application profile that gave the ports, if any. Like the comment, it is only displayed. */
  readonly profile: string;
  readonly comment: string;
}

/** The firewall of a new machine. */
export const disabledFirewall: Firewall = { enabled: false, policy: 'deny', rules: [] };

/** The only network interface over which other hosts are reached. */
const networkDevice = 'eth0';

/** A rule that admits everything. */
export const allowAll: FirewallRule = {
  action: 'allow',
  direction: 'in',
  isIpv6: false,
  from: '',
  to: '',
  ports: '',
  protocol: '',
  device: '',
  profile: '',
  comment: '',
};

/**
 * Whether a firewall admits a new connection.
 * @param port such as `2377/tcp`
 * @param from the source address; undefined: whether any source may be admitted
 * @param to the address of the firewall's host
 */
export function admits(firewall: Firewall, port: string, from: string | undefined, to: string): boolean {
  if (!firewall.enabled) return true;
  const [number, protocol] = port.split('/');
  const rule = firewall.rules.find(
    (each) =>
      each.direction === 'in' &&
      !each.isIpv6 &&
      (each.device === '' || each.device === networkDevice) &&
      (each.protocol === '' || each.protocol === protocol) &&
      (each.ports === '' || hasPort(each.ports, Number(number))) &&
      (each.to === '' || isInBlock(to, each.to)) &&
      (each.from === '' || (from === undefined ? isAdmitting(each) : isInBlock(from, each.from))),
  );
  return rule === undefined ? firewall.policy === 'allow' : isAdmitting(rule);
}

export function isAdmitting({ action }: FirewallRule): boolean {
  return action === 'allow' || action === 'limit';
}

/** The firewall with a first rule that admits `port` from everywhere. */
export function withOpenPort(firewall: Firewall, port: string): Firewall {
  const [ports = '', protocol = ''] = port.split('/');
  const isOther = (rule: FirewallRule): boolean =>
    rule.ports !== ports ||
    rule.protocol !== protocol ||
    rule.direction !== 'in' ||
    rule.isIpv6 ||
    rule.from + rule.to + rule.device !== '';
  return { ...firewall, rules: [{ ...allowAll, ports, protocol }, ...firewall.rules.filter(isOther)] };
}

function hasPort(ports: string, port: number): boolean {
  return ports.split(',').some((range) => {
    const [first = 0, last = first] = range.split(':').map(Number);
    return port >= first && port <= last;
  });
}

/** Whether an IPv4 address is in a block such as `10.0.0.0/24`. A block without a prefix is one address. */
export function isInBlock(address: string, block: string): boolean {
  const [base = '', prefix = '32'] = block.split('/');
  const network = (text: string): number =>
    Math.floor(
      text.split('.').reduce((all, byte) => all * 256 + Number(byte), 0) / 2 ** (32 - Number(prefix)),
    );
  return network(address) === network(base);
}
