// `docker`, `lab` and `curl` as programs of a shell.

import { oneOffCaveat } from '../../../simulation/agent/commands/one-off.ts';
import { docker } from '../../../simulation/docker/docker.ts';
import type { FolderEntry } from '../../../simulation/docker/process.ts';
import { clientStartupTime } from '../../../simulation/docker/process.ts';
import { type Fiber, sleepUntil } from '../../../simulation/engine/fiber.ts';
import type { Endpoint } from '../../../simulation/engine/http.ts';
import { type Omission, omissionOf } from '../../../simulation/model/not-simulated.ts';
import { noteCapturedListing } from '../../api/task-reads.ts';
import { activateBySocket } from '../../base/daemon.ts';
import { ScenarioFailure } from '../../base/failure.ts';
import { scriptFolder } from '../../base/script-folder.ts';
import { quoted } from '../../base/shell-words.ts';
import { translationFor } from '../../base/translation.ts';
import { wrapped } from '../../base/wrap.ts';
import type { Node } from '../../bash/files.ts';
import type { Call, ShellProgram } from '../../bash/shell.ts';
import { Capture, Printer } from '../../bash/streams.ts';
import { lab } from '../../commands/lab.ts';
import { readOnlyDocker } from '../../commands/read-only-docker.ts';
import { machineAtAddress } from '../../session/connect.ts';
import type { Session } from '../../session/session.ts';
import { dockerHost, machineAt, omit, type Terminal } from '../../session/terminal.ts';
import { clusterShape } from '../../setup/cluster.ts';
import { curl } from '../curl.ts';
import { curlArguments } from '../curl-options.ts';
import { EmptyLogs } from '../empty-logs.ts';
import { fileTreesOf, withGoError } from '../file-trees.ts';
import { ForwardedInput } from '../forwarded-input.ts';
import { narrated } from '../narrated.ts';
import { inWorld, type ProgramContext } from '../program-context.ts';
import { watchForRefusal } from '../refusals.ts';
import type { LabSystem } from '../system.ts';
import { attempt } from '../wait-until.ts';

const formedSwarm = {
  kind: 'simplification',
  id: 'swarm-already-formed',
  what: 'docker swarm init or join is refused, because the machines began as a swarm',
  remedy: 'add --fresh, or begin with `lab cluster --fresh`',
} as const;

/** Whether a command would be refused only because swarmlab has formed the swarm. */
function meetsFormedSwarm({ beginning, swarm }: Session, args: readonly string[]): boolean {
  if (beginning.fresh || !/^swarm (?:init|join)(?: |$)/.test(commandLine(args))) return false;
  const hasLeft = swarm.world.journal.some(
    ({ input }) => input.kind === 'command' && input.body.kind === 'node.leave',
  );
  const hasOriginalMachines = swarm.machines.length === clusterShape(beginning.cluster).machines.length;
  return hasOriginalMachines && !hasLeft && !args.includes('--force-new-cluster');
}

export function dockerProgram(context: ProgramContext, system: LabSystem): ShellProgram {
  const client = dockerClient(context, system);
  return function* (call) {
    const status = yield* client(call);
    const { session } = context;
    if (status !== 0 && !call.shell.isInteractive && meetsFormedSwarm(session, call.args))
      session.notSimulated.add(formedSwarm);
    if (status === 0 && !(call.output instanceof Printer)) noteCapturedListing(session, call.args);
    return status;
  };
}

