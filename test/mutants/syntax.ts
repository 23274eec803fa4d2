// Finds the statements and conditions of a TypeScript file, with the parser that Vite ships.

import { type ESTree, parseSync, Visitor, type VisitorObject } from 'vite';

/** A part of a file that can be executed. */
export interface Site {
  /** A `body` is that of a function or a block. */
  readonly kind: 'statement' | 'condition' | 'body';
  readonly node: ESTree.Node;
  /** The names of the functions and other declarations around it, outermost first. */
  readonly scope: readonly string[];
  /** Whether it is an assertion or part of one. */
  readonly isAssertion: boolean;
}

/** Declarations are not listed, because the names that they define are needed. */
const statementTypes = [
  'BreakStatement',
  'ContinueStatement',
  'DoWhileStatement',
  'ExpressionStatement',
  'ForInStatement',
  'ForOfStatement',
  'ForStatement',
  'IfStatement',
  'LabeledStatement',
  'ReturnStatement',
  'SwitchStatement',
  'ThrowStatement',
  'TryStatement',
  'WhileStatement',
] as const;

const declarationTypes = [
  'ClassDeclaration',
  'FunctionDeclaration',
  'MethodDefinition',
  'Property',
  'VariableDeclarator',
] as const;

const otherTypes = ['ArrowFunctionExpression', 'BlockStatement', 'CallExpression', 'ConditionalExpression'];

/**
 * The sites of a file, each before those inside it.
 * @throws Error if the file has a syntax error
 */
export function sitesOf(file: string, source: string): Site[] {
  const { program, errors } = parseSync(file, source);
  if (errors[0] !== undefined) throw new Error(`${file}: ${errors[0].message}`);
  const sites: Site[] = [];
  const path: ESTree.Node[] = [];
  const enter = (node: ESTree.Node): void => {
    const parent = path.at(-1);
    path.push(node);
    const add = (kind: Site['kind'], part: ESTree.Node): void => {
      sites.push({ kind, node: part, scope: path.flatMap(nameOf), isAssertion: path.some(isAssertion) });
    };
    if (isStatement(node, parent)) add('statement', node);
    if (node.type === 'BlockStatement') add('body', node);
    if (node.type === 'ArrowFunctionExpression' && node.expression) add('body', node.body);
    if ('test' in node && node.test !== null) add('condition', node.test);
  };
  const leave = (): void => {
    path.pop();
  };
  const visitor: VisitorObject = Object.fromEntries(
    [...statementTypes, ...declarationTypes, ...otherTypes].flatMap((type) => [
      [type, enter],
      [`${type}:exit`, leave],
    ]),
  );
  new Visitor(visitor).visit(program);
  return sites.sort((a, b) => a.node.start - b.node.start || b.node.end - a.node.end);
}

/** A label and its loop are one statement. `super()` counts as a declaration, because it defines `this`. */
function isStatement(node: ESTree.Node, parent: ESTree.Node | undefined): boolean {
  if (parent?.type === 'LabeledStatement' && parent.body === node) return false;
  return statementTypes.some((type) => type === node.type) && calleeOf(node)?.type !== 'Super';
}

function isAssertion(node: ESTree.Node): boolean {
  const callee = calleeOf(node);
  return callee?.type === 'Identifier' && ['assert', 'unreachable'].includes(callee.name);
}

/** The function that a call, or a statement that consists of one, calls. */
function calleeOf(node: ESTree.Node | null): ESTree.Node | undefined {
  if (node?.type === 'ExpressionStatement') return calleeOf(node.expression);
  if (node?.type === 'ReturnStatement') return calleeOf(node.argument);
  return node?.type === 'CallExpression' ? node.callee : undefined;
}

function nameOf(node: ESTree.Node): string[] {
  const name = 'key' in node ? node.key : 'id' in node ? node.id : undefined;
  return name?.type === 'Identifier' || name?.type === 'PrivateIdentifier' ? [name.name] : [];
}
