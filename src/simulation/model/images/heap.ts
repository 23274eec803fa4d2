// The memory that a program uses: what the settings state, or else the initial heap that its Java options set.

import { parseBytes } from '../encoding/size.ts';
import type { ContainerSpec } from '../spec.ts';
import { type ImageProfile, rowOf } from './image-profile.ts';
import type { ServiceProfile } from './service-profile.ts';

/** Such as `JAVA_TOOL_OPTIONS`, `ES_JAVA_OPTS` and `KAFKA_HEAP_OPTS`, but not those for the command line tools. */
const optionsVariable =
  /^(?!\w*(?<![A-Z])(?:CLI|CLIENT)_)\w*(?:OPTS|OPTIONS|ARGS|JVM_?FLAGS|JAVA_MEM)(?:_APPEND)?=/;
const heapOption =
  /(?<=^|[\s="'])(?:-Xms|-XX:InitialHeapSize=)(\d{1,12}|\d{1,9}[kKmM]|\d{1,4}[gG])(?=$|[\s"'])/g;

/** In bytes; undefined if none is set. The last option wins, and the command line comes last. */
export function initialHeap(env: readonly string[], argv: readonly string[]): number | undefined {
  const options = [...env.filter((entry) => optionsVariable.test(entry)), ...argv].join(' ');
  const size = [...options.matchAll(heapOption)].at(-1)?.[1];
  return size === undefined ? undefined : parseBytes(size);
}

export interface MemoryUse {
  readonly bytes: number;
  /** A heap takes memory only as it is touched, and few programs touch all of it at startup. */
  readonly isGuessed: boolean;
}

/** Undefined without a figure. */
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

/** A job has no figure unless it runs a server: it often shares the image and the variables of one. */
export function serviceMemory(profile: ServiceProfile, container: ContainerSpec): MemoryUse | undefined {
  const runsNoServer = profile.ends || (profile.jobSign !== undefined && profile.writer === 'any');
  return runsNoServer ? undefined : memoryUse(profile, container);
}
