// Starts the commands of a container: its main command, health checks and execs. run.ts runs them.

import type { FileSystem } from '../../container/files.ts';
import { lookUp } from '../../container/look-up.ts';
import { isSimulatedProgram } from '../../container/scheduler.ts';
import {
  executionError,
  programError,
  resolveUser,
  type SessionSpec,
  startSession,
} from '../../container/sessions.ts';
import type { User } from '../../container/state.ts';
import { mainSession } from '../../container/system.ts';
import { hasChange } from '../../model/engine-versions.ts';
import { mistakeIn } from '../../model/health-test.ts';
import { helpFlag } from '../../model/images/refusals.ts';
import type { Omission } from '../../model/not-simulated.ts';
import { argvOf, type Container, isStandalone, ownerOf } from '../container.ts';
import type { AgentContext } from '../context.ts';
import { fileSystemOf, workingDirOf } from './files.ts';
import { isOneOff } from './one-off.ts';
import { type CommandNote, commandsOf, type ExecSpec, probeSession } from './state.ts';

/** The exit code of a command that could not be started (moby: daemon/errors.go, setExitCodeFromError). */
export function exitCodeOfError(error: string): number {
  if (error.includes('permission denied')) return 126;
  return /executable file not found|no such file or directory/.test(error) ? 127 : 128;
}

function specOf(container: Container, argv: readonly string[]): SessionSpec {
  const { config, image, env } = container;
  return {
    argv,
    env,
    workingDir: workingDirOf(container),
    user: config.user || image.user,
    tty: false,
    openStdin: false,
  };
}

function userOf(
  { config: { groups = [] } }: Container,
  files: FileSystem,
  spec: SessionSpec,
): User | undefined {
  const user = resolveUser(files.layout.image, spec.user);
  return user && groups.length > 0 ? { ...user, groups } : user;
}

export function unknownUserError({ user }: Pick<SessionSpec, 'user'>): string {
  return `unable to find user ${user.split(':')[0]}: no matching entries in passwd file`;
}

/**
 * Starts the main command, if the container has one that is simulated.
 * @returns the daemon's error if the container cannot start
 */
export function startMainCommand(context: AgentContext, container: Container): string | undefined {
  const argv = argvOf(container);
  // Flags go to the image's own entry point.
  if (argv.length === 0 || (argv[0]?.startsWith('-') && hasUnknownEntrypoint(container))) {
    const flag = container.isOriginal ? argv.find((word) => helpFlag.test(word)) : undefined;
    if (flag !== undefined && !isOneOff(context, container))
      noteNotSimulated(context, container, 'command', `the option ${flag}`);
    return undefined;
  }
  const { config, behaviour, hostname } = container;
  const spec = { ...specOf(container, argv), tty: config.tty, openStdin: config.openStdin };
  const files = fileSystemOf(context, container, false);
  const user = userOf(container, files, spec);
  const error = user && executionError(files, spec, user);
  if (user === undefined || error !== undefined) {
    // Ignore the error if the image's profile says how the program runs.
    if (behaviour.run !== undefined) return undefined;
    if (error === undefined) return unknownUserError(spec);
    return `failed to create task for container: failed to create shim task: OCI runtime create failed: runc create failed: ${error}`;
  }
  const found = lookUp(files, argv[0] ?? '', spec.workingDir, user);
  if (found.kind === 'program' && !isSimulatedProgram(found.name)) {
    if (!isOneOff(context, container))
      noteNotSimulated(context, container, 'command', `the program ${argv[0]}`);
  } else {
    startSession(commandsOf(container).table, mainSession, spec, {
      hostname,
      user,
      isInit: !config.init,
      // A user is typing into `docker run -it`, and needs an error and the next prompt.
      isAttended: isStandalone(container) && config.tty && config.openStdin,
    });
  }
  return undefined;
}

function hasUnknownEntrypoint({ config, image }: Container): boolean {
  return config.entrypoint.length === 0 && !image.commandKnown;
}

/**
 * Starts the command of a health check.
 * @returns the output of a check that cannot be started
 */
export function startProbe(context: AgentContext, container: Container): string | undefined {
  const test = container.healthCheck?.test ?? [];
  const mistake = mistakeIn(test);
  if (mistake === 'one word') return execError(programError(test[1] ?? '', 'missing'));
  if (mistake === 'no command') {
    if (test[0] === 'CMD' && !hasChange(context.description().engineVersion, 'emptyHealthTest'))
      context.note({
        kind: 'not-simulated',
        id: 'empty-health-test',
        subject: ownerOf(container),
        what: `the health test of ${ownerOf(container)} has no command and fails, but it would crash a real engine before 29.5`,
        remedy: 'add the command after CMD',
      });
    return `healthcheck for container ${container.id} has no command`;
  }
  commandsOf(container).probeOutput = '';
  return startAdditional(context, container, probeSession, specOf(container, probeArgv(container)), false);
}

/** The command line of a container's health check. */
export function probeArgv({ healthCheck, image }: Container): readonly string[] {
  const [type, ...words] = healthCheck?.test ?? [];
  return type === 'CMD-SHELL' ? [...(image.shell ?? ['/bin/sh', '-c']), ...words] : words;
}

/** Starts an exec, or notes at once that it has failed. */
export function startExec(context: AgentContext, container: Container, exec: ExecSpec): void {
  const defaults = specOf(container, exec.argv);
  const spec = {
    ...exec,
    env: [...defaults.env, ...exec.env],
    workingDir: exec.workingDir || defaults.workingDir,
    user: exec.user || defaults.user,
  };
  const error =
    container.phase === 'running'
      ? startAdditional(context, container, exec.id, spec, true)
      : 'cannot exec in a stopped state: unknown';
  if (error === undefined) return;
  // An exec that fails before it reaches the runtime exits with 126.
  const exitCode = error.startsWith('OCI') ? exitCodeOfError(error) : 126;
  const ended = { container: container.key, session: exec.id, exitCode, error };
  context.note({ kind: 'container.exec-ended', ...ended });
}

function startAdditional(
  context: AgentContext,
  container: Container,
  session: string,
  spec: SessionSpec,
  isAttended: boolean,
): string | undefined {
  const files = fileSystemOf(context, container, isAttended);
  const user = userOf(container, files, spec);
  if (user === undefined) return unknownUserError(spec);
  const error = executionError(files, spec, user);
  if (error !== undefined) return execError(error);
  startSession(commandsOf(container).table, session, spec, {
    hostname: container.hostname,
    user,
    isInit: false,
    isAttended,
  });
  return undefined;
}

function execError(error: string): string {
  return `OCI runtime exec failed: exec failed: ${error}`;
}

type Role = Extract<CommandNote, { readonly kind: 'container.not-simulated' }>['role'];

export function noteNotSimulated(
  context: AgentContext,
  container: Container,
  role: Role,
  what: string,
): void {
  const { key, behaviour, isJob } = container;
  // No note is needed if the image's profile replaces the command. A job gets a note of its own.
  if (role === 'command' && (behaviour.run !== undefined || isJob)) return;
  context.note({ kind: 'container.not-simulated', container: key, name: ownerOf(container), role, what });
}

export function noteRefused(context: AgentContext, container: Container, omission: Omission): void {
  context.note({ kind: 'container.omission', omission: { ...omission, subject: ownerOf(container) } });
}
