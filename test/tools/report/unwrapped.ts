// For tests that assert what a report says, wherever its lines break.

/** The text on one line, with single spaces. */
export function unwrapped(text: string): string {
  return text.replace(/\s+/g, ' ').trim();
}
