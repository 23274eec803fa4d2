// The file that is open in the editor, and how files get onto the machines.

import { effect, signal } from '@preact/signals';
import { quoted } from '../../../../lab/base/shell-words.ts';
import { stackName } from '../../../../lab/base/stack-name.ts';
import { withInput } from '../../../../lab/session/plan/input.ts';
import type { UserFile } from '../../protocol.ts';
import { prompts } from './terminals.ts';
import { machinesFor, typeLine } from './typing.ts';
import { end, files, now } from './world.ts';

const draftKey = 'swarmlab.draft';

/** The editor's content, saved or not; undefined while the editor is closed. */
export const draft = signal<UserFile | undefined>(undefined);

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
  draft.value = name === undefined ? { name: exampleName, text: example } : { name, text };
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
  if (text.startsWith('#!')) draft.value = { name: unusedName('script', 'sh'), text };
  else if (/^[\w-]+:(?:\s|$)/.test(firstLine) && /^services:/m.test(text)) {
    draft.value = { name: unusedName('stack', 'yml'), text };
  } else return false;
  return true;
}

export function isSaved({ name, text }: UserFile): boolean {
  return files.value.some((file) => file.name === name && file.text === withFinalNewline(text));
}

function withFinalNewline(text: string): string {
  return text === '' || text.endsWith('\n') ? text : `${text}\n`;
}

/** The command that deploys a stack file or runs a script. */
export function commandFor(file: UserFile, path = quoted(file.name)): string | undefined {
  const stack = `docker stack deploy -d -c ${path} ${stackName(file.name)}`;
  return { stack, script: `bash ${path}`, other: undefined }[kindOf(file)];
}

/** The shell may have changed its directory. */
function pathAt(machine: string | undefined, name: string): string {
  const isHome = machine === undefined || (prompts.value.get(machine)?.endsWith(':~$ ') ?? true);
  return quoted(isHome && !name.startsWith('-') ? name : `/lab/${name}`);
}

/** Writes a file by typing a command. That makes it part of the plan, and so of reloads and links. */
export function write({ name, text }: UserFile, machine = machinesFor('cat')[0]): void {
  typeLine(withInput(`cat > ${pathAt(machine, name)}`, withFinalNewline(text)), machine);
}

/** Writes a file if necessary, then deploys or runs it. */
export function run(file: UserFile): void {
  const [machine] = machinesFor('docker');
  const command = commandFor(file, pathAt(machine, file.name));
  if (command === undefined) return;
  // The file may not have existed yet at a moment in the past.
  if (!isSaved(file) || now.value < end.value) write(file, machine);
  typeLine(command, machine);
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
