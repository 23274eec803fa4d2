// `head`, `tail` and `dd`.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { parseCopy, recordsText } from '../../../simulation/text/dd.ts';
import {
  type Amount,
  amountOf,
  splitFromEnd,
  splitFromStart,
  withCount,
} from '../../../simulation/text/head-tail.ts';
import { openOutput } from '../redirect.ts';
import type { Input, Output } from '../streams.ts';
import { forEachChunk } from './line-reader.ts';
import { type ToolCall, tool } from './tool.ts';

const options = 'n,lines= c,bytes= q,quiet,silent v,verbose';

/** Runs `copy` for each input, with a header before each if there are several. */
function* forEachInput(call: ToolCall, copy: (input: Input, amount: Amount) => Fiber<void>): Fiber<void> {
  const amount = amountOf(call.options);
  const hasHeaders = (call.options.last('q', 'v') ?? (call.operands.length > 1 ? 'v' : 'q')) === 'v';
  let gap = '';
  for (const [input, file] of call.inputs()) {
    if (hasHeaders) yield* call.output.write(`${gap}==> ${file === '-' ? 'standard input' : file} <==\n`);
    gap = '\n';
    yield* copy(input, amount);
  }
}

/** Takes up to `count` lines or bytes, and no more. @param output undefined skips them @returns how many there were */
function* copyStart(
  input: Input,
  output: Output | undefined,
  { count, inBytes }: Omit<Amount, 'sign'>,
): Fiber<number> {
  let taken = 0;
  while (taken < count) {
    const text = yield* inBytes ? input.readAvailable() : input.line();
    if (text === '') break;
    const [first, rest, length] = splitFromStart(text, { count: count - taken, inBytes });
    input.unread(rest);
    taken += length;
    if (output !== undefined) yield* output.write(first);
  }
  return taken;
}

export const head = tool('head', { options, rewrite: withCount(/^-\d+$/) }, (call) =>
  forEachInput(call, function* (input, amount) {
    if (amount.sign === '-') yield* call.output.write(splitFromEnd(yield* input.all(), amount)[0]);
    else yield* copyStart(input, call.output, amount);
  }),
);

export const tail = tool('tail', { options, rewrite: withCount(/^[-+]\d+$/) }, (call) =>
  forEachInput(call, function* (input, amount) {
    if (amount.sign !== '+') return yield* call.output.write(splitFromEnd(yield* input.all(), amount)[1]);
    yield* copyStart(input, undefined, { ...amount, count: amount.count - 1 });
    yield* forEachChunk(input, (text) => call.output.write(text));
  }),
);

export const dd = tool('dd', { options: '' }, function* (call) {
  const copy = parseCopy(call.operands);
  const { from = '-', to, skip, count, appends, status } = copy;
  const input = call.attempt(`failed to open '${from}'`, () => call.open(from));
  if (input === undefined) return;
  const output =
    to === undefined
      ? call.output
      : call.attempt(`failed to open '${to}'`, () => openOutput(call.shell, to, appends ? '>>' : '>'));
  if (output === undefined) return;
  yield* copyStart(input, undefined, { count: skip, inBytes: true });
  const bytes = yield* copyStart(input, output, { count, inBytes: true });
  const transfer =
    status === 'noxfer' ? '' : `${bytes} byte${bytes === 1 ? '' : 's'} copied, 0 s, Infinity B/s\n`;
  if (status !== 'none') call.errors.print(recordsText(copy, bytes) + transfer);
});
