// Evaluates the expressions of awk. They are fibers, because `getline` and `system` wait.

import type { Fiber } from '../../../../simulation/engine/fiber.ts';
import { ToolFailure } from '../../../../simulation/text/failure.ts';
import type { Matcher } from '../../../../simulation/text/matcher/matcher.ts';
import type { ToolCall } from '../tool.ts';
import { arithmetic, positionOf, substitute, type ValueFunction, valueFunctions } from './functions.ts';
import { type AwkArray, fromInput, isTrue, Memory, toNumber, unset, type Value } from './memory.ts';
import { Streams } from './streams.ts';
import { type Expression, isTarget, type Target } from './syntax.ts';

type ExpressionOf<K extends Expression['kind']> = Extract<Expression, { readonly kind: K }>;

/** A target whose subscripts have been evaluated. */
interface Reference {
  readonly get: () => Value;
  readonly set: (value: Value) => void;
}

const wholeRecord: Target = { kind: 'field', index: { kind: 'constant', value: 0 } };

export abstract class Evaluator {
  readonly memory = new Memory();
  readonly streams: Streams;
  readonly #functions: ReadonlyMap<string, ValueFunction>;

  constructor(call: ToolCall) {
    this.streams = new Streams(call, this.memory);
    this.#functions = valueFunctions(call, this.memory);
  }

  /** Calls a function that the program defines. */
  protected abstract callFunction(name: string, args: readonly Expression[]): Fiber<Value>;

  protected *evaluate(node: Expression): Fiber<Value> {
    const { memory } = this;
    switch (node.kind) {
      case 'constant':
        return node.value;
      case 'variable':
        return memory.get(node.name);
      case 'element':
      case 'field':
        return (yield* this.#reference(node)).get();
      case 'regex':
        return Number(memory.regex(node.pattern).test(memory.text(memory.field(0))));
      case 'group':
        if (node.items.length > 1) throw new ToolFailure("syntax error at ','", 1);
        return (yield* this.values(node.items))[0] ?? unset;
      case 'unary': {
        const value = yield* this.evaluate(node.operand);
        return node.operator === '!' ? Number(!isTrue(value)) : arithmetic(node.operator, 0, toNumber(value));
      }
      case 'binary':
        return yield* this.#binary(node);
      case 'conditional':
        return yield* this.evaluate((yield* this.holds(node.test)) ? node.yes : node.no);
      case 'assign': {
        const given = yield* this.evaluate(node.value);
        const { get, set } = yield* this.#reference(node.target);
        const value =
          node.operator === '' ? given : arithmetic(node.operator, toNumber(get()), toNumber(given));
        set(value);
        return value;
      }
      case 'increment': {
        const { get, set } = yield* this.#reference(node.target);
        const before = toNumber(get());
        set(before + node.by);
        return node.isPrefix ? before + node.by : before;
      }
      case 'in':
        return Number(memory.array(node.name).has(yield* this.key(node.keys)));
      case 'call':
        return yield* this.#call(node);
      case 'getline':
        return yield* this.#getline(node);
    }
  }

  protected *holds(node: Expression): Fiber<boolean> {
    return isTrue(yield* this.evaluate(node));
  }

  protected *text(node: Expression | undefined): Fiber<string> {
    return node === undefined ? '' : this.memory.text(yield* this.evaluate(node));
  }

  protected *values(nodes: readonly Expression[]): Fiber<readonly Value[]> {
    const values: Value[] = [];
    for (const node of nodes) values.push(yield* this.evaluate(node));
    return values;
  }

  protected *key(nodes: readonly Expression[]): Fiber<string> {
    return (yield* this.values(nodes))
      .map((value) => this.memory.text(value))
      .join(this.memory.setting('SUBSEP'));
  }

  *#regex(node: Expression | undefined): Fiber<Matcher> {
    return this.memory.regex(node?.kind === 'regex' ? node.pattern : yield* this.text(node));
  }

