// Lets a front end see the values that a user gives to a session, so that it can keep passwords out of its reports.

export interface ValueWatcher {
  /** Called with the text of a script before it runs. Reports quote its lines, which may have passwords as defaults. */
  script(source: string): void;
  /** Called before a command runs, or appears in the story. */
  command(words: readonly string[]): void;
  /** Called with a command's standard input, and with each file that a plan embeds for the command. */
  input(words: readonly string[], text: string): void;
  /** Called when a variable is set. @param isFromFile whether an env file or a sourced file set it, not the script */
  variable(name: string, value: string, isFromFile: boolean): void;
  /** Masks the passwords in swarmlab's own output. With `mayBePlan` it keeps join tokens, which a replay needs. */
  masked(text: string, mayBePlan: boolean): string;
  /** Like `masked`, for a complete output. Adds a notice if a word was masked only because it looks like a secret. */
  maskedWhole(text: string): string;
}
