// Executes lists, pipelines, loops and functions. Commands are fibers, so other jobs run while one waits.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { RegexTooComplex } from '../../simulation/text/matcher/compile.ts';
import { matchesShellPattern } from '../../simulation/text/pattern.ts';
import { conditionHolds } from './conditions.ts';
import { Exit, LoopControl, ShellError } from './errors.ts';
import { fieldsOf, patternOf, textOf } from './expand.ts';
import { FileSystemError } from './files.ts';
import { runPendingTraps, runShellToExit, runTrap, startShell } from './lifecycle.ts';
import { Killed, type Process, turn, until } from './processes.ts';
import { quoteIfNeeded } from './quote.ts';
import { inputOf, redirected } from './redirect.ts';
import type { Shell } from './shell.ts';
import { runSimple } from './simple-command.ts';
import { markTested } from './status-causes.ts';
import { Pipe, TextInput } from './streams.ts';
import { closeProcessSubstitutions } from './substitute.ts';
import {
  type Command,
  type CommandNode,
  misreadArithmetic,
  type PipelineNode,
  type ScriptNode,
  ShellSyntaxError,
  type StatementNode,
  selectMark,
  sourceOf,
} from './syntax.ts';
import { expandArithmetic, formatElapsed } from './variable-access.ts';

/** Runs a script in a shell, and returns its status. */
export function* evaluate(shell: Shell, { statements }: ScriptNode): Fiber<number> {
  let status = 0;
  /** The line that an error aborted. Its remaining statements are skipped. */
  let abortedLine = 0;
  for (const statement of statements) {
    if (abortedLine > 0 && lineOf(statement) === abortedLine) continue;
    try {
      status = yield* runStatement(shell, statement);
    } catch (error) {
      const abortsLine = error instanceof ShellError && (error.aborts === 'line' || shell.isInteractive);
      if (!abortsLine || (shell.options.has('errexit') && !shell.isInteractive)) throw error;
      yield* shell.printError(error.message);
      shell.reportFailure({ status: 1, message: error.message });
      status = 1;
      shell.status = status;
      abortedLine = lineOf(statement);
    }
  }
  return status;
}

function lineOf(statement: StatementNode | undefined): number {
  return statement?.pipelines[0]?.commands[0]?.line ?? 0;
}

function* runStatements(shell: Shell, statements: readonly StatementNode[]): Fiber<number> {
  let status = 0;
  for (const statement of statements) status = yield* runStatement(shell, statement);
  return status;
}

function* runStatement(shell: Shell, statement: StatementNode): Fiber<number> {
  if (statement.deferredError !== undefined) {
    throw new ShellSyntaxError(statement.deferredError.message, statement.line ?? shell.line, false);
  }
  if (shell.options.has('noexec')) return 0;
  if (statement.background) return yield* startJob(shell, statement);
  return yield* runList(shell, statement);
}

/** Pipelines with `&&` and `||` between them. */
function* runList(shell: Shell, { pipelines, operators }: StatementNode): Fiber<number> {
  let status = 0;
  for (const [i, pipeline] of pipelines.entries()) {
    const operator = operators[i - 1];
    if ((operator === '&&' && status !== 0) || (operator === '||' && status === 0)) continue;
    const isLast = i === pipelines.length - 1;
    const { mark } = shell.proc.causes;
    status = isLast
      ? yield* runPipeline(shell, pipeline)
      : yield* runAsCondition(shell, () => runPipeline(shell, pipeline), operators.includes('||', i));
    shell.status = status;
    shell.statusCauses = shell.proc.causes.behind(mark, status);
    if (status !== 0 && isLast && !pipeline.negated && countsFailures(pipeline))
      yield* onUntestedFailure(shell);
    if (shell.pendingSignals.length > 0) yield* runPendingTraps(shell);
  }
  return status;
}

