// Placeholders in a container's environment, host name and mounts, such as `{{.Service.Name}}` or
// `{{.Task.Slot}}`. The node fills them in. Supported are fields, and labels with
// `index .Service.Labels "key"`. Configs and secrets that are templates may also call `env`, `config` and
// `secret`. The rest of Go's template language is refused with an error that says so.

import { ParseFailure } from './failure.ts';
import { lookupLabel } from './labels.ts';
import type { ContainerSpec, Labels, Mount, Platform } from './spec.ts';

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

/** A Go value: text, a struct with the name of its type, or labels. */
type Value =
  | string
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

/** An action: its trim marks and what is between them. */
const action = /\{\{(- )?\s*(.*?)\s*( -)?\}\}/gs;

function expand(scope: Scope, text: string): string {
  if (!text.includes('{{')) return text;
  let expanded = '';
  let end = 0;
  let trims = false;
  for (const match of text.matchAll(action)) {
    const [whole, trimsBefore, content = '', trimsAfter] = match;
    const before = text.slice(end, match.index);
    const literal = trims ? before.trimStart() : before;
    expanded += trimsBefore === undefined ? literal : literal.trimEnd();
    expanded += print(evaluate(scope, text, match.index + whole.indexOf(content, 2), content));
    end = match.index + whole.length;
    trims = trimsAfter !== undefined;
  }
  const rest = text.slice(end);
  if (rest.includes('{{'))
    throw new ParseFailure(`template: expansion:${lineOf(text, text.length)}: unclosed action`);
  return expanded + (trims ? rest.trimStart() : rest);
}

/** @param at the position in `text` at which the content of the action begins */
function evaluate(scope: Scope, text: string, at: number, content: string): Value {
  if (content === '.') return scope.root;
  if (/^(?:\.[\p{L}_][\p{L}\p{Nd}_]*)+$/u.test(content)) return resolveFields(scope, text, at, content);
  const [, key] = /^index\s+\.Service\.Labels\s+("(?:[^"\\]|\\.)*"|`[^`]*`)$/.exec(content) ?? [];
  if (key !== undefined) {
    const labels = resolveFields(scope, text, at, '.Service.Labels');
    const name = unquoted(key);
    return typeof labels === 'object' && labels.kind === 'map'
      ? (lookupLabel(labels.labels, name) ?? '')
      : '';
  }
  const [, name = '', argument = ''] = /^(\w+)\s+("(?:[^"\\]|\\.)*"|`[^`]*`)$/.exec(content) ?? [];
  const call = scope.functions.get(name);
  if (call !== undefined) {
    const error = `${errorPosition(text, at, content)}: error calling ${name}`;
    return withErrorPrefix(error, () => call(unquoted(argument)));
  }
  throw new ParseFailure(
    `template: expansion:${lineOf(text, at)}: only fields and index .Service.Labels are simulated, not {{${content}}}`,
  );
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
    const type = typeof value === 'string' ? 'string' : value.type;
    const field =
      typeof value === 'string' ? undefined : value.fields.find(([fieldName]) => fieldName === name);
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

/** The text of a Go string literal. */
function unquoted(text: string): string {
  return text.slice(1, -1).replace(/\\(.)/g, text.startsWith('"') ? '$1' : '\\$1');
}

function lineOf(text: string, at: number): number {
  return text.slice(0, at).split('\n').length;
}

/** A value in Go's default format. */
function print(value: Value): string {
  if (typeof value === 'string') return value;
  if (value.kind === 'map') return `map[${value.labels.map(([key, label]) => `${key}:${label}`).join(' ')}]`;
  const fields = `{${value.fields.map(([, field]) => print(field)).join(' ')}}`;
  return value.type.startsWith('*') ? `&${fields}` : fields;
}
