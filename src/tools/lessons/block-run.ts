// One run of a block of suggested commands: what it has printed, and whether it has failed.

import type { CommandFailure } from '../../lab/bash/shell.ts';
import { type CommandBlock, matchesOutput } from './lesson.ts';
import { type Moment, momentsIn } from './moments.ts';

export class BlockRun {
  readonly block: CommandBlock;
  #output = '';
  #failure: CommandFailure | undefined;

  constructor(block: CommandBlock) {
    this.block = block;
  }

  onOutput(text: string): void {
    this.#output += text;
  }

  onFailure(failure: CommandFailure): void {
    this.#failure ??= failure;
  }

  /** The first error, unless the expected output shows that the block is meant to fail. */
  get error(): string | undefined {
    if (this.#failure === undefined) return undefined;
    const lines = this.#output.trimEnd().split('\n');
    // The terminal may have shown the message in another language, so compare the original message too.
    const messageLines = this.#failure.message?.split('\n') ?? [];
    if ([...lines, ...messageLines].some((line) => this.#isExpected(line))) return undefined;
    return this.#failure.message?.trim() || lines.at(-1);
  }

  /** The timed lines of the output, up to the one that the expected output names. */
  get moments(): readonly Moment[] {
    const all = momentsIn(this.#output);
    const named = all.findLastIndex(({ text }) => this.#isExpected(text));
    return named < 0 ? all : all.slice(0, named + 1);
  }

  #isExpected(line: string): boolean {
    return this.block.expected.some(({ text }) => matchesOutput(text, line));
  }
}
