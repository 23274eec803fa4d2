// GNU sort.

import { sorterOf } from '../../../simulation/text/sort.ts';
import { joinLines, splitLines } from '../../../simulation/text/text.ts';
import { openOutput } from '../redirect.ts';
import { tool } from './tool.ts';

const table = `b,ignore-leading-blanks d,dictionary-order f,ignore-case g,general-numeric-sort h,human-numeric-sort M,month-sort
  n,numeric-sort R,random-sort r,reverse V,version-sort k,key= t,field-separator= u,unique s,stable o,output= c,check C z,zero-terminated`;

export const sort = tool('sort', { options: table, errorStatus: 2 }, function* (call) {
  const { options, operands, shell } = call;
  const sorter = sorterOf(options, shell.system.draw);
  const terminator = options.has('z') ? '\0' : '\n';
  let lines: string[] = [];
  for (const file of operands.length === 0 ? ['-'] : operands)
    lines = lines.concat(splitLines(yield* call.read(file), terminator));
  if (options.has('c', 'C')) {
    const at = sorter.findDisorder(lines);
    if (at >= 0 && options.has('c')) call.report(`${operands[0] ?? '-'}:${at + 1}: disorder: ${lines[at]}`);
    call.status = at < 0 ? 0 : 1;
    return;
  }
  const file = options.value('o');
  yield* (file === undefined ? call.output : openOutput(shell, file, '>')).write(
    joinLines(sorter.sort(lines), terminator),
  );
});
