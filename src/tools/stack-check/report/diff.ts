// The fixes as a unified diff.

import { createTwoFilesPatch, FILE_HEADERS_ONLY } from 'diff';

/** A unified diff for `patch -p0`. Empty if the texts are equal. */
export function unifiedDiff(path: string, original: string, fixed: string): string {
  if (original === fixed) return '';
  // `patch` ends a file name at a space, unless it is quoted.
  const name = /[\s"\\]/.test(path) ? JSON.stringify(path) : path;
  const options = { context: 3, headerOptions: FILE_HEADERS_ONLY };
  return createTwoFilesPatch(name, name, original, fixed, undefined, undefined, options);
}
