// The page downloads the course without the parts that only `swarmlab learn --check` runs.

import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';

const proofs = /^<!--$[\s\S]*?^-->$/gm;
const wrongSolutions = /^```sh wrong$[\s\S]*?^```$/gm;

export function lessonTexts(): Plugin {
  return {
    name: 'lesson-texts',
    enforce: 'pre',
    load(id) {
      const [, path] = /^(.*\/docs\/lessons\/.*\.md)\?raw$/.exec(id) ?? [];
      if (path === undefined) return undefined;
      const text = readFileSync(path, 'utf8').replace(proofs, '').replace(wrongSolutions, '');
      return `export default ${JSON.stringify(text)};`;
    },
  };
}