/** The `docker` client. It also prints or records caveats about what the command needs but is not simulated. */
function dockerClient(context: ProgramContext, system: LabSystem): ShellProgram {
  const { session } = context;
  const emptyLogs = new EmptyLogs();
  return withFailureReport('docker', context, function* (args, terminal) {
    if (terminal.rejectWrite) return yield* readOnlyDocker(args, dockerHost(session, terminal), terminal);
    yield* sleepUntil(session.swarm.world.now + clientStartupTime);
    const machine = machineAt(terminal, session);
    session.addStoryCommand(machine, `docker ${args.map(quoted).join(' ')}`);
    const environment = dockerHost(session, terminal);
    const behindSocket = (endpoint: Endpoint, host: string): Endpoint => ({
      ...endpoint,
      *request(request) {
        yield* activateBySocket(session.swarm, host);
        return yield* endpoint.request(request);
      },
    });
    const wrap = (endpoint: Endpoint): Endpoint =>
      emptyLogs.explaining(withFolders(endpoint, system), (omission) =>
        terminal.err(`swarmlab: ${omit(session, terminal, omission)}\n`),
      );
    session.faults.ownChanges.beforeDocker(args);
    const running = docker(args, {
      ...environment,
      renamedFolder: scriptFolder,
      endpoint: { ...environment.endpoint, ...wrap(behindSocket(environment.endpoint, machine)) },
      connect: (address) => {
        const endpoint = environment.connect(address);
        // Over ssh, the client runs `docker system dial-stdio` on the machine, which uses the socket.
        const host = address.startsWith('ssh://') ? machineAtAddress(session.swarm, address) : undefined;
        return endpoint && wrap(host === undefined ? endpoint : behindSocket(endpoint, host));
      },
    });
    const stopListening = session.notSimulated.listen((entry) => {
      // Print the caveat about a job now, because a command that waits for the job would never say why.
      if (entry.kind === 'job' && /^(?:service|stack) /.test(commandLine(args)))
        terminal.err(`swarmlab: ${omit(session, terminal, entry)}\n`);
      else if (entry.id === oneOffCaveat && isRunCreateOrExec(args))
        terminal.err(`swarmlab: ${omit(session, terminal, entry)}\n`);
      else if (entry.kind === 'container command' && isRunCreateOrExec(args))
        session.notSimulated.latestCommand = entry;
      // Record the caveat again with this command's location, which the container does not know.
      else if (entry.kind === 'command' && entry.locations === undefined && isRunCreateOrExec(args))
        omit(session, terminal, entry);
    });
    try {
      return yield* running;
    } finally {
      stopListening();
    }
  });
}

const defaultComposeFiles = ['compose', 'docker-compose', 'docker-compose.override'].flatMap((name) => [
  `${name}.yml`,
  `${name}.yaml`,
]);

/**
 * The caveat for `docker-compose config`. Compose 1 printed a valid stack file, with the variables of the
 * current folder's `.env`, so the remedy substitutes `docker stack config`.
 */
function composeConfigCaveat({ args, shell }: Call): Omission {
  const named = args.filter((_, i) => args[i - 1] === '-f' || args[i - 1] === '--file');
  const exists = (path: string) => shell.files.find(shell.path(path)) !== undefined;
  const files = named.length > 0 ? named : defaultComposeFiles.filter(exists);
  const variables = exists('.env') ? 'set -a; . ./.env; ' : '';
  const standIn = `docker-compose config=${variables}docker stack config -c ${quoted(files.join(','))}`;
  return {
    what: 'Compose 1 is not simulated, and `docker stack deploy` rejects the unedited `config` of later versions',
    remedy: `add --stand-in ${quoted(standIn)}`,
    subject: 'docker-compose',
  };
}

/** `docker-compose` is the plugin under its own name, as it has been since Compose 2. */
export function composeProgram(context: ProgramContext, system: LabSystem): ShellProgram {
  const run = dockerProgram(context, system);
  return (call) => {
    if (call.args.at(-1) === 'config')
      context.session.notSimulated.addCommand(composeConfigCaveat(call), call.shell.place);
    return run({ ...call, args: ['compose', ...call.args] });
  };
}

export function labProgram(context: ProgramContext): ShellProgram {
  const { session, skipsLab, holdsLabUntil, withRealFiles = (terminal) => terminal } = context;
  const program = withFailureReport('lab', context, function* (args, terminal) {
    if (skipsLab?.(args)) return 0;
    const start = holdsLabUntil?.(args) ?? 0;
    if (start > session.swarm.world.now) yield* sleepUntil(start);
    return yield* lab(args, session, withRealFiles(withWordWrap(terminal)));
  });
  return (call) => {
    const { valueWatcher } = session;
    if (valueWatcher === undefined) return program(call);
    // Output that the script reads stays exact, because it can decide the course of the run.
    const masking = (output: Call['output']): Call['output'] =>
      output instanceof Printer && output.screen === undefined
        ? new Printer((text) => output.print(valueWatcher.masked(text, call.args[0] === 'plan')))
        : output;
    return program({ ...call, output: masking(call.output), errors: masking(call.errors) });
  };
}

