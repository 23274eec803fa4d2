// Executes a parsed template on a value like Go's text/template, with the same error messages.

import { builtins, FunctionFailure, type TemplateFunctions } from './builtins.ts';
import {
  type Body,
  describe,
  describeCommand,
  type Operand,
  type Pipe,
  type Statement,
  type TemplateCommand,
} from './node.ts';
import { type Template, TemplateError } from './parse.ts';
import { printValue } from './print.ts';
import { findField, indirect, itemsOf } from './reflect.ts';
import {
  bool,
  float,
  type GoMethod,
  type GoValue,
  integer,
  invalid,
  isTrue,
  string,
  typeOf,
} from './value.ts';

/** The maximum nesting depth of `{{template}}` calls. */
const maxDepth = 1000;

/** The largest integer that `range` counts to. Go has no limit, and takes as long as it needs. */
const maxCount = 1_000_000;

type TemplateCall = Extract<Statement, { readonly kind: 'template' }>;

type LoopControl = 'break' | 'continue' | undefined;

interface Variable {
  readonly name: string;
  value: GoValue;
}

export interface Options {
  /** Replace the template's functions of the same name. */
  readonly functions?: TemplateFunctions;
  /** A missing key of a map is an error. */
  readonly strict?: boolean;
}

/**
 * Renders a template.
 * @throws TemplateError
 */
