// Bundles the parser of just-bash without its interpreter and commands, which are nine tenths of the package.

import type { Plugin } from 'vite';

/** Each file of just-bash starts with this, which a bundler must assume to have effects. */
const requireBanner =
  /^import\{createRequire\} from"node:module";const require=createRequire\(import\.meta\.url\);/;

function isJustBash(id: string | undefined): boolean {
  return id?.includes('/node_modules/just-bash/') === true;
}

export function justBashParser(): Plugin {
  return {
    name: 'just-bash-parser',
    enforce: 'pre',
    resolveId: {
      // Of the relative imports only those of just-bash's chunks, so that our own modules never wait for this hook.
      filter: { id: /^[^./\0]|^\.\/(?:chunks\/)?[\w-]+-[A-Z\d]{8}\.js$/ },
      async handler(source, importer, { kind }) {
        if (source === 'just-bash') {
          // Its build for browsers has no `parse`.
          const browser = await this.resolve('just-bash/browser', importer);
          return browser && { id: browser.id.replace(/browser\.js$/, 'index.js'), moduleSideEffects: false };
        }
        if (!isJustBash(importer)) return null;
        // The parser needs no command, no other package and nothing of Node.js, so these imports are dropped.
        if (kind === 'dynamic-import' || !source.startsWith('.'))
          return { id: source, external: true, moduleSideEffects: false };
        const chunk = await this.resolve(source, importer);
        return chunk && { id: chunk.id, moduleSideEffects: false };
      },
    },
    transform: {
      filter: { id: /\/node_modules\/just-bash\// },
      // With `__BROWSER__`, its table of commands is never changed, and so is dropped too.
      handler: (code) => ({
        code: code.replace(requireBanner, '').replaceAll('typeof __BROWSER__>"u"||!__BROWSER__', 'false'),
        map: null,
      }),
    },
  };
}
