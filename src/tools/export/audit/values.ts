// What a word may expand to, as far as that is known before the script runs. A value is a string in which
// characters of Unicode's private use area stand for the parts that are not known.

/** The alternatives. */
export type Values = readonly string[];

/** Any text within one argument. */
export const anyText = '\ue000';
/** Any number of arguments. */
export const anyWords = '\ue001';
/** Some characters without a slash or a space, such as a number or a date. */
export const anyName = '\ue002';
/** The ID of one of the workload's own processes. */
export const ownProcess = '\ue003';
/** Separates the arguments of a command, and the items of an array. */
export const separator = '\ue004';
/** Marks an argument that stays even if it is empty. */
export const quoteMark = '\ue005';

export const scratchFolder = '/\ue006';
/** Where the workload starts, with the copies of its files. runner/scratch.sh makes the same folders. */
export const startFolder = `${scratchFolder}/lab`;
export const homeFolder = `${scratchFolder}/home`;
export const temporaryFolder = `${scratchFolder}/tmp`;

export const unknown: Values = [anyText];

/** A variable that the script has not set. It is empty, unless it is in the operator's environment. */
export function inherited(name: string): string {
  return `\ue007${name}\ue008`;
}

const inheritedPattern = /\ue007(\w+)\ue008/g;

export function inheritedIn(value: string): readonly string[] {
  return Array.from(value.matchAll(inheritedPattern), ([, name = '']) => name);
}

/** The value in an environment without those variables. */
export function plain(value: string): string {
  return value.replace(inheritedPattern, '').replaceAll(quoteMark, '');
}

/** Changes a value, and keeps the variables on which it depends. */
export function transformed(value: string, change: (text: string) => string): string {
  return change(plain(value)) + [...new Set(inheritedIn(value))].map(inherited).join('');
}

/** For a message, with `*` for what is not known. */
export function shown(value: string): string {
  return plain(value)
    .replaceAll(scratchFolder, 'SCRATCH')
    .replace(/[\p{Co}\p{Cc}]/gu, '*');
}

export function isKnown(value: string): boolean {
  return !value.includes(anyText) && !value.includes(anyWords);
}

/** Whether a value stands for one text, also after pathname expansion. */
export function isExact(value: string): boolean {
  return !/[\p{Co}*?[(]/u.test(value);
}

const maxAlternatives = 64;
const maxLength = 100_000;

export function union(...all: readonly Values[]): Values {
  const values = [...new Set(all.flat())];
  const isTooMuch = values.length > maxAlternatives || values.some(({ length }) => length > maxLength);
  return isTooMuch || values.includes(anyWords) ? [anyWords] : values;
}

/** Every way to join one alternative of each part. A part that would make too many counts as unknown. */
export function combinations(parts: readonly Values[], between = ''): Values {
  return parts.slice(1).reduce((heads, part) => {
    const tails = heads.length * part.length > maxAlternatives ? [anyWords] : part;
    return union(heads.flatMap((head) => tails.map((tail) => head + between + tail)));
  }, parts[0] ?? ['']);
}

/** The arguments of a command, or the items of an array. */
export function itemsOf(value: string): readonly string[] {
  return value.split(separator).filter((item) => plain(item) !== '' || item.includes(quoteMark));
}

/** The absolute path; undefined if it is unknown. */
export function resolved(folder: string, path: string): string | undefined {
  const whole = path.startsWith('/') ? path : `${folder}/${path}`;
  if (!isKnown(whole) || !whole.startsWith('/')) return undefined;
  const names: string[] = [];
  for (const name of whole.split('/')) {
    // Before bash 5.2, `.*` matches `..` too.
    if (/^\.[.?*]\**$/.test(name)) names.pop();
    else if (name !== '' && name !== '.') names.push(name);
  }
  return `/${names.join('/')}`;
}

export function isWithin(folder: string, path: string): boolean {
  return `${path}/`.startsWith(`${folder}/`);
}

const repeats = new RegExp(`${ownProcess}(?:${quoteMark}?[ ${separator}]${ownProcess})+`, 'g');

/** In a loop, a list of process IDs would grow without end. */
export function withoutRepeats(value: string): string {
  return value.replace(repeats, ownProcess);
}