export function execute(
  template: Template,
  data: GoValue,
  { functions: overrides, strict = false }: Options = {},
): string {
  let printed = '';
  let templateName = template.name;
  let depth = 0;
  let variables: Variable[] = [{ name: '$', value: data }];
  /** The node being executed, for error messages. */
  let location: { readonly at: number; readonly shown: string } = { at: 0, shown: '' };

  const fail = (message: string): TemplateError => {
    const before = template.text.slice(0, location.at);
    const line = before.split('\n').length;
    const column = before.length - (before.lastIndexOf('\n') + 1);
    const executing = JSON.stringify(templateName);
    const where = `template: ${template.name}:${line}:${column}: executing ${executing} at <${location.shown}>`;
    return new TemplateError(`${where}: ${message}`, printed);
  };
  const at = (operand: Operand): void => {
    location = { at: operand.at, shown: describe(operand) };
  };

  const walk = (dot: GoValue, body: Body): LoopControl => {
    for (const statement of body) {
      const control = step(dot, statement);
      if (control !== undefined) return control;
    }
    return undefined;
  };

  const step = (dot: GoValue, statement: Statement): LoopControl => {
    switch (statement.kind) {
      case 'text':
        printed += statement.text;
        return undefined;
      case 'action': {
        const value = evaluatePipe(dot, statement.pipe);
        if (statement.pipe.declared.length === 0) printed += printValue(value);
        return undefined;
      }
      case 'if':
      case 'with': {
        const scopeStart = variables.length;
        const value = evaluatePipe(dot, statement.pipe);
        const inner = statement.kind === 'with' ? value : dot;
        const control = isTrue(value) ? walk(inner, statement.body) : walk(dot, statement.otherwise ?? []);
        variables = variables.slice(0, scopeStart);
        return control;
      }
      case 'range':
        return walkRange(dot, statement.pipe, statement.body, statement.otherwise);
      case 'template':
        callTemplate(dot, statement);
        return undefined;
      case 'break':
      case 'continue':
        return statement.kind;
    }
  };

  const walkRange = (dot: GoValue, pipe: Pipe, body: Body, otherwise: Body | undefined): LoopControl => {
    const scopeStart = variables.length;
    const over = indirect(evaluatePipe(dot, pipe));
    const inner = variables.length;
    if (over.kind === 'integer' && pipe.declared.length > 1) {
      throw fail(`can't use ${over.value} to iterate over more than one variable`);
    }
    if (over.kind === 'integer' && over.value > maxCount) {
      throw fail(`a range over more than ${maxCount} is not simulated`);
    }
    const items = itemsOf(over);
    if (items === undefined) {
      throw fail(`range can't iterate over ${printValue(over)}`);
    }
    let control: LoopControl;
    for (const [key, value] of items) {
      const [first, second] = pipe.declared;
      if (first !== undefined) assign(first, second === undefined ? value : key, pipe.assigns, scopeStart);
      if (second !== undefined) assign(second, value, pipe.assigns, scopeStart);
      control = walk(value, body);
      variables = variables.slice(0, inner);
      if (control === 'break') break;
    }
    if (items.length === 0 && otherwise !== undefined) control = walk(dot, otherwise);
    variables = variables.slice(0, scopeStart);
    return items.length === 0 ? control : undefined;
  };

  /** Sets a range variable: an existing one for `=`, or for `:=` one declared at or after `scopeStart`. */
  const assign = (name: string, value: GoValue, assigns: boolean, scopeStart: number): void => {
    const scope = assigns ? variables : variables.slice(scopeStart);
    const variable = scope.findLast((candidate) => candidate.name === name);
    if (variable !== undefined) variable.value = value;
  };

  const callTemplate = (dot: GoValue, call: TemplateCall): void => {
    const { name, pipe } = call;
    const body = template.named.get(name);
    const argument = pipe === undefined ? '' : ` ${describe(pipe)}`;
    location = { at: call.at, shown: `{{template ${JSON.stringify(name)}${argument}}}` };
    if (body === undefined) throw fail(`template ${JSON.stringify(name)} not defined`);
    if (depth === maxDepth) throw fail(`exceeded maximum template depth (${maxDepth})`);
    const outer = { variables, templateName };
    const value = pipe === undefined ? invalid : evaluatePipe(dot, pipe);
    variables = [{ name: '$', value }];
    templateName = name;
    depth++;
    walk(value, body);
    depth--;
    ({ variables, templateName } = outer);
  };

  const evaluatePipe = (dot: GoValue, pipe: Pipe): GoValue => {
    at(pipe);
    let value: GoValue | undefined;
    for (const command of pipe.commands) value = evaluateCommand(dot, command, value);
    const result = value === undefined || value.kind === 'interface' ? invalid : value;
    for (const name of pipe.declared) {
      if (pipe.assigns) lookup(name).value = result;
      else variables.push({ name, value: result });
    }
    return result;
  };

  /** @param final the value piped into the command */
  const evaluateCommand = (dot: GoValue, command: TemplateCommand, final: GoValue | undefined): GoValue => {
    const { words } = command;
    const [first, ...args] = words;
    if (first === undefined) return invalid;
    switch (first.kind) {
      case 'field':
        return evaluateFields(dot, dot, first, first.names, args, final);
      case 'chain': {
        const base = evaluateOperand(dot, first.base);
        return evaluateFields(dot, base, first, first.names, args, final);
      }
      case 'variable':
        return evaluateFields(dot, lookup(first.name).value, first, first.names, args, final);
      case 'function':
        at(first);
        return callFunction(dot, first.name, command, final);
      default:
        if (first.kind !== 'pipe') at(first);
        if (args.length > 0 || final !== undefined) {
          throw fail(`can't give argument to non-function ${describe(first)}`);
        }
        if (first.kind === 'nil') throw fail('nil is not a command');
        return evaluateOperand(dot, first);
    }
  };

  const lookup = (name: string): Variable => {
    const variable = variables.findLast((candidate) => candidate.name === name);
    if (variable === undefined) throw fail(`undefined variable: ${name}`);
    return variable;
  };

  const evaluateOperand = (dot: GoValue, operand: Operand): GoValue => {
    switch (operand.kind) {
      case 'pipe':
        return evaluatePipe(dot, operand);
      case 'dot':
        return dot;
      case 'nil':
        return invalid;
      case 'bool':
        return bool(operand.on);
      case 'string':
        return string(operand.text);
      case 'number':
        if (operand.float) return float(Number(operand.value));
        if (operand.value >= 2n ** 63n) throw fail(`${operand.written} overflows int`);
        return integer(operand.value);
      default:
        return evaluateCommand(dot, { at: operand.at, words: [operand] }, undefined);
    }
  };

  const evaluateFields = (
    dot: GoValue,
    base: GoValue,
    operand: Operand,
    names: readonly string[],
    args: readonly Operand[],
    final: GoValue | undefined,
  ): GoValue => {
    at(operand);
    const last = names.length - 1;
    let value = base;
    let container: GoValue | undefined;
    for (const [index, name] of names.entries()) {
      location = { at: operand.at, shown: describe(operand) };
      const outer = index === 0 ? undefined : container;
      container = indirect(value);
      // Values of a `map[...]interface {}` are reported with the type `interface {}`.
      const isInterface = outer?.kind === 'map' && outer.type.endsWith(']interface {}');
      value =
        index === last
          ? evaluateField(dot, value, name, args, final, isInterface)
          : evaluateField(dot, value, name, [], undefined, isInterface);
    }
    if (names.length === 0 && (args.length > 0 || final !== undefined)) {
      throw fail(`can't give argument to non-function ${describe(operand)}`);
    }
    return value;
  };

  const evaluateField = (
    dot: GoValue,
    receiver: GoValue,
    name: string,
    args: readonly Operand[],
    final: GoValue | undefined,
    isInterface: boolean,
  ): GoValue => {
    const hasArguments = args.length > 0 || final !== undefined;
    if (receiver.kind === 'invalid') {
      if (strict) throw fail(`nil data; no entry for key ${JSON.stringify(name)}`);
      return invalid;
    }
    const type = isInterface ? 'interface {}' : typeOf(receiver);
    if (receiver.kind === 'interface') throw fail(`nil pointer evaluating ${type}.${name}`);
    const target = indirect(receiver);
    if (target.kind === 'struct' || target.kind === 'map' || target.kind === 'time') {
      const method = target.methods?.get(name);
      if (method !== undefined) return callMethod(dot, name, method, args, final);
    }
    if (target.kind === 'struct') {
      const field = findField(target, name);
      if (field === undefined) throw fail(`can't evaluate field ${name} in type ${type}`);
      if (hasArguments) throw fail(`${name} has arguments but cannot be invoked as function`);
      return field.value;
    }
    if (target.kind === 'map') {
      if (hasArguments) throw fail(`${name} is not a method but has arguments`);
      const entry = target.entries?.get(name);
      if (entry === undefined && strict) throw fail(`map has no entry for key ${JSON.stringify(name)}`);
      return entry ?? invalid;
    }
    if (target.kind === 'pointer') throw fail(`nil pointer evaluating ${type}.${name}`);
    throw fail(`can't evaluate field ${name} in type ${type}`);
  };

  const callMethod = (
    dot: GoValue,
    name: string,
    { parameters, call }: GoMethod,
    words: readonly Operand[],
    final: GoValue | undefined,
  ): GoValue => {
    const count = words.length + (final === undefined ? 0 : 1);
    if (count !== parameters.length) {
      throw fail(`wrong number of args for ${name}: want ${parameters.length} got ${count}`);
    }
    const args = words.map((word, index) => evaluateArgument(dot, word, parameters[index] ?? 'any'));
    return call(final === undefined ? args : [...args, checkType(final, parameters.at(-1) ?? 'any')]);
  };

  const callFunction = (
    dot: GoValue,
    name: string,
    call: TemplateCommand,
    final: GoValue | undefined,
  ): GoValue => {
    const words = call.words.slice(1);
    const callee = overrides?.get(name) ?? template.functions.get(name) ?? builtins.get(name);
    if (callee === undefined) throw fail(`${JSON.stringify(name)} is not a defined function`);
    const { parameters, variadic } = callee;
    const count = words.length + (final === undefined ? 0 : 1);
    const fixed = parameters.length - (variadic ? 1 : 0);
    if (variadic ? count < fixed : count !== fixed) {
      const want = variadic ? `at least ${fixed}` : String(fixed);
      throw fail(`wrong number of args for ${name}: want ${want} got ${count}`);
    }
    const typeAt = (index: number): string => parameters[Math.min(index, parameters.length - 1)] ?? 'any';
    if (name === 'and' || name === 'or') {
      // `and` and `or` short-circuit.
      let value: GoValue = invalid;
      for (const word of words) {
        value = evaluateArgument(dot, word, 'any');
        if (isTrue(value) === (name === 'or')) return value;
      }
      return final ?? value;
    }
    const args = words.map((word, index) => evaluateArgument(dot, word, typeAt(index)));
    const all = final === undefined ? args : [...args, checkType(final, typeAt(words.length))];
    try {
      return callee.call(all);
    } catch (error) {
      if (!(error instanceof FunctionFailure)) throw error;
      location = { at: call.at, shown: describeCommand(call) };
      throw fail(`error calling ${name}: ${error.message}`);
    }
  };

  /** Evaluates an argument and checks it against its parameter type. `any` accepts every value. */
  const evaluateArgument = (dot: GoValue, word: Operand, type: string): GoValue => {
    at(word);
    if (word.kind === 'nil' && type !== 'any') throw fail(`cannot assign nil to ${type}`);
    const constant = { string: 'string', number: 'number', bool: 'bool' }[String(word.kind)];
    if (constant !== undefined && type !== 'any') {
      const wanted = type === 'int' ? 'number' : type;
      if (wanted !== constant) {
        const found = word.kind === 'string' ? JSON.stringify(word.text) : describe(word);
        if (type === '[]string') throw fail(`can't handle ${describe(word)} for arg of type ${type}`);
        throw fail(`expected ${type === 'int' ? 'integer' : type}; found ${found}`);
      }
    }
    return checkType(evaluateOperand(dot, word), type);
  };

  const checkType = (value: GoValue, type: string): GoValue => {
    if (type === 'any') return value;
    if (value.kind === 'invalid' || value.kind === 'interface') throw fail(`invalid value; expected ${type}`);
    const target = indirect(value);
    const fits =
      (type === 'string' && target.kind === 'string' && target.type === 'string') ||
      (type === 'int' && target.kind === 'integer') ||
      (type === 'bool' && target.kind === 'bool') ||
      (type === '[]string' && target.kind === 'slice' && target.type === '[]string');
    if (!fits) throw fail(`wrong type for value; expected ${type}; got ${typeOf(value)}`);
    return target;
  };

  walk(data, template.body);
  return printed;
}
