// docker swarm ca

import type { Node, Swarm, SwarmSpec, TlsInfo } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { millisecond } from '../../model/duration.ts';
import { increment } from '../../model/encoding/integer.ts';
import { sha256 } from '../../model/encoding/sha256.ts';
import { type ApiClient, fetchJson, fetchList } from '../client.ts';
import { type Command, type Invocation, noArguments } from '../command-line/command.ts';
import { bool, duration } from '../command-line/flag.ts';
import type { Flags } from '../command-line/flags.ts';
import { CommandFailure } from '../failure.ts';
import { ProgressDisplay, type ProgressMessage, plainText } from '../output/progress.ts';
import { cachedPoll } from '../polling.ts';
import type { DockerHost } from '../process.ts';
import { externalCa, pemFile } from '../swarm/flags.ts';
import { externalCas, mergeCaConfig, updateSwarm } from '../swarm/spec.ts';

export const swarmCa: Command = {
  name: 'ca',
  usage: '[OPTIONS]',
  short: 'Display and rotate the root CA',
  arity: noArguments,
  version: '1.30',
  swarm: 'manager',
  handlesInterrupt: true,
  flags: [
    {
      name: 'ca-cert',
      kind: pemFile,
      usage: 'Path to the PEM-formatted root CA certificate to use for the new cluster',
      version: '1.30',
    },
    {
      name: 'ca-key',
      kind: pemFile,
      usage: 'Path to the PEM-formatted root CA key to use for the new cluster',
      version: '1.30',
    },
    {
      name: 'cert-expiry',
      kind: duration,
      usage: 'Validity period for node certificates (ns|us|ms|s|m|h)',
      defaultValue: '2160h0m0s',
      version: '1.30',
    },
    {
      name: 'detach',
      shorthand: 'd',
      kind: bool,
      usage: 'Exit immediately instead of waiting for the root rotation to converge',
      version: '1.30',
    },
    {
      name: 'external-ca',
      kind: externalCa,
      usage: 'Specifications of one or more certificate signing endpoints',
      version: '1.30',
    },
    { name: 'quiet', shorthand: 'q', kind: bool, usage: 'Suppress progress output', version: '1.30' },
    {
      name: 'rotate',
      kind: bool,
      usage: 'Rotate the swarm CA - if no certificate or key are provided, new ones will be generated',
      version: '1.30',
    },
  ],
  run,
};

/** Flags that require `--rotate`, in the order in which docker checks them. */
const rotationFlags = ['ca-cert', 'ca-key', 'cert-expiry', 'external-ca'] as const;
const pollPeriod = 200 * millisecond;

const digestLine = { id: 'desired root digest', text: '' };
const certificatesLine = { id: '  rotated TLS certificates', text: '' };
/** The space aligns its bar with the one above. */
const rootsLine = { id: '  rotated CA certificates', text: ' ' };

function* run({ flags, client, host }: Invocation): Fiber<number> {
  const swarm = yield* fetchJson<Swarm>(client, '/swarm');
  if (!flags.on('rotate')) {
    const invalidFlag = rotationFlags.find((name) => flags.changed(name));
    if (invalidFlag !== undefined) {
      throw new CommandFailure(`\`--${invalidFlag}\` flag requires the \`--rotate\` flag to update the CA`);
    }
    host.out(trustRootText(swarm));
    return 0;
  }
  const spec: SwarmSpec = { ...swarm.Spec, CAConfig: rotatedCaConfig(swarm.Spec, flags, host) };
  yield* updateSwarm(client, swarm.Version.Index, spec);
  if (flags.on('detach')) return 0;
  yield* waitForRotation(client, host, flags.on('quiet'));
  if (flags.on('quiet')) return 0;
  host.out(trustRootText(yield* fetchJson<Swarm>(client, '/swarm')));
  return 0;
}

function trustRootText({ TLSInfo: info }: Swarm): string {
  const root = (info.TrustRoot ?? '').trim();
  if (root === '') throw new CommandFailure('No CA information available');
  return `${root}\n`;
}

/** @throws CommandFailure */
function rotatedCaConfig(spec: SwarmSpec, flags: Flags, host: DockerHost): SwarmSpec['CAConfig'] {
  const certificate = flags.changed('ca-cert') ? host.readFile(flags.text('ca-cert')) : '';
  const key = flags.changed('ca-key') ? host.readFile(flags.text('ca-key')) : '';
  if (flags.changed('external-ca') && certificate === '') {
    throw new CommandFailure(
      "rotating to an external CA requires the `--ca-cert` flag to specify the external CA's cert - to add an external CA with the current root CA certificate, use the `update` command instead",
    );
  }
  if (certificate !== '' && key === '' && !flags.changed('external-ca')) {
    throw new CommandFailure(
      'the --ca-cert flag requires that a --ca-key flag and/or --external-ca flag be provided as well',
    );
  }
  const merged = mergeCaConfig(spec, flags, externalCas(flags, host, certificate));
  if (certificate === '' && key === '') return { ...merged, ForceRotate: increment(merged.ForceRotate ?? 0) };
  return { ...merged, SigningCACert: certificate || undefined, SigningCAKey: key || undefined };
}

/** Polls until every node has a certificate from the new CA and trusts only that CA. */
function* waitForRotation(client: ApiClient, host: DockerHost, quiet: boolean): Fiber<void> {
  const display = host.columns && new ProgressDisplay(host.columns);
  const print = (...messages: readonly ProgressMessage[]): void => {
    if (!quiet) for (const message of messages) host.out(display?.draw(message) ?? plainText(message));
  };
  print(digestLine, certificatesLine, rootsLine);
  let done = false;
  const nextSwarm = cachedPoll(host, () => fetchJson<Swarm>(client, '/swarm'));
  const nextNodes = cachedPoll(host, () => fetchList<Node>(client, '/nodes'));
  for (;;) {
    const swarm = yield* nextSwarm();
    if (done) return;
    const nodes = yield* nextNodes();
    const desired = swarm.TLSInfo;
    const infos = nodes.map(({ Description }) => Description.TLSInfo);
    const renewed = infos.filter((info) => hasIssuer(info, desired)).length;
    const areAllRenewed = renewed === nodes.length && !swarm.RootRotationInProgress;
    const trusting = areAllRenewed
      ? infos.filter(({ TrustRoot }) => TrustRoot === desired.TrustRoot).length
      : 0;
    const bar = (count: number) => ({ done: count, total: nodes.length, units: 'nodes' });
    print(
      { ...digestLine, text: `sha256:${sha256(desired.TrustRoot ?? '')}` },
      { ...certificatesLine, bar: bar(renewed) },
      { ...rootsLine, bar: bar(trusting) },
    );
    done = areAllRenewed && trusting === nodes.length;
    yield* host.sleep(pollPeriod);
    if (!host.interrupted()) continue;
    if (!done) {
      print(
        { text: 'Operation continuing in background.' },
        { text: 'Use `swarmctl cluster inspect default` to check progress.' },
      );
    }
    return;
  }
}

function hasIssuer(info: TlsInfo, desired: TlsInfo): boolean {
  return (
    info.CertIssuerPublicKey === desired.CertIssuerPublicKey &&
    info.CertIssuerSubject === desired.CertIssuerSubject
  );
}

export function matchesTlsInfo(info: TlsInfo, desired: TlsInfo): boolean {
  return hasIssuer(info, desired) && info.TrustRoot === desired.TrustRoot;
}
