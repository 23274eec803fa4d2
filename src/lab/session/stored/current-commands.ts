// Replaces old words in the commands of stored plans, scripts, sessions and lessons. Only the words that swarmlab's own
// commands interpret are replaced: `echo lab mend`, a message, a config and a service named promise stay as they are.

import { groupsOf } from '../../base/groups.ts';
import { endLine, interruptLine, readsLines } from '../plan/command-history.ts';
import type { Plan, PlanLine } from '../plan/plan.ts';
import { type NewWords, oldWords, type Replacement, replaced, replacementsInProperty } from './old-words.ts';
import { commandsIn, type Excerpt, excerptOf, joined, type ShellCommand, sliceOf } from './shell-commands.ts';

/** Most texts have no old word, and are not scanned. */
const anyOldWord = new RegExp(
  Object.values(oldWords)
    .flatMap((table) => [...table.keys()].map((words) => words.split(' ').at(-1)))
    .join('|'),
  'i',
);

/** The result has as many lines as the script. */
export function currentScript(script: string): string {
  if (!anyOldWord.test(script)) return script;
  // A quote that closes between the words of a phrase must stay.
  const withQuotes = ({ start, end, text }: Replacement): Replacement => ({
    start,
    end,
    text: text + script.slice(start, end).replace(/[^'"\n]/g, ''),
  });
  return replaced(script, inScript(excerptOf(script)).map(withQuotes));
}

export function currentPlan(plan: Plan): Plan {
  return { ...plan, lines: currentLines(plan.lines) };
}

/** Converts the lines that were typed at the terminals of a world. One command may take several lines. */
export function currentLines<Line extends Pick<PlanLine, 'on' | 'type'>>(
  lines: readonly Line[],
): readonly Line[] {
  const converted = new Map<Line, string>();
  for (const own of groupsOf(lines, ({ on }) => on))
    for (const part of scriptsIn(own)) {
      const rows = currentScript(part.map(({ type }) => type).join('\n'))
        .split('\n')
        .reverse();
      for (const line of part)
        converted.set(
          line,
          line.type
            .split('\n')
            .map(() => rows.pop())
            .join('\n'),
        );
    }
  return lines.map((line) => ({ ...line, type: converted.get(line) ?? line.type }));
}

/** Splits the lines of a terminal at Ctrl-C and Ctrl-D, and leaves out what was typed into a file other than a script. */
function scriptsIn<Line extends Pick<PlanLine, 'type'>>(
  lines: readonly Line[],
): readonly (readonly Line[])[] {
  const scripts: Line[][] = [[]];
  let isInput = false;
  for (const line of lines) {
    if (line.type === interruptLine || line.type === endLine) {
      scripts.push([]);
      isInput = false;
    } else if (!isInput) {
      scripts.at(-1)?.push(line);
      isInput = readsLines.test(line.type) && !scriptName.test(line.type);
    }
  }
  return scripts;
}

const scriptName = /\.(?:ba)?sh$/;

function inScript(script: Excerpt): readonly Replacement[] {
  return commandsIn(script).flatMap(inCommand);
}

/** Words after which the name of a command follows: keywords, assignments, and programs that run their arguments. */
const beforeName =
  /^(?:if|then|elif|else|do|while|until|time|[!{]|sudo|timeout|env|nohup|nice|command|exec|xargs|[-\d].*|\w+=.*)$/s;

function inCommand({ words, files, inputs }: ShellCommand): readonly Replacement[] {
  const start = words.findIndex(({ text }) => !beforeName.test(text));
  const [name, ...args] = start < 0 ? [] : words.slice(start);
  const writesScript = [...files, ...args.map(({ text }) => text)].some((path) => scriptName.test(path));
  const runsInput = /^(?:ssh|bash|sh)$/.test(name?.text ?? '');
  const scripts = inputs.filter(({ text }) => runsInput || writesScript || text.startsWith('#!'));
  return [...scripts.flatMap(inScript), ...inArguments(name?.text ?? '', args, writesScript)];
}

/** The options of ssh that take a value. */
const sshValueOption = /^-[A-Za-z]*[bcDEeFIiJLlmOopQRSWw]$/;

function inArguments(name: string, args: readonly Excerpt[], writesScript: boolean): readonly Replacement[] {
  const from = (index: number, count?: number): readonly Replacement[] =>
    index < 0 ? [] : inScript(joined(args.slice(index).slice(0, count)));
  const firstOperand = args.findIndex(({ text }) => !/^[-\d]/.test(text));
  switch (name) {
    case 'lab':
      return inLab(args);
    case 'swarmlab':
      return inSwarmlab(args);
    case 'eval':
    case 'watch':
      return from(firstOperand);
    case 'echo':
      return writesScript ? from(firstOperand) : [];
    case 'trap':
    case 'bash':
    case 'sh':
      return from(firstOperand, 1);
    case 'ssh': {
      const isHost = ({ text }: Excerpt, i: number): boolean =>
        !text.startsWith('-') && !sshValueOption.test(args[i - 1]?.text ?? '');
      return from(args.findIndex(isHost) + 1);
    }
    default:
      return [];
  }
}

/** The flags whose value is a user's text, or could be taken for a word of a condition. */
const valueFlag = /^--(?:say|message|timeout|log|content|start-error|pull-error)$/;
const takesCondition: ReadonlySet<string> = new Set(['property', 'expect', 'wait', 'measure', 'outages']);

function inLab([verb, ...rest]: readonly Excerpt[]): readonly Replacement[] {
  if (verb === undefined) return [];
  const command = oldWords.labCommands.get(verb.text) ?? verb.text;
  const args = rest.filter((_, i) => !valueFlag.test(rest[i - 1]?.text ?? ''));
  const operands = args.filter(({ text }) => !text.startsWith('--'));
  const flags = args.flatMap((arg) => {
    const [flag = ''] = arg.text.split('=');
    return inWord(sliceOf(arg, 0, flag.length), oldWords.labFlags, `${command} `);
  });
  const own = [...inWord(verb, oldWords.labCommands), ...flags];
  if (command === 'wait' && operands[0]?.text === 'until')
    return [...own, ...inScript(joined(operands.slice(1)))];
  return takesCondition.has(command) ? [...own, ...inProperty(joined(operands))] : own;
}

function inSwarmlab([verb, ...args]: readonly Excerpt[]): readonly Replacement[] {
  const flag = '--property';
  const properties = args.flatMap((arg, i) => {
    if (arg.text.startsWith(`${flag}=`)) return sliceOf(arg, flag.length + 1);
    return args[i - 1]?.text === flag ? arg : [];
  });
  const hasScript = verb !== undefined && args.some(({ text }) => scriptName.test(text));
  return [...(hasScript ? inWord(verb, oldWords.scriptCommands) : []), ...properties.flatMap(inProperty)];
}

function inWord(word: Excerpt, table: NewWords, prefix = ''): readonly Replacement[] {
  const text = table.get(prefix + word.text);
  return text === undefined ? [] : [inStoredText(word, { start: 0, end: word.text.length, text })];
}

function inProperty(property: Excerpt): readonly Replacement[] {
  return replacementsInProperty(property.text).map((each) => inStoredText(property, each));
}

function inStoredText({ offsets }: Excerpt, { start, end, text }: Replacement): Replacement {
  return { start: offsets[start] ?? 0, end: (offsets[end - 1] ?? 0) + 1, text };
}
