// Executes lists, pipelines, loops and functions. Commands are fibers, so other jobs run while one waits.
// The package just-bash cannot do this: it runs one command at a time, buffers output, and misreads `x={a,b}`.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { RegexTooComplex } from '../../simulation/text/matcher/compile.ts';
import { matchesShellPattern } from '../../simulation/text/pattern.ts';
import { runConditional } from './conditions.ts';
import { CalculationError, Exit, ShellError } from './errors.ts';
import { patternOf, textOf } from './expand.ts';
import { FileSystemError } from './files.ts';
import { failingOnError, runPendingTraps, runShellToExit, runTrap, startShell } from './lifecycle.ts';
import { runArithmeticFor, runFor, runSelect, runWhile } from './loops.ts';
import { statementText } from './parser/print.ts';
import { Killed, type Process, turn, until } from './processes.ts';
import { quoteIfNeeded } from './quote.ts';
import { redirected } from './redirect.ts';
import type { Shell } from './shell.ts';
import { runSimple } from './simple-command.ts';
import { markTested } from './status-causes.ts';
import { Pipe, TextInput } from './streams.ts';
import { closeProcessSubstitutions } from './substitute.ts';
import {
  type Command,
  type CommandNode,
  type PipelineNode,
  parseExpandableText,
  type ScriptNode,
  type StatementNode,
} from './syntax.ts';
import { expandArithmetic, formatElapsed } from './variable-access.ts';

/**
 * Runs a script in a shell, and returns its status.
 * @throws ShellSyntaxError after the lines before it have run
 */
export function* evaluate(shell: Shell, script: ScriptNode): Fiber<number> {
  let status = 0;
  let isLineAborted = false;
  for (const statement of script.statements) {
    try {
      if (!isLineAborted) status = yield* runStatement(shell, statement);
    } catch (error) {
      if (!(error instanceof ShellError && (error.aborts === 'line' || shell.isInteractive))) throw error;
      status = yield* onAbortedLine(shell, error);
      isLineAborted = true;
    }
    if (statement.endsLine) isLineAborted = false;
  }
  if (script.error !== undefined) throw script.error;
  return status;
}

function* onAbortedLine(shell: Shell, error: ShellError): Fiber<number> {
  yield* shell.printError(error.message);
  shell.reportFailure({ status: 1, message: error.message });
  if (shell.options.has('errexit') && !shell.isInteractive && !(error instanceof CalculationError))
    throw new Exit(1);
  shell.status = 1;
  return 1;
}

export function* runStatements(shell: Shell, statements: readonly StatementNode[]): Fiber<number> {
  let status = 0;
  for (const statement of statements) status = yield* runStatement(shell, statement);
  return status;
}

function* runStatement(shell: Shell, statement: StatementNode): Fiber<number> {
  if (shell.options.has('noexec')) return 0;
  if (statement.background) return yield* startJob(shell, statement);
  return yield* runList(shell, statement);
}

/** Runs pipelines that are joined by `&&` and `||`. */
function* runList(shell: Shell, { pipelines, operators }: StatementNode): Fiber<number> {
  let status = 0;
  for (const [i, pipeline] of pipelines.entries()) {
    const operator = operators[i - 1];
    if ((operator === '&&' && status !== 0) || (operator === '||' && status === 0)) continue;
    const isLast = i === pipelines.length - 1;
    const { mark } = shell.proc.causes;
    const hadTrap = shell.traps.has('ERR');
    status = isLast
      ? yield* runPipeline(shell, pipeline)
      : yield* runAsCondition(shell, () => runPipeline(shell, pipeline), operators.includes('||', i));
    shell.status = status;
    shell.statusCauses = shell.proc.causes.behind(mark, status);
    if (status !== 0 && isLast && !pipeline.negated && countsFailures(pipeline.commands))
      yield* onUntestedFailure(shell, hadTrap);
    if (shell.pendingSignals.length > 0) yield* runPendingTraps(shell);
  }
  return status;
}

/** Runs a command as a condition: its failure does not trigger `set -e` or the ERR trap. */
export function* runAsCondition(shell: Shell, run: () => Fiber<number>, isHandled = true): Fiber<number> {
  shell.conditionDepth += 1;
  if (isHandled) shell.handledDepth += 1;
  const { mark } = shell.proc.causes;
  try {
    const status = yield* run();
    markTested(shell.proc.causes.behind(mark, status), isHandled);
    return status;
  } finally {
    shell.conditionDepth -= 1;
    if (isHandled) shell.handledDepth -= 1;
  }
}

