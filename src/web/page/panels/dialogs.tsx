// What opens over the page: the keys, a link to copy, a name to give. Esc closes each.

import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { Branch } from '../../protocol.ts';
import { tell } from '../state/worker-link.ts';
import { texts } from '../texts/texts.ts';

type Dialog =
  | { readonly what: 'keys' }
  | { readonly what: 'link'; readonly link: string }
  | { readonly what: 'rename'; readonly branch: Branch };

const dialog = signal<Dialog | undefined>(undefined);

export function showKeys(): void {
  dialog.value = { what: 'keys' };
}

export function showLink(link: string): void {
  dialog.value = { what: 'link', link };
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
  const title = { keys: t.keys, link: t.share, rename: t.rename }[open.what];
  return (
    <Modal title={title}>
      {open.what === 'keys' ? (
        <Keys />
      ) : open.what === 'link' ? (
        <label class="field">
          {t.linkShown}
          <textarea readOnly rows={5} onFocus={(event) => event.currentTarget.select()} value={open.link} />
        </label>
      ) : (
        <Rename branch={open.branch} />
      )}
    </Modal>
  );
}

function Modal({ title, children }: { readonly title: string; readonly children: JSX.Element }): JSX.Element {
  const box = useRef<HTMLDialogElement>(null);
  useEffect(() => box.current?.showModal(), []);
  return (
    <dialog ref={box} class="dialog" aria-label={title} onClose={close}>
      <header class="row">
        <h2>{title}</h2>
        <button type="button" class="quiet" onClick={close}>
          {texts.value.close}
        </button>
      </header>
      {children}
    </dialog>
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
