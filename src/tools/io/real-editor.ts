// Runs the user's text editor on a temporary copy of a simulated file.

import { type SpawnSyncReturns, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import type { EditRequest, EditResult } from '../../lab/shell/programs/editors.ts';
import { bytesOfText, textOfBytes } from '../../simulation/model/encoding/bytes.ts';

/** Tried in this order if neither `VISUAL` nor `EDITOR` is set, and the editor that the user named is missing. */
const commonEditors = ['editor', 'nano', 'vi', 'notepad'];

/**
 * Blocks until the editor exits.
 * @param env the real environment. Nothing that a simulated shell can set chooses the command
 */
export function runRealEditor({ editor, path, text }: EditRequest, env = process.env): EditResult {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-edit-'));
  // The copy keeps its name, from which editors choose a syntax.
  const file = join(folder, path.slice(path.lastIndexOf('/') + 1).replace(/[^\p{L}\p{N}._-]/gu, '_'));
  try {
    if (text !== undefined) writeFileSync(file, bytesOfText(text));
    const problem = launch(editor, file, env);
    if (problem !== undefined) return { kind: 'fail', problem };
    if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true) return { kind: 'quit' };
    const saved = textOfBytes(readFileSync(file));
    return saved === text ? { kind: 'quit' } : { kind: 'save', text: saved };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** @returns what went wrong, if anything */
function launch(editor: string, file: string, env: NodeJS.ProcessEnv): string | undefined {
  const { VISUAL, EDITOR } = env;
  const configured = VISUAL || EDITOR;
  if (configured) {
    // The variable is a command line, such as `code --wait`.
    const line = `${configured} ${process.platform === 'win32' ? '"%SWARMLAB_FILE%"' : '"$SWARMLAB_FILE"'}`;
    const run = spawnSync(line, { shell: true, stdio: 'inherit', env: { ...env, SWARMLAB_FILE: file } });
    return problemOf(configured, run);
  }
  for (const name of [editor, ...commonEditors]) {
    const run = spawnSync(name, [file], { stdio: 'inherit', env });
    if (run.error === undefined) return problemOf(name, run);
  }
  return 'no editor was found on this computer: set EDITOR before you start swarmlab';
}

function problemOf(command: string, { status, signal }: SpawnSyncReturns<Buffer>): string | undefined {
  return status === 0 ? undefined : `${command} ended with ${signal ?? `exit code ${status}`}`;
}
