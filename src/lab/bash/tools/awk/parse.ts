// Parses the rules and statements of an awk program.

import { ToolFailure } from '../../../../simulation/text/failure.ts';
import { concatenationLevel, ExpressionParser } from './parse-expression.ts';
import type { AwkProgram, Expression, Statement } from './syntax.ts';

const printRecord: Statement = { kind: 'print', args: [], to: undefined };
const statementEnds = [';', '\n', '}', ''];

export function parseProgram(text: string): AwkProgram {
  return new Parser(text).program();
}

class Parser extends ExpressionParser {
  program(): AwkProgram {
    const program: AwkProgram = { begin: [], rules: [], end: [], functions: new Map() };
    for (this.#skipSeparators(); this.token !== ''; this.#skipSeparators()) {
      if (this.accept('BEGIN')) program.begin.push(this.#block());
      else if (this.accept('END')) program.end.push(this.#block());
      else if (this.accept('function', 'func')) {
        const name = this.name();
        this.expect('(');
        const parameters = this.enclosed(')').map((item) => {
          if (item.kind !== 'variable') throw this.syntaxError();
          return item.name;
        });
        this.skipNewlines();
        program.functions.set(name, { parameters, body: this.#block() });
      } else {
        const [pattern, until] = this.token === '{' ? [] : this.list();
        const hasAction = this.token === '{';
        if (!hasAction) this.#endStatement();
        program.rules.push({ pattern, until, action: hasAction ? this.#block() : printRecord });
      }
    }
    const missing = [...this.called].find((name) => !program.functions.has(name));
    if (missing !== undefined) throw new ToolFailure(`function \`${missing}' not defined`);
    return program;
  }

  #skipSeparators(): void {
    while (this.accept('\n', ';'));
  }

  #endStatement(): void {
    if (!statementEnds.includes(this.token)) throw this.syntaxError();
    this.accept(';', '\n');
  }

  #block(): Statement {
    this.expect('{');
    const body: Statement[] = [];
    for (this.#skipSeparators(); !this.accept('}'); this.#skipSeparators()) body.push(this.#statement());
    return { kind: 'block', body };
  }

  #condition(): Expression {
    this.expect('(');
    const test = this.expression();
    this.expect(')');
    return test;
  }

  #statement(): Statement {
    this.skipNewlines();
    if (this.token === '{') return this.#block();
    if (this.accept(';')) return { kind: 'block', body: [] };
    if (this.accept('for')) return this.#for();
    if (this.accept('if')) {
      const [test, yes] = [this.#condition(), this.#statement()];
      this.#skipSeparators();
      return { kind: 'if', test, yes, no: this.accept('else') ? this.#statement() : undefined };
    }
    if (this.accept('while')) {
      return {
        kind: 'loop',
        test: this.#condition(),
        body: this.#statement(),
        update: undefined,
        testsLast: false,
      };
    }
    const statement = this.#simpleStatement();
    this.#endStatement();
    return statement;
  }

  #for(): Statement {
    this.expect('(');
    if (this.peek(/\s*\w+\s+in\s+\w+\s*\)/y)) {
      const variable = this.name();
      this.expect('in');
      const name = this.name();
      this.expect(')');
      return { kind: 'for-in', variable, name, body: this.#statement() };
    }
    const [start, test, update] = [';', ';', ')'].map((end) => {
      this.skipNewlines();
      const part = this.token === end ? undefined : this.expression();
      this.expect(end);
      return part;
    });
    const loop: Statement = { kind: 'loop', test, update, body: this.#statement(), testsLast: false };
    return start === undefined
      ? loop
      : { kind: 'block', body: [{ kind: 'expression', expression: start }, loop] };
  }

  #simpleStatement(): Statement {
    if (this.accept('print')) return this.#print('print');
    if (this.accept('printf')) return this.#print('printf');
    if (this.accept('delete')) {
      return { kind: 'delete', name: this.name(), keys: this.accept('[') ? this.enclosed(']') : undefined };
    }
    if (this.accept('do')) {
      const body = this.#statement();
      this.#skipSeparators();
      this.expect('while');
      return { kind: 'loop', test: this.#condition(), body, update: undefined, testsLast: true };
    }
    const name = this.accept('break', 'continue', 'next', 'nextfile', 'exit', 'return');
    if (name === undefined) return { kind: 'expression', expression: this.expression() };
    const hasValue = (name === 'exit' || name === 'return') && !statementEnds.includes(this.token);
    return { kind: 'jump', name, value: hasValue ? this.expression() : undefined };
  }

  #print(kind: 'print' | 'printf'): Statement {
    const redirections = ['>', '>>', '|'];
    this.isInPrint = true;
    const items = [...statementEnds, ...redirections].includes(this.token) ? [] : this.list();
    const mode = this.accept(...redirections);
    const to = mode === undefined ? undefined : { mode, name: this.binary(concatenationLevel) };
    this.isInPrint = false;
    return { kind, args: items.length === 1 && items[0]?.kind === 'group' ? items[0].items : items, to };
  }
}
