// Records a script's run as a plan. The plan has no control flow: it lists the commands that changed
// something, stated a property or failed, with the files, input and variables that they read.

import type { SwarmTypes } from '../../simulation/cluster/types.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import type { JournalEntry } from '../../simulation/sim/event.ts';
import { absolute, Device, type FileTree, Inaccessible } from '../bash/files.ts';
import type { Call, CommandFailure, ShellProgram } from '../bash/shell.ts';
import { Input } from '../bash/streams.ts';
import { statesProperty } from '../properties/lines.ts';
import { isLogin, isMutation } from '../session/plan/changes.ts';
import { quotedForTerminal, withInput } from '../session/plan/input.ts';
import type { Session } from '../session/session.ts';

/** Programs that change the swarm or its machines directly. */
const mutatingPrograms: ReadonlySet<string> = new Set(
  'docker lab curl systemctl service reboot shutdown poweroff halt pkill killall mkdir ufw'.split(' '),
);
/** Programs that back up or restore /var/lib/docker/swarm, or carry a backup. */
const filePrograms: ReadonlySet<string> = new Set('cp mv rm tar scp gzip gunzip'.split(' '));
/** Commands that only wait or assert, even if something else changes the swarm meanwhile. */
const readOnlyLine = /^lab (?:wait|expect)\b/;
/** The largest file that a plan embeds, in bytes. */
const maxFileSize = 100_000;

/** The exit status of `command not found`. */
const notFound = 127;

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
    const [session, recordLine] = [this.#session, this.#record.bind(this)];
    return function* (call) {
      const { history, swarm } = session;
      const { journal, now } = swarm.world;
      const before = journal.length;
      const input = new RecordingInput(call.input);
      const files = filesOf(call);
      for (const text of files.values()) session.valueWatcher?.input(call.args, text);
      let status = 0;
      try {
        status = yield* program({ ...call, input });
        return status;
      } finally {
        const hasActed =
          session.swarm === swarm && journal.slice(before).some((entry) => isChange(entry, name));
        const isHandled = call.shell.handledDepth > 0 || call.shell.system.rejectWrite !== undefined;
        // A replay has the script's properties, logins and scheduled shutdowns too, and shows its errors.
        const matters =
          status === 0
            ? name === 'shutdown' ||
              isLogin(`${name} ${call.args[0]}`) ||
              statesProperty(`${name} ${call.args[0]}`)
            : !isHandled && (name === 'docker' || name === 'lab');
        if ((hasActed || matters) && history !== undefined) {
          const line = lineOf(name, call, files, input.recorded);
          recordLine(
            now,
            call,
            files,
            status !== 0 && isHandled && input.recorded === '' ? `${line} || true` : line,
          );
          // A check whose status the script tests later, with `&&` or `$?`, must not fail the replay either.
          if (
            status !== 0 &&
            !isHandled &&
            name === 'lab' &&
            !readOnlyLine.test(line) &&
            input.recorded === ''
          ) {
            const edit = history.editorOfLast();
            call.shell.proc.causes.add({
              isTested: false,
              onTested: () => edit((type) => `${type} || true`),
            });
          }
        }
      }
    };
  }

  /** The plan repeats the commands of a backup and does not embed it, because it depends on the seed. */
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

  #record(
    at: number,
    { shell: { host, cwd } }: Call,
    files: ReadonlyMap<string, string>,
    line: string,
  ): void {
    if (readOnlyLine.test(line)) return;
    const { history } = this.#session;
    for (const [path, text] of files) {
      const key = `${host}:${path}`;
      if (this.#written.get(key) === text) continue;
      this.#written.set(key, text);
      const folder = path.slice(0, path.lastIndexOf('/'));
      history?.add(
        at,
        host,
        `mkdir -p ${quotedForTerminal(folder)}; ${withInput(`cat > ${quotedForTerminal(path)}`, text)}`,
      );
    }
    history?.add(at, host, files.size === 0 ? line : `cd ${quotedForTerminal(cwd)}; ${line}`);
  }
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

/** The content of the files that a command's arguments name, and of the files that those name, by path. */
function filesOf({ args, shell }: Call): ReadonlyMap<string, string> {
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
      collect(text.match(/[\w./-]+\.\w+/g) ?? [], files, (name) => absolute(name, folder));
    }
  };
  collect(
    args.flatMap((arg) => [arg, ...arg.split(/[=,:@]/)]),
    shell.files,
    (word) => shell.path(word),
  );
  return found;
}

function lineOf(
  name: string,
  { args, env }: Call,
  files: ReadonlyMap<string, string>,
  input: string,
): string {
  const texts = [...files.values()];
  const isRead = (variable: string): boolean =>
    variable.startsWith('DOCKER_') || texts.some((text) => new RegExp(`\\$\\{?${variable}\\b`).test(text));
  const variables = [...env].filter(([variable]) => isRead(variable));
  const words = [
    ...variables.map(([variable, value]) => `${variable}=${quotedForTerminal(value)}`),
    name,
    ...args.map(quotedForTerminal),
  ];
  return input === '' ? words.join(' ') : withInput(words.join(' '), input);
}
