// The editor for stack files and scripts. It is loaded on demand.

import '../styles/editor.css';
import { useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import type { UserFile } from '../../protocol.ts';
import { Modal } from '../panels/dialogs.tsx';
import { commandFor, draft, edit, isSaved, kindOf, run, unusedName, write } from '../state/editor.ts';
import { chooseFile } from '../state/files.ts';
import { files } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { CheckReport } from './check-report.tsx';
import { ScenarioNote } from './scenario-note.tsx';

/** A new file that is still empty does not count as changed. */
function isChanged(file: UserFile): boolean {
  return !isSaved(file) && (file.text !== '' || files.value.some(({ name }) => name === file.name));
}

function save(): void {
  const file = draft.value;
  if (file !== undefined && isChanged(file))
    write({ ...file, name: file.name || unusedName('stack', 'yml') });
}

function close(): void {
  draft.value = undefined;
}

function saveAndClose(): void {
  save();
  close();
}

export function Editor({ file }: { readonly file: UserFile }): JSX.Element {
  const t = texts.value;
  const checked = useSignal<UserFile | undefined>(undefined);
  const kind = kindOf(file);
  const command = commandFor(file);
  const isNamed = file.name !== '';
  const switchTo = (name: string) => {
    save();
    checked.value = undefined;
    edit(name);
  };
  return (
    <Modal
      title={t.files}
      class="editor"
      closeLabel={isChanged(file) ? t.saveAndClose : t.close}
      onClose={saveAndClose}
    >
      <div class="row file-row">
        <label class="field">
          <span class="unseen">{t.fileName}</span>
          <input
            value={file.name}
            maxLength={80}
            spellcheck={false}
            autocapitalize="off"
            onInput={({ currentTarget }) => {
              draft.value = { ...file, name: currentTarget.value.replaceAll('/', '') };
            }}
          />
        </label>
        {files.value
          .filter(({ name }) => name !== file.name)
          .map(({ name }) => (
            <button key={name} type="button" class="quiet" onClick={() => switchTo(name)}>
              <code>{name}</code>
            </button>
          ))}
        <button type="button" class="quiet" onClick={() => switchTo(unusedName('stack', 'yml'))}>
          {t.newFile}
        </button>
        <button
          type="button"
          class="quiet"
          onClick={() => {
            save();
            chooseFile();
          }}
        >
          {t.openFile}
        </button>
      </div>
      <div class="panes">
        <Code file={file} />
        {checked.value?.name === file.name && <CheckReport file={checked.value} />}
      </div>
      <footer class="row">
        <ScenarioNote name={file.name} />
        {command !== undefined && (
          <button
            type="button"
            class="button"
            disabled={!isNamed}
            onClick={() => {
              run(file);
              close();
            }}
          >
            {kind === 'stack' ? t.deploy : t.runScript}
          </button>
        )}
        {kind === 'stack' && (
          <button
            type="button"
            class="button second"
            onClick={() => {
              checked.value = { ...file };
            }}
          >
            {t.check}
          </button>
        )}
        {command !== undefined && <code class="command">$ {command}</code>}
        {isChanged(file) && (
          <button type="button" class="quiet discard" onClick={close}>
            {t.discard}
          </button>
        )}
      </footer>
    </Modal>
  );
}

/** A text area with line numbers. Enter keeps the indentation. */
function Code({ file }: { readonly file: UserFile }): JSX.Element {
  const t = texts.value;
  const lines = file.text.split('\n');
  return (
    <div class="code">
      <pre aria-hidden="true">{lines.map((_, i) => i + 1).join('\n')}</pre>
      <textarea
        autofocus
        aria-label={t.fileContent}
        placeholder={t.filePlaceholder}
        value={file.text}
        wrap="off"
        spellcheck={false}
        autocapitalize="off"
        onScroll={({ currentTarget: { previousElementSibling, scrollTop } }) =>
          previousElementSibling?.scrollTo(0, scrollTop)
        }
        onInput={({ currentTarget }) => {
          draft.value = { ...file, text: currentTarget.value };
        }}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || event.isComposing) return;
          const { value, selectionStart } = event.currentTarget;
          const line = value.slice(0, selectionStart).split('\n').at(-1) ?? '';
          // Unlike setting the value, `insertText` keeps the browser's undo history.
          if (document.execCommand('insertText', false, `\n${/^ */.exec(line)?.[0] ?? ''}`))
            event.preventDefault();
        }}
      />
    </div>
  );
}
