// The rule syntax of ufw 0.36, and its table of rules.

import { formatIp, maskIp, parseCidr, parseIp } from '../../../simulation/model/networking/ip.ts';
import { omissionText } from '../../../simulation/model/not-simulated.ts';
import { allowAll, type FirewallRule } from '../../../simulation/sim/firewall.ts';
import { ToolFailure } from '../../../simulation/text/failure.ts';

/** An error that ufw prints after `ERROR: `. */
export class UfwError extends ToolFailure {}

export function notSimulated(feature: string, remedy?: string): UfwError {
  const omission = {
    what: `${feature} is not simulated in swarmlab`,
    ...(remedy !== undefined && { remedy }),
  };
  return new UfwError(omissionText(omission), undefined, omission);
}

/** Application profiles, and the common names of /etc/services. */
export const profiles: ReadonlyMap<string, string> = new Map([
  ['Nginx Full', '80,443/tcp'],
  ['Nginx HTTP', '80/tcp'],
  ['Nginx HTTPS', '443/tcp'],
  ['OpenSSH', '22/tcp'],
  ['SSH', '22/tcp'],
  ['WWW', '80/tcp'],
  ['WWW Full', '80,443/tcp'],
  ['WWW Secure', '443/tcp'],
]);
const services: ReadonlyMap<string, string> = new Map([
  ['ftp', '21/tcp'],
  ['ssh', '22/tcp'],
  ['telnet', '23/tcp'],
  ['smtp', '25/tcp'],
  ['domain', '53'],
  ['http', '80/tcp'],
  ['www', '80/tcp'],
  ['ntp', '123/udp'],
  ['https', '443'],
  ['nfs', '2049'],
  ['mysql', '3306/tcp'],
  ['postgresql', '5432/tcp'],
  ['redis', '6379/tcp'],
]);

const actions = ['allow', 'deny', 'reject', 'limit'] as const;
const protocols = /^(?:tcp|udp|ah|esp|gre|vrrp|ipv6|igmp)$/;
const maxPort = 65_535;

/**
 * Parses a rule such as `allow 22/tcp` or `deny in on eth0 from 10.0.0.0/8 to any port 80 proto tcp`.
 * @returns its IPv4 and IPv6 rules, or the one that its addresses select
 * @throws UfwError
 */
export function parseRule(given: readonly string[], isRouted: boolean): readonly FirewallRule[] {
  const [first = '', ...words] = given;
  const action = actions.find((each) => each === first.toLowerCase());
  if (action === undefined || words.length === 0) throw new UfwError('Invalid syntax');
  let rule: FirewallRule = { ...allowAll, action, comment: takeComment(words) };
  for (let word = words[0]; word === 'in' || word === 'out'; word = words[0]) {
    words.shift();
    rule = { ...rule, direction: word };
    if (words[0] === 'on') rule = { ...rule, [word === 'in' ? 'device' : 'outDevice']: takeDevice(words) };
  }
  if (isRouted) rule = { ...rule, direction: 'fwd' };
  if (/^log(?:-all)?$/.test(words[0] ?? '')) words.shift();
  const [only] = words;
  if (only !== undefined && words.length === 1) return inBothFamilies({ ...rule, ...parseTarget(only) });
  return parseClauses(rule, words);
}

function takeComment(words: string[]): string {
  const at = words.indexOf('comment');
  if (at < 0) return '';
  const [, comment] = words.splice(at, 2);
  if (comment === undefined) throw new UfwError("Option 'comment' missing required argument");
  return comment;
}

function takeDevice(words: string[]): string {
  const [, device] = words.splice(0, 2);
  if (device === undefined) throw new UfwError('Invalid interface clause');
  if (device.endsWith('+')) throw notSimulated('An interface pattern');
  return device;
}

function inBothFamilies(rule: FirewallRule): readonly FirewallRule[] {
  return [rule, { ...rule, isIpv6: true }];
}

type Target = Pick<FirewallRule, 'ports' | 'protocol' | 'profile'>;

/** Parses `80`, `80,443/tcp`, a service name or an application profile. */
function parseTarget(word: string): Target {
  const [name = '', protocol = '', ...more] = word.split('/');
  if (more.length > 0) throw new UfwError('Bad port');
  if (protocol === '' && !/^[\d,:]+$/.test(name) && !services.has(name)) return parseProfile(name);
  if (protocol !== '' && !protocols.test(protocol)) throw new UfwError('Bad port');
  return parsePorts(name, protocol, 'Bad port');
}

function parseProfile(name: string): Target {
  const [profile, target] = [...profiles].find(([each]) => each.toLowerCase() === name.toLowerCase()) ?? [];
  if (profile === undefined || target === undefined) {
    throw new UfwError(`Could not find a profile matching '${name}'`);
  }
  return { ...parseTarget(target), profile };
}

function parsePorts(text: string, givenProtocol: string, badPort: string): Target {
  const [ports = '', usualProtocol = ''] = (services.get(text) ?? text).split('/');
  const protocol = givenProtocol || usualProtocol;
  const isValid = (range: string): boolean => {
    const [first = 0, last = maxPort + 1] = range.split(':').map(Number);
    return /^\d+(?::\d+)?$/.test(range) && first > 0 && first < last && (last <= maxPort || !/:/.test(range));
  };
  if (!ports.split(',').every(isValid) || (text.includes('/') && !services.has(text))) {
    throw new UfwError(badPort);
  }
  if (protocol !== '' && protocol !== 'tcp' && protocol !== 'udp') {
    throw new UfwError(`Invalid port with protocol '${protocol}'`);
  }
  if (protocol === '' && /[,:]/.test(ports)) {
    throw new UfwError("Must specify 'tcp' or 'udp' with multiple ports");
  }
  return { ports, protocol, profile: '' };
}