/** Runs a command as a condition: its failure does not trigger `set -e` or the ERR trap. */
function* runAsCondition(shell: Shell, run: () => Fiber<number>, isHandled = true): Fiber<number> {
  shell.conditionDepth += 1;
  if (isHandled) shell.handledDepth += 1;
  const { mark } = shell.proc.causes;
  try {
    const status = yield* run();
    markTested(shell.proc.causes.behind(mark, status));
    return status;
  } finally {
    shell.conditionDepth -= 1;
    if (isHandled) shell.handledDepth -= 1;
  }
}

/** False for groups, loops and `if`, whose failing inner command was already counted. */
function countsFailures({ commands }: PipelineNode): boolean {
  const [command, ...others] = commands;
  return (
    others.length > 0 ||
    command?.type === 'SimpleCommand' ||
    command?.type === 'Subshell' ||
    command?.type === 'ArithmeticCommand' ||
    command?.type === 'ConditionalCommand'
  );
}

/**
 * Handles an untested failure.
 * @throws Exit under `set -e`
 */
function* onUntestedFailure(shell: Shell): Fiber<void> {
  if (shell.conditionDepth > 0) return;
  const { status } = shell;
  shell.reportFailure({ status });
  if (!shell.isInFunction || shell.options.has('errtrace')) yield* runTrap(shell, 'ERR');
  if (shell.options.has('errexit')) throw new Exit(status);
}

// Pipelines and jobs.

function* runPipeline(shell: Shell, pipeline: PipelineNode): Fiber<number> {
  const [only, next] = pipeline.commands;
  if (only !== undefined && next === undefined && !pipeline.negated && pipeline.timed !== true) {
    return yield* runAlone(shell, only);
  }
  const began = shell.system.now();
  const run = () => (next === undefined && only ? runAlone(shell, only) : runStages(shell, pipeline));
  const status = yield* pipeline.negated ? runAsCondition(shell, run) : run();
  if (pipeline.timed === true) {
    const real = formatElapsed(shell.system.now() - began);
    yield* shell.write(2, `\nreal\t${real}\nuser\t0m0.000s\nsys\t0m0.000s\n`);
  }
  return pipeline.negated ? Number(status === 0) : status;
}

function* runAlone(shell: Shell, command: CommandNode): Fiber<number> {
  const { mark } = shell.proc.causes;
  const status = yield* runCommand(shell, command);
  if (command.type === 'SimpleCommand') {
    shell.pipeStatus = [status];
    shell.pipeCauses = shell.proc.causes.behind(mark, status);
  }
  return status;
}

/** Runs the commands of a pipeline concurrently, each in a subshell. */
function* runStages(shell: Shell, { commands, pipeStderr }: PipelineNode): Fiber<number> {
  const stages: Process[] = [];
  let before: Pipe | undefined;
  // With `lastpipe` the last command runs in this shell, so the variables that it sets stay.
  const own = shell.options.has('lastpipe') && !shell.isInteractive ? commands.at(-1) : undefined;
  const statuses: number[] = [];
  for (const [i, command] of commands.entries()) {
    if (command === own) break;
    const descriptors = shell.descriptors.copy();
    if (before !== undefined) descriptors.set(0, before.input);
    before = i === commands.length - 1 ? undefined : new Pipe();
    if (before !== undefined) descriptors.set(1, before.output);
    if (before !== undefined && pipeStderr?.[i] === true) descriptors.set(2, before.output);
    stages.push(startShell(shell, (inner) => runCommand(inner, command), descriptors));
  }
  try {
    if (own !== undefined && before !== undefined) statuses.push(yield* runReading(shell, own, before));
    yield until(() => stages.every(({ status }) => status !== undefined));
  } finally {
    for (const stage of stages) stage.kill('TERM');
  }
  shell.pipeStatus = [...stages.map(({ status = 0 }) => status), ...statuses];
  shell.pipeCauses = stages.flatMap(({ causes, status = 0 }) => causes.behind(0, status));
  const failsEarly = shell.options.has('pipefail');
  for (const stage of failsEarly ? stages : stages.slice(commands.length - 1)) shell.proc.adoptStatus(stage);
  const worst = failsEarly ? shell.pipeStatus.findLast((status) => status !== 0) : undefined;
  return worst ?? shell.pipeStatus.at(-1) ?? 0;
}

