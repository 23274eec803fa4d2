// `vi`, `nano` and other editors, which open the user's real editor on a simulated file, and the pagers.
//
// A replay has no user. So the result of each edit is recorded as `editor --next=RESULT FILE`, before the line
// that opened the editor. That queues the result, and the editor takes it in place of the user's.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { FileSystemError } from '../../bash/files.ts';
import { runProgram } from '../../bash/programs.ts';
import type { Call, ShellProgram } from '../../bash/shell.ts';
import type { Tool } from '../../bash/tools/tool.ts';
import { quotedForTerminal, withInput } from '../../session/plan/input.ts';
import type { ProgramContext } from '../program-context.ts';

export interface EditRequest {
  /** The editor that the user named. */
  readonly editor: string;
  readonly path: string;
  /** Undefined for a new file. */
  readonly text: string | undefined;
}

export type EditResult =
  | { readonly kind: 'save'; readonly text: string }
  /** The editor exited, and the file is unchanged. */
  | { readonly kind: 'quit' }
  | { readonly kind: 'fail'; readonly problem: string };

export type Editor = (request: EditRequest) => EditResult;

const editors = ['editor', 'vi', 'vim', 'nvim', 'nano', 'pico', 'emacs', 'sudoedit'];
const pagers = ['less', 'more', 'pager'];

export function editorPrograms({ session, typing }: ProgramContext): readonly Tool[] {
  const queued: { readonly path: string; readonly result: EditResult }[] = [];
  let hasExplained = false;

  const takeQueued = (path: string): EditResult | undefined => {
    const index = queued.findIndex((each) => each.path === path);
    return index < 0 ? undefined : queued.splice(index, 1)[0]?.result;
  };

  const askUser = (request: EditRequest, { input, output, errors }: Call): EditResult | undefined => {
    if (!input.isTerminal || output.screen === undefined) return undefined;
    const result = typing?.edit?.(request);
    if (result === undefined) return undefined;
    const line = `editor --next=${result.kind} ${quotedForTerminal(request.path)}`;
    session.history?.addBeforeLastCommand(result.kind === 'save' ? withInput(line, result.text) : line);
    if (result.kind === 'save' && !hasExplained) {
      hasExplained = true;
      errors.print(
        `swarmlab: ${request.path} is saved in the simulation; files on your disk do not change\n`,
      );
    }
    return result;
  };

  /** @returns what went wrong, if anything */
  const edit = (editor: string, file: string, call: Call): string | undefined => {
    const { files } = call.shell;
    const path = call.shell.path(file);
    const isNew = files.find(path) === undefined;
    // Found before the user has typed a text that could not be saved.
    if (isNew && files.find(call.shell.path(`${path}/..`))?.kind !== 'folder')
      return `${file}: No such file or directory; create its folder with \`mkdir -p\``;
    const text = isNew ? undefined : files.read(path);
    const result = takeQueued(path) ?? askUser({ editor, path, text }, call);
    if (result === undefined)
      return `an editor opens only at the terminal of \`swarmlab shell\` or \`swarmlab learn\`; write the file with \`cat > ${file} <<'EOF'\`, or change it with \`sed -i\``;
    if (result.kind === 'save') files.write(path, result.text);
    return result.kind === 'fail' ? `${result.problem}; ${file} is unchanged` : undefined;
  };

  const editorProgram = (editor: string): ShellProgram =>
    function* (call) {
      const { args, input, errors, shell } = call;
      // Options, such as `+12` or `-w`, differ between editors, and the real one may be another.
      const files = args.filter((arg) => !/^[-+]/.test(arg));
      if (files.length === 0) {
        errors.print(`${editor}: name the file to edit, as in \`${editor} stack.yml\`\n`);
        return 1;
      }
      const [, next] = /^--next=(save|quit|fail)$/.exec(args[0] ?? '') ?? [];
      for (const file of files) {
        if (next !== undefined) {
          const result: EditResult =
            next === 'save'
              ? { kind: next, text: yield* input.all() }
              : next === 'quit'
                ? { kind: next }
                : { kind: 'fail', problem: 'the editor failed' };
          queued.push({ path: shell.path(file), result });
          continue;
        }
        const problem = withFileErrors(file, () => edit(editor, file, call));
        if (problem === undefined) continue;
        errors.print(`${editor}: ${problem}\n`);
        return 1;
      }
      return 0;
    };

  return [
    ...editors.map((name) => [name, editorProgram(name)] as const),
    ...pagers.map((name) => [name, pagerProgram(name)] as const),
  ];
}

function withFileErrors(file: string, action: () => string | undefined): string | undefined {
  try {
    return action();
  } catch (error) {
    if (!(error instanceof FileSystemError)) throw error;
    return `${file}: ${error.message}`;
  }
}

/** Prints its files or its input at once, as a pager does when its output is not a terminal. */
function pagerProgram(name: string): ShellProgram {
  return function* ({ args, input, errors, shell }): Fiber<number> {
    const files = args.filter((arg) => !/^[-+]./.test(arg));
    const missing = files.find((file) => file !== '-' && shell.files.find(shell.path(file)) === undefined);
    if (missing === undefined && (files.length > 0 || !input.isTerminal))
      return yield* runProgram(shell, '/usr/bin/cat', files);
    errors.print(
      `${name}: ${missing === undefined ? 'missing filename' : `${missing}: No such file or directory`}\n`,
    );
    return 1;
  };
}
