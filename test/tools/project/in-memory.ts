// Loads a folder that exists only in memory, as the page does.

import { inEnglish } from '../../../src/tools/project/catalogue/message.ts';
import { mayBeRead } from '../../../src/tools/project/load/file-names.ts';
import { type LoadOptions, loadProject } from '../../../src/tools/project/load/load-project.ts';
import { memoryTree } from '../../../src/tools/project/load/memory-tree.ts';
import { openStack } from '../../../src/tools/project/load/stack-file.ts';
import { stackFilesOf } from '../../../src/tools/project/project.ts';

export type Files = Readonly<Record<string, string>>;

export function loaded(files: Files, exported: Files = {}, how: Partial<LoadOptions> = {}) {
  const texts = new Map(Object.entries(files).filter(([path]) => mayBeRead(path)));
  const tree = { ...memoryTree(texts, 'infra'), variables: () => new Map(Object.entries(exported)) };
  const lines: string[] = [];
  const project = loadProject(tree, ['.'], {}, { ...how, onChoice: (more) => lines.push(...more) });
  const stacks = stackFilesOf(project).map(openStack);
  return {
    project,
    printed: lines.join('\n'),
    /** Such as `shop a.yml b.yml SITE=shop.example`. */
    stacks: stacks.map(({ stack, path, overrides = [], variables }) =>
      [
        stack,
        path,
        ...overrides.map((each) => each.path),
        ...[...variables].map((pair) => pair.join('=')),
      ].join(' '),
    ),
    skipped: (project.skipped ?? []).map(
      ({ kind, stack, reason }) => `${kind} ${stack}: ${inEnglish(reason)}`,
    ),
  };
}

/** A stack with one site, whose host name is a variable. */
export function site(name: string): string {
  return `services:
  ${name}:
    image: nginx
    deploy:
      labels: ["traefik.http.routers.${name}.rule=Host(\`$SITE\`)"]
`;
}
