// Checks a folder of the user's computer. Its files are read in the page, and get onto no machine.

import { fileText } from '../../../../lab/base/file-text.ts';
import { mayBeRead } from '../../../../tools/project/load/file-names.ts';
import { startCheck } from './run.ts';

const maxFileBytes = 1_000_000;

/** @param onChosen is called before the check starts */
export function chooseFolder(onChosen: () => void): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.webkitdirectory = true;
  input.addEventListener('change', () => void checkFolder([...(input.files ?? [])], onChosen));
  input.click();
}

async function checkFolder(chosen: readonly File[], onChosen: () => void): Promise<void> {
  const [folder = ''] = chosen[0]?.webkitRelativePath.split('/') ?? [];
  const pathOf = (file: File): string => file.webkitRelativePath.slice(folder.length + 1);
  const wanted = chosen.filter((file) => mayBeRead(pathOf(file)) && file.size <= maxFileBytes);
  const files = await Promise.all(
    wanted.map(async (file) => ({
      name: pathOf(file),
      text: fileText(new Uint8Array(await file.arrayBuffer())),
    })),
  );
  onChosen();
  startCheck({ folder, files, path: '.' });
}
