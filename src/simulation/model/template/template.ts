// Placeholders in a container's environment, host name and mounts, such as `{{.Service.Name}}` or
// `{{.Task.Slot}}`. The node fills them in. Supported are fields, `if` and `else`, `eq` and `ne` on
// strings, and `index .Service.Labels "key"`. Configs and secrets that are templates may also call `env`,
// `config` and `secret`. The rest of Go's template language is refused with an error that says so.

import { ParseFailure } from '../failure.ts';
import { lookupLabel } from '../labels.ts';
import type { ContainerSpec, Labels, Mount, Platform } from '../spec.ts';
import { type Expression, lineOf, notSimulated, type Part, parseTemplate } from './syntax.ts';

/** The facts about a task that a template can use. */
export interface TemplateTask {
  readonly id: string;
  readonly annotations: { readonly name: string };
  readonly serviceId: string;
  readonly serviceAnnotations: { readonly name: string; readonly labels: Labels };
  /** 0 for a task of a global service, which has a node in place of a slot. */
  readonly slot: number;
  readonly nodeId: string;
}

/** The facts about the node that a template can use. */
export interface TemplateNode {
  readonly hostname: string;
  readonly platform: Platform;
}

/** A Go value: text, a boolean, a struct with the name of its type, or labels. */
type Value =
  | string
  | boolean
  | {
      readonly kind: 'struct';
      readonly type: string;
      readonly fields: ReadonlyArray<readonly [name: string, value: Value]>;
    }
  | { readonly kind: 'map'; readonly labels: Labels };

/**
 * The spec with all placeholders filled in.
 * @throws ParseFailure with Docker's text for an unknown placeholder
 */
export function expandContainerSpec(
  spec: ContainerSpec,
  task: TemplateTask,
  node: TemplateNode,
): ContainerSpec {
  // Fast path: this runs for every task, and most specs have no placeholder.
  const isPlain =
    spec.mounts.length === 0 && ![spec.hostname, ...spec.env].some((text) => text.includes('{{'));
  if (isPlain) return spec;
  const scope = createScope(task, node);
  return {
    ...spec,
    env: withErrorPrefix('expanding env failed', () => spec.env.map((entry) => expandEntry(scope, entry))),
    mounts: withErrorPrefix('expanding mounts failed', () =>
      spec.mounts.map((mount) => expandMount(scope, mount)),
    ),
    hostname: withErrorPrefix('expanding hostname failed', () => expand(scope, spec.hostname)),
  };
}

/**
 * The functions that a template may call, by name. Each takes one string, and throws ParseFailure if the
 * object that it names does not exist.
 */
export type TemplateFunctions = ReadonlyMap<string, (argument: string) => string>;

/**
 * The content of a config or secret with all placeholders filled in.
 * @throws ParseFailure with Go's text for an unknown placeholder
 */
export function expandContent(
  content: string,
  task: TemplateTask,
  node: TemplateNode,
  functions: TemplateFunctions,
): string {
  return expand({ ...createScope(task, node), functions }, content);
}

/** The values and functions that a template can use. */
interface Scope {
  readonly root: Value;
  readonly functions: TemplateFunctions;
}

function createScope(task: TemplateTask, { hostname, platform }: TemplateNode): Scope {
  const { id, annotations, serviceId, serviceAnnotations, slot, nodeId } = task;
  const root = struct('*template.Context', [
    [
      'Service',
      struct('struct { ID string; Name string; Labels map[string]string }', [
        ['ID', serviceId],
        ['Name', serviceAnnotations.name],
        ['Labels', { kind: 'map', labels: serviceAnnotations.labels }],
      ]),
    ],
    [
      'Node',
      struct('struct { ID string; Hostname string; Platform template.Platform }', [
        ['ID', nodeId],
        ['Hostname', hostname],
        [
          'Platform',
          struct('template.Platform', [
            ['Architecture', platform.architecture],
            ['OS', platform.os],
          ]),
        ],
      ]),
    ],
    [
      'Task',
      struct('struct { ID string; Name string; Slot string }', [
        ['ID', id],
        ['Name', annotations.name],
        ['Slot', slot === 0 ? nodeId : String(slot)],
      ]),
    ],
  ]);
  return { root, functions: new Map() };
}

function struct(type: string, fields: ReadonlyArray<readonly [name: string, value: Value]>): Value {
  return { kind: 'struct', type, fields };
}

/** Only the part after the first `=` is a template. */
function expandEntry(scope: Scope, entry: string): string {
  const at = entry.indexOf('=') + 1;
  if (at === 0) return entry;
  const value = withErrorPrefix(`expanding env ${JSON.stringify(entry)}`, () =>
    expand(scope, entry.slice(at)),
  );
  return entry.slice(0, at) + value;
}

