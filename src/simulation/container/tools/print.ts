// Tools that print something and exit.

import { standardEpoch, strftime } from '../../text/calendar.ts';
import { dateFormatOf, parseDate } from '../../text/date.ts';
import { ToolFailure, unsupported } from '../../text/failure.ts';
import { echoText, printfText } from '../../text/print.ts';
import { sequenceOf, withNegativeOperands } from '../../text/sequence.ts';
import { environmentLines, joinLines } from '../../text/text.ts';
import { maxTextLength } from '../files.ts';
import { NotSimulated } from '../not-simulated.ts';
import { complain, type InstantTool, optionsOf } from './tool.ts';

export const echo: InstantTool = (system, args) => {
  system.print(echoText(args));
  return 0;
};

export const printf: InstantTool = (system, words) => {
  const [format, ...args] = words.slice(words[0] === '--' ? 1 : 0);
  if (format === undefined) throw unsupported('usage text');
  const problems: string[] = [];
  const text = printfText(format, args, {
    bits: 53,
    stopsInFormat: true,
    onInvalidNumber(word) {
      problems.push(`invalid number '${word}'`);
      return '0';
    },
    onInvalidFormat: (rest) => problems.push(`${rest}: invalid format`),
  });
  system.print(text);
  for (const problem of problems) complain(system, problem);
  return problems.length === 0 ? 0 : 1;
};

export const date: InstantTool = (system, args) => {
  const options = optionsOf(args, 'u,utc d,date= R,rfc-2822 I,iso-8601=?');
  const text = options.value('d');
  // BusyBox reads no relative times, and its other forms are not those of GNU.
  const isKnown = text === undefined || /^(?:@\d{1,10}|\d{4}-\d\d-\d\d(?: \d\d:\d\d(?::\d\d)?)?)$/.test(text);
  if (!isKnown || options.operands.some((operand, at) => at > 0 || !operand.startsWith('+')))
    throw unsupported(`argument '${args.join(' ')}'`);
  system.print(
    `${strftime(dateFormatOf(options), parseDate(text ?? 'now', standardEpoch + system.host.now()))}\n`,
  );
  return 0;
};

export const hostname: InstantTool = (system, args) => {
  const options = optionsOf(args, 'i s f');
  const { hostname: name } = system.host;
  if (options.operands.length > 0) throw new ToolFailure('sethostname: Operation not permitted');
  const addresses = system
    .readFile('/etc/hosts')
    .split('\n')
    .flatMap((line) => (line.split(/\s+/).includes(name) ? line.split(/\s/, 1) : []));
  system.print(`${options.has('i') ? addresses.join(' ') : options.has('s') ? name.split('.')[0] : name}\n`);
  return 0;
};

export const printenv: InstantTool = (system, args) => {
  const names = optionsOf(args, '').operands;
  const lines = environmentLines(system.proc.env, names);
  system.print(joinLines(lines));
  return lines.length < names.length ? 1 : 0;
};

/** The program of the `hello-world` image. The real one goes on for twenty more lines. */
export const hello: InstantTool = (system) => {
  system.print('\nHello from Docker!\n\n');
  return 0;
};

export const pwd: InstantTool = (system) => {
  system.print(`${system.proc.cwd}\n`);
  return 0;
};

export const whoami: InstantTool = (system) => {
  const { uid, name } = system.proc.user;
  if (name === '') throw new ToolFailure(`unknown uid ${uid}`);
  system.print(`${name}\n`);
  return 0;
};

export const id: InstantTool = (system, args) => {
  const options = optionsOf(args, 'u g G n');
  const { uid, gid, name, groups = [] } = system.proc.user;
  const namesUser = options.has('u') || (options.has('g') && uid === 0 && gid === 0);
  if (options.operands.length > 0 || (options.has('n') && !namesUser))
    throw new NotSimulated(`id ${args.join(' ')}`);
  if (options.has('n')) return whoami(system, []);
  const user = name === '' ? `${uid}` : `${uid}(${name})`;
  const group = gid === 0 ? '0(root)' : gid === uid ? user : `${gid}`;
  if (options.has('u', 'g')) system.print(`${options.has('u') ? uid : gid}\n`);
  else if (groups.some((each) => !/^\d+$/.test(each)))
    throw unsupported('output for a group that was added by name');
  else if (options.has('G')) system.print(`${[gid, ...groups].join(' ')}\n`);
  else system.print(`uid=${user} gid=${group} groups=${[group, ...groups].join(',')}\n`);
  return 0;
};

export const seq: InstantTool = (system, args) => {
  const options = optionsOf(withNegativeOperands(args), 's= w');
  if (options.operands.length === 0 || options.operands.length > 3) throw unsupported('usage text');
  let text = '';
  for (const part of sequenceOf(options)) {
    text += part;
    if (text.length > maxTextLength) throw new NotSimulated('more than 16 MB of output of seq');
  }
  system.print(text);
  return 0;
};
