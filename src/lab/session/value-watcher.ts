// Lets a front end see the values that a user gives to a session, so that it can keep passwords out of its reports.

export interface ValueWatcher {
  /** Called before a command runs, or appears in the story. */
  command(words: readonly string[]): void;
  /** Called with a command's standard input, and with each file that a plan embeds for the command. */
  input(words: readonly string[], text: string): void;
  /** @param isFromFile whether an env file or a sourced file has set it, and not the script itself */
  variable(name: string, value: string, isFromFile: boolean): void;
  /** Returns a text of swarmlab's own as it may be printed. A plan needs its join tokens. */
  masked(text: string, mayBePlan: boolean): string;
  /** The same for a text that stands alone. It says so if it hides a word only for its shape. */
  maskedWhole(text: string): string;
}
