// Spacing in Chinese text, which depends on the values that a message is given.

const punctuation = '[，。：；、（）“”]';
const endsWithPunctuation = new RegExp(`${punctuation}$`, 'u');
const startsWithPunctuation = new RegExp(`^${punctuation}`, 'u');

/**
 * A template tag that puts one space between Chinese and Latin text, and none between Chinese characters or
 * next to Chinese punctuation. The values themselves are not changed.
 */
export function zh(strings: TemplateStringsArray, ...values: readonly (string | number)[]): string {
  return strings.flatMap((text, i) => [text, String(values[i] ?? '')]).reduce(join);
}

function join(text: string, part: string): string {
  const [before, after] = [text.trimEnd(), part.trimStart()];
  if (before === '' || after === '') return text + part;
  const [left, right] = [/\p{Script=Han}$/u.test(before), /^\p{Script=Han}/u.test(after)];
  if ((left && right) || endsWithPunctuation.test(before) || startsWithPunctuation.test(after))
    return before + after;
  return left || right ? `${before} ${after}` : text + part;
}
