// Runs a read-only command line in a throwaway copy of the world, the shell and the files. The run itself is
// never changed, so its digest and plan do not depend on what was queried.

import { scriptFolder } from '../../../lab/base/script-folder.ts';
import { builtins } from '../../../lab/bash/builtins/builtins.ts';
import { FileNode, type FileTree, Folder, type Node } from '../../../lab/bash/files.ts';
import { isUnfinished, Keyboard } from '../../../lab/bash/interact.ts';
import { evaluateText, runShellToExit } from '../../../lab/bash/lifecycle.ts';
import { createShell } from '../../../lab/bash/programs.ts';
import type { Shell, ShellProgram } from '../../../lab/bash/shell.ts';
import { Descriptors, Printer } from '../../../lab/bash/streams.ts';
import { type CommandNode, parseBash, ShellSyntaxError, type WordNode } from '../../../lab/bash/syntax.ts';
import { Tools } from '../../../lab/bash/tools/tools.ts';
import { expect } from '../../../lab/commands/checks.ts';
import { readOnlyCommands } from '../../../lab/commands/inspect.ts';
import { Session } from '../../../lab/session/session.ts';
import { Interrupt, type ProgramContext } from '../../../lab/shell/program-context.ts';
import { plainLabProgram } from '../../../lab/shell/programs/docker.ts';
import { LabSystem, loginEnvironment, promptAt } from '../../../lab/shell/system.ts';
import { second } from '../../../simulation/model/duration.ts';
import { copyPlain } from '../../../simulation/sim/copy.ts';
import type { Run } from './run.ts';

/** Commands that leave the shell unchanged. Changes to the swarm, files or docker's settings are detected later. */
const readers = new Set(
  'docker lab help clear cat ls pwd echo date hostname whoami grep egrep fgrep head tail wc sort uniq cut tr column sed awk jq diff'.split(
    ' ',
  ),
);
const dockerReads = /^(?:ls|list|ps|inspect|logs|info|version|images|join-token|help|--help|--version)$/;
/** Virtual time that a query may take in the copy. A manager without a leader needs 20 s to report that. */
const timeout = 30 * second;

/** @returns what the line prints, or undefined if it is not read-only and must be typed into the run */
export function query(run: Run, machine: string, line: string): string | undefined {
  const original = run.terminals.shellAt(machine);
  const host = original?.host ?? machine;
  if (!looksReadOnly(line, original, run.terminals.filesOf(host))) return undefined;

  const session = copyOf(run.session);
  const tools = new Tools();
  const keyboard = new Keyboard();
  const context = { session, tools, interrupt: new Interrupt(), typing: { keyboard, promptOf: promptAt } };
  const lab = new LabSystem({ ...context, programs: [['lab', labProgramFor(run.session, context)]] });
  const files = lab.filesOf(host);
  const programs = files.find('/usr/bin');
  for (const [name, node] of userFiles(run.terminals.filesOf(host)))
    files.root.entries.set(name, clone(node));
  // Keep the copy's own programs, because the original has no interactive ones until its first terminal opens.
  if (programs !== undefined) files.put('/usr/bin', programs);
  const before = fingerprint(files, session);

  let output = '';
  let isRejected = false;
  const system = {
    ...lab,
    rejectWrite: () => {
      isRejected = true;
    },
  };
  const printer = new Printer((text) => {
    output += text;
  }, run.screen);
  const command = lab.processes.start((proc) => {
    const shell =
      original?.copy(proc, { descriptors: new Descriptors(), system }) ??
      createShell(system, proc, {
        name: 'bash',
        host,
        cwd: scriptFolder,
        env: loginEnvironment,
        isInteractive: true,
      });
    shell.descriptors.set(0, keyboard);
    shell.descriptors.set(1, printer);
    shell.descriptors.set(2, printer);
    return runShellToExit(shell, () => evaluateText(shell, line));
  });

  const deadline = run.now + timeout;
  while (command.status === undefined) {
    if (isRejected || keyboard.prompt !== undefined || session.swarm.world.now >= deadline) return undefined;
    if (lab.processes.advance()) continue;
    if (tools.isWaiting) tools.runNext();
    else session.fibers.step(deadline);
  }
  return isRejected || fingerprint(files, session) !== before ? undefined : output;
}

