// Finds the tests whose cases depend on the tier, but which the full run would not select.

import { type ESTree, parseSync, Visitor } from 'vite';

/** The exports of `test/support/tiers.ts` whose values depend on the tier. */
const tierNames = ['cases', 'caseCount', 'caseSeeds', 'tierItems', 'rotated', 'isFullRun', 'isSoak'];

type Span = Pick<ESTree.Node, 'start' | 'end'>;

const contains = (outer: Span, inner: Span): boolean => outer.start <= inner.start && inner.end <= outer.end;

/** `test` in `test.each(items)`. */
function firstNameOf(node: ESTree.Node): string | undefined {
  if (node.type === 'CallExpression') return firstNameOf(node.callee);
  if (node.type === 'MemberExpression') return firstNameOf(node.object);
  return node.type === 'Identifier' ? node.name : undefined;
}

/** The calls of `test` and `describe` that read such an export, also through a variable, and lack the option of a tier. */
export function testsWithoutTier(file: string, source: string): ESTree.CallExpression[] {
  const tests: ESTree.CallExpression[] = [];
  const variables: (Span & { readonly name: string })[] = [];
  const mentions: (Span & { readonly name: string })[] = [];
  const names = new Set<string>();
  new Visitor({
    ImportDeclaration({ source: { value }, specifiers }) {
      if (!value.endsWith('/tiers.ts')) return;
      for (const { local } of specifiers) if (tierNames.includes(local.name)) names.add(local.name);
    },
    CallExpression(node) {
      const isTest = ['test', 'describe'].includes(firstNameOf(node) ?? '');
      if (isTest && node.arguments.length > 1) tests.push(node);
    },
    VariableDeclarator: ({ id, start, end }) =>
      void (id.type === 'Identifier' && variables.push({ name: id.name, start, end })),
    FunctionDeclaration: ({ id, start, end }) => void (id && variables.push({ name: id.name, start, end })),
    Identifier: (node) => void mentions.push(node),
  }).visit(parseSync(file, source).program);
  const hasTier = ({ arguments: [, options] }: ESTree.CallExpression): boolean =>
    options?.type === 'Identifier' && ['inBothTiers', 'inFullRun', 'inSoak'].includes(options.name);
  const found = new Set<ESTree.CallExpression>();
  // The loop also visits what it adds.
  for (const name of names) {
    for (const mention of mentions.filter((each) => each.name === name)) {
      const around = tests.filter((test) => contains(test, mention));
      const innermost = around.at(-1);
      const variable = variables.find((each) => contains(each, mention));
      if (innermost === undefined && variable !== undefined) names.add(variable.name);
      else if (innermost !== undefined && !around.some(hasTier)) found.add(innermost);
    }
  }
  return [...found];
}
