// Shows the files that the playground's `swarmlab check` dialog has tested, with the fixes that the user has applied.
// They are copies, which the user can edit and download.

import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Code } from '../editor/code.tsx';
import { checkDialog } from '../state/check.ts';
import { download } from '../state/download.ts';
import { draft, isSaved, leaveReplay } from '../state/editor.ts';
import { texts } from '../texts/texts.ts';
import { type Check, editFile, withFiles } from './run.ts';

export function Files({ check }: { readonly check: Check }): JSX.Element | null {
  const t = texts.value;
  const { request, edited, applied } = check;
  const [chosen, choose] = useState<string>();
  const files = withFiles(request.files, edited);
  const wanted = chosen ?? applied.at(-1)?.fix.files[0]?.name ?? request.path;
  const file = files.find(({ name }) => name === wanted) ?? files[0];
  if (file === undefined) return null;
  const name = file.name.replace(/.*\//, '');
  return (
    <section class="stack tight" aria-label={t.files}>
      <h3>{t.files}</h3>
      <div class="row">
        <select
          aria-label={t.fileName}
          value={file.name}
          onChange={({ currentTarget }) => choose(currentTarget.value)}
        >
          {files.map((each) => (
            <option key={each.name}>{each.name}</option>
          ))}
        </select>
        <button
          type="button"
          class="quiet"
          onClick={() => download(name, new Blob([file.text], { type: 'text/yaml' }))}
        >
          {t.check.download}
        </button>
        <button
          type="button"
          class="quiet"
          onClick={async () => {
            checkDialog.value = 'closed';
            await leaveReplay();
            // If the playground's saved file is a version of this copy, open the copy as an edit of that file.
            const versions = [...request.files, ...applied.flatMap(({ before }) => before)];
            const isOwn = versions.some((each) => each.name === file.name && isSaved(each));
            draft.value = { name, text: file.text, ...(isOwn && { of: name }) };
          }}
        >
          {t.check.toEditor}
        </button>
      </div>
      <Code file={file} label={t.fileContent} onInput={(changed) => editFile(check, changed)} />
    </section>
  );
}
