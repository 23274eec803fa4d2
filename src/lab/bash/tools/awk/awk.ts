// awk: POSIX, with the common extensions of gawk. This file runs rules and statements.

import type { Fiber } from '../../../../simulation/engine/fiber.ts';
import { ToolFailure } from '../../../../simulation/text/failure.ts';
import { type Tool, type ToolCall, tool } from '../tool.ts';
import { Evaluator } from './evaluate.ts';
import { sprintf } from './functions.ts';
import { fromInput, toNumber, unset, type Value, type Variable } from './memory.ts';
import { parseProgram } from './parse.ts';
import { assignArgument } from './streams.ts';
import type { AwkProgram, Expression, Rule, Statement } from './syntax.ts';

/** How a statement ended early: `break`, `continue`, `next`, `nextfile`, `exit` or `return`. */
interface Jump {
  readonly name: string;
  readonly value: Value;
}

/** Carries `next` or `exit` out of the expression that called a function. */
class FunctionJump extends Error {
  readonly jump: Jump;

  constructor(jump: Jump) {
    super(jump.name);
    this.jump = jump;
  }
}

/** Function calls inside each other. A fixed limit gives the same result with any JavaScript stack size. */
const maxDepth = 200;

class Interpreter extends Evaluator {
  readonly #call: ToolCall;
  readonly #program: AwkProgram;
  readonly #activeRanges = new Set<Rule>();
  #depth = 0;

  constructor(call: ToolCall, program: AwkProgram) {
    super(call);
    this.#call = call;
    this.#program = program;
  }

