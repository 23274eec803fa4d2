// Records a script's run as a plan. The plan has no control flow: it lists the commands that changed
// something, stated a property or failed, with the files, input and variables that they read.

import type { SwarmTypes } from '../../simulation/cluster/types.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import { second } from '../../simulation/model/duration.ts';
import type { JournalEntry } from '../../simulation/sim/event.ts';
import { absolute, Device, type FileTree, Inaccessible } from '../bash/files.ts';
import { Killed, signalStatus } from '../bash/processes.ts';
import type { Call, CommandFailure, ShellProgram } from '../bash/shell.ts';
import { Input } from '../bash/streams.ts';
import { statesProperty } from '../properties/lines.ts';
import { isLogin, isMutation } from '../session/plan/changes.ts';
import type { CommandHistory } from '../session/plan/command-history.ts';
import { quotedForTerminal, withInput } from '../session/plan/input.ts';
import type { Session } from '../session/session.ts';
import { loginEnvironment } from './system.ts';

/** Programs that change the swarm or its machines directly. */
const mutatingPrograms: ReadonlySet<string> = new Set(
  'docker lab curl systemctl service reboot shutdown poweroff halt pkill killall mkdir ufw'.split(' '),
);
/** Programs that back up or restore /var/lib/docker/swarm, or carry a backup. */
const filePrograms: ReadonlySet<string> = new Set('cp mv rm tar scp gzip gunzip'.split(' '));
/** The largest file that a plan embeds, in bytes. */
const maxFileSize = 100_000;

/** The exit status of `command not found`. */
const notFound = 127;

/** A call of a program that may have to be recorded. */
interface Started {
  readonly name: string;
  readonly call: Call;
  /** Virtual time, in microseconds. */
  readonly at: number;
  readonly input: RecordingInput;
  /** The content of the files that the arguments name, as it was when the program started. */
  readonly files: ReadonlyMap<string, string>;
  readonly hasActed: () => boolean;
}

/** An exit status, or why there is none. */
type End = number | 'killed' | 'unfinished';

export class Recorder {
  readonly #session: Session;
  /** The content of files that the plan already writes, by machine and path. */
  readonly #written = new Map<string, string>();
  /** Whether a command has named the swarm folder. Any file that is copied from then on may be a backup. */
  #hasBackups = false;

  constructor(session: Session) {
    this.#session = session;
  }

  /** Wraps a program so that its calls are recorded. */
  program(name: string, program: ShellProgram): ShellProgram {
    if (filePrograms.has(name)) return this.#fileProgram(name, program);
    if (!mutatingPrograms.has(name)) return program;
    return (call) =>
      name === 'lab' && call.args[0] === 'wait' ? program(call) : this.#run(name, program, call);
  }

  *#run(name: string, program: ShellProgram, call: Call): Fiber<number> {
    const session = this.#session;
    const { history, swarm } = session;
    const { journal, now: at } = swarm.world;
    const before = journal.length;
    const [input, files] = [
      new RecordingInput(call.input),
      this.#filesOf(
        call,
        call.args.flatMap((arg) => [arg, ...arg.split(/[=,:@]/)]),
      ),
    ];
    const hasActed = (): boolean =>
      session.swarm === swarm && journal.slice(before).some((entry) => isChange(entry, name));
    const started = { name, call, at, input, files, hasActed };
    // A violation, or the end of the script, can end the run in the middle of a command.
    const recordSoFar = (target: CommandHistory): void => this.#record(started, 'unfinished', target);
    history?.running.add(recordSoFar);
    let end: End = 'unfinished';
    try {
      const status = yield* program({ ...call, input });
      end = status === signalStatus('INT') ? 'killed' : status;
      return status;
    } catch (error) {
      if (error instanceof Killed) end = 'killed';
      throw error;
    } finally {
      history?.running.delete(recordSoFar);
      if (history !== undefined) this.#record(started, end, history);
    }
  }

  /** Records the commands that make or move a backup. The plan cannot embed the backup, which depends on the seed. */
  #fileProgram(name: string, program: ShellProgram): ShellProgram {
    return (call) => {
      const { args, shell } = call;
      this.#hasBackups ||= [shell.cwd, ...args].some((path) =>
        /\/var\/lib\/docker(?:\/?$|\/swarm)/.test(path),
      );
      if (this.#hasBackups && shell.system.rejectWrite === undefined) {
        const line = `cd ${quotedForTerminal(shell.cwd)}; ${lineOf(name, call, new Map(), '')} || true`;
        this.#session.history?.add(this.#session.swarm.world.now, shell.host, line);
      }
      return program(call);
    };
  }

  /** Records a misspelled command, which starts no program. */
  readonly onFailure = ({ status, words }: CommandFailure): void => {
    if (status !== notFound || words === undefined) return;
    const { history, swarm } = this.#session;
    history?.add(swarm.world.now, swarm.machines[0]?.name ?? '', words.map(quotedForTerminal).join(' '));
  };

  #record(started: Started, end: End, history: CommandHistory): void {
    if (!matters(started, end)) return;
    const {
      name,
      call,
      at,
      input: { recorded: input },
    } = started;
    const { host, cwd, proc } = call.shell;
    const named = call.args.includes('stack') ? this.#filesOf(call, namesIn(input)) : [];
    const files = new Map([...started.files, ...named]);
    for (const [path, text] of files) {
      const key = `${host}:${path}`;
      if (this.#written.get(key) === text) continue;
      if (end !== 'unfinished') this.#written.set(key, text);
      const folder = path.slice(0, path.lastIndexOf('/'));
      history.add(
        at,
        host,
        `mkdir -p ${quotedForTerminal(folder)}; ${withInput(`cat > ${quotedForTerminal(path)}`, text)}`,
      );
    }

    const took = this.#session.swarm.world.now - at;
    const line = lineOf(
      end === 'killed' && took > 0 ? `timeout ${took / second} ${name}` : name,
      call,
      files,
      input,
    );
    const isJob = proc.isInBackground && took > 0;
    const textOf = (mayFail: boolean): string => {
      const command = mayFail && input === '' ? `${line} || true` : line;
      const job = input === '' ? `${command} &` : `{ ${command}\n} &`;
      return `${files.size === 0 ? '' : `cd ${quotedForTerminal(cwd)}; `}${isJob ? job : command}`;
    };
    const hasFailed = end !== 0 && end !== 'unfinished';
    history.add(
      at,
      host,
      textOf(hasFailed && isHandled(call) && !isExpectation(started)),
      /* isBlocking */ took > 0 && !isJob,
    );
    if (!hasFailed || name !== 'lab') return;
    // A check whose status the script tests, perhaps much later, must not fail the replay either.
    const edit = history.editorOfLast();
    proc.causes.add({
      isTested: false,
      onTested: () => edit(() => (isExpectation(started) ? '' : textOf(true))),
    });
  }

  #filesOf(call: Call, names: readonly string[]): ReadonlyMap<string, string> {
    const files = filesOf(call, names);
    for (const text of files.values()) this.#session.valueWatcher?.input(call.args, text);
    return files;
  }
}

