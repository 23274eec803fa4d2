// `npm run regenerate -- api`: writes the reference of each entry point from its type declarations in dist/, and a page of the
// types that they mention and do not export. The pages are committed, so that installing swarmlab needs no TypeDoc.
// With `--check`, it fails if a page is out of date instead.

import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import process from 'node:process';
import { Application, Converter, type ProjectReflection, ReflectionKind } from 'typedoc';
import type { PluginOptions } from 'typedoc-plugin-markdown';
import { apiPagePath, entryPoints, supportingTypesPath } from './contents.ts';
import { headingsOf } from './markdown.ts';
import { addSupportingTypes } from './supporting-types.ts';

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
const origin = 'Generated from the types. [Entry points](../api.md) links to the guides and examples.';

const pages = [
  ...[...entryPoints.values()].map((name) => ({ path: apiPagePath(name), title: name, lead: origin })),
  {
    path: supportingTypesPath,
    title: 'Supporting types',
    lead: `The exports mention these types. You cannot import them, and their names can change. ${origin}`,
  },
];

await generate();
// The base classes of `Lab` are not exported, so their names would mislead.
const drafts = new Map(
  pages.map(({ path, title }) => [
    basename(path),
    readFileSync(join(scratch, basename(path)), 'utf8')
      .replace(/^# .*/, `# ${title}`)
      .replace(/^#+ Inherited from\n\n.*\n\n?/gm, ''),
  ]),
);
for (const { path, lead } of pages) {
  const page = withIndex(withExactAnchors(basename(path), drafts), lead);
  if (!process.argv.includes('--check')) writeFileSync(path, page);
  else if (page !== readFileSync(path, 'utf8')) {
    process.stderr.write(`${path} is out of date: run npm run regenerate -- api\n`);
    process.exitCode = 1;
  }
}

/** Writes TypeDoc's pages to `scratch`. The first entry point that exports a type defines it, and the others link to that. */
async function generate(): Promise<void> {
  const application = await Application.bootstrapWithPlugins({
    ...layout,
    entryPoints: [...entryPoints.keys()].map((source) => source.replace(/^src(.*)\.ts$/, 'dist$1.d.ts')),
    sortEntryPoints: false,
    tsconfig: 'site/tsconfig.api.json',
    plugin: ['typedoc-plugin-markdown'],
    router: 'module',
    outputs: [{ name: 'markdown', path: scratch }],
    readme: 'none',
    disableSources: true,
    excludeExternals: true,
    excludeProtected: true,
    skipErrorChecking: true,
    groupOrder: ['Functions', 'Variables', 'Classes', 'Interfaces', 'Type Aliases', '*'],
    logLevel: 'Warn',
  });
  application.converter.on(Converter.EVENT_RESOLVE_BEGIN, (context) => {
    const { project } = context;
    addSupportingTypes(context);
    removeInheritedMethods(project);
    // TypeDoc names each page after its module.
    for (const [i, module] of (project.children ?? []).entries())
      module.name = basename(pages[i]?.path ?? '', '.md');
  });
  const project = await application.convert();
  if (project === undefined) throw new Error('the declarations cannot be read: run npm run build');
  await application.generateOutputs(project);
}

/** `CreatedLab` would repeat all of `Lab`. A method stays if its base class is not exported. */
function removeInheritedMethods(project: ProjectReflection): void {
  for (const type of project.children?.flatMap(({ children = [] }) => children) ?? []) {
    if (!type.extendedTypes?.every((base) => base.type === 'reference' && base.reflection)) continue;
    for (const member of type.getChildrenByKind(ReflectionKind.Method | ReflectionKind.Accessor))
      if (member.flags.isInherited) project.removeReflection(member);
  }
}

/** Lists the exports below the title, because outside the site a page has no outline. */
function withIndex(page: string, lead: string): string {
  const index = headingsOf(page)
    .filter(({ level }) => level === 2 || level === 3)
    .map(({ level, text, anchor }) => (level === 2 ? `\n- **${text}**` : `[${text}](#${anchor})`));
  return page.replace(/^(?=## )/m, `${lead}\n${index.join(' · ').replaceAll(' · \n', '\n')}\n\n`);
}

/** TypeDoc numbers anchors otherwise than GitHub and the site do, so a link to `Plan` could lead to `lab.plan()`. */
function withExactAnchors(file: string, all: ReadonlyMap<string, string>): string {
  const anchors = new Map(
    [...all].flatMap(([target, page]) =>
      headingsOf(page)
        .filter(({ level }) => level >= 3)
        .map(({ text, anchor }) => [`${target} ${text.replace(/\W/g, '')}`, anchor] as const)
        .reverse(),
    ),
  );
  return (all.get(file) ?? '').replace(
    /(?<=\[`?(\w+)`?\]\((\w+\.md)?#)(?!property-|type-parameter-)[\w-]+/g,
    (given, name: string, target: string = file) => anchors.get(`${target} ${name}`) ?? given,
  );
}
