// `npm run docs:api`: writes the reference of each entry point from its type declarations in dist/. The pages are
// committed, so that installing swarmlab needs no TypeDoc. With `--check`, it fails if a page is out of date instead.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { Application, Converter, type ProjectReflection, ReflectionKind } from 'typedoc';
import type { PluginOptions } from 'typedoc-plugin-markdown';
import { apiPagePath, entryPoints } from './contents.ts';
import { headingsOf } from './markdown.ts';

const layout: Partial<PluginOptions> = {
  hidePageHeader: true,
  hideBreadcrumbs: true,
  useCodeBlocks: true,
  expandParameters: true,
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

const scratch = 'build/api-reference';

for (const [source, name] of entryPoints) {
  const path = apiPagePath(name);
  const page = await referenceOf(source, name);
  if (!process.argv.includes('--check')) writeFileSync(path, page);
  else if (page !== readFileSync(path, 'utf8')) {
    process.stderr.write(`${path} is out of date: run npm run docs:api\n`);
    process.exitCode = 1;
  }
}

async function referenceOf(source: string, name: string): Promise<string> {
  const application = await Application.bootstrapWithPlugins({
    ...layout,
    name,
    entryPoints: [source.replace(/^src(.*)\.ts$/, 'dist$1.d.ts')],
    tsconfig: 'site/tsconfig.api.json',
    plugin: ['typedoc-plugin-markdown'],
    router: 'module',
    outputs: [{ name: 'markdown', path: scratch }],
    readme: 'none',
    disableSources: true,
    excludeExternals: true,
    skipErrorChecking: true,
    groupOrder: ['Functions', 'Variables', 'Classes', '*'],
    validation: { notExported: false },
    logLevel: 'Warn',
  });
  application.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }) => removeInheritedMethods(project));
  const project = await application.convert();
  if (project === undefined) throw new Error(`the declarations of ${name} cannot be read: run npm run build`);
  await application.generateOutputs(project);
  const page = readFileSync(join(scratch, 'README.md'), 'utf8');
  // The base classes of `Lab` are not exported, so their names would mislead.
  return withIndex(withExactAnchors(page.replace(/^#+ Inherited from\n\n`.*\n\n?/gm, '')));
}

/** `CreatedLab` would repeat all of `Lab`. A method stays if its base class is not on the page. */
function removeInheritedMethods(project: ProjectReflection): void {
  for (const type of project.children ?? []) {
    if (!type.extendedTypes?.every((base) => base.type === 'reference' && base.reflection)) continue;
    for (const member of type.getChildrenByKind(ReflectionKind.Method | ReflectionKind.Accessor))
      if (member.flags.isInherited) project.removeReflection(member);
  }
}

/** Lists the exports below the title, because outside the site a page has no outline. */
function withIndex(page: string): string {
  const index = headingsOf(page)
    .filter(({ level }) => level === 2 || level === 3)
    .map(({ level, text, anchor }) => (level === 2 ? `\n- **${text}**` : `[${text}](#${anchor})`));
  const origin = 'Generated from the types. [Entry points](../api.md) links to the guides and examples.';
  return page.replace(/^(?=## )/m, `${origin}\n${index.join(' · ').replaceAll(' · \n', '\n')}\n\n`);
}

/** TypeDoc numbers anchors otherwise than GitHub and the site do, so a link to `Plan` could lead to `lab.plan()`. */
function withExactAnchors(page: string): string {
  const anchors = new Map(
    headingsOf(page)
      .filter(({ level }) => level >= 3)
      .map(({ text, anchor }) => [text.replace(/\W/g, ''), anchor] as const)
      .reverse(),
  );
  return page.replace(
    /(?<=\[`?(\w+)`?\]\(#)(?!property-|type-parameter-)[\w-]+/g,
    (given, name: string) => anchors.get(name) ?? given,
  );
}
