// Generates the reference of each entry point from its type declarations in dist/.

import { readFileSync, writeFileSync } from 'node:fs';
import { posix } from 'node:path';
import { Application } from 'typedoc';
import type { PluginOptions } from 'typedoc-plugin-markdown';
import { entryPoints, sitePath } from './contents.ts';
import { anchorOf } from './markdown.ts';

const layout: Partial<PluginOptions> = {
  hidePageHeader: true,
  hideBreadcrumbs: true,
  useCodeBlocks: true,
  sanitizeComments: true,
  useHTMLEncodedBrackets: true,
  parametersFormat: 'table',
  interfacePropertiesFormat: 'table',
  classPropertiesFormat: 'table',
  typeAliasPropertiesFormat: 'table',
  propertyMembersFormat: 'table',
  typeDeclarationFormat: 'table',
  tableColumnSettings: { hideModifiers: true, hideInherited: true, hideOverrides: true, hideSources: true },
};

export async function writeApiReference(folder: string): Promise<void> {
  for (const [source, name] of entryPoints) {
    const page = posix.join(folder, sitePath(source));
    const application = await Application.bootstrapWithPlugins({
      ...layout,
      name,
      entryPoints: [source.replace(/^src(.*)\.ts$/, 'dist$1.d.ts')],
      tsconfig: 'site/tsconfig.api.json',
      plugin: ['typedoc-plugin-markdown'],
      router: 'module',
      outputs: [{ name: 'markdown', path: posix.dirname(page) }],
      cleanOutputDir: false,
      readme: 'none',
      disableSources: true,
      excludeExternals: true,
      skipErrorChecking: true,
      groupOrder: ['Functions', 'Variables', 'Classes', '*'],
      validation: { notExported: false },
      logLevel: 'Warn',
    });
    application.options.setValue('entryFileName', posix.basename(page));
    const project = await application.convert();
    if (project === undefined)
      throw new Error(`the declarations of ${name} cannot be read: run npm run build`);
    await application.generateOutputs(project);
    writeFileSync(page, `---\noutline: [2, 3]\n---\n\n${withPlainAnchors(readFileSync(page, 'utf8'))}`);
  }
}

/** TypeDoc numbers the anchor of `LabProperty` because of `Lab.property`, although their headings differ. */
function withPlainAnchors(page: string): string {
  const headings = Array.from(page.matchAll(/^#+ (.*)$/gm), ([, heading = '']) => anchorOf(heading));
  return page.replace(/\]\(#(\w+)-\d+\)/g, (link, anchor: string) =>
    headings.filter((each) => each === anchor).length === 1 && !page.includes(`<a id="${link.slice(3, -1)}">`)
      ? `](#${anchor})`
      : link,
  );
}
