// The memory that a program uses: what the settings state, or else the initial heap that its Java options set.

import { parseBytes } from '../encoding/size.ts';
import type { ContainerSpec } from '../spec.ts';
import { type ImageProfile, rowOf } from './image-profile.ts';
import type { ServiceProfile } from './service-profile.ts';

/** Matches variables such as `JAVA_TOOL_OPTIONS` and `KAFKA_HEAP_OPTS`, but not the variables of command line tools. */
const optionsVariable =
  /^(?!\w*(?<![A-Z])(?:CLI|CLIENT)_)\w*(?:OPTS|OPTIONS|ARGS|JVM_?FLAGS|JAVA_MEM)(?:_APPEND)?=/;
const heapOption =
  /(?<=^|[\s="'])(?:-Xms|-XX:InitialHeapSize=)(\d{1,12}|\d{1,9}[kKmM]|\d{1,4}[gG])(?=$|[\s"'])/g;

/** The initial heap in bytes, or undefined if none is set. The last option wins, and the command line comes last. */
export function initialHeap(env: readonly string[], argv: readonly string[]): number | undefined {
  const options = [...env.filter((entry) => optionsVariable.test(entry)), ...argv].join(' ');
  const size = [...options.matchAll(heapOption)].at(-1)?.[1];
  return size === undefined ? undefined : parseBytes(size);
}

export interface MemoryUse {
  readonly bytes: number;
  /** True if `bytes` is a heap that may stay untouched: a heap takes memory only as the program touches it. */
  readonly isGuessed: boolean;
}

/** The stated memory use, or else the initial heap. Undefined if there is neither. */
export function memoryUse(
  profile: ImageProfile,
  { env, command, args }: Pick<ContainerSpec, 'env' | 'command' | 'args'>,
): MemoryUse | undefined {
  const { memory } = profile.stated;
  if (memory !== undefined) return { bytes: parseBytes(memory), isGuessed: false };
  const bytes = initialHeap(env, [...command, ...args]);
  const [, sign] = /-XX:([+-])AlwaysPreTouch/.exec([...env, ...command, ...args].join(' ')) ?? [];
  const touchesHeap = sign === undefined ? rowOf(profile).touchesHeap === true : sign === '+';
  return bytes === undefined ? undefined : { bytes, isGuessed: !touchesHeap };
}

/** Like `memoryUse`, but undefined for a job without a server, which often shares a server's image and variables. */
export function serviceMemory(profile: ServiceProfile, container: ContainerSpec): MemoryUse | undefined {
  const runsNoServer = profile.ends || (profile.jobSign !== undefined && profile.writer === 'any');
  return runsNoServer ? undefined : memoryUse(profile, container);
}
