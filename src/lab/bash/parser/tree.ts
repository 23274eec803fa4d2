// The syntax tree of a script: plain data, which this folder makes from the lazy tree of unbash.

import type { ShellSyntaxError } from '../errors.ts';

type Node<Type extends string, Fields = unknown> = { readonly type: Type } & Readonly<Fields>;

export interface ScriptNode {
  readonly statements: Statements;
  /** What stopped the parser. Bash runs the lines before it, which are the statements. */
  readonly error?: ShellSyntaxError;
}

export type Statements = readonly StatementNode[];

/** Pipelines with operators between them. */
export interface StatementNode {
  readonly pipelines: readonly PipelineNode[];
  readonly operators: readonly ('&&' | '||')[];
  readonly background: boolean;
  readonly endsLine: boolean;
}

export interface PipelineNode {
  readonly commands: readonly CommandNode[];
  readonly negated: boolean;
  readonly timed: boolean;
}

export type Compound =
  | Node<'Group', { body: Statements }>
  | Node<'Subshell', { body: Statements }>
  | Node<'If', { clauses: readonly Clause[]; elseBody: Statements | null }>
  | Node<'While' | 'Until', Clause>
  | Node<'For' | 'Select', { variable: string; words: readonly WordNode[] | null; body: Statements }>
  | Node<'CStyleFor', { init: Arithmetic; condition: Arithmetic; update: Arithmetic; body: Statements }>
  | Node<'Case', { word: WordNode; items: readonly CaseItem[] }>
  | Node<'ArithmeticCommand', { expression: Arithmetic }>
  | Node<'ConditionalCommand', { expression: Condition; text: string }>;

interface CommandBase {
  /** Where it starts; 0 in a text that is parsed while its command runs, such as a subscript. */
  readonly line: number;
  readonly redirections: readonly Redirection[];
}

export type CompoundCommand = Compound & CommandBase;

export type CommandNode = CommandBase &
  (
    | Compound
    | Node<
        'SimpleCommand',
        { assignments: readonly Assignment[]; name: WordNode | null; args: readonly WordNode[] }
      >
    | Node<'FunctionDef', { name: string; body: CompoundCommand; sourceFile?: string }>
  );

export type Command<Type extends CommandNode['type']> = Extract<CommandNode, { type: Type }>;

export interface Clause {
  readonly condition: Statements;
  readonly body: Statements;
}

interface CaseItem {
  readonly patterns: readonly WordNode[];
  readonly body: Statements;
  /** `;;`, `;&` or `;;&`. */
  readonly terminator: string;
}

/** Bash expands the text first, and parses the result. */
export type Arithmetic = Node<'Arithmetic', { text: string }>;

export type Condition =
  | Node<'CondNot', { operand: Condition }>
  | Node<'CondAnd' | 'CondOr', { left: Condition; right: Condition }>
  | Node<'CondUnary', { operator: string; operand: WordNode }>
  | Node<'CondBinary', { operator: string; left: WordNode; right: WordNode }>;

/** It has either a `value` or an `array`. */
export interface Assignment {
  /** With its subscript, if it has one. */
  readonly name: string;
  readonly append: boolean;
  readonly value: WordNode | null;
  readonly array: readonly WordNode[] | null;
}

export interface Redirection {
  readonly fd: number | null;
  /** The name in `{name}> file`. */
  readonly fdVariable?: string;
  readonly operator: string;
  readonly target: WordNode | HereDocument;
}

interface HereDocument {
  readonly type: 'HereDoc';
  readonly delimiter: string;
  readonly quoted: boolean;
  readonly content: WordNode;
  readonly terminated: boolean;
}

export interface WordNode {
  readonly type: 'Word';
  readonly parts: readonly Part[];
  /** As written. Absent for a word that was put together from others. */
  readonly text?: string;
  /** For an argument `NAME=(...)`. */
  readonly assignment?: Assignment;
  /** For `[KEY]=VALUE` in an array. */
  readonly element?: { readonly key: WordNode; readonly append: boolean; readonly value: WordNode };
}

export type Part =
  | Node<'Literal', { value: string }>
  | Node<'SingleQuoted' | 'Escaped', { value: string }>
  | Node<'DoubleQuoted', { parts: readonly Part[] }>
  | Node<'TildeExpansion', { user: string | null }>
  | Node<'BraceExpansion', { items: readonly (Node<'Word', { word: WordNode }> | Range)[] }>
  | Node<'ParameterExpansion', { parameter: string; operation: Operation | null; lacksBraces?: true }>
  | Node<'BadSubstitution', { text: string }>
  | Node<'ArithmeticExpansion', { expression: Arithmetic }>
  | Node<'CommandSubstitution', { body: ScriptNode }>
  | Node<'ProcessSubstitution', { body: ScriptNode; direction: 'input' | 'output' }>;

export type PartOf<Type extends Part['type']> = Extract<Part, { type: Type }>;

/** Of integers or of letters. */
export type Range = Node<'Range', { start: string; end: string; step: number }>;

export type Operation =
  | Node<
      'DefaultValue' | 'AssignDefault' | 'ErrorIfUnset' | 'UseAlternative',
      { word: WordNode; checkEmpty: boolean }
    >
  | Node<'Length'>
  | Node<'Substring', { offset: Arithmetic; length: Arithmetic | null }>
  | Node<'PatternRemoval', { pattern: WordNode; side: 'prefix' | 'suffix'; greedy: boolean }>
  | Node<'PatternReplacement', { pattern: WordNode; replacement: WordNode; all: boolean }>
  | Node<'CaseModification', { operator: string; pattern: WordNode }>
  | Node<'Transform', { operator: string }>
  | Node<'Indirection', { inner: Operation | null }>
  | Node<'ArrayKeys' | 'VarNamePrefix', { list: '@' | '*' }>;