  *run(): Fiber<void> {
    const { begin, rules, end } = this.#program;
    let jump = yield* caught(this.#all(begin));
    while (jump?.name !== 'exit' && rules.length + end.length > 0) {
      const record = yield* this.streams.nextRecord();
      if (record === undefined) break;
      this.memory.setField(0, record);
      jump = yield* caught(this.#applyRules());
      if (jump?.name === 'nextfile') this.streams.skipFile();
    }
    yield* caught(this.#all(end));
    yield* this.streams.closeAll();
  }

  *#applyRules(): Fiber<Jump | undefined> {
    for (const rule of this.#program.rules) {
      const { pattern, until, action } = rule;
      if (pattern !== undefined && !this.#activeRanges.has(rule) && !(yield* this.holds(pattern))) continue;
      if (until === undefined || (yield* this.holds(until))) this.#activeRanges.delete(rule);
      else this.#activeRanges.add(rule);
      const jump = yield* this.#execute(action);
      if (jump !== undefined) return jump;
    }
    return undefined;
  }

  *#all(statements: readonly Statement[]): Fiber<Jump | undefined> {
    for (const statement of statements) {
      const jump = yield* this.#execute(statement);
      if (jump !== undefined) return jump;
    }
    return undefined;
  }

  *#execute(node: Statement): Fiber<Jump | undefined> {
    const { memory } = this;
    switch (node.kind) {
      case 'expression':
        yield* this.evaluate(node.expression);
        return undefined;
      case 'print':
      case 'printf': {
        const values = node.args.length === 0 ? [memory.field(0)] : yield* this.values(node.args);
        const text =
          node.kind === 'printf'
            ? sprintf(memory, values)
            : values.map((value) => memory.text(value, 'OFMT')).join(memory.setting('OFS')) +
              memory.setting('ORS');
        const output = node.to
          ? this.streams.writer(node.to.mode, yield* this.text(node.to.name))
          : this.#call.output;
        yield* output.write(text);
        return undefined;
      }
      case 'block':
        return yield* this.#all(node.body);
      case 'if':
        if (yield* this.holds(node.test)) return yield* this.#execute(node.yes);
        return node.no && (yield* this.#execute(node.no));
      case 'loop':
        for (
          let skipsTest = node.testsLast;
          skipsTest || !node.test || (yield* this.holds(node.test));
          skipsTest = false
        ) {
          const jump = yield* this.#execute(node.body);
          if (jump !== undefined && jump.name !== 'continue') return jump.name === 'break' ? undefined : jump;
          if (node.update !== undefined) yield* this.evaluate(node.update);
          yield* this.#call.step();
        }
        return undefined;
      case 'for-in':
        for (const key of inLoopOrder([...memory.array(node.name).keys()])) {
          memory.set(node.variable, fromInput(key));
          const jump = yield* this.#execute(node.body);
          if (jump !== undefined && jump.name !== 'continue') return jump.name === 'break' ? undefined : jump;
        }
        return undefined;
      case 'delete':
        if (node.keys === undefined) memory.array(node.name).clear();
        else memory.array(node.name).delete(yield* this.key(node.keys));
        return undefined;
      case 'jump': {
        const value = node.value && (yield* this.evaluate(node.value));
        if (node.name === 'exit' && value !== undefined) this.#call.status = toNumber(value) & 0xff;
        return { name: node.name, value: value ?? unset };
      }
    }
  }

  protected *callFunction(name: string, args: readonly Expression[]): Fiber<Value> {
    const { memory } = this;
    const definition = this.#program.functions.get(name);
    if (definition === undefined || args.length > definition.parameters.length) {
      throw new ToolFailure(`function \`${name}' called with more arguments than declared`);
    }
    if (this.#depth === maxDepth) throw new ToolFailure(`more than ${maxDepth} nested function calls`);
    const locals = new Map<string, Variable>();
    for (const [i, parameter] of definition.parameters.entries()) {
      const arg = args[i];
      const origin = arg?.kind === 'variable' && arg.name !== 'NF' ? memory.variable(arg.name) : undefined;
      locals.set(
        parameter,
        origin ? { ...origin, origin } : { value: arg ? yield* this.evaluate(arg) : unset },
      );
    }
    const outer = memory.locals;
    memory.locals = locals;
    this.#depth += 1;
    try {
      yield* this.#call.step();
      const jump = yield* this.#execute(definition.body);
      if (jump !== undefined && jump.name !== 'return') throw new FunctionJump(jump);
      return jump?.value ?? unset;
    } finally {
      memory.locals = outer;
      this.#depth -= 1;
    }
  }
}

function* caught(fiber: Fiber<Jump | undefined>): Fiber<Jump | undefined> {
  try {
    return yield* fiber;
  } catch (error) {
    if (error instanceof FunctionJump) return error.jump;
    throw error;
  }
}

/** POSIX leaves the order open. Like gawk, this sorts integer keys; others stay in the order of insertion. */
function inLoopOrder(keys: string[]): readonly string[] {
  return keys.every((key) => /^\d+$/.test(key)) ? keys.sort((a, b) => Number(a) - Number(b)) : keys;
}

function* awk(call: ToolCall): Fiber<void> {
  const { options } = call;
  const operands = [...call.operands];
  const sources = options.has('f') ? [] : operands.splice(0, 1);
  for (const file of options.values('f')) sources.push(yield* call.read(file));
  if (sources.length === 0)
    throw new ToolFailure('usage: awk [-F fs] [-v var=value] [-f file | program] [file ...]', 1);
  const interpreter = new Interpreter(call, parseProgram(sources.join('\n')));
  const { memory } = interpreter;
  for (const [name, value] of call.env) memory.array('ENVIRON').set(name, fromInput(value));
  for (const [i, value] of ['awk', ...operands].entries())
    memory.array('ARGV').set(String(i), fromInput(value));
  memory.set('ARGC', operands.length + 1);
  for (const { name, value = '' } of options.list) {
    if (name !== 'f' && !assignArgument(memory, name === 'F' ? `FS=${value}` : value)) {
      throw new ToolFailure(`\`${value}' argument to \`-v' not in \`var=value' form`);
    }
  }
  try {
    yield* interpreter.run();
  } finally {
    interpreter.streams.abandon();
  }
}

const options = 'F,field-separator= v,assign= f,file=';

export const awkTools: readonly Tool[] = ['awk', 'gawk'].map((name) =>
  tool(name, { options, stopAtOperand: true, errorStatus: 2, version: 'GNU Awk 5.2.1' }, awk),
);
