// `--publish` and `--expose` of a container.

import { quote } from '../../model/encoding/quote.ts';
import { ParseFailure } from '../../model/failure.ts';
import { splitPair } from '../../model/labels.ts';
import { readDigits } from '../service/numbers.ts';
import { type PortRange, parsePortSpec, readRange } from '../service/publish.ts';

interface PortBinding {
  readonly HostIp: string;
  readonly HostPort: string;
}

/** Both are keyed by port and protocol: `80/tcp`. */
export interface ContainerPorts {
  readonly exposed: ReadonlySet<string>;
  readonly bindings: ReadonlyMap<string, readonly PortBinding[]>;
}

/** @throws ParseFailure with docker's message */
export function parsePorts(published: readonly string[], exposed: readonly string[]): ContainerPorts {
  const bindings = new Map<string, readonly PortBinding[]>();
  for (const { address, host, target, protocol } of published.map(shortSyntax).map(parsePortSpec)) {
    for (const [i, port] of portNames(target, protocol).entries()) {
      const binding = { HostIp: address, HostPort: hostPort(host, target, i) };
      bindings.set(port, [...(bindings.get(port) ?? []), binding]);
    }
  }
  return { exposed: new Set([...bindings.keys(), ...exposed.flatMap(parseExposed)]), bindings };
}

/** A range of host ports for a single container port stays a range, from which the engine picks one. */
function hostPort(host: PortRange | undefined, target: PortRange, index: number): string {
  if (host === undefined) return '';
  return host.size > target.size ? `${host.first}-${host.first + host.size - 1}` : String(host.first + index);
}

/** Rewrites `published=8080,target=80` as `8080:80/tcp`. */
function shortSyntax(text: string): string {
  if (!text.includes('=')) return text;
  const fields = text.split(',');
  const bad = fields.find((field) => field.indexOf('=') < 1);
  if (bad !== undefined) {
    throw new ParseFailure(`invalid publish opts format (should be name=value but got '${bad}')`);
  }
  const values = new Map(fields.map(splitPair));
  return `${values.get('published') ?? ''}:${values.get('target') ?? ''}/${values.get('protocol') ?? 'tcp'}`;
}

function parseExposed(text: string): readonly string[] {
  if (text.includes(':')) throw new ParseFailure(`invalid port format for --expose: ${text}`);
  const [ports = '', protocol] = text.split('/');
  const range = readRange(ports);
  if (range !== undefined) return portNames(range, protocol || 'tcp');
  throw new ParseFailure(`invalid range format for --expose: ${text}, error: ${rangeError(ports)}`);
}

function rangeError(ports: string): string {
  if (ports === '') return 'empty string specified for ports';
  for (const part of ports.split('-').slice(0, 2)) {
    const port = readDigits(part, 10, 2 ** 16);
    if (typeof port === 'string') return `strconv.ParseUint: parsing ${quote(part)}: ${port}`;
  }
  return `invalid range specified for port: ${ports}`;
}

function portNames({ first, size }: PortRange, protocol: string): readonly string[] {
  return Array.from({ length: size }, (_, i) => `${first + i}/${protocol}`);
}
