// The initial heap of a Java program, from its options.

import { parseBytes } from '../encoding/size.ts';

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
