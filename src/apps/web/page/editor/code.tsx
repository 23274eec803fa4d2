// A text area with line numbers. Enter keeps the indentation.

import type { JSX } from 'preact';
import type { UserFile } from '../../protocol.ts';
import { texts } from '../texts/texts.ts';

interface CodeProps {
  readonly file: UserFile;
  readonly label: string;
  readonly onInput: (file: UserFile) => void;
  readonly autofocus?: boolean;
}

export function Code({ file, label, onInput, autofocus = false }: CodeProps): JSX.Element {
  const t = texts.value;
  const lines = file.text.split('\n');
  return (
    <div class="code">
      <pre aria-hidden="true">{lines.map((_, i) => i + 1).join('\n')}</pre>
      <textarea
        autofocus={autofocus}
        aria-label={label}
        placeholder={t.filePlaceholder}
        value={file.text}
        wrap="off"
        spellcheck={false}
        autocapitalize="off"
        onScroll={({ currentTarget: { previousElementSibling, scrollTop } }) =>
          previousElementSibling?.scrollTo(0, scrollTop)
        }
        onInput={({ currentTarget }) => onInput({ ...file, text: currentTarget.value })}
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
