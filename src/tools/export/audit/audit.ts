// Audits a user's script before it is exported to run against a real swarm. The audit finds the lines that may act on
// the operator's computer, where the exported script runs. It follows every branch, function, trap and called script
// with the values that the variables may have there, and runs nothing.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import {
  type Command,
  type CommandNode,
  parseBash,
  type ScriptNode,
  ShellSyntaxError,
} from '../../../lab/bash/syntax.ts';
import { assign, defaultIfs, guardedPath, setArguments } from './builtins.ts';
import { checkCommand, hasRule } from './commands.ts';
import { type Context, Unsafe } from './context.ts';
import { followCompound, followStatements } from './control-flow.ts';
import { includeNamed, type ScratchFiles } from './files.ts';
import { argumentsOf, arraysOf, assignedBy, checkRedirections, printedBy } from './simple-command.ts';
import {
  homeFolder,
  inheritedIn,
  isKnown,
  ownProcess,
  plain,
  startFolder,
  temporaryFolder,
  unknown,
  type Values,
} from './values.ts';
import { Variables } from './variables.ts';

export interface UnsafeLine {
  readonly file: string;
  readonly line: number;
  readonly text: string;
  /** Why the line is unsafe, and how to fix it. */
  readonly reason: string;
}

interface Place {
  readonly file: string;
  readonly lines: readonly string[];
  readonly line: number;
  /** In a string or a substitution, the line stays that of the command around it. */
  readonly isInString: boolean;
}

/**
 * The limits on nested calls, on nested calls of one function, and on visited commands. A script of 1,000 lines needs a
 * few thousand commands.
 */
const limits = { depth: 20, recursion: 2, commands: 100_000 };
const callsItself = 'the export cannot follow a call of itself: use a loop';

export class Audit implements Context {
  readonly variables = new Variables();
  readonly files: ScratchFiles;
  readonly machines: readonly string[];
  readonly unsafeLines: UnsafeLine[] = [];
  /** The variables that must not come from the operator's environment. */
  readonly hiddenVariables = new Set<string>();
  /** The builtins and programs that the script may call. */
  readonly commands = new Set<string>();
  readonly #functions = new Map<string, () => void>();
  readonly #functionKeys = new Map<string, string>();
  #traps: (() => void)[] = [];
  #place: Place = { file: '', lines: [], line: 1, isInString: false };
  #depth = 0;
  #visited = 0;

  /** @throws ScenarioFailure if the script has too many paths to follow */
  constructor(name: string, text: string, files: ScratchFiles, machines: readonly string[]) {
    this.files = files;
    this.machines = machines;
    const start = {
      ...{
        PATH: guardedPath,
        PWD: startFolder,
        OLDPWD: '',
        HOME: homeFolder,
        TMPDIR: temporaryFolder,
        IFS: defaultIfs,
      },
      ...{ 0: name, BASH_SOURCE: name, $: ownProcess, '!': ownProcess, BASHPID: ownProcess },
    };
    for (const [variable, value] of Object.entries(start)) {
      this.variables.set(variable, [value]);
      this.variables.markExported(variable);
    }
    this.inSubshell(() => this.evaluate(text, name));
  }

  relyOn(value: string): string {
    for (const name of inheritedIn(value)) this.hiddenVariables.add(name);
    return plain(value);
  }

  run(args: readonly string[]): void {
    this.commands.add(plain(args[0] ?? ''));
    for (const arg of args.slice(1)) includeNamed(arg, this);
    checkCommand(args, this);
  }

  evaluate(text: string, file?: string): void {
    if (file === undefined && !isKnown(text))
      throw new Unsafe('it runs text that is not known before the script runs: write the command out');
    const place =
      file === undefined
        ? { ...this.#place, isInString: true }
        : { file, lines: text.split('\n'), line: 1, isInString: false };
    this.#at(place, () => followStatements(this, parseBash(text).statements));
  }

  trap(text: string): void {
    const [place, widen] = [this.#place, this.variables.fromNowOn()];
    this.#traps.push(() => {
      widen();
      this.#at(place, () => this.evaluate(text));
    });
  }

