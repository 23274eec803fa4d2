// Small programs for files and text: `cat`, `tee`, `yes`, `touch`, `mktemp`, `realpath`, `which`, `envsubst`,
// `openssl rand`.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { encodeBase64 } from '../../../simulation/model/encoding/base64.ts';
import { textOfBytes } from '../../../simulation/model/encoding/bytes.ts';
import { parseDate } from '../../../simulation/text/date.ts';
import { refusal, ToolFailure, unsupported } from '../../../simulation/text/failure.ts';
import { joinLines, toBytes } from '../../../simulation/text/text.ts';
import { turn } from '../processes.ts';
import { locate } from '../programs.ts';
import { openOutput } from '../redirect.ts';
import type { Call } from '../shell.ts';
import { DeviceInput, Printer } from '../streams.ts';
import { head } from './head-tail.ts';
import { canonicalPath } from './inspect-files.ts';
import { forEachChunk } from './line-reader.ts';
import { list } from './ls.ts';
import { instantTool, type Tool, tool } from './tool.ts';
import { joinPath, nodeAt } from './walk.ts';

/** A byte in the notation of `cat -v`: `^M`, `M-a`. */
function visible(byte: string): string {
  const code = byte.charCodeAt(0);
  const low = code & 0x7f;
  return (
    (code > 0x7f ? 'M-' : '') +
    (low < 0x20 || low === 0x7f ? `^${String.fromCharCode(low ^ 0x40)}` : String.fromCharCode(low))
  );
}

const catOptions =
  'n,number b,number-nonblank s,squeeze-blank A,show-all E,show-ends T,show-tabs v,show-nonprinting e t u';

const cat = tool('cat', { options: catOptions }, function* (call) {
  const { options } = call;
  const isPlain = options.list.every(({ name }) => name === 'u');
  let [number, previous] = [0, ''];
  const decorate = (line: string): string => {
    const isRepeatedBlank = line === '\n' && previous === '\n';
    previous = line;
    if (isRepeatedBlank && options.has('s')) return '';
    let text = options.has('v', 'A', 'e', 't') ? toBytes(line).replace(/[^\t\n -~]/g, visible) : line;
    if (options.has('T', 'A', 't')) text = text.replaceAll('\t', '^I');
    if (options.has('E', 'A', 'e')) text = text.replace('\r\n', '^M\n').replace('\n', '$\n');
    const isNumbered = options.has('b') ? line !== '\n' : options.has('n');
    return isNumbered ? `${String(++number).padStart(6)}\t${text}` : text;
  };
  for (const [input] of call.inputs()) {
    // Fails before it has filled the terminal.
    if (input instanceof DeviceInput && call.output instanceof Printer) yield* input.all();
    const read = () => (isPlain ? input.readAvailable() : input.line());
    for (let text = yield* read(); text !== ''; text = yield* read()) {
      yield* call.output.write(isPlain ? text : decorate(text));
    }
  }
});

const tee = tool('tee', { options: 'a,append i,ignore-interrupts p' }, function* (call) {
  const mode = call.options.has('a') ? '>>' : '>';
  const files = call.operands.flatMap(
    (file) => call.attempt(file, () => openOutput(call.shell, file, mode)) ?? [],
  );
  yield* forEachChunk(call.input, function* (text) {
    for (const output of [call.output, ...files]) yield* output.write(text);
  });
});

function* yes({ args, output, shell }: Call): Fiber<number> {
  const text = `${args.length === 0 ? 'y' : args.join(' ')}\n`.repeat(100);
  for (;;) {
    yield* output.write(text);
    shell.system.commands += 1;
    yield turn;
  }
}

const letters = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789';
const mktempOptions = 'd,directory u,dry-run q,quiet t p= tmpdir=? suffix=';

const mktemp = instantTool('mktemp', { options: mktempOptions, operands: [0, 1] }, (call) => {
  const { options, operands, env, shell } = call;
  const [template = 'tmp.XXXXXXXXXX'] = operands;
  const name = template.replace(/X{3,}(?!.*X{3})/, (marks) =>
    [...marks].map(() => letters.charAt(shell.system.draw(letters.length))).join(''),
  );
  if (name === template) throw new ToolFailure(`too few X's in template '${template}'`);
  const directory = options.value('p') ?? options.value('tmpdir') ?? (env.get('TMPDIR') || '/tmp');
  const isInDirectory = operands.length === 0 || options.has('t', 'p', 'tmpdir');
  const path = (isInDirectory ? joinPath(directory, name) : name) + (options.value('suffix') ?? '');
  if (options.has('u')) return `${path}\n`;
  call.attempt(`failed to create file via template '${template}'`, () => {
    if (options.has('d')) shell.files.makeFolder(shell.path(path));
    else shell.files.write(shell.path(path), '');
  });
  return call.status === 0 ? `${path}\n` : '';
});

