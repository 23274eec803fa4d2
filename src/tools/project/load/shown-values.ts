// What may be shown of the values of a project's variables. The simulation has the real values. Plans and queued
// jobs get these forms, and all other text is masked. `docs/reference/files.md` states the rules for users.

import type { Mask } from '../../io/masks.ts';
import type { OpenStack } from './stack-file.ts';
import { isPrivateUse, settingBefore, type Use, usesIn } from './variable-uses.ts';
import { placeholder } from './variables.ts';
import { namesIn } from './written.ts';

export const secretName =
  /(?:PASS(?:WORD|WD|PHRASE)?|(?:^|_)PW|_PWD|SECRET|TOKEN|KEY|SALT|CREDENTIALS?|AUTH_CONFIG)$/i;

/** A value consists of words, and of the signs of lists, URLs and command lines between them. */
const word = /[^\s,;=&?:/@"'`|()[\]]+/g;
/** Words that say nothing about the user, and that programs and health checks act on. */
const commonWord = new RegExp(
  String.raw`^(?:true|false|yes|no|on|off|none|ro|rw|bind|soft|hard|nolock|localhost|sqlite3?|(?:ba)?sh|sleep|exit|curl|wget|CMD(?:-SHELL)?|${placeholder}(?:-\d+)?)$`,
  'i',
);
/** A port, a count, a size, a duration, a version or an IP address. */
const quantity = /^\d{1,5}(?:\.\d{1,3}){0,3}(?:[kmgt]i?b?|ms|[sh%])?$/i;
const flagName = /^(?:--[a-z][\w.-]*|-[a-z]|-Xm[sx]\d+[kmg]?|-XX)$/i;
/** A folder, a file or an option as people name them, and not as a generator does. */
const plainName = /^\.?(?:[a-z]{1,16}\d{0,2}(?:[._-]|$)){1,3}$/;

export class ShownValues {
  readonly masks: Mask[] = [];
  readonly #byStack = new Map<string, ReadonlyMap<string, string>>();
  /** Values that differ keep doing so, because they may name different things. */
  readonly #standIns = new Map<string, string>();
  /** The words of the stack files, which plans contain anyway. */
  readonly #written: ReadonlySet<string>;
  /** The values of variables that are named like secrets. Other variables may contain them. */
  readonly #secrets: readonly string[];

  constructor(stacks: readonly OpenStack[]) {
    this.#written = new Set(stacks.flatMap(wordsOf));
    this.#secrets = stacks
      .flatMap(({ variables }) => [...variables])
      .filter(([name, value]) => secretName.test(name) && this.#isUnmistakable(value) && !isPath(value))
      .map(([, value]) => value);
    for (const { stack, contents, variables, env } of stacks) {
      const { uses } = usesIn(contents);
      const shown = new Map(variables);
      for (const [name, value] of variables)
        if (env.has(name)) shown.set(name, this.#shown(name, value, uses.get(name) ?? []));
      this.#byStack.set(stack, shown);
    }
  }

  /** The variables of a stack, as they may be shown. */
  of(stack: string): ReadonlyMap<string, string> {
    return this.#byStack.get(stack) ?? new Map();
  }

  #shown(name: string, value: string, uses: readonly Use[]): string {
    if (value === '' || commonWord.test(value)) return value;
    const isPrivate = uses.every(isPrivateUse);
    const contexts = [`${name}=`, ...uses.map(settingBefore)];
    const isSecret = isPrivate && contexts.some(announcesSecret) && !isPath(value);
    const rest = isSecret ? this.#hideCredential(value) : this.#withoutCredentials(value);
    const shown = isPrivate ? this.#onlySettings(rest, contexts) : rest;
    // Even a short password can be recognized by the URL or the options around it.
    const containsCredential = !isSecret && rest !== value;
    if (containsCredential) this.masks.push({ text: value, replacement: shown, isExact: true });
    if (isPrivate && shown !== value) this.#maskWhole(value, shown, uses);
    return shown;
  }

  /** @param contexts the text before each use of the value */
  #onlySettings(value: string, contexts: readonly string[]): string {
    return value.replace(word, (text, at: number) => {
      const [before, after] = [value.slice(0, at), value.slice(at + text.length)];
      const isShown =
        this.#isWritten(text) || contexts.some((start) => isSetting(start + before, text, after));
      return isShown ? text : this.#hide(text);
    });
  }

  /** A value such as `admin` can be masked only together with the key before it. */
  #maskWhole(value: string, shown: string, uses: readonly Use[]): void {
    for (const use of uses) {
      const [key = ''] = /[\w.-]+[= ]["']?$/.exec(settingBefore(use)) ?? [];
      if (key !== '') this.masks.push({ text: key + value, replacement: key + shown, isExact: true });
    }
  }

  #withoutCredentials(value: string): string {
    return this.#secrets
      .reduce((text, secret) => text.replaceAll(secret, () => this.#hide(secret)), value)
      .replace(/(?<=\/\/[^\s:/@]*:)[^\s,]+(?=@)/g, (password) => this.#hideCredential(password))
      .replace(/(?<=[= ])[^\s,;&=]+/g, (text, at: number, whole: string) =>
        announcesSecret(whole.slice(0, at)) && !isPath(text) ? this.#hideCredential(text) : text,
      );
  }

  /** No word of a report mixes its cases as a generated password does. */
  #hideCredential(text: string): string {
    const standIn = this.#hide(text);
    const isMixedCase = text.length > 5 && /\p{Ll}/u.test(text) && /.\p{Lu}/u.test(text);
    if (isMixedCase && !this.#isWritten(text)) this.masks.push({ text, replacement: standIn, isExact: true });
    return standIn;
  }

  #hide(text: string): string {
    if (commonWord.test(text)) return text;
    const known = this.#standIns.get(text);
    if (known !== undefined) return known;
    const { size } = this.#standIns;
    const standIn = size === 0 ? placeholder : `${placeholder}-${size + 1}`;
    this.#standIns.set(text, standIn);
    if (this.#isUnmistakable(text)) this.masks.push({ text, replacement: standIn });
    return standIn;
  }

  #isWritten(text: string): boolean {
    return this.#written.has(text.replace(/^tasks\./, ''));
  }

  /** Whether no report has this text for another reason, as it has English words, numbers and the names of machines. */
  #isUnmistakable(text: string): boolean {
    const isOrdinary =
      /^(?:.{0,5}|\p{L}{0,12}|[\d.]{0,13}|[a-z]{1,9}[ _-][a-z]{1,7}|(?:worker|manager)\d+)$/su;
    return !isOrdinary.test(text) && !this.#isWritten(text);
  }
}

function wordsOf({ stack, contents }: OpenStack): readonly string[] {
  const names = [...namesIn(contents, 'services'), ...namesIn(contents, 'networks')];
  const values = usesIn(contents).text.match(word) ?? [];
  return [stack, ...names, ...names.map((name) => `${stack}_${name}`), ...values];
}

/** Whether a text ends as `password=` or `--requirepass ` does. */
function announcesSecret(text: string): boolean {
  const [, key = ''] = /(\w+)(?:=|:? )["']?$/.exec(text.slice(-80)) ?? [];
  return secretName.test(key);
}

function isPath(value: string): boolean {
  const [start = '', ...steps] = value.split('/');
  return /^\.{0,2}$/.test(start) && steps.length > 0 && steps.every((step) => plainName.test(step));
}

/** Whether a word configures a program, as opposed to identifying or authenticating someone. */
function isSetting(before: string, text: string, after: string): boolean {
  const isUserInfo = /^[^\s,/]*@/.test(after);
  if (isUserInfo) return false;
  if (commonWord.test(text) || quantity.test(text) || flagName.test(text)) return true;
  if (before.endsWith('-XX:') || after.startsWith('://')) return true;
  const isHost =
    /(?:\/\/(?:\S*@)?|(?:host(?:name)?|addr(?:ess)?|domain)s?=)$/i.test(before) || /^:\d{2,5}\b/.test(after);
  if (isHost) return /^[a-z0-9._-]+$/.test(text);
  const isKey = /^=[^=]/.test(after);
  const isInPath = /(?:^|[\s=,"'])(?:\w+:\/\/)?\.{0,2}\/(?:[^\s/]+\/)*$/.test(before);
  return (isKey && plainName.test(text.toLowerCase())) || (isInPath && plainName.test(text));
}