  inSubshell(body: () => void): void {
    const outer = this.#traps;
    this.#traps = [];
    this.variables.inSubshell(() => {
      this.#attempt(body);
      // A trap may set traps, itself among them.
      for (let round = 0; round < 2; round += 1) for (const trap of this.#traps.splice(0)) trap();
    });
    this.#traps = outer;
  }

  substitute(script: ScriptNode): Values {
    if (script.error !== undefined) throw script.error;
    let values = unknown;
    this.#at({ ...this.#place, isInString: true }, () => {
      this.inSubshell(() => followStatements(this, script.statements));
      this.inSubshell(() => {
        values = printedBy(script, this);
      });
    });
    return values;
  }

  #at(place: Place, body: () => void): void {
    const outer = this.#place;
    if (this.#depth >= limits.depth) throw new Unsafe(callsItself);
    this.#depth += 1;
    this.#place = place;
    this.#attempt(body);
    this.#place = outer;
    this.#depth -= 1;
  }

  /** Records why a check fails, and continues, so that the user sees all lines at once. */
  #attempt(check: () => void): void {
    try {
      check();
    } catch (error) {
      if (!(error instanceof Unsafe || error instanceof ShellSyntaxError)) throw error;
      const { file, lines, isInString } = this.#place;
      const { line } = error instanceof Unsafe || isInString ? this.#place : error;
      if (this.unsafeLines.some((each) => each.file === file && each.line === line)) return;
      this.unsafeLines.push({ file, line, text: lines[line - 1]?.trim() ?? '', reason: error.message });
    }
  }

  visit(command: CommandNode): void {
    this.#visited += 1;
    if (this.#visited > limits.commands)
      throw new ScenarioFailure('it has too many nested loops and calls to check: export a part of it');
    if (!this.#place.isInString) this.#place = { ...this.#place, line: command.line };
    if (command.type === 'FunctionDef') this.#define(command);
    else {
      this.#attempt(() => checkRedirections(command, this));
      this.#attempt(() =>
        command.type === 'SimpleCommand' ? this.#simple(command) : followCompound(this, command),
      );
    }
  }

  #define({ name, body }: Command<'FunctionDef'>): void {
    const place = this.#place;
    // A loop may define the same function again.
    const text = JSON.stringify([place.file, body]);
    const key = this.#functionKeys.get(text) ?? String(this.#functionKeys.size);
    this.#functionKeys.set(text, key);
    let depth = 0;
    this.#functions.set(key, () => {
      if (depth >= limits.recursion) throw new Unsafe(callsItself);
      depth += 1;
      this.#at(place, () => this.visit(body));
      depth -= 1;
    });
    this.variables.set(`${name}()`, [key]);
  }

  #simple(command: Command<'SimpleCommand'>): void {
    const { variables } = this;
    const lines = argumentsOf(command, this);
    const arrays = arraysOf(command, this);
    const temporary = command.name === null ? [] : command.assignments.map(({ name }) => name);
    const before = temporary
      .flatMap((name) => [name, `export ${name}`])
      .map((name) => [name, variables.get(name)] as const);
    for (const each of command.assignments) assign(each.name, assignedBy(each, this), this);
    for (const name of temporary) variables.markExported(name);
    variables.either(...lines.flatMap((args) => this.#calls(args)).map((call) => () => this.#attempt(call)));
    for (const [name, values] of arrays) assign(name, values, this);
    for (const [name, values] of before) variables.set(name, values);
  }

  /** Returns a check for each function or program that the command's name may stand for. */
  #calls(args: readonly string[]): readonly (() => void)[] {
    const { variables } = this;
    const name = this.relyOn(args[0] ?? '');
    const bodies = variables.get(`${name}()`).map((key) => this.#functions.get(key));
    // Skip the branch in which the function is undefined: the restricted PATH has no program of that name either.
    const isOnlyFunction =
      bodies.some(Boolean) && !hasRule(name) && variables.get('PATH').join() === guardedPath;
    return bodies.map((body) => () => {
      if (body !== undefined)
        variables.inFunction(() => {
          variables.makeLocal('@');
          setArguments(args.slice(1), this);
          this.#attempt(body);
        });
      else if (!isOnlyFunction) this.run(args);
    });
  }
}
