// Runs the commands of a Markdown page in order, and inserts their output below them.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runScript } from '../../../src/run/script.ts';

/** In a console block, commands follow a dollar sign and the other lines are output. */
const block = /^```console\n([\s\S]*?)^```$/gm;
/** Between the outputs of two commands. */
const mark = '\u0001\n';

/** Returns the page with the current output of its commands. */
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
  // Table rows end in spaces, which editors strip.
  return printed.split(mark).map((output) => output.replace(/ +$/gm, ''));
}
