// The layout of a report on a stream of this process.

import process from 'node:process';
import { type Layout, plainLayout } from '../../tools/brief/text.ts';
import { painter } from '../../tools/io/output.ts';

/** A pipe has no width, and some terminals do not report theirs. `COLUMNS` then sets it. */
export function layoutOf(stream: NodeJS.WriteStream): Layout {
  const columns = [stream.columns, Number(process.env.COLUMNS)].find((width) => width > 0);
  return { paint: painter(stream), columns: columns ?? plainLayout.columns };
}
