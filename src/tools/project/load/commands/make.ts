// The `make` of a dry run: reads the common forms of a Makefile, and passes the recipes of a target to the shell.

import { quoted } from '../../../../lab/base/shell-words.ts';
import { runScript } from '../../../../lab/bash/programs.ts';
import type { Call } from '../../../../lab/bash/shell.ts';
import { substituteCommand } from '../../../../lab/bash/substitute.ts';
import { parseScript } from '../../../../lab/bash/syntax.ts';
import type { Fiber } from '../../../../simulation/engine/fiber.ts';
import { absolute } from '../../../../simulation/text/path.ts';
import { withoutRequirements } from './copy.ts';
import { textAt } from './docker.ts';
import { argumentsOf, type Locals, MakeVariables, stemOf, wordsOf } from './make-variables.ts';

interface MakeRule {
  readonly targets: readonly string[];
  readonly needs: readonly string[];
  readonly recipe: string[];
  /** An assignment that holds for these targets, as in `deploy: export TAG = 2`. */
  readonly assignment?: string;
}

const assignment = /^(export\s+)?(?:override\s+)?([\w.-]+)\s*([:?+!]{0,2})=\s*(.*)$/s;

export function* make(call: Call): Fiber<number> {
  const { args, shell } = call;
  const optionValue = (option: string) => args.find((_, i) => args[i - 1] === option);
  const words = args.filter((word, i) => !word.startsWith('-') && !/^-[Cf]$/.test(args[i - 1] ?? ''));
  const makefile = new Makefile(call, shell.path(optionValue('-C') ?? '.'));
  for (const word of words) makefile.override(word);
  yield* makefile.include(
    [optionValue('-f') ?? 'GNUmakefile', 'Makefile', 'makefile'].find((name) => makefile.text(name)),
  );
  const targets = words.filter((word) => !assignment.test(word));
  for (const target of targets.length > 0 ? targets : [makefile.firstTarget]) yield* makefile.build(target);
  return 0;
}

class Makefile {
  readonly #call: Call;
  readonly #cwd: string;
  readonly #variables: MakeVariables;
  readonly #rules: MakeRule[] = [];
  readonly #exported: Set<string>;
  readonly #overridden = new Set<string>();
  readonly #included = new Set<string>();
  readonly #built = new Set<string>();
  #exportsAll = false;

