// Flag types of the `docker swarm` commands: addresses, certificates, address pools and external CAs.

import type { ExternalCa } from '../../engine/api.ts';
import { quote } from '../../model/encoding/quote.ts';
import { ParseFailure } from '../../model/failure.ts';
import { formatIp, isIpv4, maskIp, parseCidr } from '../../model/networking/ip.ts';
import { readCsvFields, readCsvRecord } from '../command-line/csv.ts';
import { duration, type Flag, type FlagType, int, uint } from '../command-line/flag.ts';
import { type DockerHost, FileError } from '../process.ts';

const defaultListenAddress = '0.0.0.0:2377';

export const nodeAddress: FlagType = { name: 'node-addr', check: readListenAddress };

/**
 * Parses a listen address, filling in the default host and port.
 * @throws ParseFailure
 */
export function readListenAddress(given: string): string {
  const address = given.replace(/^tcp:\/\//, '');
  if (address === '') return defaultListenAddress;
  const [bad] = /[\s"<>\\^`{|}]/.exec(address) ?? [];
  if (bad !== undefined) {
    throw new ParseFailure(
      `parse ${quote(`tcp://${address}`)}: invalid character ${quote(bad)} in host name`,
    );
  }
  const [, host = '', port = '', path = ''] = /^(\[[^\]]*\]|[^:/]*)(?::([^/]*))?(\/.*)?$/.exec(address) ?? [];
  const [, rest = ''] = /^(?:\[[^\]]*\]|[^:/]*)(:[^/]*)?/.exec(address) ?? [];
  if (!/^(?::[0-9]*)?$/.test(rest)) {
    const shown = rest.slice(rest.lastIndexOf(':'));
    throw new ParseFailure(`parse ${quote(`tcp://${address}`)}: invalid port ${quote(shown)} after host`);
  }
  if (host.startsWith('[') && port === '') throw new ParseFailure(`invalid bind address format: ${given}`);
  return `${host === '' ? '0.0.0.0' : host}:${port === '' ? '2377' : port}${path}`;
}

export const pemFile: FlagType = {
  name: 'pem-file',
  check: (path, host) => {
    if (!isPem(host.readFile(path))) throw new ParseFailure('file contents must be in PEM format');
  },
};

function isPem(contents: string): boolean {
  return /-----BEGIN ([^-\n]*)-----\n[\s\S]*-----END \1-----/.test(contents);
}

export const externalCa: FlagType = { name: 'external-ca', check: readExternalCa };

/** `protocol=cfssl,url=https://...[,cacert=file]`. @throws ParseFailure */
export function readExternalCa(given: string, host: DockerHost): ExternalCa {
  const options = new Map<string, string>();
  let url: string | undefined;
  let protocol = '';
  let certificate = '';
  for (const field of readCsvRecord(given)) {
    const at = field.indexOf('=');
    if (at < 0) throw new ParseFailure(`invalid field '${field}' must be a key=value pair`);
    const value = field.slice(at + 1);
    switch (field.slice(0, at).toLowerCase()) {
      case 'protocol':
        protocol = value.toLowerCase();
        if (protocol !== 'cfssl') throw new ParseFailure(`unrecognized external CA protocol ${value}`);
        break;
      case 'url':
        url = value;
        break;
      case 'cacert':
        certificate = readCertificate(value, host);
        break;
      default:
        options.set(field.slice(0, at), value);
    }
  }
  if (protocol === '') throw new ParseFailure('the external-ca option needs a protocol= parameter');
  if (url === undefined) throw new ParseFailure('the external-ca option needs a url= parameter');
  const more = options.size === 0 ? {} : { Options: Object.fromEntries(options) };
  return { Protocol: protocol, URL: url, ...more, CACert: certificate };
}

function readCertificate(path: string, host: DockerHost): string {
  try {
    const contents = host.readFile(path);
    if (isPem(contents)) return contents;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new ParseFailure(`unable to read CA cert for external CA: ${error.message}`);
  }
  throw new ParseFailure('CA cert for external CA must be in PEM format');
}

export const addressPools: FlagType = {
  name: 'ipNetSlice',
  check: (given) => {
    readPools([given]);
  },
};

/**
 * Parses CIDR networks and clears their host bits. Ignores quotes and leading empty lines.
 * @throws ParseFailure
 */
export function readPools(given: readonly string[]): string[] {
  const plain = given.map((text) => text.replace(/["'`]/g, '').replace(/^(?:\r?\n)+/, ''));
  return plain.flatMap(readCsvFields).map((pool) => readPool(pool.trim()));
}

function readPool(pool: string): string {
  const cidr = parseCidr(pool);
  if (cidr === undefined) throw new ParseFailure(`invalid string being converted to CIDR: ${pool}`);
  const first = maskIp(cidr);
  return `${formatIp(first)}/${isIpv4(first) ? cidr.prefix - 96 : cidr.prefix}`;
}

/** What `swarm init` and `swarm update` can both set. */
export const specFlags: readonly Flag[] = [
  {
    name: 'cert-expiry',
    kind: duration,
    usage: 'Validity period for node certificates (ns|us|ms|s|m|h)',
    defaultValue: '2160h0m0s',
  },
  {
    name: 'dispatcher-heartbeat',
    kind: duration,
    usage: 'Dispatcher heartbeat period (ns|us|ms|s|m|h)',
    defaultValue: '5s',
  },
  {
    name: 'external-ca',
    kind: externalCa,
    usage: 'Specifications of one or more certificate signing endpoints',
  },
  {
    name: 'max-snapshots',
    kind: uint,
    usage: 'Number of additional Raft snapshots to retain',
    version: '1.25',
  },
  {
    name: 'snapshot-interval',
    kind: uint,
    usage: 'Number of log entries between Raft snapshots',
    defaultValue: '10000',
    version: '1.25',
  },
  { name: 'task-history-limit', kind: int, usage: 'Task history retention limit', defaultValue: '5' },
];