/** False for groups, loops and `if`, whose failing inner command was already counted. */
function countsFailures(commands: readonly CommandNode[]): boolean {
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
 * Reports a failure that no condition tests, and runs the ERR trap.
 * @param hadTrap whether there was an ERR trap when the command started
 * @throws Exit under `set -e`
 */
function* onUntestedFailure(shell: Shell, hadTrap: boolean): Fiber<void> {
  if (shell.conditionDepth > 0) return;
  const { status } = shell;
  shell.reportFailure({ status });
  if (hadTrap) yield* runTrap(shell, 'ERR');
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
  if (countsFailures([command])) {
    shell.pipeStatus = [status];
    shell.pipeCauses = shell.proc.causes.behind(mark, status);
  }
  return status;
}

/** Runs the commands of a pipeline concurrently, each in a subshell. */
function* runStages(shell: Shell, { commands }: PipelineNode): Fiber<number> {
  const stages: Process[] = [];
  let pipe: Pipe | undefined;
  // With `lastpipe` the last command runs in this shell, so the variables that it sets stay.
  const lastStage = shell.options.has('lastpipe') && !shell.isInteractive ? commands.at(-1) : undefined;
  const variables = lastStage === undefined ? 'borrow' : 'copy';
  const statuses: number[] = [];
  for (const [i, command] of commands.entries()) {
    if (command === lastStage) break;
    const descriptors = shell.descriptors.copy();
    if (pipe !== undefined) descriptors.set(0, pipe.input);
    pipe = i === commands.length - 1 ? undefined : new Pipe();
    if (pipe !== undefined) descriptors.set(1, pipe.output);
    moveTo(shell, command);
    if (command.type === 'SimpleCommand' && !shell.isInTrap) shell.command = command;
    stages.push(startShell(shell, (inner) => runCommand(inner, command), { descriptors, variables }));
  }
  try {
    if (lastStage !== undefined && pipe !== undefined)
      statuses.push(yield* runReading(shell, lastStage, pipe));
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
    inner.proc.isInBackground = true;
    // A script's background job does not share its standard input.
    if (!shell.isInteractive) inner.descriptors.set(0, new TextInput(''));
    // The status of a job triggers no ERR trap.
    if (statement.pipelines.every(({ commands }) => isProgramCall(inner, commands)))
      inner.traps.delete('ERR');
    return yield* runList(inner, statement);
  });
  const number = (shell.jobs.at(-1)?.number ?? 0) + 1;
  shell.jobs.push({ number, proc, text: statementText(statement) });
  shell.lastJob = proc;
  if (shell.isInteractive) yield* shell.write(2, `[${number}] ${proc.pid}\n`);
  shell.status = 0;
  return 0;
}

function isProgramCall(shell: Shell, commands: readonly CommandNode[]): boolean {
  return commands.every(
    (each) => each.type === 'SimpleCommand' && !shell.functions.has(each.name?.text ?? ''),
  );
}

// Commands.

/** The number of commands after which a shell yields to other processes. */
const commandsPerTurn = 500;

function moveTo(shell: Shell, { line }: CommandNode): void {
  if (line > 0) shell.line = line + shell.lineOffset;
}

export function* runCommand(shell: Shell, command: CommandNode): Fiber<number> {
  const { system } = shell;
  system.commands += 1;
  if (system.commands % commandsPerTurn === 0 || system.processes.memory.takeTurn()) yield turn;
  if (system.takeInterrupt()) throw new Killed('INT');
  moveTo(shell, command);
  system.at = shell;
  const opened = shell.substitutionDescriptors.length;
  try {
    if (command.type === 'SimpleCommand') return yield* runSimple(shell, command);
    if (command.type === 'FunctionDef') {
      if (/[$`'"\\]/.test(command.name)) return yield* rejectName(shell, command.name);
      shell.functions.set(command.name, { ...command, sourceFile: shell.source });
      return 0;
    }
    if (command.redirections.length === 0) return yield* runCompound(shell, command);
    const status = yield* redirected(shell, command.redirections, () => runCompound(shell, command));
    if (status !== undefined) return status;
    shell.status = 1;
    if (!countsFailures([command])) yield* onUntestedFailure(shell, true);
    return 1;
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

export function* rejectName(shell: Shell, name: string): Fiber<number> {
  yield* shell.printError(`\`${name}': not a valid identifier`);
  return 1;
}

function* runCompound(
  shell: Shell,
  command: Exclude<CommandNode, { type: 'SimpleCommand' | 'FunctionDef' }>,
): Fiber<number> {
  switch (command.type) {
    case 'Group':
      return yield* runStatements(shell, command.body);
    case 'Subshell': {
      const inner = shell.copy(shell.proc, { variables: 'borrow' });
      return yield* runShellToExit(inner, () => runStatements(inner, command.body));
    }
    case 'If':
      return yield* runIf(shell, command);
    case 'For':
      return yield* runFor(shell, command);
    case 'Select':
      return yield* runSelect(shell, command);
    case 'CStyleFor':
      return yield* runArithmeticFor(shell, command);
    case 'While':
    case 'Until':
      return yield* runWhile(shell, command);
    case 'Case':
      return yield* runCase(shell, command);
    case 'ArithmeticCommand':
      return yield* failingOnError(shell, '((', runArithmetic(shell, command.expression.text));
    case 'ConditionalCommand':
      return yield* failingOnError(shell, '[[', runConditional(shell, command.expression));
  }
}

function* runArithmetic(shell: Shell, text: string): Fiber<number> {
  if (shell.isTraced) yield* trace(shell, `(( ${text} ))`);
  return Number((yield* expandArithmetic(shell, text)) === 0n);
}

/** Prints a line of `set -x`. */
export function* trace(shell: Shell, text: string): Fiber<void> {
  shell.system.onTrace?.(text);
  if (!shell.options.has('xtrace')) return;
  // The commands in `PS4` are not traced, and leave the status alone.
  const { status, substitutionStatus } = shell;
  shell.options.delete('xtrace');
  const prefix = yield* textOf(shell, parseExpandableText(shell.variables.text('PS4') ?? ''));
  shell.options.add('xtrace');
  Object.assign(shell, { status, substitutionStatus });
  yield* shell.write(2, `${prefix.charAt(0).repeat(shell.substitutionDepth)}${prefix}${text}\n`);
}

function* runIf(shell: Shell, { clauses, elseBody }: Command<'If'>): Fiber<number> {
  for (const { condition, body } of clauses) {
    const status = yield* runAsCondition(shell, () => runStatements(shell, condition));
    if (status === 0) return yield* runStatements(shell, body);
  }
  return elseBody === null ? 0 : yield* runStatements(shell, elseBody);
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
