// Reads a folder of the user's computer for a check. Its files get onto no machine.

import { fileText } from '../../../../lab/base/file-text.ts';
import { mayBeRead } from '../../../../tools/project/load/file-names.ts';
import type { CheckRequest } from '../../check-protocol.ts';

const maxFileBytes = 1_000_000;

export function chooseFolder(onChosen: (request: CheckRequest) => void): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.webkitdirectory = true;
  input.addEventListener('change', () => void readFolder([...(input.files ?? [])], onChosen));
  input.click();
}

async function readFolder(chosen: readonly File[], onChosen: (request: CheckRequest) => void): Promise<void> {
  const [folder = ''] = chosen[0]?.webkitRelativePath.split('/') ?? [];
  const pathOf = (file: File): string => file.webkitRelativePath.slice(folder.length + 1);
  const wanted = chosen.filter((file) => mayBeRead(pathOf(file)) && file.size <= maxFileBytes);
  const files = await Promise.all(
    wanted.map(async (file) => ({
      name: pathOf(file),
      text: fileText(new Uint8Array(await file.arrayBuffer())),
    })),
  );
  onChosen({ folder, files, path: '.' });
}