function* runReading(shell: Shell, command: CommandNode, pipe: Pipe): Fiber<number> {
  const outer = shell.descriptors;
  const inner = outer.copy();
  inner.set(0, pipe.input);
  shell.descriptors = inner;
  try {
    return yield* runCommand(shell, command);
  } finally {
    shell.descriptors = outer;
    inner.closeAll();
  }
}

function* startJob(shell: Shell, statement: StatementNode): Fiber<number> {
  const proc = startShell(shell, function* (inner) {
    // A script's background job does not share its standard input.
    if (!shell.isInteractive) inner.descriptors.set(0, new TextInput(''));
    return yield* runList(inner, statement);
  });
  const number = Math.max(0, ...shell.jobs.map((job) => job.number)) + 1;
  shell.jobs.push({ number, proc, text: sourceOf(statement) });
  shell.lastJob = proc;
  if (shell.isInteractive) yield* shell.write(2, `[${number}] ${proc.pid}\n`);
  return 0;
}

// Commands.

/** The number of commands after which a shell yields to other processes. */
const commandsPerTurn = 500;

export function* runCommand(shell: Shell, command: CommandNode): Fiber<number> {
  const { system } = shell;
  system.commands += 1;
  if (system.commands % commandsPerTurn === 0 || system.processes.memory.takeTurn()) yield turn;
  if (system.takeInterrupt()) throw new Killed('INT');
  const line = command.type === 'Subshell' ? lineOf(command.body[0]) : command.line;
  if (line !== undefined && line > 0) shell.line = line + shell.lineOffset;
  system.at = shell;
  const opened = shell.substitutionDescriptors.length;
  try {
    if (command.type === 'SimpleCommand') return yield* runSimple(shell, command);
    if (command.type === 'FunctionDef') {
      shell.functions.set(command.name, { ...command, sourceFile: shell.source });
      return 0;
    }
    if (command.redirections.length === 0) return yield* runCompound(shell, command);
    return yield* redirected(shell, command.redirections, () => runCompound(shell, command));
  } catch (error) {
    if (error instanceof RegexTooComplex) throw new ShellError(error.message, 'shell');
    // A file error that the command does not report itself fails only that command.
    if (!(error instanceof FileSystemError)) throw error;
    yield* shell.printError(error.message);
    return 1;
  } finally {
    if (shell.substitutionDescriptors.length > opened) closeProcessSubstitutions(shell, opened);
  }
}

function* runCompound(
  shell: Shell,
  command: Exclude<CommandNode, { type: 'SimpleCommand' | 'FunctionDef' }>,
): Fiber<number> {
  switch (command.type) {
    case 'Group':
      return yield* runStatements(shell, command.body);
    case 'Subshell': {
      const text = misreadArithmetic(command);
      if (text !== undefined) return Number((yield* expandArithmetic(shell, text)) === 0n);
      const inner = shell.copy(shell.proc);
      return yield* runShellToExit(inner, () => runStatements(inner, command.body));
    }
    case 'If':
      return yield* runIf(shell, command);
    case 'For':
      return yield* command.variable.startsWith(selectMark)
        ? runSelect(shell, command)
        : runFor(shell, command);
    case 'CStyleFor':
      return yield* runArithmeticFor(shell, command);
    case 'While':
    case 'Until':
      return yield* runWhile(shell, command);
    case 'Case':
      return yield* runCase(shell, command);
    case 'ArithmeticCommand': {
      const text = command.expression.originalText ?? '';
      if (shell.isTraced) yield* trace(shell, `(( ${text.trim()} ))`);
      return Number((yield* expandArithmetic(shell, text)) === 0n);
    }
    case 'ConditionalCommand':
      return Number(!(yield* conditionHolds(shell, command.expression)));
  }
}

/** Prints a line of `set -x`. */
export function* trace(shell: Shell, text: string): Fiber<void> {
  shell.system.onTrace?.(text);
  if (shell.options.has('xtrace')) yield* shell.write(2, `${shell.variables.text('PS4') ?? '+ '}${text}\n`);
}

