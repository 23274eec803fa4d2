// Checks a folder of the user's computer. Its files are read in the page, and get onto no machine.

import { fileText } from '../../../../lab/base/file-text.ts';
import { startCheck } from './run.ts';

/** Stack files, Dockerfiles, and the settings of swarmlab and of proxies. */
const mayBeRead = /\.(?:ya?ml|toml|conf|cfg|template|vcl|caddy)$|(?:docker|container|caddy)file/i;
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
  const wanted = chosen.filter(({ name, size }) => mayBeRead.test(name) && size <= maxFileBytes);
  const files = await Promise.all(
    wanted.map(async (file) => ({
      name: file.webkitRelativePath.slice(folder.length + 1),
      text: fileText(new Uint8Array(await file.arrayBuffer())),
    })),
  );
  onChosen();
  startCheck({ folder, files, path: '.' });
}
