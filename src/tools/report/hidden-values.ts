// Removes private values from a plan (the recorded commands of a run) before it goes into a playground link. The masks
// of io/hiding/ hide the same values as in a report. But a plan also has whole files and variables, which no report
// shows. So their contents are replaced too, and `watchValues` checks in a replay that none is left.

import { quoted, splitCommandLine } from '../../lab/base/shell-words.ts';
import { withHeredoc } from '../../lab/session/plan/input.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import type { Session } from '../../lab/session/session.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { SwarmTypes } from '../../simulation/cluster/types.ts';
import {
  isMapping,
  isSequence,
  type Mapping,
  printValue,
  type Value,
} from '../../simulation/docker/compose/value.ts';
import { emitYaml } from '../../simulation/docker/compose/yaml/emit.ts';
import { readYaml } from '../../simulation/docker/compose/yaml/read.ts';
import { failureText } from '../../simulation/docker/failure.ts';
import { splitPair } from '../../simulation/model/labels.ts';
import { maskedPlan, placeholderOf } from '../io/hiding/masks.ts';
import { placeholder, secretName } from '../io/hiding/rules.ts';
import { isPrivateUse, usesIn } from '../project/load/variable-uses.ts';

/** Variables that configure the routes of a proxy. They are not hidden, because reports show those routes anyway. */
const routeName = /^(?:TRAEFIK_(?:ENTRYPOINTS|PROVIDERS_(?:DOCKER|SWARM))|VIRTUAL_|CADDY_INGRESS)/;
/** Values that reveal nothing, such as booleans and placeholders. `x` is the stand-in content of a project's files. */
const harmlessValue = new RegExp(String.raw`^(?:|x|true|false|${placeholder}(?:-\d+)?|\{\{[ .\w]+\}\})$`);