  constructor(call: Call, cwd: string) {
    this.#call = call;
    this.#cwd = cwd;
    this.#variables = new MakeVariables((command) =>
      substituteCommand(call.shell, parseScript(`cd ${quoted(cwd)}; ${command}`)),
    );
    this.#exported = new Set(call.env.keys());
    for (const [name, value] of [...call.env, ['CURDIR', cwd], ['PWD', cwd], ['MAKE', 'make']] as const)
      this.#variables.setValue(name, value);
  }

  get firstTarget(): string {
    return this.#rules.flatMap(({ targets }) => targets).find((name) => !/^\.|%/.test(name)) ?? '';
  }

  text(name: string): string | undefined {
    return textAt(this.#call, absolute(name, this.#cwd));
  }

  /** Takes a word of the command line, if it is an assignment. */
  override(word: string): void {
    const [, , name, , value = ''] = assignment.exec(word) ?? [];
    if (name === undefined) return;
    this.#variables.texts.set(name, value);
    this.#overridden.add(name);
    this.#exported.add(name);
  }

  *include(name: string | undefined): Fiber<void> {
    if (name === undefined || this.#included.has(name)) return;
    this.#included.add(name);
    const text = (this.text(name) ?? '').replace(/[ \t]*\\\n[ \t]*/g, ' ');
    /** For each open conditional: whether its current branch holds, and whether any has. */
    const branches: { holds: boolean; hasHeld: boolean }[] = [];
    for (const line of text.match(/^define .*?^endef|[^\n]+/gms) ?? []) {
      const isActive = branches.every(({ holds }) => holds);
      const statement = line.startsWith('define ') ? line : line.replace(/(?<!\\)#.*/, '').trim();
      const [, otherwise, test] = /^(else\b\s*)?(ifn?(?:eq|def)\b.*)?$/.exec(statement) ?? [];
      if (line.startsWith('\t') && this.#rules.length > 0) {
        if (isActive) this.#rules.at(-1)?.recipe.push(line);
      } else if (statement === 'endif') branches.pop();
      else if (otherwise !== undefined || test !== undefined) {
        const hasHeld = otherwise !== undefined && branches.pop()?.hasHeld === true;
        const holds = !hasHeld && (test === undefined || (yield* this.#holds(test)));
        branches.push({ holds, hasHeld: hasHeld || holds });
      } else if (isActive) yield* this.#read(statement);
    }
  }

  *build(target: string): Fiber<void> {
    if (this.#built.has(target)) return;
    this.#built.add(target);
    const named = this.#rules.filter(({ targets }) => targets.includes(target));
    const hasRecipe = named.some(({ recipe }) => recipe.length > 0);
    const stemIn = ({ targets }: MakeRule) => targets.map((each) => stemOf(each, target)).find(Boolean);
    const rules = hasRecipe ? named : [...named, ...this.#rules.filter(stemIn).slice(0, 1)];
    for (const rule of rules) yield* this.#read(rule.assignment ?? '');
    for (const rule of rules) {
      const stem = stemIn(rule) ?? '';
      const needs = rule.needs.map((each) => each.replace('%', () => stem));
      for (const need of needs) yield* this.build(need);
      yield* this.#run(
        rule.recipe,
        new Map([
          ['@', target],
          ['*', stem],
          ['<', needs[0] ?? ''],
        ]),
      );
    }
  }

  *#holds(test: string): Fiber<boolean> {
    const [, negated, kind, operand = ''] = /^if(n?)(eq|def)\s*\(?(.*?)\)?$/.exec(test) ?? [];
    const values: string[] = [];
    for (const each of argumentsOf(operand)) values.push((yield* this.#variables.expand(each)).trim());
    const [first = '', second] = values;
    const isTrue = kind === 'eq' ? first === second : Boolean(this.#variables.texts.get(first));
    return isTrue === (negated === '');
  }

  *#read(statement: string): Fiber<void> {
    const [, defined, body = ''] = /^define (\S+).*?\n(.*)endef$/s.exec(statement) ?? [];
    if (defined !== undefined) return void this.#variables.texts.set(defined, body);
    if (assignment.test(statement)) return yield* this.#assign(statement);
    const line = yield* this.#variables.expand(statement);
    const [first = '', ...names] = wordsOf(line);
    const [, targets, rest = ''] = /^([^:]+)::?\s*(.*)$/.exec(line) ?? [];
    if (/^[s-]?include$/.test(first)) for (const name of names) yield* this.include(name);
    else if (line === 'export' || first === '.EXPORT_ALL_VARIABLES:') this.#exportsAll = true;
    else if (first === 'export') for (const name of names) this.#exported.add(name);
    else if (targets !== undefined) this.#rules.push(ruleOf(targets, rest));
  }

  *#assign(statement: string): Fiber<void> {
    const [, exported, name = '', operator = '', text = ''] = assignment.exec(statement) ?? [];
    const variables = this.#variables;
    const before = variables.texts.get(name);
    if (exported !== undefined) this.#exported.add(name);
    if (this.#overridden.has(name) || (operator === '?' && before !== undefined)) return;
    if (operator === '!') variables.setValue(name, yield* variables.expand(`$(shell ${text})`));
    else if (operator.startsWith(':')) variables.setValue(name, yield* variables.expand(text));
    else variables.texts.set(name, operator === '+' && before !== undefined ? `${before} ${text}` : text);
  }

  /** Each line has a shell of its own, unless the Makefile asks for one. */
  *#run(recipe: readonly string[], locals: Locals): Fiber<void> {
    if (recipe.length === 0) return;
    const variables = this.#variables;
    const env = new Map<string, string>();
    for (const name of this.#exportsAll ? variables.texts.keys() : this.#exported)
      if (/^\w+$/.test(name)) env.set(name, yield* variables.expand(`$(${name})`));
    const text = (yield* variables.expand(recipe.join('\n'), locals)).replace(/^[ \t@+-]+/gm, '');
    const isOneShell = this.#rules.some(({ targets }) => targets.includes('.ONESHELL'));
    for (const script of isOneShell ? [text] : text.split('\n'))
      yield* runScript(this.#call.shell, withoutRequirements(script), { name: 'sh', env, cwd: this.#cwd });
  }
}

/** @param rest what follows the colon */
function ruleOf(names: string, rest: string): MakeRule {
  const targets = wordsOf(names);
  if (assignment.test(rest)) return { targets, needs: [], recipe: [], assignment: rest };
  const [needs = '', ...commands] = rest.split(';');
  return { targets, needs: wordsOf(needs), recipe: commands.length === 0 ? [] : [commands.join(';')] };
}
