// Derives the masked form of each variable of a project. The simulation uses the real values, plans and queued jobs get
// these forms, and all other text is masked. `docs/reference/files.md` states the rules for users.

import type { Mask } from '../../io/hiding/mask-list.ts';
import { isCredential, isCredentialAfter, namesFile } from '../../io/hiding/names.ts';
import {
  commonWord,
  isMixedCase,
  isOrdinary,
  isSetting,
  Placeholders,
  urlPassword,
  word,
} from '../../io/hiding/rules.ts';
import type { OpenStack } from './stack-file.ts';
import { isPrivateUse, settingBefore, type Use, usesIn } from './variable-uses.ts';
import { namesIn } from './written.ts';

export class ShownValues {
  readonly masks: Mask[] = [];
  /** The credentials that get no mask of their own, because they are numbers or plain words. */
  readonly ordinaryCredentials: string[] = [];
  readonly #byStack = new Map<string, ReadonlyMap<string, string>>();
  readonly #placeholders = new Placeholders();
  /** The words of the stack files, which plans contain anyway. */
  readonly #written: ReadonlySet<string>;
  /** The values of variables that are named like secrets. Other variables may contain them. */
  readonly #secrets: readonly string[];

  constructor(stacks: readonly OpenStack[]) {
    this.#written = new Set(stacks.flatMap(writtenWordsOf));
    this.#secrets = stacks
      .flatMap(({ variables }) => [...variables])
      .filter(([name, value]) => isCredential(name, value) && this.#isUnmistakable(value))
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
    if (value === '' || commonWord.test(value) || namesFile(name, value)) return value;
    const isPrivate = uses.every(isPrivateUse);
    const contexts = [`${name}=`, ...uses.map(settingBefore)];
    const isSecret = isPrivate && contexts.some((before) => isCredentialAfter(before, value));
    const rest = isSecret ? this.#hideCredential(value) : this.#withoutCredentials(value);
    const shown = isPrivate ? this.#onlySettings(rest, contexts) : rest;
    // Even a short password can be recognized by the URL or the options around it.
    const containsCredential = !isSecret && rest !== value;
    if (containsCredential) this.masks.push({ text: value, replacement: shown, isExact: true });
    if (isPrivate && shown !== value) this.#maskWhole(value, shown, uses);
    return shown;
  }

  /** Hides each word that is neither a setting nor in the stack files. @param contexts the text before each use */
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
      .replace(urlPassword, (password) => this.#hideCredential(password))
      .replace(/(?<=[= ])[^\s,;&=]+/g, (text, at: number, whole: string) =>
        isCredentialAfter(whole.slice(0, at), text) ? this.#hideCredential(text) : text,
      );
  }

  #hideCredential(text: string): string {
    const standIn = this.#hide(text);
    if (isMixedCase(text) && !this.#isWritten(text))
      this.masks.push({ text, replacement: standIn, isExact: true });
    else if (isOrdinary(text) && standIn !== text) this.ordinaryCredentials.push(text);
    return standIn;
  }

  #hide(text: string): string {
    if (commonWord.test(text)) return text;
    const standIn = this.#placeholders.of(text);
    if (this.#isUnmistakable(text)) this.masks.push({ text, replacement: standIn });
    return standIn;
  }

  #isWritten(text: string): boolean {
    return this.#written.has(text.replace(/^tasks\./, ''));
  }

  #isUnmistakable(text: string): boolean {
    return !isOrdinary(text) && !this.#isWritten(text);
  }
}

function writtenWordsOf({ stack, contents }: OpenStack): readonly string[] {
  const names = [...namesIn(contents, 'services'), ...namesIn(contents, 'networks')];
  const values = usesIn(contents).text.match(word) ?? [];
  return [stack, ...names, ...names.map((name) => `${stack}_${name}`), ...values];
}
