// Modal dialogs: the shortcuts, a link to copy, renaming a branch, and starting over. Esc closes them.

import { signal } from '@preact/signals';
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { Branch, WorldSource } from '../../protocol.ts';
import { embedded } from '../one-file/contents.ts';
import { isLocalPage, saveOneFile } from '../one-file/save.ts';
import { begin } from '../state/begin.ts';
import { narration } from '../state/chapters.ts';
import { isFirstScreen } from '../state/first-world.ts';
import { pace, part, tab } from '../state/preferences.ts';
import { tell } from '../state/worker-link.ts';
import { branches, end, files, marks } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { ScenarioList } from './scenario-list.tsx';

type Dialog =
  | { readonly what: 'keys' }
  | { readonly what: 'scenarios'; readonly chosen?: string }
  | { readonly what: 'start over'; readonly world: WorldSource }
  | { readonly what: 'link'; readonly link: string; readonly lesson: string | undefined }
  | { readonly what: 'rename'; readonly branch: Branch };

const dialog = signal<Dialog | undefined>(undefined);

export function showKeys(): void {
  dialog.value = { what: 'keys' };
}

export function showScenarios(): void {
  dialog.value = { what: 'scenarios' };
}

export function showTour(): void {
  dialog.value = { what: 'scenarios', chosen: 'tour' };
}

export function openScenario(world: WorldSource): void {
  close();
  tab.value = 'story';
  part.value = 'picture';
  // A scenario that the user has only watched is no work to lose.
  if (
    branches.value.every((branch) => branch.narration !== undefined) &&
    end.value === narration.value?.chapters.at(-1)?.to
  )
    beginRunning(world);
  else startOver(world);
}

export function showLink(link: string, lesson: string | undefined): void {
  dialog.value = { what: 'link', link, lesson };
}

export function renameBranch(branch: Branch): void {
  dialog.value = { what: 'rename', branch };
}

/** Replaces the world. Asks first if the user has done anything in the current one. */
export function startOver(world: WorldSource): void {
  const hasHistory = marks.value.timelineEvents.length > 0 && !isFirstScreen.value;
  const hasWork = branches.value.length > 1 || files.value.length > 0 || hasHistory;
  if (hasWork) dialog.value = { what: 'start over', world };
  else beginRunning(world);
}

function beginRunning(world: WorldSource): void {
  // The speed comes first, because a scenario pauses at its start.
  tell({ kind: 'speed', speed: pace.value });
  begin(world);
}

function close(): void {
  dialog.value = undefined;
}

export function Dialogs(): JSX.Element | null {
  const open = dialog.value;
  if (open === undefined) return null;
  const t = texts.value;
  const title = {
    keys: t.keys,
    scenarios: t.scenarios.title,
    link: t.share,
    rename: t.rename,
    'start over': t.startOverQuestion,
  }[open.what];
  return (
    <Modal title={title} closeLabel={open.what === 'start over' ? t.cancel : t.close} onClose={close}>
      {open.what === 'keys' ? (
        <>
          <Keys />
          <Licenses />
        </>
      ) : open.what === 'scenarios' ? (
        <ScenarioList chosen={open.chosen} onChoose={openScenario} />
      ) : open.what === 'start over' ? (
        <StartOver world={open.world} />
      ) : open.what === 'link' ? (
        <Link {...open} />
      ) : (
        <Rename branch={open.branch} />
      )}
    </Modal>
  );
}

interface ModalProps {
  readonly title: string;
  readonly class?: string;
  readonly closeLabel: string;
  /** Called for the close button and for Esc. */
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

export function Modal({ title, class: kind = '', closeLabel, onClose, children }: ModalProps): JSX.Element {
  const box = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    const opener = document.activeElement;
    box.current?.showModal();
    return () => {
      // The browser restores the focus only when a dialog is closed, not when it is removed.
      if (opener instanceof HTMLElement) queueMicrotask(() => opener.focus());
    };
  }, []);
  return (
    <dialog ref={box} class={`dialog ${kind}`} aria-label={title} onClose={onClose}>
      <header class="row">
        <h2>{title}</h2>
        <button type="button" class="quiet" onClick={onClose}>
          {closeLabel}
        </button>
      </header>
      {children}
    </dialog>
  );
}

function StartOver({ world }: { readonly world: WorldSource }): JSX.Element {
  const t = texts.value;
  return (
    <div class="stack">
      <p class="soft">{t.startOverWarning}</p>
      <button
        type="button"
        class="button"
        onClick={() => {
          close();
          beginRunning(world);
        }}
      >
        {t.discardSwarm}
      </button>
    </div>
  );
}

function Link({ link, lesson }: Extract<Dialog, { readonly what: 'link' }>): JSX.Element {
  const t = texts.value;
  return (
    <div class="stack">
      <label class="field">
        {t.linkShown}
        <textarea readOnly rows={5} onFocus={(event) => event.currentTarget.select()} value={link} />
      </label>
      {isLocalPage() && (
        <>
          <p class="soft">{t.localLink}</p>
          <button type="button" class="button" onClick={() => void saveOneFile(lesson).then(close)}>
            {t.downloadOneFile}
          </button>
        </>
      )}
    </div>
  );
}

/** The served page has its licenses in a file beside it. */
function Licenses(): JSX.Element | null {
  const text = embedded('licenses');
  if (text === undefined) return null;
  return (
    <details class="licenses">
      <summary>{texts.value.licenses}</summary>
      <pre>{text}</pre>
    </details>
  );
}

function Keys(): JSX.Element {
  return (
    <dl class="key-list">
      {texts.value.keyList.map(([keys, does]) => (
        <div key={keys}>
          <dt>
            {keys.split(' ').map((key) => (
              <kbd key={key}>{key}</kbd>
            ))}
          </dt>
          <dd>{does}</dd>
        </div>
      ))}
    </dl>
  );
}

function Rename({ branch }: { readonly branch: Branch }): JSX.Element {
  const t = texts.value;
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => input.current?.select(), []);
  return (
    <form
      class="stack"
      onSubmit={(event) => {
        event.preventDefault();
        const name = input.current?.value.trim() ?? '';
        if (name !== '') tell({ kind: 'rename', branch: branch.id, name });
        close();
      }}
    >
      <label class="field">
        {t.nameOfBranch}
        <input ref={input} maxLength={60} value={branch.name} />
      </label>
      <button type="submit" class="button">
        {t.rename}
      </button>
    </form>
  );
}
