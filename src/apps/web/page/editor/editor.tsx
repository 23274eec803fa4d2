// The editor for stack files and scripts. It is loaded on demand.

import '../styles/editor.css';
import type { JSX } from 'preact';
import { isScenarioName } from '../../../../lab/base/scenario-name.ts';
import { quoted } from '../../../../lab/base/shell-words.ts';
import type { UserFile } from '../../protocol.ts';
import { chooseFolder } from '../check/folder.ts';
import { startCheck } from '../check/run.ts';
import { Modal } from '../panels/dialogs.tsx';
import { commandFor, draft, edit, isSaved, kindOf, run, unusedName, write } from '../state/editor.ts';
import { chooseFile } from '../state/files.ts';
import { files } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { Code } from './code.tsx';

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
  const kind = kindOf(file);
  const command = commandFor(file);
  const isNamed = file.name !== '';
  const all = [...files.value.filter(({ name }) => name !== file.name), file];
  const check = (path: string) => {
    saveAndClose();
    startCheck({ folder: 'stack', files: all, path });
  };
  const switchTo = (name: string) => {
    save();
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
        <button type="button" class="quiet" onClick={() => chooseFolder(saveAndClose)}>
          {t.check.openFolder}
        </button>
      </div>
      <Code
        file={file}
        label={t.fileContent}
        autofocus
        onInput={(changed) => {
          draft.value = changed;
        }}
      />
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
          <button type="button" class="button second" disabled={!isNamed} onClick={() => check(file.name)}>
            {t.check.title}
          </button>
        )}
        {kind === 'stack' && all.filter((each) => kindOf(each) === 'stack').length > 1 && (
          <button type="button" class="button second" disabled={!isNamed} onClick={() => check('.')}>
            {t.check.allFiles}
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

/** What to do with a scenario, which the page cannot run. */
function ScenarioNote({ name }: { readonly name: string }): JSX.Element | null {
  if (!isScenarioName(name)) return null;
  return (
    <p class="scenario-note" role="note">
      {texts.value.scenarioNote} <code>swarmlab play {quoted(name)}</code>
    </p>
  );
}