function expandMount(scope: Scope, mount: Mount): Mount {
  const { source, target, options } = mount;
  return {
    ...mount,
    source: withErrorPrefix(`expanding mount source ${JSON.stringify(source)}`, () => expand(scope, source)),
    target: withErrorPrefix(`expanding mount target ${JSON.stringify(target)}`, () => expand(scope, target)),
    options: withErrorPrefix('expanding volume driver config', () =>
      options.map(([key, value]) => {
        const what = `expanding map entry ${JSON.stringify(key)}=${JSON.stringify(value)}`;
        return [key, withErrorPrefix(what, () => expand(scope, value))] as const;
      }),
    ),
  };
}

/** Runs `run`, and prefixes the message of a template error with `what`. */
function withErrorPrefix<R>(what: string, run: () => R): R {
  try {
    return run();
  } catch (error) {
    if (error instanceof ParseFailure) throw new ParseFailure(`${what}: ${error.message}`);
    throw error;
  }
}

function expand(scope: Scope, text: string): string {
  return text.includes('{{') ? render(scope, text, parseTemplate(text, scope.functions)) : text;
}

function render(scope: Scope, text: string, parts: readonly Part[]): string {
  const rendered = parts.map((part) => {
    if (typeof part === 'string') return part;
    if (part.kind !== 'if') return print(evaluate(scope, text, part));
    return render(scope, text, isTrue(evaluate(scope, text, part.condition)) ? part.body : part.otherwise);
  });
  return rendered.join('');
}

function isTrue(value: Value): boolean {
  if (typeof value !== 'object') return Boolean(value);
  return value.kind === 'struct' || value.labels.length > 0;
}

function evaluate(scope: Scope, text: string, expression: Expression): Value {
  if (expression.kind === 'literal') return expression.value;
  const { at, source } = expression;
  if (expression.kind === 'field')
    return source === '.' ? scope.root : resolveFields(scope, text, at, source);
  const { name } = expression;
  const [first, ...rest] = expression.args.map((each) => evaluate(scope, text, each));
  const [second] = rest;
  const isComparison = typeof first === 'string' && rest.every((each) => typeof each === 'string');
  if (name === 'eq' && isComparison && rest.length > 0) return rest.includes(first);
  if (name === 'ne' && isComparison && rest.length === 1) return first !== second;
  if (name === 'index' && typeof first === 'object' && first.kind === 'map' && rest.length === 1) {
    if (typeof second === 'string') return lookupLabel(first.labels, second) ?? '';
  }
  const call = scope.functions.get(name);
  if (call === undefined || typeof first !== 'string' || rest.length > 0)
    throw notSimulated(text, at, source);
  return withErrorPrefix(`${errorPosition(text, at, source)}: error calling ${name}`, () => call(first));
}

/** Follows a chain of fields such as `.Service.Name`. */
function resolveFields({ root }: Scope, text: string, at: number, chain: string): Value {
  const names = chain.slice(1).split('.');
  // Go reports the position of the chain's second field, if there is one.
  const errorAt = at + (names.length > 1 ? 1 + (names[0]?.length ?? 0) : 0);
  const position = errorPosition(text, errorAt, chain);
  return names.reduce<Value>((value, name) => {
    if (typeof value === 'object' && value.kind === 'map') {
      const label = lookupLabel(value.labels, name);
      if (label === undefined)
        throw new ParseFailure(`${position}: map has no entry for key ${JSON.stringify(name)}`);
      return label;
    }
    const type = typeof value === 'object' ? value.type : 'string';
    const field =
      typeof value === 'object' ? value.fields.find(([fieldName]) => fieldName === name) : undefined;
    if (field === undefined)
      throw new ParseFailure(`${position}: can't evaluate field ${name} in type ${type}`);
    return field[1];
  }, root);
}

/** The position of an execution error, in Go's form. */
function errorPosition(text: string, at: number, what: string): string {
  const column = at - (text.lastIndexOf('\n', at - 1) + 1);
  return `template: expansion:${lineOf(text, at)}:${column}: executing "expansion" at <${what}>`;
}

/** A value in Go's default format. */
function print(value: Value): string {
  if (typeof value !== 'object') return String(value);
  if (value.kind === 'map') return `map[${value.labels.map(([key, label]) => `${key}:${label}`).join(' ')}]`;
  const fields = `{${value.fields.map(([, field]) => print(field)).join(' ')}}`;
  return value.type.startsWith('*') ? `&${fields}` : fields;
}