/** `lab` for a query of the playground. Unlike `labProgram`, it records no failure in the session. */
export function plainLabProgram(context: ProgramContext): ShellProgram {
  return terminalProgram(context, (args, terminal) => lab(args, context.session, withWordWrap(terminal)));
}

/**
 * Wraps a command so that its failure is reported with its error message, even where the shell would drop the
 * exit code: in a pipeline, or before `&&`.
 */
function withFailureReport(
  name: string,
  context: ProgramContext,
  command: (args: readonly string[], terminal: Terminal) => Fiber<number>,
  report: 'reportFailure' | 'reportError' = 'reportFailure',
): ShellProgram {
  if (context.onFailure === undefined && name !== 'lab') return terminalProgram(context, command);
  return function* (call) {
    let message = '';
    let labError: ScenarioFailure | undefined;
    const onLabError = (error: ScenarioFailure): void => {
      labError = error;
    };
    const onRefusal = name === 'lab' ? watchForRefusal(context, call.shell) : undefined;
    const status = yield* terminalProgram(context, (args, terminal) => {
      const err: Terminal['err'] = (text, translated) => {
        message += text;
        terminal.err(text, translated);
      };
      return command(args, { ...terminal, err, onLabError });
    })(call);
    if (status === 0) return status;
    const failure = {
      status,
      words: [name, ...call.args],
      message,
      isCaptured: call.errors instanceof Capture,
    };
    onRefusal?.(failure, labError);
    call.shell[report](failure);
    return status;
  };
}

export function curlProgram(context: ProgramContext): ShellProgram {
  return withFailureReport(
    'curl',
    context,
    (args, terminal) => curl(args, context.session, terminal),
    'reportError',
  );
}

/** The exit code of `curl --fail` after an HTTP error. */
const curlHttpError = 22;

/** `wget -qO- URL...`. Exits with 4 after any network error, or else with 8 after an HTTP error. */
export function wgetProgram(context: ProgramContext): ShellProgram {
  return terminalProgram(context, function* (args, terminal) {
    const commands = curlArguments(args);
    if ('what' in commands) {
      terminal.err(`${omit(context.session, terminal, omissionOf('wget', commands))}\n`);
      return 2;
    }
    const failures: number[] = [];
    for (const command of commands) {
      const code = yield* curl(command, context.session, terminal);
      if (code !== 0) failures.push(code === curlHttpError ? 8 : 4);
    }
    return failures.length === 0 ? 0 : Math.min(...failures);
  });
}

