// The syntax tree of an awk program.

/** What can be assigned to. */
export type Target =
  | { readonly kind: 'variable'; readonly name: string }
  | { readonly kind: 'element'; readonly name: string; readonly keys: readonly Expression[] }
  | { readonly kind: 'field'; readonly index: Expression };

interface Redirection {
  /** `<`, `>`, `>>`, or `|` for a command. */
  readonly mode: string;
  readonly name: Expression;
}

export type Expression =
  | Target
  | { readonly kind: 'constant'; readonly value: string | number }
  | { readonly kind: 'regex'; readonly pattern: string }
  /** In parentheses. Several items are only valid before `in` and after `print`. */
  | { readonly kind: 'group'; readonly items: readonly Expression[] }
  | { readonly kind: 'unary'; readonly operator: string; readonly operand: Expression }
  /** Concatenation has the operator `' '`. */
  | {
      readonly kind: 'binary';
      readonly operator: string;
      readonly left: Expression;
      readonly right: Expression;
    }
  | {
      readonly kind: 'conditional';
      readonly test: Expression;
      readonly yes: Expression;
      readonly no: Expression;
    }
  /** The operator is that of `+=` and its like, or empty. */
  | {
      readonly kind: 'assign';
      readonly operator: string;
      readonly target: Target;
      readonly value: Expression;
    }
  | { readonly kind: 'increment'; readonly by: number; readonly isPrefix: boolean; readonly target: Target }
  | { readonly kind: 'in'; readonly keys: readonly Expression[]; readonly name: string }
  | { readonly kind: 'call'; readonly name: string; readonly args: readonly Expression[] }
  | {
      readonly kind: 'getline';
      readonly target: Target | undefined;
      readonly source: Redirection | undefined;
    };

export type Statement =
  | { readonly kind: 'expression'; readonly expression: Expression }
  | {
      readonly kind: 'print' | 'printf';
      readonly args: readonly Expression[];
      readonly to: Redirection | undefined;
    }
  | { readonly kind: 'block'; readonly body: readonly Statement[] }
  | {
      readonly kind: 'if';
      readonly test: Expression;
      readonly yes: Statement;
      readonly no: Statement | undefined;
    }
  | {
      readonly kind: 'loop';
      readonly test: Expression | undefined;
      readonly update: Expression | undefined;
      readonly body: Statement;
      /** `do ... while`. */
      readonly testsLast: boolean;
    }
  | { readonly kind: 'for-in'; readonly variable: string; readonly name: string; readonly body: Statement }
  | { readonly kind: 'delete'; readonly name: string; readonly keys: readonly Expression[] | undefined }
  | { readonly kind: 'jump'; readonly name: string; readonly value: Expression | undefined };

export interface Rule {
  readonly pattern: Expression | undefined;
  /** The end of a range of records. */
  readonly until: Expression | undefined;
  readonly action: Statement;
}

interface AwkFunction {
  readonly parameters: readonly string[];
  readonly body: Statement;
}

export interface AwkProgram {
  readonly begin: Statement[];
  readonly rules: Rule[];
  readonly end: Statement[];
  readonly functions: Map<string, AwkFunction>;
}

export function isTarget(expression: Expression): expression is Target {
  return expression.kind === 'variable' || expression.kind === 'element' || expression.kind === 'field';
}

/** The built-in functions, with the minimum and maximum number of their arguments. */
export const builtinArities: ReadonlyMap<string, readonly [number, number]> = new Map(
  Object.entries({
    asort: [1, 2],
    asorti: [1, 2],
    close: [1, 1],
    fflush: [0, 1],
    gensub: [3, 4],
    gsub: [2, 3],
    index: [2, 2],
    int: [1, 1],
    length: [0, 1],
    match: [2, 3],
    mktime: [1, 1],
    rand: [0, 0],
    split: [2, 3],
    sprintf: [1, Number.POSITIVE_INFINITY],
    sqrt: [1, 1],
    srand: [0, 1],
    strftime: [0, 3],
    strtonum: [1, 1],
    sub: [2, 3],
    substr: [2, 3],
    system: [1, 1],
    systime: [0, 0],
    tolower: [1, 1],
    toupper: [1, 1],
  } as const),
);
