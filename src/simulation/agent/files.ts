// Secrets and configs as files in a container. They are written when it starts, from the assignments that the
// managers have sent (R-R178).

import { decodeBase64 } from '../model/encoding/base64.ts';
import { quote } from '../model/encoding/quote.ts';
import { ParseFailure } from '../model/failure.ts';
import { splitPair } from '../model/labels.ts';
import type { AssignedFile } from '../model/messages.ts';
import type { NodeDescription, Task } from '../model/objects.ts';
import type { FileReference } from '../model/spec.ts';
import { define, FunctionFailure, type TemplateFunctions } from '../model/template/builtins.ts';
import { expandContent } from '../model/template/expand.ts';
import { string, textOf } from '../model/template/value.ts';
import type { ContainerFile } from './container.ts';
import type { AgentState } from './state.ts';

type Kind = 'secret' | 'config';

/** The secrets or the configs that a task references, and those that the node has. */
interface FileSource {
  readonly kind: Kind;
  readonly references: readonly FileReference[];
  readonly available: ReadonlyMap<string, AssignedFile>;
  readonly folder: string;
}

/**
 * All files of a task, or an error. After a restart a node has none until a manager sends them again
 * (R-R190).
 */
export function filesOf(
  state: AgentState,
  task: Task,
): { readonly files: readonly ContainerFile[] } | { readonly error: string } {
  const { container } = task.spec;
  const sources: readonly FileSource[] = [
    { kind: 'secret', references: container.secrets, available: state.secrets, folder: '/run/secrets/' },
    { kind: 'config', references: container.configs, available: state.configs, folder: '/' },
  ];
  try {
    return { files: sources.flatMap((source) => readSource(source, sources, task, state.description)) };
  } catch (error) {
    if (error instanceof ParseFailure) return { error: error.message };
    throw error;
  }
}

/** @throws ParseFailure for a missing file, or a template that cannot be filled in */
function readSource(
  { kind, references, available, folder }: FileSource,
  sources: readonly FileSource[],
  task: Task,
  node: NodeDescription,
): ContainerFile[] {
  const missing = references.find(({ id }) => !available.has(id));
  if (missing !== undefined) throw unavailable(kind, `${kind} ${missing.id} not found`);
  return references.flatMap(({ id, target, runtime, uid, gid, mode }) => {
    const file = available.get(id);
    if (file === undefined || runtime) return [];
    checkOwner(uid);
    checkOwner(gid);
    const path = target.startsWith('/') ? target : folder + target;
    return [
      { path, content: readFile(kind, file, sources, task, node), mode, uid: Number(uid), gid: Number(gid) },
    ];
  });
}

/** The daemon does not look names up in the image: an owner must be a number. */
function checkOwner(owner: string): void {
  if (/^[+-]?[0-9]+$/.test(owner)) return;
  throw new ParseFailure(`strconv.Atoi: parsing ${quote(owner)}: invalid syntax`);
}

/**
 * The content of a file, with its placeholders filled in if it is a template. Docker has one template driver,
 * `golang`.
 */
function readFile(
  kind: Kind,
  { id, spec }: AssignedFile,
  sources: readonly FileSource[],
  task: Task,
  node: NodeDescription,
): string {
  const content = decodeBase64(spec.data);
  if (spec.templating === undefined) return content;
  try {
    if (spec.templating.name !== 'golang') throw new ParseFailure('unrecognized template type');
    return expandContent(content, task, node, functionsOf(sources, task));
  } catch (error) {
    if (!(error instanceof ParseFailure)) throw error;
    throw unavailable(kind, `failed to expand templated ${kind} ${id}: ${error.message}`);
  }
}

function unavailable(kind: Kind, why: string): ParseFailure {
  return new ParseFailure(`unable to get ${kind} from ${kind} store: ${why}`);
}

/**
 * What a template of a task may call: `env` with a variable's name, `secret` and `config` with the target of
 * another file, whose content is inserted as it is.
 */
function functionsOf(sources: readonly FileSource[], task: Task): TemplateFunctions {
  const variables = new Map(task.spec.container.env.map(splitPair));
  const lookup = (read: (name: string) => string) =>
    define(['string'], ([name]) => string(read(textOf(name))));
  return new Map([
    ['env', lookup((name) => variables.get(name) ?? '')],
    ...sources.map(({ kind, references, available }) => {
      const read = (target: string): string => {
        const file = available.get(references.find((reference) => reference.target === target)?.id ?? '');
        if (file === undefined) throw new FunctionFailure(`${kind} target ${target} not found`);
        return decodeBase64(file.spec.data);
      };
      return [kind, lookup(read)] as const;
    }),
  ]);
}