function* runIf(shell: Shell, { clauses, elseBody }: Command<'If'>): Fiber<number> {
  for (const { condition, body } of clauses) {
    const status = yield* runAsCondition(shell, () => runStatements(shell, condition));
    if (status === 0) return yield* runStatements(shell, body);
  }
  return elseBody === null ? 0 : yield* runStatements(shell, elseBody);
}

/**
 * Runs one iteration of a loop.
 * @returns whether the loop continues
 */
function* runIteration(shell: Shell, body: readonly StatementNode[]): Fiber<boolean> {
  shell.loops += 1;
  try {
    shell.status = yield* runStatements(shell, body);
    return true;
  } catch (error) {
    if (!(error instanceof LoopControl)) throw error;
    shell.status = 0;
    if (error.loops > 1 && shell.loops > 1) throw new LoopControl(error.keyword, error.loops - 1);
    return error.keyword === 'continue';
  } finally {
    shell.loops -= 1;
  }
}

function* runFor(shell: Shell, { variable, words, body }: Command<'For'>): Fiber<number> {
  const values = words === null ? shell.positional : yield* fieldsOf(shell, words);
  shell.status = 0;
  for (const value of values) {
    if (shell.isTraced) {
      yield* trace(shell, `for ${variable} in ${values.map(quoteIfNeeded).join(' ')}`);
    }
    shell.assign(variable, value);
    if (!(yield* runIteration(shell, body))) break;
  }
  return shell.status;
}

function* runSelect(shell: Shell, { variable, words, body }: Command<'For'>): Fiber<number> {
  const name = variable.slice(selectMark.length);
  const values = words === null ? shell.positional : yield* fieldsOf(shell, words);
  const menu = values.map((value, i) => `${i + 1}) ${value}\n`).join('');
  shell.status = 0;
  for (let isAsked = false; values.length > 0; isAsked = true) {
    yield* shell.write(2, `${isAsked ? '' : menu}${shell.variables.text('PS3') ?? '#? '}`);
    const line = yield* inputOf(shell).line();
    if (line === '') {
      yield* shell.write(2, '\n');
      return 1;
    }
    const reply = line.trim();
    shell.variables.set('REPLY', reply);
    shell.variables.set(name, /^\d+$/.test(reply) ? (values[Number(reply) - 1] ?? '') : '');
    if (reply === '') isAsked = false;
    else if (!(yield* runIteration(shell, body))) break;
  }
  return shell.status;
}

function* runArithmeticFor(
  shell: Shell,
  { init, condition, update, body }: Command<'CStyleFor'>,
): Fiber<number> {
  const calculate = (part: typeof init): Fiber<bigint> => expandArithmetic(shell, part?.originalText ?? '1');
  yield* calculate(init);
  shell.status = 0;
  while ((yield* calculate(condition)) !== 0n) {
    if (!(yield* runIteration(shell, body))) break;
    yield* calculate(update);
  }
  return shell.status;
}

function* runWhile(shell: Shell, { type, condition, body }: Command<'While' | 'Until'>): Fiber<number> {
  let status = 0;
  for (;;) {
    shell.loops += 1;
    const answer = yield* runAsCondition(shell, () => runStatements(shell, condition));
    shell.loops -= 1;
    if ((answer === 0) !== (type === 'While')) return status;
    const continues = yield* runIteration(shell, body);
    status = shell.status;
    if (!continues) return status;
  }
}

function* runCase(shell: Shell, { word, items }: Command<'Case'>): Fiber<number> {
  const text = yield* textOf(shell, word);
  yield* trace(shell, `case ${quoteIfNeeded(text)} in`);
  const ignoreCase = shell.options.has('nocasematch');
  let status = 0;
  let isMatched = false;
  for (const { patterns, body, terminator } of items) {
    for (const pattern of isMatched ? [] : patterns) {
      isMatched ||= matchesShellPattern(text, yield* patternOf(shell, pattern), ignoreCase);
    }
    if (!isMatched) continue;
    status = yield* runStatements(shell, body);
    if (terminator === ';;') break;
    isMatched = terminator === ';&';
  }
  return status;
}