  *#reference(target: Target): Fiber<Reference> {
    const { memory } = this;
    if (target.kind === 'variable') {
      return { get: () => memory.get(target.name), set: (value) => memory.set(target.name, value) };
    }
    if (target.kind === 'field') {
      const index = Math.trunc(toNumber(yield* this.evaluate(target.index)));
      return { get: () => memory.field(index), set: (value) => memory.setField(index, value) };
    }
    const [array, key] = [memory.array(target.name), yield* this.key(target.keys)];
    if (!array.has(key)) memory.store(array, key, unset);
    return { get: () => array.get(key) ?? unset, set: (value) => memory.store(array, key, value) };
  }

  *#binary({ operator, left, right }: ExpressionOf<'binary'>): Fiber<Value> {
    const { memory } = this;
    const a = yield* this.evaluate(left);
    if (operator === '&&') return Number(isTrue(a) && (yield* this.holds(right)));
    if (operator === '||') return Number(isTrue(a) || (yield* this.holds(right)));
    if (operator.endsWith('~'))
      return Number((yield* this.#regex(right)).test(memory.text(a)) === (operator === '~'));
    const b = yield* this.evaluate(right);
    if (operator === ' ') return memory.text(a) + memory.text(b);
    if (operator === '!=') return Number(memory.compare(a, b) !== 0);
    if (/[<=>]/.test(operator)) return Number(operator.includes('<=>'.charAt(memory.compare(a, b) + 1)));
    return arithmetic(operator, toNumber(a), toNumber(b));
  }

  *#getline({ target = wholeRecord, source }: ExpressionOf<'getline'>): Fiber<number> {
    const { streams } = this;
    const reader = source && streams.reader(source.mode, yield* this.text(source.name));
    if (source !== undefined && reader === undefined) return -1;
    const record = yield* reader === undefined ? streams.nextRecord() : streams.read(reader);
    if (record === undefined) return 0;
    (yield* this.#reference(target)).set(fromInput(record));
    return 1;
  }

  /** Replaces the content of an array argument. */
  #fill(node: Expression | undefined, values: readonly Value[], firstIndex: number): void {
    const array = this.#array(node);
    array.clear();
    for (const [i, value] of values.entries()) array.set(String(firstIndex + i), value);
  }

  #array(node: Expression | undefined): AwkArray {
    if (node?.kind !== 'variable') throw new ToolFailure('fatal: argument is not an array');
    return this.memory.array(node.name);
  }

  *#call({ name, args }: ExpressionOf<'call'>): Fiber<Value> {
    const { memory } = this;
    const [first, second, third, fourth] = args;
    const measured =
      name === 'length' && first?.kind === 'variable' ? memory.variable(first.name).array : undefined;
    if (measured !== undefined) return measured.size;
    switch (name) {
      case 'close':
        return yield* this.streams.close(yield* this.text(first));
      case 'system':
        return yield* this.streams.system(yield* this.text(first));
      case 'split': {
        const text = yield* this.text(first);
        const separator =
          third?.kind === 'regex'
            ? memory.regex(third.pattern)
            : third
              ? yield* this.text(third)
              : memory.setting('FS');
        const parts = memory.split(text, separator);
        this.#fill(second, parts.map(fromInput), 1);
        return parts.length;
      }
      case 'asort':
      case 'asorti': {
        const items = name === 'asort' ? [...this.#array(first).values()] : [...this.#array(first).keys()];
        // Numbers come before strings.
        items.sort(
          (a, b) => Number(typeof a === 'string') - Number(typeof b === 'string') || memory.compare(a, b),
        );
        this.#fill(second ?? first, items, 1);
        return items.length;
      }
      case 'match': {
        const text = yield* this.text(first);
        const match = (yield* this.#regex(second)).find(text);
        if (third !== undefined)
          this.#fill(
            third,
            Array.from(match ?? [], (group = '') => fromInput(group)),
            0,
          );
        memory.set('RSTART', positionOf(text, match?.index ?? -1));
        memory.set('RLENGTH', match === undefined ? -1 : [...match[0]].length);
        return memory.get('RSTART');
      }
      case 'sub':
      case 'gsub': {
        const [regex, replacement] = [yield* this.#regex(first), yield* this.text(second)];
        const target = third ?? wholeRecord;
        const reference = isTarget(target) ? yield* this.#reference(target) : undefined;
        const text = reference === undefined ? yield* this.text(target) : memory.text(reference.get());
        const { result, count } = substitute(text, regex, replacement, name === 'sub' ? 1 : 'all', false);
        if (count > 0) reference?.set(result);
        return count;
      }
      case 'gensub': {
        const [regex, replacement, how] = [
          yield* this.#regex(first),
          yield* this.text(second),
          yield* this.text(third),
        ];
        const which = /^g/i.test(how) ? 'all' : Math.max(1, Math.trunc(toNumber(how)));
        return substitute(yield* this.text(fourth ?? wholeRecord), regex, replacement, which, true).result;
      }
      default: {
        const builtin = this.#functions.get(name);
        return builtin === undefined
          ? yield* this.callFunction(name, args)
          : builtin(yield* this.values(args));
      }
    }
  }
}
