// Parses and formats the value of `lab program --route`, which tells a simulated reverse proxy where to send
// the requests for an address. The syntax is `ADDRESS=SERVICE`, followed by options after spaces, as in
// `https://shop.example/api=api exact connect=5s`. `FixedRoute` describes the options.

import { formatDuration, parseDuration } from '../../simulation/model/duration.ts';
import { formatWebAddress } from '../../simulation/model/networking/web-address.ts';
import type { FixedRoute } from '../../simulation/model/proxy/types.ts';
import { ScenarioFailure, unlikeExample } from '../base/failure.ts';
import { parsed, webAddress } from '../base/validate.ts';

/** The `FixedRoute` field for each option without a value. */
const switches = {
  exact: 'isExact',
  caseless: 'isCaseless',
  hidden: 'isHidden',
  unknown: 'isUnknown',
} as const;
/** The `FixedRoute` field for each option of the form `name=N`. */
const numbers = { order: 'order', port: 'port', status: 'status', redirect: 'redirectsTo' } as const;

export function parseRoute(text: string): FixedRoute {
  const [first = '', ...options] = text.trim().split(/\s+/);
  const [, address = '', service] = /^(.*)=([\w.-]+)$/.exec(first) ?? [];
  if (service === undefined) throw unlikeExample('a route', 'https://shop.example=web', text);
  return Object.assign({ address: webAddress(address), service }, ...options.map(parseOption));
}

function parseOption(option: string): Partial<FixedRoute> {
  const [name = '', value] = option.split(/=(.*)/s);
  const [flag, number] = [switches, numbers].map((table) =>
    new Map<string, string>(Object.entries(table)).get(name),
  );
  if (flag !== undefined && value === undefined) return { [flag]: true };
  if (number !== undefined && /^\d+$/.test(value ?? '')) return { [number]: Number(value) };
  if (name === 'connect' && value) return { connectTimeout: parsed('connect', value, parseDuration) };
  if (name === 'pattern' && value && isSafePattern(value)) return { pattern: value };
  throw new ScenarioFailure(
    `a route cannot have ${JSON.stringify(option)}: write exact, caseless, hidden, unknown, order=N, port=N, status=N, redirect=PORT, connect=TIME, or pattern=REGEX without a repeated group`,
  );
}

/** Whether a regular expression is valid and has no repeated group, which could take exponential time. */
export function isSafePattern(pattern: string): boolean {
  try {
    return !/\)[*+{]/.test(new RegExp(pattern).source);
  } catch {
    return false;
  }
}

export function routeText(route: FixedRoute): string {
  const { address, service, pattern, connectTimeout } = route;
  return [
    `${formatWebAddress(address)}=${service}`,
    ...Object.entries(numbers).flatMap(([name, key]) =>
      route[key] === undefined ? [] : `${name}=${route[key]}`,
    ),
    ...Object.entries(switches).flatMap(([name, key]) => (route[key] ? name : [])),
    ...(pattern === undefined ? [] : [`pattern=${pattern}`]),
    ...(connectTimeout === undefined ? [] : [`connect=${formatDuration(connectTimeout)}`]),
  ].join(' ');
}
