// Modal dialogs: the shortcuts, a link to copy, renaming a branch, building a swarm, and the question before
// work is discarded. Esc closes them.

import { signal } from '@preact/signals';
import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Branch, WorldSource } from '../../protocol.ts';
import { embedded } from '../one-file/contents.ts';
import { isLocalPage, saveOneFile } from '../one-file/save.ts';
import { openWorld } from '../state/open-world.ts';
import { part, tab } from '../state/preferences.ts';
import { question } from '../state/replace.ts';
import { tell } from '../state/worker-link.ts';
import { texts } from '../texts/texts.ts';
import { BuildSwarm } from './build-swarm.tsx';
import { ScenarioList } from './scenario-list.tsx';

type Dialog =
  | { readonly what: 'keys' }
  | { readonly what: 'build' }
  | { readonly what: 'scenarios'; readonly chosen?: string }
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
  void openWorld(world).then((isOpen) => {
    if (!isOpen) return;
    tab.value = 'story';
    part.value = 'picture';
  });
}

export function showBuildSwarm(): void {
  dialog.value = { what: 'build' };
}

function openMachines(world: WorldSource): void {
  close();
  void openWorld(world);
}

export function showLink(link: string, lesson: string | undefined): void {
  dialog.value = { what: 'link', link, lesson };
}

export function renameBranch(branch: Branch): void {
  dialog.value = { what: 'rename', branch };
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
    build: t.buildSwarm,
    link: t.share,
    rename: t.rename,
  }[open.what];
  return (
    <Modal title={title} closeLabel={t.close} onClose={close}>
      {open.what === 'keys' ? (
        <>
          <Keys />
          <Licenses />
        </>
      ) : open.what === 'scenarios' ? (
        <ScenarioList chosen={open.chosen} onChoose={openScenario} />
      ) : open.what === 'build' ? (
        <BuildSwarm onChoose={openMachines} />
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
  /** Called for the close button and for Esc. The dialog stays open until its parent removes it. */
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

export function Modal({ title, class: kind = '', closeLabel, onClose, children }: ModalProps): JSX.Element {
  const box = useRef<HTMLDialogElement>(null);
  // The browser restores the focus only when a dialog is closed, not when it is removed.
  useLayoutEffect(() => () => box.current?.close(), []);
  // A dialog that appears during the discard question waits for the answer, because it would cover the question.
  const mayOpen = question.value === undefined || kind === 'question';
  // Open in a layout effect, which runs before the next key press arrives.
  useLayoutEffect(() => {
    if (mayOpen && box.current?.open === false) showFocused(box.current);
  }, [mayOpen]);
  const onEscape = (): void => {
    if (!box.current?.isConnected) return;
    showFocused(box.current);
    onClose();
  };
  return (
    <dialog ref={box} class={`dialog ${kind}`} aria-label={title} tabIndex={-1} onClose={onEscape}>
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

/**
 * Opens a dialog, and focuses the element with `autofocus`, or else the first field, whose text is selected. A dialog
 * without a field takes the focus itself, because Space would otherwise press its close button.
 */
function showFocused(box: HTMLDialogElement): void {
  box.showModal();
  if (box.querySelector('[autofocus]') !== null) return;
  const field = box.querySelector<HTMLInputElement | HTMLTextAreaElement>('.field > :is(input, textarea)');
  (field ?? box).focus();
  field?.select();
}

/** While a dialog is open, key presses belong to it, even if the element that had the focus has been removed. */
export function isDialogOpen(): boolean {
  return document.querySelector('dialog[open]') !== null;
}

/** Asks before the user's work is discarded. It opens above any other dialog, and also during a presentation. */
export function DiscardQuestion(): JSX.Element | null {
  if (question.value === undefined) return null;
  const { loss, answer } = question.value;
  const [title, warning, confirm] = texts.value.loss(loss);
  return (
    <Modal
      key={title}
      class="question"
      title={title}
      closeLabel={texts.value.cancel}
      onClose={() => answer(false)}
    >
      <div class="stack">
        <p class="soft">{warning}</p>
        <button type="button" class="button" onClick={() => answer(true)}>
          {confirm}
        </button>
      </div>
    </Modal>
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

/** Shows the licenses that the one-file page embeds. The served page has them in a separate file. */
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
        <input ref={input} maxLength={60} defaultValue={branch.name} />
      </label>
      <button type="submit" class="button">
        {t.rename}
      </button>
    </form>
  );
}