/** Whether a call belongs in the plan: it made a change, stated a property, logged in, ran `shutdown`, or failed. */
function matters(started: Started, end: End): boolean {
  const { name, call, hasActed } = started;
  // An assertion changes nothing, even if something else changes the swarm meanwhile.
  if (isExpectation(started)) return end !== 0 && call.shell.system.rejectWrite === undefined;
  if (hasActed()) return true;
  if (typeof end !== 'number') return false;
  const command = `${name} ${call.args[0]}`;
  if (end === 0) return name === 'shutdown' || isLogin(command) || statesProperty(command);
  return !isHandled(call) && (name === 'docker' || name === 'lab');
}

function isExpectation({ name, call }: Started): boolean {
  return name === 'lab' && call.args[0] === 'expect';
}

function isHandled({ shell }: Call): boolean {
  return shell.handledDepth > 0 || shell.system.rejectWrite !== undefined;
}

/** An input that remembers what was read from it. */
class RecordingInput extends Input {
  recorded = '';
  override readonly isTerminal: boolean;
  readonly #input: Input;

  constructor(input: Input) {
    super();
    this.#input = input;
    this.isTerminal = input.isTerminal;
  }

  /** Passes large chunks on whole. Other reads go line by line, which leaves the rest to the next command. */
  override *readAvailable(): Fiber<string> {
    const text = yield* this.#input.readAvailable();
    this.recorded += text;
    return text;
  }

  protected *readChunk(): Fiber<string> {
    const text = yield* this.#input.line();
    this.recorded += text;
    return text;
  }
}

function isChange({ input }: JournalEntry<SwarmTypes>, name: string): boolean {
  if (input.kind === 'fault') return true;
  return isMutation(input.body) || (name === 'lab' && input.body.kind === 'requests.start');
}

/** The words of a text that may name files: those with a dot, and the values of `file` and `env_file`. */
function namesIn(text: string): readonly string[] {
  return (
    text.replace(/(?:^| )#.*/gm, '').match(/(?<=file:[\s["'-]{1,40})[\w./][\w./-]*|[\w./-]*\.\w[\w/-]*/g) ??
    []
  );
}

/** The content of the files with these names, and of the files that those name, by path. */
function filesOf({ shell }: Call, names: readonly string[]): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  const collect = (words: readonly string[], files: FileTree, from: (word: string) => string): void => {
    for (const word of words) {
      const path = word === '' ? '' : from(word);
      const node =
        /^\/(?:usr|etc|proc|sys|dev|var\/run)\//.test(path) || path === '' ? undefined : files.find(path);
      if (node?.kind !== 'file' || node instanceof Device || found.has(path)) continue;
      if (node instanceof Inaccessible || node.size > maxFileSize) continue;
      const { text } = node;

      found.set(path, text);
      const folder = path.slice(0, path.lastIndexOf('/'));
      collect(namesIn(text), files, (name) => absolute(name, folder));
    }
  };
  collect(names, shell.files, (word) => shell.path(word));
  return found;
}

function lineOf(
  name: string,
  { args, env }: Call,
  files: ReadonlyMap<string, string>,
  input: string,
): string {
  const text = [...files.values(), input].join('\n');
  const substituted = new Set(text.match(/(?<=\$\{?)\w+/g));
  // A name without a value, as in `-e NAME`, passes the variable on.
  const passedOn = new Set([
    ...args.map((arg) => arg.replace(/^(?:-e|--[\w-]+=)/, '')),
    ...(text.match(/(?<=^|[\s[{,"'])\w+(?=["']?:? *(?:$|[,\]}]))/gm) ?? []),
  ]);
  const isRead = ([variable, value]: readonly [string, string]): boolean =>
    variable.startsWith('DOCKER_') ||
    substituted.has(variable) ||
    (passedOn.has(variable) && value !== loginEnvironment.get(variable));
  const variables = [...env].filter(isRead);
  const words = [
    ...variables.map(([variable, value]) => `${variable}=${quotedForTerminal(value)}`),
    name,
    ...args.map(quotedForTerminal),
  ];
  return input === '' ? words.join(' ') : withInput(words.join(' '), input);
}
