// Leaves two things out of the package and the playground that no bundler can drop by itself: the other six generators of
// seedrandom, which is one CommonJS module, and all of package.json but the version.

import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vite';
import manifest from '../package.json' with { type: 'json' };

const manifestPath = fileURLToPath(new URL('../package.json', import.meta.url));
const generator = '\0xor128';

export function trimmedModules(): Plugin {
  return {
    name: 'trimmed-modules',
    enforce: 'pre',
    resolveId: { filter: { id: /^seedrandom$/ }, handler: () => generator },
    load: {
      filter: { id: /^\0xor128$|package\.json$/ },
      handler(id) {
        if (id === generator)
          return "import xor128 from 'seedrandom/lib/xor128.js'; export default { xor128 };";
        return id === manifestPath.replaceAll('\\', '/')
          ? JSON.stringify({ version: manifest.version })
          : null;
      },
    },
  };
}
