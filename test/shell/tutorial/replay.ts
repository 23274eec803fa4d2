// Types the commands of a page into the lab, one after another, and puts what they print below them.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runScript } from '../../../src/run/script.ts';

/** What is typed stands in blocks for the console, after a dollar sign; the rest of such a block was printed. */
const block = /^```console\n([\s\S]*?)^```$/gm;
/** Between the outputs of two commands. */
const mark = '\u0001\n';

/** The page with what its commands print now. */
export async function replayed(page: string): Promise<string> {
  const typed = [...page.matchAll(block)].map(([, text = '']) => text.match(/^\$ .*$/gm) ?? []);
  const outputs = await outputsOf(typed.flat().map((line) => line.slice(2)));
  const blocks = typed.map((lines) => lines.map((line) => `${line}\n${outputs.shift() ?? ''}`).join(''));
  return page.replace(block, () => `\`\`\`console\n${blocks.shift() ?? ''}\`\`\``);
}

async function outputsOf(commands: readonly string[]): Promise<string[]> {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-page-'));
  const file = join(folder, 'page.sh');
  writeFileSync(file, commands.map((command) => `${command}\nprintf '\\001\\n'\n`).join(''));
  let printed = '';
  const print = (text: string): void => {
    printed += text;
  };
  try {
    await runScript(file, { seed: '1', out: print, err: print });
  } finally {
    rmSync(folder, { recursive: true });
  }
  // Columns end in blanks, which editors take away.
  return printed.split(mark).map((output) => output.replace(/ +$/gm, ''));
}
