// The editor for stack files and scripts. It is loaded on demand.

import '../styles/editor.css';
import type { JSX } from 'preact';
import { isScenarioName } from '../../../../lab/base/scenario-name.ts';
import { quoted } from '../../../../lab/base/shell-words.ts';
import { chooseFolder } from '../check/folder.ts';
import { newCheck } from '../check/run.ts';
import { Modal } from '../panels/dialogs.tsx';
import {
  commandFor,
  type Draft,
  deleteFile,
  draft,
  edit,
  isChanged,
  kindOf,
  run,
  saveDraft,
  savedName,
  unusedName,
} from '../state/editor.ts';
import { chooseFile } from '../state/files.ts';
import { files } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { Code } from './code.tsx';

function close(): void {
  draft.value = undefined;
}

/** Saves the file, and continues unless the user has declined to replace another one. */
function saveAnd(next: () => void): void {
  void saveDraft().then((isSaved) => isSaved && next());
}

export function Editor({ file }: { readonly file: Draft }): JSX.Element {
  const t = texts.value;
  const kind = kindOf(file);
  const command = commandFor(file);
  const isNamed = file.name !== '';
  const oldName = savedName(file);
  const others = files.value.filter(({ name }) => name !== file.name && name !== oldName);
  const all = [...others, file];
  const check = (path: string) => saveAnd(() => newCheck({ folder: 'stack', files: all, path }));
  const switchTo = (name: string) => saveAnd(() => edit(name));
  return (
    <Modal
      title={t.files}
      class="editor"
      closeLabel={isChanged(file) ? t.saveAndClose : t.close}
      onClose={() => saveAnd(close)}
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
        {others.map(({ name }) => (
          <button key={name} type="button" class="quiet" onClick={() => switchTo(name)}>
            <code>{name}</code>
          </button>
        ))}
        <button type="button" class="quiet" onClick={() => switchTo(unusedName('stack', 'yml'))}>
          {t.newFile}
        </button>
        {oldName !== undefined && (
          <button type="button" class="quiet" onClick={() => void deleteFile(oldName)}>
            {t.deleteFile}
          </button>
        )}
        <button type="button" class="quiet" onClick={chooseFile}>
          {t.openFile}
        </button>
        <button
          type="button"
          class="quiet"
          onClick={() => chooseFolder((request) => saveAnd(() => newCheck(request)))}
        >
          {t.check.openFolder}
        </button>
      </div>
      <Code
        file={file}
        label={t.fileContent}
        autofocus
        onInput={(changed) => {
          draft.value = { ...file, ...changed };
        }}
      />
      <footer class="row">
        <ScenarioNote name={file.name} />
        {command !== undefined && (
          <button type="button" class="button" disabled={!isNamed} onClick={() => void run(file)}>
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

/** Tells the user how to play a scenario file, which the page cannot run. */
function ScenarioNote({ name }: { readonly name: string }): JSX.Element | null {
  if (!isScenarioName(name)) return null;
  return (
    <p class="scenario-note" role="note">
      {texts.value.scenarioNote} <code>swarmlab play {quoted(name)}</code>
    </p>
  );
}
