// The platforms of images. Images name an architecture as Go does, and nodes as their kernel does.

import { quote } from '../encoding/quote.ts';
import { ParseFailure } from '../failure.ts';
import type { Platform } from '../spec.ts';

const goNames: readonly (readonly [other: RegExp, name: string])[] = [
  [/^x86[_-]64$/, 'amd64'],
  [/^aarch64$/, 'arm64'],
  [/^arm(?:hf|el|v\d+l)$/, 'arm'],
  [/^i[36]86$/, '386'],
];

/** A 64-bit machine also runs the images of its 32-bit architecture (containerd: compare.go, Only). */
const narrowerArchitectures = new Map([
  ['amd64', '386'],
  ['arm64', 'arm'],
]);

/** The architecture as Go names it: `amd64` for `x86_64`. */
export function goArchitecture(architecture: string): string {
  return goNames.find(([other]) => other.test(architecture))?.[1] ?? architecture;
}

/** Whether an image for one of these platforms runs on a node. An empty member matches any node. */
export function runsOn(platforms: readonly Platform[], node: Platform): boolean {
  const own = goArchitecture(node.architecture);
  const supported = ['', own, narrowerArchitectures.get(own)];
  return platforms.some(
    ({ architecture, os }) =>
      (os === '' || os === node.os) && supported.includes(goArchitecture(architecture)),
  );
}

/**
 * Reads `linux/arm64/v8`, `linux/arm64`, `arm64` or `linux`. The variant is dropped, because Swarm ignores it.
 * @param own supplies the part that is left out
 * @throws ParseFailure with containerd's message (platforms.go, Parse)
 */
export function parsePlatform(text: string, own: Platform): Platform {
  const invalid = (reason: string) => new ParseFailure(`${quote(text)}: ${reason}: invalid argument`);
  if (!/^[\w.-]+(?:\/[\w.-]+){0,2}$/.test(text)) throw invalid('cannot parse platform specifier');
  const [first = '', second] = text.toLowerCase().split('/');
  if (second !== undefined) return { os: first, architecture: goArchitecture(second) };
  if (/^(?:linux|windows)$/.test(first)) return { os: first, architecture: goArchitecture(own.architecture) };
  const architecture = goArchitecture(first);
  if (!/^(?:386|amd64|arm|arm64|loong64|mips64le|ppc64le|riscv64|s390x)$/.test(architecture))
    throw invalid('unknown operating system or architecture');
  return { os: own.os, architecture };
}

/** The one of an image's platforms that a machine has: its own if it can, and otherwise the first. */
export function platformFor(platforms: readonly Platform[] | undefined, node: Platform): Platform {
  return platforms?.find((each) => runsOn([each], node)) ?? platforms?.[0] ?? node;
}
