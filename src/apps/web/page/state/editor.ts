// The file that is open in the editor, and how files get onto the machines.

import { effect, signal } from '@preact/signals';
import { quoted } from '../../../../lab/base/shell-words.ts';
import { stackName } from '../../../../lab/base/stack-name.ts';
import { withInput } from '../../../../lab/session/plan/input.ts';
import type { UserFile } from '../../protocol.ts';
import { pace } from './preferences.ts';
import { replace } from './replace.ts';
import { replayFocus } from './replay.ts';
import { prompts } from './terminals.ts';
import { machinesFor, typeLine } from './typing.ts';
import { shownTrial } from './views.ts';
import { tell } from './worker-link.ts';
import { branches, end, files, now, shown, swarm } from './world.ts';

const draftKey = 'swarmlab.draft';

export interface Draft extends UserFile {
  /** The name of the file that is being edited. Saving it under another name renames it. */
  readonly of?: string;
}

/** The editor's content, saved or not; undefined while the editor is closed. */
export const draft = signal<Draft | undefined>(undefined);

const exampleName = 'shop.yml';
const example = `services:
  web:
    image: nginx:1.28
    ports:
      - "8080:80"
    deploy:
      replicas: 3
  db:
    image: postgres:16
    environment: [POSTGRES_PASSWORD=example]
    volumes:
      - data:/var/lib/postgresql/data
volumes:
  data:
`;

/** Opens a file, or an empty one of that name. @param name default: the newest file, or an example stack */
export function edit(name = files.value.at(-1)?.name): void {
  const text = files.value.find((file) => file.name === name)?.text ?? '';
  draft.value = name === undefined ? { name: exampleName, text: example } : { name, text, of: name };
}

/** Like `edit`, but first leaves the replay of a trial for the user's own branch. */
export function editNewest(): void {
  void leaveReplay().then(() => edit());
}

/** The branch that was shown before the replay of a trial (one failure test of the stack check). */
let ownBranch = 0;
effect(() => {
  if (shownTrial.value === undefined) ownBranch = shown.value;
});

/** Returns to the user's branch for editing. A replay has none of the user's files, and the next replay replaces it. */
export async function leaveReplay(): Promise<void> {
  const own = branches.value[ownBranch]?.trial === undefined ? ownBranch : 0;
  if (replayFocus.value === undefined || own === shown.value) return;
  tell({ kind: 'branch', branch: own });
  tell({ kind: 'speed', speed: pace.value });
  // The worker sends the files of a branch before its first picture.
  await new Promise<void>((resolve) => {
    const stop = effect(() => {
      swarm.value;
      if (shown.peek() !== own) return;
      stop();
      resolve();
    });
  });
}

/** `stack.yml`, or `stack-2.yml` if that exists. */
export function unusedName(stem: string, extension: string): string {
  for (let i = 1; ; i++) {
    const name = `${stem}${i === 1 ? '' : `-${i}`}.${extension}`;
    if (!files.value.some((file) => file.name === name)) return name;
  }
}

export function kindOf({ name, text }: UserFile): 'stack' | 'script' | 'other' {
  if (/\.(?:ba)?sh$/i.test(name) || text.startsWith('#!')) return 'script';
  return /\.ya?ml$/i.test(name) || /^services:/m.test(text) ? 'stack' : 'other';
}

