// The level, colours and width of a report that is printed to a stream of this process.

import { columnsOf, painter } from '../../tools/io/output.ts';
import type { TextOptions } from '../../tools/report/text.ts';

export function textOptionsOf(
  stream: NodeJS.WriteStream,
  { verbose }: { readonly verbose?: boolean | undefined },
): TextOptions {
  return { level: verbose ? 'full' : 'short', paint: painter(stream), columns: columnsOf(stream) };
}
