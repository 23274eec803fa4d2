// Takes out of a plan what no report shows: the contents of secrets, configs and other files, and the values of
// variables. `watchValues` then proves on a replay that none is left.

import { quoted, splitCommandLine } from '../../lab/base/shell-words.ts';
import { withHeredoc } from '../../lab/session/plan/input.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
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
import { Placeholders, placeholder, secretName } from '../io/hiding/rules.ts';
import { isPrivateUse, usesIn } from '../project/load/variable-uses.ts';

/** A proxy routes by these, and reports show its routes. */
const routeName = /^(?:TRAEFIK_(?:ENTRYPOINTS|PROVIDERS_(?:DOCKER|SWARM))|VIRTUAL_|CADDY_INGRESS)/;
/** `x` is what the files of a project have. */
const emptyOfMeaning = new RegExp(String.raw`^(?:|x|true|false|${placeholder}(?:-\d+)?|\{\{[ .\w]+\}\})$`);
/** Other text may contain such a password by chance, as the name of an image does. */
const ordinaryWord = /^(?:[a-z]{0,9}|.{0,5})$/;

/** A here-document with the rest of its first line, a word, or what ends a command. */
const token =
  /<<-?\s*(['"]?)(\w+)\1([^\n]*)\n((?:[^\n]*\n)*?)\t*\2(?=\n|$)|(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s'"\\;&|<>()])+|[;&|\n(]/gs;

/** Whether a link may have this value of an environment variable. */
function isShown(name: string, value: string): boolean {
  return emptyOfMeaning.test(value) || (routeName.test(name) && !secretName.test(name));
}

function nameAndValue(entry: string): readonly [name: string, value: string] {
  const [name = '', ...rest] = entry.split('=');
  return [name, rest.join('=')];
}

/** @param variables the names of the environment variables of its services, which files may set */
export function withoutValues(plan: Plan, variables: ReadonlySet<string>): Plan {
  const hider = new Hider(variables);
  // A variable is set before the stack file that uses it, so the first pass only finds those files.
  for (const { type } of plan.lines) hider.line(type);
  const lines = plan.lines.map((line) => ({ ...line, type: hider.line(line.type) }));
  return { ...plan, lines: lines.map((line) => ({ ...line, type: hider.withoutPasswords(line.type) })) };
}

class Hider {
  readonly #variables: ReadonlySet<string>;
  readonly #stacks: Mapping[] = [];
  readonly #placeholders = new Placeholders();
  readonly #passwords = new Set<string>();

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

  /** A password may have been copied into a command or a label. */
  withoutPasswords(line: string): string {
    return [...this.#passwords]
      .filter((password) => !ordinaryWord.test(password))
      .sort((one, other) => other.length - one.length)
      .reduce((text, password) => text.replaceAll(password, this.#placeholders.of(password)), line);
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
    if (program === 'echo' && !word.startsWith('-') && /\b(?:(?:secret|config) create|login)\b/.test(line))
      return this.#password(word);
    if (last === '--password' || (last === '-p' && before.includes('login'))) return this.#password(word);
    if (/^(?:-e|--env|--env-add|--build-arg)$/.test(last)) return this.#entry(word);
    const [, flag, rest = ''] = /^(--(?:env|env-add|build-arg|password)=|-e(?=\w+=))(.*)$/s.exec(word) ?? [];
    if (flag !== undefined) return flag + (flag === '--password=' ? this.#password(rest) : this.#entry(rest));
    const isAssignment = [...before, word].every((each) => /^(?:\w+=|export$|env$)/.test(each));
    return isAssignment && !this.#isReadByDocker(nameAndValue(word)[0]) ? this.#entry(word) : word;
  }

  #isReadByDocker(name: string): boolean {
    if (secretName.test(name)) return false;
    const uses = usesIn(this.#stacks).uses.get(name) ?? [];
    return name.startsWith('DOCKER_') || !uses.every(isPrivateUse);
  }

  #entry(entry: string): string {
    const [name, value] = nameAndValue(entry);
    return isShown(name, value) ? entry : `${name}=${this.#value(name, value)}`;
  }

  #value(name: string, value: string): string {
    return secretName.test(name) && !value.startsWith('$')
      ? this.#password(value)
      : this.#placeholders.of(value);
  }

  #password(value: string): string {
    if (emptyOfMeaning.test(value)) return value;
    this.#passwords.add(value);
    return this.#placeholders.of(value);
  }

  /** Of a stack file only the values and comments go, and of any other all but the names of variables. */
  #file(text: string): string {
    const stack = stackIn(text);
    if (stack !== undefined) {
      // The aliases of extension fields are resolved.
      const hidden = this.#mapping(new Map([...stack].filter(([key]) => !key.startsWith('x-'))));
      this.#stacks.push(hidden);
      return emitYaml(hidden);
    }
    const entries = text.split(/\r?\n/).filter((line) => /^\w+=/.test(line));
    const hidden = entries.map((entry) => this.#entry(entry));
    const used = hidden.filter((entry) => this.#variables.has(nameAndValue(entry)[0]));
    return `${used.length > 0 ? used.join('\n') : this.#password(text.trim())}\n`;
  }

  #mapping(mapping: Mapping, path: readonly string[] = []): Mapping {
    return new Map(Array.from(mapping, ([key, value]) => [key, this.#field(value, [...path, key])]));
  }

  #field(value: Value, path: readonly string[]): Value {
    if (path[0] !== 'services' || !/^(?:environment|build\.args)$/.test(path.slice(2).join('.')))
      return isMapping(value) ? this.#mapping(value, path) : value;
    if (isSequence(value))
      return value.map(printValue).map((entry) => {
        const [name, written] = nameAndValue(entry);
        const standIn = this.#environmentValue(name, written);
        return standIn === undefined ? entry : `${name}=${standIn}`;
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
    // An entry without a value gets that of the variable, which is not hidden if docker reads it too.
    const value = written === '' && this.#isReadByDocker(name) ? `$${name}` : written;
    return isShown(name, value) ? undefined : this.#value(name, value);
  }
}

/** The name of an assignment has to stay outside the quotes. */
function requoted(word: string): string {
  const [name = ''] = /^\w+=/.exec(word) ?? [];
  return name + quoted(word.slice(name.length));
}

function stackIn(text: string): Mapping | undefined {
  try {
    const content = readYaml(text);
    return isMapping(content.get('services')) ? content : undefined;
  } catch (error) {
    // It throws again unless docker would reject the text.
    failureText(error);
    return undefined;
  }
}

export interface SeenValues {
  /** The names of the environment variables of all services. */
  readonly variables: Set<string>;
  /** What has a value that no link may have, such as `the secret db_password`. */
  readonly exposed: Set<string>;
}

/** Notes what reaches the managers from now on. An imported swarm has lost its values already. */
export function watchValues(swarm: Swarm, { variables, exposed }: SeenValues): void {
  const services = swarm.state()?.list('service') ?? [];
  const imported = new Set(services.flatMap(({ spec }) => spec.task.container.env));
  const isHidden = (line: string): boolean =>
    emptyOfMeaning.test(line) || (/^\w+=./.test(line) && isShown(...nameAndValue(line)));
  swarm.watch({
    note: (_host, note) => {
      for (const event of note.kind === 'store.changed' ? note.events : []) {
        if (event.action === 'remove') continue;
        if (event.kind === 'service')
          for (const entry of event.after.spec.task.container.env) {
            const [name, value] = nameAndValue(entry);
            variables.add(name);
            if (!isShown(name, value) && !imported.has(entry)) exposed.add(`the variable ${name}`);
          }
        if (event.action !== 'create' || (event.kind !== 'secret' && event.kind !== 'config')) continue;
        const { name, data } = event.after.spec;
        if (!atob(data).split('\n').every(isHidden)) exposed.add(`the ${event.kind} ${name}`);
      }
    },
  });
}
