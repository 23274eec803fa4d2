// Writes `licenses.md`: every package that a build bundles, with its license text. Vite's own `build.license`
// misses the packages of workers, and licenses that are part of a README.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin, Rolldown } from 'vite';

function read(folder: string, name: RegExp): string | undefined {
  const file = readdirSync(folder).find((each) => name.test(each));
  return file === undefined ? undefined : readFileSync(join(folder, file), 'utf8');
}

/** For a package that names its license and author, and ships no text. */
function standardText(license: unknown, author: unknown): string | undefined {
  if (license !== 'MIT' || typeof author !== 'string') return undefined;
  return readFileSync(new URL('mit-license.txt', import.meta.url), 'utf8').replace('AUTHOR', author);
}

function section(folder: string): string {
  const { name, version, license, author } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const text =
    read(folder, /^licen[cs]e/i) ??
    read(folder, /^readme/i)?.match(/^Copyright .*SOFTWARE\.$/ms)?.[0] ??
    standardText(license, author);
  if (text === undefined) throw new Error(`${name} has no license text, so it cannot be bundled`);
  return `## ${name} - ${version} (${license})\n\n\`\`\`\`text\n${text.trim()}\n\`\`\`\`\n`;
}

/** Two plugins: one for the build, which writes the file, and one for the builds of its workers. */
export function licenses(): { readonly build: Plugin; readonly worker: Plugin } {
  const folders = new Set<string>();
  const collect = (bundle: Rolldown.OutputBundle): void => {
    for (const chunk of Object.values(bundle)) {
      for (const [id, { renderedLength }] of Object.entries(chunk.type === 'chunk' ? chunk.modules : {})) {
        const [folder] = /^[^\0]*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id) ?? [];
        if (folder !== undefined && renderedLength > 0) folders.add(folder);
      }
    }
  };
  return {
    worker: { name: 'licenses-of-worker', generateBundle: (_, bundle) => collect(bundle) },
    build: {
      name: 'licenses',
      generateBundle(_, bundle) {
        collect(bundle);
        const sections = [...folders].map(section).sort();
        const source = ['# Licenses\n\nThese packages are bundled with swarmlab.\n', ...sections].join('\n');
        this.emitFile({ type: 'asset', fileName: 'licenses.md', source });
      },
    },
  };
}
