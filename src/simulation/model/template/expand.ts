// Placeholders in a container's environment, host name and mounts, such as `{{.Service.Name}}` or
// `{{.Task.Slot}}`, and in configs and secrets that are templates. The node fills them in (SwarmKit: template/).

import { ParseFailure } from '../failure.ts';
import type { ContainerSpec, Labels, Mount, Platform } from '../spec.ts';
import { FunctionFailure, type TemplateFunctions, variadic } from './builtins.ts';
import { execute } from './evaluate.ts';
import { parseTemplate, TemplateError } from './parse.ts';
import { type GoStruct, type GoValue, map, string, textOf } from './value.ts';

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
  const scope = { root: pointerTo(contextOf(task, node)), functions: swarmFunctions };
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
 * The content of a config or secret with all placeholders filled in.
 * @param functions `env`, `secret` and `config`
 * @throws ParseFailure with Go's text for an unknown placeholder
 */
export function expandContent(
  content: string,
  task: TemplateTask,
  node: TemplateNode,
  functions: TemplateFunctions,
): string {
  const root = pointerTo(struct('template.PayloadContext', { Context: contextOf(task, node) }, true));
  return expand({ root, functions: new Map([...swarmFunctions, ...functions]) }, content);
}

/** The values and functions that a template can use. */
interface Scope {
  readonly root: GoValue;
  readonly functions: TemplateFunctions;
}

/** Unlike docker's `join`, SwarmKit's takes the separator first, and then single strings. */
const swarmFunctions: TemplateFunctions = new Map([
  [
    'join',
    variadic(['string'], ([separator, ...items]) => {
      if (separator === undefined)
        throw new FunctionFailure('runtime error: slice bounds out of range [1:0]');
      return string(items.map(textOf).join(textOf(separator)));
    }),
  ],
]);

function contextOf(task: TemplateTask, { hostname, platform }: TemplateNode): GoStruct {
  const { id, annotations, serviceId, serviceAnnotations, slot, nodeId } = task;
  const labels = serviceAnnotations.labels.map(([key, value]) => [key, string(value)] as const);
  return struct('template.Context', {
    Service: struct('struct { ID string; Name string; Labels map[string]string }', {
      ID: string(serviceId),
      Name: string(serviceAnnotations.name),
      Labels: map('map[string]string', new Map(labels)),
    }),
    Node: struct('struct { ID string; Hostname string; Platform template.Platform }', {
      ID: string(nodeId),
      Hostname: string(hostname),
      Platform: struct('template.Platform', {
        Architecture: string(platform.architecture),
        OS: string(platform.os),
      }),
    }),
    Task: struct('struct { ID string; Name string; Slot string }', {
      ID: string(id),
      Name: string(annotations.name),
      Slot: string(slot === 0 ? nodeId : String(slot)),
    }),
  });
}

function struct(type: string, members: Readonly<Record<string, GoValue>>, embedded = false): GoStruct {
  const fields = Object.entries(members).map(([name, value]) => ({
    name,
    json: name,
    omitEmpty: false,
    embedded,
    value,
  }));
  return { kind: 'struct', type, fields, methods: new Map() };
}

function pointerTo(to: GoStruct): GoValue {
  return { kind: 'pointer', type: `*${to.type}`, to };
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

function expand({ root, functions }: Scope, text: string): string {
  if (!text.includes('{{')) return text;
  try {
    return execute(parseTemplate(text, functions, 'expansion'), root, { strict: true });
  } catch (error) {
    if (error instanceof TemplateError) throw new ParseFailure(error.message);
    // JavaScript has limits where Go has none: the stack, the length of a string, the digits of a float.
    if (error instanceof RangeError) throw new ParseFailure('a template of this size is not simulated');
    throw error;
  }
}