/**
 * Runs the read-only subcommands of `lab` on the original session, because the copy lacks what that has observed, such
 * as measurements and waiting commands. They change nothing and take no time.
 */
function labProgramFor(original: Session, context: ProgramContext): ShellProgram {
  const [onOriginal, onCopy] = [plainLabProgram({ ...context, session: original }), plainLabProgram(context)];
  return (call) => {
    const isQuestion = readOnlyCommands.some(
      (command) => command !== expect && command.name === call.args[0],
    );
    return isQuestion ? onOriginal(call) : onCopy(call);
  };
}

/** Whether a line consists only of simple commands that only read, or that do not exist. */
function looksReadOnly(line: string, shell: Shell | undefined, files: FileTree): boolean {
  // `^C` and `^D` are keys. `$?` would miss the exit codes of earlier queries, so it is left to the real shell.
  if (isUnfinished(line) || /^\^[CD]$|\$\?|\$\(\(|\$\{[^}]*=/.test(line)) return false;
  const isReader = (command: CommandNode): boolean => {
    if (command.type !== 'SimpleCommand' || command.assignments.length > 0) return false;
    const name = command.name === null ? undefined : literalOf(command.name);
    if (name === undefined || shell?.functions.has(name) || shell?.aliases.has(name)) return false;
    const args = command.args.map((arg) => literalOf(arg) ?? '');
    if (name === 'docker') return args.length === 0 || args.some((arg) => dockerReads.test(arg));
    // `lab expect` is not a query, because an assertion must be recorded in the plan.
    if (name === 'lab') return args[0] !== 'expect';
    if (readers.has(name)) return true;
    const folders = (shell?.variables.text('PATH') ?? '/usr/bin').split(':');
    return (
      !builtins.has(name) &&
      !name.includes('/') &&
      folders.every((each) => files.find(`${each}/${name}`) === undefined)
    );
  };
  let result = true;
  try {
    // The replacer visits every node, also those inside command substitutions.
    JSON.stringify(parseBash(line), (key, value) => {
      if (key === 'background' && value === true) result = false;
      if (key === 'commands' && !value.every(isReader)) result = false;
      return value;
    });
  } catch (error) {
    if (!(error instanceof ShellSyntaxError)) throw error;
  }
  return result;
}

function literalOf({ parts: [part, ...more] }: WordNode): string | undefined {
  return part?.type === 'Literal' && more.length === 0 ? part.value : undefined;
}

function copyOf(original: Session): Session {
  const session = new Session({ seed: '1', cluster: { managers: 1 }, fresh: true });
  session.copy(original);
  Object.assign(session.docker, copyPlain(original.docker));
  return session;
}

/** The top-level entries except `/dev`, whose random devices draw from the world they belong to. */
function userFiles({ root }: FileTree): readonly (readonly [string, Node])[] {
  return [...root.entries].filter(([name]) => name !== 'dev');
}

/** Unlike `FileTree.copyOf`, this keeps modes and times. */
function clone(node: Node): Node {
  if (node.kind === 'link') return node;
  if (node.kind === 'file') return new FileNode(node.text, node.mode, node.time);
  const folder = new Folder(node.time);
  folder.mode = node.mode;
  for (const [name, entry] of node.entries) folder.entries.set(name, clone(entry));
  return folder;
}

/** Serializes what a line can change besides the swarm: the files, and the docker client's contexts and logins. */
function fingerprint(files: FileTree, { docker }: Session): string {
  const contentOf = (node: Node): unknown => {
    if (node.kind === 'folder') return [...node.entries].map(([name, entry]) => [name, contentOf(entry)]);
    return node.kind === 'file' ? node.text : node.target;
  };
  const contents = userFiles(files).map(([name, node]) => [name, contentOf(node)]);
  return JSON.stringify([contents, docker], (_key, value) => (value instanceof Map ? [...value] : value));
}