/** Opens pasted text in the editor if it is a whole stack file or script. @returns whether it was */
export function editPasted(pasted: string): boolean {
  const text = pasted.replaceAll('\r\n', '\n');
  // A command that writes a stack file, such as a here-document, does not start with a YAML key.
  const firstLine = text.split('\n').find((line) => !/^\s*(?:#|---|$)/.test(line)) ?? '';
  const isScript = text.startsWith('#!');
  if (!isScript && !(/^[\w-]+:(?:\s|$)/.test(firstLine) && /^services:/m.test(text))) return false;
  void leaveReplay().then(() => {
    draft.value = { name: isScript ? unusedName('script', 'sh') : unusedName('stack', 'yml'), text };
  });
  return true;
}

export function isSaved({ name, text }: UserFile): boolean {
  return files.value.some((file) => file.name === name && file.text === withFinalNewline(text));
}

/** The name under which a draft's file exists; undefined for a new file. */
export function savedName({ of }: Draft): string | undefined {
  return files.value.find(({ name }) => name === of)?.name;
}

/** A new file that is still empty does not count as changed. */
export function isChanged(file: Draft): boolean {
  const name = savedName(file);
  return name === undefined ? !isSaved(file) && file.text !== '' : name !== file.name || !isSaved(file);
}

function withFinalNewline(text: string): string {
  return text === '' || text.endsWith('\n') ? text : `${text}\n`;
}

/** The command that deploys a stack file or runs a script. */
export function commandFor(file: UserFile, path = quoted(file.name)): string | undefined {
  const stack = `docker stack deploy -d -c ${path} ${stackName(file.name)}`;
  return { stack, script: `bash ${path}`, other: undefined }[kindOf(file)];
}

/** The quoted path of a file for a machine's shell. It is absolute if the shell has changed its directory. */
function pathAt(machine: string | undefined, name: string): string {
  const isHome = machine === undefined || (prompts.value.get(machine)?.endsWith(':~$ ') ?? true);
  return quoted(isHome && !name.startsWith('-') ? name : `/lab/${name}`);
}

/** Writes a file by typing a command. That makes it part of the plan, and so of reloads and links. */
function write(file: Draft, machine = machinesFor('cat')[0]): void {
  const [oldName = file.name, path] = [savedName(file), pathAt(machine, file.name)];
  if (oldName !== file.name) typeLine(`mv ${pathAt(machine, oldName)} ${path}`, machine);
  typeLine(withInput(`cat > ${path}`, withFinalNewline(file.text)), machine);
}

/** Asks the user, deletes a file by typing a command, and closes the editor. @returns whether the user has agreed */
export function deleteFile(name: string): Promise<boolean> {
  const apply = (): void => {
    const [machine] = machinesFor('rm');
    typeLine(`rm ${pathAt(machine, name)}`, machine);
    draft.value = undefined;
  };
  return replace(() => ({ loss: { what: 'deletion', names: [name] }, apply }));
}

/** Writes files, and asks first if they replace others. @returns whether they were written */
export function writeFiles(written: readonly Draft[], machine?: string): Promise<boolean> {
  return replace(() => {
    const names = written
      .filter((file) => file.of !== file.name && !isSaved(file))
      .map(({ name }) => name)
      .filter((name) => files.value.some((file) => file.name === name));
    const apply = (): void => {
      for (const file of written) write(file, machine);
    };
    return { loss: names.length === 0 ? undefined : { what: 'files', names }, apply };
  });
}

/** @returns false if the user has declined to replace another file, so that the editor has to stay open */
export async function saveDraft(): Promise<boolean> {
  const file = draft.value;
  if (file === undefined || !isChanged(file)) return true;
  const name = file.name || file.of || unusedName('stack', 'yml');
  if (!(await writeFiles([{ ...file, name }]))) return false;
  draft.value = { ...file, name, of: name };
  return true;
}

/** Writes a file if necessary, then deploys or runs it, and closes the editor. */
export async function run(file: Draft): Promise<void> {
  const [machine] = machinesFor('docker');
  const command = commandFor(file, pathAt(machine, file.name));
  // Write the file again if the past is shown, because it may not have existed yet.
  const isCurrent = isSaved(file) && !isChanged(file) && now.value >= end.value;
  const isWritten = isCurrent || (await writeFiles([file], machine));
  if (command === undefined || !isWritten) return;
  typeLine(command, machine);
  draft.value = undefined;
}

/** Restores the open editor after a reload. */
export function keepDraft(): void {
  try {
    const stored = sessionStorage.getItem(draftKey);
    if (stored !== null) draft.value = JSON.parse(stored);
    effect(() => {
      if (draft.value === undefined) sessionStorage.removeItem(draftKey);
      else sessionStorage.setItem(draftKey, JSON.stringify(draft.value));
    });
  } catch {
    // Storage is not available, so a reload closes the editor.
  }
}