const realpathOptions = 'e,canonicalize-existing m,canonicalize-missing s,strip,no-symlinks';

const realpath = instantTool('realpath', { options: realpathOptions, operands: [1] }, (call) => {
  const { options, shell } = call;
  const mayMiss = options.has('e') ? 0 : options.has('m') ? Number.POSITIVE_INFINITY : 1;
  const resolve = (path: string): string => {
    const real = canonicalPath(shell, path, mayMiss);
    return options.has('s') ? shell.path(path) : real;
  };
  return joinLines(call.operands.flatMap((path) => call.attempt(path, () => resolve(path)) ?? []));
});

const which = instantTool('which', { options: 's', errorStatus: 2 }, (call) => {
  const paths = call.operands
    .map((name) => locate(call.shell, name))
    .flatMap((found) => ('path' in found ? found.path : []));
  if (paths.length < Math.max(1, call.operands.length)) call.status = 1;
  return call.options.has('s') ? '' : joinLines(paths);
});

const envsubst = tool('envsubst', { options: 'v,variables', operands: [0, 1] }, function* (call) {
  const reference = /\$(?:[A-Za-z_]\w*|\{[A-Za-z_]\w*\})/g;
  const nameOf = (text: string): string => text.replace(/[${}]/g, '');
  const [format] = call.operands;
  const only = format === undefined ? undefined : (format.match(reference) ?? []).map(nameOf);
  if (call.options.has('v')) return yield* call.output.write(joinLines(only ?? []));
  const substitute = (text: string): string =>
    only?.includes(nameOf(text)) === false ? text : (call.env.get(nameOf(text)) ?? '');
  yield* call.output.write((yield* call.input.all()).replace(reference, substitute));
});

const openssl = instantTool('openssl', {}, ({ args, shell }) => {
  const [command, ...words] = args;
  const count = Number(words.find((word) => /^\d+$/.test(word)));
  const unknown = words.find((word) => !/^(?:\d+|--?hex|--?base64)$/.test(word));
  if (command === 'rand' && unknown !== undefined) throw unsupported(`option '${unknown}'`);
  if (command !== 'rand' || !(count > 0))
    throw refusal('only `openssl rand [-hex|-base64] COUNT` is supported in swarmlab');
  const bytes = Uint8Array.from({ length: count }, () => shell.system.draw(256));
  if (words.some((word) => word.endsWith('hex')))
    return `${[...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('')}\n`;
  const text = textOfBytes(bytes);
  return words.some((word) => word.endsWith('base64'))
    ? encodeBase64(text).replace(/.{1,64}/g, '$&\n')
    : text;
});

const touch = instantTool(
  'touch',
  { options: 'c,no-create d,date= r,reference= t= a m f', operands: [1] },
  (call) => {
    const { options, shell } = call;
    const reference = options.value('r');
    const stamp = options
      .value('t')
      ?.replace(/^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(?:\.(\d\d))?$/, '$1-$2-$3 $4:$5:$6')
      .replace(/:$/, '');
    const now = reference === undefined ? shell.now() : nodeAt(shell, reference).time;
    const time = parseDate(stamp ?? options.value('d') ?? 'now', now);
    for (const file of call.operands) {
      call.attempt(`cannot touch '${file}'`, () => {
        const path = shell.path(file);
        const node =
          shell.files.find(path) ?? (options.has('c') ? undefined : shell.files.findOrCreate(path));
        // Files have no access time.
        if (node !== undefined && (options.has('m') || !options.has('a'))) node.time = time;
      });
    }
    return '';
  },
);

export const filePrograms: readonly Tool[] = [
  cat,
  head,
  tee,
  list,
  touch,
  ['yes', yes],
  mktemp,
  realpath,
  which,
  envsubst,
  openssl,
];