/** Parses the pairs of the full syntax: `proto`, `from`, `to`, and `port` or `app` after `to`. */
function parseClauses(start: FirewallRule, words: readonly string[]): readonly FirewallRule[] {
  if (words.length % 2 !== 0) throw new UfwError('Wrong number of arguments');
  const hasDevice = start.device !== '' || start.outDevice !== undefined;
  if (!words.includes('from') && !words.includes('to') && !(hasDevice && words.length === 0)) {
    throw new UfwError("Need 'to' or 'from' clause");
  }
  const clauses = new Map<string, string>();
  let side = '';
  for (let at = 0; at < words.length; at += 2) {
    const [key = '', value = ''] = words.slice(at);
    if (!/^(?:proto|from|to|port|app)$/.test(key)) throw new UfwError(`Invalid token '${key}'`);
    if (key === 'from' || key === 'to') side = key;
    else if (key !== 'proto' && side === 'from') throw notSimulated('A rule with a source port');
    else if (key !== 'proto' && side === '') throw new UfwError(`Need 'from' or 'to' with '${key}'`);
    if (clauses.has(key)) throw new UfwError('Improper rule syntax');
    clauses.set(key, value);
  }
  const protocol = clauses.get('proto')?.replace(/^any$/, '') ?? '';
  if (protocol !== '' && !protocols.test(protocol)) throw new UfwError(`Unsupported protocol '${protocol}'`);
  const [port, app] = [clauses.get('port'), clauses.get('app')];
  const target =
    app !== undefined
      ? parseProfile(app)
      : port !== undefined
        ? parsePorts(port, protocol, `Bad port '${port}'`)
        : { protocol };
  const [from = 'any', to = 'any'] = [clauses.get('from'), clauses.get('to')];
  const rule = { ...start, ...target, from: parseBlock(from, 'source'), to: parseBlock(to, 'destination') };
  const families = new Set([from, to].filter((each) => each !== 'any').map((each) => each.includes(':')));
  if (families.size > 1) throw new UfwError("Mixed IP versions for 'from' and 'to'");
  return families.size === 0 ? inBothFamilies(rule) : [{ ...rule, isIpv6: families.has(true) }];
}

/** Normalizes an address or CIDR block. Empty: any. */
function parseBlock(text: string, what: string): string {
  if (text === 'any') return '';
  if (parseIp(text) !== undefined) return text;
  const cidr = parseCidr(text);
  if (cidr === undefined) throw new UfwError(`Bad ${what} address`);
  const [, prefix] = text.split('/');
  if (prefix === '0') return '';
  return formatIp(maskIp(cidr)) + (prefix === (text.includes(':') ? '128' : '32') ? '' : `/${prefix}`);
}

/** The table of `ufw status`, from its two leading newlines on. Empty without rules. */
export function formatRules(rules: readonly FirewallRule[], style: string): string {
  if (rules.length === 0) return '';
  const isNumbered = style === 'numbered';
  const row = (to: string, action: string, from: string): string =>
    `${to.padEnd(26)} ${action.padEnd(12)}${from}`;
  const line = (rule: FirewallRule): string => {
    const direction = rule.direction === 'in' && style === '' ? '' : rule.direction;
    const [to, from] = locationsOf(rule, style === 'verbose');
    const notes = `${isNumbered && direction === 'out' ? ' (out)' : ''}${rule.comment && ` # ${rule.comment}`}`;
    return `${row(to, `${rule.action} ${direction}`.toUpperCase(), from.padEnd(26))}${notes}\n`;
  };
  const indent = isNumbered ? '     ' : '';
  const header = `${indent}${row('To', 'Action', 'From')}\n${indent}${row('--', '------', '----')}\n`;
  const groups = isNumbered
    ? [rules.map((rule, i) => `[${String(i + 1).padStart(2)}] ${line(rule)}`)]
    : ['in', 'out', 'fwd'].map((each) => rules.filter(({ direction }) => direction === each).map(line));
  const blocks = groups.filter((group) => group.length > 0).map((group) => group.join(''));
  return `\n\n${header}${blocks.join('\n')}`;
}

function locationsOf(rule: FirewallRule, isVerbose: boolean): readonly [to: string, from: string] {
  const { from, to, ports, profile, device, outDevice = '', direction } = rule;
  const protocol = rule.protocol && `/${rule.protocol}`;
  const family = rule.isIpv6 ? ' (v6)' : '';
  const anywhere = `Anywhere${ports === '' && from === to ? protocol : ''}${family}`;
  const address = (block: string): string =>
    block === '' ? anywhere : block + (ports === '' ? protocol : '');
  const service =
    profile === ''
      ? `${ports}${protocol}${from + to === '' ? family : ''}`
      : isVerbose
        ? `${ports}${protocol} (${profile}${to === '' ? family : ''})`
        : `${profile}${to === '' ? family : ''}`;
  const destination = ports === '' ? address(to) : `${to} ${service}`.trim();
  const [toDevice, fromDevice] = direction === 'fwd' ? [outDevice, device] : [device, outDevice];
  return [destination + (toDevice && ` on ${toDevice}`), address(from) + (fromDevice && ` on ${fromDevice}`)];
}
