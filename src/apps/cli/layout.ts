// The layout of a report on a stream of this process.

import { type Layout, plainLayout } from '../../tools/brief/text.ts';
import { columnsOf, painter } from '../../tools/io/output.ts';

export function layoutOf(stream: NodeJS.WriteStream): Layout {
  return { paint: painter(stream), columns: columnsOf(stream) ?? plainLayout.columns };
}