/** Registers the folders that a service or a container bind-mounts with the machines that have them. */
function withFolders(endpoint: Endpoint, system: LabSystem): Endpoint {
  return {
    request: (request) => {
      if (request.method === 'POST' && /\/services\/|\/containers\/create/.test(request.target)) {
        // The absolute source of each mount, as a JSON string: `"Source":"/srv/data"`.
        for (const [, text = ''] of request.body.matchAll(/"Source":("\/(?:[^"\\]|\\.)*")/g)) {
          const path: unknown = JSON.parse(text);
          if (typeof path !== 'string') continue;
          system.files.registerMountSource(path);
          system.files.shareBindSource(path);
        }
        // `--volume` sends `"Binds":["/srv:/data"]`. It creates a missing source, so skip the registration.
        const [, binds = '[]'] = /"Binds":(\[(?:"(?:[^"\\]|\\.)*",?)*\])/.exec(request.body) ?? [];
        const specs: readonly string[] = JSON.parse(binds);
        for (const spec of specs)
          if (/^\/.*:/.test(spec)) system.files.shareBindSource(spec.replace(/:.*/, ''));
      }
      return endpoint.request(request);
    },
  };
}

/** Wraps the output of `lab` between words on a screen. */
function withWordWrap(terminal: Terminal): Terminal {
  const { screen, out, err } = terminal;
  if (screen === undefined) return terminal;
  const shown = (text: string): string => wrapped(text, screen.columns());
  return {
    ...terminal,
    out: (text) => out(shown(text)),
    err: (text, translated) => err(shown(text), translated),
  };
}

/** Runs a command that acts on the world, with the streams and files of the shell that started it. */
function terminalProgram(
  { session, interrupt, isShared }: ProgramContext,
  command: (args: readonly string[], terminal: Terminal) => Fiber<number>,
): ShellProgram {
  return function* (call) {
    const input = readsInput(call.args) && !call.input.isTerminal ? yield* call.input.all() : '';
    session.valueWatcher?.input(call.args, input);
    const { proc } = call.shell;
    const outerHandler = proc.onSignal;
    let isSignalled = false;
    const interrupted = () => isSignalled || interrupt.isPressed;
    proc.onSignal = (signal) => {
      // The command handles the first SIGINT itself. Pass on a second one, and all other signals.
      if (signal !== 'INT' || interrupted()) return outerHandler?.(signal) ?? false;
      isSignalled = true;
      session.fibers.poll();
      return true;
    };
    const stream = new ForwardedInput(call.input, () => {
      isSignalled = true;
    });
    const terminal: Terminal = {
      ...terminalOf(call, input, interrupted),
      input: stream,
      // A prompt reads only one line, so that `yes | docker ...` ends.
      ...((stream.isTerminal || !readsInput(call.args)) && { ask: (isSecret) => stream.line(isSecret) }),
      clearInterrupt: () => {
        isSignalled = false;
        interrupt.take();
      },
      ...(isShared && { isShared }),
      attempt: (line, deadline) => attempt(line, deadline, call.shell, session),
    };
    interrupt.watchers += 1;
    try {
      return yield* inWorld(session, narrated(session, call, terminal, command), () => stream.isReady);
    } catch (error) {
      if (!(error instanceof ScenarioFailure)) throw error;
      call.errors.print(`${error.message}\n`);
      return 1;
    } finally {
      interrupt.watchers -= 1;
      proc.onSignal = outerHandler;
    }
  };
}

/** Whether a command asks for standard input. Other commands must leave it to an enclosing `while read` loop. */
function readsInput(args: readonly string[]): boolean {
  // These commands stream their input, and a `-` among their arguments belongs to the container's command.
  if (isRunCreateOrExec(args)) return / --env-file[ =]\/dev\/stdin /.test(args.join(' '));
  return (
    // An argument like `-`, `--file=-`, `-c-` or `@-`; `load` without `-i`; `swarm unlock` and `login`.
    args.some((arg) => /(?:^|[=@]|^-c)-$|^\/dev\/stdin$|^--password-stdin$|^@\/dev\/stdin$/.test(arg)) ||
    /^(?:image )?load (?!.*(?:-q?i|--input))/.test(commandLine(args)) ||
    /\b(?:unlock|login)\b/.test(args.slice(0, 4).join(' '))
  );
}

function isRunCreateOrExec(args: readonly string[]): boolean {
  return /^(?:container )?(?:run|create|exec) ./.test(commandLine(args));
}

/** The arguments after the global flags, each followed by a space. */
export function commandLine(args: readonly string[]): string {
  return `${args.join(' ')} `.replace(/^(?:(?:-H|-c|--host|--context) \S+ |-\S+ )*/, '');
}

function terminalOf(
  { output, errors, env, shell }: Call,
  input: string,
  interrupted: () => boolean,
): Terminal {
  return {
    out: (text) => output.print(text),
    err: (text, translated) => {
      const translation = translated && translationFor(errors.screen, env);
      errors.print(translation ? translated(translation) : text);
    },
    ...(output.screen && { screen: output.screen }),
    stdin: () => input,
    readFile: (path) => {
      if (path === '/dev/stdin') return input;
      return withGoError(path, () => shell.files.read(shell.path(path)));
    },
    listFolder: (path) => withGoError(path, () => entriesOf(shell.files.find(shell.path(path)))),
    trees: fileTreesOf(shell.files),
    writeFile: (path, text) => withGoError(path, () => shell.files.write(shell.path(path), text)),
    env,
    machine: shell.host,
    cwd: shell.cwd,
    interrupted,
    hasJobs: shell.system.processes.size > 1,
    place: shell.place,
    followStatus: (cause) => shell.proc.causes.add(cause),
    ...(shell.system.rejectWrite && { rejectWrite: shell.system.rejectWrite }),
  };
}

function entriesOf(folder: Node | undefined): readonly FolderEntry[] | undefined {
  if (folder?.kind !== 'folder') return undefined;
  return [...folder.entries]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, node]) => ({ name, kind: node.kind, size: node.kind === 'file' ? node.size : 0 }));
}