/** A here-document with the rest of its first line, a word, or what ends a command. */
const token =
  /<<-?\s*(['"]?)(\w+)\1([^\n]*)\n((?:[^\n]*\n)*?)\t*\2(?=\n|$)|(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s'"\\;&|<>()])+|[;&|\n(]/gs;

/** Whether a link may have this value of an environment variable. */
function isShown(name: string, value: string): boolean {
  return harmlessValue.test(value) || (routeName.test(name) && !secretName.test(name));
}

/** Hides a plan's private values. @param swarm the result of a replay, from which the masks know the values */
export function withoutValues(given: Plan, { world }: Swarm): Plan {
  const entries = world.journal.flatMap(({ input }) =>
    input.kind === 'command' ? environmentIn(input.body) : [],
  );
  const rewriter = new LineRewriter(new Set(entries.map((entry) => splitPair(entry)[0])));
  const plan = maskedPlan(given, 'replay');
  // A variable is set before the stack file that uses it, so the first pass only finds those files.
  for (const { type } of plan.lines) rewriter.line(type);
  const lines = plan.lines.map((line) => ({ ...line, type: rewriter.line(line.type) }));
  const set = plan.set?.map((text) =>
    text.replace(/(?<=^[^=]*\.env-add=).*/s, (entry) => rewriter.entry(entry)),
  );
  return { ...plan, ...(set && { set }), lines };
}

/** Finds the files and variables in command lines, and replaces their contents. */
class LineRewriter {
  /** The names of the environment variables of all services. */
  readonly #variables: ReadonlySet<string>;
  readonly #stacks: Mapping[] = [];

  constructor(variables: ReadonlySet<string>) {
    this.#variables = variables;
  }

  line(line: string): string {
    let before: string[] = [];
    return line.replace(token, (text, _quote, delimiter?: string, after = '', body = '') => {
      if (delimiter !== undefined) return withHeredoc('', this.#file(body), delimiter, after).trimStart();
      if (/^[;&|\n(]$/.test(text)) {
        before = [];
        return text;
      }
      const [word = ''] = splitCommandLine(text);
      const hidden = this.#word(word, before, line);
      before.push(word);
      return hidden === word ? text : requoted(hidden);
    });
  }

  /** @param before the earlier words of its command */
  #word(word: string, before: readonly string[], line: string): string {
    const [last = '', program] = [before.at(-1), before[0]];
    if (program === 'printf' && last === '%s') return this.#file(word);
    if (program === 'printf' && last === '%b')
      return this.#file(word.replace(/\\[\\nr]/g, (code) => JSON.parse(`"${code}"`))).replaceAll(
        '\\',
        '\\\\',
      );
    if (program === 'echo' && !word.startsWith('-') && /\b(?:secret|config) create\b/.test(line))
      return standIn(word);
    if (/^(?:-e|--env|--env-add|--build-arg)$/.test(last)) return this.entry(word);
    const [, flag, rest = ''] = /^(--(?:env|env-add|build-arg)=|-e(?=\w+=))(.*)$/s.exec(word) ?? [];
    if (flag !== undefined) return flag + this.entry(rest);
    const isAssignment = [...before, word].every((each) => /^(?:\w+=|export$|env$)/.test(each));
    return isAssignment && !this.#isReadByDocker(splitPair(word)[0]) ? this.entry(word) : word;
  }

  #isReadByDocker(name: string): boolean {
    if (secretName.test(name)) return false;
    const uses = usesIn(this.#stacks).uses.get(name) ?? [];
    return name.startsWith('DOCKER_') || !uses.every(isPrivateUse);
  }

  entry(entry: string): string {
    const [name, value] = splitPair(entry);
    return isShown(name, value) ? entry : `${name}=${placeholderOf(value)}`;
  }

  /** Removes private values and comments from a stack file. Any other file keeps only the names of variables. */
  #file(text: string): string {
    const stack = stackIn(text);
    if (stack !== undefined) {
      // Drop the extension fields (`x-`). Their aliases are already resolved.
      const hidden = this.#mapping(new Map([...stack].filter(([key]) => !key.startsWith('x-'))));
      this.#stacks.push(hidden);
      return emitYaml(hidden);
    }
    const entries = text.split(/\r?\n/).filter((line) => /^\w+=/.test(line));
    const hidden = entries.map((entry) => this.entry(entry));
    const used = hidden.filter((entry) => this.#variables.has(splitPair(entry)[0]));
    return `${used.length > 0 ? used.join('\n') : standIn(text.trim())}\n`;
  }

  #mapping(mapping: Mapping, path: readonly string[] = []): Mapping {
    return new Map(Array.from(mapping, ([key, value]) => [key, this.#field(value, [...path, key])]));
  }

  #field(value: Value, path: readonly string[]): Value {
    if (path[0] !== 'services' || !/^(?:environment|build\.args)$/.test(path.slice(2).join('.')))
      return isMapping(value) ? this.#mapping(value, path) : value;
    if (isSequence(value))
      return value.map(printValue).map((entry) => {
        const [name, written] = splitPair(entry);
        const hidden = this.#environmentValue(name, written);
        return hidden === undefined ? entry : `${name}=${hidden}`;
      });
    if (!isMapping(value)) return value;
    return new Map(
      Array.from(value, ([name, each]) => [
        name,
        this.#environmentValue(name, printValue(each ?? '')) ?? each,
      ]),
    );
  }

  /** @returns undefined if the entry may stay as it is */
  #environmentValue(name: string, written: string): string | undefined {
    // An entry without a value inherits the shell variable. If docker reads that variable too, it has not been hidden.
    const value = written === '' && this.#isReadByDocker(name) ? `$${name}` : written;
    return isShown(name, value) ? undefined : placeholderOf(value);
  }
}

function standIn(content: string): string {
  return harmlessValue.test(content) ? content : placeholderOf(content);
}

/** Quotes a word, but leaves the name of an assignment outside the quotes. */
function requoted(word: string): string {
  const [name = ''] = /^\w+=/.exec(word) ?? [];
  return name + quoted(word.slice(name.length));
}

function stackIn(text: string): Mapping | undefined {
  try {
    const content = readYaml(text);
    return isMapping(content.get('services')) ? content : undefined;
  } catch (error) {
    // `failureText` rethrows the error unless it is one with which docker rejects a file.
    failureText(error);
    return undefined;
  }
}

/** The variables that a command gives to a service, as `NAME=value`. */
function environmentIn(command: SwarmTypes['body']): readonly string[] {
  if (command.kind !== 'node.call') return [];
  const { call } = command;
  return call.method === 'service.create' || call.method === 'service.update'
    ? call.spec.task.container.env
    : [];
}

/**
 * Returns a function that watches the commands of a session. An imported swarm has lost its values already.
 * @param exposed receives each object whose value must not be in a link, such as `the secret db_password`
 */
export function watchValues(exposed: Set<string>): (session: Session) => void {
  const isHidden = (line: string): boolean =>
    harmlessValue.test(line) || (/^\w+=./.test(line) && isShown(...splitPair(line)));
  const watch = (swarm: Swarm): void => {
    const imported = new Set(
      swarm
        .state()
        ?.list('service')
        .flatMap(({ spec }) => spec.task.container.env),
    );
    swarm.onCommand = (command) => {
      for (const entry of environmentIn(command)) {
        const [name, value] = splitPair(entry);
        if (!isShown(name, value) && !imported.has(entry)) exposed.add(`the variable ${name}`);
      }
      const call = command.kind === 'node.call' ? command.call : undefined;
      if (call?.method !== 'secret.create' && call?.method !== 'config.create') return;
      if (!atob(call.spec.data).split('\n').every(isHidden))
        exposed.add(`the ${call.method === 'secret.create' ? 'secret' : 'config'} ${call.spec.name}`);
    };
  };
  return (session) => {
    watch(session.swarm);
    session.onWorldReplaced(() => watch(session.swarm));
  };
}
